"""Folders of images are classes only if no table could hold the classes, and the advice leads to the table."""

import json
import re
import shlex
import shutil
import sys

import numpy as np
import pandas as pd
import pytest
from PIL import Image

from outagefl.__main__ import main
from outagefl.compat.misread_images import misread
from outagefl.data.datasets import own_data, own_images
from outagefl.errors import DataError
from tests.support.own_data import written

COUNT = 24
NAMES = [f"i{number}" for number in range(COUNT)]
LABELS = ["benign", "malignant"] * (COUNT // 2)
TABLE = pd.DataFrame({"image_id": NAMES, "dx": LABELS})


def images(root, folders):
    """Fill the folders one after the other with images whose pixels all equal their number."""
    for number, name in enumerate(NAMES):
        folder = root / folders[number * len(folders) // COUNT]
        folder.mkdir(parents=True, exist_ok=True)
        Image.fromarray(np.full((4, 4), number, np.uint8)).save(folder / f"{name}.png")
    return root


def refusal(source):
    with pytest.raises(DataError) as caught:
        own_images.read(source)
    assert "\n" not in str(caught.value)
    return str(caught.value)


@pytest.fixture
def follow(monkeypatch, capsys):
    """Return a function that runs the command in a message, and asserts that every image gets the table's label."""

    def follow(message):
        [command] = re.findall("`(.*?)`", message)
        results = []
        prepare = own_data.prepare
        monkeypatch.setattr(own_data, "prepare", lambda *given: results.append(prepare(*given)) or results[0])
        monkeypatch.setattr(sys, "argv", shlex.split(command))
        assert not main(), capsys.readouterr().out
        [data] = results
        labels = {int(x.max()): data.classes[y] for part in (data.train, data.test) for x, y in zip(*part, strict=True)}
        assert labels == dict(enumerate(LABELS))
        return data

    return follow


@pytest.mark.parametrize(
    "folders",
    [
        "lesion_images_part_1 lesion_images_part_2",
        "images_001/images images_002/images images_003/images",
        "batchA batchB",
        "00 0f",
        "2024-01-05 2024-02-11",
        "london paris",
        "train/part1 train/part2 test/part1 test/part2",
    ],
)
def test_folders_beside_a_table_of_other_labels_are_asked_about(tmp_path, follow, folders):
    source = images(tmp_path / "my scans", folders.split())
    written(source / "metadata.csv", TABLE)
    message = refusal(source)
    assert "metadata.csv" in message
    assert "class_folder=outer" in message
    follow(message)
    assert len(own_images.read(source, class_folder="outer").classes) > 1
    assert misread("own_images", source)


@pytest.mark.parametrize("folders", ["train_images test_images", "train test", "images", "."])
def test_without_class_folders_the_message_leads_to_the_table(tmp_path, follow, folders):
    source = images(tmp_path / "scans", folders.split())
    written(source / "metadata.csv", TABLE)
    message = refusal(source)
    assert "has no class folders" in message or "are not in class folders" in message
    follow(message)


WRITERS = {
    "labels.xlsx": lambda path: TABLE.to_excel(path, index=False),
    "labels.parquet": TABLE.to_parquet,
    "labels.csv.gz": TABLE.to_csv,
    "labels.txt": lambda path: TABLE.to_csv(path, sep=" ", index=False),
    "records.json": lambda path: TABLE.to_json(path, orient="records"),
    "columns.json": TABLE.to_json,
    "mapping.json": lambda path: path.write_text(json.dumps(dict(zip(NAMES, LABELS, strict=True)))),
    "nested.json": lambda path: TABLE.set_index("image_id").to_json(path, orient="index"),
    "unusual.csv": lambda path: TABLE.rename(columns={"dx": "Befund"}).to_csv(path, index=False),
    "with_part.csv": lambda path: TABLE.assign(part=np.repeat([1, 2], COUNT // 2)).to_csv(path, index=False),
}


@pytest.mark.parametrize("name", WRITERS)
def test_labels_are_found_in_any_format(tmp_path, follow, name):
    source = images(tmp_path / "scans", ["part_1", "part_2"])
    WRITERS[name](source / name)
    written(source / "sources.csv", "site,url\na,b\n")
    follow(refusal(source))


@pytest.mark.parametrize("place", ["labels.csv", "annotations/labels.csv"])
@pytest.mark.parametrize("given", [".", "images"])
@pytest.mark.parametrize("folders", ["part_1 part_2", "."])
def test_a_table_one_level_up_or_in_a_sibling_folder_is_found(tmp_path, follow, place, given, folders):
    images(tmp_path / "download/images", folders.split())
    written(tmp_path / "download" / place, TABLE)
    follow(refusal(tmp_path / "download" / given))


@pytest.mark.parametrize("form", ["zip", "gztar"])
def test_a_table_in_an_archive_is_found(tmp_path, follow, form):
    written(images(tmp_path / "all/scans", ["part_1", "part_2"]) / "labels.csv", TABLE)
    follow(refusal(tmp_path / shutil.make_archive(tmp_path / "download", form, tmp_path / "all")))


def test_archives_beside_a_table_must_be_unpacked(tmp_path, follow):
    source = written(tmp_path / "download/labels.csv", TABLE).parent
    archive = source / shutil.make_archive(source / "images", "zip", images(tmp_path / "raw", ["part_1", "part_2"]))
    assert "unpack images.zip" in refusal(source)
    with pytest.raises(DataError, match=r"unpack images\.zip"):
        own_data.read(source, label_column="dx")
    message = refusal(archive)
    assert f"unpack the images into {source}" in message
    shutil.unpack_archive(archive, source)
    follow(message)


def test_the_advice_keeps_the_split_of_the_table_and_lets_the_user_choose_among_columns(tmp_path, follow):
    source = images(tmp_path / "scans", ["part_1", "part_2"])
    split = ["train"] * (COUNT - 2) + ["test"] * 2
    written(source / "labels.csv", TABLE.assign(dx_type=["a", "b", "c"] * (COUNT // 3), subset=split))
    message = refusal(source)
    assert "one of dx, dx_type" in message
    assert len(follow(message.replace("=COLUMN", "=dx")).test[1]) == 2


@pytest.mark.parametrize("folders", ["part_1 part_2", "london paris", "train test"])
def test_a_table_for_each_folder_must_be_joined(tmp_path, follow, folders):
    source = images(tmp_path / "scans", folders.split())
    written(source / "a.csv", TABLE[: COUNT // 2])
    written(source / "b.csv", TABLE[COUNT // 2 :])
    message = refusal(source)
    assert "rows of b.csv" in message
    written(source / "a.csv", TABLE)
    follow(message)


def test_a_list_of_classes_does_not_label_images_that_are_named_by_numbers(tmp_path):
    source = images(tmp_path / "pets", ["cat", "dog"])
    for file in list(source.glob("*/i*.png")):
        file.rename(file.with_name(file.name[1:]))
    written(source / "classes.csv", "id,label\n0,cat\n1,dog\n")
    assert own_images.read(source).classes == ("cat", "dog")


def test_a_table_without_a_header_needs_one(tmp_path, follow):
    source = images(tmp_path / "scans", ["part_1", "part_2"])
    rows = TABLE.to_csv(index=False, header=False)
    written(source / "labels.csv", rows)
    message = refusal(source)
    assert "header" in message
    written(source / "labels.csv", "file,label\n" + rows)
    follow(message)


def test_download_folders_are_refused_beside_an_unreadable_table_and_warned_of_without_one(tmp_path):
    source = images(tmp_path / "scans", ["part_1", "part_2"])
    assert "parts of a download" in own_images.read(source).note
    written(source / "coco.json", '{"images": [{"id": 1}], "annotations": [{"image_id": 1}]}')
    assert "coco.json" in refusal(source)


HALVES = np.repeat(["a", "b"], COUNT // 2)
HARMLESS = {
    "the same labels": pd.DataFrame({"file": NAMES, "label": HALVES, "sex": LABELS}),
    "credits": pd.DataFrame({"file": NAMES, "photographer": LABELS, "width": [4, 5] * (COUNT // 2)}),
    "measurements": pd.DataFrame({"file": NAMES, "brightness": np.linspace(0.01, 0.9, COUNT)}),
    "a list of classes": pd.DataFrame({"label": [0, 1], "name": ["cat", "dog"]}),
    "an empty file": "",
    "no table": '\0\0"\n',
}


@pytest.mark.parametrize("folders", ["cat dog", "0 1", "class_1 class_2", "cat_images dog_images"])
@pytest.mark.parametrize("table", HARMLESS)
def test_class_folders_beside_a_harmless_table_are_read_as_before_and_keep_their_runs(tmp_path, folders, table):
    source = images(tmp_path / "pets", folders.split())
    before = own_images.read(source)
    written(source / "info.csv", HARMLESS[table])
    data = own_images.read(source)
    assert data.classes == before.classes
    assert all(map(np.array_equal, data.train, before.train))
    assert "class_folder" not in data.note
    assert not misread("own_images", source)


def test_a_column_of_unknown_meaning_beside_named_folders_gets_a_warning(tmp_path):
    source = images(tmp_path / "pets", ["cat", "dog"])
    written(source / "info.csv", TABLE.rename(columns={"dx": "mood"}))
    assert "label_column=mood" in own_images.read(source).note
    assert "mood" not in own_images.read(source, class_folder="outer").note


def test_a_table_of_labels_that_names_no_image_gets_a_warning(tmp_path):
    source = images(tmp_path / "farms", ["north", "south"])
    pd.DataFrame({"id": range(1000, 1000 + COUNT), "label": LABELS}).to_csv(source / "labels.csv", index=False)
    assert "labels.csv has a row and another label for each image" in own_images.read(source).note


def test_one_column_of_a_one_hot_code_gets_a_warning_as_the_label(tmp_path):
    source = images(tmp_path / "leaves", ["images"])
    one_hot = pd.DataFrame(np.eye(3)[np.arange(COUNT) % 3], columns=["blight", "healthy", "rust"])
    one_hot.assign(image=NAMES).to_csv(source / "truth.csv", index=False)
    assert "merge these columns" in own_data.read(source, label_column="blight").note
