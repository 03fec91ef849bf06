"""Hugging Face data as objects and as files, and the partitions of flwr-datasets."""

import io
import sys

import numpy as np
import pandas as pd
import pytest
from PIL import Image

from outagefl.api import from_hugging_face
from outagefl.compat.misread_statements import misread
from outagefl.data.targets import NO_TARGET
from outagefl.errors import DataError
from outagefl.interactive.objects import GivenObjects
from tests.support.own_data import assert_refused, prepared, sensors

pytestmark = pytest.mark.slow  # importing the library takes seconds

N = NO_TARGET
NAMES = ("truck", "bird", "never seen")


@pytest.fixture
def hf():
    return pytest.importorskip("datasets")


def pictures(hf, shades, labels=None):
    """Return images of one shade each, whose class is the shade's parity."""
    columns = {"img": [Image.new("RGB", (4, 4), (shade, 0, 0)) for shade in shades]}
    columns["kind"] = labels or [shade % 2 for shade in shades]
    return hf.Dataset.from_dict(columns, hf.Features({"img": hf.Image(), "kind": hf.ClassLabel(names=list(NAMES))}))


def png(shade):
    Image.new("L", (4, 4), shade).save(stream := io.BytesIO(), "png")
    return stream.getvalue()


def shades_of(x):
    return x[:, 0, 0, 0].tolist()


class Partitioner:
    """The public interface of flwr-datasets' class of this name, whose requirements conflict with our lock."""

    def __init__(self, dataset, num_partitions):
        self.dataset, self.num_partitions = dataset, num_partitions

    def is_dataset_assigned(self):
        return self.dataset is not None

    def load_partition(self, partition_id):
        return self.dataset.shard(self.num_partitions, partition_id, contiguous=True)


class FederatedDataset:
    def __init__(self, splits, partitioners):
        self._splits = splits
        self.partitioners = {split: Partitioner(splits[split], count) for split, count in partitioners.items()}

    def load_partition(self, partition_id, split):
        return self.partitioners[split].load_partition(partition_id)

    def load_split(self, split):
        if split not in self._splits:
            raise ValueError(f"The given split: '{split}' is not present")
        return self._splits[split]


@pytest.mark.parametrize("form", ["parquet", "saved"])
def test_files_keep_their_split_and_class_names(tmp_path, hf, form):
    splits = {"train": pictures(hf, range(6)), "test": pictures(hf, [7, 8]), "extra": pictures(hf, [9])}
    if form == "saved":
        hf.DatasetDict(splits).save_to_disk(tmp_path / "hub")
    else:
        for split, rows in splits.items():
            rows.to_parquet(tmp_path / "hub" / "data" / f"{split}-00000-of-00001.parquet")
    before = sorted((tmp_path / "hub").rglob("*"))
    data = prepared(tmp_path / "hub", image_size=2)
    assert (shades_of(data.x_train), shades_of(data.x_test)) == ([0, 1, 2, 3, 4, 5], [7, 8])
    assert (data.classes, data.y_test.tolist(), data.sample_shape) == (NAMES, [1, 0], (2, 2, 3))
    assert "extra" in data.note
    assert sorted((tmp_path / "hub").rglob("*")) == before


def test_parquet_of_another_writer_holds_images_or_token_lists(tmp_path, hf):
    columns = {"img": [{"bytes": png(shade), "path": "a"} for shade in range(10)], "label": list("ab") * 5}
    columns["user"] = [1, 2] * 5
    pd.DataFrame(columns | {"ids": [[850, 636, 7], [5, 9]] * 5}).to_parquet(file := tmp_path / "a.parquet")
    assert_refused(file, "img, ids could hold the samples")
    data = prepared(file, image_column="img")
    assert [shade % 2 for shade in shades_of(data.x_train)] == data.y_train.tolist() == data.writers.train.tolist()
    data = prepared(file, text_column="ids", targets="tokens")
    assert sorted(data.y_test.tolist()) == [[9, N], [636, 7]]
    assert_refused(file, "train row 1", "pad or crop", text_column="ids")
    assert_refused(file, "set integers to tokens or features", ignore_columns=["img"])


@pytest.mark.parametrize(
    ("image", "fact"), [({"bytes": None, "path": "a.png"}, "only its path"), ({"bytes": b"no", "path": "a"}, "row 0")]
)
def test_an_image_that_is_absent_or_damaged_is_refused(tmp_path, hf, image, fact):
    pd.DataFrame({"img": [image] * 4, "label": [0, 1] * 2}).to_parquet(tmp_path / "a.parquet")
    assert_refused(tmp_path / "a.parquet", fact)


def test_the_missing_library_is_named(tmp_path, monkeypatch):
    monkeypatch.setitem(sys.modules, "datasets", None)
    sensors().assign(input_ids=[[1, 2]] * 60).to_parquet(tmp_path / "a.parquet")
    assert_refused(tmp_path / "a.parquet", "pip install datasets")
    assert prepared(tmp_path / "a.parquet", ignore_columns=["input_ids"]).sample_shape == (2,)


