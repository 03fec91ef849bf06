"""Plot each headline effect against the length of training, with one line per scale, protocol and tuning."""

from itertools import cycle
from pathlib import Path

import pandas as pd
from matplotlib.figure import Figure
from matplotlib.lines import Line2D
from matplotlib.patches import Patch

from outagefl.analysis.figures.engine import captions, drawing
from outagefl.analysis.measurements.fidelity import DEMONSTRATION
from outagefl.analysis.stats.effects import ALPHA
from outagefl.analysis.wording.papers import place_of
from outagefl.analysis.wording.settings import listing
from outagefl.study.display import label
from outagefl.study.formats.claim import PROTOCOLS, RATIO
from outagefl.study.tuning import TUNED

COLOURS = ("#0072b2", "#d55e00", "#009e73", "#cc79a7", "#777777", "#e69f00", "#56b4e9")  # Okabe and Ito's
HEIGHT = 1.7  # inches, of a panel
MARKERS = "os^Dv"
NO_EFFECT = {"points": 0, RATIO: 1}
SEVERAL = (
    "Where a claim has several comparisons, the line shows the one that is least favourable to it, with an interval "
    "that is widened so that those of all hold together."
)


def write(table: pd.DataFrame, pdf: Path | str, png: Path | str) -> None:
    """Draw a table from ``stability.by_length`` and save the figure, with the note on its data for its caption."""
    with drawing.theme():
        figure = draw(table)
    captions.add_data_note(figure, data_note(table))
    drawing.save(figure, pdf, png)


def draw(table: pd.DataFrame) -> Figure:
    """Draw one panel per claim of a table from ``stability.by_length``. Demonstrations get dashed lines."""
    if table.empty:
        figure = Figure(figsize=(drawing.SINGLE, 1))
        figure.text(0.5, 0.5, "No headline claim about a final value was run.", ha="center")
        return figure
    table = table.assign(line=[_line_label(row) for _, row in table.iterrows()])
    colours_and_markers = zip(cycle(COLOURS), cycle(MARKERS))
    line_styles = dict(zip(table["line"].unique(), colours_and_markers, strict=False))
    claims = [rows for _, rows in table.groupby(["study", "id"], sort=False)]
    claims.sort(key=lambda rows: place_of(rows["study"].iloc[0]))
    titles = ["{study}, {id}: {headline}".format_map(rows.iloc[0]) for rows in claims]
    figure, panels = drawing.panels(titles, "% of the run's length", "", height=HEIGHT, sharey=False)
    entries: dict[str, Line2D] = {}
    for axes, of_claim in zip(panels, claims, strict=True):
        unit = of_claim["unit"].iloc[0]
        axes.set(xlim=(0, 105), ylabel=drawing.along(str(unit), HEIGHT))
        if unit in NO_EFFECT:
            axes.axhline(NO_EFFECT[unit], color="#555555", linewidth=1, linestyle=":")
        for name, rows in of_claim.groupby("line", sort=False):
            colour, marker = line_styles[name]
            dash = "--" if rows["fidelity"].iloc[0] == DEMONSTRATION else "-"
            [line] = axes.plot(
                rows["percent"], rows["ours"], color=colour, marker=marker, markersize=3.5, linestyle=dash, label=name
            )
            entries[str(name)] = line
            if len(rows) > 1:
                axes.fill_between(rows["percent"], rows["low"], rows["high"], color=colour, alpha=0.15, linewidth=0)
            else:
                axes.vlines(rows["percent"], rows["low"], rows["high"], color=colour, alpha=0.5)
    levels = [f"{100 * level:.3g} %" for level in sorted(table["level"].fillna(1 - ALPHA))]
    band = Patch(color="#777777", alpha=0.25, label=f"{listing(levels, 'or')} interval")
    drawing.legend(figure, [*entries.values(), band] if table["low"].notna().any() else list(entries.values()))
    if (table["comparison"] != "").any():
        captions.add_note(figure, SEVERAL)
    return figure


def data_note(table: pd.DataFrame) -> str:
    """Return the notes on the data behind the figure, by study and scale."""
    noted = table[table["data"] != ""].drop_duplicates(["study", "scale", "data"])
    return ". ".join(f"{row['study']} at {row['scale']}: {row['data']}" for _, row in noted.iterrows())


def _line_label(row: pd.Series) -> str:
    words = [row["scale"]]
    if row["protocol"] not in ("", PROTOCOLS[0]):
        words.append(label(row["protocol"], "protocol"))
    if row["hyperparameters"] == TUNED:
        words.append(TUNED)
    return ", ".join(words) + (f" ({DEMONSTRATION})" if row["fidelity"] == DEMONSTRATION else "")
