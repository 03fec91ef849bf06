"""Logs of links, columns of uncertain sense and stray first lines are refused, and the advice gives the right trace."""

import itertools
import textwrap
import uuid

import pytest

from outagefl.compat.misread_traces import misread
from outagefl.errors import DataError
from outagefl.execution.cache import legacy_keys
from tests.unit.data.traces.test_trace_questions import HOURS, RIGHT, SESSIONS, File, advice, samples
from tests.unit.execution.provenance.test_input_summaries import SETTINGS, planned, saved

CONTACTS = [(0, 1, 0, 2), (1, 2, 1, 4), (0, 2, 6, 8)]  # two nodes, and the hours of start and end
IN_CONTACT = ["11000011", "11110000", "01110011"]
ENDS = [
    "device,peer",
    "node,neighbor_id",
    "user,other_user",
    "src,dst",
    "source_id,target_id",
    "sender,receiver",
    "from,to",
    "tx,rx",
    "node_a,node_b",
    "peer1,peer2",
    "id1,id2",
    "i,j",
]


@pytest.fixture
def file(tmp_path, monkeypatch):
    monkeypatch.chdir(tmp_path)
    return File(tmp_path / "mine.csv")


def has_new_key(file, *options):
    return misread(file.settings(*options) | {"release": "9b3bc0dc"}, file.path)


def refusal(file, *options):
    with pytest.raises(DataError) as refused:
        file.read(*options)
    assert has_new_key(file, *options)
    return str(refused.value)


def links(form):
    if form == "intervals":
        return "start,end", [(a, b, 3600 * start, 3600 * end) for a, b, start, end in CONTACTS]
    if form == "events":
        ups = [(a, b, 3600 * start, "up") for a, b, start, _ in CONTACTS]
        return "time,state", ups + [(a, b, 3600 * end, "down") for a, b, _, end in CONTACTS if end < HOURS]
    hourly = [(a, b, hour, int(start <= hour < end)) for hour in range(HOURS) for a, b, start, end in CONTACTS]
    if form == "samples":
        return "time,up", [(a, b, 3600 * hour, up) for a, b, hour, up in hourly]
    return "start,end,up", [(a, b, 3600 * hour, 3600 * hour + 3600, up) for a, b, hour, up in hourly]


@pytest.mark.parametrize("form", ["intervals", "events", "samples", "intervals with states"])
@pytest.mark.parametrize("ends", ENDS)
def test_a_log_of_links_is_refused_and_its_conversion_counts_both_ends(file, ends, form):
    header, rows = links(form)
    file.holds(f"{ends},{header}", *rows)
    assert "links or contacts" in refusal(file, f"device_column={ends.split(',')[0]}")
    message = refusal(file)
    assert "links or contacts" in message
    exec(textwrap.dedent(message.partition("\n")[2]), {})
    options = ["rows=changes"] if form == "events" else []
    assert File(file.path.with_name("converted.csv")).states(*options) == IN_CONTACT


@pytest.mark.parametrize("prefix", ["", "phone-"])
@pytest.mark.parametrize(
    ("header", "options"),
    [(["device,met,start,end"], []), ([], ["device_column=column 1", "start_column=column 3", "end_column=column 4"])],
)
def test_links_are_known_by_their_values_under_any_name(file, prefix, header, options):
    pairs = 6 * list(itertools.combinations(range(8), 2))
    file.holds(*header, *((f"{prefix}{a}", f"{prefix}{b}", 0, 3600) for a, b in pairs))
    assert "links or contacts" in refusal(file, *options)


RING = [(node, (node + 1) % 4) for node in range(4)]
FAILURES = [(*RING[hour % 4], 3600 * hour, 3600 * hour + 3600) for hour in range(HOURS)]  # one link at a time


@pytest.mark.parametrize(
    ("header", "rows", "options"),
    [
        ("outage_start,outage_end", FAILURES, []),
        ("start,downtime", FAILURES, []),
        ("start,end", FAILURES, ["intervals=offline"]),
        ("start,end,state", [(*row, "down") for row in FAILURES], []),
        ("time,state", [(0, 1, 0, "down"), (0, 1, 3600, "up"), (1, 2, 3600, "down"), (1, 2, 7200, "up")], []),
    ],
)
def test_a_log_of_the_outages_of_links_gets_the_rule_and_no_code(file, header, rows, options):
    file.holds(f"src,dst,{header}", *rows)
    message = refusal(file, *options)
    assert "offline only while all its links are down" in message
    assert "pandas" not in message