def test_the_mask_and_the_labels_of_a_tokenizer_say_what_counts(hf):
    columns = {"input_ids": [[50, 7, 8, 9]], "attention_mask": [[0, 1, 1, 1]], "text": ["abc"]}
    for more, expected in [({}, [8, 9, N]), ({"labels": [[50, N, N, 9]]}, [N, 9, N])]:
        rows = hf.Dataset.from_dict(columns | more).with_format("torch")
        x, y = from_hugging_face(rows, rows, targets="tokens").test
        assert (x.tolist(), y.tolist()) == ([[7, 8, 9]], [expected])


def test_validation_replaces_a_test_split_with_hidden_labels(hf):
    splits = {"train": pictures(hf, range(4)), "test": pictures(hf, [5], [-1]), "validation": pictures(hf, [6])}
    assert shades_of(from_hugging_face(hf.DatasetDict(splits)).test[0]) == [6]


def test_compare_takes_features_with_numbers_to_predict(hf):
    rows = hf.Dataset.from_dict({"a": [1, 2, 3, 4], "b": [True, False] * 2, "label": [0.5, 1.5, 2.5, 3.5]})
    given = GivenObjects.of(None, (rows.select([3, 1, 2]), rows.select([0])), None, "regression")
    data = given.functions["dataset"](None)
    assert (data.train[1].tolist(), data.test[0].shape) == ([[3.5], [1.5], [2.5]], (1, 2))
    np.testing.assert_allclose(data.train[0][:, 0], np.array([1, -1, 0]) * 1.5**0.5, atol=1e-6)


@pytest.mark.parametrize(
    ("partitioners", "test_users"), [({"train": 3}, ["(common test set)"] * 3), ({"train": 3, "test": 3}, list("012"))]
)
def test_partitions_become_users(hf, partitioners, test_users):
    splits = {"train": pictures(hf, range(6)), "test": pictures(hf, [7, 8, 9])}
    data = from_hugging_face(FederatedDataset(splits, partitioners))
    names = np.array(data.writers.names)
    assert (shades_of(data.train[0]), names[data.writers.train].tolist()) == (list(range(6)), list("001122"))
    assert names[data.writers.test].tolist() == test_users


@pytest.mark.parametrize(
    ("change", "options", "message"),
    [
        (lambda rows: rows, {"label_colum": "kind"}, "unknown option 'label_colum'; did you mean 'label_column'"),
        (lambda rows: rows, {"label_column": "knd"}, "unknown column 'knd'"),
        (lambda rows: rows, {"length": 3}, "length: 3 does not apply to a column of images"),
        (lambda rows: rows.remove_columns("kind"), {}, "has no column 'label'"),
        (lambda rows: rows.remove_columns("img").add_column("text", list("abcd")), {}, "name them as text_column"),
        (lambda rows: rows.with_transform(dict), {}, "expected Dataset.map"),
        (lambda rows: rows.to_iterable_dataset(), {}, "without streaming"),
        (lambda rows: {"all": rows}, {}, "expected one called train"),
        (lambda rows: {"train": rows, "test": rows.remove_columns("img")}, {}, "'img' is None in test"),
        (lambda rows: {"train": rows, "test_matched": rows}, {}, "seem to state a split"),
        (lambda rows: rows.add_column("is_test", [0, 0, 1, 1]), {}, "seem to state a split"),
        (lambda rows: rows.remove_columns("img").add_column("set", ["train", "test"] * 2), {}, "split_column to set"),
        (lambda rows: Partitioner(None, 2), {}, "the partitioner has no data"),
    ],
)
def test_what_cannot_be_read_is_explained(hf, change, options, message):
    with pytest.raises(DataError, match=message):
        from_hugging_face(change(pictures(hf, range(4))), **options)


def test_every_file_row_and_column_is_accounted_for(tmp_path, hf):
    rows = hf.Dataset.from_pandas(sensors().assign(idx=range(60)).sample(frac=1, random_state=0))
    hf.DatasetDict(train=rows, test=rows.select(range(7)).remove_columns("label")).save_to_disk(tmp_path / "hub")
    (tmp_path / "hub" / "more.csv").write_text("tilt,label")
    data = prepared(tmp_path / "hub")
    assert data.features == ("tilt", "pressure")
    for fact in ("no labels: 7 of 67", "not features: idx, __index_level_0__", "not read: more.csv"):
        assert fact in data.note
    assert "accounts for" not in data.note


def test_one_partition_without_labels_does_not_drop_the_test_part(hf):
    with pytest.raises(DataError, match="test row 2: the label is -1"):
        from_hugging_face([pictures(hf, range(4))] * 2, [pictures(hf, [5, 6]), pictures(hf, [7], [-1])])


def test_test_files_do_not_take_the_place_of_training_files(tmp_path, hf):
    for name in ("data", "test"):
        pictures(hf, range(6)).to_parquet(tmp_path / "hub" / f"{name}.parquet")
    assert_refused(tmp_path / "hub", "expected one called train")


def test_columns_that_the_format_hides_are_no_features(hf, tmp_path):
    rows = hf.Dataset.from_pandas(sensors())
    data = from_hugging_face(rows.with_format("torch", columns=["tilt", "label"]))
    assert list(data.features) == ["tilt"]
    assert "format hides: pressure" in data.note
    for shows_all in (False, True):
        folder = tmp_path / str(shows_all)
        rows.with_format("numpy", columns=["tilt", "label"], output_all_columns=shows_all).save_to_disk(folder)
        assert len(prepared(folder).features) == 1 + shows_all
        assert misread({}, folder) != shows_all
