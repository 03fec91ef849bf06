"""Table: the time, traffic and wasted work of each method, and its score on the clients that fare worst."""

from collections.abc import Iterator, Mapping, Sequence
from dataclasses import dataclass
from pathlib import Path
from typing import Any

import numpy as np
import pandas as pd

from outagefl.analysis.claims.samples import Median, Sample, sample_from_contrast
from outagefl.analysis.measurements import measures, requirements, runs
from outagefl.analysis.measurements.measures import InsufficientDataError
from outagefl.analysis.measurements.numbers import DASH, NO_BREAK
from outagefl.analysis.measurements.score import ACCURACY, Score
from outagefl.analysis.stats import censoring, effects
from outagefl.analysis.stats.effects import Contrast
from outagefl.analysis.tables.engine.layout import stars
from outagefl.analysis.tables.engine.writers import Table
from outagefl.analysis.wording.units import BYTE_UNITS, TIME_UNITS, readable_unit
from outagefl.errors import DataError
from outagefl.simulation.metric_info import MetricInfo
from outagefl.simulation.scores import means
from outagefl.study.display import labels
from outagefl.study.typed_run import Spec

INTERVAL_SEEDS = 3  # with two seeds, an interval would extend twelve standard errors to either side
CLIENT_GROUPS = {  # by the prefix of their metric
    "worst_tenth_": "the worst tenth of clients",
    "rarely_online_": "the quarter least online",
    "often_online_": "the quarter most online",
}
COLUMNS = [
    *("setting", "measure", "unit", "at", "method", "n", "reached", "value", "value_low", "value_high"),
    *("baseline", "pairs", "difference", "low", "high", "test", "p", "sd"),
]


@dataclass(frozen=True)
class _Row:
    """One row of the table: its heading, the unit of its values, and its measure's kind and options."""

    heading: str
    unit: str
    measure: Mapping[str, Any]
    score: Score | None = None  # if its values are scores

    @property
    def name(self) -> str:
        """The row's name in the CSV file."""
        return str(self.measure.get("metric", self.measure["kind"]))


def tabulate(
    index: pd.DataFrame, root: Path, *, tail: float, baseline: Sequence[str], target: float | None = None
) -> Table:
    """Compare the methods by every measure of fleets that their runs have recorded.

    Args:
        index: The runs of the experiment.
        root: The results folder.
        tail: The share of last rounds over which scores are averaged or, above 1, their number.
        baseline: The methods that the others are compared with.
        target: The score for the time and the traffic to a target. Without it, these rows are left out.

    Returns:
        A table with a row per setting and measure. Its tidy form, which ``docs/reference/outputs.md`` outlines, has a
        row per setting, measure, method and baseline.

    Raises:
        DataError: If no run has recorded its traffic or an evaluation by client.
    """
    specs: list[Any] = [runs.spec_of(Path(root) / run) for run in index["run"]]
    if not any(map(requirements.ANY_FLEET_METRIC.is_met, specs)):
        raise DataError(f"the table fleet needs {requirements.ANY_FLEET_METRIC.expected}")
    for run, checksum in zip(index["run"], index["checksum"], strict=True):
        means(Path(root) / run)  # reports a missing or damaged file before its checksum is compared
        runs.require_indexed(Path(root) / run, checksum)
    members = index[["method", "seed"]].assign(folder=[Path(root) / run for run in index["run"]], spec=specs)
    score = runs.score_of(index, root)
    records = []
    for setting, of_setting in members.groupby(runs.setting(index), sort=False):
        for row in _rows(of_setting, tail, target, score):
            at = row.measure.get("target", row.measure.get("seconds", np.nan))
            about = {"setting": setting, "measure": row.name, "heading": row.heading, "unit": row.unit, "at": at}
            about["score"] = row.score
            records += [about | each for each in _compare(of_setting, row, tail, baseline)]
    tidy = pd.DataFrame(records, columns=[*COLUMNS, "heading", "score"]).astype({"p": float})
    tidy["p_holm"] = tidy.groupby(["measure", "baseline"])["p"].transform(effects.holm)
    tidy["sd"] = tidy.pop("sd")  # last, so that the earlier columns keep their places
    shown = _shown(tidy, list(index["method"].unique()))
    notes = _notes(tidy, tail, runs.divergence_note(index, root), score)
    return Table(tidy.drop(columns=["heading", "score"]), shown, _caption(baseline), notes=notes)


