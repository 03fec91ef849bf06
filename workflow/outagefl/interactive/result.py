"""What ``outagefl.compare`` returns."""

from collections.abc import Mapping
from pathlib import Path
from types import MappingProxyType
from typing import NamedTuple

import pandas as pd
from matplotlib.figure import Figure

from outagefl.execution.training.final_models import Predictions, StateDict, read_models, read_predictions, read_users
from outagefl.study import tuning


class _Fields(NamedTuple):
    metrics: pd.DataFrame
    table: pd.DataFrame
    figures: dict[str, Figure]


class CompareResult(_Fields):
    """The results of ``compare``. It unpacks into its first three attributes.

    Attributes:
        metrics: Everything that was measured, with one row per value. The columns are round, time, client (−1 for the
            mean over clients), metric, value, method, seed and hyperparameters (``untuned`` or ``tuned``).
        table: The final score of each method ± its standard deviation, its gain over the first method, and the verdict
            on that gain or the reason why there is none. Only tuned methods get a verdict and stars. Local steps and
            traffic follow the score if several engines are compared, or with ``evaluation={"costs": True}``.
        figures: The study's figures by name, such as ``paired_differences``.
        models: With ``keep``, the final ``state_dict`` by method and seed, or a list with that of each client.
        predictions: With ``keep``, the arrays ``client``, ``sample``, ``target`` and ``output`` by method and seed.
            If the data have users, ``user`` names that of each sample.
        users: With ``keep``, the name of each client's user by method and seed, if each client is one user.
    """

    models: Mapping[tuple[str, int], StateDict | list[StateDict]] = MappingProxyType({})
    predictions: Mapping[tuple[str, int], Predictions] = MappingProxyType({})
    users: Mapping[tuple[str, int], list[str]] = MappingProxyType({})


def with_kept_files(result: CompareResult, index: pd.DataFrame, root: Path) -> CompareResult:
    """Add to a result what the runs of an index have kept. After tuning, these are the tuned runs."""
    if tuning.FACTOR in index:
        index = index[index[tuning.FACTOR] == tuning.TUNED]
    folders = {
        (method, int(seed)): root / run
        for method, seed, run in index[["method", "seed", "run"]].itertuples(index=False)
    }
    result.models, result.predictions, result.users = {}, {}, {}
    for key, folder in folders.items():
        if (models := read_models(folder)) is not None:
            result.models[key] = models
        if predictions := read_predictions(folder):
            result.predictions[key] = predictions
        if users := read_users(folder):
            result.users[key] = users
    return result
