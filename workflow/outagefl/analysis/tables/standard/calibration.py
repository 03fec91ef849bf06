"""Write and read ``calibration.csv``, which lists our value beside each published value that applies."""

import math
from collections.abc import Mapping, Sequence
from pathlib import Path
from typing import Any

import pandas as pd

from outagefl.analysis.claims.calibration_check import ROUNDS, PublishedComparison
from outagefl.analysis.measurements.runs import read_table
from outagefl.analysis.measurements.score import COLUMNS as SCORE_COLUMNS
from outagefl.analysis.measurements.score import Score
from outagefl.analysis.wording.calibration import format_round
from outagefl.analysis.wording.symbols import DIVERGED
from outagefl.study.display import label
from outagefl.study.tuning import TUNED

TEXTS = ("experiment", "setting", "method", "hyperparameters", "metric")
COLUMNS = [*TEXTS, "target", "published", "ours", "seeds", "passed"]
FINALS = {"test": "final test", "train": "final training"}


def to_table(comparisons: Mapping[str, Sequence[PublishedComparison]]) -> pd.DataFrame:
    """Build the rows of ``calibration.csv``.

    Args:
        comparisons: Maps ``<study>/<experiment>`` to the result of ``calibration.compare``.
    """
    rows = []
    for experiment, of_experiment in comparisons.items():
        for each in of_experiment:
            if not math.isnan(each.ours):
                tuning = TUNED if each.is_tuned else ""
                rows.append({**vars(each), "experiment": experiment, "hyperparameters": tuning, **each.score.columns})
    filled = {column for row in rows for column in row}
    of_scores = [column for column in SCORE_COLUMNS if column in filled]
    return pd.DataFrame(rows, columns=[*COLUMNS, "diverged", *of_scores])


def page_rows(path: Path) -> list[dict[str, Any]]:
    """Read ``calibration.csv`` and format its rows for the report's page."""
    table = read_table(path, "a table of calibration", COLUMNS, texts=TEXTS)
    rows = []
    for row in table.to_dict("records"):
        score = Score.of_table(pd.DataFrame([row]), "published")
        if row["metric"] == ROUNDS:
            value = f"first round at {score.amount(row['target'])}"
            values = {key: format_round(row[key]) for key in ("published", "ours")}
        else:
            value = f"{FINALS[row['metric']]} {score.heading}"
            values = {key: score.number(row[key], 1) for key in ("published", "ours")}
        if row.get("diverged"):  # earlier releases did not write this column
            values["ours"] += DIVERGED
        rows.append(
            {
                **{key: row[key] for key in ("experiment", "setting", "seeds", "passed")},
                "method": label(row["method"]) + (" (tuned)" if row["hyperparameters"] == TUNED else ""),
                "value": value,
                **values,
            }
        )
    return rows
