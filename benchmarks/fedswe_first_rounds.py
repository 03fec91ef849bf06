"""Show how the first rounds of FedSWE's Table 7 depend on the rounds in which the models are evaluated.

    python benchmarks/fedswe_first_rounds.py

The script reads the recorded runs of the experiment first_seed, and trains nothing. benchmarks/readings.md
discusses the results.
"""

import sys
from pathlib import Path

import pandas as pd

sys.path.insert(0, str(Path(__file__).parents[1] / "workflow"))

from outagefl.analysis.measurements import runs

RECORDED = Path(__file__).parents[1] / "recorded"
PERIOD = 20  # of the sine dynamics, in rounds. Availability is above its mean in the first half
TARGETS = (15, 30, 45, 60, 62)  # in %: those of Table 7, and one to show how flat the curves are
SETTLED = 500  # from this round on, learning adds less than 0.2 points in half a period


def summarise(curve: pd.DataFrame) -> dict[str, float]:
    """Return the swing of an accuracy curve within a period, in points, and its first rounds at the ends of periods."""
    phase = curve["round"] % PERIOD
    settled = curve[curve["round"] > SETTLED].groupby(phase)["value"].mean()
    return {
        "middle minus end of a period": round(settled[PERIOD // 2] - settled[0], 1),
        **{f"first at {target} %": runs.first_round(curve[phase == 0], target) for target in TARGETS},
    }


def main() -> None:
    """Print a column for each method."""
    index = runs.read_index(RECORDED / "full_cpu" / "fedswe" / "first_seed" / "runs.csv")
    curves = {
        method: runs.curve(RECORDED / run, "accuracy")
        for method, run in zip(index["method"], index["run"], strict=True)
    }
    table = pd.DataFrame({method: summarise(curve) for method, curve in curves.items()})
    print(table.to_string(float_format="{:g}".format))


if __name__ == "__main__":
    main()
