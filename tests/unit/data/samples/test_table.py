"""Tables of features and of texts as the data set own_data."""

import gzip
import shutil

import numpy as np
import pandas as pd
import pytest

from outagefl.data import holdout, image_data
from outagefl.data.images import limits
from outagefl.data.samples import samples
from tests.support.own_data import assert_refused, prepared, sensors, written


def test_a_share_of_each_user_is_held_out_and_features_are_standardised(tmp_path):
    data = prepared(written(tmp_path / "t.csv", sensors()))
    assert (data.x_train.shape, data.x_train.dtype, data.classes) == ((48, 2), np.float32, ("sit", "walk"))
    assert data.writers.names == ("ann", "bob", "cy")
    assert np.bincount(data.writers.test).tolist() == [4, 4, 4]
    np.testing.assert_allclose(data.x_train.mean(axis=0), 0, atol=1e-6)
    np.testing.assert_allclose(data.x_train.std(axis=0), 1, atol=1e-6)


def test_without_users_a_share_of_each_class_is_held_out(tmp_path):
    data = prepared(written(tmp_path / "t.csv", sensors()), ignore_columns=["user"], test_share=0.1)
    assert data.writers is None
    assert np.bincount(data.y_test).tolist() == [3, 3]


def test_statistics_come_from_the_training_part_and_a_constant_feature_is_only_centred(tmp_path):
    text = "a,b,y,part\n1700000001,0.1,0,train\n1700000003,0.1,1,Train\n1700000102,2.1,1,test\n5,5,0,val\n"
    options = {"label_column": "y", "split_column": "part"}
    data = prepared(written(tmp_path / "t.csv", text), **options)
    assert data.x_train.tolist() == [[-1, 0], [1, 0]]
    assert data.x_test.tolist() == [[100, 2]]
    assert "for validation that are not used, since tuning holds out training samples: 1 of 4" in data.note
    assert prepared(tmp_path / "t.csv", standardise=False, **options).x_test[0, 1] == np.float32(2.1)


WRITERS = {
    "t.parquet": lambda table, path: table.to_parquet(path),
    "t.csv.gz": lambda table, path: path.write_bytes(gzip.compress(table.to_csv(index=False).encode())),
    "index.csv": lambda table, path: table.to_csv(path),
    "german.csv": lambda table, path: table.to_csv(path, sep=";", decimal=",", index=False),
    "partitioned": lambda table, path: table.to_parquet(path, partition_cols=["user"]),
    "folder": lambda table, path: written(path / "t.csv", table),
    "t.tar.gz": lambda table, path: shutil.make_archive(path.with_name("t"), "gztar", path.with_name("plain")),
}


@pytest.mark.parametrize("name", WRITERS)
def test_every_way_to_store_a_table_gives_the_same_samples(tmp_path, name):
    expected = prepared(written(tmp_path / "plain" / "t.csv", sensors()))
    shutil.rmtree(tmp_path / "plain" / "prepared")
    WRITERS[name](sensors(), tmp_path / name)
    data = prepared(tmp_path / name)
    assert np.array_equal(data.x_train, expected.x_train)
    assert np.array_equal(data.writers.test, expected.writers.test)


@pytest.mark.parametrize(
    ("labels", "classes"),
    [(["10", "9", "9.0", "-1"], ("-1", "9", "10")), (["none", "mild", "-", "mild"], ("-", "mild", "none"))],
)
def test_numeric_labels_are_ordered_by_value_and_names_alphabetically(tmp_path, labels, classes):
    table = pd.DataFrame({"on": [True, False] * 4, "label": labels * 2})
    data = prepared(written(tmp_path / "t.csv", table), standardise=False)
    assert data.classes == classes
    assert set(data.x_train.ravel()) <= {0, 1}


