"""DFL-AA without inverse probability weighting: its age discount alone (DFL-AA paper, IV-A)."""

from outagefl.simulation.rules.inbox import dflaa
from outagefl.simulation.rules.inbox.dflaa import discount, shares
from outagefl.simulation.rules.inbox_view import Floats, InboxView, Memory, nothing

memory = nothing

OPTION_SCHEMA = dflaa.OPTION_SCHEMA


def weights(view: InboxView, memory: Memory, *, tau: float, c_min: float) -> Floats:
    """a_j / (1 + Σ a_j) with a_j = exp(−AoI_j / τ), options as of ``dflaa``."""
    return shares(discount(view, tau), view.completeness >= c_min)
