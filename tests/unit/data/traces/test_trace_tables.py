"""Tables of devices as people save them: what is read, what is said about it, and what is refused."""

import csv
import gzip
import json

import numpy as np
import pandas as pd
import pytest
from hypothesis import Phase, given, settings
from hypothesis import strategies as st
from hypothesis.extra.numpy import arrays

from outagefl.compat import misread_traces
from outagefl.data import archives
from outagefl.data import trace as traces
from outagefl.data.tables import grid
from outagefl.data.trace_summary import summarise
from outagefl.errors import DataError, OutageflError
from outagefl.execution.replayed_trace import read_trace
from outagefl.packaged import ROOT
from outagefl.study.yaml_text import parse
from tests import capped
from tests.support.trace_files import FORMATS, LAYOUTS, TIMES, written, zipped

PLAIN = "device,start,end\na,0,7200\nb,3600,14400\n"
STATES = ["1100", "0111"]


@pytest.fixture(scope="module")
def read(tmp_path_factory):
    """Prepare a trace of four hours as the workflow does, from a file whose name tells nothing."""
    folder = tmp_path_factory.mktemp("tables")

    def prepared(content, **options):
        (folder / "mine").write_bytes(content.encode() if isinstance(content, str) else content)
        spec = {"trace": {"kind": "custom", "slot_minutes": 60, "days": 4 / 24, **options}}
        traces.create(spec, {"source": folder / "mine"}, folder / "trace.npz")
        return traces.load(folder / "trace.npz")

    return prepared


def drawn(trace):
    return ["".join("01?"[state] for state in device) for device in trace.state.T]


MATRICES = arrays(bool, st.tuples(st.integers(5, 12), st.integers(1, 4)), fill=st.nothing())


@pytest.mark.slow
@pytest.mark.parametrize("layout", LAYOUTS)
@settings(max_examples=3, derandomize=True, deadline=None, phases=[Phase.generate])  # shrinking takes minutes
@given(online=MATRICES, times=st.permutations([*TIMES, *list(TIMES)[: len(FORMATS) - len(TIMES)]]))
def test_a_trace_is_the_same_in_every_form(read, layout, online, times):
    for time, saved in zip(times, FORMATS, strict=True):
        unit, write, options = TIMES[time]
        trace = read(FORMATS[saved](layout(online, unit, write)), slot_minutes=30, days=len(online) / 48, **options)
        assert trace.state.tolist() == online.tolist(), (time, saved)


def test_a_fleet_of_hundreds_is_read_like_a_small_one(read):
    online = np.random.default_rng(0).random((4, 300)) < 0.5
    assert np.array_equal(read(written(np.save, arr=online), layout="times_by_devices").state, online)


@settings(max_examples=200, derandomize=True, deadline=None)
@given(st.lists(st.sampled_from(['"a"', '""', '"', "b", " ", ",", ",", "\n", "\r\n"]), max_size=8).map("".join))
def test_the_fast_way_to_split_text_agrees_with_the_csv_module_or_declines(text):
    if fast := grid.Grid.of_lines(text.encode(), ","):
        rows = [[cell.strip() for cell in row] for row in csv.reader(text.splitlines(True), skipinitialspace=True)]
        assert list(filter(any, map(fast.row, range(len(fast))))) == list(filter(any, rows))
    else:
        assert '"' in text


def workbook(**sheets):
    def write(stream):
        with pd.ExcelWriter(stream) as book:
            for name, rows in sheets.items():
                pd.DataFrame(rows).to_excel(book, sheet_name=name, header=False, index=False)

    return written(write)


