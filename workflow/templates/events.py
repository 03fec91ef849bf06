"""Asynchronous gossip that weighs a message by how much of it arrived."""

from outagefl.simulation.rules.inbox_view import Floats, InboxView, Memory, nothing

OPTION_SCHEMA = {"share": {"type": "number", "minimum": 0, "maximum": 1, "description": "of all messages together"}}

memory = nothing


def weights(view: InboxView, memory: Memory, *, share: float) -> Floats:
    """A weight for each message in the inbox, (k,). The node's own model gets the rest."""
    return share * view.completeness / max(len(view.completeness), 1)
