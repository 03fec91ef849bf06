"""Published data sets: from archives, arrays and official files to the prepared folder."""

from __future__ import annotations

import gzip
import hashlib
import io
import os
import pickle
import re
import shutil
import tarfile
import zipfile
from functools import partial
from pathlib import Path
from typing import Any

import numpy as np
import pytest
import yaml
from hypothesis import given, settings
from hypothesis import strategies as st
from numpy.testing import assert_allclose, assert_array_equal
from PIL import Image
from sklearn.datasets import load_digits
from torchvision.datasets import EMNIST

from outagefl import components
from outagefl.data import image_data
from outagefl.data.datasets import cifar10, cifar100, emnist
from outagefl.data.notes import NoteKind, phrases
from outagefl.errors import DataError
from outagefl.study.validation.checks import check
from tests.paths import REPOSITORY
from tests.support import archives
from tests.support.archives import FORMATS, Malicious, encode, noise, npz_at, pack, prepared, python2_pickle
from tests.support.official_files import IMAGES, OFFICIAL, cifar_batch, idx_gz, mat

DOCS = REPOSITORY / "docs/reference/data.md"
CLASSES = {
    "cifar10": cifar10.CLASSES,
    "cifar100": cifar100.CLASSES,
    "emnist": emnist.CLASSES,
    "svhn": tuple("0123456789"),
    "cinic10": cifar10.CLASSES,
}

# --- Official files ---


@pytest.mark.parametrize("unpacked", [False, True])
@pytest.mark.parametrize("kind", OFFICIAL)
def test_official_files_are_read_from_the_archive_and_its_folder(tmp_path, kind, unpacked):
    official = OFFICIAL[kind]
    source = pack(tmp_path / "a", "folder" if unpacked else official.form, official.members)
    data = prepared(kind, source, tmp_path / "p")
    for name in ("x_train", "y_train", "x_test", "y_test"):
        array = getattr(data, name)
        assert_array_equal(array, getattr(official, name))
        assert array.dtype == (np.uint8 if name.startswith("x") else np.int64)
        assert array.flags.c_contiguous
    assert data.classes == CLASSES[kind]
    converted = "20 images converted to 3 channels; " if kind == "cinic10" else ""
    counts = f"{len(data.y_train)} training and {len(data.y_test)} test images"
    assert re.fullmatch(f"{converted}[^;]*{counts}", data.note)


def test_emnist_is_read_from_files_without_their_compression(tmp_path):
    """As torchvision leaves them on disk."""
    files = {k.removesuffix(".gz"): v for k, v in OFFICIAL["emnist"].members.items() if "balanced" in k and ".gz" in k}
    source = pack(tmp_path / "raw", "folder", {name: gzip.decompress(content) for name, content in files.items()})
    assert_array_equal(prepared("emnist", source, tmp_path / "p").x_test, OFFICIAL["emnist"].x_test)
    assert list(emnist.CLASSES) == EMNIST.classes_split_dict["balanced"]


def test_the_tests_write_what_python_2_wrote():
    content = OFFICIAL["cifar10"].members["cifar-10-batches-py/test_batch"]
    assert b"cnumpy.core.multiarray\n_reconstruct\n" in content
    assert b"_codecs" not in content
    assert pickle.loads(content, encoding="latin1")["labels"] == [7, 8]


TWO = IMAGES[:2]


