"""What a trace's reader drops, rounds or assumes reaches the summary, and a plug-in's trace passes the same checks."""

import json
import textwrap
from argparse import Namespace

import numpy as np
import pandas as pd
import pytest

from outagefl import components
from outagefl.commands import check
from outagefl.data import trace as traces
from outagefl.data.input_summary import KEY, InputSummary
from outagefl.data.trace_summary import summarise
from outagefl.errors import DataError
from outagefl.execution.provenance.input_summaries import summarise_source
from outagefl.execution.replayed_trace import read_trace
from outagefl.study.yaml_text import parse
from tests.support.trace_files import zipped
from tests.unit.data.traces.test_trace_tables import workbook

HEADER = "device,start,end\n"
PLAIN = HEADER + "a,0,40000\nb,30000,86000\n"
HOURS = range(0, 86_400, 3600)
WAKEUPS = HEADER + "".join(f"a,{hour},{hour + 60}\n" for hour in HOURS)


@pytest.fixture
def read(tmp_path, monkeypatch):
    monkeypatch.chdir(tmp_path)

    def trace(content, **options):
        (tmp_path / "mine").write_bytes(content.encode() if isinstance(content, str) else content)
        return read_trace(tmp_path / "mine", options)[1]

    return trace


@pytest.mark.parametrize(
    ("content", "options", "share"),
    [
        (WAKEUPS, {}, 1.67),
        (WAKEUPS + WAKEUPS.removeprefix(HEADER), {}, 1.67),
        (WAKEUPS, {"intervals": "offline"}, 98.3),
        ("device,time\n" + "".join(f"a,{hour}\n" for hour in HOURS), {"longest_gap_minutes": 1}, 1.67),
        ("device,time,state\n" + "".join(f"a,{hour},1\na,{hour + 60},0\n" for hour in HOURS), {}, 1.67),
        ("time,a\n" + "".join(f"{60 * minute},{int(minute % 60 > 0)}\n" for minute in range(1440)), {}, 98.3),
    ],
    ids=["sessions", "twice", "outages", "heartbeats", "events", "matrix"],
)
def test_slots_that_distort_the_time_online_get_a_warning_whose_advice_helps(read, content, options, share):
    [warning] = read(content, **options).warnings
    assert f"online {share} % of the time in the rows, but in 50 % of the slots" in warning
    assert "lower trace.slot_minutes" in warning
    finer = summarise(read(content, slot_minutes=1, **options))
    assert f"online {share} %" in finer.summary
    assert not finer.warnings


