"""The SFG article's toy: models of one number whose error is their effective lag, mixed by every rule of the study.

The collaborative state goes up by 1 a round, and so does a model that is trained; one that is not misses it. The rounds
are those of the engine itself. The article's own charts are not in its text; graph, outages and rounds are our choice.
"""

from collections.abc import Mapping
from functools import partial
from typing import Annotated, Any, cast

import numpy as np
import pandas as pd
import torch
from numpy.typing import NDArray
from pydantic import Field

from outagefl import components
from outagefl.analysis.theory.aggregation import Rule, gossip_rules, receiver_weights
from outagefl.analysis.theory.panels import curves
from outagefl.analysis.theory.result import Array, Checked, Finding, TwoOrMore
from outagefl.data import checks
from outagefl.errors import InputError
from outagefl.simulation.engines import gossip
from outagefl.simulation.rules.gossip import sfg
from outagefl.simulation.training.local_trainer import LocalTrainer
from outagefl.study import display
from outagefl.study.spec import Count


class OneStep:
    """Training of the toy: a model goes up by 1."""

    def train(self, rows: list[torch.Tensor], *_: object, **_longer: object) -> None:
        """Add 1 to each of ``rows`` in place. Catch-up steps add nothing, since they do not reduce a lag."""
        for row in rows:
            row.add_(1)


def run_rounds(rule: Rule, neighbours: NDArray[np.bool_], online: NDArray[np.bool_]) -> tuple[Array, Array]:
    """Errors of the models, and effective lags, after each round of ``online`` (rounds, clients), in its shape."""
    rounds, clients = online.shape
    state, trainer = gossip.start(torch.zeros(1), clients, rounds), cast(LocalTrainer, OneStep())
    errors = np.empty(online.shape)
    for here in online:
        gossip.advance(state, rule, trainer, neighbours, here, "mix_then_train", "trains_and_mixes")
        errors[state.round - 1] = state.round - state.models[:, 0].numpy()
    return errors, state.metrics["lag"]


def check(
    rng: np.random.Generator,
    *,
    methods: Mapping[str, Mapping[str, Any]],
    baseline: str,
    received: str,
    topology: Mapping[str, Any],
    availability: Mapping[str, Any],
    clients: Annotated[int, Field(ge=3)],
    missed: Count,
    rounds: Count,
    repetitions: TwoOrMore,
) -> Checked:
    """The toy with every rule of ``methods``: one client that missed ``missed`` rounds, and all under outages.

    ``received``, a rule that discounts received models only, is compared with ``baseline``, uniform gossip.
    ``repetitions``: draws of graph and outages over ``rounds``; in the first graph client 0 alone is away.

    Values: panel, method, round, error (mean over repetitions and, under outages, over the clients online).
    """
    for key, name in (("baseline", baseline), ("received", received)):
        checks.choice(f"theory.{key}", name, methods)
    if any(isinstance(option, Mapping) for option in availability.values()):
        raise InputError(
            f"theory.availability: {availability['kind']} is read from a file; expected a kind that is drawn at random"
        )
    edges, of_graph = components.load("topology", topology)
    matrix, of_outages = components.load("availability", availability)
    graphs = [gossip.adjacency(edges(clients, rng, **of_graph), clients) for _ in range(repetitions)]
    outages = np.array([matrix(rounds, clients, rng, **of_outages) for _ in range(repetitions)])
    if not outages.any(axis=(1, 2)).all():
        raise InputError(f"theory.availability: {availability!r} leaves nobody online in {rounds} rounds")
    one_outage = np.ones((2 * missed + 1, clients), dtype=bool)
    one_outage[:missed, 0] = False
    neighbour = int(graphs[0][0].argmax())
    rules, frames, gap = gossip_rules(methods), [], 0.0
    for name, rule in rules.items():
        single, _ = run_rounds(rule, graphs[0], one_outage)
        errors, lags = np.swapaxes([run_rounds(rule, *each) for each in zip(graphs, outages, strict=True)], 0, 1)
        gap = max(gap, float(np.abs(errors - lags).max()))
        online = np.ma.masked_where(~outages, errors)
        panels = {
            "The returning client": single[:, 0],
            "A neighbour of it": single[:, neighbour],
            "Clients online under outages": online.mean(axis=(0, 2)).filled(np.nan),
        }
        for panel, error in panels.items():
            rows = {"panel": panel, "method": name, "round": np.arange(1, len(error) + 1), "error": error}
            frames.append(pd.DataFrame(rows))
    statement = "Effective lag is the error of a model of one number"
    note = (
        f"largest difference between the engine's lag and a model's error over all rules, clients, rounds and "
        f"{repetitions} draws of outages; training adds 1 to the model and to the collaborative state"
    )
    exact = Finding(statement, "article, the toy", 0, gap, gap < 1e-3, note)  # models are in float32
    opening = _opening(rules, baseline, received, missed)
    return Checked(pd.concat(frames, ignore_index=True), (_example(), exact, *opening))


def _example() -> Finding:
    own = receiver_weights(partial(sfg.scores, gamma=0.5), [2, 0, 0])[0]
    statement = "With lags 2, 0, 0 and γ = 0.5 the receiver gets 1/9 of its own aggregate"
    source, note = "article, worked example", "by the rule that the runs use"
    return Finding(statement, source, 1 / 9, own, np.isclose(own, 1 / 9), note)


def _opening(rules: Mapping[str, Rule], baseline: str, received: str, missed: int) -> tuple[Finding, ...]:
    """What a client weighs itself when it returns to two neighbours that are fresh, or 1 round behind."""
    third, with_fresh = (receiver_weights(rules[name], (missed, 0, 0))[0] for name in (baseline, received))
    protected = receiver_weights(rules[received], (missed, 1, 1))[0]
    return (
        Finding(
            f"Uniform gossip gives a client that returns after {missed} missed rounds to two neighbours a third of the "
            "vote",
            "article, opening",
            1 / 3,
            third,
            np.isclose(third, 1 / 3),
            f"its own weight under {display.label(baseline)}; the error after mixing is {missed * third:.3g}",
        ),
        Finding(
            "A rule that discounts only received models can give it more",
            "article, opening",
            third,
            protected,
            protected > third,
            f"its own weight under {display.label(received)} when both neighbours are 1 round behind (our example); "
            f"with fresh ones it is {with_fresh:.3g}",
        ),
    )


draw = partial(curves, x="round", y="error", labels=("round", "error in rounds"), by="method")
