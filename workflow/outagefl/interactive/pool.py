"""Share the runs of ``compare`` between the calling process and worker processes.

The calling process starts to train at once and never waits for a worker to start. Workers, which take seconds to import
PyTorch, are started only once the work has proved to take longer than a moment. Cores that no run occupies go to the
threads of the runs in training.
"""

import threading
import warnings
from collections import deque
from collections.abc import Callable, Mapping
from concurrent.futures import CancelledError, Future
from contextlib import suppress
from functools import partial
from pathlib import Path
from typing import NamedTuple, Self

import psutil

from outagefl.errors import TrainingError
from outagefl.execution.cache.keys import PlannedRun
from outagefl.execution.orchestration.job_log import format_error
from outagefl.execution.thread_shares import ThreadShares
from outagefl.execution.training.train_job import _summarise_failures
from outagefl.interactive.worker import (
    SHARES_FILE,
    Setup,
    Worker,
    WorkerError,
    WorkerWarning,
    save_setup,
    train_run,
)
from outagefl.simulation.training.threads import using_threads

CALLER = "caller"  # the name of the calling process among the workers
PATIENCE_SECONDS = 1.5  # for how long the calling process trains alone
CHECK_SECONDS = 0.2  # how often the need for more workers is checked
IMPORTS_BYTES = 600e6  # the memory of a worker before it trains


class _Task(NamedTuple):
    """A run to train. ``outcome`` gets the cause of its failure, or an empty string."""

    path: str
    run: PlannedRun
    outcome: Future[str]


