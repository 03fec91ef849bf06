"""Tables with several plausible readings: the reader asks once, and following its advice gives the right states."""

import re
import uuid
from argparse import Namespace

import pytest

from outagefl.commands.common.file_options import trace_options
from outagefl.compat.misread_traces import misread
from outagefl.errors import DataError
from outagefl.execution.replayed_trace import read_trace

HOURS = 8
SETTINGS = {"kind": "custom", "slot_minutes": 60, "days": HOURS / 24}
STATES = {"a": "11001111", "b": "11110011"}
RIGHT = list(STATES.values())


class File:
    """A table that is read with options as they are typed after ``--trace-option``."""

    def __init__(self, path):
        self.path = path

    def holds(self, *rows, separator=","):
        lines = [row if isinstance(row, str) else ",".join(map(str, row)) for row in rows]
        self.path.write_text("\n".join(lines).replace(",", separator) + "\n", encoding="utf-8")

    def settings(self, *options):
        return SETTINGS | trace_options(Namespace(trace=self.path, trace_option=options))

    def read(self, *options):
        return read_trace(self.path, self.settings(*options))[1]

    def states(self, *options):
        return ["".join("01?"[state] for state in device) for device in self.read(*options).state.T]

    def question(self, *options):
        with pytest.raises(DataError) as refused:
            self.read(*options)
        assert self.has_new_key(*options)
        return str(refused.value)

    def has_new_key(self, *options):
        return misread(self.settings(*options) | {"release": "fff6f82"}, self.path)


@pytest.fixture
def file(tmp_path):
    return File(tmp_path / "mine.csv")


def advice(message, *keys):
    """The first value that a message gives for each of some options."""
    return [f"{key}=" + re.search(rf"trace.{key}: ([\w,]*\w)", message)[1] for key in keys]


def samples():
    return [(name, hour, int(states[hour])) for hour in range(HOURS) for name, states in STATES.items()]


CHANGES = [("a", 0, 1), ("b", 0, 1), ("a", 2, 0), ("a", 4, 1), ("b", 4, 0), ("b", 6, 1)]
SESSIONS = [("a", 0, 2), ("b", 0, 4), ("a", 4, 8), ("b", 6, 8)]
TIMES = {
    "seconds": lambda hour: 3600 * hour,
    "ISO": lambda hour: f"2024-03-01 {hour:02}:00",
    "month first": lambda hour: f"Mar 1 2024 {hour:02}:00",
    "weekday first": lambda hour: f"Fri 01 Mar 2024 {hour:02}:00:00",
}


@pytest.mark.parametrize("time", TIMES.values(), ids=TIMES)
@pytest.mark.parametrize(("names", "separator"), [("ab", ","), (["laptop", "phone"], ";"), ("12", "\t")])
def test_a_first_row_of_values_is_read_when_columns_are_given_by_place(file, time, names, separator):
    name = dict(zip("ab", names, strict=True))
    file.holds(*[(time(hour), ["remove", "add"][up], name[each]) for each, hour, up in CHANGES], separator=separator)
    options = [
        "time_column=column 1",
        "state_column=column 2",
        "device_column=column 3",
        "online=add",
        "offline=remove",
    ]
    assert file.states(*options) == RIGHT
    assert file.has_new_key(*options)
    assert "header" in file.question()


def test_a_first_row_with_an_empty_cell_is_no_title(file):
    file.holds("b,21600,", "a,0,7200", "b,0,14400", "a,14400,28800")
    assert file.states("device_column=column 1", "start_column=column 2", "end_column=column 3") == RIGHT


@pytest.mark.parametrize("header", ["Gerät,Von,Bis", "0,1,2"])
def test_a_header_stays_one_when_columns_are_given_by_place(file, header):
    file.holds(header, *[(name, 3600 * start, 3600 * end) for name, start, end in SESSIONS])
    options = ["device_column=column 1", "start_column=column 2", "end_column=column 3"]
    assert file.states(*options) == RIGHT
    assert not file.has_new_key(*options)


