"""DFL-AA with the sum of its two factors in place of their product: what the paper advises against (V-D)."""

from outagefl.simulation.rules.inbox import dflaa
from outagefl.simulation.rules.inbox.dflaa import discount, inverse_rates, shares, unknown_rates
from outagefl.simulation.rules.inbox_view import Floats, InboxView, Memory

memory = unknown_rates

OPTION_SCHEMA = dflaa.OPTION_SCHEMA


def weights(
    view: InboxView, memory: Memory, *, tau: float, beta: float, c_min: float, q_floor: float, update_on: str
) -> Floats:
    """a_j / (2 + Σ a_j) with a_j = 1 / max(q̂_ij, q_floor) + exp(−AoI_j / τ), options as of ``dflaa``.

    The paper does not say what the receiver's own model counts beside such sums. Here (our choice) it gets the sum of a
    model that lost nothing and has no age, 1 + 1, as it gets their product, 1, in ``dflaa``.
    """
    inverse = inverse_rates(view, memory, beta=beta, c_min=c_min, q_floor=q_floor, update_on=update_on)
    return shares((inverse + discount(view, tau)) / 2, view.completeness >= c_min)
