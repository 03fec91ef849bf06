"""Draw the headline claims of all papers as a forest plot that fits a page of a paper."""

import math
from collections.abc import Sequence
from dataclasses import dataclass, replace
from itertools import accumulate
from statistics import mode
from typing import Any

import numpy as np
import pandas as pd
from matplotlib.artist import Artist
from matplotlib.axes import Axes
from matplotlib.figure import Figure
from matplotlib.lines import Line2D

from outagefl.analysis.claims import outcomes, verdicts
from outagefl.analysis.claims.outcomes import has_verdict
from outagefl.analysis.claims.verdicts import ClaimResult, headline_claims
from outagefl.analysis.figures.engine import captions, drawing
from outagefl.analysis.figures.engine.figure_text import line_count, literal
from outagefl.analysis.wording.claims import describe_basis, format_number, notices, unit
from outagefl.analysis.wording.outcomes import describe_outcome
from outagefl.analysis.wording.papers import place_of, short_name
from outagefl.study.formats.claim import EFFECT, RATIO, WINS

MARKS: dict[str, dict[str, Any]] = {  # Okabe and Ito's colours; the markers repeat what they encode
    outcomes.HOLDS: {"color": "#0072b2", "marker": "o"},
    outcomes.SMALLER: {"color": "#e69f00", "marker": "v"},
    outcomes.FAILS: {"color": "#d55e00", "marker": "X"},
    outcomes.UNDECIDED: {"color": "#777777", "marker": "o", "markerfacecolor": "white", "markeredgewidth": 1.5},
    outcomes.NOT_TESTED: {"color": "#777777", "marker": "s"},
}
PUBLISHED: dict[str, Any] = {"color": "#111111", "marker": "D", "markersize": 7, "markerfacecolor": "none"}
NO_EFFECT: dict[str, Any] = {"color": "#555555", "linewidth": 1, "linestyle": ":"}
SIMULTANEOUS = (
    "Where a claim has several comparisons, its row shows one of them, with an interval that is widened so that "
    "those of all hold together at the stated level."
)

FONT_SIZE = 8  # points
# Lengths in inches.
WIDTH = drawing.WIDTH
MARGIN = 0.08
AXIS_LEFT = 2.85
AXIS_WIDTH = 2.1
LINE = 0.135  # from one line of text to the next
ROW_GAP = 0.05
AXIS_HEIGHT = 0.26  # the numbers below a panel
LEGEND_HEIGHT = 0.45
# Characters per line.
TITLE = 84
HEADLINE = 44
RESULT = 26


@dataclass(frozen=True)
class _Panel:
    """The claims of one paper that share a unit, and so an axis. Only a paper's first panel has a title."""

    title: str
    claims: list[ClaimResult]
    usual_level: str

    @property
    def title_height(self) -> float:
        return 1.2 * LINE * line_count(self.title) + ROW_GAP if self.title else 0

    @property
    def row_heights(self) -> list[float]:
        return [LINE * line_count(*_texts(claim, self.usual_level)) + ROW_GAP for claim in self.claims]


def draw(evaluated: pd.DataFrame) -> Figure:
    """Draw a row for each headline claim that was run: its name, our value with its interval, and its outcome.

    An interval that leaves its panel ends in an arrow. A result that does not judge the paper is not drawn beside the
    published value. The caveats are notes below the caption.

    Args:
        evaluated: The table of results from ``verdicts.to_table``.
    """
    claims = [each for each in headline_claims(evaluated) if each.verdict not in (verdicts.NOT_RUN, verdicts.MISPRINT)]
    claims = [each if has_verdict(each) else replace(each, published=math.nan) for each in claims]
    claims.sort(key=lambda each: place_of(each.study))
    if not claims:
        figure = Figure(figsize=(WIDTH, 1))
        figure.text(0.5, 0.5, "No headline claim was run.", ha="center")
        return figure
    panels = _panels(claims)
    plot_height = sum(panel.title_height + sum(panel.row_heights) + AXIS_HEIGHT for panel in panels)
    height = 3 * MARGIN + plot_height + LEGEND_HEIGHT
    figure = Figure(figsize=(WIDTH, height))
    top = height - 2 * MARGIN
    for panel in panels:
        if panel.title:
            figure.text(MARGIN / WIDTH, top / height, panel.title, va="top", fontsize=FONT_SIZE + 1, weight="bold")
        rows_height = sum(panel.row_heights)
        bottom = top - panel.title_height - rows_height
        axes = figure.add_axes((AXIS_LEFT / WIDTH, bottom / height, AXIS_WIDTH / WIDTH, rows_height / height))
        _draw_panel(axes, panel)
        top = bottom - AXIS_HEIGHT
    figure.legend(
        handles=_legend_entries(claims),
        loc="upper center",
        bbox_to_anchor=(0.5, top / height),
        ncols=4,
        fontsize=FONT_SIZE,
        frameon=False,
        borderaxespad=0.2,
    )
    for note in _caveats(claims):
        captions.add_note(figure, note)
    return figure


def _panels(claims: Sequence[ClaimResult]) -> list[_Panel]:
    panels = []
    for paper in dict.fromkeys(claim.paper for claim in claims):
        own = [claim for claim in claims if claim.paper == paper]
        for number, name in enumerate(dict.fromkeys(map(unit, own))):
            title = literal(paper, TITLE) if number == 0 else ""
            rows = [claim for claim in own if unit(claim) == name]
            panels.append(_Panel(title, rows, _usual_level(claims)))
    return panels


