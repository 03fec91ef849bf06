"""How well a link's reception rate is estimated (DFL-AA paper, VI-F, Figure 9): no training, messages alone."""

from typing import Annotated

import numpy as np
import pandas as pd
import torch
from matplotlib.figure import Figure
from pydantic import Field

from outagefl.analysis.stats.effects import LEVEL
from outagefl.analysis.theory.inverse_weighting import weights
from outagefl.analysis.theory.panels import curves
from outagefl.analysis.theory.result import Array, Checked, Finding, Several, TwoOrMore, agreement, estimated
from outagefl.study.spec import Count, Positive, PositiveShare

SHOWN = 3  # links whose estimates are among the values
LABELS = "virtual seconds, with one message a second", "estimated reception rate"


def estimates(complete: Array, beta: float) -> Array:
    """q̂ of every link after each of its messages, (messages, links), under the study's own rule.

    ``complete``: the share of each message that arrived, of the same shape.
    """
    fresh, rates = np.zeros(complete.shape[1]), torch.full((1, complete.shape[1]), torch.nan, dtype=torch.float64)
    after = np.empty_like(complete)
    for row, arrived in zip(after, complete, strict=True):
        weights(arrived, fresh, rates, tau=1, beta=beta)  # updates the rates
        row[:] = rates[0]
    return after


def check(
    rng: np.random.Generator,
    *,
    rate: PositiveShare,
    betas: Several[PositiveShare],
    chunks: Count,
    messages: Annotated[int, Field(ge=4)],
    repetitions: TwoOrMore,
    wider: Positive,
) -> Checked:
    """Estimate the reception ``rate`` with each of the ``betas`` on ``repetitions`` links, from the same messages.

    ``messages``: how many come over a link, of ``chunks`` chunks each; estimates after the first half of them count.
    ``wider``: how many times as wide as with the smallest β the estimate swings with the largest, as published. The
    paper reads this off one link, so it holds if it lies among the middle 95 % of the links.

    Values: beta, message (from 1), link (from 0, the first few), estimate, rate.
    """
    complete = rng.binomial(chunks, rate, (messages, repetitions)) / chunks
    by_beta = {beta: estimates(complete, beta) for beta in betas}
    rows = []
    for beta, of_beta in by_beta.items():
        for message, links in enumerate(of_beta[:, :SHOWN], 1):
            rows += [(beta, message, link, estimate, rate) for link, estimate in enumerate(links)]
    values = pd.DataFrame(rows, columns=["beta", "message", "link", "estimate", "rate"])
    late = {beta: rates[messages // 2 :] for beta, rates in by_beta.items()}
    means = [{"beta": beta, **estimated(rate, rates.mean(axis=0), len(late))} for beta, rates in late.items()]
    centred = agreement(
        pd.DataFrame(means),
        "For every β the estimate is centred on the true reception rate",
        "Figure 9",
        "β = {beta:g}",
    )
    return Checked(values, (centred, _wider(late, wider)))


def _wider(late: dict[float, Array], wider: float) -> Finding:
    least, most = min(late), max(late)
    ratios = late[most].std(axis=0) / late[least].std(axis=0)
    low, median, high = np.quantile(ratios, [(1 - LEVEL) / 2, 0.5, (1 + LEVEL) / 2])
    statement = f"The estimate swings {wider:g} times as wide with β = {most:g} as with β = {least:g}"
    note = f"ratio of standard deviations over time; median and middle 95 % of {len(ratios)} links"
    return Finding(statement, "Figure 9", wider, median, low <= wider <= high, note, low, high)


def draw(values: pd.DataFrame) -> Figure:
    """Figure 9: the estimate of one link, with a panel for each β and a common y axis.

    The paper's x axis is virtual time, which counts the messages of a sender of middle speed.
    """
    tracked = values[values["link"] == 0].rename(columns={"rate": "true rate"})
    return curves(tracked, x="message", y="estimate", labels=LABELS, panel="beta", reference="true rate")
