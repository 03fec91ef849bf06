"""Let a command clean up when it is ended with ``kill``."""

import signal
from collections.abc import Iterator
from contextlib import contextmanager


@contextmanager
def sigterm_as_interrupt() -> Iterator[None]:
    """Treat SIGTERM like Ctrl-C, so that temporary files are removed. It can also decorate a function.

    Do not use it around Snakemake: on an interrupt, ``subprocess.call`` kills the child before it saves checkpoints.
    """
    earlier_handler = signal.signal(signal.SIGTERM, signal.default_int_handler)
    try:
        yield
    finally:
        signal.signal(signal.SIGTERM, earlier_handler)
