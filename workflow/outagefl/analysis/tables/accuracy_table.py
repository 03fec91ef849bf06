"""Table: what every method has reached in every setting, in the end and on the way there, with the published values.

After Tables 2, 8 and 9 of the FedSWE paper and Tables III to VI of the DFL-AA paper.
"""

from collections.abc import Iterable, Sequence
from dataclasses import replace
from pathlib import Path

import numpy as np
import pandas as pd

from outagefl.analysis.layout import arrange, marked
from outagefl.analysis.published import published_beside
from outagefl.analysis.runs import AREA, finals, last_rounds, score_of
from outagefl.analysis.score import ACCURACY, Score
from outagefl.analysis.styles import label
from outagefl.analysis.writers import Table
from outagefl.simulation.metric_info import MetricInfo
from outagefl.study.validation.published_rows import READ_FROM

KEYS = ["setting", "method", "metric"]
DIGITS = {"train": 1, "test": 1, "loss": 3, AREA: 0}
READ = "‡"
READ_NOTE = f"{READ}: read from the paper's figures."
DIVERGED = "†"
DIVERGED_NOTE = f"{DIVERGED}: training diverged in at least one run, which is scored at chance level from then on."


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
    groups = finals(index, root, tail, metrics).groupby(KEYS, sort=False)
    tidy = groups.agg(mean=("value", "mean"), sd=("value", "std"), n=("value", "count"), diverged=("diverged", "sum"))
    paper = published_beside(index, root, published, ["train", "test"]).drop(columns="target")
    tidy = tidy.reset_index().merge(paper, on=KEYS, how="left", validate="one_to_one")
    tidy["difference"] = tidy["mean"] - tidy["published_mean"]
    score = score_of(index, root)
    loss = loss_of(score, tidy.loc[tidy["metric"] == "loss", "mean"])
    cells = _cells(tidy, aided, score, loss)
    headings = ["metric", "source"] if tidy["published_mean"].notna().any() else ["metric"]
    shown, marks = (arrange(cells, index, headings, value) for value in ("text", "mark"))
    present = [method for method in index["method"].unique() if method in aided]
    return Table(
        tidy.assign(**score.columns), shown, _caption(tidy, tail, present, score), marks.reindex(columns=shown.columns)
    )


def loss_of(score: Score, values: Iterable[float]) -> Score:
    """Return the loss beside a score, sized so that it has four digits with ``DIGITS``, as a cross-entropy does."""
    loss = Score.of(MetricInfo("loss", "", higher_is_better=False), values)
    return replace(loss, shift=0 if score == ACCURACY else loss.shift - 1)


def area_note(score: Score) -> str:
    """Explain the column of the area under the curve."""
    unit = " · ".join(filter(None, [score.unit, "virtual seconds"]))
    return f"{AREA}: the area under the curve of the test {score.label} ({unit})."


def _cells(tidy: pd.DataFrame, aided: Sequence[str], score: Score, loss: Score) -> pd.DataFrame:
    """A row per cell to be shown: setting, method, metric, source, text, mark."""
    flag = np.where(tidy["diverged"] > 0, DIVERGED, "")
    ours = tidy[KEYS].assign(source="ours", mean=tidy["mean"], sd=tidy["sd"], flag=flag)
    paper = tidy[KEYS].assign(source="paper", mean=tidy["published_mean"], sd=tidy["published_sd"], flag="")
    if READ_FROM in tidy:
        paper["flag"] = np.where(tidy[READ_FROM].fillna("") != "", READ, "")
    cells = pd.concat([ours, paper] if paper["mean"].notna().any() else [ours]).sort_index(kind="stable")
    texts, goodness = [], []
    for cell in cells.to_dict("records"):
        shown, digits = loss if cell["metric"] == "loss" else score, DIGITS[cell["metric"]]
        texts.append(shown.spread(cell["mean"], cell["sd"], digits))
        competes = cell["method"] not in aided and (score.counts_hits or cell["flag"] != DIVERGED)
        goodness.append(shown.sign * round(cell["mean"], shown.decimals(digits)) if competes else np.nan)
    cells["mark"] = marked(pd.Series(goodness, cells.index), [cells["setting"], cells["metric"], cells["source"]])
    return cells.assign(text=texts + cells["flag"])


def _caption(tidy: pd.DataFrame, tail: float, aided: Sequence[str], score: Score) -> str:
    few, many = tidy["n"].min(), tidy["n"].max()
    seeds = f"{few} seed{'s' if few > 1 else ''}" if few == many else f"{few} to {many} seeds"
    metrics = score.heading
    if "loss" in set(tidy["metric"]) and score.name != "loss":
        metrics += " and loss (nats)" if score == ACCURACY else " and loss"
    statistic = "mean ± standard deviation over" if many > 1 else "from"
    parts = [f"{metrics} over the {last_rounds(tail)}, {statistic} {seeds}."]
    if AREA in set(tidy["metric"]):
        parts.append(area_note(score))
    all_but = ", ".join(map(label, aided))
    among = f" of the methods that use neither memory nor known statistics (all except {all_but})" if aided else ""
    parts.append(f"Bold and underlined: the best and the second best{among}.")
    if tidy["published_mean"].notna().any():
        parts.append("Paper: the published values, which come from the full-size study.")
    if READ_FROM in tidy:
        parts.append(READ_NOTE)
    if tidy["diverged"].any():
        parts.append(DIVERGED_NOTE)
    return " ".join(parts)