@pytest.mark.parametrize(
    ("rows", "options"),
    [
        (["Mar 1 2024 00:00,1,0", "Mar 1 2024 01:00,1,1", "Mar 1 2024 02:00,0,1"], ["layout=times_by_devices"]),
        (["Mar 1 2024 00:00,1,0", "Mar 1 2024 01:00,1,1", "Mar 1 2024 02:00,0,1"], []),
        (["on,off", "on,on", "off,on"], []),
        (["a,1,0", "b,0,1", "c,1,1"], []),
        (["a,up,down,up", "b,down,up,up"], []),
        (["0,a,on", "7200,a,off"], ["time_column=1", "device_column=2", "state_column=3"]),
    ],
)
def test_other_tables_without_a_header_are_asked_for_one(file, rows, options):
    file.holds(*rows)
    assert "header above it" in file.question(*options)


ROW_IDS = {
    "from 1": ("id", lambda row: row + 1),
    "from 0": ("ID", lambda row: row),
    "with gaps": ("id", lambda row: 1000 + row**2),
    "UUID": ("uuid", lambda row: uuid.UUID(int=row * 7919**9)),
    "timestamp": ("id", lambda row: 1709251200123 + row),
    "per device": ("id", lambda row: row // 2),
    "name": ("name", lambda row: f"check-{row}"),
}


@pytest.mark.parametrize(("name", "row_id"), ROW_IDS.values(), ids=ROW_IDS)
@pytest.mark.parametrize("device", ["monitor_id", "target", "server"])
def test_an_id_of_rows_is_no_device(file, name, row_id, device):
    rows = [(row_id(row), 3600 * hour, up, each) for row, (each, hour, up) in enumerate(samples())]
    file.holds((name, "time", "status", device), *rows)
    assert file.states(*advice(file.question(), "device_column")) == RIGHT


def test_an_id_of_sessions_is_no_device(file):
    rows = [(row, "ab".index(name), 3600 * start, 3600 * end) for row, (name, start, end) in enumerate(SESSIONS)]
    file.holds("id,monitor,start,end", *rows)
    message = file.question()
    assert file.states(*advice(message, "device_column")) == RIGHT
    assert "trace.device_column: id" in message
    assert len(file.states("device_column=id")) == 4


@pytest.mark.parametrize(
    "rows",
    [
        ["id,time,status", "1,0,up", "2,3600,down", "3,7200,up"],
        ["id,start,end", "1,0,3600", "2,7200,9000", "3,10800,14400"],
        ["id,monitor_id,time,status", "1,7,0,down", "1,7,3600,up", "2,7,7200,down", "2,7,9000,up"],
    ],
)
def test_numbered_rows_of_one_device_are_not_several_devices(file, rows):
    file.holds(*rows)
    assert "may identify rows" in file.question()


def test_a_row_number_in_a_matrix_is_no_device(file):
    rows = [(hour + 1, STATES["a"][hour], STATES["b"][hour]) for hour in range(HOURS)]
    file.holds("id,d1,d2", *rows)
    assert file.states(*advice(file.question(), "layout", "unit")) == RIGHT
    file.holds("id,a,b,time", *[(*row, 3600 * hour) for hour, row in enumerate(rows)])
    assert "trace.ignore_columns" in file.question()
    assert file.states("ignore_columns=id") == RIGHT


def test_a_monitor_with_row_numbers_and_times_since_the_last_beat_needs_one_option(file):
    rows = [
        (row, each, up, 3600 * hour, 20 + row % 3, 3600 * bool(hour)) for row, (each, hour, up) in enumerate(samples())
    ]
    file.holds("id,monitor_id,status,time,ping,duration", *rows)
    options = advice(file.question(), "device_column", "layout")
    assert file.states(*options) == file.states(options[0]) == RIGHT
    assert file.has_new_key(options[0])


@pytest.mark.parametrize(("name", "length"), [("duration", lambda hour: 0.2), ("uptime", lambda hour: 3600 * hour)])
def test_a_duration_beside_samples_does_not_make_intervals(file, name, length):
    file.holds(f"device,time,status,{name}", *[(each, 3600 * hour, up, length(hour)) for each, hour, up in samples()])
    assert file.states(*advice(file.question(), "layout")) == RIGHT


def test_monitors_may_each_have_their_own_pace(file):
    beats = [("a", 3600, hour) for hour in range(HOURS)] + [("b", 1800, half / 2) for half in range(2 * HOURS)]
    rows = [(name, 3600 * hour, STATES[name][int(hour)], pace * bool(hour)) for name, pace, hour in beats]
    file.holds("device,time,status,duration", *rows)
    assert file.states() == RIGHT


FAULTS = [("a", 2, 0), ("a", 4, 1), ("b", 4, 0), ("b", 6, 1)]
OVERLAPPING = [("a", 2, 0), ("a", 2.25, 0), ("a", 3, 1), ("a", 4, 1), ("b", 4, 0), ("b", 6, 1)]
WORDS = [("fault_start", "fault_end"), ("broke", "repaired"), ("ALARM", "CLEAR"), ("down", "up"), ("0", "1")]


def log(file, events, words):
    file.holds("node,time (h),event", *[(name, hour, words[up]) for name, hour, up in events])
    return [f"offline={words[0]}", f"online={words[1]}"]


@pytest.mark.parametrize("words", WORDS, ids=str)
@pytest.mark.parametrize("events", [FAULTS, OVERLAPPING], ids=["apart", "overlapping"])
def test_a_log_of_faults_asks_whether_devices_were_online_before(file, events, words):
    listed = log(file, events, words)
    assert "trace.intervals: offline" in file.question()
    assert file.states(*listed, *advice(file.question(*listed), "intervals")) == RIGHT
    assert file.has_new_key(*listed, "intervals=offline") == (events is OVERLAPPING)


def test_the_advice_on_a_log_of_faults_says_what_its_numbers_mean(file):
    log(file, FAULTS, "01")
    assert file.states(*advice(file.question(), "intervals", "online", "offline")) == RIGHT
    assert file.states("intervals=online") == ["??001111", "????0011"]


def test_a_device_that_first_goes_offline_among_others_is_warned_of(file):
    log(file, [("a", 0, 1), *FAULTS], ("down", "up"))
    assert file.states(*advice("".join(file.read().warnings), "intervals")) == RIGHT
    assert not file.has_new_key()


def test_a_log_of_faults_is_recognised_if_one_began_before_it(file):
    listed = log(file, [*FAULTS, ("c", 1, 1)], WORDS[0])
    assert file.states(*listed, *advice(file.question(*listed), "intervals")) == [*RIGHT, "01111111"]


def test_columns_that_bound_faults_are_no_times_online(file):
    file.holds("node,fault_start,fault_end", "a,7200,14400", "b,14400,21600")
    options = advice(file.question(), "start_column", "end_column", "intervals")
    assert file.states(*options) == RIGHT
    assert "rows are outages" in file.question(*options[:2])


def test_sessions_that_overlap_last_until_the_last_logout(file):
    log(file, [("a", 0, 1), ("a", 1, 1), ("a", 2, 0), ("a", 3, 0), ("a", 6, 1), ("a", 7, 0)], ("logout", "login"))
    assert file.states() == ["11100010"]
    assert file.states("rows=changes") == ["11000010"]


def test_a_repeated_start_with_one_end_is_warned_of(file):
    listed = log(file, [("a", 2, 0), ("a", 3, 0), *FAULTS[1:]], WORDS[0])
    assert file.states(*listed, "intervals=offline") == RIGHT
    assert "two starts in a row, first in line 3" in "".join(file.read(*listed, "intervals=offline").warnings)
    assert not file.has_new_key(*listed, "intervals=offline")


@pytest.mark.parametrize("words", WORDS[:2], ids=str)
def test_faults_that_overlap_without_pairing_up_are_asked_about(file, words):
    options = [*log(file, [*OVERLAPPING, ("a", 7, 0)], words), "intervals=offline"]
    assert "trace.rows: overlapping" in file.question(*options)
    assert file.states(*options, "rows=overlapping") == ["11001110", RIGHT[1]]


def test_a_log_of_changes_with_repeated_rows_is_no_series_of_samples(file):
    events = [("a", 0, 1), ("a", 0.1, 1), ("a", 1.5, 1), ("a", 2, 0), ("a", 3.9, 1), ("a", 3.95, 1)]
    log(file, events, ("down", "up"))
    assert file.states(*advice(file.question(), "rows")) == RIGHT[:1]
    assert file.states("rows=samples")[0].endswith("000")


def joined(file, offsets, empty=""):
    """Write samples that each device takes at its own ``offsets`` within an hour, joined on time."""
    rows = [
        (3600 * hour + offset, *(up if other == name else empty for other in STATES))
        for name, hour, up in samples()
        for offset in offsets[name]
    ]
    file.holds("time,a,b", *sorted(rows))


@pytest.mark.parametrize("empty", ["", "NaN"])
@pytest.mark.parametrize("offsets", [{"a": [0], "b": [5]}, {"a": [0], "b": [1800]}, {"a": [0, 600, 900], "b": [77]}])
def test_samples_that_were_joined_on_time_hold_until_the_next_of_their_device(file, offsets, empty):
    joined(file, offsets, empty)
    expected = [RIGHT[0], "?" + RIGHT[1][:-1]]
    assert file.states(*advice(file.question(), "empty_cells")) == file.states("longest_gap_minutes=60") == expected
    assert file.has_new_key("longest_gap_minutes=60")
    assert file.states("empty_cells=unknown")[1] == "?" * HOURS


def test_samples_of_which_only_a_few_were_taken_apart_are_joined_too(file):
    rows = [(3600 * hour, STATES["a"][hour], STATES["b"][hour]) for hour in range(HOURS) if hour != 3]
    file.holds("time,a,b", *rows, "10795,0,", "10798,,1", "10799,,")
    assert file.states(*advice(file.question(), "empty_cells")) == RIGHT


def test_a_last_sample_that_is_seconds_late_adds_no_day(file):
    file.holds("time,a,b", *[row for hour in range(24) for row in (f"{3600 * hour},0,", f"{3600 * hour + 5},,1")])
    assert read_trace(file.path, {"longest_gap_minutes": 60})[0]["days"] == 1


def test_a_day_that_only_the_last_sample_of_a_log_reaches_is_warned_of(file):
    file.holds("device,time,up", *[("a", 3600 * hour + 5 * bool(hour), 1) for hour in range(24)])
    assert advice("".join(read_trace(file.path, {})[1].warnings), "days") == ["days=1"]


def test_a_matrix_may_list_only_changes(file):
    file.holds("hour,a,b", "0,1,1", "2,0,", "4,1,0", "6,,1")
    assert file.states("empty_cells=skip") == RIGHT
    file.holds("hour,a,b", "0,1,1", "2,0,1", "4,1,0", "6,1,1", "6.5,1,1")
    assert file.states("rows=changes") == RIGHT


def test_a_log_may_have_the_empty_states_of_a_join(file):
    rows = [row for name, hour, up in samples() for row in ((name, 3600 * hour, up), (name, 3600 * hour - 5, ""))]
    file.holds("device,time,state", *[row for row in rows if row[1] >= 0])
    assert file.states(*advice(file.question(), "empty_cells")) == RIGHT


@pytest.mark.parametrize(
    "names",
    [
        ("Kim's phone", "Kim’s phone"),
        ("Kim´s", "Kim`s"),
        ('6" tablet', "6” tablet"),
        ("A-1", "A–1"),
        ("A‑1", "A−1"),
        ("PC1", "\u0420\u04211"),
        ("A1", "\u202aA1\u202c"),
        ("A ❤", "A ❤\ufe0f"),
    ],
    ids=ascii,
)
def test_names_that_look_alike_are_one_device(file, names):
    file.holds("device,start,end", (names[0], 0, 7200), (names[1], 14400, 28800))
    assert file.states() == RIGHT[:1]
    assert file.has_new_key()


@pytest.mark.parametrize(("start", "end"), [("event_start_time", "event_end_time"), ("job_begin", "job_stop")])
def test_unknown_names_of_starts_and_ends_are_offered_with_their_options(file, start, end):
    rows = [(row, name, 1, 3600 * first, 3600 * last) for row, (name, first, last) in enumerate(SESSIONS)]
    file.holds(f"event_id,node_id,event_type,{start},{end}", *rows, separator="\t")
    assert file.states(*advice(file.question(), "start_column", "end_column")) == RIGHT


@pytest.mark.parametrize(
    "rows",
    [
        ["a 2 0 7200 14400 28800", "b 1 7200 28800"],
        ["b 1 7200 28800", "a 2 0 7200 14400 28800"],
        ["1,0,7200,14400,28800", "2,0,14400,21600,28800"],
        ["device,start,end", "a,0,7200,14400,28800", "b,0,14400"],
        ["device,start1,end1,start2,end2", "a,0,7200,14400,28800", "b,0,14400,,"],
        ["device,start,end,start.1,end.1", "a,0,7200,14400,28800"],
        ["a\t2\t0\t7200\t14400\t28800", "b\t1\t7200\t28800", "c\t0"],
        ["a,08:00,09:00,10:00,11:00", "b,08:00,12:00"],
    ],
)
def test_a_row_with_several_sessions_is_told_to_give_each_its_own(file, rows):
    file.holds(*rows)
    assert "each session needs a row" in file.question()


@pytest.mark.parametrize(
    ("name", "words"),
    [
        ("status", ("FAIL", "OK")),
        ("state", ("kaputt", "gut")),
        ("status_code", ("503", "200")),
        ("link", ("down", "up")),
    ],
)
@pytest.mark.parametrize("header", ["device,start,end", "device,time,end_of_check"])
def test_rows_with_unknown_state_words_do_not_count_as_online(file, name, words, header):
    rows = [(each, 3600 * hour, 3600 * (hour + 1), words[up]) for each, hour, up in samples()]
    file.holds(f"{header},{name}", *rows)
    gap = ["longest_gap_minutes=60"] * ("time" in header)
    message = file.question(*gap)
    assert all(repr(word) in message for word in words)
    column = advice(message, "state_column") if "state_column" in message else []
    assert file.states(*gap, *column, f"offline={words[0]}", f"online={words[1]}") == RIGHT
    assert file.states(*gap, f"ignore_columns={name}") == ["1" * HOURS] * 2


@pytest.mark.parametrize(
    "rows",
    [
        ["id,start,end,model", "a,0,7200,x", "b,0,9000,x", "a,9000,14400,x"],
        ["id,start,end", "1,0,7200", "2,0,9000", "3,3600,9000"],
        ["device,start,end,model", "1,0,7200,x", "2,0,9000,x", "3,0,9000,y"],
        ["id,name,time,state", "1,x,0,on", "1,x,3600,off", "2,y,0,on", "2,y,7200,off"],
        ["device,start,end,status", "a,0,7200,OK", "b,0,9000,OK"],
        ["device,time,duration,state", "a,0,3600,up", "a,3600,7200,down", "a,10800,3600,up"],
        ["device,time,duration", "a,0,600", "a,3600,900", "a,7200,300", "a,10800,60"],
        ["device,time,state", *[(name, 3600 * hour, up) for name, hour, up in samples()]],
        ["hour,a,b", "0,1,1", "1,,1", "2,0,1", "3,1,", "4,1,0", "5,1,1"],
        ["hour,a,b", "0,1,", "1,,1", "2,1,", "3,,1", "4,1,"],
        ["time,0,1", "0,1,0", "3600,1,1"],
        ["device,start,end", "Kim’s,0,7200", "Lee’s,0,9000"],
    ],
)
def test_a_table_that_was_read_rightly_needs_no_option_and_keeps_its_key(file, rows):
    file.holds(*rows)
    file.read()
    assert not file.has_new_key()


@pytest.mark.parametrize(
    ("column", "values"),
    [
        ("cause", ["power failure", "link down"]),
        ("alertname", ["InstanceDown", "InstanceDown"]),
        ("rule", ["HostUnreachable", "NodeDown"]),
        ("incident_id", ["INC1", "INC2"]),
        ("severity", ["major", "minor"]),
    ],
)
def test_intervals_beside_signs_of_outages_are_asked_about(file, column, values):
    file.holds(f"device,start,end,{column}", ("a", 2 * 3600, 4 * 3600, values[0]), ("b", 4 * 3600, 6 * 3600, values[1]))
    assert file.states(*advice(file.question(), "intervals")) == RIGHT


def test_the_column_of_dates_is_named_and_columns_of_states_are_not_proposed_as_times(file):
    rows = [(f"2024-03-01 0{hour}:00", name, "unknown", ["offline", "online"][state]) for name, hour, state in CHANGES]
    file.holds("changed_at,device,from_status,to_status", *rows)
    question = file.question()
    assert "Dates are in changed_at" in question
    assert "_column: from_status" not in question
    assert file.states("time_column=changed_at", "state_column=to_status") == RIGHT
