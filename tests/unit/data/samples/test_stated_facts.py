"""What file names, metadata and pandas' labels state is kept, or the input is refused."""

import json

import numpy as np
import pandas as pd
import pyarrow as pa
import pytest
from pyarrow import parquet

from outagefl import components
from outagefl.data.samples.summary import summarise
from outagefl.errors import DataError
from outagefl.execution.provenance.input_summaries import summarise_source
from outagefl.interactive.objects import GivenObjects
from tests.support.own_data import prepared

TABLE = pd.DataFrame(np.random.default_rng(0).normal(size=(80, 3)), columns=[*"abc"]).assign(label=np.arange(80) % 2)
X, Y = TABLE[[*"abc"]], TABLE["label"]


def parquet_folder(tmp_path, names, classes=(["no", "yes"],) * 2):
    (tmp_path / "data").mkdir()
    for name, rows, stated in zip(names, (TABLE[:50], TABLE[50:]), classes, strict=True):
        metadata = {"huggingface": json.dumps({"info": {"features": {"label": {"names": stated}}}})}
        table = pa.Table.from_pandas(rows, preserve_index=False).replace_schema_metadata(metadata)
        parquet.write_table(table, tmp_path / "data" / f"{name}.parquet")
    return tmp_path / "data"


def warnings_about(tmp_path, table):
    table.to_csv(tmp_path / "table.csv", index=False)
    prepared(tmp_path / "table.csv")
    return summarise(tmp_path / "prepared").warnings


@pytest.mark.parametrize("names", [("KDDTrain+", "KDDTest+"), ("mytrain", "mytest")])
def test_a_split_within_a_word_is_kept(tmp_path, names):
    data = prepared(parquet_folder(tmp_path, names))
    assert (len(data.y_train), len(data.y_test)) == (50, 30)


def test_plain_parquet_keeps_the_names_and_the_order_of_its_classes(tmp_path):
    folder = parquet_folder(tmp_path, ("train", "test"), (["yes", "no", "maybe"],) * 2)
    data = prepared(folder)
    assert (data.classes, data.y_test.tolist()) == (("yes", "no"), Y[50:].tolist())
    assert summarise(tmp_path / "prepared").warnings[0].endswith("numbered from 0: maybe")
    assert prepared(folder / "train.parquet").classes == ("yes", "no")


def test_a_label_without_a_stated_class_is_refused(tmp_path):
    with pytest.raises(DataError, match="entry 1: label: '1' has no class in the file's metadata"):
        prepared(parquet_folder(tmp_path, ("train", "test"), (["yes"],) * 2))


def test_parquet_files_that_number_their_classes_differently_are_refused(tmp_path):
    with pytest.raises(DataError, match=r"label: train\.parquet numbers the classes no, yes, but test\.parquet"):
        prepared(parquet_folder(tmp_path, ("train", "test"), (["no", "yes"], ["yes", "no"])))


@pytest.mark.parametrize("name", ["partition", "is_training_img", "train"])
def test_a_feature_that_is_named_like_a_split_gets_a_warning(tmp_path, name):
    (warning,) = warnings_about(tmp_path, TABLE.assign(**{name: np.arange(80) // 40}))
    assert f"{name!r} seems to state a split" in warning


def test_rows_that_coincide_by_chance_are_no_leak_but_copies_are(tmp_path):
    discrete = pd.DataFrame(np.random.default_rng(0).integers(5, size=(400, 5)), columns=[*"abcd", "label"])
    assert not warnings_about(tmp_path, discrete)
    assert "also among the training samples" in warnings_about(tmp_path, pd.concat([TABLE, TABLE]))[0]


@pytest.mark.parametrize(
    ("dataset", "message"),
    [
        (
            ((X[:50], Y[:50]), (X[50:][[*"cab"]], Y[50:])),
            "has the columns c, a, b; expected those of training, a, b, c",
        ),
        ((X[::-1], Y), "the same index in different orders"),
    ],
)
def test_pandas_objects_whose_labels_disagree_with_their_positions_are_refused(dataset, message):
    with pytest.raises(DataError, match=message):
        GivenObjects.of(None, dataset, None)


@pytest.mark.parametrize(
    ("dataset", "expected"),
    [
        ((X.assign(code=Y), Y), "give away the label: code;"),
        ((X.assign(is_test=X.index >= 60), Y), "'is_test' seems to state a split"),
        ((np.column_stack([np.arange(80), Y]), Y), "give away the label: x[:, 1];"),
        (((X[:50], Y[:50]), (255 * X[50:], Y[50:])), "both parts were scaled alike"),
        ((X, ["m", "f", "m", "?"] * 20), "the label ? is read as a class"),
        ((X, Y, ["Ann"] * 40 + ["ann"] * 40), "spelled in several ways: Ann, ann"),
    ],
)
def test_python_objects_get_the_warnings_of_files(tmp_path, dataset, expected):
    with GivenObjects.of(None, dataset, None).registered():
        (warning,) = summarise_source("dataset", {"kind": "given_data"}, tmp_path).warnings
    assert expected in warning


def test_a_reader_that_returns_something_else_is_named(tmp_path):
    def mine(_source):
        return X, Y

    with components.defined("dataset", [mine]), pytest.raises(DataError, match="'mine' returned a tuple"):
        summarise_source("dataset", {"kind": "mine"}, tmp_path)
