"""Read the runs of an experiment: their index, what was measured in each, and how each was made.

The index ``runs.csv`` has one row per run. Its columns are study, experiment, one column per factor, method, seed, run
(the run's folder, relative to the results folder ``root``) and checksum (the SHA-256 of the run's metrics). A run's
folder contains ``metrics.parquet`` and the run's record, ``run.json``.

This module returns metrics with the unit %, such as accuracy, in percent, so their differences are percentage points.
In the name of a metric, ``score`` stands for the run's score, as in ``train_score``.
"""

from collections.abc import Callable, Collection, Iterable, Sequence
from functools import cache, lru_cache
from pathlib import Path
from typing import Any

import numpy as np
import pandas as pd

from outagefl.analysis.measurements import requirements
from outagefl.analysis.measurements.csv_cells import unescape_formulas
from outagefl.analysis.measurements.score import ACCURACY, Score
from outagefl.data.notes import JoinedNotes, notes_from_record
from outagefl.errors import DataError
from outagefl.execution.provenance.records import REUSED_FROM, RUN_METRICS, RUN_RECORD
from outagefl.execution.store.run_folder import unverified_record
from outagefl.execution.store.run_record import RunRecord
from outagefl.files import checksum
from outagefl.simulation.metric_info import SCORE, MetricInfo, read_objective
from outagefl.simulation.scores import diverged as diverged  # noqa: PLC0414 (figures and tables take it from here)
from outagefl.simulation.scores import final, means, metrics, score
from outagefl.study.display import SEPARATOR, label, labels, symbol
from outagefl.study.expand import INDEX_COLUMNS as INDEX_COLUMNS  # noqa: PLC0414 (released under this module)
from outagefl.study.expand import LAST_ROUND
from outagefl.study.lookup import get_dotted  # noqa: F401 (released under this module)
from outagefl.study.typed_run import Spec

AREA = "AUC"  # the area under the curve of the test score
FINALS = {"train": "train_score", "test": SCORE, "loss": "loss", AREA: SCORE}  # table name → metric

DEVICE_TIME = "device_time"  # the column that marks curves over the seconds of simulated devices

TIMES = ("seconds", "seconds_before", "packed_runs")  # the keys of a run's record that give its elapsed time


class OnlyMeansError(DataError):
    """The values of single clients are needed from a recorded run, which has only their means."""


# The index


def read_index(path: Path | str) -> pd.DataFrame:
    """Read the index of an experiment. ``seed`` is an integer, and all other columns, factors too, are text."""
    index = read_table(path, "an index of runs", INDEX_COLUMNS, dtype=str, keep_default_na=False)
    try:
        return index.astype({"seed": int})
    except ValueError as error:
        raise DataError(f"{path}: not an index of runs ({error})") from None


def read_table(
    path: Path | str, what: str, columns: Collection[str], *, texts: Iterable[str] = (), **options: Any
) -> pd.DataFrame:
    """Read a CSV file that ``writers.write_csv`` wrote.

    Text is returned as it was written: only an empty cell is missing, not ``NA`` or ``None``.

    Args:
        path: The file.
        what: What the file should be, for error messages, such as ``an index of runs``.
        columns: The columns that it must have.
        texts: The columns to read as text, so that ``007`` does not become a number.
        **options: Further arguments for ``pandas.read_csv``.

    Raises:
        DataError: If the file is missing, is not a table, or lacks one of the columns.
    """
    options.setdefault("dtype", dict.fromkeys(texts, str))
    if "keep_default_na" not in options:
        options = {"keep_default_na": False, "na_values": [""], **options}
    try:
        table = unescape_formulas(pd.read_csv(path, **options))
    except FileNotFoundError:
        raise DataError(f"{path}: no such file; expected {what}") from None
    except (OSError, ValueError) as error:
        raise DataError(f"{path}: not {what} ({error})") from None
    missing = [column for column in columns if column not in table]
    if missing:
        raise DataError(f"{path}: not {what}, it lacks the column {missing[0]!r}")
    return table


