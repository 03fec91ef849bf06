"""Soft-DSGD (Ye, Liang & Li, IEEE JSTSP 2022), with uniform weights as in the DFL-AA paper, VI."""

from outagefl.simulation.rules.inbox_view import Floats, InboxView, Memory, evenly, nothing

memory = nothing

OPTION_SCHEMA = {
    "over": {
        "enum": ["in_neighbours", "out_neighbours"],
        "description": "nodes whose messages count: all that send, or those that are also sent to",
    }
}


def weights(view: InboxView, memory: Memory, *, over: str) -> Floats:
    """The same weight for i and for every entry, filled locally.

    ``over``: see ``InboxView.counted``. With ``out_neighbours`` (released code) a message from a node that i does not
    send to weighs nothing.
    """
    return evenly(view.counted(over))
