"""How the final accuracies of a study scatter between seeds, from the recorded runs."""

from dataclasses import dataclass, field

import numpy as np
import pandas as pd

from outagefl import packaged

# The recorded runs from which the design was made. Later ones must not change it.
SCORES = packaged.ROOT / "benchmarks" / "power" / "recorded_scores.csv"
ERRATIC = 3  # a method whose seeds scatter this many times as much as the median method's is treated apart


@dataclass(frozen=True)
class Spread:
    """Standard deviations in points.

    Attributes:
        seed: Of what all runs of a seed share.
        method: Of what the runs of one method share in a seed.
        run: Of what is left for a single run.
        erratic: The value of ``method`` for those methods that scatter far more than the others.
    """

    seed: float
    method: float
    run: float
    erratic: dict[str, float] = field(default_factory=dict)


def recorded_spread(study: str) -> Spread:
    """Split the variance of a study's recorded scores into its components, by the analysis of variance."""
    scores = pd.read_csv(SCORES).query("study == @study")
    table = scores.pivot_table("score", "seed", ["method", "setting"]).dropna()
    by_method = table.std().groupby("method").mean()
    erratic = by_method[by_method > ERRATIC * by_method.median()]
    table = table.drop(columns=erratic.index, level="method")
    seeds, methods = len(table), table.columns.get_level_values("method").nunique()
    deviations = (table - table.mean()).to_numpy().reshape(seeds, methods, -1)
    settings = deviations.shape[2]
    of_seed, of_method = deviations.mean(axis=(1, 2), keepdims=True), deviations.mean(axis=2, keepdims=True)
    between_seeds = (of_seed**2).sum() / (seeds - 1)
    between_methods = ((of_method - of_seed) ** 2).sum() / ((seeds - 1) * (methods - 1))
    run = between_methods  # with one setting, the method's share cannot be told from the run's
    if settings > 1:
        run = ((deviations - of_method) ** 2).sum() / ((seeds - 1) * methods * (settings - 1))
    variances = (between_seeds - between_methods / methods, between_methods - run / settings, run)
    seed, method, own = (float(np.sqrt(max(each, 0))) for each in variances)
    return Spread(seed, method, own, {str(name): float(value) for name, value in erratic.items()})