ROWS = [["device", "start", "end"], ["a", 0, 7200], ["b", 3600, 14400]]
HOURS = pd.DataFrame({"device": ["a", "b"], "start": [0, 1], "end": [2, 4]}).set_index("device") * pd.Timedelta("1h")
# Each has the STATES, and a note with these words.
CONVERTED = {
    "header in capitals": (PLAIN.upper(), ""),
    "line of blanks": (PLAIN.replace("\nb", "\n   \nb"), ""),
    "declared separator": ("sep=:\n" + PLAIN.replace(",", ":"), "above the table that are skipped: 1"),
    "title with commas": (
        "Fleet, March, by device\nDate:,2024-03-01\n" + PLAIN,
        "above the table that are skipped: 1, 2",
    ),
    "title without a unit": ("Phones in US, last 7 days\n" + PLAIN, "above the table that are skipped: 1"),
    "Markdown": ("| device | start | end |\n|---|--:|--:|\n| a | 0 | 7200 |\n| b | 3600 | 14400 |\n", ""),
    "savetxt": ("# device start end\n1  0.0e+00  7.2e+03\n2  3.6e+03  1.44e+04\n", ""),
    "two files in one": (PLAIN.replace("\nb", "\n# more\ndevice,start,end\nb"), "are skipped: 2"),
    "totals": (PLAIN + "Total,3600,21600\n", "row of totals"),
    "totals and means": (PLAIN + "Total,3600,21600\nAverage:,1800,10800\n", "row of totals: 4 ('Total')"),
    "JSON pages": (
        "".join(
            json.dumps({"ok": 1, "data": {"items": [dict(zip(ROWS[0], row, strict=True))]}}) + "\n" for row in ROWS[1:]
        ),
        "under 'data.items'",
    ),
    "R with tabs": ('"device"\t"start"\t"end"\n"1"\t"a"\t0\t7200\n"2"\t"b"\t3600\t14400\n', ""),
    "JSON reply": (
        json.dumps({"timestamp": 9, "rows": pd.DataFrame(ROWS[1:], columns=ROWS[0]).to_dict("records")}),
        "under 'rows'",
    ),
    "JSON rows": (json.dumps(ROWS), ""),
    "JSON split": (pd.DataFrame(ROWS[1:], columns=ROWS[0]).to_json(orient="split"), ""),
    "JSON wrapped": (pd.DataFrame(ROWS[1:], columns=ROWS[0]).to_json(orient="table", index=False), "under 'data'"),
    "row of units": ("device,start,end\n,[min],[min]\na,0,120\nb,60,240\n", "read as minutes"),
    "column of units": ("device,start,end,unit\na,0,2,h\nb,1,4,h\n", "read as hours"),
    "decimal commas": ("device;start;end\na;0;7.199,5\nb;3599,5;14 400\n", "decimal mark ','"),
    "thousands": ('device,start,end\na,0,"7,200"\nb,"3,600","14,400"\n', "decimal mark '.'"),
    "Cyrillic": (PLAIN.replace("\na", "\nПланшет").replace("\nb", "\nТелефон").encode("cp1251"), "not UTF-8"),
    "no-break space": ("device,start,end\na 1,0,3600\na\xa01,3600,7200\nb,3600,14400\n", "are one device"),
    "decomposed accent": ("device,start,end\na\u00e9,0,3600\nae\u0301,3600,7200\nb,3600,14400\n", "are one device"),
    "open end": (PLAIN.replace("14400", ""), "end of the trace: 1 of 2"),
    "states by values": (
        "device,start,end,kind\na,0,7200,online\na,7200,14400,offline\nb,3600,14400,online\n",
        "'kind': 2 online ('online'), 1 offline ('offline')",
    ),
    "epoch": (
        "id,login,logout\na,1709251200,1709258400\nb,1709254800,1709265600\n",
        "seconds since 1970, counted from the first, 2024-03-01 00:00:00 UTC",
    ),
    "over midnight": ("device,date,start,end\na,2024-03-01,23:00,01:00\nb,2024-03-02,0:00,3:00\n", "next day: 1"),
    "days apart": (
        "user,start_date,start_time,duration\na,1.3.2024,23:00,2h\nb,2.3.2024,00:00,PT3H\n",
        "2024-03-01 23:00",
    ),
    "numbered days": ("device,day,start,end\na,0,00:00,01:00\na,0,1:00,2:00\nb,0,01:00,04:00\n", "from the first, 0"),
    "end or duration": ("device,start,end,duration\na,0,,7200\nb,3600,14400,\n", "last for their duration: 1"),
    "states since": ("device,status,since\na,up,0\na,down,7200\nb,up,3600\n", "rows by the column 'status'"),
    "column of zones": (
        "device,start,duration,tz\na,2024-03-01 09:00,2:00,Asia/Tokyo\nb,2024-03-01 02:00,3:00,Europe/Paris\n",
        "2024-03-01 00:00:00 UTC",
    ),
    "typed zones": (written((HOURS + pd.Timestamp("2024-03-01 09:00", tz="Asia/Tokyo")).to_parquet), "00:00:00 UTC"),
    "typed lengths": (written(HOURS.to_parquet), "count from"),
    "event log": ("device,time,state\na,0,on\na,7200,off\nb,3600,on\n", "stay online from their last row"),
    "participants": ("round,client\n1,a\n2,a\n2,b\n3,b\n4,b\n", "counted from 1"),
    "matrix": ("round,laptop,phone\n0,1,0\n1,1,1\n2,0,1\n3,0,1\n", "rows are read as times"),
    "matrix without times": ("a,b\n1,0\n1,1\n0,1\n0,1\n", "rows are read as times"),
    "matrix of pandas": (",a,b\n0,1,0\n1,1,1\n2,0,1\n3,0,1\n", "rows are read as times"),
    "matrix transposed": (",0,1,2,3\na,1,1,0,0\nb,0,1,1,1\n", "rows are read as devices"),
    "intervals of pandas": (",device,start,end\n0,a,0,7200\n1,b,3600,14400\n", ""),
    "pasted into one column": ("".join(f'"{line}"\n' for line in PLAIN.split()), ""),
    "more usual names": ("station_id,valid_from,valid_to\na,0,7200\nb,3600,14400\n", ""),
    "R": ('"device" "start" "end"\n"1" "a" 0 7200\n"2" "b" 3600 14400\n', ""),
    "printed": ("device start duration\n  a 2024-03-01 00:00 2h\n  b 2024-03-01 01:00 3h\n", "dates"),
    "footer": (PLAIN + "\n2 rows selected.\nExported: today\n", "are skipped: 2"),
    "JSON by columns": (pd.DataFrame(ROWS[1:], columns=ROWS[0]).to_json(), ""),
    "archive with metadata": (zipped({"a.csv": PLAIN, "dataset-metadata.json": "{}"}), ""),
    "merged cells": (
        written(pd.DataFrame([["a", 9, 9], *ROWS[1:]], columns=ROWS[0]).set_index(["device", "start"]).to_excel),
        "end when they start",
    ),
    "numbers as names": ("device,start,end\n1,0,3600\n1.0,3600,7200\n2,3600,14400\n", "are one device"),
    "rounded days": ("device,start_day,end_day\na,0,0.083333\nb,0.041667,0.166667\n", "read as days"),
    "compact dates": ("device,start,end\na,20240314000000,20240314020000\nb,20240314010000,ongoing\n", "2024-03-14"),
    "end of time": ("device,start,end\na,2024-03-14,2024-03-14 02:00\nb,2024-03-14 01:00,9999-12-31\n", "1 of 2"),
    "Spanish": ("id,start,length (mm:ss)\na,14/3/2024 12:00 p. m.,120:00\nb,14/3/2024 1:00 p. m.,180:00\n", "mm:ss"),
    "matrix of outages": ("a_offline,b_offline\n0,1\n0,0\n1,0\n1,0\n", "1 means offline"),
    "second sheet": (workbook(About=[["Our fleet"]], Log=ROWS), "only Log is read"),
}


