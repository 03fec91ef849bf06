"""Images and labels as arrays, in the forms that people have."""

import re

import numpy as np
import pytest
from numpy.testing import assert_array_equal

from outagefl.data.datasets.cifar10 import CLASSES
from outagefl.data.notes import marks_stand_in
from tests.support.archives import noise, npz_at, prepared, refused

X = noise(20, 32, 32, 3)
Y = np.arange(20) % 10
KERAS = "x_train y_train x_test y_test"


def file(tmp_path, x=X, y=Y, keys=KERAS, **more):
    arrays = dict(zip(keys.split(), (x[:10], y[:10], x[10:], y[10:]), strict=True))
    return npz_at(tmp_path / "a.npz", **arrays | more)


@pytest.mark.parametrize("kind", ["own_images", "cifar10"])
@pytest.mark.parametrize(
    ("changes", "note"),
    [
        ({"y": Y[:, None]}, "from a column"),
        ({"y": np.eye(10)[Y]}, "from one-hot rows"),
        ({"y": Y * 1.0}, "from floats"),
        ({"y": Y + 1}, "labels 1, 2, 3, 4 and 6 more converted to 0..9"),
        ({"y": np.array(CLASSES)[Y]}, "from class names"),
        ({"y": np.array(CLASSES, "S")[Y]}, "from class names"),
        ({"y": Y.astype(str)}, "from class names"),
        ({"x": np.float32(X / 255)}, "(0..1 scaled"),
        ({"x": X / 127.5 - 1}, "(-1..1 scaled"),
        ({"x": X * 1.0}, "(0..255 scaled"),
        ({"x": X.astype(int)}, "(0..255 scaled"),
        ({"x": X.astype(np.int16) * 8 - 1000}, "(-1000..1040 scaled"),
        ({"x": X.transpose(0, 3, 1, 2)}, "from channels first"),
        ({"keys": "train_images train_labels test_images test_labels", "val_images": X}, "not read: val_images"),
    ],
)
def test_every_form_gives_the_same_data(tmp_path, kind, changes, note):
    data = prepared(kind, file(tmp_path, **changes), tmp_path / "p")
    assert_array_equal([*data.x_train, *data.x_test], X)
    assert_array_equal([*data.y_train, *data.y_test], Y)
    [conversion] = [each for each in data.notes if note in each.text]
    assert not marks_stand_in(conversion)


def test_a_validation_part_stands_in_for_the_test_part(tmp_path):
    source = file(tmp_path, keys="trainX trainY X_val Y_val", class_names=np.array(CLASSES))
    data = prepared("own_images", source, tmp_path / "p", image_size=8)
    assert (data.classes, data.x_test.shape) == (CLASSES, (10, 8, 8, 3))
    substituted, resized = data.notes
    assert re.match("X_val .*test part", substituted)
    assert "32×32 to 8×8" in resized
    assert all(map(marks_stand_in, data.notes))


def test_two_classes_of_one_name_are_refused(tmp_path):
    source = file(tmp_path, target_names=np.array([*CLASSES[:-1], "cat"]))
    refused("own_images", source, "target_names: 'cat' occurs twice")


def test_a_folder_of_flat_arrays_without_a_split(tmp_path):
    np.save(tmp_path / "data.npy", noise(20, 64) > 99)
    np.save(tmp_path / "target.npy", np.where(Y < 5, -1, 1))
    data = prepared("own_images", tmp_path, tmp_path / "p")
    assert (data.classes, data.x_test.shape, data.x_test.max()) == (("-1", "1"), (4, 8, 8, 1), 255)


@pytest.mark.parametrize(("axis", "shape"), [("first", (7, 8, 6)), ("last", (6, 7, 8))])
def test_an_option_names_the_axis_of_many_channels(tmp_path, axis, shape):
    source = file(tmp_path, noise(20, 6, 7, 8))
    assert prepared("own_images", source, tmp_path / "p", channel_axis=axis).x_test.shape[1:] == shape


@pytest.mark.parametrize(
    ("changes", "message"),
    [
        ({"y": np.ones((20, 14))}, "y_train: row 0 .* not multi-label"),
        ({"y": Y / 2}, "y_train: the label 0.5; expected whole numbers"),
        ({"y": Y - 1}, "the label -1 .*class or .*unlabelled"),
        ({"y": X[..., 0]}, "y_train: .* expected one class for each image"),
        ({"y_test": Y[:10] % 9}, "y_test lacks the classes 9$"),
        ({"y_test": np.array(CLASSES)}, "one holds names and the other numbers"),
        ({"x": noise(20, 8, 8, 8)}, "x_train: .* 3-D volumes.* dataset.channel_axis"),
        ({"x": noise(20, 8, 8, 8, 1)}, "not 3-D volumes"),
        ({"x": noise(20, 3, 8, 3)}, "channels first or last; set dataset.channel_axis"),
        ({"x": X * np.nan}, "x_train: has pixels that are NaN"),
        ({"x": X * 1.0, "x_test": X[10:] / 255}, "x_train reaches 255 and x_test reaches 1;"),
        ({"keys": "arr_0 arr_1 arr_2 arr_3"}, "arr_0, arr_1, arr_2, arr_3.* x_train"),
    ],
)
def test_what_is_unfit_or_ambiguous_is_named(tmp_path, changes, message):
    refused("own_images", file(tmp_path, **changes), message)


def test_digits_from_one_to_ten_are_not_shifted(tmp_path):
    refused("svhn", file(tmp_path, y=Y + 1), "10 could stand for the digit 0")


def test_test_images_without_labels_are_left_out(tmp_path):
    data = prepared("own_images", npz_at(tmp_path / "a.npz", x_train=X, y_train=Y % 2, x_test=X), tmp_path / "p")
    assert len(data.y_test) == 4
    assert "arrays without labels that are not read: x_test" in data.note


def test_a_window_of_values(tmp_path):
    source = file(tmp_path, X.astype(int) + 30000)
    assert_array_equal(prepared("own_images", source, tmp_path / "p", pixel_min=30000, pixel_max=30255).x_train, X[:10])
    refused("own_images", source, "pixel_max: not set", pixel_min=5)
    refused("own_images", source, "pixel_max: 5 .*more than dataset.pixel_min, 5", pixel_min=5, pixel_max=5)