def factors(index: pd.DataFrame) -> list[str]:
    """Return the names of the factor columns of an index, or of a frame that ``scores`` made from one."""
    return [str(column) for column in index if column not in (*INDEX_COLUMNS, REUSED_FROM, "setting", "value")]


def level_names(index: pd.DataFrame, columns: Sequence[str]) -> pd.Series:
    """Name each row of an index by its levels of the factors in ``columns``, such as ``sine · γ = 0.3``.

    Numeric levels are preceded by the factor's symbol.
    """
    names = {column: index[column].astype(str) for column in columns}
    for column, levels in names.items():
        names[column] = levels.map(labels(levels.unique(), column))
        if pd.to_numeric(levels, errors="coerce").notna().all():
            names[column] = f"{symbol(column)} = " + levels
    return pd.Series(map(SEPARATOR.join, zip(*names.values(), strict=True)), index.index, dtype=str)


def setting(index: pd.DataFrame) -> pd.Series:
    """Name each row's setting by the levels of the factors that vary, or of all factors if none varies."""
    columns = factors(index)
    varying = [column for column in columns if index[column].nunique() > 1] or columns
    return level_names(index, varying) if varying else index["experiment"].astype(str)


# What was measured


def score_of(index: pd.DataFrame, root: Path) -> Score:
    """Return the score of some runs, sized by their last values. Raise DataError if they have different scores."""
    folders = [Path(root) / run for run in index["run"].unique()]
    found = {read_objective(folder).score: folder for folder in reversed(folders)}
    if len(found) > 1:
        each = " and ".join(f"{describe_metric(metric)} in {folder}" for metric, folder in found.items())
        raise DataError(f"runs with different scores cannot be compared: {each}; expected one score in an experiment")
    metric = next(iter(found), ACCURACY)
    return Score.of(metric, () if metric.is_percent else (curve(each, SCORE)["value"].iloc[-1] for each in folders))


def describe_metric(metric: MetricInfo) -> str:
    """Name a metric with its unit and direction, for an error message."""
    return f"{metric.name} ({metric.unit or 'no unit'}, {'higher' if metric.higher_is_better else 'lower'} is better)"


def with_diverged_last(values: Sequence[float], index: pd.DataFrame, root: Path) -> list[float]:
    """Give each diverged run the worst value of its setting and seed, so that it wins no pair.

    Args:
        values: A value of the score for each row of the index. They stay as they are if the score ``counts_hits``.
        index: The runs.
        root: The folder that the runs' paths are relative to.
    """
    folders = [Path(root) / run for run in index["run"]]
    if not folders or (metric := read_objective(folders[0]).score).counts_hits:
        return list(values)
    merits = metric.sign * pd.Series(values, dtype=float)
    worst = merits.groupby([index[key].to_numpy() for key in (*factors(index), "seed")]).transform("min")
    return list(metric.sign * merits.mask(np.array([diverged(folder) for folder in folders]), worst))


def has_metric(folder: Path, name: str) -> bool:
    """Return whether a run recorded a metric. Raise DataError if its file of metrics is missing or damaged."""
    return read_objective(folder).recorded_name(name) in _recorded_metrics(folder)


@cache  # like ``means``
def _recorded_metrics(folder: Path) -> frozenset[str]:
    return frozenset(means(folder)["metric"].unique())


def with_metric(index: pd.DataFrame, root: Path, name: str) -> pd.DataFrame:
    """Return the runs that recorded a metric, which not every engine has. Raise DataError if there are none."""
    found = index[[has_metric(Path(root) / run, name) for run in index["run"]]]
    if found.empty:
        raise DataError(f"no run of the experiment has the metric {name!r}")
    return found


