"""Lay out a paper's table from the values of a theory check, with the published values beside ours."""

from collections.abc import Mapping

import pandas as pd

from outagefl.analysis.measurements.numbers import DASH
from outagefl.analysis.measurements.runs import read_table
from outagefl.analysis.tables.engine.layout import spread
from outagefl.analysis.tables.engine.named import OURS, PAPER
from outagefl.analysis.tables.engine.writers import Grid, Table
from outagefl.errors import require_known
from outagefl.study.display import labels

COLUMNS = ("row", "quantity", "mean", "sd", "seeds", "published")
DIGITS = 1


def tabulate_check(file: str, headings: Mapping[str, str], where: str) -> Table:
    """Make the table of some quantities.

    Args:
        file: The check's values, with the ``COLUMNS``. A row without seeds could not be computed.
        headings: The heading of each quantity to show.
        where: The result's place in the configuration.
    """
    values = read_table(file, "the values of a check by row and quantity", COLUMNS, texts=("row", "quantity"))
    require_known("quantity", headings, values["quantity"].unique(), f"{where}.quantities")
    values["row"] = values["row"].map(labels(values["row"], "availability"))
    seeds = values.groupby("row", sort=False)["seeds"].max()
    tidy: dict[str, pd.Series] = {}
    shown = {}
    for quantity, heading in headings.items():
        own = values[values["quantity"] == quantity].set_index("row").reindex(seeds.index)
        tidy |= {heading: own["mean"], f"{heading} {PAPER}": own["published"], f"{heading} sd": own["sd"]}
        shown[heading, OURS] = list(map(_text, own["mean"], own["sd"]))
        shown[heading, PAPER] = list(map(_text, own["published"]))
    caption = f"Ours are means ± standard deviations over {seeds.max()} seeds, computed without training."
    for_machines = pd.DataFrame(tidy).round(DIGITS + 1).assign(seeds=seeds).reset_index()
    frame = pd.DataFrame(shown, index=list(seeds.index))
    missing = list(seeds.index[seeds == 0])
    if not missing:
        return Table(for_machines, frame, caption)
    note = f"These rows need traces that were not read for these results: {'; '.join(missing)}."
    if len(missing) == len(frame):
        return Table(for_machines, frame, caption, notes=[note])
    return Table(for_machines, frame.drop(missing), caption, notes=[note], full=Grid(frame))


def _text(mean: float, deviation: float = float("nan")) -> str:
    return DASH if pd.isna(mean) else spread(mean, deviation, DIGITS)
