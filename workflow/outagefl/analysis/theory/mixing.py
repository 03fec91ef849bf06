"""How fast FedSWE mixes the clients' models: the spectral norm ρ_k and its bounds (FedSWE paper, Sections 5 and 6).

The mixing matrices (9) are those of m clients and k virtual ones that are always available. The virtual clients all
hold the newest global model, so here one coordinate, scaled by √k, stands for them together: of the paper's matrix of m
+ k rows this leaves out only eigenvalues 0. How well a window of rounds mixes is ρ_k, the second largest eigenvalue of
E[W Wᵀ], W being the product of the window's matrices, first round first: of the square distance from consensus a share
of at most ρ_k is left on average (Lemma 5). All of it is computed exactly, nothing is drawn.
"""

from collections.abc import Iterator
from itertools import product
from typing import Annotated

import numpy as np
import pandas as pd
from matplotlib.figure import Figure
from numpy.typing import NDArray
from pydantic import Field

from outagefl.analysis.theory.panels import curves
from outagefl.analysis.theory.result import Array, Checked, Finding, Several
from outagefl.study.spec import Count, NotNegative, Positive, PositiveShare, Probability

Pair = Annotated[list[PositiveShare], Field(min_length=2, max_length=2)]
PANELS = ("every round", "in turns")
TITLES = ("all clients in every round", "two groups in turns")
INFINITE = 1e9  # as good as infinitely many virtual clients


def mixing_matrices(available: NDArray[np.bool_], k: float) -> Array:
    """W for each row of ``available`` (n, m), (n, m + 1, m + 1): the available average, others keep what they have."""
    n, m = available.shape
    members = np.hstack([available, np.full((n, 1), np.sqrt(k))])
    size = np.square(members).sum(axis=1)  # |A| + k
    average = members[:, :, None] * members[:, None, :] / np.where(size > 0, size, 1)[:, None, None]
    keep = np.hstack([~available, np.zeros((n, 1))])
    return np.asarray(average + keep[:, None, :] * np.eye(m + 1))


def rho(p: Array, k: float) -> float:
    """ρ_k of the window with availabilities p (rounds, m).

    Rounds are independent, so E[W Wᵀ] is S after S ← E[W S W] from the last round to the first, each a sum over all 2^m
    sets of available clients.
    """
    sets = np.array(list(product([False, True], repeat=p.shape[1])))
    square: Array = np.eye(p.shape[1] + 1)
    for chances in p[::-1]:
        chance = np.where(sets, chances, 1 - chances).prod(axis=1)
        w = mixing_matrices(sets[chance > 0], k)
        square = np.tensordot(chance[chance > 0], w @ square @ w, axes=1)
    return max(float(np.linalg.eigvalsh(square)[-2]), 0.0)  # rounding alone takes it below 0


def bound_gap(m: int, k: float, delta: float, power: float) -> float:
    """The least 1 − ρ_k by Lemma 11: [m²δ + k² + 2mk]² δ² / (8 (m + k)^power).

    ``power``: 2 in (20) as printed, 4P + 2 in (21). The proof of (20) ends with a function h(k) whose denominator is
    (m + k)²; 1 − (h(k) δ)² / 8 makes it 4.
    """
    # Divided before it is multiplied: (m + k)^power is too large for a float in long windows.
    h = (m * m * delta + k * k + 2 * m * k) / (m + k) ** 2
    return float((h * delta) ** 2 / 8 * float(m + k) ** (4 - power))


def windows(
    clients: int, probabilities: list[float], group_probabilities: list[list[float]], group_rounds: int
) -> Iterator[tuple[str, str, Array]]:
    """The dynamics of Fig. 4: panel, availability in words, p (rounds, clients) of a window.

    ``every round``: one round, in which all clients have the same probability (Fig. 4(a)). ``in turns``: the first half
    of the clients may be available for ``group_rounds`` rounds, then the other half (Fig. 4(b)).
    """
    for p in probabilities:
        yield "every round", f"p = {p:g}", np.full((1, clients), p)
    first_half = np.arange(clients) < clients // 2
    for first, second in group_probabilities:
        turns = np.where(first_half, [[first], [0.0]], [[0.0], [second]])
        yield "in turns", f"p = {first:g} / {second:g}", np.repeat(turns, group_rounds, axis=0)