def require_metric(folder: Path, name: str) -> None:
    """Raise DataError, naming the key to set, if a run lacks a metric that only runs with certain keys record."""
    if (requirement := requirements.of_metric(name)) and not has_metric(folder, name):
        name = read_objective(folder).recorded_name(name)
        raise DataError(f"{folder}/{RUN_METRICS}: holds no metric {name!r}, which needs {requirement.expected}")


def has_devices(folder: Path) -> bool:
    """Return whether a run's times come from simulated devices, so that they differ between seeds and methods."""
    return has_metric(folder, "bytes_sent") and requirements.has_devices(spec_of(folder))


def curve(folder: Path, metric: str) -> pd.DataFrame:
    """Read a run's metric, averaged over clients, with the columns round, time (virtual seconds) and value."""
    require_metric(folder, metric)
    return _curve(folder, metric).copy()


@lru_cache(4096)  # claims and tables ask for a curve many times, and selecting its rows is slower than copying them
def _curve(folder: Path, metric: str) -> pd.DataFrame:
    return metrics(folder, [metric], mean=True)


def client_metrics(folder: Path, names: Sequence[str]) -> pd.DataFrame:
    """Read metrics of a run's single clients. Raise OnlyMeansError for a run from ``outagefl record``."""
    try:
        return metrics(folder, names, mean=False)
    except DataError:
        if record_of(folder).is_compact:
            raise OnlyMeansError(f"{folder}: a recorded run has no values of single clients") from None
        raise


def last_value(curve: pd.DataFrame, tail: float) -> float:
    """Average a curve over its last rounds, with ``simulation.scores.final``.

    Args:
        curve: A metric of one run, with the columns round and value.
        tail: The share of last rounds to average over or, above 1, their number.
    """
    return final(curve["round"].to_numpy(), curve["value"].to_numpy(), tail)


def area(curve: pd.DataFrame) -> float:
    """Integrate a curve over virtual seconds by the trapezoidal rule, starting at its first evaluation."""
    return float(np.trapezoid(curve["value"], curve["time"]))


def first_round(curve: pd.DataFrame, target: float, score: Score = ACCURACY) -> float:
    """Return the first round in which a curve reaches the target, or infinity if it never does."""
    reached = curve["round"].to_numpy()[score.reaches(curve["value"].to_numpy(), target)]
    return float(reached.min()) if len(reached) else np.inf


def every_nth_round(values: pd.DataFrame, n: int) -> pd.DataFrame:
    """Return the rows whose round is a multiple of ``n``."""
    return values[values["round"] % n == 0]


def last_rounds(tail: float) -> str:
    """Describe the rounds that a score is averaged over: ``last 10 % of the rounds`` or ``last 50 rounds``."""
    if tail <= LAST_ROUND:
        return "last round"
    return f"last {tail:g} rounds" if tail > 1 else f"last {100 * tail:g} % of the rounds"


def collect(index: pd.DataFrame, root: Path, of_run: Callable[[Path], pd.DataFrame]) -> pd.DataFrame:
    """Read a table from every run and concatenate the tables, adding the columns setting, method and seed.

    Args:
        index: The runs.
        root: The folder that the runs' paths are relative to.
        of_run: Returns the table of one run, given its folder.

    Raises:
        DataError: If a run's metrics have changed since it was indexed.
    """
    parts = []
    for row in index.to_dict("records"):
        parts.append(of_run(Path(root) / row["run"]))
        require_indexed(Path(root) / row["run"], row["checksum"])
    owners = np.repeat(range(len(parts)), [len(part) for part in parts])
    labelled = index.assign(setting=setting(index))
    added = {column: labelled[column].take(owners).array for column in ("setting", "method", "seed")}
    return pd.concat(parts, ignore_index=True).assign(**added)


def require_indexed(folder: Path, expected: str) -> None:
    """Raise DataError if the metrics in a run's folder do not have the checksum ``expected`` by the index."""
    file = folder / RUN_METRICS
    if checksum(file) != expected:
        raise DataError(f"{file}: changed since it was indexed; delete {folder} and run Snakemake again")


