"""Train and evaluate clients on several CPU threads, with exactly the results of a single thread.

Every further thread has a copy of the network and a back end of its own. That is exact only if the copy behaves like
the original, and if the network draws nothing from the global random generators, which all threads share. Both are
checked, and a network that fails a check goes on with one thread. ``nn.Dropout`` passes, since its masks are drawn
in advance.
"""

import logging
import threading
import time
from collections.abc import Callable, Iterator, Sequence
from contextlib import contextmanager
from copy import deepcopy
from dataclasses import replace
from functools import partial
from typing import Protocol, TypeAlias, runtime_checkable

import numpy as np
import torch
from torch import Tensor

from outagefl.data import global_random
from outagefl.simulation.training.backends.interface import Backend, Ids, Pixels, Setup, Work
from outagefl.simulation.training.network_copy import Attachments
from outagefl.simulation.training.precision import products
from outagefl.simulation.training.proximal import Proximal
from outagefl.simulation.training.threads import for_each, thread_count

log = logging.getLogger(__name__)

SHORTEST_TASK = 0.001  # seconds; with shorter ones the threads mostly wait for Python's interpreter lock

_giving_up = threading.Lock()  # several threads may fail a check at the same time


@runtime_checkable
class Divisible(Backend, Protocol):
    """A back end that can also measure one model on parts of ``part_size`` samples."""

    def __init__(self, setup: Setup) -> None: ...

    @property
    def part_size(self) -> int:
        """The number of samples in every part but the last."""

    def measure_part(self, row: Tensor, x: Pixels, y: Ids, chosen: Ids, start: int) -> Tensor:
        """The sums of what ``measure`` averages, float64 (2,), over the part of ``chosen`` that begins at ``start``."""


Task: TypeAlias = Callable[[Divisible], list[Tensor]]  # a task has no side effects, so it can be repeated
Keep: TypeAlias = Callable[[int, list[Tensor]], None]  # receives a task's index and its result


