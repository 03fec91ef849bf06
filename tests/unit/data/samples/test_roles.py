"""In a table of samples, a row number is neither a feature nor a user, and a first row of values is no header."""

import sys

import numpy as np
import pandas as pd
import pytest

from outagefl.__main__ import main
from outagefl.compat.misread_images import misread
from tests.support.own_data import assert_refused, prepared, sensors, written

ROWS = np.arange(60)


@pytest.mark.parametrize(
    ("name", "values"),
    [
        ("Id", ROWS + 1),
        ("k", ROWS),
        ("k", ROWS + 1.0),
        ("sample_id", 1000 + ROWS * 7 % 60),
        ("Unnamed: 0.1", ROWS * 3),
        ("index", ROWS % 40),
    ],
)
def test_a_row_number_is_not_a_feature(tmp_path, name, values):
    expected = prepared(written(tmp_path / "a/t.csv", sensors()))
    source = written(tmp_path / "b/t.csv", sensors().assign(**{name: values}))
    data = prepared(source)
    assert np.array_equal(data.x_train, expected.x_train)
    assert f"not features: {name}" in data.note
    assert misread("own_data", source, {"kind": "own_data"})
    assert not misread("own_data", source, {"kind": "own_data", "ignore_columns": [name]})


@pytest.mark.parametrize(("name", "values"), [("year", 1960 + ROWS), ("hour", ROWS % 24), ("price_index", ROWS * 3)])
def test_other_whole_numbers_stay_features_and_keep_their_runs(tmp_path, name, values):
    source = written(tmp_path / "t.csv", sensors().assign(**{name: values}))
    assert prepared(source).sample_shape == (3,)
    assert not misread("own_data", source, {"kind": "own_data"})


def test_a_row_number_is_not_taken_for_the_user(tmp_path):
    source = written(tmp_path / "t.csv", sensors().rename(columns={"user": "owner"}).assign(user=ROWS))
    assert_refused(source, "'user'", "every row", "dataset.ignore_columns", "dataset.user_column")
    assert prepared(source, ignore_columns=["user"], user_column="owner").writers.names == ("ann", "bob", "cy")


@pytest.mark.parametrize(
    ("rows", "header", "options"),
    [
        ("5.1,3.5,1.4,setosa\n4.9,3.0,1.3,virginica\n", "a,b,c,label", {}),
        ("5.1,3.5,1.4,setosa\n4.9,3.0,1.3,virginica\n", "a,b,c,label", {"label_column": "setosa"}),
        ("5.1,3.5,1.4,0\n4.9,3.0,1.3,1\n", "a,b,c,label", {"label_column": "0"}),
        ("2,2,yes\n3,1,no\n", "a,b,label", {}),
        ("good day,en\nguten Tag,de\n", "text,label", {"label_column": "en", "text_column": "good day"}),
    ],
)
def test_a_first_row_of_values_is_not_a_header(tmp_path, rows, header, options):
    first, second = rows.splitlines(keepends=True)
    body = first + (second + first.replace("1", "7").replace("2", "8").replace("day", "night")) * 5
    assert_refused(written(tmp_path / "t.csv", body), "no header", "first row", **options)
    data = prepared(written(tmp_path / "t.csv", f"{header}\n{body}"), text_column="text" if "text" in header else None)
    assert len(data.y_train) + len(data.y_test) == 11


@pytest.mark.parametrize("header", ["0,1,2,3", "400,410,420,kind", "7,3,5,label", "a,b,c,spam"])
def test_numbers_and_class_names_can_still_name_columns(tmp_path, header):
    table = pd.DataFrame(np.random.default_rng(0).normal(size=(20, 3))).assign(y=["spam", "ham"] * 10)
    source = written(tmp_path / "t.csv", f"{header}\n{table.to_csv(index=False, header=False)}")
    assert prepared(source, label_column=header.rpartition(",")[2]).sample_shape == (3,)


@pytest.mark.parametrize(
    ("arguments", "status", "words"),
    [
        ("--data t.csv --data-option ignore_columns=tilt", 0, "1 feature"),
        ("--data t.csv --data-option label_column=kind", 1, "'kind'"),
        ("--data absent.csv", 1, "absent.csv: no such file"),
        ("--data-option length=3", 1, "--data"),
    ],
)
def test_check_reads_a_table_without_a_study(tmp_path, monkeypatch, capsys, arguments, status, words):
    monkeypatch.chdir(tmp_path)
    written(tmp_path / "t.csv", sensors())
    monkeypatch.setattr(sys, "argv", ["outagefl", "check", *arguments.split()])
    assert (main() or 0) == status
    assert words in capsys.readouterr().out
