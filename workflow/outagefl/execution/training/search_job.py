"""Run a hyperparameter search over ranges, or determine its progress from the run cache.

A search keeps no state of its own. It is deterministic and its trials are cached runs, so after an interruption it
starts again from the first trial and trains only the runs that are missing. A run whose setting cannot work leaves a
note in place of its folder, so that it is not tried again.
"""

import json
import logging
from collections.abc import Callable, Iterable, Mapping
from contextlib import suppress
from dataclasses import dataclass
from pathlib import Path
from statistics import fmean
from typing import Any

from outagefl.errors import DataError, TrainingError
from outagefl.execution.cache.keys import PlannedRun
from outagefl.execution.cache.tuning import RangeSearch
from outagefl.execution.orchestration.job_log import TRIAL
from outagefl.execution.store.run_folder import is_finished
from outagefl.files import write_json
from outagefl.simulation.metric_info import MetricInfo, read_objective
from outagefl.simulation.range_search import INFEASIBLE, Axis, Trial, search
from outagefl.simulation.scores import Candidate, Choice, diverged, merit, read_choice, score

log = logging.getLogger(__name__)

Trainer = Callable[[Mapping[str, PlannedRun]], None]  # trains the given runs that are not yet cached

INFEASIBLE_RUNS = ".infeasible"  # the folder of these notes, below the results folder


def note_infeasible(path: str, root: Path, reason: str) -> None:
    """Record why the run at ``path``, relative to the results folder ``root``, cannot work."""
    write_json(_note_file(path, root), reason)


def _note_file(path: str, root: Path) -> Path:
    return root / INFEASIBLE_RUNS / f"{Path(path).name}.json"


def _why_infeasible(paths: Iterable[str], root: Path) -> str:
    """Return the reason of the first of these runs that is known not to work, or an empty text."""
    for path in paths:
        with suppress(FileNotFoundError, ValueError):  # a damaged note is written again
            return str(json.loads(_note_file(path, root).read_bytes()))
    return ""


def _train_trials(trials: list[Trial], planned: RangeSearch, root: Path, train: Trainer) -> None:
    """Train the runs of some trials. Raise TrainingError if one fails for another reason than being infeasible."""
    possible = [runs for runs in map(planned.runs, trials) if not _why_infeasible(runs, root)]
    wanted = {path: run for runs in possible for path, run in runs.items()}
    try:
        train(wanted)
    except TrainingError as error:
        if not all(is_finished(root / path) or _why_infeasible([path], root) for path in wanted):
            raise TrainingError(
                f"tuning tried {' and '.join(map(str, trials))}. If the method works at other values (try `outagefl "
                f"check`), give the range a min or a max. {error}"
            ) from None


def run_search(planned: RangeSearch, root: Path, train: Trainer) -> Choice:
    """Search until the best trial is enclosed by its neighbours or the budget is spent.

    Args:
        planned: The search.
        root: The results folder.
        train: Called with the runs of each batch of trials.

    Returns:
        The content of the choice file. It has the keys that a grid search writes (``simulation.scores.write_choice``),
            plus ``budget`` and ``open``. The latter is ``open_keys`` of ``simulation.range_search.Result``. Trials
            whose setting cannot work count as the worst. They have no scores, so they are not among the
            ``candidates`` but under ``infeasible``, each with its ``value`` and ``reason``.

    Raises:
        TrainingError: A trial has failed, or the setting of no trial can work.
    """
    settings = planned.settings
    candidates: list[Candidate] = []
    infeasible: list[dict[str, Any]] = []
    paths: list[str] = []

    def metric() -> MetricInfo:
        return read_objective(root / paths[0]).score

    def objective(trials: list[Trial]) -> list[float | None]:
        _train_trials(trials, planned, root, train)
        outcomes: list[float | None] = []
        for trial in trials:
            runs = planned.runs(trial)
            if reason := _why_infeasible(runs, root):
                infeasible.append({"value": trial, "reason": reason})
                outcomes.append(INFEASIBLE)
                continue
            scores = [score(root / path, settings["tail"]) for path in runs]
            paths.extend(runs)
            has_diverged = (all if metric().counts_hits else any)(diverged(root / path) for path in runs)
            candidates.append({"value": trial, "mean": fmean(scores), "scores": scores, "diverged": has_diverged})
            outcomes.append(None if has_diverged else merit(fmean(scores), metric()))
            shown = f"{fmean(scores):.2f} %" if metric().is_percent else f"{fmean(scores):.4g} {metric().unit}".rstrip()
            number = len(candidates) + len(infeasible)
            log.info(TRIAL, number, settings["budget"], trial, shown)
        return outcomes

    axes = {key: Axis(**axis) for key, axis in settings["axes"].items()}
    result = search(axes, objective, settings["budget"], settings["tolerance"], metric)
    if not candidates:
        first = infeasible[0]
        raise TrainingError(
            f"tuning found no setting that can work in {len(infeasible)} trials. The first was {first['value']}: "
            f"{first['reason']}"
        )
    choice: Choice = {
        "value": result.best,
        "candidates": candidates,
        "seeds": settings["seeds"],
        "runs": paths,
        "budget": settings["budget"],
        "open": result.open_keys,
    }
    if infeasible:
        choice["infeasible"] = infeasible
    return choice


@dataclass(frozen=True)
class SearchProgress:
    """How far a search has come.

    Attributes:
        runs: The runs that it is known to need, by path, whether they are finished or not.
        further: How many more runs its budget allows. It is 0 once the search has ended.

    """

    runs: dict[str, PlannedRun]
    further: int

    def left(self, root: Path) -> int:
        """Return the maximum number of runs that the search still has to train in the results folder ``root``."""
        return self.further + sum(not is_finished(root / path) for path in self.runs)


class _MissingRunError(Exception):
    """The cache lacks a run, so the following trials are not known yet."""


def progress(path: str, planned: RangeSearch, root: Path) -> SearchProgress:
    """Replay a search on the cached runs, without training any.

    Args:
        path: Its choice file, below the results folder.
        planned: The search.
        root: The results folder.

    """
    known: dict[str, PlannedRun] = {}

    def require_finished(runs: Mapping[str, PlannedRun]) -> None:
        known.update(runs)
        if not all(is_finished(root / run) for run in runs):
            raise _MissingRunError

    with suppress(DataError):  # there is no choice file yet, or a damaged one, which `verify` reports
        return SearchProgress(trial_runs(path, planned, root), 0)
    try:
        run_search(planned, root, require_finished)
    except (_MissingRunError, DataError):
        return SearchProgress(known, planned.most_runs - len(known))
    except TrainingError:  # no trial can work, which the search's job reports
        return SearchProgress(known, 0)
    return SearchProgress(known, 0)


def trial_runs(path: str, planned: RangeSearch, root: Path) -> dict[str, PlannedRun]:
    """Return the runs of all trials that a finished search lists in its choice file.

    Args:
        path: The choice file, relative to the results folder.
        planned: The search.
        root: The results folder.

    Raises:
        DataError: The choice file is missing or damaged.
    """
    trials = [candidate["value"] for candidate in read_choice(root / path)["candidates"]]
    return {name: run for trial in trials for name, run in planned.runs(trial).items()}
