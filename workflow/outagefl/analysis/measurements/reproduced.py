"""Our final scores beside the published ones, for every cell that has both, whichever scales trained it.

A cell counts once, with all its seeds. Its runs have the paper's schedule, scenario, network and hyperparameters.
They may differ from the paper's in rounding, in how often and on how many images they are evaluated, and in that their
data are a stand-in.
"""

from collections.abc import Hashable, Iterable, Iterator, Mapping, Sequence
from dataclasses import dataclass, replace
from pathlib import Path
from statistics import fmean
from typing import Any

import pandas as pd

from outagefl.analysis.measurements import runs
from outagefl.analysis.measurements.differences import ChangedSetting, Difference
from outagefl.analysis.measurements.fidelity import AS_PUBLISHED, REDUCED, FullExperiment, run_differences
from outagefl.analysis.measurements.published import published_for, read_published
from outagefl.data.notes import marks_stand_in, typed_notes
from outagefl.execution.provenance.records import Records
from outagefl.execution.provenance.steps import ProjectFolder
from outagefl.study.display import label, symbol
from outagefl.study.expand import ExperimentRun
from outagefl.study.formats.claim import PROTOCOL
from outagefl.study.styles import use_styles
from outagefl.study.validation.published_rows import READ_FROM

TASK = "task"  # the factor whose levels name the data set


@dataclass(frozen=True)
class ReproducedValue:
    """The final test score of one method in one setting: ours and the paper's.

    Attributes:
        study: The study's name.
        setting: The setting in words, such as ``CIFAR-10, bursty 0.8``.
        method: The method's name in the study.
        method_label: Its printed name.
        is_baseline: Whether the study lists it as a baseline. Otherwise it is the paper's own method or a variant.
        published: The paper's value.
        scores: Our value for each seed.
        is_stand_in: Whether the data or the trace of any seed only stand in for the paper's.
        is_read_from_figure: Whether the paper does not state its value, so that we read it from a figure.
        diverged_seeds: The seeds with which training diverged.
    """

    study: str
    setting: str
    method: str
    method_label: str
    is_baseline: bool
    published: float
    scores: Mapping[int, float]
    is_stand_in: bool
    is_read_from_figure: bool
    diverged_seeds: frozenset[int] = frozenset()

    @property
    def ours(self) -> float:
        """The mean over our seeds."""
        return fmean(self.scores.values())

    @property
    def seeds(self) -> int:
        """The number of our seeds."""
        return len(self.scores)

    @property
    def difference(self) -> float:
        """Our value minus the published one."""
        return self.ours - self.published

    def without_diverged_runs(self) -> "ReproducedValue | None":
        """Return the value of the seeds with which training did not diverge, or None if it always did."""
        scores = {seed: score for seed, score in self.scores.items() if seed not in self.diverged_seeds}
        return replace(self, scores=scores, diverged_seeds=frozenset()) if scores else None


def reproduced_values(results: Path, scales: Iterable[str]) -> list[ReproducedValue]:
    """Collect the values of all studies, in the order in which the scales list their runs.

    Args:
        results: The results folder.
        scales: Scales whose claims are judged in it. If several have trained the same seed of a cell, the first counts.

    Raises:
        DataError: If a run, an index or a table of published values cannot be read.
    """
    found: dict[Hashable, ReproducedValue] = {}
    for scale in scales:
        for experiment in _experiments(results, scale):
            for source, value in experiment.values():
                found[source] = _with_more_seeds(found.get(source, value), value)
    return list(found.values())


def _with_more_seeds(value: ReproducedValue, other: ReproducedValue) -> ReproducedValue:
    if other.scores.keys() <= value.scores.keys():
        return value
    is_stand_in = value.is_stand_in or other.is_stand_in
    scores = {**other.scores, **value.scores}
    newly_diverged = other.diverged_seeds.difference(value.scores)
    return replace(value, scores=scores, is_stand_in=is_stand_in, diverged_seeds=value.diverged_seeds | newly_diverged)


