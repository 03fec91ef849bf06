"""Data sets that torchvision's classes read: by their short names, and by class name from a local root."""

import gzip
import inspect
import shutil

import numpy as np
import pytest
from numpy.testing import assert_array_equal
from torchvision import datasets

from outagefl import components
from outagefl.data import image_data
from outagefl.data.catalog import sources
from outagefl.errors import ConfigError, DataError
from tests.paths import CONFIG
from tests.support.archives import encode, pack
from tests.support.torchvision_files import LABELS, NAMED, idx, official_files, pixels


def prepared(tmp_path, source, kind, **options):
    """Prepare a data set, and check that nothing in its source has changed."""
    before = {path: path.stat().st_mtime_ns for path in (source, *source.rglob("*"))}
    try:
        image_data.create({"dataset": {"kind": kind, **options}}, {"source": source}, tmp_path / "prepared")
    finally:
        assert {path: path.stat().st_mtime_ns for path in (source, *source.rglob("*"))} == before
    return image_data.load(tmp_path / "prepared")


def unzipped(files, folder=""):
    return {folder + name.removesuffix(".gz"): gzip.decompress(content) for name, content in files.items()}


def test_the_catalog_has_the_addresses_and_checksums_of_torchvision():
    expected = {
        kind: [([mirror + name for mirror in each.mirrors], md5) for name, md5 in each.resources]
        for kind, each in {
            "mnist": datasets.MNIST,
            "fashion_mnist": datasets.FashionMNIST,
            "kmnist": datasets.KMNIST,
        }.items()
    }
    expected["qmnist"] = [([url], md5) for part in ("train", "test") for url, md5 in datasets.QMNIST.resources[part]]
    expected["usps"] = [([url], md5) for url, _, md5 in datasets.USPS.split_list.values()]
    expected["stl10"] = [([datasets.STL10.url], datasets.STL10.tgz_md5)]
    catalog = sources(CONFIG / "sources.yaml", {})
    for kind, files in expected.items():
        for file, (urls, md5) in zip(catalog[kind].files, files, strict=True):
            assert ([url for url in file.urls if url in urls], file.checksum) == (urls, f"md5:{md5}")
            assert all(url.endswith(f"/{file.name}") for url in file.urls)
    for kind, each in {"gtsrb": datasets.GTSRB, "eurosat": datasets.EuroSAT}.items():  # these have no constants
        code = inspect.getsource(each.download)
        for file in catalog[kind].files:
            assert all(text in code for text in (*file.urls[0].rsplit("/", 1), file.checksum.removeprefix("md5:")))
    assert {kind for kind in components.signatures("dataset") if components.is_fallback("dataset", kind)} == set(NAMED)


@pytest.mark.parametrize("kind", NAMED)
def test_loose_official_files_give_the_shape_and_classes_of_the_catalog(tmp_path, kind):
    data = prepared(tmp_path, pack(tmp_path / "loose", "folder", official_files(kind, tmp_path)), kind)
    published = sources(CONFIG / "sources.yaml", {})[kind].images
    assert (list(data.sample_shape), len(data.classes)) == (published.shape, published.classes)
    assert data.y_test.tolist() == LABELS
    assert "not the whole data set" in data.note


@pytest.mark.parametrize("given", ["", "FashionMNIST", "FashionMNIST/raw"])
@pytest.mark.parametrize("is_packed", [True, False])
def test_any_folder_of_the_torchvision_layout_is_read_packed_or_not(tmp_path, given, is_packed):
    files = {f"FashionMNIST/raw/{name}": each for name, each in official_files("fashion_mnist", tmp_path).items()}
    others = {name.removeprefix("Fashion"): b"of another data set" for name in files}
    root = pack(tmp_path / "root", "folder", others | (files if is_packed else unzipped(files)))
    data = prepared(tmp_path, root / given, "fashion_mnist")
    assert_array_equal(data.x_train[..., 0], pixels(10, 28, 28))
    assert data.classes[-1] == "Ankle boot"


