"""Asynchronous gossip that weighs a message by how much of it arrived."""

from outagefl.api import Floats, InboxMemory, InboxView, no_inbox_memory

OPTION_SCHEMA = {"share": {"type": "number", "minimum": 0, "maximum": 1, "description": "total weight of messages"}}

memory = no_inbox_memory


def weights(view: InboxView, memory: InboxMemory, *, share: float) -> Floats:
    """Return a weight for each of the k messages in the inbox. The node's own model gets the rest."""
    return share * view.completeness / max(len(view.completeness), 1)
