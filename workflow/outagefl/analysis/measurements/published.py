"""Published values and curves beside ours: tables of facts in ``config/published/``, matched with our runs.

``<study>.csv`` has values. A row holds: table (where it is published), method, metric (``train`` or ``test``: the score
in its unit; ``rounds``: the first round at which the test score reaches ``target``, ``inf`` for never), target, mean
and sd (over seeds, may be empty). The metric may also be ``AUC``. The optional column read_from names the figure from
which a value was read, if the paper does not state it.

``<study>_curves.csv`` has curves. A row is a point: figure (where it is published), method, time (virtual seconds),
time_error (how far off the time may be at most, where not all points of a curve could be read and so not which ones are
missing) and accuracy (the score in its unit).

Every other column is a dotted key of a run's spec. Where it is filled the run must have this value. So a run on another
data set or under another availability never has a published value beside it, while one of fewer rounds has.

Both tables may have the column protocol, which names the preset that produced the values. A spec holds a protocol's
settings and not its name, so the table also has a column for each key that the study's protocols set. A run that is the
same under two protocols therefore has the published values under both.
"""

from collections.abc import Collection, Mapping, Sequence
from pathlib import Path
from typing import Any

import pandas as pd

from outagefl import packaged
from outagefl.analysis.measurements.runs import AREA, read_table, setting, spec_of
from outagefl.errors import DataError, unknown
from outagefl.study.formats.claim import PROTOCOL
from outagefl.study.validation.published_rows import READ_FROM, REMARKS
from outagefl.study.validation.published_rows import fits as fits  # noqa: PLC0414 (released under this module)
from outagefl.study.validation.published_values import CURVE_COLUMNS as CURVE_COLUMNS  # noqa: PLC0414 (likewise)
from outagefl.study.validation.published_values import VALUE_COLUMNS as VALUE_COLUMNS  # noqa: PLC0414 (released under this module)

METRICS = ("train", "test", "rounds", AREA)


def read_published(path: Path | str) -> pd.DataFrame:
    """Read published values: target, mean and sd as floats, everything else as text.

    Raises DataError naming the file and line of a value that cannot be used.
    """
    table = _read_facts(
        path, "a table of published values", VALUE_COLUMNS, numbers=["mean"], may_be_empty=["target", "sd"]
    )
    for line, (metric, target) in enumerate(zip(table["metric"], table["target"], strict=True), start=2):
        if metric not in METRICS:
            raise DataError(f"{path}: line {line}: {unknown('metric', metric, METRICS)}")
        if metric == "rounds" and pd.isna(target):
            raise DataError(f"{path}: line {line}: target: '', expected a number")
    _require_different(table.drop(columns="table").drop_duplicates(), ("mean", "sd", *REMARKS), path)
    return table


def stated(facts: pd.DataFrame) -> pd.DataFrame:
    """Return the values that calibrate baselines: the paper's own numbers, without those read from its figures."""
    return facts[facts[READ_FROM] == ""] if READ_FROM in facts else facts


def read_curves(path: Path | str) -> pd.DataFrame:
    """Read published curves: times and accuracies as floats, everything else as text.

    Raises DataError naming the file and line of a point that cannot be used.
    """
    table = _read_facts(path, "a table of published curves", CURVE_COLUMNS, numbers=CURVE_COLUMNS[2:])
    _require_different(table, ("time_error", "accuracy", PROTOCOL), path)
    return table


def published_beside(index: pd.DataFrame, root: Path, path: str | None, metrics: Sequence[str]) -> pd.DataFrame:
    """The published values of ``metrics`` for the settings and methods of an index, one row at most for each target.

    Columns: setting, method, metric, target, published_mean, published_sd, and read_from if any was read from a
    figure. No path, no rows.
    """
    names = {"mean": "published_mean", "sd": "published_sd"}
    columns = ["setting", "method", "metric", "target", *names.values()]
    if path is None:
        return pd.DataFrame(columns=columns)
    facts = read_published(path)
    facts = facts[facts["metric"].isin(metrics)]
    found = _beside(index, root, facts).rename(columns=names)
    return found[columns if len(stated(found)) == len(found) else [*columns, READ_FROM]]


def curves_beside(index: pd.DataFrame, root: Path, path: str | None) -> pd.DataFrame:
    """The published points for the settings and methods of an index, in order of time.

    Columns: setting, method, figure, time, time_error, accuracy. No path, no rows.
    """
    if path is None:
        return pd.DataFrame(columns=["setting", *CURVE_COLUMNS]).astype(dict.fromkeys(CURVE_COLUMNS[2:], float))
    points = read_curves(path).sort_values(["figure", "time"], kind="stable")
    return _beside(index, root, points)[["setting", *CURVE_COLUMNS]]


def published_for(facts: pd.DataFrame, spec: Mapping[str, Any], method: str) -> pd.DataFrame:
    """Return the published values or points that describe a run, whether it is trained or not.

    Args:
        facts: The result of ``read_published`` or ``read_curves``, or some of its rows.
        spec: The run's spec.
        method: The name of the run's method.

    Returns:
        The rows that fit, in the order of the file. A value that several tables of the paper state occurs once.
    """
    own_columns = VALUE_COLUMNS if "metric" in facts else CURVE_COLUMNS
    keys = [str(key) for key in facts if key not in own_columns]
    of_method = facts[facts["method"] == method]
    columns = list(facts)
    rows = (dict(zip(columns, row, strict=True)) for row in of_method.to_numpy(dtype=object))  # `to_dict` is slow
    fitting = of_method.loc[[fits(fact, keys, spec) for fact in rows]]
    if len(fitting) < 2:
        return fitting
    return fitting.drop_duplicates([column for column in fitting if column != "table"])


def _beside(index: pd.DataFrame, root: Path, facts: pd.DataFrame) -> pd.DataFrame:
    """The facts for each setting and method of an index."""
    parts = [facts[:0].assign(setting="")]
    for row in index.assign(setting=setting(index)).drop_duplicates(["setting", "method"]).to_dict("records"):
        spec = spec_of(Path(root) / row["run"])
        parts.append(published_for(facts, spec, row["method"]).assign(setting=row["setting"]))
    return pd.concat(parts, ignore_index=True)


def _read_facts(
    path: Path | str, what: str, columns: Sequence[str], numbers: Sequence[str], may_be_empty: Sequence[str] = ()
) -> pd.DataFrame:
    """Read a table of published facts: ``numbers`` and those that ``may_be_empty`` as floats, everything else as text.

    Raises DataError as ``read_table``, and for a number that is missing or none.
    """
    table = read_table(packaged.find(path), what, columns, dtype=str, keep_default_na=False)
    for column in (*numbers, *may_be_empty):
        values = pd.to_numeric(table[column], errors="coerce")
        if (wrong := values.isna() & ((table[column] != "") | (column in numbers))).any():
            line = int(wrong.argmax())
            raise DataError(f"{path}: line {line + 2}: {column}: {table[column][line]!r}, expected a number")
        table[column] = values
    # Rows are selected once for each cell of a table. That is much faster if all texts lie in one block of objects.
    texts = table.columns.difference([*numbers, *may_be_empty])
    return table.astype(dict.fromkeys(texts, object)).copy()


def _require_different(facts: pd.DataFrame, values: Collection[str], path: Path | str) -> None:
    """Raise DataError for two lines that differ in their ``values`` alone."""
    repeated = facts.duplicated([column for column in facts if column not in values])
    if repeated.any():
        raise DataError(f"{path}: line {facts.index[repeated][0] + 2}: repeats an earlier line with a different value")
