"""Table: what every method has reached in every setting, in the end and on the way there, with the published values.

After Tables 2, 8 and 9 of the FedSWE paper and Tables III to VI of the DFL-AA paper.
"""

from collections.abc import Iterator, Sequence
from pathlib import Path

import pandas as pd

from outagefl.analysis.measurements.published import published_beside
from outagefl.analysis.measurements.runs import finals
from outagefl.analysis.tables.engine.of_experiment import ExperimentValue, show_experiment
from outagefl.analysis.tables.engine.values import Number, Value
from outagefl.analysis.tables.engine.writers import Table
from outagefl.errors import DataError
from outagefl.study.validation.published_rows import READ_FROM

KEYS = ["setting", "method", "metric"]


def tabulate(
    index: pd.DataFrame,
    root: Path,
    *,
    tail: float,
    metrics: Sequence[str] = ("train", "test"),
    aided: Sequence[str] = (),
    published: str | None = None,
) -> Table:
    """Mean ± standard deviation over seeds of the ``metrics`` (``runs.FINALS``), with the published ones beside them.

    Best and second best are marked among the methods that are not ``aided`` by memory or known statistics. Tidy:
    setting, method, metric, mean, sd (missing for one seed), n, diverged (runs), published_mean, published_sd,
    difference.
    """
    values = finals(index, root, tail, metrics)
    if values.empty:
        raise DataError(f"analysis.metrics: {list(metrics)}, expected a metric that these runs record, such as 'test'")
    groups = values.groupby(KEYS, sort=False)
    tidy = groups.agg(mean=("value", "mean"), sd=("value", "std"), n=("value", "count"), diverged=("diverged", "sum"))
    paper = published_beside(index, root, published, ["train", "test"]).drop(columns="target")
    tidy = tidy.reset_index().merge(paper, on=KEYS, how="left", validate="one_to_one")
    tidy["difference"] = tidy["mean"] - tidy["published_mean"]
    return show_experiment(tidy, list(_values(tidy)), index, root, tail=tail, aided=list(aided))


def _values(tidy: pd.DataFrame) -> Iterator[ExperimentValue]:
    for row in tidy.fillna({READ_FROM: ""}).to_dict("records"):
        paper = Number(row["published_mean"], row["published_sd"], read_from=row.get(READ_FROM, ""))
        value = Value(row["metric"], Number(row["mean"], row["sd"]), paper if pd.notna(paper.mean) else None)
        yield ExperimentValue(row["setting"], row["method"], value, row["n"], diverged=row["diverged"] > 0)
