"""Who is the stalest candidate, and how old stored copies are (SFG paper, Tables 9 and 6)."""

from collections.abc import Mapping

import numpy as np
import pandas as pd
from matplotlib.figure import Figure

from outagefl.analysis.figures.engine import drawing
from outagefl.analysis.theory.outage_replay import Component, read_published, replay, tolerance
from outagefl.analysis.theory.panels import DOTTED, ONLY_LINE
from outagefl.analysis.theory.result import Checked, Finding, TwoOrMore
from outagefl.errors import InputError
from outagefl.study.display import label

REPLAYS_OUTAGES = True

QUANTITIES = {
    "Table 6": ["frozen_age", "remembered_age", "frozen_within_2", "remembered_within_2"],
    "Table 9": ["returning", "strictly_stalest", "no_live_neighbour", "discrepancy", "age_spread", "lag_spread"],
}
SUBJECTS = {"Table 6": "Ages of frozen and remembered models", "Table 9": "Returns, ages and lags"}


def check(
    rng: np.random.Generator,
    *,
    availabilities: Mapping[str, Component | None],
    published: str,
    topology: Component,
    clients: TwoOrMore,
    rounds: TwoOrMore,
    repetitions: TwoOrMore,
) -> Checked:
    """Replay each availability with so many seeds, and hold the means against those in the file ``published``.

    An availability is None if its trace is missing. It then has rows without a mean, and no part in any finding.

    Values: row (the availability), outages (synthetic or recorded), table, quantity, mean, sd, seeds, published and
    tolerance.
    """
    tables = {quantity: table for table, quantities in QUANTITIES.items() for quantity in quantities}
    paper = read_published(published, list(availabilities), list(tables))
    rows = []
    for name, availability in availabilities.items():
        by_seed = pd.DataFrame(columns=list(tables), dtype=float)
        if availability:
            by_seed = replay(availability, topology, clients, rounds, repetitions)
        outages = "synthetic" if availability and "trace" not in availability else "recorded"
        for quantity, table in tables.items():
            ours = by_seed[quantity]
            rows.append((name, outages, table, quantity, ours.mean(), ours.std(), len(ours), paper[quantity][name]))
    values = pd.DataFrame(rows, columns=["row", "outages", "table", "quantity", "mean", "sd", "seeds", "published"])
    findings = []
    for _, compared in values.dropna().groupby(["outages", "table"], sort=False):
        values.loc[compared.index, "tolerance"] = tolerance(compared["sd"].to_numpy(), repetitions, len(compared))
        findings.append(_agreement(values.loc[compared.index]))
    if not findings:
        raise InputError(f"theory.published: {published!r}; expected values for an availability that can be replayed")
    return Checked(values, findings)


def _agreement(values: pd.DataFrame) -> Finding:
    """Return the finding that all values are within their tolerances, which counts those that are."""
    used = (values["mean"] - values["published"]).abs() / values["tolerance"]
    agreeing = int((used <= 1).sum())
    worst = values.iloc[int(used.argmax())]
    statement = f"{SUBJECTS[worst['table']]} under {worst['outages']} outages are as published"
    note = (
        f"{agreeing} of {len(used)} values agree within the spread between seeds and rounding; "
        f"farthest off: {label(worst['quantity'])}, {label(worst['row'], 'availability')}, "
        f"{worst['mean']:.2f} ± {worst['tolerance']:.2f} for a published {worst['published']:g}"
    )
    return Finding(statement, worst["table"], len(used), agreeing, agreeing == len(used), note)


def draw(values: pd.DataFrame) -> Figure:
    """Our values with their tolerances against the published ones, a panel for each table."""
    figure, panels = drawing.panels(list(QUANTITIES), "published (% or rounds)", "ours", sharex=False, sharey=False)
    for axes, table in zip(panels, QUANTITIES, strict=True):
        shown = values[values["table"] == table].dropna()
        axes.axline((0, 0), slope=1, **DOTTED)
        x, y, bar = shown["published"], shown["mean"], shown["tolerance"]
        axes.errorbar(x, y, bar, fmt=".", markersize=3, elinewidth=0.7, color=ONLY_LINE["color"])
    return figure
