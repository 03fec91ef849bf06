"""Calibration: check whether our baselines reach the values that the paper publishes for them.

If they do not, the runs are a different experiment from the paper's, and their claims get no verdict. ``compare``
compares the runs of an experiment with the published values, and ``calibrate`` picks the comparisons that concern one
claim. ``docs/explanation/verdicts.md`` explains the rules.
"""

import math
from collections import Counter
from collections.abc import Hashable, Iterator, Mapping, Sequence
from dataclasses import dataclass, replace
from typing import Any

import pandas as pd

from outagefl.analysis.claims.calibration_check import ROUNDS, CalibrationCheck, Levels, PublishedComparison
from outagefl.analysis.claims.selection import TrainedExperiment
from outagefl.analysis.claims.verdicts import CALIBRATED, MISSED, NOTHING_PUBLISHED
from outagefl.analysis.measurements import runs
from outagefl.analysis.measurements.fidelity import has_same_length, has_same_scenario
from outagefl.analysis.measurements.published import published_for, read_published, stated
from outagefl.analysis.measurements.score import ACCURACY, Score
from outagefl.analysis.stats.effects import Seeds
from outagefl.study import tuning
from outagefl.study.expand import ExperimentRun, canonical_json
from outagefl.study.formats.claim import PROTOCOL, Claim
from outagefl.study.formats.study import Calibration


@dataclass(frozen=True)
class Measured:
    """What our seeds of one method have reached in one setting.

    Attributes:
        finals: The final scores of the seeds, under ``test`` and ``train``.
        curve: The mean test score (``value``) by ``round``.
        is_complete: Whether the runs are as long as the paper's.
        score: What the runs are scored by.
    """

    finals: Mapping[str, Seeds]
    curve: pd.DataFrame
    is_complete: bool
    score: Score = ACCURACY

    def against(self, entry: Mapping[Hashable, Any], tolerance: Calibration) -> tuple[float, bool] | None:
        """Return our value for a row of published values and whether the two agree, or None if the runs cannot say."""
        if entry["metric"] != ROUNDS:
            if not self.is_complete or entry["metric"] not in self.finals:
                return None
            value = float(self.finals[entry["metric"]].mean())
            return value, abs(value - entry["mean"]) <= tolerance.points
        if entry["mean"] <= 0:
            return None
        target = entry["target"]
        passed = matches_published_round(
            self.curve, target, entry["mean"], tolerance, is_complete=self.is_complete, score=self.score
        )
        return None if passed is None else (runs.first_round(self.curve, target, self.score), passed)


@dataclass(frozen=True)
class Basis:
    """The runs that a claim rests on, as far as its calibration depends on them.

    Attributes:
        settings: The levels of each of its settings.
        tasks: Its data sets with their networks and protocols, as in ``PublishedComparison.task``.
        is_tuned: Whether its runs had tuned hyperparameters.
    """

    settings: frozenset[Levels]
    tasks: frozenset[str]
    is_tuned: bool


def compare(experiment: TrainedExperiment) -> list[PublishedComparison]:
    """Compare an experiment's runs with every published value that applies to them.

    Only the seeds of the first interim analysis count, so that adding seeds never changes the outcome.

    Raises:
        DataError: If the table of published values cannot be read.
    """
    if not experiment.published:
        return []
    published = stated(read_published(experiment.published))
    index = experiment.index
    if experiment.looks:
        index = index[index["seed"].isin(sorted(set(index["seed"]))[: experiment.looks[0]])]
    index = index.assign(setting=runs.setting(index.drop(columns=tuning.FACTOR, errors="ignore")))
    groups = index.groupby([*runs.factors(index), "method"], sort=False)
    return [each for _, seeds in groups for each in _compare_method(experiment, seeds, published)]