@pytest.mark.parametrize(
    ("kind", "file", "content", "message"),
    [
        ("cifar10", "data_batch_3", None, "lacks data_batch_3$"),
        ("cifar10", "test_batch", b"no pickle", "test_batch: damaged, truncated or not as expected"),
        ("cifar10", "test_batch", python2_pickle([1, 2]), "test_batch: damaged, truncated or not as expected"),
        ("cifar10", "test_batch", cifar_batch(TWO, [1]), r"test images uint8 .* with labels int64 \(1,\)"),
        ("cifar10", "test_batch", cifar_batch(TWO, [1, 10]), "test labels from 1 to 10, expected 0 to 9"),
        ("cifar10", "test_batch", cifar_batch(TWO, [1, 2], data=[0]), "test_batch: damaged, truncated or not as exp"),
        (
            "cifar100",
            "train",
            cifar_batch(TWO, [0, 100], "fine_labels"),
            "training labels from 0 to 100, exp.* 0 to 99",
        ),
        ("emnist", "test-labels-idx1-ubyte.gz", None, "lacks emnist-balanced-test-labels-idx1-ubyte.gz"),
        ("emnist", "test-labels-idx1-ubyte.gz", idx_gz(np.uint8([0, 1])), r"test images .* with labels int64 \(2,\)"),
        ("emnist", "test-images-idx3-ubyte.gz", idx_gz(noise(3, 27, 28)), r"test images of shape \(28, 27, 1\), exp"),
        ("emnist", "test-images-idx3-ubyte.gz", idx_gz(noise(3, 28, 28))[:-20], "idx3-ubyte.gz: damaged, truncated"),
        ("svhn", "test_32x32.mat", mat(TWO, [0, 11]), "test labels from 0 to 11, expected 0 to 9"),
        ("svhn", "test_32x32.mat", mat(TWO, [1]), r"test images uint8 .* with labels int64 \(1,\)"),
        ("svhn", "test_32x32.mat", mat(TWO / 255, [1, 2]), "test images float64 .* expected uint8"),
        ("svhn", "test_32x32.mat", mat(TWO, [1, 2])[:128], "test_32x32.mat: damaged, truncated .*KeyError: 'y'"),
        (
            "cinic10",
            "test/cat/n03_3.png",
            encode(noise(32, 64)),
            "n03_3.png: grey, 64 × 32 pixels; expected colour, 32 × 32",
        ),
    ],
)
def test_unfit_official_files_are_refused(tmp_path, kind, file, content, message):
    official = OFFICIAL[kind]
    [changed] = [name for name in official.members if name.endswith(file) and "letters" not in name]
    members = {name: old if name != changed else content for name, old in official.members.items()}
    source = pack(tmp_path / "a", official.form, {k: v for k, v in members.items() if v is not None})
    archives.refused(kind, source, message)


@pytest.mark.parametrize("function", [os.system, eval, shutil.rmtree])
def test_a_pickle_that_calls_anything_is_refused(tmp_path, monkeypatch, function):
    monkeypatch.chdir(tmp_path)
    content = pickle.dumps({"data": Malicious(function, "touch been-here")})
    source = pack(tmp_path / "a", "tar", OFFICIAL["cifar10"].members | {"cifar-10-batches-py/test_batch": content})
    refused(source, f"test_batch: .*asks for .*{function.__name__}, which is refused")
    assert not (tmp_path / "been-here").exists()


@pytest.mark.parametrize("mode", ["L", "LA", "P", "RGBA"])
def test_colour_modes_of_cinic10_are_converted(tmp_path, mode):
    picture = Image.fromarray(noise(32, 32, 3)).convert(mode)
    buffer = io.BytesIO()
    picture.save(buffer, "PNG")
    members = OFFICIAL["cinic10"].members | {"test/cat/n09_9.png": buffer.getvalue()}
    data = prepared("cinic10", pack(tmp_path / "a", "tar.gz", members), tmp_path / "p")
    assert_array_equal(data.x_test[data.y_test == 3][2], np.asarray(picture.convert("RGB")))
    assert data.note.startswith("21 images converted")


# --- Class folders, here of CIFAR-10 ---

NUMBERS = {"train": [0, 2, 10], "test": [1, 9]}  # 10 sorts before 2 as text
refused = partial(archives.refused, "cifar10")


def class_folders(kind: str = "PNG") -> dict[str, bytes]:
    """Name → content of a tiny CIFAR-10 in class folders."""
    return {
        f"{part}/{name}/{number}.png": encode(noise(32, 32, 3, seed=100 * label + number), kind)
        for part, numbers in NUMBERS.items()
        for label, name in enumerate(cifar10.CLASSES)
        for number in numbers
    }


@pytest.mark.parametrize("prefix", ["", "./", "data/cifar/"])
@pytest.mark.parametrize("form", FORMATS)
def test_class_folders_are_read_from_any_archive(tmp_path, form, prefix):
    members = {prefix + name: content for name, content in class_folders().items()}
    members |= {"README.txt": b"hello", "__MACOSX/train/cat/._0.png": b"", f"{prefix}train/cat/.x.png": b""}
    data = prepared("cifar10", pack(tmp_path / "no-telling-name", form, members), tmp_path / "prepared")
    for part, x, y in (("train", data.x_train, data.y_train), ("test", data.x_test, data.y_test)):
        expected = [(label, number) for label in range(10) for number in NUMBERS[part]]
        assert_array_equal(x, [noise(32, 32, 3, seed=100 * label + number) for label, number in expected])
        assert_array_equal(y, [label for label, _ in expected])
    [incomplete] = data.notes
    assert incomplete.kind is NoteKind.STAND_IN
    assert "30 training and 20 test images" in incomplete


