"""Images of one's own: how folders and archives are laid out."""

from __future__ import annotations

import os
import re
import shutil
import stat
import tarfile
import zipfile
from pathlib import Path

import numpy as np
import pytest
from numpy.testing import assert_array_equal

from outagefl.data import catalog
from outagefl.data.images.summary import summarise
from tests.support.archives import FORMATS, encode, filled, noise, pack, prepared, refused


def folders(*shape: int) -> dict[str, bytes]:
    """Two classes with two training images and a test image each."""
    return {
        f"mine/{part}/{name}/{number}.png": encode(noise(*shape, seed=number + 100 * (name == "dog")))
        for name in ("dog", "cat")
        for part, numbers in (("train", (2, 10)), ("test", (3,)))
        for number in numbers
    }


@pytest.mark.parametrize("form", FORMATS)
@pytest.mark.parametrize("shape", [(12, 9), (7, 20, 3)])
def test_classes_and_size_are_those_of_the_images(tmp_path, form, shape):
    data = prepared("own_images", pack(tmp_path / "a", form, folders(*shape)), tmp_path / "p")
    assert data.classes == ("cat", "dog")
    assert data.y_train.tolist() == [0, 0, 1, 1]
    assert data.y_test.tolist() == [0, 1]
    assert_array_equal(data.x_train.squeeze()[0], noise(*shape, seed=2))
    assert_array_equal(data.x_train.squeeze()[1], noise(*shape, seed=10))
    assert data.note == ""


@pytest.mark.parametrize(
    ("changes", "words"),
    [
        (
            {"mine/train/dog/5.png": encode(noise(8, 9))},
            ["mine/train/dog/5.png has 9×8 pixels", "6 of 7 have 8×8", "set dataset.image_size"],
        ),
        ({"mine/train/bird/1.png": encode(noise(8, 8))}, ["test/ lacks the classes bird"]),
        ({"mine/test/bird/1.png": encode(noise(8, 8))}, ["train/ lacks the classes bird"]),
        ({"mine/test/cat/1.png": b"no image"}, ["mine/test/cat/1.png", "PNG"]),
        ({"mine/test/cat/1.png": b"version https://git-lfs.github.com/spec/v1"}, ["1.png: a Git LFS pointer"]),
        ({"mine/test/cat/1.png": b""}, ["1.png: an empty file"]),
        ({"mine/test/cat/1.HEIC": b"ftypheic"}, [".HEIC", "not read", "PNG"]),
    ],
)
def test_what_is_unfit_is_named(tmp_path, changes, words):
    source = pack(tmp_path / "a", "folder", folders(8, 8) | changes)
    refused("own_images", source, ".*".join(map(re.escape, words)))


def test_a_source_needs_images_of_two_classes(tmp_path):
    source = pack(tmp_path / "a", "folder", {"cat/1.wav": b""})
    refused("own_images", source, ": holds no images.* cat/1.wav.* folder for each class")
    cats = {name: image for name, image in folders(8, 8).items() if "cat" in name}
    refused("own_images", pack(tmp_path / "b", "folder", cats), "one class cat.* two or more$")


def test_hidden_files_and_what_lies_beside_the_parts_do_not_count(tmp_path):
    more = {"mine/train/cat/.directory": b"x", "mine/test/cat/Thumbs.db": b"x", "mine/licence.txt": b"x"}
    data = prepared("own_images", pack(tmp_path / "a", "folder", folders(8, 8) | more), tmp_path / "p")
    assert len(data.y_train) == 4


def read(tmp_path, members, form="zip", **options):
    return prepared("own_images", pack(tmp_path / "a", form, members), tmp_path / "p", **options)


@pytest.mark.parametrize("form", ["folder", "zip", "gztar"])
@pytest.mark.parametrize("parts", [("train/", "test/"), ("",)])
def test_a_class_that_has_no_images_is_warned_of(tmp_path, form, parts):
    source = pack(tmp_path / "a", "folder", filled(*(f"{part}*" for part in parts)))
    for name in ("fox", "owl/raw", "cat/old", ".cache"):
        (source / parts[0] / name).mkdir(parents=True)
    (source / parts[0] / "owl/raw/1.CR2").write_bytes(b"raw")
    if form != "folder":
        source = Path(shutil.make_archive(tmp_path / "packed", form, source))
    assert prepared("own_images", source, tmp_path / "p").classes == ("cat", "dog")
    (warning,) = [each for each in summarise(tmp_path / "p").warnings if "not read" in each]
    assert warning.replace("./", "") == f"2 folders without images not read ({parts[0]}fox, {parts[0]}owl)"


