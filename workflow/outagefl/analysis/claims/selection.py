"""Select the runs of an experiment that a claim is about, measure them, and describe how they were made."""

import json
from collections.abc import Iterator, Mapping, Sequence
from contextlib import suppress
from dataclasses import dataclass, field, replace
from functools import cache, cached_property
from pathlib import Path
from typing import Any

import numpy as np
import pandas as pd

from outagefl import components
from outagefl.analysis.claims import reasons
from outagefl.analysis.measurements.fidelity import Fidelity, FullExperiment
from outagefl.analysis.measurements.runs import (
    cpu_seconds,
    data_note,
    data_notes,
    divergence_note,
    elapsed_seconds,
    factors,
    read_record,
    require_indexed,
    score_of,
    spec_of,
    with_diverged_last,
)
from outagefl.analysis.measurements.score import ACCURACY, Score
from outagefl.errors import DataError
from outagefl.simulation.metric_info import PREFIXES, SCORE, stands_for_score
from outagefl.study import tuning
from outagefl.study.display import describe_runs, label
from outagefl.study.expand import ExperimentRun
from outagefl.study.formats.claim import POINTS, PROTOCOL, PROTOCOLS, WINS, Claim
from outagefl.study.formats.study import Calibration
from outagefl.study.margins import DEFAULT_MARGIN
from outagefl.study.styles import Styles
from outagefl.study.typed_run import Spec


@dataclass(frozen=True)
class RunFacts:
    """How the runs behind a result were made. ``ClaimResult`` and ``Grounds`` explain the fields of the same names."""

    ran: str = ""
    data: str = ""
    data_sets: tuple[str, ...] = ()
    diverged: str = ""
    minutes: float = np.nan
    cpu_minutes: float = np.nan


@dataclass(frozen=True)
class TrainedExperiment:
    """The runs of one experiment, and the settings with which its claims are judged.

    Attributes:
        index: The runs, from ``runs.read_index``.
        root: The folder that the runs' paths are relative to.
        tail: The share of last rounds over which a final value is averaged or, above 1, their number.
        margin: The equivalence margin, in the score's unit.
        protocol: The protocol of all runs, if the protocol is not a factor.
        looks: The number of seeds at each interim analysis of a headline claim. Other claims are tested only at the
            first. If it is empty, all claims are tested once, with all seeds.
        full: The experiment as the paper defines it. Without it, results have no fidelity.
        protocols: The protocols under which claims are judged.
        styles: The labels and colours of the study.
        published: The path of the table of published values.
        calibration: How close the baselines must come to the published values.
    """

    index: pd.DataFrame
    root: Path
    tail: float
    margin: float
    protocol: str = ""
    looks: Sequence[int] = ()
    full: FullExperiment | None = None
    protocols: Sequence[str] = PROTOCOLS
    styles: Styles = field(default_factory=dict)
    published: str | None = None
    calibration: Calibration = field(default_factory=Calibration)

    @cached_property
    def score(self) -> Score:
        """The score of all its runs. A subclass that makes up its values, as simulations of power do, has no runs."""
        has_runs = "run" in self.index and self.index["run"].any()
        return score_of(self.index, self.root) if has_runs else ACCURACY

    def sign(self, claim: Claim) -> int:
        """Return −1 if a claim compares scores of which the lower is better, so that its effects are gains."""
        return self.score.sign if measures_score(claim.measure) and claim.statistic["kind"] != "value" else 1

    def with_margin(self, claim: Claim) -> Claim:
        """Return a claim with the margin that applies to it. Without ``within``, one in points takes ``margin``."""
        if claim.within is not None or claim.ratio or claim.says == WINS or self.score.is_percent:
            return claim
        if claim.unit in POINTS:  # of another metric than the score
            return replace(claim, within=DEFAULT_MARGIN)
        return replace(claim, within=self.margin) if has_score_unit(claim.measure, self.score.name) else claim

    def values(self, runs: pd.DataFrame, measure: Mapping[str, Any]) -> pd.DataFrame:
        """Apply a measure to some runs.

        Args:
            runs: Rows of the index.
            measure: The ``kind`` of the measure and its options.

        Returns:
            One value per run, in the format that ``stats.effects`` describes.

        Raises:
            DataError: If the measure of a run is NaN.
        """
        name = json.dumps(measure, sort_keys=True)
        folders = zip(runs["run"], runs["checksum"], strict=True)
        values = [_measure(self.root / run, checksum, self.tail, name) for run, checksum in folders]
        if measures_score(measure):
            values = with_diverged_last(values, runs, self.root)
        return runs[[*factors(runs), "method", "seed"]].assign(value=values)

    def run_facts(self, runs: pd.DataFrame) -> RunFacts:
        """Read the data, size, computing time and divergence of some runs."""
        paths = runs["run"].unique()
        specs = [spec_of(self.root / run) for run in paths]
        data_sets = dict.fromkeys(label(spec["dataset"]["kind"]) for spec in specs)
        return RunFacts(
            ran=describe_runs(specs),
            data=data_note(runs, self.root),
            data_sets=tuple(data_sets),
            diverged=divergence_note(runs, self.root),
            minutes=elapsed_seconds(paths, self.root) / 60,
            cpu_minutes=cpu_seconds(paths, self.root) / 60,
        )

    def fidelity(self, claim: Claim, runs: pd.DataFrame, protocol: str) -> Fidelity:
        """Determine how far the runs of a claim under one protocol are from the paper's."""
        if self.full is None:
            return Fidelity()
        names = factors(runs)
        distinct: dict[tuple[str, ...], ExperimentRun] = {}
        for row in runs.to_dict("records"):
            levels = {name: row[name] for name in names}
            spec = _as_trained(self.root / row["run"])
            key = (*levels.values(), row["method"], spec.get("training", {}).get("precision", ""))
            distinct.setdefault(key, ExperimentRun(levels, row["method"], row["seed"], spec))
        return self.full.fidelity(distinct.values(), claim.under(protocol), self.tail, data_notes(runs, self.root))


