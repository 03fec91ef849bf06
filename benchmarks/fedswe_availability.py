"""Show how far the clients' availability varies by seed in the staircase cell of FedSWE's Table 2.

    python benchmarks/fedswe_availability.py

The script reads the recorded runs, and trains nothing. benchmarks/readings.md discusses the results.
"""

import sys
from pathlib import Path

import numpy as np
import pandas as pd

sys.path.insert(0, str(Path(__file__).parents[1] / "workflow"))

from outagefl.analysis import runs
from outagefl.simulation.scenario.base_probability.label_mix import FIRST_HALF, SECOND_HALF
from outagefl.simulation.scenario.probability import staircase

REPOSITORY = Path(__file__).parents[1]
CLIENTS, CLASSES, ALPHA, PERIOD = 100, 10, 0.1, 20
EXAMPLE_SEEDS = (3, 4, 6)  # in the README of the released code


def recorded() -> pd.DataFrame:
    """Return for each seed the mean share of available clients and each method's final accuracy, all in %."""
    scores = pd.read_csv(REPOSITORY / "docs/evidence/scores.csv")
    cell = scores.query("study == 'fedswe' and setting == 'task=cifar10 availability=staircase'")
    baseline = cell[cell["method"] == "fedau"].set_index("seed")["run"]  # all methods share a seed's availability
    available = baseline.map(lambda run: runs.curve(REPOSITORY / "recorded" / run, "online")["value"].mean())
    return cell.pivot(index="seed", columns="method", values="score").assign(available=100 * available)


def available_in_released_code(seed: int) -> float:
    """Return the expected share of available clients, in %, that a seed has in the released code.

    That code draws the clients' label distributions and then the classes' contributions, both from NumPy's global
    generator. We do not round a client's share of a class to whole images.
    """
    stream = np.random.RandomState(seed)
    drawn = stream.dirichlet(np.full(CLASSES, ALPHA), CLIENTS)
    contributions = stream.uniform(0, np.repeat([FIRST_HALF, SECOND_HALF], CLASSES // 2))
    held = drawn / drawn.sum(axis=0)
    base = held @ contributions / held.sum(axis=1)
    return 100 * float(staircase.matrix(PERIOD, base=base, period=PERIOD).mean())


def main() -> None:
    """Print a row for each of our seeds, and a line for each example seed of the released code."""
    print(recorded().round(1).to_string())
    for seed in EXAMPLE_SEEDS:
        print(f"In the released code, seed {seed} makes {available_in_released_code(seed):.1f} % available.")


if __name__ == "__main__":
    main()