def test_a_refusal_names_the_empty_folder_that_causes_it(tmp_path):
    source = pack(tmp_path / "a", "folder", filled("train/*", "test/cat"))
    (source / "test/dog").mkdir()
    refused("own_images", source, r"lacks .*dog; 1 folder without images.*\(test/dog\)")


def test_two_spellings_of_a_class_in_one_part_are_warned_of(tmp_path):
    read(tmp_path, filled("sea lion", "Sea-lion", "a", "A"))
    assert any(re.search("spelled.*: Sea-lion, sea lion$", warning) for warning in summarise(tmp_path / "p").warnings)


def test_blanks_and_underscores_make_no_other_class(tmp_path):
    data = read(tmp_path, filled("train/red fox", "train/dog", "test/red_fox", "test/dog "))
    assert data.classes == ("dog", "red fox")
    assert data.y_test.tolist() == [0] * 5 + [1] * 5


DRAWN = "20 % .*test part.*dataset.test_share"


@pytest.mark.parametrize(
    ("layout", "counts", "note"),
    [
        ("Train/* TEST/*", (10, 10), ""),
        ("a/b/Training/* a/b/Testing/*", (10, 10), ""),
        (".cache/train/* .cache/test/*", (10, 10), ""),
        ("test/train/* test/test/*", (10, 10), ""),
        ("train/images/* test/images/*", (10, 10), ""),
        ("seg_train/seg_train/* seg_test/seg_test/*", (10, 10), "seg_test/ holds the test part"),
        ("*/train */test", (10, 10), "train/ .*training part.* 2 places (cat, dog)"),
        ("a/train/* b/train/* test/*", (20, 10), "in 2 places (a, b)"),
        ("train/* val/*", (10, 10), "val/ used as the test part"),
        ("train/* Validation/*", (10, 10), "Validation/ used as the test part"),
        ("train/* valid/* test/*", (10, 10), "in valid/ that are not read: 10 of 30"),
        ("train/* train_old/* test/*", (10, 10), "in train_old/ that are not read: 10 of 30"),
        ("train/* val/* test/unknown", (10, 10), "images outside.* not read: test/unknown/0.png"),
        ("train/* test", (8, 2), "images outside.* not read: test/0.png"),
        ("train/* test/* train/cat/more", (15, 10), "5 images in subfolders of their class"),
        (
            "train/* test/* train/.ipynb_checkpoints __MACOSX/train/cat",
            (10, 10),
            "images in hidden folders.* and 2 more",
        ),
        ("* lost+found", (8, 2), "images in hidden folders.*found/4.png"),
        ("train/*", (8, 2), DRAWN),
        ("train_* test_*", (10, 10), "train*/ .*training part; test*/ .*test part"),
        ("a/*-train a/*-val a/samples", (10, 10), "*val/ used as the test part"),
        ("train/* test/Cat test/DOG", (10, 10), "spelling of train/ (Cat, DOG)"),
        ("train/*/images val/images test/images", (8, 2), "images outside.* and 2 more"),
        ("*/images */masks", (8, 2), "files named like masks that are not read: cat/masks/0.png"),
        ("images/train/* images/test/* GT/train/*", (10, 10), "files named like masks.* and 2 more"),
        ("*", (8, 2), DRAWN),
        ("pets/images/* pets", (8, 2), "images outside.*pets/4.png"),
        ("cat/tom cat/felix dog/rex", (12, 3), "15 images in subfolders"),
    ],
)
def test_layouts(tmp_path, layout, counts, note):
    data = read(tmp_path, filled(*layout.split()))
    assert data.classes == ("cat", "dog")
    assert (len(data.y_train), len(data.y_test)) == counts
    pattern = ".*".join(map(re.escape, note.split(".*")))
    assert re.search(pattern, data.note) if note else not data.note