@pytest.mark.parametrize(("content", "note"), CONVERTED.values(), ids=CONVERTED)
def test_what_is_converted_is_noted(read, content, note):
    trace = read(content)
    assert drawn(trace) == STATES
    assert note in "; ".join(trace.notes)
    assert bool(note) == bool(trace.notes)
    assert not [warning for warning in trace.warnings if "the rows cover" not in warning]
    pasted = read(content, **parse(summarise(trace).lines("")[-1 - len(trace.warnings)].partition("study: ")[2], ""))
    assert (drawn(pasted), pasted.start, pasted.assumptions) == (STATES, trace.start, ())
    assert set(pasted.warnings) <= set(trace.warnings)


# Each is refused with these words, and has the STATES with these options.
AMBIGUOUS = {
    "names": (
        "Flotte\nGerät;Von;Bis\na;0;7200\nb;3600;14400\n",
        "no column 'device' in 'Gerät,Von,Bis'",
        {"device_column": "gerät", "start_column": "Von", "end_column": "column 3"},
    ),
    "two devices": (
        "client,node,start,end\na,x,0,7200\nb,x,3600,14400\n",
        "'client' and 'node' .* device",
        {"ignore_columns": ["node"]},
    ),
    "states": (
        "device,start,end,state\na,0,7200,online\na,7200,9000,idle\nb,3600,14400,charging\n",
        "line 3: state: 'idle' is neither",
        {"online": ["charging"], "offline": ["idle"]},
    ),
    "signal": (
        "device,time,screen\na,0,off\na,7200,on\nb,3600,off\n",
        "other columns: 'screen'",
        {"state_column": "screen", "online": [False], "offline": [True]},
    ),
    "outages": ("device,outage_start,outage_end\na,7200,\nb,0,3600\n", "rows are outages", {"intervals": "offline"}),
    "outages by their ends": (
        "host,offline_at,online_at\na,7200,14400\nb,0,3600\n",
        "not before the start",
        {"intervals": "offline"},
    ),
    "negation": ("id,time,not_up\na,0,0\na,7200,1\nb,3600,0\n", "'not_up'", {"state_column": "not_up"}),
    "abbreviation": (
        "device,start,duration\na,2024-03-01 05:30 IST,2h\nb,2024-03-01 01:00 UTC,3h\n",
        "ambiguous zone 'IST'",
        {"time_zone": "Asia/Kolkata"},
    ),
    "pings": ("device,time\na,0\nb,3600\nb,7000\n", "sign of life", {"longest_gap_minutes": 70}),
    "points": ("device;start;end\na;0;7.200\nb;3.600;14.400\n", "line 2: end: '7.200' is ambiguous", {"decimal": ","}),
    "points in a workbook": (
        workbook(Log=[ROWS[0], ["a", 0, "7.200"], ["b", "3.600", "14.400"]]),
        "row 2: end: '7.200' is ambiguous",
        {"decimal": ","},
    ),
    "day or month": (
        "device,start,duration\na,01/02/2024 23:00,7200\nb,02/02/2024,10800\n",
        "the day or the month first",
        {"date_format": "%d/%m/%Y"},
    ),
    "some zones": (
        "device,start,duration\na,2024-03-01T00:00Z,7200\nb,2024-03-01T02:00,10800\n",
        "line 3: .* has no zone",
        {"time_zone": "Europe/Berlin"},
    ),
    "durations": (
        "device,start,duration\na,1709251200000,7200\nb,1709254800000,10800\n",
        "in seconds or.* starts.* milliseconds",
        {"duration_unit": "seconds"},
    ),
    "milliseconds": (PLAIN.replace("00", "00000"), "Read as seconds", {"unit": "milliseconds"}),
    "too long": (PLAIN.replace("14400", "200000"), "line 3: .* need trace.days: 3", {"crop": True}),
    "matrix of other values": (
        "slot,a,b\n0,idle,busy\n1,idle,idle\n2,busy,idle\n3,busy,idle\n",
        "line 2: a: 'idle' is neither",
        {"online": ["idle"], "offline": ["busy"]},
    ),
    "bare matrix": ("1,0\n1,1\n0,1\n0,1\n", "times or devices", {"layout": "times_by_devices"}),
    "array": (written(np.save, arr=[[1, 1, 0, 0], [0, 1, 1, 1]]), "times or devices", {"layout": "devices_by_times"}),
    "sheets": (workbook(**{"2023": ROWS[:2], "2024": ROWS}), "has the sheets 2023, 2024", {"sheet": 2024}),
}