def _caveats(claims: Sequence[ClaimResult]) -> list[str]:
    """Return what was run for each paper, followed by the caveats of these results."""
    sentences = []
    for paper in dict.fromkeys(claim.paper for claim in claims):
        own = [claim for claim in claims if claim.paper == paper]
        if facts := describe_basis(own):
            sentences.append(f"{short_name(paper)}: {facts}.")
    if any(claim.comparison and _level(claim) for claim in claims):
        sentences.append(SIMULTANEOUS)
    return [*sentences, *notices(verdicts.to_table(claims))]


def _level(claim: ClaimResult) -> str:
    """Name a claim's interval by its level. Empty if it has no interval."""
    if math.isnan(claim.low):
        return ""
    return "confidence interval" if math.isnan(claim.level) else f"{100 * claim.level:.3g} % interval"


def _usual_level(claims: Sequence[ClaimResult]) -> str:
    """Name the commonest kind of interval, which the legend explains. A row with another one says so itself."""
    return mode([level for level in map(_level, claims) if level] or [""])


def _legend_entries(claims: Sequence[ClaimResult]) -> list[Artist]:
    """Return an entry for each mark that is drawn."""
    present = {outcomes.outcome(claim) for claim in claims}
    entries: list[Artist] = [
        Line2D([], [], linestyle="", label=name, **MARKS[name]) for name in MARKS if name in present
    ]
    if any(math.isfinite(claim.published) for claim in claims):
        entries.append(Line2D([], [], linestyle="", label="published", **PUBLISHED))
    if usual := _usual_level(claims):
        has_others = any(_level(claim) not in ("", usual) for claim in claims)
        entries.append(Line2D([], [], color="#777777", linewidth=2, label=usual + ", unless stated" * has_others))
    if any(_null_values([claim]) for claim in claims):
        entries.append(Line2D([], [], label="no effect", **NO_EFFECT))
    return entries


def _texts(claim: ClaimResult, usual_level: str) -> tuple[str, str]:
    """Return the wrapped texts on the left and on the right of a claim's row."""
    name = claim.headline
    if claim.is_tuned:
        name += " (equal tuning)"
    if claim.is_theory:
        name += " (theory)"
    value = "" if math.isnan(claim.ours) else f"{format_number(claim.ours)} {unit(claim)}\n"
    if _level(claim) not in ("", usual_level):
        value += f"({_level(claim)})\n"
    outcome = describe_outcome(claim)
    return literal(name, HEADLINE), literal(value + outcome, RESULT)


def _draw_panel(axes: Axes, panel: _Panel) -> None:
    rows = panel.claims
    null = _null_values(rows)
    left, right = _axis_limits(rows, null)
    axes.set_xlim(left, right)
    axes.locator_params("x", nbins=5)
    if rows[0].unit == RATIO and right > 2 * left:  # else there would be no ticks
        axes.set_xscale("log")
        drawing.plain_numbers(axes.xaxis)
    axes.set_ylim(sum(panel.row_heights), 0)  # in inches, from the top
    axes.set_yticks([])
    axes.tick_params(labelsize=FONT_SIZE, pad=1)
    axes.grid(visible=False)
    axes.spines[["left", "right", "top"]].set_visible(False)
    for value in null:
        axes.axvline(value, **NO_EFFECT)
    text: dict[str, Any] = {"transform": axes.get_yaxis_transform(), "va": "center", "fontsize": FONT_SIZE}
    for end, height, row in zip(accumulate(panel.row_heights), panel.row_heights, rows, strict=True):
        y = end - height / 2
        name, result = _texts(row, panel.usual_level)
        axes.text((MARGIN - AXIS_LEFT) / AXIS_WIDTH, y, name, **text)
        axes.text(1.04, y, result, **text)
        mark = MARKS[outcomes.outcome(row)]
        axes.plot(
            np.clip([row.low, row.high], left, right), [y, y], color=mark["color"], linewidth=2, solid_capstyle="butt"
        )
        for limit, is_clipped, arrow in ((left, row.low < left, "<"), (right, row.high > right, ">")):
            if is_clipped:
                axes.plot(limit, y, marker=arrow, color=mark["color"], markersize=5, clip_on=False)
        axes.plot(row.ours, y, linestyle="", markersize=6, **mark)
        axes.plot(row.published, y, linestyle="", **PUBLISHED)


def _null_values(rows: Sequence[ClaimResult]) -> list[float]:
    """Return the value that means no effect, or an empty list if the panel's claims are not about effects."""
    if rows[0].says == WINS:
        return [50.0]
    if not any(row.says in (EFFECT, verdicts.FINDING) for row in rows):
        return []
    return [1.0 if rows[0].unit == RATIO else 0.0]


def _axis_limits(rows: Sequence[ClaimResult], null: list[float]) -> tuple[float, float]:
    """Return axis limits that include all values, and the ends of the intervals unless those are far outside."""
    values = np.array([*null, *(value for row in rows for value in (row.ours, row.published))])
    ends = np.array([[row.low, row.high] for row in rows])
    if ratio := rows[0].unit == RATIO:
        with np.errstate(divide="ignore"):
            values = np.log(values)
            ends = np.log(ends)
    values = values[np.isfinite(values)] if np.isfinite(values).any() else np.zeros(1)
    low, high = values.min(), values.max()
    pad = 2 * (high - low or 1)
    left = max(low - pad, np.nanmin([*ends[:, 0], low])) - 0.08 * pad
    right = min(high + pad, np.nanmax([*ends[:, 1], high])) + 0.08 * pad
    return (math.exp(left), math.exp(right)) if ratio else (left, right)
