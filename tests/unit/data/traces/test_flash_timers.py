"""FLHetBench's intervals of FLASH, which stand in for the strict regime of the SFG paper."""

import json

import pandas as pd
import pytest

from outagefl.data.trace import DAY, OFFLINE, ONLINE, UNKNOWN
from outagefl.errors import DataError
from outagefl.packaged import CONFIG
from tests.unit.data.traces.test_trace_formats import read, runs_of, write_text

HOUR = 3600
UNUSABLE = {"isSuccess": False, "trace_start": None, "trace_end": None, "ready_time": []}


def phone(start, end, *ready):
    """An entry whose times are given in hours from 2020-01-29."""
    (start, end), *ready = ([27 * DAY + HOUR * hour for hour in pair] for pair in [(start, end), *ready])
    return {"isSuccess": True, "trace_start": start, "trace_end": end, "ready_time": ready}


def read_phones(folder, *phones, **options):
    file = write_text(folder / "cached_timers.json", json.dumps(dict(enumerate(phones))))
    return read("flash_timers", file, slot_minutes=60, **options)


def test_a_phone_is_online_in_its_intervals_and_unknown_outside_its_log(tmp_path):
    trace = read_phones(tmp_path, phone(1.5, 8, (3, 5), (6, 6)), UNUSABLE, phone(4, 9.5))
    assert trace.start == "2020-01-29T00:00"
    assert list(map(runs_of, trace.state.T)) == [
        [(UNKNOWN, 2), (OFFLINE, 1), (ONLINE, 2), (OFFLINE, 3), (UNKNOWN, 2)],
        [(UNKNOWN, 4), (OFFLINE, 6)],
    ]
    assert any("marks as unusable" in note for note in trace.notes)


def test_a_window_begins_at_the_phones_own_first_midnight(tmp_path):
    trace = read_phones(tmp_path, phone(5, 53, (24, 25)), phone(29, 77, (49, 51)), device_window={"hours": 3})
    assert trace.state.T.tolist() == [[1, 0, 0], [0, 1, 1]]


@pytest.mark.parametrize(
    ("entry", "message"),
    [
        (UNUSABLE, "none of its 1 devices has isSuccess: true"),
        (phone(0, 9) | {"trace_end": None}, "device 0: trace_end: None; expected seconds"),
        (phone(0, 9) | {"ready_time": [[5]]}, r"device 0: ready_time\.0\.1: missing"),
        (phone(0, 9) | {"ready_time": [[7, 5]]}, "device 0: an interval from 7 to 5 s"),
        ({"guid": "0", "messages": ""}, "not as expected.*isSuccess"),
    ],
)
def test_a_faulty_entry_is_named(tmp_path, entry, message):
    with pytest.raises(DataError, match=rf"cached_timers\.json: .*{message}"):
        read_phones(tmp_path, entry)


def test_the_stand_in_is_compared_with_the_published_cell_of_flash_strict():
    stand_in, paper = (
        pd.read_csv(CONFIG / "published" / name, dtype=str, keep_default_na=False)
        for name in ("sfg_flash_stand_in.csv", "sfg.csv")
    )
    in_both = stand_in.replace("flash_timers", "flash_events").merge(paper)
    assert list(in_both["method"]) == ["dfedavg", "aoi_ipw", "sfg_cut"]
    assert set(in_both["availability.trace.needs_charging"]) == {"None"}
