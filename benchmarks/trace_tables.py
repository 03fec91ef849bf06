"""Time and memory of preparing and summarising a table of devices, at one and at ten times the rows.

Every measurement is a process of its own. Ratios count from after its imports; the last column is the whole process.
Exit status 1: time or memory grew faster than the input.
"""

import argparse
import csv
import sys
from importlib import import_module
from pathlib import Path

import numpy as np
import pandas as pd

from growth import Cost, compare, cost

sys.path.insert(0, str(Path(__file__).parents[1] / "workflow"))
from outagefl.data import trace
from outagefl.data.trace_summary import summarise

SETTINGS = {"kind": "custom", "slot_minutes": 30, "days": 7}
FORMS = ("seconds", "many devices", "quoted", "gzip", "Parquet", "ISO dates", "American dates", "event log", "matrix")
AS_RELEASED = "seconds, by the reader of release 0.1.1"


def write(folder: Path, rows: int) -> None:
    """A week with 100 intervals a device, or with 2 for many devices. The matrix has three cells for a row."""
    draw = np.random.default_rng(0)
    start = draw.integers(0, 7 * trace.DAY - 7200, rows)
    table = pd.DataFrame(
        {"device": np.arange(rows) // 100, "start": start, "end": start + draw.integers(1, 7200, rows)}
    )
    table["device"] = "d" + table["device"].astype(str)
    table.to_csv(folder / "seconds", index=False)
    (folder / AS_RELEASED).symlink_to("seconds")
    table.assign(device=np.arange(rows) // 2).to_csv(folder / "many devices", index=False)
    table.to_csv(folder / "gzip", index=False, compression={"method": "gzip", "compresslevel": 1})
    table.to_csv(folder / "quoted", index=False, quoting=csv.QUOTE_ALL)
    table.to_parquet(folder / "Parquet")
    every_second = pd.date_range("2024-03-13", periods=7 * trace.DAY, freq="s")
    for name, form in {"ISO dates": "%Y-%m-%dT%H:%M:%S+01:00", "American dates": "%m/%d/%Y %I:%M:%S %p"}.items():
        text = every_second.strftime(form)
        dates = {column: text[table[column].to_numpy()] for column in ("start", "end")}
        table.assign(**dates).to_csv(folder / name, index=False)
    table[: rows // 2].melt("device", var_name="event", value_name="time").to_csv(folder / "event log", index=False)
    matrix = pd.DataFrame(draw.integers(0, 2, (300, rows // 100)))
    matrix.add_prefix("d").to_csv(folder / "matrix", index_label="round")


def measure(source: Path) -> Cost:
    """Prepare and summarise a source."""
    earlier = import_module("outagefl.compat.misread_traces")  # which imports today's reader, too
    if source.name == AS_RELEASED:
        return cost(lambda: earlier.as_released(source, SETTINGS["slot_minutes"], SETTINGS["days"]))
    target = source.with_name("prepared.npz")

    def work() -> None:
        trace.create({"trace": SETTINGS}, {"source": source}, target)
        summarise(trace.load(target))

    return cost(work)


def main() -> int:
    """Print the table and return the exit status."""
    parser = argparse.ArgumentParser(description=__doc__)
    parser.add_argument("--rows", type=int, default=100_000, help="in the smaller input; default: %(default)s")
    return compare(write, measure, (*FORMS, AS_RELEASED), parser.parse_args().rows)


if __name__ == "__main__":
    sys.exit(main())