def test_a_log_of_links_is_converted_once_the_sense_of_its_states_is_known(file):
    rows = [(3600 * hour, a, b, int(hour % 4 == a)) for hour in range(HOURS) for a, b in RING]
    file.holds("time,src,dst,packet_loss", *rows)
    for options in ([], ["state_column=packet_loss"]):
        assert "trace.state_column, trace.online and trace.offline" in refusal(file, *options)
        assert "pandas" not in refusal(file, *options)
    message = refusal(file, "state_column=packet_loss", "online=0", "offline=1")
    exec(textwrap.dedent(message.partition("\n")[2]), {})
    assert File(file.path.with_name("converted.csv")).states() == ["1" * HOURS] * 4


def holds_names(file, names, column):
    """Write a log with the names in this column, or else a matrix."""
    if column:
        file.holds(f"time,{column},up", *((3600 * hour, name, 1) for hour in range(HOURS) for name in names))
    else:
        file.holds(("time", *names), *((3600 * hour, *[1] * len(names)) for hour in range(HOURS)))


@pytest.mark.parametrize("column", ["", "link", "device", "pair"])
@pytest.mark.parametrize("form", ["{}-{}", "n{}_n{}", "n{}->n{}", "node-{} <-> node-{}"])
def test_names_of_links_are_refused(file, form, column):
    holds_names(file, [form.format(*link) for link in RING], column)
    message = refusal(file)
    assert "links or contacts" in message
    if ">" in form:
        assert "device_column" not in message
        assert "links or contacts" in refusal(file, f"device_column={column}" if column else "layout=times_by_devices")
    else:
        assert len(file.states(*advice(message, "device_column" if column else "layout"))) == 4


@pytest.mark.parametrize("column", ["", "device"])
@pytest.mark.parametrize(
    "names",
    [
        ["phone-1", "phone-2"],
        ["2", "3", "4", "5"],
        ["1-1", "1-2", "2-1"],
        ["1-101", "2-101"],
        ["10.0.0.1:80", "10.0.0.2:80"],
        [str(uuid.UUID(int=number)) for number in range(3)],
    ],
)
def test_names_of_devices_with_hyphens_are_read(file, names, column):
    holds_names(file, names, column)
    assert file.states() == ["1" * HOURS] * len(names)


def test_one_end_can_be_ignored_or_both_joined(file):
    header, rows = links("intervals")
    file.holds(f"src,dst,{header}", *rows)
    options = advice(refusal(file), "device_column", "ignore_columns")
    assert file.states(*options) == ["11000011", "01110000"]
    assert not has_new_key(file, *options)
    assert file.states("device_column=src+dst") == ["11000000", "00000011", "01110000"]


@pytest.mark.parametrize(
    ("header", "further"),
    [
        ("device,from,to", lambda name, start: ()),
        ("id,from,to", lambda name, start: ()),
        ("device,start,end,tx,rx", lambda name, start: (start, 2 * start)),
        ("id,start,end,tx,rx", lambda name, start: (start, start + 2)),
        ("device,start,end,source,target", lambda name, start: ("wifi", f"cell{start}")),
        ("device,start,end,peer", lambda name, start: ("server",)),
        ("device,start,end,peer_id", lambda name, start: (f"Qm{name}",)),
        ("device,start,end,gateway", lambda name, start: (f"g{start}",)),
        ("device,start,end,parent", lambda name, start: ("b" if name == "a" else "a",)),
        ("device,start,end,seen", lambda name, start: (start,)),
    ],
)
def test_a_log_of_devices_with_similar_columns_is_read(file, header, further):
    file.holds(header, *((name, 3600 * start, 3600 * end, *further(name, start)) for name, start, end in SESSIONS))
    assert file.states() == RIGHT
    assert not has_new_key(file)


