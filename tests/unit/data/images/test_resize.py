"""The option ``image_size`` of every data set."""

import numpy as np
import pytest

from outagefl.data import image_data
from outagefl.data.images.resize import downsample
from outagefl.errors import DataError
from outagefl.study.resolve import assemble


@pytest.mark.parametrize(("height", "width", "size"), [(32, 32, 8), (28, 28, 8), (9, 14, 4), (5, 5, 1)])
def test_a_pixel_is_the_mean_of_its_area(height, width, size):
    images = np.random.default_rng(0).integers(0, 256, (7, height, width, 3), dtype=np.uint8)
    fine = images.repeat(size, axis=1).repeat(size, axis=2)
    expected = fine.reshape(7, size, height, size, width, 3).mean(axis=(2, 4)).round()
    assert np.array_equal(downsample(images, size), expected)


def digits(folder, **options):
    image_data.create({"dataset": {"kind": "digits", **options}}, {}, folder)
    return image_data.load(folder)


def test_both_parts_shrink_and_the_results_say_so(tmp_path):
    whole = digits(tmp_path / "whole")
    small = digits(tmp_path / "small", image_size=4)
    assert np.array_equal(small.x_train, downsample(whole.x_train, 4))
    assert np.array_equal(small.x_test, downsample(whole.x_test, 4))
    assert np.array_equal(small.y_train, whole.y_train)
    assert small.std == pytest.approx([small.x_train.std() / 255])
    assert small.note == "images averaged down from 8×8 to 4×4"
    assert digits(tmp_path / "same", image_size=8).note == ""


def test_images_are_not_enlarged(tmp_path):
    with pytest.raises(DataError, match=r"dataset.image_size: 9 .*at most.* 8×8"):
        digits(tmp_path / "large", image_size=9)
    assert not list(tmp_path.iterdir())


def test_a_factor_or_preset_sets_the_size_of_any_data_set():
    fields, unused = assemble({"engine": "server"}, {"dataset": "svhn"}, {"dataset.image_size": 16}, "here")
    assert fields["dataset"] == {"kind": "svhn", "image_size": 16}
    assert not unused
