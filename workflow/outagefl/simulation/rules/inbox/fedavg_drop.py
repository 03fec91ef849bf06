"""FedAvg that drops incomplete models (McMahan et al., AISTATS 2017; decentralised as in the DFL-AA paper, VI)."""

import numpy as np

from outagefl.simulation.rules.inbox_view import Floats, InboxView, Memory, evenly, nothing

memory = nothing

OPTION_SCHEMA = {
    "over": {
        "enum": ["in_neighbours", "out_neighbours"],
        "description": "nodes whose messages count: all that send, or those that are also sent to",
    },
    "if_lossy": {
        "enum": ["complete", "none"],
        "description": "messages that count where links lose any chunks: the complete ones, or none",
    },
}


def weights(view: InboxView, memory: Memory, *, over: str, if_lossy: str) -> Floats:
    """The same weight for i and for every complete message, c_j = 1.

    ``over``: see ``InboxView.counted``. ``if_lossy``: what is taken in a run in which any link loses chunks: what is
    ``complete`` (the paper), or ``none`` (the released code, which then trains locally only).
    """
    complete = view.counted(over) & (view.completeness == 1)
    return evenly(np.zeros_like(complete) if view.lossy and if_lossy == "none" else complete)
