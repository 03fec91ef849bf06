"""The errors that a user can cause and fix. Each message names the file or key, the value and what was expected.

Code never parses a message. Code that must tell configuration errors apart reads the fields of their ``Mistake``.
"""

from collections.abc import Iterable, Iterator
from contextlib import contextmanager
from dataclasses import dataclass, replace
from enum import Enum, auto
from typing import Any

from outagefl.spelling import misspelt_names

KeyPath = tuple[str | int, ...]  # the keys and list indexes that lead to a value


class MistakeKind(Enum):
    """What is wrong with a configuration."""

    UNKNOWN_NAME = auto()  # a key, or a name such as that of a method, that does not exist
    MISSING_KEY = auto()
    BAD_VALUE = auto()
    OTHER = auto()  # the error was raised with a message only


@dataclass(frozen=True)
class Mistake:
    """One mistake in a configuration: the message for the user, and the same facts as data.

    Attributes:
        message: The complete line that the user sees.
        kind: What is wrong.
        place: The file or the part of the configuration that was being checked.
        path: The keys that lead to the wrong key or value, as far as they are known. For a missing key, they lead to
            the mapping that lacks it.
        subject: The unknown name, the missing key, or the ``repr`` of the bad value.
        requirement: Identifies the requirement that is violated, since one value may violate several.
        in_run: Whether the mistake was found in an assembled run. The path then starts at the run's fields, and every
            run that inherits the value has the same mistake in another place.
    """

    message: str
    kind: MistakeKind = MistakeKind.OTHER
    place: str = ""
    path: KeyPath = ()
    subject: str = ""
    requirement: str = ""
    in_run: bool = False


class OutageflError(Exception):
    """Base class of the errors that are shown to the user as one line, without a traceback.

    Attributes:
        status: The exit status of a process that the error ends.
    """

    status = 1


class ConfigError(OutageflError):
    """A configuration key or value that cannot be used. It is raised with a message or with a ``Mistake``."""

    def __init__(self, *mistakes: str | Mistake) -> None:
        self._mistakes = [each if isinstance(each, Mistake) else Mistake(each) for each in mistakes]
        super().__init__(*(each.message for each in self._mistakes))

    @property
    def mistakes(self) -> list[Mistake]:
        """The mistakes that the error reports. Their messages include any text that a handler added to ``args``."""
        return [replace(each, message=str(text)) for each, text in zip(self._mistakes, self.args, strict=False)]

    def annotate(self, *, parents: KeyPath = (), in_run: bool = False) -> None:
        """Add what a caller knows about the location of the mistakes. The messages do not change.

        Args:
            parents: The keys that lead to the value that was checked. They are prepended to each path.
            in_run: Whether that value belongs to an assembled run, see ``Mistake``.
        """
        self._mistakes = [
            replace(each, path=(*parents, *each.path), in_run=each.in_run or in_run) for each in self._mistakes
        ]


class MistakesError(ConfigError):
    """Several mistakes in a configuration. ``args`` holds all messages, and ``str`` gives the first and a count."""

    def __str__(self) -> str:
        more = len(self.args) - 1
        return str(self.args[0]) + (f"; and {more} more, which `outagefl check` names" if more else "")


class DataError(OutageflError):
    """A download, archive, data set or result file that is missing, damaged or unsuitable."""


class InputError(OutageflError):
    """A partition, graph or availability matrix that cannot be generated with the given options."""


class InfeasibleError(InputError):
    """Settings that are each valid, but under which a round cannot end, such as a deadline that no device can meet."""


class TrainingError(OutageflError):
    """Training cannot continue, for example because the loss is no longer a finite number."""


class NetworkError(OutageflError):
    """A network that does not fit its data, or that cannot be trained as a federated model."""


class SelectionError(OutageflError):
    """The selection of a cohort returned something that the server cannot use."""


class RuleError(OutageflError):
    """An aggregation rule returned something that its engine cannot use."""


@contextmanager
def mistakes_located(*parents: str, in_run: bool = False) -> Iterator[None]:
    """Apply ``ConfigError.annotate`` with these arguments to a ConfigError that the block raises."""
    try:
        yield
    except ConfigError as error:
        error.annotate(parents=parents, in_run=in_run)
        raise


def unknown(what: str, name: object, valid: Iterable[object], *, list_valid: bool = True, advice: str = "") -> str:
    """Return the text that reports an unknown name and suggests the valid names that it may misspell.

    Args:
        what: What the name should refer to, such as "method".
        name: The unknown name.
        valid: The names that exist.
        list_valid: Whether the text also lists all valid names.
        advice: What the caller knows about the name, such as where it belongs. It replaces the suggestion.
    """
    names = sorted({str(v) for v in valid})
    if not advice and (meant := misspelt_names(str(name), names)):
        advice = f"did you mean {' or '.join(map(repr, meant))}?"
    hint = f"; {advice}" if advice else ""
    listing = f" (valid: {', '.join(names) or 'none'})" if list_valid else ""
    return f"unknown {what} {name!r}{hint}{listing}"


def require_known(what: str, names: Iterable[object], valid: Iterable[object], where: str) -> None:
    """Raise ConfigError for the first name that does not exist.

    Args:
        what: What the names should refer to, such as "method".
        names: The names to check.
        valid: The names that exist.
        where: The place in the configuration, with which the message begins.
    """
    valid = list(valid)
    for name in names:
        if name not in valid:
            message = f"{where}: {unknown(what, name, valid)}"
            raise ConfigError(Mistake(message, MistakeKind.UNKNOWN_NAME, where, subject=str(name), requirement=what))


def bad_value(where: str, path: KeyPath, value: Any, expected: str) -> Mistake:
    """Return the mistake of a value that is not what was expected.

    Args:
        where: The place in the configuration, with which the message begins.
        path: The keys that lead from there to the value.
        value: The value that was found.
        expected: A phrase for the values that are allowed.
    """
    message = f"{location(where, path)}: {value!r} (expected: {expected})"
    return Mistake(message, MistakeKind.BAD_VALUE, where, path, repr(value), expected)


def location(where: str, path: KeyPath) -> str:
    """Return the beginning of a message: the place, followed by the dotted key if there is one."""
    return f"{where}: {'.'.join(map(str, path))}" if path else where


@contextmanager
def faults_named(source: object) -> Iterator[None]:
    """Convert any error that damaged content causes in a reader, or in a library that it uses, into a DataError.

    Errors of the machine propagate unchanged, such as too little memory or a file that cannot be opened. Do not write
    files inside this block: libraries report a full disk like a damaged file, with an OSError that has no ``errno``.

    Args:
        source: The file or source that is read, with which the message begins.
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
