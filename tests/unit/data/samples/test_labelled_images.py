"""Images beside a table of labels as the data set own_data."""

import shutil

import numpy as np
import pytest
from PIL import Image

from outagefl.data.datasets import own_images
from outagefl.errors import DataError
from tests.support.own_data import assert_refused, prepared, written

NAMES = ["a/i0.png", "a/i1.png", "b/deep/i2.png", "b/i3.png"]


def folder(tmp_path, table, names=NAMES):
    """Write images whose pixels all equal their position in ``names``, and a table beside them."""
    source = tmp_path / "scans"
    for value, name in enumerate(names):
        (source / name).parent.mkdir(parents=True, exist_ok=True)
        Image.fromarray(np.full((4, 4), value, np.uint8)).save(source / name)
    written(source / "labels.csv", table)
    return source


@pytest.mark.parametrize("packed", [False, True])
def test_images_are_found_by_stem_name_or_path_and_keep_their_labels_and_users(tmp_path, packed):
    source = folder(tmp_path, "id,age,label,user\ni3,7,y,p\ni0.png,,x,q\ndeep/i2,7,x,q\nC:\\old\\a\\i1.png,7,y,p\n")
    if packed:
        shutil.make_archive(source, "zip", source)
    data = prepared(source.with_suffix(".zip") if packed else source, image_size=2)
    pixels = np.concatenate([data.x_train, data.x_test])[:, 0, 0, 0]
    assert (data.x_train.dtype, data.sample_shape, sorted(pixels)) == (np.uint8, (2, 2, 1), [0, 1, 2, 3])
    assert np.array_equal(np.concatenate([data.y_train, data.y_test]), pixels % 2)
    assert np.array_equal(np.concatenate([data.writers.train, data.writers.test]), 1 - pixels % 2)


def test_folders_named_like_parts_split_the_images_and_unlisted_images_are_noted(tmp_path):
    names = ["train_images/i0.png", "train_images/i1.png", "test_images/i2.png", "test_images/i3.png"]
    data = prepared(folder(tmp_path, "id,label\ni0,x\ni1,y\ni2,x\n", names))
    assert data.x_test[:, 0, 0, 0].tolist() == [2]
    assert "images missing from labels.csv that are not read" in data.note


@pytest.mark.parametrize(
    ("table", "facts"),
    [
        ("id,label\ni0,x\ni9,y\n", ["labels.csv: line 3: id", "'i9'", "not among"]),
        ("id,label\ni0,x\ni0.png,y\n", ["line 3: id", "line 2", "one row"]),
        ("id,label\ni0,x\ni1,y\n", ["line 3: id", "a/i1.png, c/i1.png", "folder"]),
        ("id,twin,label\ni0,i2,x\ni3,i0,y\n", ["id, twin", "dataset.image_column"]),
        ("id,label\nu,x\nv,y\n", ["no column", "file names"]),
    ],
)
def test_a_table_that_does_not_name_one_image_a_row_is_refused(tmp_path, table, facts):
    assert_refused(folder(tmp_path, table, [*NAMES, "c/i1.png"]), *facts)


def test_the_table_of_labels_must_be_named_if_there_are_several(tmp_path):
    source = folder(tmp_path, "id,label\ni0,x\ni1,y\ni2,x\ni3,y\n")
    written(source / "other.csv", "a\n1\n")
    assert_refused(source, "labels.csv, other.csv", "dataset.label_file")
    assert len(prepared(source, label_file="labels.csv").x_train) == 2


def test_own_images_points_to_own_data_for_tables_and_flat_arrays(tmp_path):
    source = folder(tmp_path, "id,label\ni0,x\ni1,y\n", ["i0.png", "i1.png"])
    np.savez(tmp_path / "flat.npz", x=np.zeros((4, 12)), y=[0, 1, 0, 1])
    for refused in (source, source / "labels.csv", tmp_path / "flat.npz"):
        with pytest.raises(DataError, match="own_data"):
            own_images.read(refused)
