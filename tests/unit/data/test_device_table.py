"""Tables with the speeds of devices, and how clients get their rows."""

import json

import numpy as np
import pandas as pd
import pyarrow as pa
import pytest
from pyarrow import parquet

from outagefl import components
from outagefl.data import device_table
from outagefl.data.device_tables.device_table import read
from outagefl.errors import DataError
from outagefl.execution.provenance.input_summaries import summarise_source
from outagefl.simulation.scenario.devices import lognormal, table

HEADER = "samples_per_second,download_mbps,upload_mbps\n"


def prepared(folder, content, **options):
    (folder / "phones.csv").write_bytes(content.encode() if isinstance(content, str) else content)
    spec = {"device_table": {"kind": "device_table", **options}}
    device_table.create(spec, {"source": folder / "phones.csv"}, folder / "table.npz")
    return folder / "table.npz"


@pytest.mark.parametrize(
    "content",
    [
        HEADER + "40,12.5,3\n8,2,0.5\n",
        "model,Upload_Mbps,samples_per_second,download_mbps\r\nA,3,40,12.5\r\nB,0.5,8,2\r\n",
        "\ufeffsamples_per_second;download_mbps;upload_mbps\n40;12,5;3\n8;2;0,5\n".encode(),
    ],
    ids=["plain", "other columns", "from a German spreadsheet"],
)
def test_a_table_is_read_by_the_names_of_its_columns(content, tmp_path):
    file = prepared(tmp_path, content)
    assert device_table.load(file).tolist() == [[40, 12.5, 3], [8, 2, 0.5]]
    assert "2 devices: samples_per_second 8 to 40 (median 24)" in device_table.summarise(file).summary


@pytest.mark.parametrize(
    ("content", "message"),
    [
        ("speed,download_mbps,upload_mbps\n1,2,3\n", "no columns named 'samples_per_second'.*found: speed"),
        (HEADER.strip() + ",upload_mbps\n1,2,3,4\n", "2 columns named 'upload_mbps'"),
        (HEADER, "only a header"),
        (HEADER + "1,2,3\n4,0,6\n", "line 3: download_mbps.*'0'.*above 0"),
        (HEADER + "1,,3\n", "line 2: download_mbps.*not a finite number"),
        (HEADER + "1,2,fast\n", "line 2: upload_mbps.*'fast'"),
        (HEADER + "1,2,3\n1,2\n", "line 3: 2 fields"),
    ],
)
def test_a_bad_table_is_refused_with_its_place(content, message, tmp_path):
    with pytest.raises(DataError, match=f"phones.csv.*{message}"):
        prepared(tmp_path, content)


@pytest.mark.parametrize(
    ("name", "values", "is_harmless"),
    [
        ("count", "990 10", False),
        ("share", "99% 1%", False),
        ("unit", "kbps kbps", False),
        ("device", "a a", False),
        ("device", "7 8", True),
        ("model", "Pixel Pixel", True),
        ("Gerät", "a b", True),
    ],
)
def test_a_further_column_gets_a_warning_unless_it_names_the_rows_or_is_ignored(name, values, is_harmless, tmp_path):
    content = f"{name},{HEADER}" + "".join(f"{value},1,2,3\n" for value in values.split())
    warnings = device_table.summarise(prepared(tmp_path, content)).warnings
    assert [text.partition(" (")[0] for text in warnings] == [f"columns that are not read: {name!r}"][is_harmless:]
    assert not device_table.summarise(prepared(tmp_path, content, ignore_columns=[name])).warnings


@pytest.mark.parametrize(
    ("content", "expected"),
    [
        (f"# bandwidths in kbit/s\n{HEADER}1,2,3\n", ["speaks of kbit/s"]),
        (f"{HEADER}1,2,3\n# MB/s\n", ["speaks of MB/s"]),
        (f"# bandwidths in Mbit/s (Mbps)\n{HEADER}1,2,3\n", []),
        (f"model,{HEADER}Average,2,2,3\nA,1,2,3\nB,3,2,3\n", ["'Average' is read as a device"]),
    ],
)
def test_another_unit_in_a_comment_or_a_summary_among_the_rows_gets_a_warning(content, expected, tmp_path):
    warnings = device_table.summarise(prepared(tmp_path, content)).warnings
    assert all(words in warning for words, warning in zip(expected, warnings, strict=True))


