"""The errors a user can cause and mend; each message names the file or key, the value and what was expected."""

from collections.abc import Iterable, Iterator
from contextlib import contextmanager
from difflib import get_close_matches


class OutageflError(Exception):
    """Base of all errors that are shown to the user as one line, without a traceback; ``status``: of the process."""

    status = 1


class ConfigError(OutageflError):
    """A configuration key or value that cannot be used."""


class MistakesError(ConfigError):
    """Several mistakes in a configuration, its ``args``. It reads as the first."""

    def __str__(self) -> str:
        more = len(self.args) - 1
        return str(self.args[0]) + (f"; and {more} more, which `outagefl check` names" if more else "")


class DataError(OutageflError):
    """A download, archive, data set or result file that is missing, damaged or unfit."""


class InputError(OutageflError):
    """A partition, graph or availability matrix that cannot be made as asked."""


class TrainingError(OutageflError):
    """Training that cannot go on, such as a loss that is no longer a finite number."""


class RuleError(OutageflError):
    """An aggregation rule that returned something its engine cannot use."""


def unknown(what: str, name: object, valid: Iterable[object], *, list_valid: bool = True) -> str:
    """Say that ``name`` is not a known ``what``, with the nearest valid spelling and, if wanted, all valid ones."""
    names = sorted({str(v) for v in valid})
    lower = {known.lower(): known for known in names}
    near = get_close_matches(str(name).lower(), lower, n=1, cutoff=0.5)
    hint = f"; did you mean {lower[near[0]]!r}?" if near else ""
    listing = f" (valid: {', '.join(names) or 'none'})" if list_valid else ""
    return f"unknown {what} {name!r}{hint}{listing}"


def require_known(what: str, names: Iterable[object], valid: Iterable[object], where: str) -> None:
    """Raise ConfigError for the first of ``names`` that is no known ``what``; ``where``: its place, for the message."""
    valid = list(valid)
    for name in names:
        if name not in valid:
            raise ConfigError(f"{where}: {unknown(what, name, valid)}")


@contextmanager
def faults_named(source: object) -> Iterator[None]:
    """Turn any error that damaged content causes in a reader, or in the libraries it uses, into a DataError.

    Errors of the machine pass: too little memory, a file that cannot be opened. Write files outside this block:
    libraries report a full disk like a damaged file, with an OSError without a number.
    """
    try:
        yield
    except (OutageflError, MemoryError):
        raise
    except Exception as error:
        if isinstance(error, OSError) and error.errno:
            raise
        reason = " ".join(f"{type(error).__name__}: {error}".split())
        raise DataError(f"{source}: damaged, truncated or not as expected ({reason:.200})") from error