def test_images_are_ordered_by_numbers_of_any_length(tmp_path):
    """Python itself refuses to read a number of more than 4,300 digits; 01 and 1 are the same number."""
    numbers = ["0", "1", "01", "2", "10", "9" * 4999, "1" + "0" * 4999]
    members = class_folders()
    for place, number in enumerate(numbers):
        members[f"train/cat/{number}.png"] = encode(np.full((32, 32, 3), place, dtype=np.uint8))
    data = prepared("cifar10", pack(tmp_path / "a", "zip", members), tmp_path / "prepared")
    cats = data.x_train[data.y_train == cifar10.CLASSES.index("cat")]
    assert cats[:, 0, 0, 0].tolist() == [0, 2, 1, 3, 4, 5, 6]


def test_jpeg_content_is_noted_whatever_its_name(tmp_path):
    data = prepared("cifar10", pack(tmp_path / "a", "zip", class_folders("JPEG")), tmp_path / "prepared")
    assert data.note.startswith("images JPEG-recompressed; ")


def test_a_missing_source_is_named(tmp_path):
    with pytest.raises(FileNotFoundError, match=r"nowhere\.tar\.xz"):
        prepared("cifar10", tmp_path / "nowhere.tar.xz", tmp_path / "prepared")


def test_a_tar_cut_between_two_members_is_refused(tmp_path):
    source = pack(tmp_path / "a.tar", "tar", class_folders())
    with tarfile.open(source) as file:
        cut = file.getmembers()[-3].offset
    os.truncate(source, cut)
    refused(source, "end-of-archive marker is missing")


def test_a_link_in_an_archive_is_followed(tmp_path):
    source = pack(tmp_path / "a", "tar", class_folders())
    with tarfile.open(source, "a") as file:
        link = tarfile.TarInfo("train/cat/3.png")
        link.type, link.linkname = tarfile.SYMTYPE, "2.png"
        file.addfile(link)
    note = prepared("cifar10", source, tmp_path / "prepared").note
    repeated, incomplete = phrases(note)
    assert "1 image repeated" in repeated
    assert "31 training and 20 test images" in incomplete


def test_an_archive_that_leads_elsewhere_writes_nothing_there(tmp_path):
    (tmp_path / "inside").mkdir()
    source = pack(tmp_path / "inside" / "a", "tar.gz", class_folders() | {"../evil.txt": b"", f"{tmp_path}/evil": b""})
    prepared("cifar10", source, tmp_path / "inside" / "prepared")
    assert [path.name for path in tmp_path.iterdir()] == ["inside"]


def test_a_name_that_stands_twice_is_refused(tmp_path):
    source, name = pack(tmp_path / "a", "zip", class_folders()), "train/cat/2.png"
    with zipfile.ZipFile(source, "a") as file, pytest.warns(UserWarning, match="Duplicate name"):
        file.writestr(name, b"")
    refused(source, f"{name}: .*2 files.* expected one")


@pytest.mark.parametrize("form", ["tar", "zip"])
def test_folders_in_an_archive_do_no_harm(tmp_path, form):
    made = shutil.make_archive(str(tmp_path / "a"), form, pack(tmp_path / "b", "folder", class_folders()))
    assert len(prepared("cifar10", Path(made), tmp_path / "prepared").y_train) == 30


@pytest.mark.parametrize(
    ("left_out", "added", "message"),
    [
        ("/", {"notes.txt": b""}, "holds neither the official files data_batch_1, .* nor {train,test}/<class>/<n>.png"),
        ("train/", {}, "one part test/.* train/ and test/"),
        ("test/deer", {}, "test/ lacks the classes deer$"),
        ("?", {"test/dogs/1.png": b""}, "test/: unknown class of CIFAR-10 'dogs'.* 'dog'"),
        ("?", {"train/cat/7.png": b"not an image"}, "train/cat/7.png: neither PNG nor JPEG"),
        ("?", {"train/cat/7.png": encode(IMAGES[0], "PCX")}, "train/cat/7.png: neither PNG nor JPEG"),
        ("?", {"train/cat/7.png": encode(IMAGES[0])[:-1000]}, "train/cat/7.png: damaged, truncated"),
        ("?", {"train/cat/7.png": encode(IMAGES[0][:28])}, "7.png: colour, 32 × 28 pixels; expected colour, 32 × 32"),
        ("?", {"train/cat/7.png": encode(IMAGES[0][..., 0])}, "7.png: grey, 32 × 32 pixels; expected colour"),
    ],
)
def test_unfit_class_folders_are_refused(tmp_path, left_out, added, message):
    kept = {name: content for name, content in class_folders().items() if left_out not in name}
    refused(pack(tmp_path / "a", "zip", kept | added), message)