@pytest.mark.parametrize(("content", "message", "options"), AMBIGUOUS.values(), ids=AMBIGUOUS)
def test_an_ambiguous_table_names_the_option_that_settles_it(read, content, message, options):
    with pytest.raises(DataError, match=f"mine: .*{message}") as refused:
        read(content)
    assert f"trace.{next(iter(options))}" in str(refused.value)
    assert drawn(read(content, **options)) == STATES


NIGHT = [(0, 22, 1, 0), (0, 23, 1, 1), (1, 0, 0, 1), (1, 1, 0, 1)]  # day, hour, and the states of a and b


def by_hours(header, row):
    return "\n".join([header, *(row.format(day=day, date=13 + day, hour=hour, a=a, b=b) for day, hour, a, b in NIGHT)])


@pytest.mark.parametrize(
    ("content", "first"),
    [
        (by_hours("date,hour,a,b", "2024-03-{date},{hour},{a},{b}"), 0),
        (by_hours("date,time,a,b", "202403{date},{hour}:00,{a},{b}"), 0),
        (by_hours("day,hour,a,b", "{day},{hour},{a},{b}"), 22),
        (by_hours("Day,Time,a,b", "{day},{hour}:00,{a},{b}"), 22),
        (by_hours("id,date,hour,up", "a,{date}.3.2024,{hour},{a}\nb,{date}.3.2024,{hour},{b}"), 0),
        (by_hours("id,day,hour,up", "a,{date},{hour},{a}\nb,{date},{hour},{b}"), 22),
        (by_hours("year,month,day,hour,a,b", "2024,3,{date},{hour},{a},{b}"), 0),
        (by_hours("month,day,hour,a,b", "3,{date},{hour},{a},{b}"), 22),
        (by_hours("date,hour,minute,a,b", "2024-03-{date},{hour},15,{a},{b}"), 0),
        ("id,year,month,day,start,end\na,2024,2,29,22:00,24:00\nb,2024,2,29,23:00,0:00\nb,2024,3,1,0:00,2:00\n", 0),
        ("id,day,start_s,end_s\na,1,79200,86400\nb,1,79200.3,86400\nb,2,0,7200\n", 22),
        ("device,day,start,end\na,1,22:00,24:00\nb,1,23:00,01:00\nb,2,01:00,02:00\n", 22),
        ("device,day,start,end\na,2024-03-13,22:00,24:00\nb,2024-03-13,23:00,02:00\n", 0),
        ("device,date,start,end\na,45364,22:00,24:00\nb,45364,23:00,00:00\nb,45365,0:00,2:00\n", 22),
        ("device,date,start_hour,end_hour\na,2024-03-13,22,24\nb,2024-03-13,23,1.5\n", 0),
    ],
)
def test_a_column_of_days_completes_times_of_day(read, content, first):
    trace = read(content, days=2)
    expected = [("0" * first + states).ljust(48, "0") for states in STATES]
    assert [states.replace("?", "0") for states in drawn(trace)] == expected
    assert not [warning for warning in trace.warnings if "not read" in warning]