def over_time(index: pd.DataFrame, root: Path, metric: str, *synonyms: str) -> pd.DataFrame:
    """Read a metric of all runs, averaged over clients, with columns setting, method, seed, round, time, value.

    If all runs have simulated devices, the result also has the column ``DEVICE_TIME``, which is true. If only some
    have, seconds and rounds would share a column, so the time of every run is its round. A run that lacks the
    metric may have it under one of the ``synonyms``.
    """

    def of_run(folder: Path) -> pd.DataFrame:
        return curve(folder, next((name for name in (metric, *synonyms) if has_metric(folder, name)), metric))

    values = collect(index, root, of_run)
    with_devices = [has_devices(Path(root) / run) for run in index["run"]]
    if all(with_devices):
        return values.assign(**{DEVICE_TIME: True})
    return values.assign(time=values["round"].astype(float)) if any(with_devices) else values


def scores(index: pd.DataFrame, root: Path, tail: float = 0.1) -> pd.DataFrame:
    """Read the final score of each run, averaged over clients. ``with_diverged_last`` applies.

    Args:
        index: The runs.
        root: The folder that the runs' paths are relative to.
        tail: The share of last rounds to average over or, above 1, their number.

    Returns:
        The index with the additional columns setting and value.

    Raises:
        DataError: If a score is not finite, or if the runs have different scores.
    """
    values = []
    for run, indexed_checksum in zip(index["run"], index["checksum"], strict=True):
        values.append(score(Path(root) / run, tail))
        require_indexed(Path(root) / run, indexed_checksum)
    score_of(index, root)
    return index.assign(setting=setting(index), value=with_diverged_last(values, index, root))


def gain(folder: Path, baseline: Path, tail: float) -> float:
    """Return by how much a run's final score is better than another's, by the rule of ``with_diverged_last``."""
    pair = pd.DataFrame({"run": [folder, baseline], "seed": 0})
    own, other = with_diverged_last([score(each, tail) for each in (folder, baseline)], pair, Path())
    return own - other if read_objective(folder).score.higher_is_better else other - own


def finals(index: pd.DataFrame, root: Path, tail: float, names: Sequence[str] = ("train", "test")) -> pd.DataFrame:
    """Read the final values of several metrics for each run.

    Args:
        index: The runs.
        root: The folder that the runs' paths are relative to.
        tail: The share of last rounds to average over or, above 1, their number.
        names: The metrics, as keys of ``FINALS``.

    Returns:
        A table with the columns setting, method, seed, metric, value and diverged. A metric that a run did not record
            has no row. The value of ``test`` is that of ``scores``.
    """

    def of_run(folder: Path) -> pd.DataFrame:
        curves = {name: curve(folder, FINALS[name]) for name in names if has_metric(folder, FINALS[name])}
        values = [area(c) if name == AREA else last_value(c, tail) for name, c in curves.items()]
        return pd.DataFrame({"metric": list(curves), "value": values, "diverged": diverged(folder)})

    table = collect(index, root, of_run)
    if (is_test := table["metric"] == "test").sum() == len(index):
        table.loc[is_test, "value"] = with_diverged_last(table.loc[is_test, "value"].tolist(), index, root)
    return table


def mean_accuracy(index: pd.DataFrame, root: Path) -> pd.DataFrame:
    """Average the score over seeds, with the columns setting, method, round (ascending) and value."""
    by_round = over_time(index, root, SCORE).groupby(["setting", "method", "round"], sort=False)
    return by_round["value"].mean().reset_index()


# How a run was made


def record_of(folder: Path, required: Iterable[str] = ()) -> RunRecord:
    """Return the record of a run. It is cached, so callers must not modify its values.

    Args:
        folder: The run's folder.
        required: The keys that ``run.json`` must have. Any other that it lacks has its default.

    Raises:
        DataError: If the file cannot be read or lacks a required key.
    """
    record = _cached_record(folder)
    for key in required:
        if key not in record.stored:
            raise DataError(f"{Path(folder) / RUN_RECORD}: not the record of a run (KeyError: {key!r})")
    return record


