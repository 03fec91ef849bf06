"""Tune and train the runs of a plan on several cores."""

from collections.abc import Callable, Mapping
from concurrent.futures import FIRST_EXCEPTION, Future, ThreadPoolExecutor, wait
from functools import partial
from pathlib import Path

from outagefl.execution.cache.keys import PlannedRun
from outagefl.execution.cache.plan import Plan
from outagefl.execution.training.search_job import run_search
from outagefl.files import write_json
from outagefl.interactive.pool import Pool
from outagefl.interactive.worker import Setup
from outagefl.simulation.scores import write_choice


def train_plan(plan: Plan, root: Path, cores: int, setup: Setup) -> None:
    """Tune the hyperparameters of a plan, and then train its runs.

    A search asks for only a few runs at a time. So each search and each grid has a thread that waits for its runs,
    and all of them keep the cores busy together.

    Args:
        plan: The runs and their tuning.
        root: The results folder, which holds the plan's inputs.
        cores: The number of cores to use.
        setup: Registers the user's code in a worker process.

    Raises:
        TrainingError: Runs or trials have failed.
    """
    pool = Pool(root, cores, setup)
    tuned: dict[str, Future[None]] = {path: Future() for path in (*plan.choices, *plan.searches)}

    def train(runs: Mapping[str, PlannedRun]) -> None:
        for run in runs.values():
            if "choice" in run.inputs:  # even a trial may use values that another tuning selects
                tuned[run.inputs["choice"]].result()
        pool.train(runs)

    def tune(path: str) -> None:
        if choice := plan.choices.get(path):
            train({run: plan.runs[run] for run in choice.runs})
            write_choice(choice.settings, choice.runs, root, root / path)
        else:
            write_json(root / path, run_search(plan.searches[path], root, train))

    def tune_and_train() -> None:
        for future in wait(tuned.values(), return_when=FIRST_EXCEPTION).done:
            future.result()
        train(plan.runs)

    # The pool's context ends first. That releases the threads after an error or Ctrl-C.
    with ThreadPoolExecutor(len(tuned) + 1) as threads, pool:
        for path, future in tuned.items():
            threads.submit(_resolve, future, partial(tune, path))
        pool.work_until(threads.submit(tune_and_train))


def _resolve(future: Future[None], call: Callable[[], None]) -> None:
    """End a future with the outcome of a call."""
    try:
        call()
    except BaseException as error:
        future.set_exception(error)
    else:
        future.set_result(None)