def test_days_that_may_be_those_of_two_months_are_warned_of(read):
    trace = read("device,day,start,end\na,31,0:00,6:00\na,1,0:00,6:00\n", days=31)
    assert "days jump from 1 to 31" in trace.warnings[0]


def test_a_column_of_dates_may_hold_the_whole_days_of_a_spreadsheet(read):
    assert drawn(read("date,a,b\n45364,1,0\n45365,1,1\n", slot_minutes=720, days=2)) == ["1111", "0011"]


@pytest.mark.parametrize(
    "form",
    [
        "%a %b %d %H:%M:%S CET %Y",
        "%a %b %d %H:%M:%S -0500 %Y",
        "%B %d, %Y at %I:%M %p",
        "%Y-%m-%d %H:%M −05:00",
        "%Y%m%d %H:%M:%S",
        "%Y%m%d_%H%M",
        "%Y%m%d_%H%M%S",
        "%Y-%m-%d_%H-%M-%S",
        "%d-%b-%y %I.%M.%S %p",
    ],
)
def test_dates_as_other_programs_print_them(read, form):
    table = (HOURS + pd.Timestamp("2024-03-13 22:05")).map(lambda time: time.strftime(form))
    assert drawn(read(table.to_csv())) == STATES


@pytest.mark.parametrize(
    ("name", "page", "options"), [("Anaïs", "cp1252", {}), ("Ała", "cp1250", {"encoding": "cp1250"})]
)
def test_a_name_in_two_encodings_is_one_device(read, name, page, options):
    content = f"device,start,end\n{name},0,3600\n".encode() + f"{name},3600,7200\nb,3600,14400\n".encode(page)
    trace = read(content, **options)
    assert drawn(trace) == STATES
    assert "UTF-8 only in part" in "".join(trace.notes if options else trace.warnings)


def with_states(column, online, offline):
    return f"device,start,end,{column}\na,0,7200,{online}\na,7200,14400,{offline}\nb,3600,14400,{online}\n"


@pytest.mark.parametrize(
    ("column", "online", "offline"),
    [
        ("event_type", "DEVICE_ONLINE", "DEVICE_OFFLINE"),
        ("message", "Device is back online.", "Device went offline."),
        ("kind", "clientAvailable", "clientNotAvailable"),
        ("type", "uptime", "outage"),
        ("Zustand", "ON-LINE", "off line"),
        ("status", "🟢 Online", "🔴 Offline"),
        ("status", "Connected", "Not connected"),
        ("状态", "在线", "离线"),
        ("was_online", "1", "0"),
        ("isDeviceOffline", "false", "true"),
        ("Available?", "✓", "✗"),
    ],
)
def test_rows_marked_offline_in_other_words_are_offline(read, column, online, offline):
    trace = read(with_states(column, online, offline))
    assert drawn(trace) == STATES
    assert not trace.warnings


@pytest.mark.parametrize("phrase", ["login failed", "never online", "!online", "online or offline", "online 2"])
def test_a_phrase_that_may_mean_the_opposite_is_not_guessed(read, phrase):
    with pytest.raises(DataError, match=f"line 3: status: '{phrase}' .*online nor offline"):
        read(with_states("status", "online", phrase))


@pytest.mark.parametrize(
    "header",
    ["from,to", "previous,current", "old_state,new_state", "state,next_state", "status,changed_to", "before,state"],
)
def test_of_two_states_in_an_event_the_new_one_counts(read, header):
    trace = read(f"device,time,{header}\na,0,offline,online\na,7200,online,offline\nb,3600,offline,online\n")
    assert drawn(trace) == STATES
    assert not trace.warnings


@pytest.mark.parametrize(
    ("content", "options"),
    [
        ("device,time,event\na,7200,start\nb,3600,end\n", {"intervals": "offline"}),
        ("device,time,event\na,7200,down\nb,0,down\nb,3600,up\n", {"intervals": "offline"}),
        ("device,time,event\na,0,outage_end\na,7200,outage_start\nb,3600,OUTAGE ENDED\n", {}),
        ("round,client\n0,b\n2,a\n3,a\n", {"intervals": "offline"}),
        ("host,start,end,status\na,7200,,active\nb,0,3600,inactive\n", {"intervals": "offline"}),
        ("host,time,online\na,7200,0\nb,3600,1\n", {"intervals": "offline"}),
        ("host,time,connection_lost\na,0,0\na,7200,1\nb,3600,0\n", {"state_column": "connection_lost"}),
        ("host,time,no_signal\na,0,0\na,7200,1\nb,3600,0\n", {"state_column": "no_signal"}),
    ],
)
def test_a_log_may_list_outages(read, content, options):
    assert drawn(read(content, **options)) == STATES


