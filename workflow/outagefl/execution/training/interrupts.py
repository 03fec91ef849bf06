"""Handle signals that stop a training job: SIGTERM and SIGUSR1 (a cluster's warning before a kill), SIGINT (Ctrl-C).

The first signal ends the job immediately or, during training, as soon as every run has written a checkpoint. After
that, Ctrl-C kills the process whatever it is doing. Further SIGTERM and SIGUSR1 signals change nothing, because Slurm
sends SIGTERM twice at a time limit.
"""

import os
import signal
from collections.abc import Iterator
from contextlib import contextmanager
from types import SimpleNamespace

from outagefl.errors import OutageflError

SIGNALS = (signal.SIGTERM, signal.SIGUSR1, signal.SIGINT)


class Interrupted(OutageflError):
    """A signal stopped the job. It resumes when it is started again."""

    status = os.EX_TEMPFAIL


_process = SimpleNamespace(asked="", deferred=False)  # asked: the name of the signal that was received


def listen() -> None:
    """Install the signal handlers, except for signals that this process was started to ignore."""
    for each in SIGNALS:
        if signal.getsignal(each) is not signal.SIG_IGN:
            signal.signal(each, _handle_signal)


def received_signal() -> str:
    """Return the name of the stop signal that this process has received, or an empty string."""
    return str(_process.asked)


@contextmanager
def deferred() -> Iterator[None]:
    """Only record signals within this context. Raise Interrupted on entry or exit if one has been received."""
    raise_if_interrupted()
    _process.deferred = True
    try:
        yield
    finally:
        _process.deferred = False
    raise_if_interrupted()


def _handle_signal(number: int, _: object) -> None:
    if signal.getsignal(signal.SIGINT) is _handle_signal:
        signal.signal(signal.SIGINT, signal.SIG_DFL)
    _process.asked = signal.Signals(number).name
    if not _process.deferred:
        raise_if_interrupted()


def raise_if_interrupted() -> None:
    """Raise Interrupted if this process has received a stop signal."""
    if _process.asked:
        raise Interrupted(f"interrupted by {_process.asked}; start the same command again to continue")
