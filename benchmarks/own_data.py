"""Time and memory of preparing, summarising and partitioning a table of samples, at one and at ten times the rows.

Every measurement is a process of its own. Ratios count from after its imports; the last column is the whole process.
Exit status 1: time or memory grew faster than the input.
"""

import argparse
import sys
import time
from importlib import import_module
from pathlib import Path
from tempfile import TemporaryDirectory

import numpy as np
import pandas as pd

from growth import Cost, compare, cost

sys.path.insert(0, str(Path(__file__).parents[1] / "workflow"))
from outagefl.data import image_data
from outagefl.data.samples.summary import summarise
from outagefl.simulation.scenario.partition import by_user

FEATURES = 12
TURNS = 3
ROWS_PER_USER = 100
OPTIONS = {"CSV": {}, "Parquet": {}, "texts": {"text_column": "text"}}


def write(folder: Path, rows: int) -> None:
    """Write a table of 12 features in two formats, and a table of texts of 80 characters. Users grow with the rows."""
    draw = np.random.default_rng(0)
    roles = {"user": draw.permutation(rows) // ROWS_PER_USER, "label": draw.integers(0, 6, rows)}
    features = pd.DataFrame(draw.normal(size=(rows, FEATURES)).round(5)).add_prefix("sensor_").assign(**roles)
    features.to_csv(folder / "CSV", index=False)
    features.to_parquet(folder / "Parquet")
    texts = draw.integers(ord("a"), ord("z") + 1, (rows, 80), dtype=np.uint8).view("S80").ravel().astype(str)
    pd.DataFrame({"text": texts, **roles}).to_csv(folder / "texts", index=False)


def measure(source: Path) -> Cost:
    """Prepare and summarise a source, and make each of its users a client."""
    import_module("outagefl.data.datasets.own_data")  # so that its imports are not measured
    target = source.with_name("prepared")

    def work() -> None:
        image_data.create({"dataset": {"kind": "own_data", **OPTIONS[source.name]}}, {"source": source}, target)
        summarise(target)
        data = image_data.load(target)
        by_user.split(data, (len(data.y_train) + len(data.y_test)) // ROWS_PER_USER, np.random.default_rng(0))

    return cost(work)


def print_share_of_checks(rows: int) -> None:
    """Print how much CPU time the summary, which looks for leaks and duplicates, adds to reading each source."""
    import_module("outagefl.data.datasets.own_data")
    with TemporaryDirectory() as scratch:
        folder = Path(scratch)
        write(folder, rows)
        for name, options in OPTIONS.items():
            shares = []
            for _ in range(TURNS):
                start = time.process_time()
                image_data.create(
                    {"dataset": {"kind": "own_data", **options}}, {"source": folder / name}, folder / "made"
                )
                read = time.process_time()
                summarise(folder / "made")
                shares.append((time.process_time() - read) / (read - start))
            print(f"{name}, {rows:,} rows: the checks add {np.median(shares):.0%} to reading")


def main() -> int:
    """Print the table and return the exit status."""
    parser = argparse.ArgumentParser(description=__doc__)
    parser.add_argument("--rows", type=int, default=50_000, help="in the smaller input; default: %(default)s")
    rows = parser.parse_args().rows
    status = compare(write, measure, list(OPTIONS), rows)
    for count in (rows, 10 * rows):
        print_share_of_checks(count)
    return status


if __name__ == "__main__":
    sys.exit(main())