class Threaded(Backend):
    """Divides the work of a back end among as many threads as ``threads.using_threads`` allows."""

    def __init__(self, backend: Divisible, setup: Setup) -> None:
        self.name, self.stacks = backend.name, backend.stacks
        self._setup = setup
        self._backends = [backend]  # one for each thread that has been used
        self._is_exact = True
        self._checked: set[str] = set()  # the kinds of work in which a copy has agreed with the original
        self._task_seconds: dict[str, float] = {}  # the mean time per task in the last call, by kind of work

    def train(self, work: Sequence[Work]) -> list[float]:
        """See ``Backend``."""
        with self._timed("train", len(work)):
            # A term that a method computes in Python may keep a state, so its calls must stay in their order.
            has_own_term = any(one.term is not None and not isinstance(one.term, Proximal) for one in work)
            if has_own_term or not self._pays("train", len(work)):
                return self._backends[0].train(work)
            # Longest first, so that the threads finish at about the same time.
            order = sorted(range(len(work)), key=lambda place: -sum(work[place].portion.sizes))
            sums = [0.0] * len(work)

            def keep(task: int, result: list[Tensor]) -> None:
                row, state, total = result
                work[order[task]].row.copy_(row)
                work[order[task]].state.copy_(state)
                sums[order[task]] = float(total)

            self._spread("train", [partial(_trained_copy, work[place]) for place in order], keep)
            return sums

    def measure(self, rows: Sequence[Tensor], x: Pixels, y: Ids, chosen: Ids) -> Tensor:
        """See ``Backend``. One model is divided by its samples, into the same parts for any number of threads."""
        starts = range(0, len(chosen), self._backends[0].part_size)
        if len(rows) == 1 and len(starts) > 1:
            parts = self._results("part", [partial(_measured_part, rows[0], x, y, chosen, start) for start in starts])
            return sum(parts[1:], parts[0])[None] / len(chosen)
        with self._timed("models", len(rows)):
            if not self._pays("models", len(rows)):
                return self._backends[0].measure(rows, x, y, chosen)
            return torch.cat(self._results("models", [partial(_measured, row, x, y, chosen) for row in rows]))

    def measure_each(self, rows: Sequence[Tensor], x: Pixels, y: Ids, chosen: Sequence[Ids]) -> Tensor:
        """See ``Backend``."""
        with self._timed("clients", len(rows)):
            if not self._pays("clients", len(rows)):
                return self._backends[0].measure_each(rows, x, y, chosen)
            tasks = [partial(_measured, row, x, y, own) for row, own in zip(rows, chosen, strict=True)]
            return torch.cat(self._results("clients", tasks))

    def _pays(self, kind: str, tasks: int) -> bool:
        is_long = self._task_seconds.get(kind, SHORTEST_TASK) >= SHORTEST_TASK
        return self._is_exact and tasks > 1 and is_long and thread_count() > 1

    @contextmanager
    def _timed(self, kind: str, tasks: int) -> Iterator[None]:
        start = time.process_time()
        yield
        if tasks:
            self._task_seconds[kind] = (time.process_time() - start) / tasks

    def _results(self, kind: str, tasks: Sequence[Task]) -> list[Tensor]:
        """Return the one tensor that each task gives."""
        results: dict[int, list[Tensor]] = {}
        self._spread(kind, tasks, results.__setitem__)
        return [results[place][0] for place in range(len(tasks))]

    def _spread(self, kind: str, tasks: Sequence[Task], keep: Keep) -> None:
        """Run all tasks. Those that fail or are inexact on other threads are repeated here, where errors are raised."""
        original, left = self._backends[0], dict(enumerate(tasks))
        threads = min(thread_count(), len(tasks))
        self._copy_for(threads)
        if threads > 1 and self._is_exact and kind not in self._checked:
            place, task = left.popitem()
            result = task(original)
            self._check_copy(task, result)
            self._checked.add(kind)
            keep(place, result)
        if threads > 1 and self._is_exact:
            self._try_on(self._backends[:threads], left, keep)
        for place, task in left.items():
            keep(place, task(original))

    def _try_on(self, backends: Sequence[Divisible], left: dict[int, Task], keep: Keep) -> None:
        """Do tasks on a thread for each back end, and remove from ``left`` those whose results are exact."""

        def work(backend: Divisible, place: int) -> None:
            if not self._is_exact:
                return
            token = global_random.are_shared.set(True)
            try:
                result = left[place](backend)
            except Exception as error:  # if it is not due to the threads, the repetition raises it again
                self._give_up(f"on threads it raised {error!r}")
                return
            finally:
                global_random.are_shared.reset(token)
            if global_random.current_state() != before:
                self._give_up("it draws random numbers other than the masks of nn.Dropout")
                return
            keep(place, result)
            del left[place]

        # Both contexts restore process-wide state, whichever thread changes it.
        with products(self._setup.options.precision), global_random.seeded(0, self._setup.load.device):
            before = global_random.current_state()
            for_each(list(left), [partial(work, backend) for backend in backends])

    def _check_copy(self, task: Task, expected: list[Tensor]) -> None:
        """Stop using threads unless a copy of the network gives the original's result for a task."""
        found: dict[int, list[Tensor]] = {}
        self._try_on(self._backends[1:2], {0: task}, found.__setitem__)
        pairs = zip(found.get(0, expected), expected, strict=True)
        if not all(np.array_equal(ours.numpy(), theirs.numpy(), equal_nan=True) for ours, theirs in pairs):
            self._give_up("a copy of it gives other results")

    def _copy_for(self, threads: int) -> None:
        """Create a back end for each thread. Their networks share the frozen parameters, which may be large."""
        original = self._setup.network
        if threads > 1 and any(Attachments.of(each).has_hooks for each in original.parameters):
            self._give_up("a parameter has a hook")  # a copy would lack it, which one task need not show
        while self._is_exact and len(self._backends) < threads:
            frozen = [each for each in original.module.parameters() if not each.requires_grad]
            shared = {id(each): each for each in (*frozen, original.state, original.trained)}
            try:
                network, dropout = deepcopy((original, self._setup.dropout), shared)
            except Exception as error:  # a user's module may hold anything
                self._give_up(f"copying it raised {error!r}")
            else:
                self._backends.append(type(self._backends[0])(replace(self._setup, network=network, dropout=dropout)))

    def _give_up(self, reason: str) -> None:
        with _giving_up:
            was_exact, self._is_exact = self._is_exact, False
        if was_exact:
            log.info("the network goes on with one thread, because %s", reason)


def _trained_copy(one: Work, backend: Divisible) -> list[Tensor]:
    row, state = one.row.clone(), one.state.clone()
    sums = backend.train([replace(one, row=row, state=state)])
    return [row, state, torch.tensor(sums, dtype=torch.float64)]


def _measured(row: Tensor, x: Pixels, y: Ids, chosen: Ids, backend: Divisible) -> list[Tensor]:
    return [backend.measure([row], x, y, chosen)]


def _measured_part(row: Tensor, x: Pixels, y: Ids, chosen: Ids, start: int, backend: Divisible) -> list[Tensor]:
    return [backend.measure_part(row, x, y, chosen, start)]
