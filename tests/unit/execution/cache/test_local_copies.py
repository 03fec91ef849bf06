"""A download and a local copy of the same files or content give the same runs."""

import hashlib
import json
import os
import shutil
import time
from concurrent.futures import ThreadPoolExecutor
from pathlib import Path

import numpy as np
import pytest
import yaml

from outagefl.commands.why import why_run
from outagefl.data import image_data
from outagefl.data.catalog import Source, remembered, sources
from outagefl.data.content import content_digest
from outagefl.data.datasets import cifar10
from outagefl.data.image_sources import Published
from outagefl.errors import DataError
from outagefl.execution.cache.plan import RESULTS, Plan, checkpoint_file, make_input, make_plan
from outagefl.files import checksum
from outagefl.packaged import CONFIG
from tests.support import own_study

IMAGES = np.random.default_rng(0).integers(256, size=(30, 32, 32, 3), dtype=np.uint8)
LABELS = np.arange(20) % 10
SHUFFLED = LABELS[::-1]
OFFICIAL = content_digest([IMAGES[:20], LABELS, IMAGES[20:], LABELS[:10]], cifar10.CLASSES, 0)
STUDY = own_study.STUDY.replace("digits", "cifar10")
TUNED = STUDY.replace(
    "{kind: sfg, gamma: 0.5}",
    "{kind: sfg_cut, gamma: 0.5, margin: {kind: best_mean, candidates: [0, 3], seeds: [1000], tail: 0.1}}",
)
SEARCHED = STUDY + "    tune: {space: {training.learning_rate: {low: 0.001, high: 0.1}}}\n"


@pytest.fixture(autouse=True)
def _in_a_new_folder(tmp_path, monkeypatch):
    monkeypatch.chdir(tmp_path)
    monkeypatch.setattr(cifar10, "CIFAR10", Published("CIFAR-10", cifar10.CLASSES, (32, 32, 3), 20, 10))
    Path("copy").mkdir()
    for name in "ab":
        Path("copy", name).write_text(name)


def data_set(official, local=None):
    files = [{"name": name, "checksum": f"md5:{hashlib.md5(name.encode()).hexdigest()}"} for name in official]
    source = Source("svhn", {"files": files}, local and Path(local))
    return Plan({"svhn": source}).add_input("dataset", {"dataset": {"kind": "svhn"}})


def test_a_file_of_any_name_and_a_folder_of_all_files_count_as_the_download():
    Path("renamed").write_text("a")
    assert data_set("a", "renamed") == data_set("a") != data_set("a", "copy/b")
    assert data_set("ab", "copy") == data_set("ab")
    Path("copy/b").write_text("other")
    assert data_set("ab", "copy") != data_set("ab")


def saved(name, labels=LABELS, test="test", save=np.savez):
    save(name, x_train=IMAGES[:20], y_train=labels, **{f"x_{test}": IMAGES[20:], f"y_{test}": LABELS[:10]})
    return Path(name)


def catalog(local, content=OFFICIAL, download="md5:0"):
    return {"cifar10": Source("cifar10", {"files": [{"name": "a", "checksum": download}], "content": content}, local)}


def planned(local, content=OFFICIAL, **options):
    plan = Plan(catalog(local, content))
    return plan.add_input("dataset", {"dataset": {"kind": "cifar10", **options}}), plan


def prepare(path, plan):
    make_input("dataset", plan.inputs[path].spec, {"source": plan.sources["cifar10"].local}, RESULTS / path)
    return [(note.kind, note.text) for note in image_data.load(RESULTS / path).notes]


def test_the_digest_is_frozen_and_ignores_the_layout_in_memory():
    array = np.arange(6, dtype=np.uint8).reshape(2, 3)
    expected = hashlib.sha256(b'[[["uint8", [2, 3]]], ["a"], 0]' + bytes(range(6))).hexdigest()
    assert content_digest([np.asfortranarray(array)], ["a"], 0) == f"sha256:{expected}"


def test_the_official_content_has_the_key_of_the_download_and_no_note():
    path, plan = planned(saved("a.npz", test="val"))  # its reader notes that x_val is the test part
    assert path == planned(None)[0]
    assert planned(Path("a.npz"), image_size=8)[0] == planned(None, image_size=8)[0] != path
    assert prepare(path, plan) == []
    assert image_data.prepared_digest(RESULTS / path) == OFFICIAL


@pytest.mark.parametrize(
    ("content", "kind", "words"), [(OFFICIAL, "stand_in", "not the official CIFAR-10"), ("", "info", "not verified")]
)
def test_other_content_has_one_key_of_its_own_and_a_note(content, kind, words):
    path, plan = planned(saved("a.npz", SHUFFLED), content)
    assert path == planned(saved("b.npz", SHUFFLED.astype(np.uint8), save=np.savez_compressed), content)[0]
    assert path not in (planned(None)[0], planned(saved("c.npz"), content)[0])
    [note] = prepare(path, plan)
    assert note[0] == kind
    assert words in note[1]


