"""How old messages are at three levels of staleness (DFL-AA paper, VI, Tables V and VI): no training, clocks alone.

All of a node's activations are at multiples of its interval, so by the global clock a message's age is that of its
sender's last activation. At a moment that is a multiple of the intervals nearly all messages are at their oldest. Such
a one is the end of the released code's runs, after the first event at the horizon.
"""

from functools import partial
from typing import Annotated

import numpy as np
import pandas as pd
from pydantic import Field

from outagefl.analysis.stats.effects import LEVEL
from outagefl.analysis.theory.panels import curves
from outagefl.analysis.theory.result import ROUNDING, Array, Checked, Finding, Several, TwoOrMore
from outagefl.errors import InputError
from outagefl.simulation.scenario.speeds import classes
from outagefl.simulation.scenario.topology import directed_erdos_renyi
from outagefl.study.spec import Positive


def ages(intervals: Array, time: float) -> Array:
    """Seconds since the last activation of nodes with these intervals, (n,), after the first event not before ``time``.

    That event is at ``time`` if any node is due then, and the lowest-numbered one's. If none is, it is still to come.
    """
    before: Array = np.ceil(time / intervals - ROUNDING) - 1
    ages = time - before * intervals
    due = np.flatnonzero(np.abs(ages - intervals) < ROUNDING)
    ages[due[:1]] = 0
    return ages


def check(
    rng: np.random.Generator,
    *,
    nodes: TwoOrMore,
    degree: Positive,
    cycle: bool,
    levels: Annotated[list[Several[Positive]], Field(min_length=1)],
    published: list[float],
    time: Positive,
    graphs: TwoOrMore,
) -> Checked:
    """Hold the ``published`` mean age of each of the ``levels`` against those of random graphs and shuffled speeds.

    A published mean, which is that of one graph, holds if it lies among the middle 95 % of the graphs.

    Values: level (from 0), intervals, published, graph (from 0), mean age over its links at ``time`` (seconds) and over
    all of the time (a sender's interval is on average half over).
    """
    if len(levels) != len(published):
        raise InputError(f"theory.published: {published!r} is not a list of one mean age for each of {levels!r}")
    if time <= max(map(max, levels)):
        raise InputError(f"theory.time: {time!r} must be longer than every interval of {levels!r}")
    rows = []
    for graph in range(graphs):
        senders = directed_erdos_renyi.edges(nodes, rng, degree=degree, cycle=cycle)[:, 0]
        for level, (intervals, mean_age) in enumerate(zip(levels, published, strict=True)):
            seconds = classes(nodes, rng, intervals=intervals)
            text = " / ".join(f"{interval:g}" for interval in intervals)
            at_time, over_time = ages(seconds, time)[senders].mean(), seconds[senders].mean() / 2
            rows.append((level, text, mean_age, graph, at_time, over_time))
    values = pd.DataFrame(rows, columns=["level", "intervals", "published", "graph", "at_time", "over_time"])
    return Checked(values, [_finding(graphs, time) for _, graphs in values.groupby("level")])


def _finding(graphs: pd.DataFrame, time: float) -> Finding:
    (intervals, published), at_time = graphs[["intervals", "published"]].iloc[0], graphs["at_time"]
    low, high = at_time.quantile([(1 - LEVEL) / 2, (1 + LEVEL) / 2])
    statement = f"Nodes due every {intervals} s have messages of a mean age of {published:g} s"
    note = (
        f"mean over links after the first event at t = {time:g} s over {len(graphs)} graphs with shuffled speeds "
        f"(low and high: the middle 95 % of the graphs); in {100 * (at_time <= published).mean():.0f} % of them it is "
        f"at most the paper's; over time the mean is {graphs['over_time'].mean():.2f} s, for at this moment nearly all "
        "messages are at their oldest"
    )
    return Finding(statement, "Tables V and VI", published, at_time.mean(), low <= published <= high, note, low, high)


# The mean age on each graph, a panel for each level; dotted: the paper's.
LABELS = "graph", "mean age of messages (s)"
draw = partial(curves, x="graph", y="at_time", labels=LABELS, panel="intervals", reference="published")
