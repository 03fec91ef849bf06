"""Measure how stale the models in a gossip network are, from the engine's ages and lags under DFedAvg.

Ages and lags follow from graph and outages alone, so nothing is trained. The quantities are those of Tables 6 and 9 of
the SFG paper. Shares are in %, and all others in rounds.
"""

from collections.abc import Iterator, Mapping
from typing import Any, cast

import numpy as np
import pandas as pd
import torch
from numpy.typing import NDArray

from outagefl import components
from outagefl.analysis.measurements.runs import read_table
from outagefl.analysis.stats.effects import LEVEL, t_half_width
from outagefl.analysis.theory.result import Array
from outagefl.analysis.theory.scalar_toy import OneStep
from outagefl.errors import DataError
from outagefl.randomness import generator
from outagefl.simulation.engines import gossip
from outagefl.simulation.rules.gossip_view import GossipView
from outagefl.simulation.training.local_trainer import LocalTrainer

Component = Mapping[str, Any]
Mask = NDArray[np.bool_]

RECENT = 2  # rounds
PUBLISHED_SEEDS = 3
PUBLISHED_ROUNDING = 0.05  # both tables have one decimal


def replay(availability: Component, topology: Component, clients: int, rounds: int, seeds: int) -> pd.DataFrame:
    """Return all quantities for the seeds from 1 on, a row each. Graph and outages are drawn as for a run."""
    edges, of_graph = components.load("topology", topology)
    matrix, of_outages = components.load("availability", availability)
    rows = []
    for seed in range(1, seeds + 1):
        neighbours = gossip.adjacency(edges(clients, generator(seed, "topology"), **of_graph), clients)
        online = matrix(rounds, clients, generator(seed, "availability"), **of_outages)
        rows.append(measure(neighbours, online))
    return pd.DataFrame(rows)


def measure(neighbours: Mask, online: Mask) -> dict[str, float]:
    """Return the mean of each quantity on one graph (N, N) under outages (rounds, N). It is NaN without any case."""
    age, lag = _counters(neighbours, online)
    cases: dict[str, list[NDArray[Any]]] = {}
    for client, row in enumerate(neighbours):
        around = [client, *np.flatnonzero(row)]
        of_candidates = _of_candidates(online[:, around], age[:, around], lag[:, around])
        for name, values in (*of_candidates, *_of_offline_neighbours(online[:, around], age[:, around])):
            cases.setdefault(name, []).append(values)
    return {name: float(pd.Series(np.concatenate(values)).mean()) for name, values in cases.items()}


def _counters(neighbours: Mask, online: Mask) -> tuple[Array, Array]:
    """Return the ages and the lags at the start of each round, both (rounds, N)."""
    rounds, clients = online.shape
    state = gossip.start(torch.zeros(1), clients, rounds)
    state.diverged = True  # the engine then leaves the models alone, and still updates its counters
    trainer = cast(LocalTrainer, OneStep())
    for now in online:
        gossip.advance(state, _equal_scores, trainer, neighbours, now, "mix_then_train", "trains_and_mixes")
    return state.metrics["age"], np.vstack([np.zeros(clients), state.metrics["lag"][:-1]])


def _equal_scores(view: GossipView) -> Array:
    """Score as DFedAvg does. Importing its module would forbid plug-ins to replace it."""
    return np.ones(view.candidates.shape)


def _of_candidates(online: Mask, age: Array, lag: Array) -> Iterator[tuple[str, NDArray[Any]]]:
    """Yield the cases of Table 9. Arrays have a row for each round, and a receiver's column before its neighbours'."""
    has_neighbour = np.any(online[:, 1:], axis=1)
    yield "no_live_neighbour", 100 * ~has_neighbour[online[:, 0]]
    mixes = online[:, 0] & has_neighbour
    age = np.where(online, age, np.nan)[mixes]
    lag = np.where(online, lag, np.nan)[mixes]
    is_returning = age[:, 0] >= 1
    is_stalest = ~np.any(age[:, 1:] >= age[:, :1], axis=1)
    yield "returning", 100 * is_returning
    yield "strictly_stalest", 100 * is_stalest[is_returning]
    relative_age = age - np.nanmin(age, axis=1, keepdims=True)
    relative_lag = lag - np.nanmin(lag, axis=1, keepdims=True)
    yield "discrepancy", np.nanmean(np.abs(relative_lag - relative_age), axis=1)
    yield "age_spread", np.nanmax(relative_age, axis=1)
    yield "lag_spread", np.nanmax(relative_lag, axis=1)


def _of_offline_neighbours(online: Mask, age: Array) -> Iterator[tuple[str, NDArray[Any]]]:
    """Yield the cases of Table 6, from the same arrays.

    The paper does not define the two ages. Its values fit if both include the current round, and if a copy ages from
    the last contact, or from the first round, however old the model was then.
    """
    receiver, others = online[:, :1], online[:, 1:]
    now = np.arange(len(online))[:, None]
    last_contact = np.maximum.accumulate(np.where(receiver & others, now, 0))
    for name, rounds in {"frozen": age[:, 1:], "remembered": now - last_contact}.items():
        ages = 1 + rounds[receiver & ~others]
        yield f"{name}_age", ages
        yield f"{name}_within_{RECENT}", 100 * (ages <= RECENT)


def tolerance(deviation: Any, seeds: int, comparisons: int) -> Any:
    """Return how far a published mean may lie from ours, given the standard deviation between our seeds.

    This is the prediction interval for a mean over the paper's seeds, at 95 % for all ``comparisons`` together
    (Bonferroni), widened by the paper's rounding. No published value enters it.
    """
    of_our_mean = t_half_width(deviation, seeds, 1 - (1 - LEVEL) / comparisons)
    return of_our_mean * np.sqrt(1 + seeds / PUBLISHED_SEEDS) + PUBLISHED_ROUNDING


def read_published(path: str, processes: list[str], quantities: list[str]) -> pd.DataFrame:
    """Read published values, a row for each process. A process that the file lacks has NaN, but not all may."""
    types = {"process": str} | dict.fromkeys(quantities, float)
    table = read_table(path, "a table of published values by process", list(types), dtype=types)
    if table["process"].duplicated().any() or not table["process"].isin(processes).any():
        raise DataError(f"{path}: expected different processes, among them one of {', '.join(processes)}")
    return table.set_index("process").reindex(processes)
