"""Finds out whether an earlier release made another trace of a table than today's reader does."""

import csv
import zlib
from collections.abc import Iterator, Mapping
from pathlib import Path
from typing import Any
from zipfile import is_zipfile

import numpy as np

from outagefl import components
from outagefl.data import storage
from outagefl.data.tables.table import VALUES_ON_TOP
from outagefl.data.trace import DAY, States, by_device, number, require_room, rows, whole_slots
from outagefl.data.trace_tables.devices import LOOK_ALIKES
from outagefl.data.trace_tables.intervals import DURATIONS_OF_SAMPLES
from outagefl.data.trace_tables.logs import OVERLAPS, REPEATED_CHANGES
from outagefl.data.trace_tables.steps import SKIPPED_CELLS
from outagefl.data.traces import custom
from outagefl.errors import DataError, OutageflError, faults_named

REFUSED = (OutageflError, OSError, EOFError, ValueError, TypeError, csv.Error, zlib.error)
# A peculiarity that today's reader counts, and the option that reads it as fff6f82 did. A later entry wins.
OLD_READINGS = {
    SKIPPED_CELLS: {"empty_cells": "unknown"},
    OVERLAPS: {"rows": "changes"},
    REPEATED_CHANGES: {"rows": "samples"},
}


def misread(settings: Mapping[str, Any], source: Path) -> bool:
    """Return whether an earlier release misread a table.

    Args:
        settings: The trace's kind and options. With ``release: fff6f82`` or ``9b3bc0dc`` the question is about that
            release, and otherwise about 93484b3 and a1b42fe, for which the answer is False if they refused the table.
        source: The table's file.
    """
    stated = {key: value for key, value in settings.items() if key != "release"}
    questions = {"9b3bc0dc": _is_refused, "fff6f82": _guessed_wrongly}
    if question := questions.get(settings.get("release", "")):
        return question(stated, source)
    if settings["kind"] != "custom" or settings.keys() != {"kind", "slot_minutes", "days"}:
        return False
    slot_minutes = settings["slot_minutes"]
    days = settings["days"]
    try:
        if not next(_intervals(source, days), None):
            return False
        with faults_named(source):
            trace = custom.read(source, slot_minutes=slot_minutes, days=days)
    except REFUSED:
        trace = None
    if trace and not trace.notes and not trace.warnings:  # nothing was converted
        return False
    try:
        before = as_released(source, slot_minutes, days)
    except REFUSED:
        return False
    return trace is None or not np.array_equal(before, trace.state)


def _is_refused(settings: Mapping[str, Any], source: Path) -> bool:
    """Return whether today's reader refuses a table, so that no stored trace may hide its question.

    9b3bc0dc read logs of links as logs of devices, and guessed the sense of a column of states. Every table that is
    read today has the states that it had then.
    """
    if settings["kind"] != "custom":
        return False
    read, options = components.load("trace", settings)
    try:
        with faults_named(source):
            read(source, **options)
    except DataError:
        return True
    except REFUSED:  # a mistake in the options, which 9b3bc0dc refused as well
        return False
    return False


def _guessed_wrongly(settings: Mapping[str, Any], source: Path) -> bool:
    """Return whether fff6f82 guessed what today's reader reads otherwise or asks about.

    The reader counts each peculiarity that fff6f82 overlooked. Where an option gives the old reading, the two matrices
    are compared. A table that is refused today needs a new key, too, or its stored trace would hide the question.
    """
    if settings["kind"] != "custom" or settings.keys() & {"rows", "empty_cells"}:  # fff6f82 lacked these options
        return False
    read, options = components.load("trace", settings)
    try:
        with faults_named(source):
            trace = read(source, **options)
            if trace.counts.keys() & {VALUES_ON_TOP, LOOK_ALIKES}:
                return True
            old: dict[str, str] = {}
            for peculiarity, option in OLD_READINGS.items():
                old |= option if peculiarity in trace.counts else {}
            if DURATIONS_OF_SAMPLES in trace.counts:
                old = {"layout": "intervals"}
            return bool(old) and not np.array_equal(read(source, **options | old).state, trace.state)
    except DataError:
        return True
    except REFUSED:  # a mistake in the options, which fff6f82 refused as well
        return False


def as_released(source: Path, slot_minutes: float, days: float) -> States:
    """The states that those releases read."""
    at = whole_slots(slot_minutes, days)
    intervals = by_device(_intervals(source, days))
    require_room(len(at), len(intervals), slot_minutes, days)
    state = np.empty((len(at), len(intervals)), dtype=np.int8)
    for column, device in enumerate(sorted(intervals)):
        starts, ends = np.sort(intervals[device], axis=0).T
        state[:, column] = np.searchsorted(starts, at, side="right") > np.searchsorted(ends, at, side="right")
    return state


def _intervals(source: Path, days: float) -> Iterator[tuple[str, float, float]]:
    for where, row in _entries(source) if is_zipfile(source) else rows(source, custom.COLUMNS):
        start, end = (number(where, column, row[column]) for column in ("start", "end"))
        if not 0 <= start <= end <= days * DAY:
            raise DataError(f"{where}: outside the trace")
        yield row["device"], start, end


def _entries(source: Path) -> Iterator[tuple[str, dict[str, str]]]:
    for values in zip(*storage.read(source, *custom.COLUMNS), strict=True):
        yield str(source), dict(zip(custom.COLUMNS, (str(value.item()).strip() for value in values), strict=True))