def test_a_misspelt_column_to_ignore_is_refused(tmp_path):
    with pytest.raises(DataError, match=r"ignore_columns: .*'cuont'.*count"):
        prepared(tmp_path, f"count,{HEADER}5,1,2,3\n", ignore_columns=["cuont"])


def test_what_was_converted_or_skipped_is_in_the_summary(tmp_path):
    file = prepared(tmp_path, HEADER + '"1,125",2,3\n5,2,3\nTotal,4,6\n')
    assert device_table.load(file).tolist() == [[1125, 2, 3], [5, 2, 3]]
    totals, number = device_table.summarise(file).notes
    assert "row of totals" in totals
    assert number.startswith("'1,125' is read as 1125")


def test_the_speeds_of_a_plug_in_pass_the_checks_of_a_file(tmp_path, monkeypatch):
    def returning(rows):
        monkeypatch.setattr(components, "load", lambda *_: (lambda _: rows, {}))
        return prepared(tmp_path, "")

    [warning] = device_table.summarise(returning([[5, 20_000_000, 3]])).warnings
    assert "download_mbps of 20,000,000 or more; check that the unit is Mbit/s" in warning
    for rows, message in [
        (np.ones((3, 5)), r"the shape \(3, 5\)"),
        (np.ones((0, 3)), "the shape"),
        ([[1, 2, 3], [1, np.nan, 3]], "download_mbps nan for device 1"),
        ([[0, 2, 3]], "samples_per_second 0 for device 0"),
    ]:
        with pytest.raises(DataError, match=f"phones.csv: the reader 'device_table' returned {message}"):
            returning(rows)


def test_the_named_columns_of_a_plug_in_are_read_by_name(tmp_path, monkeypatch):
    frame = pd.DataFrame({"upload_mbps": [3], "samples_per_second": [1], "download_mbps": [2]})
    monkeypatch.setattr(components, "load", lambda *_: (lambda _: frame, {}))
    assert device_table.load(prepared(tmp_path, "")).tolist() == [[1, 2, 3]]


@pytest.mark.parametrize(("clients", "counts"), [(2, [0, 1, 1]), (3, [1, 1, 1]), (7, [2, 2, 3])])
def test_every_row_is_used_once_before_any_is_used_again(clients, counts, tmp_path):
    file = prepared(tmp_path, HEADER + "1,5,5\n2,5,5\n3,5,5\n")
    speeds = table.speeds(clients, np.random.default_rng(0), device_table=file)
    assert sorted(np.bincount(speeds[:, 0].astype(int), minlength=4)[1:]) == counts


def test_lognormal_speeds_have_the_given_medians_and_spreads():
    medians = {"samples_per_second": 50, "download_mbps": 20, "upload_mbps": 5}
    speeds = lognormal.speeds(20_000, np.random.default_rng(0), **medians, compute_spread=1, bandwidth_spread=0.5)
    assert np.median(speeds, axis=0) == pytest.approx([50, 20, 5], rel=0.03)
    assert np.log(speeds).std(axis=0) == pytest.approx([1, 0.5, 0.5], rel=0.03)
    assert lognormal.speeds(2, np.random.default_rng(0), **medians).tolist() == [[50, 20, 5]] * 2


@pytest.mark.parametrize("in_folder", [False, True])
def test_a_small_parquet_file_whose_repeated_texts_are_huge_is_refused(in_folder, tmp_path):
    texts = pa.DictionaryArray.from_arrays(np.zeros(100_000, dtype=np.int32), ["x" * 100_000])
    parquet.write_table(pa.table({"samples_per_second": texts}), tmp_path / "part.parquet", store_schema=False)
    with pytest.raises(DataError, match="bytes"):
        read(tmp_path if in_folder else tmp_path / "part.parquet")


@pytest.mark.parametrize("values", [("<1%", ">90%"), ("kbps", "Mbps")])
def test_amounts_and_units_are_not_taken_for_names_and_other_lists_are_named(tmp_path, values):
    records = [{"samples_per_second": 1, "download_mbps": 2, "upload_mbps": 3, "extra": each} for each in values]
    (tmp_path / "a.json").write_text(json.dumps({"devices": records, "counts": [9, 1]}))
    summary = summarise_source("device_table", {"kind": "device_table"}, tmp_path / "a.json")
    assert summary.warnings[0].startswith("columns that are not read: 'extra'")
    assert "lists beside the records that are not read: counts" in summary.notes