# --- Arrays ---


def arrays_of(kind: str, **changes: Any) -> dict[str, Any]:
    """An image of every class, for training and for tests."""
    labels = np.arange(len(CLASSES[kind]), dtype=np.uint8)
    images = noise(len(labels), *((28, 28) if kind == "emnist" else (32, 32, 3)))
    both = {"x_train": images, "y_train": labels, "x_test": images, "y_test": labels}
    return both | {"classes": np.array(CLASSES[kind]), "more": np.zeros(0)} | changes


@pytest.mark.parametrize("kind", OFFICIAL)
def test_every_data_set_is_read_from_arrays(tmp_path, kind):
    content = arrays_of(kind)
    data = prepared(kind, npz_at(tmp_path / "a.npz", **content), tmp_path / "p")
    assert_array_equal(data.x_train.squeeze(), content["x_train"])
    assert_array_equal(data.y_test, content["y_test"])
    assert data.y_test.dtype == np.int64


@pytest.mark.parametrize(
    ("changes", "message"),
    [
        ({"classes": np.array(cifar10.CLASSES[::-1])}, "its classes are not those of CIFAR-10"),
        ({"x_train": IMAGES[:10, :28]}, r"training images of shape \(28, 32, 3\), expected \(32, 32, 3\)"),
        ({"x_test": IMAGES[:10, ..., 0]}, r"test images of shape \(32, 32, 1\), expected \(32, 32, 3\)"),
        ({"y_train": np.int8([0, 1, -2, *range(7)])}, "y_train, y_test: labels from -2 to 9, expected 0 to 9"),
        ({"y_train": np.arange(10) % 8}, "y_train lacks .*ship, truck.* 10 of CIFAR-10"),
        ({"y_test": np.uint8([1])}, r"y_test \(1,\).* as many labels"),
        ({"x_test": IMAGES[:0], "y_test": np.uint8([])}, "holds no test images"),
        ({"y_test": np.array([{}, {}])}, "y_test: pickled objects are not read"),
        ({"y_test": None}, "x_test .*labels in no array"),
    ],
)
def test_unfit_arrays_are_refused(tmp_path, changes, message):
    content = {name: array for name, array in arrays_of("cifar10", **changes).items() if array is not None}
    refused(npz_at(tmp_path / "a.npz", **content), message)


def bymerge(counts: list[int], **changes: Any) -> dict[str, np.ndarray]:
    """EMNIST ByMerge with so many images of each class; an image shows its number in two pixels."""
    labels = np.random.default_rng(4).permutation(np.repeat(np.arange(47), counts)).astype(np.uint8)
    x = np.zeros((len(labels), 28, 28), dtype=np.uint8)
    x[:, 0, 0], x[:, 0, 1] = np.divmod(np.arange(len(labels)), 256)
    return {"x": x, "y": labels, "mapping": np.array([ord(name) for name in emnist.CLASSES], np.uint8)} | changes


def test_bymerge_is_capped_and_divided_as_emnist_balanced(tmp_path):
    content = bymerge([3000, 2800, 700, 7, *[14] * 43])
    data = prepared("emnist", npz_at(tmp_path / "a.npz", **content), tmp_path / "p")
    assert np.bincount(data.y_train).tolist() == [2400, 2400, 600, 6, *[12] * 43]
    assert np.bincount(data.y_test).tolist() == [400, 400, 100, 1, *[2] * 43]
    for x, y in ((data.x_train, data.y_train), (data.x_test, data.y_test)):
        number = x[:, 0, 0, 0].astype(int) * 256 + x[:, 0, 1, 0]
        assert_array_equal(content["y"][number], y)
        assert (np.diff(number) > 0).all()  # no image twice; the order of the source
    drawn, incomplete = data.notes
    assert drawn.kind is incomplete.kind is NoteKind.STAND_IN
    assert "test part of EMNIST ByMerge" in drawn
    assert "5922 training" in incomplete
    assert_array_equal(data.x_test, prepared("emnist", tmp_path / "a.npz", tmp_path / "again").x_test)