@pytest.mark.parametrize(
    ("content", "options", "states"),
    [
        ("device,time,state\na,3600,off\na,7200,\na,10800,on\n", {}, ["?0?1"]),
        ("device,time,online\na,0,1\na,3600,1\na,7200,1\n", {}, ["1110"]),
        ("device,time,online\na,0,1\na,10800,1\n", {"longest_gap_minutes": 90}, ["11?1"]),
        ("id,_start,_stop,_time,up\na,0,9,0,1\na,0,9,3600,0\n", {"time_column": "_time"}, ["1000"]),
        ("hour,a\n0,1\n1,1\n3,0\n", {"longest_gap_minutes": 60}, ["11?0"]),
        ("round,a,b\n0,1,\n1,NaN,1\n", {}, ["1?00", "?100"]),
        ("device,start,duration\na,3599,59:59\n", {"duration_unit": "minutes"}, ["0100"]),
        ("day,hour,minute,a\n1,0,0,1\n1,0,59,0\n1,1,30,1\n1,2,1,0\n", {}, ["1010"]),
        ("device,start,end\na,0,3600\nb,,\n", {}, ["1000", "0000"]),
        ("device,start,end\na,2024-02-01,2024-03-01 02:00\n", {"start": "2024-03-01"}, ["1100"]),
        ("device,time,state\na,1709251200,on\n", {"start": "2024-03-01", "time_zone": "Europe/Rome"}, ["0111"]),
    ],
)
def test_the_states_before_between_and_after_rows(read, content, options, states):
    assert drawn(read(content, **options)) == states


@pytest.mark.parametrize(
    ("content", "warning"),
    [
        ("device,start,end\na,0,240\nb,1700,2880\n", "48 minutes of 2 days"),
        ("device,start,end\na,0,240\nb,1700,2880\n", "read as seconds"),
        ("device,start,end,wifi\na,0,172800,0\n", "not read: 'wifi' (0)"),
        ("device,start,end,state\n" + 2 * "a,0,172800,Texas\nb,0,9,Ohio\n", "not read: 'state' (Texas, Ohio)"),
        ("device,start,end,state\na,0,172800,\n", "not read: 'state' (empty)"),
        ("round,a,Remarks\n0,1,checked\n", "not read: 'Remarks' (checked)"),
        ("device,start,end,state\na,0,172800,up\na,0,3600,down\n", "both online and offline, taken as offline: 1"),
        ("device,start,end,state\na,0,3600,down\n", "set trace.intervals: offline"),
        ("device,time,state\na,0,on\na,0,off\n", "later row holds: 1, first in line 3"),
        ("round,a\n0,1\n1,1\n2,1\n40,0\n", "gaps of up to 38 hours"),
        ("device,start,duration\na,100,30\nb,170000,45\n", "100 % of the times online lie between"),
        ("Outage report\n" + PLAIN, "'Outage report' suggests outages"),
        (workbook(Downtime=ROWS), "'Downtime' suggests outages"),
        ("Outages\ndevice,time,event\na,0,start\na,9000,end\n", "'Outages' suggests outages"),
        ("All times in minutes\ndevice,start,end\na,0,100000\n", "speaks of minutes, but seconds are read"),
        ("# unit: ms\ndevice,start,duration\na,2024-03-01,90000\n", "set trace.duration_unit"),
        ("round,a,b,n_online\n0,1,0,1\n", "not read: 'n_online' (1)"),
        ("device,day,start,end\na,1,0,9000\na,2,0,9000\n", "from the midnight of its day, trace.unit"),
        ("device,start,duration\na,0,45:10\n", "one colon are read as hh:mm (trace.duration_unit"),
        (PLAIN + "Total (2 devices),0,9\n", "'Total (2 devices)' is read as a device"),
        ("Failures\nround,client\n0,a\n", "'Failures' suggests outages"),
        (PLAIN.replace("\na", "\nTotal,0,9\na"), "'Total' is read as a device"),
        (PLAIN.replace("\nb", "\na Total,0,9\nb"), "'a Total' is read as a device"),
        ("round,a,b,any\n0,1,0,1\n", "'any' is read as a device"),
        ("site,device,start,end\nnorth,1,0,9000\n", "if it tells devices apart, trace.device_column"),
        (PLAIN + "#a,0,5\n", "'#a' is read as a device"),
        ("device,start,duration\na,0,240\n", "every duration is shorter than a slot"),
        ("device,start,end\nPixel,0,9000\npixel,0,9000\n", "differ only in case"),
        ("device,start,end\na,0,172800\n", "always online"),
        ("device,start,end\na,0,172800\nb,0,0\nc,0,0\n", "2 of 3 devices are never online"),
    ],
    ids=lambda value: value[-30:] if isinstance(value, str) else "",
)
def test_what_looks_wrong_is_warned_of(read, content, warning):
    assert warning in "\n".join(summarise(read(content, days=2)).warnings)