@pytest.mark.parametrize("names", ["a,b", "node1,node2", "0,1", "sender,receiver"])
def test_a_matrix_of_two_devices_is_read(file, names):
    file.holds(f"time,{names}", *((3600 * hour, RIGHT[0][hour], RIGHT[1][hour]) for hour in range(HOURS)))
    assert sorted(file.states()) == RIGHT


def holds_faults(file, name, yes="1", no="0"):
    file.holds(f"node,time,{name}", *((node, 3600 * hour, no if up else yes) for node, hour, up in samples()))


@pytest.mark.parametrize(("yes", "no"), [("1", "0"), ("True", "False")])
@pytest.mark.parametrize("name", ["packet_loss", "fail", "missed", "timed_out", "error_free", "alarm", "value", "xq"])
def test_a_column_of_uncertain_sense_gets_a_question(file, name, yes, no):
    holds_faults(file, name, yes, no)
    column = f"state_column={name}"
    answer = advice(refusal(file, column), "online", "offline")
    assert file.states(column, *answer) == RIGHT
    assert not has_new_key(file, column, *answer)


def test_half_an_answer_counts_only_if_the_other_value_is_then_right(file):
    holds_faults(file, "packet_loss")
    assert "trace.offline: 1" in refusal(file, "state_column=packet_loss", "online=0")
    holds_faults(file, "value", yes="0", no="1")
    assert file.states("state_column=value", "online=1") == RIGHT


def test_an_active_fault_and_a_matrix_of_losses_get_the_question(file):
    holds_faults(file, "fault", "active", "inactive")
    assert file.states("state_column=fault", *advice(refusal(file, "state_column=fault"), "online", "offline")) == RIGHT
    file.holds(
        "time,a_loss,b_loss", *((3600 * hour, *(1 - int(each[hour]) for each in RIGHT)) for hour in range(HOURS))
    )
    assert file.states(*advice(refusal(file), "online", "offline")) == RIGHT


@pytest.mark.parametrize(
    ("name", "offline"),
    [
        *((name, "1") for name in ("down", "error", "timeout", "packet_lost", "is_failed", "no_signal")),
        *((name, "0") for name in ("status", "link_up", "ping_ok", "is_charging", "wifi_connected", "no_error")),
    ],
)
def test_a_column_of_certain_sense_is_read(file, name, offline):
    holds_faults(file, name, yes=offline, no=str(1 - int(offline)))
    assert file.states(f"state_column={name}") == RIGHT


RECORD = '{"device": "a", "start": 0, "end": 3600}'


@pytest.mark.parametrize(
    ("above", "table", "named"),
    [
        ('{"location": "lab", "nodes": 2}', "device,start,end\na,0,3600", "the first line"),
        ('{\n "location": "lab"\n}', "device;start;end\na;0;3600", "the first 3 lines"),
        ('{"location": "lab"}', f"{RECORD}\n{RECORD}", "the first line"),
        ('{"start": "2024"}', f"{RECORD}\n{RECORD}".replace('"start"', '"begin"'), "the first line"),
        ('{"location": "lab"}', f"[{RECORD}]", "the first line"),
        ('{"a": 1}\n{"b": 2}', ",device,start,end\n0,a,0,3600", "the first 2 lines"),
        ("# exported today", f"{RECORD}\n{RECORD}", "the first line"),
        ("Sessions\n# in seconds", f"[\n{RECORD}\n]", "the first 2 lines"),
    ],
)
def test_lines_that_are_not_part_of_the_table_are_named(file, above, table, named):
    file.path.write_text(f"{above}\n{table}\n")
    assert f"{named} ({above.splitlines()[0]!r})" in refusal(file)
    file.path.write_text(f"{table}\n")
    assert file.states() == ["10000000"]


def test_a_stored_trace_of_a_log_of_links_is_not_found_again(file, monkeypatch):
    source = saved("device,peer,start,end\na,b,0,9000\nb,c,0,3600\n")
    settings = SETTINGS | {"empty_cells": "skip"}  # which the questions about older releases pass over
    _, path = planned("trace", settings, source)
    monkeypatch.setattr(legacy_keys, "_was_not_questioned", lambda *_: False)
    assert planned("trace", settings, source)[1] != path
