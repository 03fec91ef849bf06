"""Find what is legal in a scenario but probably unintended. The values have passed their contracts."""

from collections.abc import Iterator, Mapping
from typing import Any, NamedTuple

import numpy as np
from numpy.typing import NDArray

from outagefl.simulation.scenario.contracts.arrays import ROUNDING, Floats, Mask, load_channel
from outagefl.simulation.scenario.partitions import Partition

NAMED_CLIENTS = 5  # a message lists at most this many
# A channel is tried with some messages at a low loss rate. One that then loses most chunks has the wrong sense.
PROBE_LOSS, PROBE_MESSAGES, PROBE_CHUNKS, MOST_LOST = 0.1, 200, 20, 0.7


class Doubt(NamedTuple):
    """A warning about one part of a scenario.

    Attributes:
        cause: A name that is the same for all seeds, so that the warning can be given once.
        text: What was found, and its consequence.
    """

    cause: str
    text: str


def of_graph(edges: NDArray[np.int64], clients: int, *, is_directed: bool) -> Iterator[Doubt]:
    """Yield a doubt if some client's model can never reach another client."""
    from scipy.sparse import coo_array, csgraph  # noqa: PLC0415 (keeps the start of commands short)

    matrix = coo_array((np.ones(len(edges)), (edges[:, 0], edges[:, 1])), shape=(clients, clients))
    groups, _ = csgraph.connected_components(matrix, directed=is_directed, connection="strong")
    if groups == 1:
        return
    isolated = np.setdiff1d(np.arange(clients), edges)
    if len(isolated):
        yield Doubt("isolated", f"no edge leads to or from {_named(isolated, clients)}; such a client trains alone")
    elif is_directed:
        yield Doubt("one way", "the graph is not strongly connected, so some clients' models never reach some others")
    else:
        yield Doubt("apart", f"the graph is not connected: its {groups} components never exchange models")


def of_partition(partition: Partition) -> Iterator[Doubt]:
    """Yield a doubt if training samples are repeated, or a client's test samples are. Clients may share the latter."""
    question = "are these indices into the whole data set, and not labels or a client's own positions?"
    train = np.concatenate(partition.train)
    different = len(np.unique(train))
    if different < len(train):
        found = f"the clients' {len(train):,} training indices name only {different:,} different samples"
        yield Doubt("repeated", f"samples are repeated: {found}; {question}")
        return
    for client, test in enumerate(partition.test):
        different = len(np.unique(test))
        if different < len(test):
            found = f"the {len(test):,} test indices of client {client} name only {different:,} different samples"
            yield Doubt("repeated tests", f"samples are repeated: {found}; {question}")
            return


def of_losses(losses: Floats) -> Iterator[Doubt]:
    """Yield a doubt if no link ever works."""
    if len(losses) and (losses == 1).all():
        yield Doubt("all lost", "every link has the loss rate 1, which is 100 %, so no model ever arrives")


def of_channel(settings: Mapping[str, Any]) -> Iterator[Doubt]:
    """Yield a doubt if a channel seems to mark the chunks that are lost."""
    received, rng = load_channel(settings), np.random.default_rng(0)
    arrived = [received(PROBE_CHUNKS, PROBE_LOSS, rng) for _ in range(PROBE_MESSAGES)]
    lost = 1 - np.mean(arrived)
    if lost > MOST_LOST:
        found = f"it loses {100 * lost:.0f} % of the chunks at a loss rate of {PROBE_LOSS}"
        yield Doubt("inverted", f"{found}; True must mark the chunks that arrive")


def of_availability(online: Mask) -> Iterator[Doubt]:
    """Yield a doubt if nobody is ever online."""
    if not online.any():
        yield NOBODY_ONLINE


NOBODY_ONLINE = Doubt("nobody", "for some seeds nobody is online in any round, so nothing is trained")


def of_speeds(intervals: Floats, seconds: float, seconds_online: Floats, *, starts_at_once: bool) -> Iterator[Doubt]:
    """Yield a doubt if some nodes are too slow for the length of the run, or all for their time online.

    Args:
        intervals: The seconds online that each node needs for an activation, (n,).
        seconds: The length of the run.
        seconds_online: How long each node is online in it, (n,).
        starts_at_once: Whether the first activation takes no time.
    """
    consequence = "trains only once, at the start" if starts_at_once else "never trains"
    needed = intervals * (1 - ROUNDING)
    slow = np.flatnonzero(needed > seconds)
    if len(slow):
        found = f"{len(slow)} of {len(intervals)} clients have an interval of {intervals[slow].min():g} s or more"
        yield Doubt("slow", f"{found}, but the run lasts {seconds:g} s, so such a client {consequence}")
    elif seconds_online.any() and (needed > seconds_online).all():
        found = f"no client is online for as long as its interval of {intervals.min():g} s or more"
        yield Doubt("slow", f"{found}, so each one {consequence}")


def _named(some: NDArray[np.int64], clients: int) -> str:
    first = ", ".join(map(str, some[:NAMED_CLIENTS]))
    return f"{len(some)} of the {clients} clients ({first}{', …' * (len(some) > NAMED_CLIENTS)})"