def test_the_manuals_script_turns_the_official_bymerge_into_the_stand_in(tmp_path, monkeypatch):
    content = bymerge([14] * 47)
    (raw := tmp_path / "downloads/EMNIST/raw").mkdir(parents=True)
    for name, array in (("images-idx3", content["x"].transpose(0, 2, 1)), ("labels-idx1", content["y"])):
        (raw / f"emnist-bymerge-test-{name}-ubyte").write_bytes(gzip.decompress(idx_gz(array)))
    page = (REPOSITORY / "docs/tutorials/own_rule.md").read_text()
    script, _ = re.findall(r"```python\n(.*?)```", page, re.DOTALL)
    monkeypatch.chdir(tmp_path)
    exec(script, {})

    found = prepared("emnist", tmp_path / "bymerge.npz", tmp_path / "found")
    expected = prepared("emnist", npz_at(tmp_path / "ours.npz", **content), tmp_path / "expected")
    for name in ("x_train", "y_train", "x_test", "y_test"):
        assert_array_equal(getattr(found, name), getattr(expected, name))


def test_a_bymerge_with_other_classes_is_refused(tmp_path):
    source = npz_at(tmp_path / "a.npz", **bymerge([7] * 47, mapping=np.arange(47)))
    archives.refused("emnist", source, "mapping .*EMNIST ByMerge")


# --- The prepared folder ---


def images(name: str = "x", **changes: Any) -> image_data.DataSplits:
    split = np.arange(16, dtype=np.uint8).reshape(4, 2, 2, 1), np.array([0, 1, 1, 0])
    return image_data.DataSplits(**{"name": name, "classes": ["a", "b"], "train": split, "test": split} | changes)


def test_an_older_preparation_is_replaced_and_arrays_are_mapped(tmp_path):
    image_data.save(tmp_path / "set", images("first"))
    image_data.save(tmp_path / "set", images("second", classes=["c", "d"], note="n"))
    data = image_data.load(tmp_path / "set")
    assert (data.classes, data.note, data.writers) == (("c", "d"), "n", None)
    assert [path.name for path in tmp_path.iterdir()] == ["set"]
    assert isinstance(data.x_train, np.memmap)
    with pytest.raises(ValueError, match="read-only"):
        data.x_train[0] = 0


@pytest.mark.parametrize(
    ("x", "y", "message"),
    [
        (noise(4, 2, 2), np.arange(2), r"uint8 \(4, 2, 2\) with labels int64 \(2,\); expected uint8 \(n, height"),
        (noise(2, 2, 2, 1), np.int32([0, 1]), r"with labels int32 \(2,\); expected .* labels int64 \(n,\)"),
        (noise(2, 2, 3, 1), np.arange(2), r"test images of shape \(2, 3, 1\), expected \(2, 2, 1\)"),
        (noise(3, 2, 2, 1), np.arange(3), "test labels from 0 to 2, expected 0 to 1"),
    ],
)
def test_a_reader_that_breaks_the_format_is_refused(tmp_path, monkeypatch, x, y, message):
    monkeypatch.setattr(components, "load", lambda *_: (lambda _: images(test=(x, y)), {}))
    with pytest.raises(DataError, match=rf"^{tmp_path}/a: .*{message}"):
        image_data.create({"dataset": {}}, {"source": tmp_path / "a"}, tmp_path / "set")
    assert not list(tmp_path.iterdir())


@pytest.mark.parametrize(("name", "share"), [("info.json", None), ("x_train.npy", 0), ("y_test.npy", 0.5)])
def test_a_damaged_prepared_folder_is_named(tmp_path, name, share):
    image_data.save(tmp_path / "set", images())
    file = tmp_path / "set" / name
    file.unlink() if share is None else os.truncate(file, int(file.stat().st_size * share))
    with pytest.raises(DataError, match=r"set: not a prepared data set"):
        image_data.load(tmp_path / "set")


