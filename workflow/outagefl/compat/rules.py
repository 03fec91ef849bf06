"""Helpers of rules, with the arguments that they had at 93484b3."""

from outagefl.errors import require_known
from outagefl.simulation.rules.inbox import dflaa
from outagefl.simulation.rules.inbox_view import Memory


def unknown_rates(nodes: int, update_on: str) -> Memory:
    """A memory without any reception rate; ConfigError for an unknown ``update_on``."""
    require_known("time of update", [update_on], ("reception", "aggregation"), "update_on")
    return dflaa.unknown_rates(nodes)
