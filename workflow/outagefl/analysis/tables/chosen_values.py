"""Table: what was chosen on validation seeds in each setting, and how well every candidate did there."""

from pathlib import Path

import pandas as pd

from outagefl.analysis.measurements.runs import read_record, score_of, setting, spec_of
from outagefl.analysis.measurements.score import Score
from outagefl.analysis.tables.engine.layout import wide
from outagefl.analysis.tables.engine.writers import BOLD, Table
from outagefl.errors import DataError
from outagefl.study.resolve import chosen_option

ROW, COLUMN = ["setting", "method"], ["option", "candidate"]


def tabulate(index: pd.DataFrame, root: Path) -> Table:
    """The mean score of each candidate over the validation seeds, by setting and method; the chosen one is bold.

    Read from the records of the runs that use it. Tidy: setting, method, option, candidate, mean, n (seeds) and
    chosen. Raises DataError when no run has a choice.
    """
    parts = []
    for where, row in zip(setting(index), index.to_dict("records"), strict=True):
        folder = Path(root) / row["run"]
        if option := chosen_option(spec_of(folder)):
            choice = read_record(folder, "choice")
            rows = [(each["value"], each["mean"], len(each["scores"])) for each in choice["candidates"]]
            part = pd.DataFrame(rows, columns=["candidate", "mean", "n"])
            part["chosen"] = part["candidate"] == choice["value"]
            parts.append(part.assign(setting=where, method=row["method"], option=option))
    if not parts:
        raise DataError("chosen_values: no method of this experiment has an option that is chosen on validation seeds")
    tidy = pd.concat(parts).drop_duplicates([*ROW, *COLUMN], ignore_index=True)
    tidy = tidy[[*ROW, *COLUMN, "mean", "n", "chosen"]]
    score = score_of(index, root)
    texts = [score.number(mean, 2) for mean in tidy["mean"]]
    cells = tidy.assign(text=texts, mark=tidy["chosen"].map({True: BOLD, False: ""}))
    shown, marks = (wide(cells, ROW, COLUMN, value).sort_index(axis=1) for value in ("text", "mark"))
    return Table(tidy.assign(**score.columns), shown, _caption(tidy, score), marks)


def _caption(tidy: pd.DataFrame, score: Score) -> str:
    seeds = " or ".join(map(str, sorted(tidy["n"].unique())))
    return (
        f"mean {score.heading} of each candidate over {seeds} validation seed{'' if seeds == '1' else 's'}, not used "
        "in the comparison itself. The candidate chosen for each setting is bold."
    )