def _as_trained(folder: Path) -> Spec:
    """Return a run's spec with the precision that its device used, which may be higher than the requested one."""
    spec: Spec = spec_of(folder)
    with suppress(DataError):  # early releases did not record it
        precision = read_record(folder, "precision")
        spec = {**spec, "training": {**spec["training"], "precision": precision}}
    return spec


def measures_score(measure: Mapping[str, Any]) -> bool:
    """Return whether a measure asks for the score as such, so that its direction counts."""
    is_of_metric = measure["kind"] in ("final", "area") and stands_for_score(measure.get("metric", ""))
    return is_of_metric or measure["kind"] == "accuracy_at"


def has_score_unit(measure: Mapping[str, Any], score: str) -> bool:
    """Return whether a measure's values have the unit of the score with this name."""
    names = [prefix + name for prefix in PREFIXES for name in (SCORE, score)]
    is_of_metric = measure["kind"] in ("final", "largest", "jumps") and measure.get("metric") in names
    return is_of_metric or measure["kind"] == "accuracy_at"


@cache  # many claims ask for the same numbers
def _measure(folder: Path, checksum: str, tail: float, measure: str) -> float:
    function, options = components.load("measure", json.loads(measure))
    value = float(function(folder, tail, **options))
    require_indexed(folder, checksum)
    if np.isnan(value):
        raise DataError(f"{folder}: its {measure} is not a number")
    return value


def by_protocol(claim: Claim, experiment: TrainedExperiment) -> Iterator[tuple[str, pd.DataFrame]]:
    """Yield each protocol with its runs.

    The runs are not split if the protocol is not a factor of the experiment, or if the claim itself refers to that
    factor.
    """
    index = experiment.index
    if PROTOCOL not in index:
        yield experiment.protocol, index
    elif PROTOCOL in claim.factors:
        yield ", ".join(claim.restrictions.get(PROTOCOL, [])), index
    else:
        levels = list(index[PROTOCOL].unique())
        judged = [level for level in experiment.protocols if level in levels]
        for level in judged or levels:
            yield level, index[index[PROTOCOL] == level].drop(columns=PROTOCOL)


def by_tuning(index: pd.DataFrame) -> Iterator[tuple[str, pd.DataFrame]]:
    """Yield the untuned and the tuned runs, each with its level. An experiment without ``tune`` is not split."""
    if tuning.FACTOR not in index:
        yield "", index
        return
    for level, runs in index.groupby(tuning.FACTOR, sort=False):
        yield str(level), runs.drop(columns=tuning.FACTOR)


def with_all_factors(
    runs: pd.DataFrame, experiment: TrainedExperiment, protocol: str, hyperparameters: str
) -> pd.DataFrame:
    """Restore the factor columns that ``by_protocol`` and ``by_tuning`` have dropped.

    Args:
        runs: The runs of one protocol and one level of tuning.
        experiment: The experiment that they belong to.
        protocol: Their protocol.
        hyperparameters: Their level of tuning.
    """
    levels = {PROTOCOL: protocol, tuning.FACTOR: hyperparameters}
    dropped = {name: level for name, level in levels.items() if name in experiment.index and name not in runs}
    return runs.assign(**dropped)[experiment.index.columns]


def find_runs(claim: Claim, index: pd.DataFrame) -> tuple[pd.DataFrame, reasons.Gap | None]:
    """Select the rows of an index that a claim is about.

    Returns:
        The runs, and the first thing that the claim needs but was not run. That is None if nothing is missing.
    """
    if gap := _missing_name(claim, index):
        return index, gap
    for factor, levels in claim.restrictions.items():
        index = index[index[factor].isin(levels)]
        if index.empty:
            return index, reasons.NoClaimedLevel(factor, tuple(levels))
    factor = claim.statistic.get("factor", "")
    if factor and index[factor].nunique() < 2:
        return index, reasons.SingleLevel(factor)
    runs = _complete_settings(index[index["method"].isin(claim.methods)], claim.methods, factor)
    return runs, reasons.NoCompleteSetting() if runs.empty else None


def _missing_name(claim: Claim, index: pd.DataFrame) -> reasons.Gap | None:
    """Return the first method, factor or level that a claim needs and an index lacks."""
    for method in claim.methods:
        if method not in set(index["method"]):
            return reasons.MissingMethod(method)
    for factor in claim.factors:
        if factor not in index:
            return reasons.MissingFactor(factor)
    for factor, needed in claim.required_levels.items():
        for level in needed:
            if level not in set(index[factor]):
                return reasons.MissingLevel(factor, level)
    return None


def _complete_settings(runs: pd.DataFrame, methods: Sequence[str], factor: str) -> pd.DataFrame:
    """Keep the settings that have every method, at every level of the compared ``factor`` if there is one.

    In a whole experiment all settings are complete, but a selection may have trained only a part of one.
    """
    compared = ["method", *filter(None, [factor])]
    level_count = runs[factor].nunique() if factor and len(runs) else 1
    needed = len(set(methods)) * level_count
    others = [name for name in factors(runs) if name != factor]
    settings = runs[others].apply(tuple, axis="columns") if others and len(runs) else pd.Series("", runs.index)
    is_first_seed = ~runs.duplicated([*others, *compared]).to_numpy()
    counts = settings[is_first_seed].value_counts()
    complete = counts.index[counts == needed]
    return runs[settings.isin(complete).to_numpy()]