@cache  # many claims ask for the same runs
def _cached_record(folder: Path) -> RunRecord:
    return unverified_record(Path(folder))


def spec_of(folder: Path) -> Spec:
    """Return the settings of a run, which callers must not modify. Raise DataError if its record cannot be read."""
    return record_of(folder, required=["spec"]).spec


def read_record(folder: Path, key: str) -> Any:
    """Return one entry of a run's ``run.json``. The value is cached, so callers must not modify it.

    Args:
        folder: The run's folder.
        key: The name of the entry.

    Raises:
        DataError: If the file cannot be read or lacks the entry.
    """
    return record_of(folder, required=[key]).stored[key]


def cell_specs(index: pd.DataFrame, root: Path) -> list[Spec]:
    """Return the spec of one run for each method and setting. A kept report has no runs beside it, and so no specs."""
    folders = [Path(root) / run for run in index.drop_duplicates([*factors(index), "method"])["run"]]
    return [spec_of(folder) for folder in folders if (folder / RUN_RECORD).is_file()]


def elapsed_seconds(runs: Iterable[str], root: Path) -> float:
    """Sum the elapsed training time of runs. Batched runs each count an equal share of their batch's time.

    Args:
        runs: The runs' folders, relative to ``root``.
        root: The results folder.
    """
    records = [record_of(Path(root) / run, required=TIMES) for run in runs]
    return float(sum(record.elapsed_seconds for record in records))


def cpu_seconds(runs: Iterable[str], root: Path) -> float:
    """Sum the CPU time of training some runs.

    Args:
        runs: The runs' folders, relative to ``root``.
        root: The results folder.

    Returns:
        The seconds, or NaN if any run was trained by a release that did not record its CPU time.
    """
    seconds = [record_of(Path(root) / run).cpu_seconds for run in runs]
    known = [each for each in seconds if each is not None]
    return float(np.sum(known)) if len(known) == len(seconds) else np.nan


def data_note(index: pd.DataFrame, root: Path) -> str:
    """Join the distinct notes on the runs' data, such as that images were recompressed. Empty if there are none."""
    notes = [record.data_note for record in _records_with_notes(index, root)]
    return "; ".join(dict.fromkeys(filter(None, notes)))


def data_notes(index: pd.DataFrame, root: Path) -> JoinedNotes:
    """Join the distinct notes on the runs' data so that each keeps its kind."""
    by_run = [notes_from_record(record.data_notes, record.data_note) for record in _records_with_notes(index, root)]
    distinct = dict.fromkeys(by_run)
    return JoinedNotes(note for notes in distinct for note in notes)


def _records_with_notes(index: pd.DataFrame, root: Path) -> list[RunRecord]:
    return [record_of(Path(root) / run, required=["data_note"]) for run in index["run"].unique()]


def has_no_update(folder: Path) -> bool:
    """Return whether a run with a cohort or clock never received an update, so that it kept its initial model."""
    return has_metric(folder, "updates") and not curve(folder, "updates")["value"].any()


def no_update_note(index: pd.DataFrame, root: Path) -> str:
    """Name the runs that never received an update, by method and seed. Empty if there are none."""
    runs = index.drop_duplicates("run")
    idle = runs[[has_no_update(Path(root) / run) for run in runs["run"]]]
    seeds = idle.groupby("method", sort=False)["seed"].unique()
    return ", ".join(f"{label(str(method))} (seed {', '.join(map(str, each))})" for method, each in seeds.items())


def divergence_note(index: pd.DataFrame, root: Path) -> str:
    """List the methods that have diverged runs, each with the number of such runs. Empty if there are none."""
    runs = index.drop_duplicates("run")
    counts = runs["method"][[diverged(Path(root) / run) for run in runs["run"]]].value_counts(sort=False)
    return ", ".join(f"{label(str(method))} ({count})" for method, count in counts.items())