@pytest.mark.parametrize("layout", ["car train", "train/car train/train test/car test/train"])
def test_a_class_may_be_called_train(tmp_path, layout):
    assert read(tmp_path, filled(*layout.split())).classes == ("car", "train")


@pytest.mark.parametrize(
    ("layout", "message"),
    [
        ("train test", "its images are not in class folders"),
        ("a/* a/a/*", "occur again .*a/cat, a/dog.* dataset.class_folder to inner"),
        ("train/images train/masks test/images test/masks", "segmentation masks .* but no classes"),
        ("train_images train_masks test_images", "segmentation masks .* but no classes"),
        ("train_data test_data", "the one class data"),
        (".", "its images are not in class folders"),
        ("train/* test_a/* test_b/*", "test_a, test_b .*part test"),
        ("train/* unseen/*", "images beside train/ .*unseen/cat.* dataset.test_share"),
        ("north/* south/*", r"outer folders \(north, south\).* inner .*\(cat, dog\).* dataset.class_folder"),
    ],
)
def test_ambiguous_layouts_are_refused(tmp_path, layout, message):
    refused("own_images", pack(tmp_path / "a", "zip", filled(*layout.split())), message)


@pytest.mark.parametrize(("which", "classes"), [("outer", ("north", "south")), ("inner", ("cat", "dog"))])
def test_an_option_says_which_folder_is_the_class(tmp_path, which, classes):
    assert read(tmp_path, filled("north/*", "south/*"), class_folder=which).classes == classes


def test_other_files_and_an_idle_share_are_noted(tmp_path):
    more = {"README.md": b"", "labels.csv": b"", "train/cat/0.xml": b""}
    skipped, idle = read(tmp_path, filled("train/*", "test/*") | more, test_share=0.5).notes
    assert skipped.endswith("that are not read: labels.csv, train/cat/0.xml")
    assert "dataset.test_share has no effect" in idle


def test_a_drawn_test_part_is_stratified_repeatable_and_keeps_copies_together(tmp_path):
    members = filled("cat", "cat/more", "dog", each=10)
    members |= {name.replace(".png", " copy.png"): content for name, content in members.items()}
    data = read(tmp_path, members, test_share=0.3)
    assert np.bincount(data.y_test).tolist() == [12, 6]
    assert set(map(bytes, data.x_train)).isdisjoint(map(bytes, data.x_test))
    again = prepared("own_images", pack(tmp_path / "b", "folder", members), tmp_path / "q", test_share=0.3)
    assert_array_equal(again.x_test, data.x_test)


def test_one_image_cannot_be_divided(tmp_path):
    source = pack(tmp_path / "a", "zip", filled("*") | {"fox/0.png": encode(noise(8, 8, seed=99))})
    refused("own_images", source, "no test part .*classes fox;")


def test_windows_paths_and_upper_case_suffixes(tmp_path):
    members = {name.replace("/", "\\").upper(): content for name, content in filled("train/*", "test/*").items()}
    data = read(tmp_path, members | {"TRAIN\\": b""})
    assert (data.classes, data.note) == (("CAT", "DOG"), "")


@pytest.mark.parametrize(("name", "encoding"), [("Bär", "utf-8"), ("Löwe", "cp437")])
def test_zip_names_without_a_declared_encoding(tmp_path, name, encoding):
    source = pack(tmp_path / "a", "zip", filled("XXXX", "cat"))
    source.write_bytes(source.read_bytes().replace(b"XXXX", name.encode(encoding)))
    data = prepared("own_images", source, tmp_path / "p")
    assert data.classes == (name, "cat")
    assert ("code page 437" in data.note) == (encoding == "cp437")


def test_bytes_of_a_name_that_are_not_utf8_are_escaped(tmp_path):
    assert read(tmp_path, filled("B\udce4r", "cat"), "tar").classes == ("B\\xe4r", "cat")