def _rows(members: pd.DataFrame, tail: float, target: float | None, score: Score) -> Iterator[_Row]:
    """Yield the rows that the table may have for the runs of one setting."""
    yield _Row(f"final {score.label}", score.unit, {"kind": "final", "metric": score.name}, score)
    if len(durations := _values(members, {"kind": "total_time"}, tail)):
        seconds = float(durations["value"].min())
        unit, size = readable_unit(seconds, TIME_UNITS)
        heading = f"{score.label} after {seconds / size:.3g} {unit}"
        yield _Row(heading, score.unit, {"kind": "accuracy_at", "seconds": seconds}, score)
    if target is not None:
        yield _Row(f"time to {score.amount(target)} {score.label}", "s", {"kind": "time_to_accuracy", "target": target})
        yield _Row(
            f"traffic to {score.amount(target)} {score.label}", "MB", {"kind": "bytes_to_accuracy", "target": target}
        )
    yield _Row("total time", "s", {"kind": "total_time"})
    yield _Row("total traffic", "MB", {"kind": "total_bytes"})
    yield _Row("wasted work", "%", {"kind": "wasted_share"})
    for prefix, group in CLIENT_GROUPS.items():
        yield _Row(f"{score.label} of {group}", score.unit, {"kind": "final", "metric": prefix + score.name}, score)


def _values(members: pd.DataFrame, measure: Mapping[str, Any], tail: float) -> pd.DataFrame:
    """Measure the runs of one setting, as columns method, seed and value.

    A method is left out as a whole if any of its runs lacks the measure, so that no mean is over a selection of seeds.
    """
    function = getattr(measures, measure["kind"])  # the packaged one, even if a plug-in has a measure of this name
    options = {key: value for key, value in measure.items() if key != "kind"}
    needed = requirements.of_measure(measure)

    def of_run(folder: Path, spec: Spec) -> float:
        if not all(requirement.is_met(spec) for requirement in needed):
            return np.nan
        if "metric" in measure and not runs.has_metric(folder, measure["metric"]):  # no client may have a score
            return np.nan
        try:
            return float(function(folder, tail, **options))
        except InsufficientDataError:
            return np.nan

    values = members[["method", "seed"]].assign(value=list(map(of_run, members["folder"], members["spec"])))
    return values[~values["method"].isin(values.loc[values["value"].isna(), "method"])]


def _compare(members: pd.DataFrame, row: _Row, tail: float, baselines: Sequence[str]) -> Iterator[dict[str, Any]]:
    """Yield, for one measure and setting, each method's value with its difference to each baseline."""
    values = bounds = _values(members, row.measure, tail)
    if spent := censoring.SPENT.get(row.measure["kind"]):
        bounds = censoring.lower_bounds(values, _values(members, {"kind": spent}, tail))
    methods = list(values["method"].unique())
    smallest, largest = row.score.possible if row.score else (0, 100 if row.unit == "%" else np.inf)
    for method in methods:
        own = effects.method_values(values, method)
        sample = sample_from_contrast(method, own)
        low, high = _interval(sample, smallest, largest)
        summary = {"method": method, "n": len(own), "value": sample.value, "value_low": low, "value_high": high}
        summary["sd"] = own.std() if np.isfinite(own).all() else np.nan
        summary["reached"] = np.isfinite(own).sum() if spent else np.nan
        for baseline in baselines:
            difference = {}
            if baseline != method and baseline in methods:
                gains = (effects.gain(each, method, baseline) for each in (values, bounds))
                difference = _test(censoring.without_undecided(*gains), largest)
            yield {**summary, "baseline": baseline, **difference}


def _test(differences: Contrast, largest: float) -> dict[str, Any]:
    """Estimate and test paired differences as a claim does. No difference can exceed ``largest``."""
    sample = sample_from_contrast("", differences)
    low, high = _interval(sample, -largest, largest)
    return {
        "pairs": differences.count(),
        "difference": sample.value,
        "low": low,
        "high": high,
        "test": "sign" if isinstance(sample, Median) else "t",
        "p": effects.two_sided(min(sample.above(0), sample.below(0))),
    }


def _interval(sample: Sample, smallest: float, largest: float) -> tuple[float, float]:
    if sample.n < INTERVAL_SEEDS:
        return np.nan, np.nan
    low, high = np.clip(sample.interval(effects.LEVEL), smallest, largest)
    return float(low), float(high)


