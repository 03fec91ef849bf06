"""Cache keys cover the files and folders that options name, and two runs never share a key unnoticed."""

import json
import os
from pathlib import Path

import pytest

from outagefl import plugins
from outagefl.commands.run import read_spec
from outagefl.data.catalog import sources
from outagefl.errors import ConfigError
from outagefl.execution.cache import keys
from outagefl.execution.cache.key_resolver import KeyResolver
from outagefl.execution.cache.named_files import as_hashed
from outagefl.execution.cache.plan import Plan
from outagefl.execution.store.run_store import RunStore
from outagefl.execution.training import train_job
from outagefl.packaged import CONFIG
from tests.support.own_components import SIGNATURES, own_component
from tests.unit.execution.training.test_train_job import SPEC, planned, rule
from tests.unit.test_plugins import write

pytestmark = pytest.mark.usefixtures("no_plugins")


@pytest.fixture(autouse=True)
def project(tmp_path, monkeypatch):
    monkeypatch.chdir(tmp_path)
    write(tmp_path, {"weights/shards/a.bin": "first", "weights/config.json": "{}", "results/runs/x": ""})


def spec_with(field, value, declarations=""):
    """A spec in which the plug-in for a field has this value as an option."""
    if not plugins.folders():
        plugins.use([str(own_component(Path.cwd() / "mine", field, "option=None", declarations))])
    return SPEC | {field: {"kind": "own", "option": value}}


def path_with(field, value, declarations="", stores=()):
    return Plan(sources(CONFIG / "sources.yaml", {}), stores=stores).add_run(spec_with(field, value, declarations))


@pytest.mark.parametrize("field", SIGNATURES)
@pytest.mark.parametrize("value", ["weights", "weights/shards/a.bin", "weights/*/*.bin", ["x", {"path": "weights"}]])
def test_other_content_gives_another_key_even_with_the_same_size_and_time(tmp_path, field, value):
    file = tmp_path / "weights/shards/a.bin"
    os.utime(file, ns=(1, 1))
    before = path_with(field, value)
    file.write_text("other")
    os.utime(file, ns=(1, 1))
    assert path_with(field, value) != before
    file.write_text("first")
    assert path_with(field, value) == before


@pytest.mark.parametrize("field", SIGNATURES)
def test_the_spelling_of_a_path_is_no_part_of_a_key(tmp_path, field):
    (tmp_path / "link").symlink_to(tmp_path / "weights/shards/a.bin")
    write(tmp_path, {"copy.dat": "first"})
    spellings = ["weights/shards/a.bin", "./weights/shards/a.bin", str(tmp_path / "weights/shards/a.bin"), "link"]
    plan = Plan(sources(CONFIG / "sources.yaml", {}))
    assert len({plan.add_run(spec_with(field, [each])) for each in (*spellings, "copy.dat")}) == 1
    assert not [path for path in plan.inputs if "weights" in path]


@pytest.mark.parametrize("pattern", ["weights/shards/*.bin", "**/?.bin", "weights/s*"])
def test_a_pattern_counts_by_what_it_matches(tmp_path, pattern):
    before = path_with("rule", pattern)
    write(tmp_path, {"weights/other.txt": "", "results/runs/b.bin": ""})
    assert path_with("rule", pattern) == before
    assert path_with("rule", str(tmp_path / pattern)) == before
    write(tmp_path, {"weights/shards/b.bin": ""})
    assert path_with("rule", pattern) != before


def test_a_pattern_without_matches_stays_a_text():
    spec = spec_with("rule", "weights/*.npy")
    assert as_hashed(spec) == spec
    assert path_with("rule", "w*") != path_with("rule", "we*")


def test_empty_folders_are_told_apart_by_their_names(tmp_path):
    for name in ("train", "test"):
        (tmp_path / name).mkdir()
    assert path_with("rule", "train") != path_with("rule", "test")


def test_the_name_of_an_input_has_no_folder_of_this_machine(tmp_path):
    plan = Plan(sources(CONFIG / "sources.yaml", {}))
    plan.add_run(spec_with("topology", str(tmp_path / "weights"), 'UNTRACKED = ("option",)'))
    assert any(path.startswith("inputs/topology/own-weights-s0-") for path in plan.inputs)


