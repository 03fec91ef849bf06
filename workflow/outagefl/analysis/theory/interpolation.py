"""FedSWE needs its interpolation, k > 0 (FedSWE paper, Proposition 17 and Fig. 5).

Client i has the loss (x − u_i)² / 2. The first half of the clients is available in even rounds only, the other half in
odd rounds only.
"""

from typing import Annotated

import numpy as np
import pandas as pd
import torch
from matplotlib.figure import Figure
from numpy.typing import NDArray
from pydantic import Field

from outagefl.analysis.figures.engine import drawing
from outagefl.analysis.theory import speed_up
from outagefl.analysis.theory.result import Array, Checked, Finding
from outagefl.study.spec import Count

Even = Annotated[int, Field(ge=2, multiple_of=2)]
FIGURE_OPTIMA = np.array([[100.0], [-100.0]])  # of Fig. 5
DISTANCE = float(np.ptp(FIGURE_OPTIMA))
SHOWN = 100  # rounds in the figure; with more, the jumps from round to round would merge
COLOURS = {"gradient": "#222222", "client 1": "#0077bb", "client 2": "#ee7733"}
DASHES = {"gradient": "-", "client 1": "--", "client 2": "-"}
THREE_DIGITS = 5e-4
CLOSE = 0.01 * DISTANCE  # our choice: how far off an end may be


def alternating(rounds: int, clients: int) -> NDArray[np.bool_]:
    """The availability of Proposition 17, (rounds, clients): Assumption 1 holds with P = 2 and δ = 0.5."""
    first = np.arange(clients) < clients // 2
    return np.where(np.arange(rounds)[:, None] % 2 == 0, first, ~first)


def run_rounds(optima: Array, k: float, rates: Array) -> tuple[Array, Array]:
    """Global models (rounds, n) and clients' models (rounds, m, n) after each round, from 0.

    ``optima`` (m, n): u of n problems. ``rates`` (rounds,): the learning rate of a round's only local step.
    """
    goal = torch.from_numpy(optima)
    rounds = speed_up.run_rounds(
        alternating(len(rates), len(optima)),
        torch.zeros_like(goal[0]),
        lambda number, models: models + rates[number] * (goal - models),
        k=k,
    )
    models, clients = zip(*rounds, strict=True)
    return torch.stack(models).numpy(), torch.stack(clients).numpy()


def check(
    rng: np.random.Generator,
    *,
    clients: Even,
    problems: Count,
    rounds: Even,
    learning_rate: Annotated[float, Field(gt=0, le=0.5)],
) -> Checked:
    """Run Algorithm 1 on ``problems`` random draws of u for ``clients`` clients, and on the two clients of Fig. 5.

    One local step a round with the learning rate ``learning_rate`` / √(t/10 + 1), as in Table 6. Values: the
    trajectories of Fig. 5 over the round: k, round, output (x), gradient (of the global loss), client 1, client 2.
    """
    falling = learning_rate / np.sqrt(np.arange(rounds) / 10 + 1)
    optima = rng.uniform(-100, 100, (problems, clients)).T
    paths = []
    for k in (0, 1):
        x, local = run_rounds(FIGURE_OPTIMA, k, falling)
        columns = {"output": x[:, 0], "gradient": x[:, 0] - FIGURE_OPTIMA.mean()}
        columns |= {"client 1": local[:, 0, 0], "client 2": local[:, 1, 0]}
        paths.append(pd.DataFrame({"k": k, "round": np.arange(rounds), **columns}))
    findings = (_limit(optima, falling), *_figure(paths[1]))
    return Checked(pd.concat(paths, ignore_index=True), findings)


def limit(optima: Array) -> Array:
    """(30): the limit of ‖∇F(x) − ∇F(x*)‖² for u (m, n) without interpolation, (n,)."""
    first, second = np.split(optima, 2)
    return np.asarray(((first.sum(axis=0) - second.sum(axis=0)) / len(optima)) ** 2)


def _limit(optima: Array, rates: Array) -> Finding:
    x, _ = run_rounds(optima, 0, rates)
    expected, computed = limit(optima), (x[-2:] - optima.mean(axis=0)) ** 2
    off = np.abs(computed / expected - 1).max(axis=0)
    worst = int(off.argmax())
    statement = "Without interpolation ‖∇F(x)‖² tends to ‖Σ₁ u_i − Σ₂ u_j‖² / m², (30)"
    holds = off[worst] < THREE_DIGITS
    note = (
        f"{len(expected)} problems of {len(optima)} clients, even and odd last round: the largest relative error is "
        f"{off[worst]:.1e} (holds: to three digits)"
    )
    return Finding(statement, "Proposition 17 (ii)", expected[worst], computed[-1, worst], holds, note)


def _figure(interpolated: pd.DataFrame) -> list[Finding]:
    """The panels of Fig. 5 with k = 1 by how the trajectories end."""
    together = abs(interpolated["client 1"] - interpolated["client 2"]).iloc[-1]
    stated = (
        ("k = 1: the gradient tends to 0", "(b)", interpolated["gradient"].abs().iloc[-2:].max()),
        ("k = 1: the clients reach a consensus, the distance between them tends to 0", "(d)", together),
    )
    note = f"after {len(interpolated)} rounds with η_l ∝ 1/√(t/10 + 1); holds: off by less than {CLOSE:g}"
    return [
        Finding(statement, f"Fig. 5{panel}", 0, computed, computed < CLOSE, note)
        for statement, panel, computed in stated
    ]


def draw(values: pd.DataFrame) -> Figure:
    """Fig. 5: the gradient above and the two clients' models below, for k = 0 and k = 1, over the first rounds."""
    first = values[values["round"] < SHOWN]
    titles = ["without interpolation (k = 0)", "with interpolation (k = 1)"]
    figure, panels = drawing.panels(titles * 2, "round", "gradient", height=1.6, sharey="row")
    for (_, path), above, below in zip(first.groupby("k"), panels[:2], panels[2:], strict=True):
        for name, axes in (("gradient", above), ("client 1", below), ("client 2", below)):
            axes.plot(path["round"], path[name], linewidth=1, color=COLOURS[name], linestyle=DASHES[name])
    panels[2].set_ylabel("local model")
    drawing.legend(
        figure, drawing.lines(list(COLOURS), lambda name: {"color": COLOURS[name], "linestyle": DASHES[name]})
    )
    return figure
