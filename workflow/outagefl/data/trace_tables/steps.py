"""The steps in time between the rows of a device, and the empty cells that a join on time leaves between samples."""

import numpy as np
import pandas as pd

from outagefl.data.tables.grid import Indices, Mask
from outagefl.data.tables.table import Table
from outagefl.data.trace import Seconds
from outagefl.data.trace_tables.options import Options
from outagefl.errors import DataError

SKIPPED_CELLS = "empty cells between samples"  # a key of Trace.counts


def is_steady(steps: Seconds, *, tolerance: float = 0.1, share: float = 0.9) -> bool:
    """Return whether more than a ``share`` of the steps are within a relative ``tolerance`` of their median."""
    return not len(steps) or bool(np.isclose(steps, np.median(steps), rtol=tolerance).mean() > share)


def paces(steps: Seconds, device: Indices) -> Seconds:
    """Return each step relative to its device's median, if devices have enough steps to have a pace of their own."""
    if len(steps) < 5 * len(np.unique(device)):
        return steps
    return np.asarray(steps / pd.Series(steps).groupby(device).transform("median"))


def skips_empty_cells(table: Table, options: Options, device: Indices, start: Seconds, is_empty: Mask) -> bool:
    """Return whether a sample holds across the empty cells after it. Otherwise they are unknown states.

    A join on time leaves a cell empty wherever only other devices were sampled. The samples around such a cell
    are then no further apart than is usual for their device, whereas a missing sample doubles the step.

    Args:
        table: The table, which gets a note.
        options: ``empty_cells`` decides. Without it, ``longest_gap_minutes`` says how long a joined sample holds.
        device: The device of each cell. Cells are sorted by device, then by time.
        start: The time of each cell.
        is_empty: Which cells are empty.

    Raises:
        DataError: The table seems to be joined, and no option says how to read it.
    """
    if options.empty_cells == "unknown" or not is_empty.any():
        return False
    if not options.empty_cells:
        sampled = np.flatnonzero(~is_empty)
        owner = device[sampled]
        follows = owner[1:] == owner[:-1]
        steps = pd.Series(np.diff(start[sampled])[follows])
        is_usual = steps <= 1.5 * steps.groupby(owner[1:][follows]).transform("median")
        if np.count_nonzero(is_usual & (np.diff(sampled)[follows] > 1)) < 2:
            table.notes.append(f"empty cells, which are unknown states (trace.empty_cells): {is_empty.sum():,}")
            return False
        if not options.longest_gap_minutes:
            raise DataError(
                f"{table.source}: a device's samples have empty cells between them, as after a join on time. If a "
                "state holds until the device's next one, set trace.empty_cells: skip. If the state is unknown there, "
                "set trace.empty_cells: unknown"
            )
    table.counts[SKIPPED_CELLS] = int(is_empty.sum())
    table.notes.append(f"empty cells across which a state holds (trace.empty_cells): {is_empty.sum():,}")
    return True