@given(st.integers(1, 2500), st.sampled_from([1, 3]), st.integers(0, 2**32))
@settings(max_examples=15)
def test_channel_statistics_equal_those_of_floats(count, channels, seed):
    x = np.random.default_rng(seed).integers(0, 256, (count, 2, 3, channels), dtype=np.uint8)
    mean, std = image_data.channel_statistics(x)
    assert_allclose(mean, (x / 255).mean(axis=(0, 1, 2)), rtol=1e-12)
    assert_allclose(std, (x / 255).std(axis=(0, 1, 2)), rtol=1e-12)


KERAS_SOURCE = """\
mnist:
  title: MNIST (70,000 handwritten digits of 28×28)
  files:
    - name: mnist.npz
      urls: [https://storage.googleapis.com/tensorflow/tf-keras-datasets/mnist.npz]
      bytes: 11490434
      checksum: sha256:731c5ac602752760c8e48fbffcf8c3b850d9dc2a2aedcf2cc48468fc17b673d1
  images: {shape: [28, 28, 1], classes: 10, train: 60000, test: 10000}
  licence: CC BY-SA 3.0
  citation: "LeCun, Y. et al. (1998). Gradient-based learning applied to document recognition."
"""


def test_the_data_set_that_the_documentation_adds_is_read(tmp_path):
    """Both steps of "Add a data set with a download" in docs/reference/data.md."""
    section = DOCS.read_text().partition("## Add a data set with a download\n")[2].partition("\n## ")[0]
    [code] = re.findall(r"```python\n(.*?)```", section, re.DOTALL)
    check(yaml.safe_load(KERAS_SOURCE), "sources", "sources.yaml")
    added: dict[str, Any] = {}
    exec(code, added)
    x, y = noise(10, 28, 28), np.arange(10, dtype=np.uint8)
    data = added["read"](npz_at(tmp_path / "mnist.npz", x_train=x, y_train=y, x_test=x, y_test=y))
    assert_array_equal(data.train[0][..., 0], x)


# --- Real images ---


def test_digits_are_split_by_class_and_keep_every_image(tmp_path):
    image_data.create({"dataset": {"kind": "digits"}}, {}, tmp_path / "digits")
    data = image_data.load(tmp_path / "digits")
    assert (data.x_train.shape[1:], data.x_test.shape[1:]) == ((8, 8, 1), (8, 8, 1))
    assert (data.x_train.min(), data.x_train.max()) == (0, 255)
    bundled = load_digits()
    original = np.rint(np.concatenate([data.x_train, data.x_test])[..., 0] * (16 / 255))
    labels = np.concatenate([data.y_train, data.y_test])

    def rows(x: Any, y: Any) -> list[tuple[Any, ...]]:
        return sorted(map(tuple, np.column_stack([x.reshape(len(x), 64), y]).astype(int)))

    assert rows(original, labels) == rows(bundled.images, bundled.target)
    for digit in range(10):
        assert (data.y_test == digit).sum() == round(0.2 * (bundled.target == digit).sum())
    assert hashlib.sha256(data.x_test.tobytes()).hexdigest().startswith("9e8d9f2fa8fd1e91")  # always the same


def test_the_cifar100_subset(shared, tmp_path):
    data = prepared("cifar100", shared / "data" / "cifar100_subset.npz", tmp_path / "p")
    assert_array_equal(np.bincount(data.y_train), [100] * 100)
    assert_array_equal(np.bincount(data.y_test), [20] * 100)
    assert_allclose(data.mean, (0.5071, 0.4865, 0.4409), atol=0.005)  # the published ones of the whole data set
    assert_allclose(data.std, (0.2673, 0.2564, 0.2762), atol=0.005)


def test_the_real_emnist_has_all_classes_and_stands_upright(shared, tmp_path):
    source = shared / "data" / "emnist_bymerge_test.npz"
    with np.load(source) as original:
        counts = np.bincount(original["y"])
    data = prepared("emnist", source, tmp_path / "p")
    assert_array_equal(np.bincount(data.y_train) + np.bincount(data.y_test), np.minimum(counts, 2800))
    assert_array_equal(np.bincount(data.y_test), np.rint(np.minimum(counts, 2800) / 7))
    for bar_on_top in "7T":
        mean = data.x_train[data.y_train == data.classes.index(bar_on_top)].mean(axis=(0, 3))
        assert mean[:14].sum() / mean.sum() > mean[:, :14].sum() / mean.sum()  # transposed, it would be on the left
    assert_allclose(data.mean, 0.1736, atol=0.005)  # EMNIST Balanced, as DFL-AA normalises it
    assert_allclose(data.std, 0.3248, atol=0.01)
