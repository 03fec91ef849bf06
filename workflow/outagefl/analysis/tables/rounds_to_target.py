"""Table: the first round at which the mean test score reaches a target, with the published rounds.

After Table 7 of the FedSWE paper.
"""

from collections.abc import Iterator, Mapping
from dataclasses import replace
from pathlib import Path
from typing import Any

import pandas as pd

from outagefl.analysis.measurements.published import published_beside
from outagefl.analysis.measurements.runs import every_nth_round, mean_accuracy, score_of, setting, spec_of
from outagefl.analysis.tables.engine.of_experiment import ExperimentValue, show_experiment
from outagefl.analysis.tables.engine.values import OTHERS, Number, Value, round_at_target
from outagefl.analysis.tables.engine.writers import Table
from outagefl.errors import DataError

KEYS = ["setting", "method", "target"]


def tabulate(
    index: pd.DataFrame,
    root: Path,
    *,
    chance: float,
    targets: Mapping[str, Mapping[str, Any]],
    published: str | None = None,
) -> Table:
    """First rounds to reach each target, of the mean score over seeds, by setting and method.

    ``targets``: data set → accuracy (target scores) and every (only rounds that are multiples of it are looked at).
    Before its first round a run is not evaluated: a target that guessing (``chance``) reaches counts as met at the
    start, round 0. Tidy: setting, method, dataset, target, rounds (infinite for never), published_rounds.
    """
    curves, score = mean_accuracy(index, root), score_of(index, root)
    first = index.assign(setting=setting(index)).drop_duplicates("setting").set_index("setting")["run"]
    datasets = first.map(lambda run: spec_of(Path(root) / run)["dataset"]["kind"])
    curves["dataset"] = curves["setting"].map(datasets)
    rows = []
    for (dataset, where, method), curve in curves.groupby(["dataset", "setting", "method"], sort=False):
        looked_for = targets.get(str(dataset), OTHERS)
        looked_at = every_nth_round(curve, looked_for["every"])
        if looked_at.empty:
            raise DataError(f"targets: {dataset}: no evaluated round is a multiple of {looked_for['every']}")
        for target in looked_for["accuracy"]:
            rounds = round_at_target(looked_at, target, chance, score)
            rows.append({"setting": where, "method": method, "dataset": dataset, "target": target, "rounds": rounds})
    tidy = pd.DataFrame(rows).astype({"target": float})
    paper = published_beside(index, root, published, ["rounds"])
    paper = paper.rename(columns={"published_mean": "published_rounds"})[[*KEYS, "published_rounds"]]
    tidy = tidy.merge(paper.astype({"target": float}), on=KEYS, how="left", validate="one_to_one")
    table = show_experiment(tidy, list(_values(tidy, index)), index, root, tail=1.0)
    note = f"Chance level is {score.amount(chance)}."
    with_targets = [name for name in tidy["dataset"].unique() if name in targets]
    if with_targets:
        intervals = [f"{targets[name]['every']} ({name})" for name in with_targets]
        note += f" {score.title} is checked every {', '.join(intervals)} rounds."
    return replace(table, notes=[note, *table.notes])


def _values(tidy: pd.DataFrame, index: pd.DataFrame) -> Iterator[ExperimentValue]:
    seeds = index.groupby([setting(index), "method"])["seed"].nunique().to_dict()
    for row in tidy.to_dict("records"):
        paper = Number(row["published_rounds"]) if pd.notna(row["published_rounds"]) else None
        value = Value("rounds", Number(row["rounds"]), paper, row["target"])
        yield ExperimentValue(row["setting"], row["method"], value, seeds[row["setting"], row["method"]])