def _shown(tidy: pd.DataFrame, methods: Sequence[str]) -> pd.DataFrame:
    """Lay out a row per setting and measure. Each method has a column for its value and one for each baseline."""
    printed = labels(methods)
    baselines = list(tidy["baseline"].unique())
    formats = {measure: _format_of(entries) for measure, entries in tidy.groupby("measure")}
    rows: dict[tuple[str, str], dict[tuple[str, str], str]] = {}
    for entry in tidy.to_dict("records"):
        unit, size, shown = formats[entry["measure"]]
        cells = rows.setdefault((entry["setting"], f"{entry['heading']} ({unit})" if unit else entry["heading"]), {})
        method = printed[entry["method"]]
        cells[method, "value"] = _value_text(entry, size, shown)
        cells[method, f"Δ to {printed[entry['baseline']]}"] = _difference_text(entry, size, shown)
    columns = []
    for method in methods:
        differences = [f"Δ to {printed[each]}" for each in baselines if each != method]
        columns += [(printed[method], heading) for heading in ("value", *differences)]
    texts = [[cells.get(column, DASH) for column in columns] for cells in rows.values()]
    table = pd.DataFrame(texts, pd.MultiIndex.from_tuples(list(rows)), pd.MultiIndex.from_tuples(columns))
    return table if tidy["setting"].nunique() > 1 else table.droplevel(0)


def _format_of(entries: pd.DataFrame) -> tuple[str, float, Score]:
    """Choose how a measure is shown in all settings: a unit, its size in the measure's own unit, and its format."""
    unit = entries["unit"].iloc[0]
    if isinstance(score := entries["score"].iloc[0], Score):
        return unit, 1.0, score
    if unit == "%":
        return unit, 1.0, ACCURACY
    finite = entries.loc[entries["value"].between(0, np.inf, inclusive="neither"), "value"]
    smallest = float(finite.min()) if len(finite) else 1.0
    unit, size = readable_unit(smallest, TIME_UNITS if unit == "s" else BYTE_UNITS)
    return unit, size, Score.of(MetricInfo(unit=unit), [smallest / size])


def _value_text(entry: Mapping[Any, Any], size: float, shown: Score) -> str:
    value = entry["value"] / size
    if entry["reached"] < entry["n"]:
        median = "not reached" if np.isinf(value) else shown.number(value, 1)
        return f"{median} ({entry['reached']:.0f} of {entry['n']} runs reach it)" if entry["reached"] else median
    return shown.spread(value, entry["sd"] / size, 1)


def _difference_text(entry: Mapping[Any, Any], size: float, shown: Score) -> str:
    if pd.isna(entry["pairs"]):
        return DASH
    if not entry["pairs"]:
        return "unknown"
    difference, low, high = (
        "unknown" if np.isnan(entry[key]) else shown.signed(entry[key] / size, 1).replace("inf", "∞")
        for key in ("difference", "low", "high")
    )
    text = difference + stars(entry["p_holm"])
    if not np.isnan(entry["low"]):
        text += f" [{low},{NO_BREAK}{high}]"
    if entry["pairs"] < entry["n"]:
        text += f" ({entry['pairs']:.0f} of {entry['n']} pairs)"
    return text


def _caption(baselines: Sequence[str]) -> str:
    return (
        "mean ± standard deviation over seeds. Δ: the paired difference to "
        f"{' and to '.join(labels(baselines).values())} with its 95 % interval; paired t-test, Holm-corrected for "
        "each measure: * p < .05, ** p < .01, *** p < .001."
    )


def _notes(tidy: pd.DataFrame, tail: float, diverged: str, score: Score) -> list[str]:
    scores = "accuracies" if score == ACCURACY else "scores"
    parts = [
        f"Final {scores} and per-client {scores} are means over the {runs.last_rounds(tail)}.",
        "Intervals need at least three seeds. The intervals are not corrected, so one may exclude zero without a star. "
        "Stars compare these runs, and do not judge the methods.",
    ]
    if not score.higher_is_better:
        parts.append("Lower is better in every row, so a negative Δ favours the method.")
    if (tidy["reached"] < tidy["n"]).any():
        parts.append(
            "Where some runs end without reaching the target, their cost counts as infinite, and the median and the "
            "sign test are used. A pair counts for neither method if neither run reaches the target, or if one ends "
            "before it has spent what the other needed."
        )
    if ((tidy["test"] == "sign") & tidy["reached"].isna()).any():
        parts.append("The sign test is used where the difference is the same for every seed.")
    if diverged:
        parts.append(f"Runs that diverged and are scored at chance level from then on: {diverged}.")
        parts.append("Their traffic and work are counted only until they diverged.")
    return parts