def _compare_method(
    experiment: TrainedExperiment, rows: pd.DataFrame, published: pd.DataFrame
) -> Iterator[PublishedComparison]:
    """Compare one method in one setting, given its rows of the index (one per seed)."""
    first = rows.to_dict("records")[0]
    levels = _levels(first, runs.factors(rows))
    ours = ExperimentRun(dict(levels), first["method"], first["seed"], runs.spec_of(experiment.root / first["run"]))
    full = (experiment.full.counterpart(ours) if experiment.full else None) or ours
    if not has_same_scenario(ours, full):
        return
    is_tuned = first.get(tuning.FACTOR) == tuning.TUNED
    is_complete = has_same_length(ours, full)

    def comparison(
        entry: Mapping[Hashable, Any], value: float, passed: bool, *, diverged: bool = False
    ) -> PublishedComparison:
        return PublishedComparison(
            setting=first["setting"],
            method=first["method"],
            metric=entry["metric"],
            target=entry["target"],
            published=entry["mean"],
            ours=value,
            passed=passed,
            seeds=len(rows),
            levels=levels,
            is_tuned=is_tuned,
            task=_task(experiment, first),
            score=experiment.score,
            diverged=diverged,
        )

    applicable = _published_for(ours, published)
    if not applicable:
        yield from (comparison(entry, math.nan, False) for entry in _published_for(full, published)[:1])
        return
    finals = runs.finals(rows, experiment.root, experiment.tail)
    has_diverged = bool(finals["diverged"].any())
    measured = Measured(
        {str(metric): values.to_numpy() for metric, values in finals.groupby("metric")["value"]},
        runs.mean_accuracy(rows, experiment.root),
        is_complete,
        experiment.score,
    )
    for entry in applicable:
        if is_tuned and entry["metric"] == ROUNDS:  # tuning for the final accuracy may change the early speed
            continue
        if result := measured.against(entry, experiment.calibration):
            yield comparison(entry, *result, diverged=has_diverged)


def matches_published_round(
    curve: pd.DataFrame,
    target: float,
    published_round: float,
    tolerance: Calibration,
    *,
    is_complete: bool,
    score: Score = ACCURACY,
) -> bool | None:
    """Check whether a curve agrees with a published "first round at a target", within the tolerance on both axes.

    A steep curve is uncertain in its score, and a flat one in its round, so both tolerances apply at once.

    Args:
        curve: The mean test score (``value``) by ``round``.
        target: The score to reach.
        published_round: The first round at which the paper's curve reaches the target. Infinite if it never does.
        tolerance: The study's tolerances.
        is_complete: Whether the curve is as long as the paper's.
        score: What the curve shows.

    Returns:
        Whether the curve agrees, or None if it ends too early to decide.
    """
    clearly_reached = runs.first_round(curve, target + score.sign * tolerance.points, score)
    if clearly_reached < published_round / tolerance.round_factor:
        return False
    if math.isinf(published_round):
        return True if is_complete else None
    # The deadline is an evaluated round, so that sparse evaluations do not count against a run.
    rounds = curve["round"].to_numpy()
    deadlines = rounds[rounds >= published_round * tolerance.round_factor]
    reached = runs.first_round(curve, target - score.sign * tolerance.points, score)
    if len(deadlines):
        return bool(reached <= deadlines.min())
    if math.isfinite(reached):
        return True
    return False if is_complete else None


def calibrate(
    claim: Claim,
    experiment: TrainedExperiment,
    rows: pd.DataFrame,
    own: Sequence[PublishedComparison],
    of_study: Sequence[PublishedComparison],
) -> CalibrationCheck:
    """Decide whether the runs of a claim are calibrated.

    Args:
        claim: The claim.
        experiment: The experiment that tests it.
        rows: The rows of the experiment's index that the claim rests on, with all factors.
        own: The comparisons of that experiment.
        of_study: The comparisons of all experiments of the study.
    """
    if not of_study:
        return CalibrationCheck(NOTHING_PUBLISHED)
    factors = runs.factors(rows)
    records = rows.drop_duplicates([*factors, "method"]).to_dict("records")
    settings = frozenset(_levels(row, factors) for row in records)
    tasks = frozenset(_task(experiment, row) for row in records)
    is_tuned = any(row.get(tuning.FACTOR) == tuning.TUNED for row in records)
    basis = Basis(settings, tasks, is_tuned)
    return calibrate_basis(claim, basis, experiment.calibration, own, of_study)


def calibrate_basis(
    claim: Claim,
    basis: Basis,
    tolerance: Calibration,
    own: Sequence[PublishedComparison],
    of_study: Sequence[PublishedComparison],
) -> CalibrationCheck:
    """Decide as ``calibrate`` does, given what the claim rests on and the study's tolerances. No run is read."""
    in_same_settings = [each for each in own if each.levels in basis.settings]
    if chosen := _of_baselines(claim, tolerance, _for_tuning(in_same_settings, basis.is_tuned)):
        decisive = _decisive_misses(claim, chosen)
        return replace(summarise(decisive or chosen, tolerance), status=MISSED if decisive else CALIBRATED)
    # Nothing is published for these settings. If the same data and network miss elsewhere, they are no better here.
    with_same_task = [each for each in of_study if each.task in basis.tasks]
    chosen = _of_baselines(claim, tolerance, _for_tuning(with_same_task, basis.is_tuned))
    if not (decisive := _decisive_misses(claim, chosen)):
        return CalibrationCheck(NOTHING_PUBLISHED)
    return replace(summarise(decisive, tolerance), is_elsewhere=True)