@pytest.mark.parametrize("sessions", [30, 100, 3000])
def test_sessions_at_random_times_are_not_distorted(read, sessions):
    draw = np.random.default_rng(0)
    for _ in range(5):
        start = draw.integers(0, 79_200, sessions)
        rows = {"device": np.arange(sessions) // 5, "start": start, "end": start + draw.integers(1, 7200, sessions)}
        assert not read(pd.DataFrame(rows).to_csv(index=False)).warnings


RECORDS = [{"device": "a", "start": 0, "end": 50_000}]
LOSSES = {
    "inclusive slots": ("device,start_slot,end_slot\na,0,47\nb,3,3\nb,5,9\n", "end when they start.*: 1 of 3"),
    "inclusive days": (HEADER + "a,2024-03-01,2024-03-03\nb,2024-03-02,2024-03-02\n", "end when they start"),
    "rows from another file": (PLAIN + "phone c 0 4000\n", "another separator, but are skipped: 4"),
    "unit in a comment": (PLAIN + "# times in minutes\n", "speaks of minutes, but seconds are read"),
    "meaning in a footer": (PLAIN + "These rows are outages\n", "suggests outages"),
    "unit beside records": (json.dumps({"unit": "minutes", "rows": RECORDS}), "speaks of minutes"),
    "key of records": (json.dumps({"outages": RECORDS}), "'outages' suggests outages"),
    "rounded names": (HEADER + "3.56789E+14,0,86000\n3.56781E+14,0,9000\n", "has lost its last digits"),
    "missing names": (PLAIN + "NULL,0,9000\n", "'NULL' is read as a device"),
    "leading zeros": (HEADER + "007,0,40000\n7,40000,86000\n", "leading zeros are two devices"),
    "recording beyond the days": (
        "user,timestamp,charging,wifi\n" + "".join(f"a,{1_440_000_000 + 3600 * hour},1,1\n" for hour in range(480)),
        "records after the last slot: 321 of 480",
    ),
    "malformed events": (json.dumps({"a": {"messages": "2020/01/30 00:00:00\twifi\n" * 3}}), "malformed: 3 of 3"),
}


@pytest.mark.parametrize(("content", "warning"), LOSSES.values(), ids=LOSSES)
def test_what_is_probably_lost_or_misread_gets_a_warning(read, content, warning):
    assert pd.Series(read(content).warnings, dtype=str).str.contains(warning).sum() == 1


def test_a_sheet_that_continues_the_table_gets_a_warning_and_another_does_not(read):
    first = [["device", "start", "end"], ["a", 0, 80_000]]
    content = workbook(March=first, April=[["b", 0, 7200]], About=[["Exported by", "IT"]])
    [warning] = read(content).warnings
    assert "seem to continue the table, but are not read: April." in warning
    assert not read(content, sheet="March").warnings


def test_a_table_whose_name_begins_like_a_licence_is_not_dropped_from_an_archive(read):
    with pytest.raises(DataError, match="an archive of 2 files"):
        read(zipped({"phones.csv": PLAIN, "licensed_phones.csv": PLAIN}))


def test_the_reading_of_rows_without_a_state_is_said_until_it_is_chosen(read):
    summary = summarise(read(PLAIN))
    assert not summary.warnings
    assert "if they are outages, set trace.intervals: offline" in summary.assumptions[0]
    assert InputSummary.of(json.loads(json.dumps({KEY: vars(summary)}))) == summary
    online, offline = (read(PLAIN, intervals=meaning) for meaning in ("online", "offline"))
    assert online.assumptions == offline.assumptions == ()
    assert np.array_equal(online.state, 1 - offline.state)
    assert not read("device,start,end,state\na,0,86000,up\n").assumptions


@pytest.mark.parametrize(
    ("content", "inferred"),
    [
        ("Host;Start (h);Duration\né;0,5;12\nb;1;23\n", {"encoding": "cp1252", "decimal": ",", "unit": "hours"}),
        ("node,ts,status\na,0,up\na,90000,down\nb,3600,up\n", {"rows": "changes", "days": 2, "time_column": "ts"}),
        ("device,day,start,end\na,1,0,9000\na,2,0,9000\n", {"layout": "intervals"}),
        ("round,a,b\n1,1,0\n2,0,1\n", {"layout": "times_by_devices", "unit": "slots"}),
    ],
)
def test_the_options_that_check_prints_give_a_study_the_same_trace(content, inferred, tmp_path, capsys):
    file = tmp_path / "mine.csv"
    file.write_bytes(content.encode("cp1252"))
    assert not check.execute(Namespace(trace=file, images=None))
    options = parse(capsys.readouterr().out.partition("options to paste into a study: ")[2].splitlines()[0], "")
    assert inferred.items() <= options.items()
    assert np.array_equal(read_trace(file, options)[1].state, read_trace(file, {})[1].state)
    assert summarise_source("trace", options, file).options == options


def converted(error):
    exec(textwrap.dedent(str(error.value).partition("\n")[2]), {})
    with open("converted.csv") as file:
        return file.read()


@pytest.mark.parametrize(
    ("content", "states"),
    [
        ("device,start1,end1,start2,end2\na,0,3600,7200,10800\nb,0,7200,,\n", ["101", "110"]),
        ('round,client\n0,"a,b"\n1,b\n2,a\n', ["101", "110"]),
        ("device,date,00:00,01:00,02:00\na,2024-03-01,1,0,1\nb,2024-03-01,1,1,0\n", ["101", "110"]),
    ],
)
def test_the_program_in_the_error_converts_a_form_that_is_not_read(read, content, states):
    with pytest.raises(DataError, match="Adapt these lines") as error:
        read(content, slot_minutes=60)
    trace = read(converted(error), slot_minutes=60)
    assert ["".join(map(str, device)) for device in trace.state[:3].T] == states


@pytest.mark.parametrize("name", ["logs", "logs.zip"])
def test_the_program_in_the_error_joins_several_files(read, name, tmp_path):
    files = {"a.csv": "start,end\n0,3600\n", "b.csv": "start,end\n3600,7200\n"}
    (tmp_path / "logs.zip").write_bytes(zipped(files))
    (tmp_path / "logs").mkdir()
    for file, text in files.items():
        (tmp_path / "logs" / file).write_text(text)
    with pytest.raises(DataError, match="Adapt these lines") as error:
        read_trace(tmp_path / name, {})
    assert read(converted(error), slot_minutes=60, device_column="file").state[:2].tolist() == [[1, 0], [0, 1]]


def test_the_trace_of_a_plug_in_passes_the_checks_of_a_file(tmp_path, monkeypatch):
    def returning(trace):
        monkeypatch.setattr(components, "load", lambda *_: (lambda _: trace, {}))
        traces.create({"trace": {"kind": "mine"}}, {"source": tmp_path / "log"}, tmp_path / "trace.npz")
        return summarise(traces.load(tmp_path / "trace.npz"))

    summary = returning(traces.Trace(np.ones((4, 2), bool), 60, None, {"bad lines": np.int64(7)}))
    assert summary.notes == ("the reader counted 7 bad lines",)
    assert "always online" in summary.warnings[0]
    for trace, message in [
        (np.ones((4, 2)), "a ndarray"),
        (traces.Trace(np.ones(4), 60, None, {}), r"states of float64 \(4,\)"),
        (traces.Trace(np.array([[1, 0.5]]), 60, None, {}), "the state 0.5 in slot 0 of device 1"),
        (traces.Trace(np.array([[1, 257]]), 60, None, {}), "the state 257"),
        (traces.Trace(np.ones((4, 2)), 0, None, {}), "slot_minutes 0"),
    ]:
        with pytest.raises(DataError, match=f"log: the reader 'mine' returned {message}"):
            returning(trace)
