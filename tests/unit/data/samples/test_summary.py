"""What users are shown of prepared floats and tokens, and the checks that any reader's samples must pass."""

import numpy as np
import pytest

from outagefl import components
from outagefl.analysis.figures.standard import datasets
from outagefl.data import image_data
from outagefl.data.image_data import DataSplits, Writers
from outagefl.errors import DataError
from outagefl.execution.provenance.input_summaries import summarise_source
from tests.support.own_data import prepared, sensors, written


def summary_of(tmp_path, table, **options):
    return summarise_source("dataset", {"kind": "own_data", **options}, written(tmp_path / "t.csv", table))


def test_the_summary_of_a_table_counts_samples_features_and_users(tmp_path):
    summary = summary_of(tmp_path, sensors())
    assert "48 training samples" in summary.summary
    assert "12 test samples of 2 features" in summary.summary
    assert "3 users" in summary.notes[0]
    assert not summary.warnings


def test_the_summary_of_texts_gives_length_and_vocabulary(tmp_path):
    assert "9 tokens from a vocabulary of" in summary_of(tmp_path, sensors(), text_column="tilt", length=9).summary


def test_the_summary_warns_of_unlike_scales_and_of_users_without_test_samples(tmp_path):
    table = sensors()
    table.loc[0, "user"] = "dee"
    scales, untested = summary_of(tmp_path, table, standardise=False).warnings
    assert "dataset.standardise" in scales
    assert "without test samples" in untested
    assert untested.endswith("dee")


@pytest.mark.parametrize(("options", "axis"), [({}, "feature"), ({"text_column": "tilt"}, "step")])
def test_the_sample_sheet_of_floats_and_tokens_has_a_band_for_each_class(tmp_path, options, axis):
    data = prepared(written(tmp_path / "t.csv", sensors()), **options)
    axes = datasets.sample_sheet(data).axes[0]
    assert [label.get_text() for label in axes.get_yticklabels()] == ["sit", "walk"]
    assert (axes.get_xlabel(), axes.images[0].get_array().shape) == (axis, (21, *data.sample_shape))


LABELS = np.array([0, 1])


@pytest.mark.parametrize(
    ("x", "fields", "options", "message"),
    [
        (np.float32([[1], [np.inf]]), {}, {}, "training sample 1 holds inf.*finite"),
        (np.int32([[1], [3]]), {"vocabulary": 3}, {}, "training sample 1 holds 3.*0 to 2"),
        (np.float32([[1], [2]]), {}, {"image_size": 8}, "image_size: 8.*float32.*8-bit images"),
        (np.float32([[1], [2]]), {"writers": Writers(("a",), LABELS, LABELS)}, {}, "user indices.*training.*0 to 0"),
    ],
)
def test_unfit_samples_of_any_reader_are_refused(tmp_path, monkeypatch, x, fields, options, message):
    images = DataSplits("toy", ["a", "b"], (x, LABELS), (x, LABELS), **fields)
    monkeypatch.setattr(components, "load", lambda *_: (lambda _: images, {}))
    with pytest.raises(DataError, match=message):
        image_data.create({"dataset": {"kind": "digits", **options}}, {}, tmp_path / "prepared")