def _decisive_misses(claim: Claim, comparisons: Sequence[PublishedComparison]) -> list[PublishedComparison]:
    """Return the missed values that withhold a claim's verdict, given the comparisons of the baselines that count.

    Among many accuracies, some miss by chance. So a baseline fails on a data set only if it misses half of them there.
    It also fails if it misses a published round, whose tolerance is too wide for chance. One of the claim's own
    baselines that fails withholds it. Baselines that only stand in for its own show a fault of the whole setting if
    half of them fail.
    """
    groups: dict[tuple[str, str], list[PublishedComparison]] = {}
    for each in comparisons:
        groups.setdefault((each.task, each.method), []).append(each)
    failed = {key: own for key, own in groups.items() if _fails(own)}
    baselines_by_task = Counter(task for task, _ in groups)
    failures_by_task = Counter(task for task, _ in failed)
    decisive = []
    for (task, method), own in failed.items():
        if method in claim.methods or 2 * failures_by_task[task] >= baselines_by_task[task]:
            decisive += [each for each in own if not each.passed]
    return decisive


def _fails(comparisons: Sequence[PublishedComparison]) -> bool:
    """Return whether a baseline misses one of these rounds, or half of these accuracies."""
    accuracies = [each.passed for each in comparisons if each.metric != ROUNDS]
    misses_accuracies = bool(accuracies) and 2 * accuracies.count(False) >= len(accuracies)
    return misses_accuracies or any(each.metric == ROUNDS and not each.passed for each in comparisons)


def summarise(comparisons: Sequence[PublishedComparison], tolerance: Calibration) -> CalibrationCheck:
    """Summarise comparisons as one check, which is a miss if any value misses.

    It keeps the values that miss, or all values if none does. Test accuracies come first, and the largest
    deviations first among them.
    """

    def distance(each: PublishedComparison) -> float:
        return 0.0 if each.metric == ROUNDS or math.isnan(each.ours) else abs(each.ours - each.published)

    missed = [each for each in comparisons if not each.passed]
    shown = sorted(missed or comparisons, key=lambda each: (each.metric != "test", -distance(each)))
    return CalibrationCheck(MISSED if missed else CALIBRATED, tuple(shown), tolerance)


def _of_baselines(
    claim: Claim, calibration: Calibration, comparisons: Sequence[PublishedComparison]
) -> list[PublishedComparison]:
    """Keep the comparisons of the claim's own baselines or, if they have none, of the study's other baselines.

    The method under test never counts. Otherwise a method that falls far short of its published value would make the
    runs uncalibrated, and the claim could never be refuted.
    """
    if calibration.baselines:
        of_baselines = [each for each in comparisons if each.method in calibration.baselines]
    else:
        of_baselines = [each for each in comparisons if each.method not in claim.subjects]
    return [each for each in of_baselines if each.method in claim.methods] or of_baselines


def _for_tuning(comparisons: Sequence[PublishedComparison], is_tuned: bool) -> list[PublishedComparison]:
    """Select the comparisons that count for an untuned or a tuned claim.

    Published values belong to the paper's hyperparameters, and a tuned baseline may well exceed them. So the untuned
    runs calibrate a tuned claim too. The tuned runs count instead if there are no untuned ones, if they fall short of
    the published values, or if only they reach them.
    """
    if not any(each.is_tuned for each in comparisons):
        return list(comparisons)
    by_method: dict[tuple[Levels, str, str], list[PublishedComparison]] = {}
    for each in comparisons:
        by_method.setdefault((each.levels, each.task, each.method), []).append(each)
    chosen = []
    for group in by_method.values():
        untuned = [each for each in group if not each.is_tuned]
        tuned = [each for each in group if each.is_tuned and is_tuned]
        only_tuned_pass = all(each.passed for each in tuned) and not all(each.passed for each in untuned)
        falls_short = any(not each.passed and each.score.sign * (each.ours - each.published) < 0 for each in tuned)
        chosen += tuned if tuned and (only_tuned_pass or falls_short or not untuned) else untuned
    return chosen


def _published_for(run: ExperimentRun, published: pd.DataFrame) -> list[dict[Hashable, Any]]:
    """Return the rows of the table of published values that describe this run."""
    return published_for(published, run.spec, run.method).to_dict("records")


def _levels(row: Mapping[Hashable, Any], factors: Sequence[str]) -> Levels:
    return tuple((factor, row[factor]) for factor in factors if factor != tuning.FACTOR)


def _task(experiment: TrainedExperiment, row: Mapping[Hashable, Any]) -> str:
    """Identify a run's data set, network and protocol by one string."""
    spec = runs.spec_of(experiment.root / row["run"])
    return canonical_json([spec.get("dataset"), spec.get("model"), row.get(PROTOCOL, experiment.protocol)])
