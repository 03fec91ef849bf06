"""A gossip rule as it is called: its module's functions with their options, and the two additions to any rule.

A module defines ``scores(view, *, …)``. If its memory depends on the round's final weights, it also defines
``update_memory(view, weights)``. The additions are those of section 5 of the SFG paper:

- ``ipw`` (inverse probability weighting) divides a neighbour's score by an estimate of how often its link is live.
- ``catch_up: c`` lets a client of age τ train 1 + min(τ, c) times as long as usual. Lags and counts do not change.
"""

from collections.abc import Callable, Mapping
from dataclasses import dataclass
from typing import Any, Literal

import numpy as np
from torch import Tensor

from outagefl import components
from outagefl.simulation.rules.checks import require_array, require_memory
from outagefl.simulation.rules.gossip_view import Floats, GossipView, normalise
from outagefl.simulation.rules.rule_hooks import hooks_of

LINK_RATE = 0.1  # the weight of the latest round in a link's estimate
LINK_FLOOR = 0.05  # no score is divided by less


@dataclass(frozen=True)
class GossipRule:
    """A rule with its additions. Call it once a round with the view, and it returns the scores (N, N)."""

    scores: Callable[[GossipView], Floats]
    update_memory: Callable[[GossipView, Floats], None] | None = None
    ipw: bool | Literal["delayed"] = False
    catch_up: int | None = None

    def __call__(self, view: GossipView) -> Floats:
        """Score the candidates and update the memory. Raise RuleError if a checkpoint could not save the memory."""
        scores = self.scores(view)
        if self.ipw:
            require_array("scores", scores, np.ndarray, view.candidates.shape)
            scores = scores / _link_estimates(view, delayed=self.ipw == "delayed")
        if self.update_memory:
            self.update_memory(view, normalise(scores, view.candidates))
        stored: Mapping[str, object] = view.memory  # a rule may have put anything there
        for name, value in stored.items():
            if isinstance(value, np.generic):  # what sums and arithmetic on arrays without dimensions return
                view.memory[name] = np.asarray(value)
        arrays = {name: value for name, value in view.memory.items() if not isinstance(stored[name], Tensor)}
        require_memory(arrays, np.ndarray)
        for name, array in arrays.items():
            require_array(f"memory[{name!r}]", array, np.ndarray, array.shape)
        return scores


def load_rule(settings: Mapping[str, Any]) -> GossipRule:
    """Import the gossip rule with these checked settings."""
    hooks = hooks_of("gossip rule", settings)
    additions = components.common_settings("gossip rule", settings)
    return GossipRule(hooks.get("scores", _equal_scores), hooks.get("update_memory"), **additions)


def _equal_scores(view: GossipView) -> Floats:
    return np.ones(view.candidates.shape)


def _link_estimates(view: GossipView, *, delayed: bool) -> Floats:
    """Update each online receiver's moving average of whether j is its candidate, and return the estimates q (N, N).

    Estimates start at 1, where a receiver's own stays. The paper does not say whether they include the current round.
    Here they do, as in DFL-AA, unless they are ``delayed``.
    """
    before = view.memory.get("ipw_estimates", np.ones(view.candidates.shape))
    after = before + LINK_RATE * view.online[:, None] * (view.candidates - before)
    view.memory["ipw_estimates"] = after
    estimates: Floats = np.maximum(before if delayed else after, LINK_FLOOR)
    return estimates
