"""Show how far the clients' availability varies between our own seeds under FedSWE's staircase dynamics.

    python benchmarks/fedswe_availability.py

The script reads the recorded runs, and trains nothing. docs/results/fedswe.md discusses the results.
"""

import sys
from pathlib import Path

import pandas as pd

sys.path.insert(0, str(Path(__file__).parents[1] / "workflow"))

from outagefl.analysis.measurements import runs

REPOSITORY = Path(__file__).parents[1]


def recorded() -> pd.DataFrame:
    """Return for each seed the mean share of available clients and each method's final accuracy, all in %."""
    scores = pd.read_csv(REPOSITORY / "docs/evidence/scores.csv")
    cell = scores.query("study == 'fedswe' and experiment == 'own_seeds'")
    baseline = cell[cell["method"] == "fedau"].set_index("seed")["run"]  # all methods share a seed's availability
    available = baseline.map(lambda run: runs.curve(REPOSITORY / "recorded" / run, "online")["value"].mean())
    return cell.pivot(index="seed", columns="method", values="score").assign(available=100 * available)


def main() -> None:
    """Print a row for each seed."""
    print(recorded().round(1).to_string())


if __name__ == "__main__":
    main()
