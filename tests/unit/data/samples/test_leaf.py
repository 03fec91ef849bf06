"""LEAF's JSON as the data set own_data."""

import json
import lzma
import shutil

import numpy as np
import pytest

from tests.support.own_data import assert_refused, prepared, written

VECTORS = {"x": [[1, 2.5], [3, 4], [5, 6]], "y": [0.0, 1.0, 1.0]}


def leaf(**users):
    counts = [len(user["y"]) for user in users.values()]
    return json.dumps({"users": list(users), "num_samples": counts, "user_data": users})


def test_a_compressed_file_is_split_by_user_and_not_standardised(tmp_path):
    (tmp_path / "a.json.xz").write_bytes(lzma.compress(leaf(b=VECTORS, a=VECTORS, c={"x": [], "y": []}).encode()))
    data = prepared(tmp_path / "a.json.xz")
    assert (data.classes, data.writers.names, sorted(data.writers.test)) == (("0", "1"), ("a", "b"), [0, 1])
    assert all(sample in VECTORS["x"] for sample in data.x_train.tolist())
    assert "users without samples: c" in data.note


@pytest.mark.parametrize("packed", [False, True])
def test_folders_train_and_test_with_several_files_of_texts_are_the_parts(tmp_path, packed):
    source = tmp_path / "plays"
    written(source / "data/train/0.json", leaf(lear={"x": ["ab ", "b a"], "y": [" ", "b"]}))
    written(source / "data/train/1.json", leaf(puck={"x": ["aaa"], "y": ["b"]}))
    written(source / "data/test/0.json", leaf(puck={"x": ["ab!"], "y": [" "]}))
    written(source / "data/all_data/all.json", leaf(puck={"x": ["aaa"], "y": ["b"]}))
    if packed:
        shutil.make_archive(source, "zip", source)
    data = prepared(source.with_suffix(".zip") if packed else source)
    assert data.x_train.tolist() == [[3, 4, 2], [4, 2, 3], [3, 3, 3]]
    assert (data.x_test.tolist(), data.classes, data.vocabulary) == ([[3, 4, 1]], (" ", "b"), 5)
    assert np.array_equal(data.writers.train, [0, 0, 1])


@pytest.mark.parametrize(
    ("text", "facts"),
    [
        (leaf(a=VECTORS | {"x": [[1, 2], [3], [5, 6]]}), ["user a: x[1]", "(1,)", "(2,)"]),
        (leaf(a=VECTORS | {"x": [[1, 2], [3, None], [5, 6]]}), ["user a: x[1]", "nan", "finite"]),
        (leaf(a=VECTORS | {"x": [["id", "tweet"]] * 3}), ["user a: x[0]", "tweet", "numbers"]),
        (leaf(a=VECTORS | {"x": ["1.jpg"] * 3}), ["user a", "1.jpg", "table of labels"]),
        (leaf(a=VECTORS, b=VECTORS | {"x": [[1]] * 3}), ["user b", "(1,)", "user a"]),
        (leaf(a=VECTORS, b=VECTORS | {"y": [0, None, 1]}), ["user b: y[1]", "null"]),
        (leaf(a=VECTORS, b=VECTORS | {"y": [0, 1, 0.5]}), ["user b: y[2]", "continuous"]),
        (leaf(a=VECTORS | {"y": [0, 1]}), ["user a", "3 in x", "2 in y"]),
        (leaf(a=VECTORS).replace('["a"]', '["b"]'), ["user a", "users"]),
        (leaf(a=VECTORS)[:-5], ["line 1", "LEAF"]),
        (leaf(), ["no samples"]),
    ],
    ids=lambda value: value[-1] if isinstance(value, list) else "",
)
def test_a_bad_file_is_refused_with_the_user_and_the_sample(tmp_path, text, facts):
    assert_refused(written(tmp_path / "a.json", text), *facts)