class Pool:
    """Trains runs on several cores. Use it as a context, whose end stops all workers."""

    def __init__(self, root: Path, cores: int, setup: Setup) -> None:
        """Save the user's code as it is before any run has used it.

        Args:
            root: The folder with the inputs, to which the runs are written.
            cores: The number of cores to use, including that of the calling process.
            setup: Registers the user's code in a worker. The calling process must have registered it already.
        """
        self._root = root
        self._cores = cores
        self._shares = ThreadShares(root / SHARES_FILE)
        self._changed = threading.Condition()  # guards all attributes below
        self._tasks: dict[str, _Task] = {}
        self._waiting: deque[_Task] = deque()
        self._workers: list[Worker] = []
        self._starting: set[str] = set()
        self._training: list[str] = []
        self._threads = [threading.Thread(target=self._start_workers, daemon=True)]
        self._is_closed = False
        self._may_start_workers = True
        self._note = ""  # a warning that the calling thread has yet to issue
        self._warned: set[WorkerWarning] = set()
        self._free_bytes = _free_memory()
        self._bytes_before = psutil.Process().memory_info().rss
        self._unsendable = ""
        try:
            save_setup(setup, root)
        except Exception as error:  # an object's own methods decide how it is pickled, so any error is possible
            self._unsendable = format_error(error)

    def __enter__(self) -> Self:
        self._threads[0].start()
        return self

    def __exit__(self, *_: object) -> None:
        with self._changed:
            self._is_closed = True
            for task in self._tasks.values():
                task.outcome.cancel()
            for worker in self._workers:
                worker.kill()
            self._changed.notify_all()
        for thread in self._threads:
            thread.join()

    def train(self, runs: Mapping[str, PlannedRun]) -> None:
        """Have runs trained, and wait for them. Call it from another thread than ``work_until``.

        Raises:
            TrainingError: Some runs have failed. As in ``train_missing``, it is raised after all have ended.
            CancelledError: The pool's context has ended.
        """
        with self._changed:
            if self._is_closed:
                raise CancelledError
            for path in [path for path in runs if path not in self._tasks]:
                self._tasks[path] = _Task(path, runs[path], Future())
                self._waiting.append(self._tasks[path])
            self._changed.notify_all()
        causes = {path: self._tasks[path].outcome.result() for path in runs}
        failures = {path: cause for path, cause in causes.items() if cause}
        if failures:
            raise TrainingError(_summarise_failures(failures, runs, self._root))

    def work_until(self, goal: Future[None]) -> None:
        """Train waiting runs in this thread until ``goal`` is done. Raises the error that ``goal`` ends with."""
        goal.add_done_callback(self._wake)
        with using_threads(partial(self._shares.read, CALLER)):
            while task := self._take(CALLER, goal.done):
                self._issue_note()
                self._finish(CALLER, task, train_run(task.path, task.run, self._root))
        self._issue_note()
        goal.result()

    def _wake(self, _: object) -> None:
        with self._changed:
            self._changed.notify_all()

    def _take(self, name: str, is_over: Callable[[], bool]) -> _Task | None:
        """Wait for a run that the process ``name`` is to train. Return None once the work ``is_over``."""
        with self._changed:
            self._starting.discard(name)
            while not self._waiting and not is_over():
                self._share_cores()
                self._changed.wait()
            if is_over():
                return None
            self._training.append(name)
            self._share_cores()
            return self._waiting.popleft()

    def _finish(self, name: str, task: _Task, cause: str) -> None:
        with self._changed:
            self._training.remove(name)
            if not self._is_closed:
                task.outcome.set_result(cause)

    def _share_cores(self) -> None:
        self._shares.divide(self._cores - len(self._starting), self._training)

    def _start_workers(self) -> None:
        """Start a worker for each waiting run, as far as cores and memory allow, until the pool is closed."""
        seconds = PATIENCE_SECONDS
        with self._changed:
            while not self._changed.wait_for(lambda: self._is_closed, seconds):
                seconds = CHECK_SECONDS
                while self._may_start_workers and self._needs_worker():
                    self._start_worker()

    def _needs_worker(self) -> bool:
        processes = 1 + len(self._workers)
        if processes >= min(self._cores, len(self._training) + len(self._waiting)):
            return False
        run_bytes = max(psutil.Process().memory_info().rss - self._bytes_before, 0)
        return bool(run_bytes + processes * (IMPORTS_BYTES + run_bytes) <= self._free_bytes)

    def _start_worker(self) -> None:
        if self._unsendable:
            self._give_up(
                f"your rules or model cannot be sent to other processes ({self._unsendable}), so the runs train one "
                "after another. Use only objects that can be pickled, or pass cores=1"
            )
            return
        try:
            worker = Worker(str(len(self._workers)), self._root, self._warn_once)
        except OSError as error:
            self._give_up(f"a worker process cannot be started ({error}), so fewer runs train at a time")
            return
        self._workers.append(worker)
        self._starting.add(worker.name)
        self._share_cores()
        self._threads.append(threading.Thread(target=self._feed, args=(worker,), daemon=True))
        self._threads[-1].start()

    def _feed(self, worker: Worker) -> None:
        """Give a worker one run after another. If it fails, its run goes back to the others."""
        task = None
        try:
            worker.wait_until_ready()
            while task := self._take(worker.name, lambda: self._is_closed):
                self._finish(worker.name, task, worker.train(task.path, task.run))
        except Exception as error:  # this includes a warning that the user's filters turn into an error
            worker.kill()
            with self._changed:
                self._starting.discard(worker.name)
                if task:
                    self._training.remove(worker.name)
                    self._waiting.appendleft(task)
                if not self._is_closed:
                    reason = str(error) if isinstance(error, WorkerError) else format_error(error)
                    self._give_up(f"a worker process has failed ({reason}), so the other processes train its runs")
                    self._share_cores()
                    self._changed.notify_all()
        finally:
            worker.close()

    def _warn_once(self, warning: WorkerWarning) -> None:
        with self._changed:
            if warning not in self._warned:
                warnings.warn_explicit(*warning)
                self._warned.add(warning)

    def _give_up(self, note: str) -> None:
        """Start no more workers, and tell the user the first reason."""
        if self._may_start_workers:
            self._may_start_workers = False
            self._note = note

    def _issue_note(self) -> None:
        with self._changed:
            note, self._note = self._note, ""
        if note:
            warnings.warn(f"compare: {note}", stacklevel=1)


def _free_memory() -> int:
    """Return the bytes that this process and its workers may still use, also in a container or a cluster's job."""
    free = [psutil.virtual_memory().available]
    with suppress(OSError):  # only Linux has control groups
        group = Path(Path("/proc/self/cgroup").read_text(encoding="utf-8").rpartition("::/")[2].strip())
        for folder in (group, *group.parents):
            with suppress(OSError, ValueError):  # the group has no limit
                limit = int(Path("/sys/fs/cgroup", folder, "memory.max").read_text(encoding="utf-8"))
                free.append(limit - psutil.Process().memory_info().rss)
    return int(min(free))
