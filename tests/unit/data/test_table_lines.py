"""Every line of a table is used or skipped for a reason, and a form that is not read comes with its conversion."""

import textwrap

import pandas as pd
import pytest

from outagefl.data.tables import table as tables
from outagefl.errors import DataError

HEADER = "device,start,end,note\n"


def read(folder, text):
    (folder / "mine").write_bytes(text.encode())
    return tables.read_table(folder / "mine", lambda row: len({"device", "start", "end"}.intersection(row)))


@pytest.mark.parametrize("end", ["\n", "\r\n", "\r"])
@pytest.mark.parametrize(
    "text",
    [
        HEADER + "a,0,1,x\nb,2,3,y",
        "\n" + HEADER + "a,0,1,x\n\n,,,\nb,2,3,y\n\n",
        "\n" + HEADER + 'a,0,1,"x, y"\n\n,,,\nb,2,3,y\n \n',
        HEADER + 'a,0,1,"First, this\n\nthen, that, and, more"\nb,2,3,y\n',
        "device start end\n\na 0 1\nb 2 3\n",
    ],
)
def test_blank_lines_and_texts_of_several_lines_need_no_remark(text, end, tmp_path):
    table = read(tmp_path, text.replace("\n", end))
    assert (len(table.rows), table.notes, table.warnings) == (2, [], [])


@pytest.mark.parametrize("separator", [",", "\t", ", "])
def test_rows_that_a_quotation_mark_swallows_are_named(separator, tmp_path):
    text = HEADER + 'a,0,1,"new\nb,2,3,x\nc,4,5,6"\nd,6,7,x\n'
    [warning] = read(tmp_path, text.replace(",", separator)).warnings
    assert "part of one cell since an earlier line opens a quotation: 3, 4." in warning


def test_rows_above_the_header_are_told_from_titles(tmp_path):
    table = read(tmp_path, "March\na,0,1,x\n" + HEADER + "b,2,3,y\n")
    assert table.notes == ["lines above the table that are skipped: 1"]
    assert table.warnings == ["lines that look like rows, but are skipped: 2. Move the header above them"]


def test_a_parser_that_drops_a_row_is_caught(tmp_path, monkeypatch):
    monkeypatch.setattr(tables, "without_remarks", lambda rows, *_: rows[1:])
    [warning] = read(tmp_path, HEADER + "a,0,1,x\nb,2,3,y\n").warnings
    assert warning.startswith("the input has 3 lines, but its reader accounts for 2 (1 as header, 1 as rows)")


@pytest.mark.parametrize(
    ("text", "problem"),
    [
        ('["a", 0, 5]\n["a", 7, 9]\n["b", 1, 2]\n', "a JSON list on each line"),
        ('{"a": [[0, 5], [7, 9]], "b": [[1, 2]]}', "nested values"),
        ('{"device": "a", "on": [[0, 5], [7, 9]]}\n{"device": "b", "on": [[1, 2]]}\n', "nested values"),
        ('[{"device": "a", "on": [[0, 5], [7, 9]]}, {"device": "b", "on": [[1, 2]]}]', "nested values"),
    ],
)
def test_the_error_for_a_form_that_is_not_read_shows_a_program_that_converts_it(text, problem, tmp_path, monkeypatch):
    monkeypatch.chdir(tmp_path)
    with pytest.raises(DataError, match=problem) as caught:
        read(tmp_path, text)
    exec(textwrap.dedent(str(caught.value).partition("\n")[2]), {})
    assert pd.read_csv("converted.csv").to_numpy().tolist() == [["a", 0, 5], ["a", 7, 9], ["b", 1, 2]]


@pytest.mark.parametrize("line", ['[0, "add", {"nodes": ["a", "b"]}]\n', '[["a", "b"], 0]\n'])
@pytest.mark.parametrize("count", [2, 300])
def test_json_lists_on_lines_are_not_cut_at_their_commas(line, count, tmp_path):
    with pytest.raises(DataError, match="a JSON list on each line, a form that is not read"):
        read(tmp_path, line * count)
