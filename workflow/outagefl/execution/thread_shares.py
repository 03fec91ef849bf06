"""Divide cores among the processes that train, and tell each of them its current number of threads."""

import json
from collections.abc import Sequence
from contextlib import suppress
from pathlib import Path

SERIAL_SHARE = 0.1  # the assumed share of a run's time that threads do not shorten, such as that of aggregation


def speedup(threads: float) -> float:
    """Estimate how many times as fast a run is with so many threads as with one, by Amdahl's law."""
    return 1 / (SERIAL_SHARE + (1 - SERIAL_SHARE) / max(threads, 1))


class ThreadShares:
    """A file in which one process divides the cores, and which the others read before every round of training."""

    def __init__(self, file: Path) -> None:
        self._file = file
        self._written: dict[str, int] = {}

    def divide(self, cores: int, names: Sequence[str]) -> None:
        """Divide cores evenly among the named processes. The first ones get the remainder, and each at least one."""
        share, remainder = divmod(cores, len(names) or 1)
        threads = {name: share + (place < remainder) for place, name in enumerate(names)}
        shares = {name: count for name, count in threads.items() if count > 1}
        if shares == self._written:
            return
        with suppress(OSError):  # the shares change no result, so a full disk is left for the runs to report
            new = self._file.with_suffix(".new")
            new.write_text(json.dumps(shares), encoding="utf-8")
            new.replace(self._file)
            self._written = shares

    def read(self, name: str) -> int:
        """Return the number of threads of a process, which is 1 unless it has been given more."""
        try:
            return int(json.loads(self._file.read_bytes()).get(name, 1))
        except OSError:
            return 1