@pytest.mark.parametrize(
    ("content", "options"),
    [
        ("site,device,start,end\nsouth,1,3600,14400\nnorth,1,0,7200\n", {}),
        ("site,device,time,state\nnorth,1,0,on\nsouth,1,3600,on\nnorth,1,7200,off\n", {}),
        ("site,device,0,1,2,3\nnorth,1,1,1,0,0\nsouth,1,0,1,1,1\n", {"layout": "devices_by_times"}),
        ("site + device,start,end\nnorth 1,0,7200\nsouth 1,3600,14400\n", {}),
    ],
)
def test_several_columns_may_name_a_device_together(read, content, options):
    trace = read(content, device_column="site + device", **options)
    assert drawn(trace) == STATES
    assert not trace.warnings


@pytest.fixture
def partitioned(tmp_path):
    table = pd.DataFrame({"device": ["007", "7"], "start": [0, 3600], "end": [7200, 14400]})
    table.to_parquet(tmp_path / "export.parquet", partition_cols=["device"])
    for name in ("_SUCCESS", "._SUCCESS.crc", "README.md"):
        (tmp_path / "export.parquet" / name).write_text("no table")
    return tmp_path / "export.parquet"


def test_plain_subfolders_may_tell_devices_apart(tmp_path):
    for site in "ab":
        (tmp_path / site).mkdir()
        HOURS.loc[[site]].assign(id=0).to_parquet(tmp_path / site / "part.parquet", index=False)
    assert "not read: 'folder' (a, b)" in read_trace(tmp_path, {})[1].warnings[0]
    assert drawn(read_trace(tmp_path, {"device_column": "folder+id", "slot_minutes": 60, "days": 4 / 24})[1]) == STATES


def test_a_folder_of_parquet_files_is_one_table(partitioned, tmp_path):
    settings, trace = read_trace(partitioned, {"slot_minutes": 60, "days": 4 / 24})
    assert drawn(trace) == STATES
    traces.create({"trace": settings}, {"source": partitioned}, tmp_path / "trace.npz")
    assert drawn(traces.load(tmp_path / "trace.npz")) == STATES
    assert not misread_traces.misread(settings, partitioned)


@pytest.mark.parametrize(
    ("name", "content", "message"),
    [
        ("device=8/a.parquet", written(HOURS.assign(state="offline").to_parquet), "a.parquet: has the columns .*state"),
        ("device=8/a.csv", PLAIN.encode(), "a.csv: damaged"),
        ("_delta_log/0.json", b"{}", "a Delta table"),
    ],
    ids=["other columns", "other format", "Delta"],
)
def test_no_part_of_a_folder_is_left_out_in_silence(partitioned, name, content, message):
    (partitioned / name).parent.mkdir()
    (partitioned / name).write_bytes(content)
    with pytest.raises(DataError, match=message):
        read_trace(partitioned, {})


def test_a_plain_table_gets_a_summary_its_reading_and_its_options_but_no_warning(read):
    line, reading, options = summarise(read(PLAIN)).lines("my.csv")
    assert reading.startswith("note: my.csv: rows are read as the times when a device is online")
    assert options.startswith("note: my.csv: options to paste")
    assert line.startswith("note: my.csv: ")
    for fact in ("2 devices", "4 hours", "4 slots of 1 hour", "online 62.5 %"):
        assert fact in line


