"""Figure: the final score of each client against the share of the time that it is online."""

from pathlib import Path

import numpy as np
import pandas as pd
from matplotlib.figure import Figure
from matplotlib.lines import Line2D

from outagefl.analysis.figures.engine import captions, drawing
from outagefl.analysis.figures.engine.curves import INTERVAL, side_by_side
from outagefl.analysis.measurements.runs import client_metrics, collect, require_metric, score_of
from outagefl.analysis.stats.effects import over_seeds
from outagefl.study.display import line_style

READS_CLIENTS = True
METRICS = ["online_share", "client_score"]
FEWEST_GROUPS, MOST_GROUPS = 4, 10
GROUP_SIZE = 10  # clients, where that gives a number of groups between these limits
DOTS = 600  # at most so many in a panel, since more would hide the lines
CLIENT = Line2D([], [], linestyle="", marker="o", markersize=3, alpha=0.4, color="#777777", label="a client")

GROUPS_NOTE = (
    "The clients of a run are split by their share of time online into four to ten groups of equal size. "
    "In a large fleet, the pale dots are a sample."
)
WEIGHTS_NOTE = "A client without test samples of its own gets the scores of the classes, weighted by its mix of labels."


def draw(index: pd.DataFrame, root: Path) -> Figure:
    """Draw a panel per setting, with dots for clients and a line per method through the means of groups of clients.

    The clients of a run are ranked by their online share and split into groups of equal size. Every client counts in
    the lines. If a panel has too many clients for dots, it shows those at evenly spaced ranks.
    """
    clients, score = collect(index, root, _clients), score_of(index, root)
    methods = list(dict.fromkeys(clients["method"]))
    groups = ["setting", "method", "group"]
    by_seed = clients.groupby([*groups, "seed"])[["share", "value"]].mean().reset_index()
    means = over_seeds(by_seed, "group", possible=score.possible)
    means = means.join(by_seed.groupby(groups)["share"].mean(), on=groups)
    settings = list(dict.fromkeys(clients["setting"]))
    figure, panels = drawing.panels(
        settings, "share of the time online (%)", score.with_unit(f"{score.label} of a client")
    )
    # Methods are shifted a little, so that their intervals do not hide each other.
    shifts = side_by_side(methods, 0.03 * max(np.ptp(clients["share"]), 1))
    for (setting, method), own in clients.groupby(["setting", "method"], sort=False):
        axes = panels[settings.index(setting)]
        style = line_style(str(method))
        ranks = np.linspace(0, len(own) - 1, min(len(own), DOTS // len(methods))).round().astype(int)
        dots = own.sort_values("share", kind="stable").iloc[ranks]
        axes.scatter(dots["share"], dots["value"], s=7, color=style["color"], alpha=0.25, linewidths=0)
        line = means[(means["setting"] == setting) & (means["method"] == method)].sort_values("share")
        places = line["share"] + shifts[str(method)]
        axes.plot(places, line["mean"], linewidth=1.5, marker="o", markersize=4.5, markeredgewidth=0, zorder=3, **style)
        axes.vlines(places, line["low"], line["high"], style["color"], linewidth=1.2)
    drawing.legend(figure, [*drawing.lines(methods), CLIENT, *([INTERVAL] if means["low"].notna().any() else [])])
    captions.add_note(figure, GROUPS_NOTE)
    captions.add_note(figure, WEIGHTS_NOTE)
    return figure


def _clients(folder: Path) -> pd.DataFrame:
    """Read the clients of a run that have a score, with the columns share (%), value and group."""
    require_metric(folder, "client_score")
    rows = client_metrics(folder, METRICS)
    is_share = rows["metric"] == "online_share"
    share, scores = (part.set_index("client")["value"] for part in (rows[is_share], rows[~is_share]))
    clients = pd.DataFrame({"share": 100 * share, "value": scores}).dropna()
    count = np.clip(len(clients) // GROUP_SIZE, FEWEST_GROUPS, MOST_GROUPS)
    # Clients with equal shares have the same rank, so they are never split arbitrarily.
    return clients.assign(group=((clients["share"].rank() - 0.5) * count // len(clients)).astype(int))