@pytest.mark.parametrize("field", ["rule", "topology"])
@pytest.mark.parametrize("place", ["results", "theirs"])
def test_a_run_whose_key_has_the_path_of_its_file_is_still_found(tmp_path, field, place):
    spec = spec_with(field, "weights/shards/a.bin")
    (_, earlier) = KeyResolver(sources(CONFIG / "sources.yaml", {})).under_all_keys(keys.PlannedRun(spec, {}))
    key = keys.short_hash({"code": keys.run_revision(spec), "format": 1, "inputs": earlier.inputs, "spec": spec})
    path = f"{keys.run_stem(spec)}-s0-{key}"
    assert path != path_with(field, "weights/shards/a.bin")
    write(tmp_path / place / path, {"run.json": json.dumps({"spec": spec}), "metrics.parquet": ""})
    write(tmp_path, {"renamed.bin": "first", "other.bin": "other"})
    stores = (RunStore.at(tmp_path / "theirs"),)
    assert path_with(field, "weights/shards/a.bin", stores=stores) == path
    assert path_with(field, "renamed.bin", stores=stores) == path
    assert path_with(field, "other.bin", stores=stores) != path


def test_names_and_links_count_but_hidden_files_do_not(tmp_path):
    found = [path_with("model", "weights")]
    write(tmp_path, {"weights/.cache/lock": "", "weights/__pycache__/a.pyc": "", "blob": "first"})
    (tmp_path / "weights/shards/loop").symlink_to(tmp_path / "weights")
    assert path_with("model", "weights") == found[0]
    (tmp_path / "weights/config.json").rename(tmp_path / "weights/other.json")
    found.append(path_with("model", "weights"))
    (tmp_path / "weights/model.safetensors").symlink_to(tmp_path / "blob")
    found.append(path_with("model", "weights"))
    (tmp_path / "blob").write_text("second")
    assert len({*found, path_with("model", "weights")}) == 4


@pytest.mark.parametrize("value", [".", "..", "/", "results", "", "a\0b", "x" * 5000, "*", "**/new", "a\0/*"])
def test_a_text_that_is_no_path_of_data_does_not_change_the_key(tmp_path, value):
    before = path_with("rule", value)
    write(tmp_path, {"results/runs/new": ""})
    assert path_with("rule", value) == before


def test_an_untracked_option_may_name_a_folder_that_changes(tmp_path):
    before = path_with("model", "weights", 'UNTRACKED = ("option",)')
    write(tmp_path, {"weights/new": ""})
    assert path_with("model", "weights") == before


COLLISION = r"two different settings have this cache key by chance \(rule.gamma: 0.1 and 0.2\)"


def test_two_planned_runs_with_one_key_are_refused(monkeypatch):
    monkeypatch.setattr(keys, "_hash_of_text", lambda _: "5c5affa8")
    plan = Plan(sources(CONFIG / "sources.yaml", {}))
    assert plan.add_run(SPEC | rule(0.1)) == plan.add_run(SPEC | rule(0.1))
    with pytest.raises(ConfigError, match=COLLISION):
        plan.add_run(SPEC | rule(0.2))
    with pytest.raises(ConfigError, match=r"inputs/partition/.*clients: 4 and 5"):
        plan.add_run(SPEC | {"clients": 5})


def test_a_stored_run_is_not_taken_for_another_with_its_key(tmp_path, monkeypatch):
    monkeypatch.setattr(keys, "_hash_of_text", lambda _: "5c5affa8")
    train_job.train_missing(planned(tmp_path, rule(0.1)), tmp_path, "cpu")
    with pytest.raises(ConfigError, match=COLLISION):
        train_job.train_missing(planned(tmp_path, rule(0.2)), tmp_path, "cpu")


def test_an_incomplete_spec_gets_all_its_mistakes_named(tmp_path):
    incomplete = {key: value for key, value in SPEC.items() if key not in ("rounds", "topology")}
    (tmp_path / "spec.json").write_text(json.dumps(incomplete))
    with pytest.raises(ConfigError, match=r"(?s)rounds.*topology") as raised:
        read_spec(tmp_path / "spec.json")
    assert "outagefl check" not in str(raised.value)