@pytest.mark.parametrize(("kind", "folder"), [("stl10", ""), ("gtsrb", "gtsrb"), ("eurosat", "eurosat")])
def test_archives_that_torchvision_has_unpacked_are_read(tmp_path, kind, folder):
    for name in official_files(kind, tmp_path):
        shutil.unpack_archive(tmp_path / name, tmp_path / "root" / folder, **({} if folder else {"filter": "data"}))
    data = prepared(tmp_path, tmp_path / "root", kind, image_size=8)
    assert (data.sample_shape, data.y_test.tolist()) == ((8, 8, 3), LABELS)


@pytest.mark.parametrize(
    ("content", "message"),
    [
        (None, r"has no t10k-labels-idx1-ubyte\.gz"),
        (b"<html>", "t10k-labels.*damaged"),
        (gzip.compress(b"x", mtime=0), "damaged"),
    ],
)
def test_a_missing_or_damaged_official_file_is_reported(tmp_path, content, message):
    files = official_files("mnist", tmp_path) | {"t10k-labels-idx1-ubyte.gz": content}
    source = pack(tmp_path / "loose", "folder", {name: each for name, each in files.items() if each})
    with pytest.raises(DataError, match=message):
        prepared(tmp_path, source, "mnist")


def test_a_data_set_with_the_same_file_names_is_recognised_by_its_labels(tmp_path):
    labels = {"train-labels-idx1-ubyte.gz": idx(np.array([5, 0, 4, 1, 9, 2, 1, 3, 1, 4], np.uint8))}
    source = pack(tmp_path / "loose", "folder", official_files("mnist", tmp_path) | labels)
    with pytest.raises(DataError, match="holds MNIST; expected FashionMNIST"):
        prepared(tmp_path, source, "fashion_mnist")


def test_a_class_with_a_train_flag_is_read_by_its_name(tmp_path):
    root = pack(tmp_path / "root", "folder", unzipped(official_files("kmnist", tmp_path), "KMNIST/raw/"))
    data = prepared(tmp_path, root, "torchvision", name="KMNIST")
    assert (data.classes[1], data.y_test.tolist()) == ("ki", LABELS)


def test_a_class_without_a_test_split_is_tested_on_its_validation_split(tmp_path):
    members = {
        f"imagenette2/{part}/{label}/{number}.jpeg": encode(pixels(9 + number, 12, 3), "JPEG")
        for part, count in {"train": 3, "val": 1}.items()
        for label in ("n01440764", "n02102040")
        for number in range(count)
    }
    root = pack(tmp_path / "root", "folder", members)
    with pytest.raises(DataError, match=r"training item 1: shape \(10, 12, 3\).*image_size"):
        prepared(tmp_path, root, "torchvision", name="Imagenette")
    data = prepared(tmp_path, root, "torchvision", name="Imagenette", image_size=8)
    assert (data.x_train.shape, len(data.y_test), data.classes[0]) == ((6, 8, 8, 3), 2, "tench")
    data = prepared(tmp_path, root, "torchvision", name="Imagenette", image_size=8, split="train", test_split="train")
    assert len(data.y_test) == 6


@pytest.mark.parametrize(
    ("options", "error", "message"),
    [
        ({"name": "Flowers"}, ConfigError, "did you mean 'Flowers102'"),
        ({"name": "CocoDetection"}, ConfigError, "annFile"),
        ({"name": "EMNIST"}, ConfigError, "split"),
        ({"name": "DTD", "split": "all"}, ConfigError, "'all'"),
        ({"name": "MNIST", "split": "train"}, ConfigError, "dataset.split"),
        ({"name": "MNIST", "test_split": "val"}, ConfigError, "dataset.test_split"),
        ({"name": "SEMEION"}, DataError, "SEMEION cannot read it"),  # it would download by default
        ({"name": "Caltech101"}, DataError, "Caltech101 cannot read it"),  # it creates a folder in its root
    ],
)
def test_a_wrong_class_split_or_root_is_reported_without_a_download(tmp_path, monkeypatch, options, error, message):
    monkeypatch.setattr("urllib.request.urlopen", lambda *_, **__: pytest.fail("torchvision downloads"))
    (tmp_path / "root").mkdir()
    with pytest.raises(error, match=message) as caught:
        prepared(tmp_path, tmp_path / "root", "torchvision", **options)
    assert "download=True" not in str(caught.value)