@pytest.mark.parametrize("form", ["folder", "tar.bz2", "zip"])
def test_links_are_followed_or_named(tmp_path, form):
    members = filled("train/*", "test/*", ".store/a", ".store/b")
    links = {
        "train/fox": "../.store/a",
        "test/fox": "../.store/b/",
        "train/cat/7.png": "../fox/0.png",
        "train/cat/up": "..",
        "train/gone": "../nowhere",
        "train/self": "self",
    }
    source = pack(tmp_path / "a", "zip" if form == "zip" else "folder", members)
    for name, target in links.items():
        if form == "zip":
            link = zipfile.ZipInfo(name)
            link.external_attr = stat.S_IFLNK << 16
            with zipfile.ZipFile(source, "a") as archive:
                archive.writestr(link, target)
        else:
            (source / name).symlink_to(target)
    if form == "tar.bz2":
        os.link(source / "test/dog/0.png", source / ".store/hard")  # stored first, so that the image is the link
        with tarfile.open(tmp_path / "b", "w:bz2") as archive:
            archive.add(source, ".")
        source = tmp_path / "b"
    data = prepared("own_images", source, tmp_path / "p")
    assert data.classes == ("cat", "dog", "fox")
    assert np.bincount(data.y_train).tolist() == [6, 5, 5]
    assert np.bincount(data.y_test).tolist() == [5, 5, 5]
    assert_array_equal(data.x_train[5], data.x_train[11])
    assert "2 links leading nowhere not read" in data.note
    assert "1 link leading in a circle not read" in data.note


def test_a_refusal_names_dead_links(tmp_path):
    source = pack(tmp_path / "a", "folder", filled("train/*", "test/cat"))
    (source / "test/dog").symlink_to("nowhere")
    refused("own_images", source, r"test/ lacks .*dog; 1 link leading nowhere.*\(test/dog\)$")


def test_the_checksum_of_a_folder_changes_only_where_links_add_files(tmp_path, monkeypatch):
    monkeypatch.chdir(tmp_path)
    names = [".hidden", "a/b", "a b/c", "a.txt"]  # in the order of paths, which is not that of text
    source = pack(tmp_path / "a", "folder", dict.fromkeys(names, b""))
    (source / "loop").symlink_to("..")
    (source / "dead").symlink_to("nowhere")

    def checksum():
        return catalog.Source("own_images", {}, source).identity.removeprefix("sha256:")

    plain = checksum()
    assert plain == catalog._sha256([(name, catalog.file_checksum(source / name)) for name in names])
    (source / "fox").symlink_to(pack(tmp_path / "b", "folder", {"1.png": b"1"}))
    linked = checksum()
    (tmp_path / "b/1.png").write_bytes(b"22")
    assert len({plain, linked, checksum()}) == 3


@pytest.mark.parametrize(
    ("layout", "options", "classes"),
    [
        ("trainA trainB testA testB", {}, "A B"),
        ("road test_track train_track", {}, "road test_track train_track"),
        ("train/caf\xe9 train/x test/cafe\u0301 test/x", {}, "caf\xe9 x"),
        ("image label text", {}, "image label text"),
        ("images masks", {"masks": "keep"}, "images masks"),
        ("* copy/*", {"class_folder": "inner"}, "cat dog"),
    ],
)
def test_names_of_classes(tmp_path, layout, options, classes):
    assert read(tmp_path, filled(*layout.split()), **options).classes == tuple(classes.split())


@pytest.mark.parametrize(("options", "count"), [({}, 11), ({"masks": "drop"}, 11), ({"masks": "keep"}, 14)])
def test_masks_beside_their_images(tmp_path, options, count):
    stems = ("0_mask", "0_mask_1", "seg-1", "in_a_mask")
    more = {f"train/cat/{stem}.png": encode(noise(8, 8, seed=99)) for stem in stems}
    assert len(read(tmp_path, filled("train/*", "test/*") | more, **options).y_train) == count
    assert any("dataset.masks" in warning for warning in summarise(tmp_path / "p").warnings) == (not options)


@pytest.mark.parametrize("end", ["", ".001"])
def test_images_without_a_suffix(tmp_path, end):
    members = {name.replace(".png", end): content for name, content in filled("train/*", "test/*").items()}
    data = read(tmp_path, members | {"train/cat/notes": b"BMI of the cats"})
    assert len(data.y_train) == 10
    assert data.note == "files other than images that are not read: train/cat/notes"