def check(
    rng: np.random.Generator,
    *,
    clients: Annotated[int, Field(ge=2, le=12)],
    virtual_clients: Several[NotNegative],
    probabilities: Several[PositiveShare],
    group_probabilities: Annotated[list[Pair], Field(min_length=1)],
    group_rounds: Count,
    example_probability: Probability,
    example_virtual_clients: Positive,
) -> Checked:
    """ρ_k for every k of ``virtual_clients`` and every window, and the least 1 − ρ_k that each bound allows.

    The example's p and k are where (20) as printed is shown.

    Values: panel and availability (``windows``), mean_availability (per round), k, rho, and by bound printed, mended
    (for windows of one round), general. Bounds are for k > 0 and clients that are sometimes missing.
    """
    rows = []
    for panel, availability, window in windows(clients, probabilities, group_probabilities, group_rounds):
        mean, delta, length = window.mean(), window.mean(axis=0).min(), len(window)
        powers = {"general": 4 * length + 2} | ({"printed": 2, "mended": 4} if length == 1 else {})
        for k in virtual_clients:
            bounds = {name: bound_gap(clients, k, delta, power) for name, power in powers.items() if k > 0 and mean < 1}
            row = {"panel": panel, "availability": availability, "mean_availability": mean, "k": k}
            rows.append({**row, "rho": rho(window, k), **bounds})
    values = pd.DataFrame(rows)
    single, in_turns = (values[values["panel"] == panel] for panel in PANELS)
    missing = single[single["mean_availability"] < 1]  # else ρ_k is 0 for every k
    in_k, in_p = "ρ_k decreases in k", "ρ_k is smaller when clients are more frequently available"
    larger_k = f"k of {', '.join(f'{k:g}' for k in virtual_clients)}, over all curves"
    mended = "(20) with the denominator 8(m+k)⁴ of its proof bounds ρ_k, P = 1"
    findings = (
        _falls(missing, "availability", in_k, "Example 16, Fig. 4(a)", larger_k),
        _falls(in_turns, "availability", in_k, "Example 16, Fig. 4(b)", larger_k),
        _falls(single, "k", in_p, "Example 16", "larger p, over all k"),
        _direction(clients, window),  # the last window is one of two groups
        _infinite(clients, probabilities[0]),
        _printed(single, clients, example_probability, example_virtual_clients),
        _bound(single, "mended", mended, "Lemma 11, Appendix D.6"),
        _bound(single, "general", "(21) bounds ρ_k, P = 1", "Lemma 11"),
        _bound(in_turns, "general", "(21) bounds ρ_k, P > 1", "Lemma 11"),
    )
    return Checked(values, findings)


def _falls(values: pd.DataFrame, by: str, statement: str, source: str, step: str) -> Finding:
    """Whether ρ_k falls from each row to the next with the same ``by``."""
    change = values.groupby(by)["rho"].diff().max()
    return Finding(statement, source, np.nan, change, change < 0, f"largest change of ρ_k to the next {step}")


def _direction(clients: int, in_turns: Array) -> Finding:
    perfect, none = rho(np.ones((1, clients)), 0), rho(in_turns, 0)
    statement = "Worse information fusion means a smaller ρ_k"
    note = (
        "k = 0: clients that are all available agree after one round (expected), two groups in turns never exchange "
        "anything (computed); ρ_k is the largest share of the square distance from consensus that is left, so worse "
        "fusion means a larger one; the sentence has the direction reversed"
    )
    return Finding(statement, "Example 16", perfect, none, none < perfect, note)


def _infinite(clients: int, p: float) -> Finding:
    limit = rho(np.full((1, clients), p), INFINITE)
    note = (
        f"p = {p:g}, one round, k = {INFINITE:g}: ρ_k tends to the chance {1 - p:g} that a client is missing; it keeps "
        "its own model then, however many virtual clients there are"
    )
    return Finding("ρ_k ≈ 0 for k → ∞", "Section 6.5.1", 0, limit, limit < 1e-3, note)


def _printed(single: pd.DataFrame, m: int, p: float, k: float) -> Finding:
    exact, bound, cases = rho(np.full((1, m), p), k), 1 - bound_gap(m, k, p, 2), single.dropna()
    note = (
        f"m = {m}, k = {k:g}, p = δ = {p:g}: an eigenvalue of a mean of W Wᵀ cannot be negative; (20) is broken by "
        f"{(1 - cases['rho'] < cases['printed']).sum()} of {len(cases)} cases; the denominator lacks a square, see the "
        "next line"
    )
    return Finding("ρ_k ≤ (20) as printed, P = 1", "Lemma 11", bound, exact, exact <= bound, note)


def _bound(values: pd.DataFrame, name: str, statement: str, source: str) -> Finding:
    cases = values.dropna(subset=name)
    slack = (1 - cases["rho"]) / cases[name]
    tightest = cases.iloc[int(slack.argmin())]
    note = (
        f"{len(cases)} cases; the bound comes nearest at {tightest['availability']}, k = {tightest['k']:g}, where "
        f"1 − ρ_k is {1 - tightest['rho']:.2g} and should be at least {tightest[name]:.1e}"
    )
    return Finding(statement, source, 1 - tightest[name], tightest["rho"], (slack >= 1).all(), note)


def draw(values: pd.DataFrame) -> Figure:
    """Fig. 4: ρ_k against the number of virtual clients. Each kind of window has a panel with a range of its own."""
    titled = values.assign(panel=values["panel"].map(dict(zip(PANELS, TITLES, strict=True))))
    labels = "virtual clients k", "spectral norm ρ_k"
    return curves(titled, x="k", y="rho", labels=labels, by="availability", sharey=False)
