"""Show the progress of a workflow on a terminal."""

import time
from collections.abc import Callable, Iterable, Iterator, Sequence
from contextlib import contextmanager

from rich.console import Console, Group
from rich.live import Live
from rich.progress_bar import ProgressBar
from rich.text import Text

from outagefl.live import View

WATCH_SECONDS = 2.0  # from one look at the jobs to the next, if there is no terminal


class _PlainView(View):
    """Prints a line once a minute, but watches the jobs in between, because the time left is learnt from them."""

    def __init__(self) -> None:
        super().__init__()
        self._next_look = 0.0
        self._lines: list[str] = []

    def draw(self, lines: Callable[[], Iterable[str]]) -> None:
        if (begun := time.monotonic()) >= self._next_look or not self._lines:
            self._lines = list(lines())
            # Look less often if that is slow, as with many jobs on a slow disk.
            self._next_look = time.monotonic() + max(WATCH_SECONDS, 20 * (time.monotonic() - begun))
        super().draw(lambda: self._lines)


class _LiveView(View):
    """A progress bar and status lines that are redrawn in place, below the permanent output."""

    def __init__(self, live: Live, share: Callable[[], float]) -> None:
        super().__init__()
        self._live = live
        self._share = share

    def show(self, lines: Sequence[str]) -> None:
        texts = [Text(line, no_wrap=True, overflow="ellipsis") for line in lines]
        self._live.update(Group(*texts, ProgressBar(total=1, completed=self._share(), width=60)), refresh=True)

    def say(self, text: str) -> None:
        if text:
            self._live.console.print(Text(text), soft_wrap=True)


@contextmanager
def display(share: Callable[[], float]) -> Iterator[View]:
    """Yield a view with a progress bar, or one that prints plain lines if there is no terminal.

    Args:
        share: Returns the fraction of the work that is done.
    """
    plain = _PlainView()
    if not plain.is_terminal:
        yield plain
        return
    with Live(console=Console(stderr=True), auto_refresh=False, transient=True, redirect_stdout=False) as live:
        yield _LiveView(live, share)
