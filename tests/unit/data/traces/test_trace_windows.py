"""The window of each device, and the readers that the SFG paper's traces need."""

import json

import numpy as np
import pytest

from outagefl.data.trace import read_checked
from outagefl.data.trace_windows import cut_windows
from outagefl.errors import InputError
from outagefl.study.slots import with_slots
from outagefl.study.spec import DeviceWindow


def cut(*logs, start="2020-01-01T00:00", **window):
    """Cut logs of four slots a day, in which ? is unknown."""
    state = np.array([["?01".index(each) - 1 for each in log.replace(" ", "")] for log in logs], np.int8).T
    windows, _ = cut_windows(state, 360, start, DeviceWindow(**{"hours": 24} | window))
    return ["".join("?01"[each + 1] for each in device) for device in windows.T]


def test_each_device_begins_at_its_own_first_midnight_and_short_logs_are_left_out():
    assert cut("1000 1111 1111", "??11 0100 1111", "???? ?111 111?", "???? ???? ????") == ["1000", "0100"]


@pytest.mark.parametrize(("start", "window"), [("2020-01-01T18:00", "1000"), ("12:00", "0001"), (None, "0100")])
def test_midnight_follows_from_the_start_of_the_trace(start, window):
    assert cut("0100 0111", start=start) == [window]


def test_a_slot_is_online_if_half_of_it_is():
    assert cut("0011 1000 ???1 ??11 ??00", hours=120, slot_minutes=1440) == ["10?10"]


def test_later_midnights_are_tried_only_on_request():
    logs = "0001 11?? 011? 1111", "1100 0000 0000 0000"
    assert cut(*logs, min_online=0.5) == ["1100"]
    assert cut(*logs, min_online=0.5, begins="any_midnight") == ["11??", "1100"]
    assert cut(*logs, min_online=0.5, min_coverage=0.75, begins="any_midnight") == ["011?", "1100"]


@pytest.mark.parametrize(
    ("window", "message"),
    [
        ({"hours": 72}, "hours: 72; expected at most the 48 hours"),
        ({"hours": 25}, "hours: 25; expected a whole number of slots of 360 minutes"),
        ({"slot_minutes": 10}, "slot_minutes: 10; expected a whole number of slots of 360"),
        ({"min_online": 0.9}, "0 of 1 devices .* min_online: 0.9"),
    ],
)
def test_a_window_that_does_not_fit_is_refused(window, message):
    with pytest.raises(InputError, match=message):
        cut("0101 0101", **window)


def test_a_fleet_takes_its_slots_from_the_window():
    trace = {"kind": "custom", "slot_minutes": 1, "days": 9, "device_window": {"hours": 50, "slot_minutes": 10}}
    spec = with_slots({"devices": {"kind": "table"}, "availability": {"trace": trace}})
    assert (spec["slots"], spec["slot_minutes"]) == (300, 10)


@pytest.mark.parametrize(("needs_charging", "online"), [(True, [0, 1, 1, 0, 0, 0]), (False, [1, 1, 1, 0, 0, 0])])
def test_both_regimes_of_flash(tmp_path, needs_charging, online):
    events = [("29 20:00", state) for state in ("screen_off", "wifi", "battery_charged_off")]
    events += [("30 00:15", "battery_charged_on"), ("30 00:34", "4G"), ("30 02:00", "screen_on")]
    file = tmp_path / "state_traces.json"
    file.write_text(json.dumps({"0": {"messages": "".join(f"2020-01-{at}:00 \t{state}\n" for at, state in events)}}))
    settings = {"kind": "flash_events", "slot_minutes": 1, "idle": "screen_off", "start": "2020-01-28", "days": 3}
    settings |= {"clock_tolerance_seconds": 0, "needs_charging": needs_charging}
    trace = read_checked(file, settings | {"device_window": {"hours": 1, "slot_minutes": 10}})
    assert trace.state.T.tolist() == [online]
    assert (trace.slot_minutes, trace.start) == (10, "00:00")
