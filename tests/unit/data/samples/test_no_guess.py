"""No guess overrides what a format or the user has stated, and only files that were misread get new keys."""

import numpy as np
import pandas as pd
import pytest
from PIL import Image

from outagefl.data.catalog import Source
from outagefl.data.samples.formats import read_samples
from outagefl.data.samples.options import Options
from outagefl.data.samples.samples import PARTS
from outagefl.data.samples.split_folders import parts_of
from outagefl.data.tables.table import read_table
from outagefl.execution.cache.legacy_keys import was_misread
from tests.support.own_data import assert_refused, prepared, sensors, written

TEXTS = [
    "---",
    "# A title",
    "One, two; three | four",
    '"Go," she said.',
    "text",
    "Two\nlines",
    "Total",
    "It left at noon.",
]
TOKENS = {"targets": "tokens", "text_column": "text"}


@pytest.fixture(autouse=True)
def _own_cache(tmp_path, monkeypatch):
    monkeypatch.chdir(tmp_path)


def saved(path, table):
    if path.suffix == ".jsonl":
        table.to_json(path, orient="records", lines=True)
    elif path.suffix == ".parquet":
        table.to_parquet(path)
    else:
        table.to_csv(path, index=False, sep="\t" if path.suffix == ".tsv" else ",")
    return path


def has_new_key(path, **options):
    return was_misread(Source("own_data", {}, path), "dataset", {"kind": "own_data", **options})


@pytest.mark.parametrize("suffix", ["csv", "tsv", "jsonl", "parquet"])
@pytest.mark.parametrize("others", [{}, {"note": ["x"] + [""] * 7}])
def test_every_text_is_a_sample(tmp_path, suffix, others):
    source = saved(tmp_path / f"t.{suffix}", pd.DataFrame({"text": TEXTS, **others}))
    assert read_samples(source, Options(**TOKENS)).values.tolist() == TEXTS
    assert has_new_key(source, **TOKENS)


@pytest.mark.parametrize("suffix", ["csv", "jsonl", "parquet"])
@pytest.mark.parametrize("last", ["kind", "mean"])
def test_a_text_is_no_row_of_totals(tmp_path, suffix, last):
    source = saved(tmp_path / f"t.{suffix}", pd.DataFrame({"text": ["a b c", "d", last], "label": [0, 1, 1]}))
    assert read_samples(source, Options(text_column="text")).values[-1] == last
    assert has_new_key(source, text_column="text") == (last == "mean")


def test_records_of_texts_may_have_nested_metadata(tmp_path):
    source = saved(tmp_path / "t.jsonl", pd.DataFrame({"text": TEXTS, "meta": [{"book": 1}] * 8}))
    assert read_samples(source, Options(**TOKENS)).values.tolist() == TEXTS


def test_mistakes_in_a_column_of_texts_are_named(tmp_path):
    assert_refused(
        written(tmp_path / "t.csv", 'text\na b\n"Go on\nc d\n"No," he said\n'), "line 3", "quotation", **TOKENS
    )
    assert_refused(written(tmp_path / "t.csv", "line\na b c\nd e f\n"), "text_column", "line", **TOKENS)


def test_a_record_of_a_trace_is_kept_and_doubted_if_it_looks_like_totals(tmp_path):
    source = saved(tmp_path / "t.parquet", pd.DataFrame({"device": ["a", "sum"], "start": 0, "end": 3600}))
    table = read_table(source, len)
    assert len(table.rows) == 2
    assert "if it holds totals" in table.warnings[0]
    assert was_misread(Source("custom", {}, source), "trace", {"kind": "custom"})


@pytest.mark.parametrize("suffix", ["csv", "parquet"])
def test_a_stated_header_may_look_like_values(tmp_path, suffix):
    table = sensors().drop(columns="user").set_axis(["650", "420", "pose"], axis=1)
    assert prepared(saved(tmp_path / f"t.{suffix}", table), label_column="pose").features == ("650", "420")


@pytest.mark.parametrize("suffix", ["jsonl", "parquet"])
@pytest.mark.parametrize("classes", [("EU", "NA"), ("250.1", "401.9"), ("01", "1", "2")])
def test_labels_that_are_stated_to_be_strings_are_names(tmp_path, suffix, classes):
    source = saved(tmp_path / f"t.{suffix}", sensors().assign(label=np.resize(classes, 60)))
    assert prepared(source).classes == classes
    assert has_new_key(source) == ("01" in classes)


def test_a_header_that_is_one_cell_short(tmp_path):
    rows = '"wind","heat","label"\n' + "".join(f'"{140 + row}",{row}.5,7,{row % 2}\n' for row in range(12))
    samples = read_samples(written(tmp_path / "r.csv", rows), Options())
    assert (samples.features, samples.values[1].tolist(), len(samples.values)) == (["wind", "heat"], [1.5, 7], 12)
    assert_refused(written(tmp_path / "r.csv", rows.replace('"', "")), "header is one cell short")


@pytest.mark.parametrize(("users", "names"), [("7 7.0 8", "7 8"), ("1.1 1.10 2.0", "1.1 1.10 2.0")])
def test_a_decimal_point_makes_no_second_user(tmp_path, users, names):
    source = written(tmp_path / "t.csv", sensors().assign(user=users.split() * 20))
    assert list(prepared(source).writers.names) == names.split()
    assert has_new_key(source) == (users != names)


@pytest.mark.parametrize("pattern", ["{part}/{name}", "{name}/{part}", "train_and_test/{part}_images/{name}"])
@pytest.mark.parametrize("other", ["train", "freight_train", "test tube", "dev"])
@pytest.mark.parametrize("are_numbered", [False, True])
def test_the_folder_of_a_class_states_no_split(pattern, other, are_numbered):
    parts, names = ["train", "train", "test", "test"], ["car", other] * 2
    files = [pattern.format(part=part, name=name) + "/0.png" for part, name in zip(parts, names, strict=True)]
    assert [PARTS[part] for part in parts_of(files, [list("0101") if are_numbered else names])] == parts


@pytest.mark.parametrize("other", ["train", "tram"])
def test_images_of_trains_stay_in_their_part(tmp_path, other):
    rows = [(f"{part}/{name}/{n}.png", name) for part in ("train", "test") for name in ("car", other) for n in (0, 1)]
    source = written(tmp_path / "set" / "labels.csv", pd.DataFrame(rows, columns=["file", "label"])).parent
    for shade, (name, _) in enumerate(rows):
        (source / name).parent.mkdir(parents=True, exist_ok=True)
        Image.new("L", (4, 4), shade).save(source / name)
    assert prepared(source).x_test[:, 0, 0, 0].tolist() == [4, 5, 6, 7]
    assert has_new_key(source) == (other == "train")
