"""What a user may say about a table of devices. ``study.spec.Trace`` explains each option."""

from collections.abc import Mapping, Sequence
from dataclasses import dataclass

Value = str | int | bool  # YAML makes a number of 1 and a truth value of on


@dataclass(frozen=True)
class Options:
    """``columns``: role → the name of its column, for those that were given."""

    slot_minutes: float
    days: float | None
    columns: Mapping[str, str]
    layout: str | None
    ignore_columns: Sequence[str]
    online: Sequence[Value]
    offline: Sequence[Value]
    intervals: str | None
    longest_gap_minutes: float | None
    unit: str | None
    duration_unit: str | None
    decimal: str | None
    date_format: str | None
    time_zone: str | None
    start: str | None
    crop: bool
    rows: str | None = None
    empty_cells: str | None = None
