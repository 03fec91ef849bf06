"""How many threads a run may use for its clients."""

from collections.abc import Callable, Iterator
from contextlib import contextmanager
from contextvars import ContextVar

_count: ContextVar[int | Callable[[], int]] = ContextVar("threads", default=1)


@contextmanager
def using_threads(count: int | Callable[[], int]) -> Iterator[None]:
    """Let the runs that are trained within this context use ``count`` threads. Their results do not depend on it.

    A function is asked again before each piece of work, so a long run can take up cores that have become free.
    """
    token = _count.set(count)
    try:
        yield
    finally:
        _count.reset(token)


def thread_count() -> int:
    """Return the number of threads that the current run may use now."""
    count = _count.get()
    return max(count() if callable(count) else count, 1)