@dataclass(frozen=True)
class _Experiment:
    """The runs of an experiment at one scale, the settings with which they were judged, and its published values."""

    full: FullExperiment
    index: pd.DataFrame
    results: Path
    judged_with: Mapping[str, Any]
    facts: pd.DataFrame

    def values(self) -> Iterator[tuple[Hashable, ReproducedValue]]:
        """Yield each of its values, after what identifies the published one: its table and line."""
        factors = [factor for factor in runs.factors(self.index) if self.index[factor].any()]
        for _, seeds in self.index.groupby([*factors, "method"], sort=False):
            first = seeds.iloc[0]
            levels = {factor: first[factor] for factor in factors}
            run = ExperimentRun(levels, first["method"], first["seed"], runs.spec_of(self.results / first["run"]))
            facts = published_for(self.facts, run.spec, run.method)
            if len(facts) and self._trains_as_the_paper(run):
                source = (self.full.study, self.judged_with["published"], facts.index[0])
                yield source, self._value(run, seeds, facts.iloc[0])

    def _trains_as_the_paper(self, run: ExperimentRun) -> bool:
        counterpart = self.full.counterpart(run)
        return counterpart is not None and all(map(_is_harmless, run_differences(run, counterpart)))

    def _value(self, run: ExperimentRun, seeds: pd.DataFrame, fact: pd.Series) -> ReproducedValue:
        scores = runs.scores(seeds, self.results, self.judged_with["tail"])
        notes = typed_notes(runs.data_notes(seeds, self.results))
        baselines = self.full.settings.get("calibration", {}).get("baselines", [])
        has_diverged = [runs.diverged(self.results / folder) for folder in seeds["run"]]
        with use_styles(self.judged_with["styles"]):
            return ReproducedValue(
                study=self.full.study,
                setting=_setting(run),
                method=run.method,
                method_label=label(run.method),
                is_baseline=run.method in baselines,
                published=float(fact["mean"]),
                scores=dict(zip(scores["seed"], scores["value"], strict=True)),
                is_stand_in=_stands_in(self.full) or any(map(marks_stand_in, notes)),
                is_read_from_figure=bool(fact.get(READ_FROM)),
                diverged_seeds=frozenset(seeds.loc[has_diverged, "seed"]),
            )


def _experiments(results: Path, scale: str) -> Iterator[_Experiment]:
    """Yield the experiments of a scale whose runs may stand beside published values."""
    record = Records(results).record(f"results/{scale}/claims.csv")
    if not record or not record.content["settings"]["experiments"]:
        return
    settings = record.content["settings"]
    folder = ProjectFolder(results.parent, results)
    all_runs = runs.read_index(results / scale / "runs.csv")
    for (study, name), index in all_runs.groupby(["study", "experiment"], sort=False):
        judged_with = settings["experiments"].get(f"{study}/{name}", {})
        full = FullExperiment(str(study), str(name), settings["full"][study])
        if _is_comparable(full, judged_with.get("published")):
            facts = read_published(folder.at(folder.find(judged_with["published"])))
            yield _Experiment(full, index, results, judged_with, facts[facts["metric"] == "test"])


def _is_comparable(full: FullExperiment, published: str | None) -> bool:
    """An audit has settings of our own. It counts only if it names a table of published values itself."""
    if not published or full.settings.get("demonstration"):
        return False
    return not _is_audit(full) or _named_table(full) is not None


def _stands_in(full: FullExperiment) -> bool:
    """An audit with the study's table repeats a setting of the paper. With another table, it stands in for one."""
    return _is_audit(full) and _named_table(full) != full.settings["analysis"].get("published")


def _named_table(full: FullExperiment) -> str | None:
    declared = full.settings["experiments"].get(full.name, {})
    table: str | None = declared.get("analysis", {}).get("published")
    return table


def _is_audit(full: FullExperiment) -> bool:
    return bool(full.settings["experiments"].get(full.name, {}).get("audit"))


def _is_harmless(difference: Difference) -> bool:
    """Return whether runs with this difference still measure what the published value does."""
    if isinstance(difference, ChangedSetting) and difference.level == REDUCED:
        return difference.key.startswith("evaluation.")
    return difference.level == AS_PUBLISHED or difference.shifts_all


def _setting(run: ExperimentRun) -> str:
    """Name a run's data set and its other levels. The protocol is always that of the published value."""
    task = run.factors.get(TASK, run.spec["dataset"]["kind"])
    others: Sequence[str] = [factor for factor in run.factors if factor not in (TASK, PROTOCOL)]
    return ", ".join([label(task, TASK), *(_level(factor, run.factors[factor]) for factor in others)])


def _level(factor: str, level: str) -> str:
    """Name a level. One that has no label, such as a number, needs the name of its factor."""
    name = label(level, factor)
    return f"{symbol(factor)} = {level}" if name == level else name
