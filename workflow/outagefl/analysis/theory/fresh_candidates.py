"""Whether a returning client finds anybody fresher than itself, without whom no rule can help it (SFG article).

The article says that topology and outage correlation decide it. No model has to be trained for this: graphs and outages
are drawn, the engine plays the rounds, and returns are counted.
"""

from collections.abc import Mapping
from typing import Annotated, Any

import numpy as np
import pandas as pd
from matplotlib.figure import Figure
from numpy.typing import NDArray
from pydantic import Field

from outagefl import components
from outagefl.analysis.stats.effects import p_nonzero
from outagefl.analysis.theory.aggregation import gossip_rules
from outagefl.analysis.theory.panels import curves
from outagefl.analysis.theory.result import Checked, Finding, TwoOrMore, mean_interval
from outagefl.analysis.theory.scalar_toy import run_rounds
from outagefl.data import checks
from outagefl.errors import InputError
from outagefl.simulation.engines.gossip import adjacency
from outagefl.simulation.rules.gossip_view import ROUNDING
from outagefl.simulation.scenario.availability.regional import of_communities
from outagefl.simulation.scenario.communities import fluid
from outagefl.simulation.scenario.topology import ring
from outagefl.study import display
from outagefl.study.spec import Count, PositiveShare, Rounds

RING = "ring"


def share_fresher(lag: NDArray[np.float64], online: NDArray[np.bool_]) -> float:
    """The share (%) of returns in which mixing lowers the client's effective lag; NaN where nobody returns.

    ``lag``: after each round, ``online``: who took part in it, both (rounds, clients). A return is a client's first
    round online after one or more that it missed. Its lag falls only if one of its candidates is fresher than itself;
    without an online neighbour, or among those as stale as itself, it stays.
    """
    back = online[1:] & ~online[:-1]
    return float(100 * (lag[1:] < lag[:-1] - ROUNDING)[back].mean()) if back.any() else np.nan


def check(
    rng: np.random.Generator,
    *,
    methods: Mapping[str, Mapping[str, Any]],
    topology: Mapping[str, Any],
    clients: Annotated[int, Field(ge=3)],
    communities: Count,
    correlation: PositiveShare,
    mean_on: Rounds,
    mean_off: Rounds,
    rounds: TwoOrMore,
    repetitions: TwoOrMore,
) -> Checked:
    """Count the returns that lower a client's lag, on ``topology`` and on a ring, under two kinds of outages.

    Outages are those of ``regional``, with as many ``communities``: independent ones, and those with this
    ``correlation`` of two clients of a community. ``repetitions``: draws of graphs and outages.

    Values: topology, method, correlation, draw, share (%).
    """
    checks.whole("theory.communities", communities, 1, clients)
    if topology["kind"] == RING:
        raise InputError(f"theory.topology: {RING!r} would be compared with itself; expected another graph")
    edges, options = components.load("topology", topology)
    rules, rows = gossip_rules(methods), []
    for draw_number in range(repetitions):
        graphs = {topology["kind"]: edges(clients, rng, **options), RING: ring.edges(clients, rng)}
        for kind, links in graphs.items():
            community = fluid(links, clients, rng, count=communities)
            for level in (0, correlation):
                online = of_communities(rounds, community, rng, mean_on=mean_on, mean_off=mean_off, correlation=level)
                for name, rule in rules.items():
                    _, lag = run_rounds(rule, adjacency(links, clients), online)
                    rows.append((kind, name, level, draw_number, share_fresher(lag, online)))
    values = pd.DataFrame(rows, columns=["topology", "method", "correlation", "draw", "share"])
    if values["share"].isna().any():
        raise InputError(
            f"theory.rounds: {rounds} are too few, since no client returns in at least one draw of the outages; use "
            "more rounds"
        )
    graph = topology["kind"]
    outages = f"independent outages against a correlation of {correlation:g} within communities, mean over both graphs"
    graphs_compared = f"{graph.replace('_', ' ')} graph against a ring, mean over both kinds of outages"
    findings = []
    for name in rules:
        for when, column, more, less, compared in (
            ("when outages are independent", "correlation", 0, correlation, outages),
            ("with more neighbours", "topology", graph, RING, graphs_compared),
        ):
            shares = values[values["method"] == name].pivot_table(index="draw", columns=column, values="share")
            statement = f"Returning clients find a fresher candidate more often {when}: {display.label(name)}"
            findings.append(_more(statement, shares[more], shares[less], compared))
    return Checked(values, findings)


def _more(statement: str, more: "pd.Series[float]", less: "pd.Series[float]", compared: str) -> Finding:
    difference = more - less
    mean, low, high = mean_interval(difference)
    note = (
        f"{more.mean():.0f} % less {less.mean():.0f} % of all returns: {compared}; paired t-test over "
        f"{len(difference)} draws of graphs and outages: p = {p_nonzero(np.asarray(difference, float)):.1g}"
    )
    return Finding(statement, "article, results; our simulation", 0, mean, low > 0, note, low, high)


def draw(values: pd.DataFrame) -> Figure:
    """The share of returns that lower the lag by the correlation of outages: mean, least and most of all draws."""
    shares = values.groupby(["topology", "method", "correlation"], sort=False)["share"]
    labels = "correlation of outages within a community", "returns that lower the lag (%)"
    ends = shares.agg(mean="mean", low="min", high="max").reset_index()
    return curves(ends, x="correlation", labels=labels, by="method", panel="topology")