@pytest.mark.parametrize(
    ("content", "options", "message"),
    [
        ("Title\n\n" + PLAIN + '"c\nd",0,5\ne,soon,5\n', {}, "line 8: start: 'soon' .*finite number"),
        ('device,start,end,note\na,0,5,"6 inch\nb,0,5,\n', {}, "line 2: a quotation mark is never closed"),
        (PLAIN + "b,0,\n", {}, "line 4: end: '' .*later row"),
        ("device;start;end\na;0,5;1.5\n", {}, "does not have the decimal mark"),
        ("device,start_s,end_ms\na,0,5\n", {}, "start .* seconds.* end .* milliseconds"),
        (PLAIN.replace("00", "00000000").replace("7200", "720"), {}, "line 2: start: '0' does not fit the other"),
        ("device,start,end\na,2024-02-28,2024-02-30\n", {}, "end: '2024-02-30' is not a date"),
        (
            "device,time,state\na,2024-10-27 02:30,on\n",
            {"time_zone": "Europe/Berlin"},
            "is ambiguous or does not exist",
        ),
        ("device,time,state\na,2024-10-27 02:30 CST,on\n", {"time_zone": "Asia/Kolkata"}, "ambiguous zone 'CST'"),
        ('round,client\n0,"[0, 1]"\n', {}, "line 2: client: .* seems to be a list"),
        ("<html><table>", {}, "holds HTML"),
        ("id,start,end,x\na,0,5,1\n", {"layout": "intervals", "time_column": "x"}, "'x' does not apply"),
        ("round,a,b\n0,1,0\n", {"intervals": "offline"}, "trace.intervals: 'offline' does not apply"),
        ("id,start,end\na,1.71029E+12,1.7103E+12\n", {}, "line 2: start: .* has lost its last digits"),
        ("id,day,start,end\na,1.5,08:00,09:00\n", {}, "line 2: day: '1.5' .*number of a day"),
        ("host,time,state\na,0,1\na,9,0\n", {"intervals": "offline"}, "line 2: state: '1' is neither"),
        ("id,month,day,start,end\na,2,28,8:00,9:00\na,3,1,8:00,9:00\n", {}, "line 3: month: '3' is in a second month"),
        ("id,date,0,1,2\na,2024-03-13,1,0,1\n", {}, "a row for each device and day"),
        ('[{"device": "a", "sessions": [{"id": 1, "start": 0, "end": 9}]}, {}]', {}, "nested values under sessions"),
        (PLAIN, {"longest_gap_minutes": 5}, "trace.longest_gap_minutes: 5 does not apply"),
        ("device,time,previous_state\na,0,offline\na,9,online\n", {}, "no column of states.*'previous_state'"),
        ("round,a,a\n0,1,0\n", {}, "column 3: 'a' occurs twice"),
        ("round,a\n0,1\n0,0\n", {}, "line 3: round: '0' occurs twice"),
        ("round,a,b\n0,1,0\n1,0.5,1\n", {}, "line 3: a: '0.5' is neither"),
        ("a,0,5\nb,0,7\n", {"device_column": "a", "start_column": "0", "end_column": "5"}, "expected a header"),
        (PLAIN, {"device_column": "devise"}, "trace.device_column: unknown column 'devise'.* 'device'"),
        (PLAIN, {"encoding": "klingon"}, "trace.encoding: 'klingon'"),
        (PLAIN, {"start": "2024-03-01"}, "has no dates"),
        (zipped({"a.csv": PLAIN, "b.csv": PLAIN}), {}, r"2 files \(a.csv, b.csv\); expected one table"),
        (b"%PDF-1.4\n1 0 obj\n", {}, "holds no text"),
        ("device,start,end\n1,0,5,7\n", {}, "line 2: 4 fields; expected 3"),
        (bytes(range(256)), {}, "holds no text"),
        (" \n", {}, "is empty"),
    ],
    ids=lambda value: value[:30] if isinstance(value, str) else "",
)
def test_what_cannot_be_read_is_named(read, content, options, message):
    with pytest.raises(OutageflError, match=message):
        read(content, **options)


def test_json_rows_have_the_limit_of_other_tables(read, monkeypatch):
    monkeypatch.setattr(grid, "MOST_CELLS", 8)
    with pytest.raises(DataError, match=r"mine: 3 rows .*9 cells.* 50,000,000 and 8"):
        read(json.dumps(ROWS))


@pytest.mark.slow
def test_oversized_tables_are_refused_under_caps_on_memory_and_time(tmp_path):
    (tmp_path / "long").write_text("device,start,end\n" + "".join(f"{n},0,9467280000\n" for n in range(1000)))
    (tmp_path / "bytes").write_bytes(gzip.compress(bytes(1 << 24)) * 600)
    (tmp_path / "rows").write_bytes(gzip.compress(b"\n" * 1_000_000) * 51)
    with pd.ExcelWriter(tmp_path / "cells.xlsx") as book:
        pd.DataFrame(ROWS).to_excel(book)
        book.sheets["Sheet1"]["XFD1048576"] = "stray"
    code = """
from pathlib import Path
from outagefl.data.traces.custom import read
from outagefl.errors import OutageflError
for name in sys.argv[1:]:
    try:
        read(Path(name), slot_minutes=30, days=109575)
    except OutageflError as error:
        print(error)
"""
    done = capped.python(code, "long", "bytes", "rows", "cells.xlsx", cwd=tmp_path, seconds=30)
    assert done.returncode == 0, done.stderr
    lines = done.stdout.splitlines()
    assert lines[0].startswith("trace.days: 109575 with trace.slot_minutes: 30 makes 5,259,600 slots of 1,000 devices")
    limits = (traces.MOST_STATES, archives.TABLE_BYTES, grid.MOST_ROWS, grid.MOST_CELLS)
    documented = (ROOT / "docs/reference/limits.md").read_text().split("## Traces")[1].split("##")[0]
    for line, limit in zip(lines, limits, strict=True):
        assert f" {limit:,}" in line.partition("expected")[2]
        assert f"| {limit:,} |" in documented