@pytest.mark.parametrize("is_writable", [True, False])
def test_a_copy_is_decoded_once_until_it_changes(capsys, is_writable):
    if not is_writable:
        RESULTS.touch()  # permissions would not stop root
    file = saved("a.npz")
    path, _ = planned(file)
    planned(file, image_size=8)
    assert capsys.readouterr().err.count("Reading") == 1
    before = file.stat()
    time.sleep(0.02)
    os.utime(saved("a.npz", SHUFFLED), ns=(before.st_atime_ns, before.st_mtime_ns))
    assert planned(file)[0] != path


def test_concurrent_jobs_wait_for_one_answer():
    def slowly():
        time.sleep(0.05)
        return os.urandom(8).hex()

    with ThreadPoolExecutor(4) as pool:
        assert len(set(pool.map(lambda _: remembered(Path("cache/answer"), slowly), range(4)))) == 1


def test_a_file_that_changes_after_planning_is_not_prepared_as_the_official_one():
    path, plan = planned(saved("a.npz"))
    saved("a.npz", SHUFFLED)
    with pytest.raises(DataError, match="as when the runs were planned"):
        prepare(path, plan)


def test_a_file_that_cannot_be_decoded_gives_the_error_of_its_reader():
    path, plan = planned(Path("copy/a"))
    assert "copy/a: not an archive" in plan.notes[0]
    with pytest.raises(DataError, match="copy/a: not an archive"):
        prepare(path, plan)


def test_an_earlier_copy_of_the_catalog_does_not_hide_the_digest():
    entry = dict(sources(CONFIG / "sources.yaml", {})["cifar10"].entry)
    digest = entry.pop("content")
    Path("sources.yaml").write_text(yaml.safe_dump({"cifar10": entry}))
    assert sources(Path("sources.yaml"), {})["cifar10"].entry["content"] == digest


def plan_of(entries, study=STUDY):
    return make_plan(own_study.project(study).resolved, entries)


def by_file(file):
    """A catalog that gives the keys of earlier releases, which a source without a download still has."""
    return {"cifar10": Source("cifar10", {}, file)}


def store(plan, *paths):
    for path in paths:
        (RESULTS / path).mkdir(parents=True)
        (RESULTS / path / "metrics.parquet").touch()
        (RESULTS / path / "run.json").write_text(json.dumps({**vars(plan.runs[path]), "code": {}}))


@pytest.mark.parametrize("case", ["official file", "official content", "stand-in"])
def test_runs_under_the_checksum_of_a_file_are_found_among_new_ones(case):
    labels = SHUFFLED if case == "stand-in" else LABELS
    file = saved("a.npz", labels)
    download = f"md5:{checksum(file, 'md5')}" if case == "official file" else "md5:0"
    earlier, fresh = plan_of(by_file(file)), plan_of(catalog(file, download=download))
    old, new = list(earlier.runs), list(fresh.runs)
    assert not set(old) & set(new)
    store(earlier, old[0])
    store(fresh, new[1])
    checkpoint_file(RESULTS, old[2]).parent.mkdir(parents=True)
    checkpoint_file(RESULTS, old[2]).touch()
    for local in (file, saved("b.npz", labels, save=np.savez_compressed)):
        plan = plan_of(catalog(local, download=download))
        assert list(plan.runs) == [old[0], new[1], old[2], new[3]]
        assert {path for run in plan.runs.values() for path in run.inputs.values()} == plan.inputs.keys()
        assert bool(plan.notes) == (case == "stand-in")
    assert old[0] not in plan_of(catalog(saved("c.npz", np.roll(LABELS, 1)), download=download)).runs


@pytest.mark.parametrize("study", [TUNED, SEARCHED], ids=["grid", "range"])
def test_tuning_under_the_checksum_of_a_file_is_not_repeated(study):
    file = saved("a.npz")
    earlier = plan_of(by_file(file), study)
    for path in (*earlier.inputs, *earlier.choices, *earlier.searches):
        (RESULTS / path).mkdir(parents=True)
    plan = plan_of(catalog(file), study)
    assert (plan.choices, plan.searches) == (earlier.choices, earlier.searches) != ({}, {})
    shutil.rmtree(RESULTS / "choices")
    assert not plan_of(catalog(file), study).runs.keys() & earlier.runs.keys()


def test_why_does_not_blame_the_same_data_under_an_earlier_key():
    earlier = plan_of(by_file(saved("a.npz")))
    store(earlier, *earlier.runs)
    for local, is_blamed in ((Path("a.npz"), False), (saved("b.npz", SHUFFLED), True)):
        plan = plan_of(catalog(local), STUDY.replace("steps: 2", "steps: 3"))
        reason = why_run(*next(iter(plan.runs.items())), RESULTS, plan)
        assert "training.steps: 2 → 3" in reason
        assert ("other inputs: dataset" in reason) == is_blamed