@pytest.mark.parametrize(
    ("text", "options", "facts"),
    [
        ("a,label\n1,x\n,y\n", {}, ["line 3: a", "missing", "expected a number"]),
        ("a,label\n1,x\nNaN,y\n", {}, ["line 3: a", "'NaN'", "missing"]),
        ("a,label\n1,x\ninf,y\n", {}, ["line 3: a", "'inf'", "finite"]),
        ("a,label\n1,x\n1e60,y\n", {}, ["line 3: a", "1e+60", "float32"]),
        ("a,label\n1,x\n2,x\n3o,y\n", {}, ["line 4: a", "'3o'", "number"]),
        ("a,label\n1,x\n2,\n", {}, ["line 3: label", "missing"]),
        ("a,user,label\n1,u,x\n2,,y\n", {}, ["line 3: user", "missing"]),
        ("a,label\n1,x\n2,x\n", {}, ["label", "always 'x'", "two or more"]),
        ("a,label\n1,1\n2,2.5\n", {}, ["line 3: label", "2.5", "continuous"]),
        ("a,label\n" + "".join(f"1,{n}\n" for n in range(99)), {}, ["99 different labels", "continuous"]),
        ("a,b,label\n1,2,x\n1,y\n1,2,y\n", {}, ["line 3", "2 fields", "expected 3"]),
        ("a,city,label\n1,Rome,x\n2,Oslo,y\n", {}, ["line 2: city", "'Rome'", "ignore_columns", "text_column"]),
        ("file,label\na.png,x\nb.png,y\n", {}, ["'a.png'", "folder"]),
        ("a,target\n1,x\n2,y\n", {}, ["dataset.label_column", "a, target"]),
        ("a,label\n1,x\n2,y\n", {"label_column": "lable"}, ["'lable'", "did you mean 'label'"]),
        ("a,label\n1,x\n2,y\n", {"user_column": "a", "ignore_columns": ["a"]}, ["'a'", "one role"]),
        ("a,a,label\n1,1,x\n2,1,y\n", {}, ["2 columns", "'a'"]),
        ("user,label\n1,x\n2,y\n", {}, ["no column of features"]),
        ("a,label\n", {}, ["no row"]),
        ("1,0\n2,1\n", {}, ["no header"]),
        ("a,label\n1,x\n2,y\n", {}, ["no test part", "two or more"]),
        ("a,s,label\n1,train,x\n2,later,y\n", {"split_column": "s"}, ["line 3: s", "'later'", "train, test"]),
        ("a,s,label\n1,test,x\n2,test,y\n", {"split_column": "s"}, ["only test", "train"]),
        ("a,s,label\n1,train,x\n2,test,y\n", {"split_column": "s"}, ["training samples", "always 'x'"]),
        ("a,label\n1,x\n2,y\n", {"image_size": 8}, ["dataset.image_size: 8", "numeric features"]),
        ("a;label\n1,500;x\n2,500;y\n", {}, ["line 2: a", "dataset.decimal"]),
        ("a,label\né,x\n", {"encoding": "ascii"}, ["dataset.encoding"]),
        ("t,label\nhi,x\n,y\n", {"text_column": "t"}, ["line 3: t", "missing"]),
        ("t,label\nhi,x\nho,y\n", {"text_column": "t", "standardise": True}, ["dataset.standardise", "texts"]),
    ],
    ids=lambda value: value[-1] if isinstance(value, list) else "",
)
def test_a_bad_table_is_refused_with_its_place_and_what_was_expected(tmp_path, text, options, facts):
    assert_refused(written(tmp_path / "t.csv", text), *facts, **options)


TEXTS = 'text,label,part\nab,0,train\n"zzb,ca",1,train\naé,1,test\n'


def test_texts_keep_their_end_are_padded_at_the_start_and_use_the_training_vocabulary(tmp_path):
    data = prepared(written(tmp_path / "t.csv", TEXTS), text_column="text", split_column="part", length=4)
    assert data.x_train.tolist() == [[0, 0, 3, 4], [4, 2, 5, 3]]
    assert data.x_test.tolist() == [[0, 0, 3, 1]]
    assert (data.vocabulary, data.x_train.dtype) == (6, np.int32)
    assert "1 text cut" in data.note


def test_the_default_length_is_that_of_the_longest_training_text(tmp_path):
    assert prepared(written(tmp_path / "t.csv", TEXTS), text_column="text", split_column="part").sample_shape == (6,)


def test_too_many_classes_or_tokens_are_refused(tmp_path, monkeypatch):
    source = written(tmp_path / "t.csv", TEXTS)
    monkeypatch.setattr(limits, "BYTES", 1000)
    assert_refused(source, "3 texts", "limit", "dataset.length", text_column="text", split_column="part", length=100)
    monkeypatch.setattr(samples, "MOST_CLASSES", 1)
    assert_refused(source, "2 different labels", "limit: 1", text_column="text")


@pytest.mark.parametrize("options", [{}, {"text_column": "tilt"}])
def test_tuning_holds_out_training_samples_of_each_user(tmp_path, options):
    data = prepared(written(tmp_path / "t.csv", sensors()), **options)
    holdout.create(
        {"dataset": {"kind": "own_data"}, "holdout": 0.25}, {"dataset": tmp_path / "prepared"}, tmp_path / "h"
    )
    held = image_data.load(tmp_path / "h")
    assert np.bincount(held.writers.test).tolist() == [4, 4, 4]
    assert (held.vocabulary, held.x_test.dtype, len(held.x_train)) == (data.vocabulary, data.x_train.dtype, 36)
