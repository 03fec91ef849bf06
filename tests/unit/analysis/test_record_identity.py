"""Recorded runs share a table only if the ingredients of their cache keys agree, and records have no local paths."""

import shutil
from contextlib import chdir
from dataclasses import replace

import pytest
import yaml

from outagefl.analysis.steps.stored.experiments import Stored
from outagefl.analysis.steps.stored.listings import read_listings
from outagefl.analysis.steps.stored.record import record_scale
from outagefl.errors import DataError
from outagefl.execution.cache.named_files import with_paths_from
from outagefl.execution.project import Project
from outagefl.execution.store.run_folder import verified_record
from outagefl.study.config import merge
from tests.support import own_study
from tests.support.plugin_state import plugins_restored
from tests.support.shared_runs import copied_together, fill_cache, first_run, missing

pytestmark = [pytest.mark.slow, pytest.mark.usefixtures("no_plugins")]

SCENARIO = "plugin/simulation/scenario"
FILES = {
    "graph.txt": "0 1\n1 2\n",
    "trust/weight.txt": "1",
    f"{SCENARIO}/topology/listed.py": (
        "import numpy as np\ndef edges(clients, rng, *, paths): return np.loadtxt(paths[0], dtype=int)"
    ),
    f"{SCENARIO}/availability/_share.py": "SHARE = 0.9",
    f"{SCENARIO}/availability/coin.py": (
        "from ._share import SHARE\ndef matrix(rounds, clients, rng): return rng.random((rounds, clients)) < SHARE"
    ),
    "plugin/simulation/rules/gossip/trusting.py": (
        "import numpy as np\ndef scores(view, *, folder): return np.ones(view.candidates.shape)"
    ),
}
STUDY = merge(
    yaml.safe_load(own_study.STUDY),
    {"setting": {"rounds": 2, "clients": 3}, "analysis": {"figures": [], "tables": []}, "seeds": [100]},
)
STUDY["setting"] |= {"topology": {"kind": "listed", "paths": ["graph.txt"]}, "availability": "coin"}
STUDY["methods"] = {"a": {"rule": {"kind": "trusting", "folder": "trust"}}, "b": {"rule": "dfedavg"}}
STUDY["experiments"] = {"first": {"title": "First", "methods": ["a"], "factors": {"training.steps": [1]}}}


def experiment(**keys):
    return {"experiments": {"first": keys}}


def graph_at(path):
    return {"setting": {"topology": {"paths": [str(path)]}}}


PLACES = {  # of the second person's run in the table
    "seed": {"seeds": [101]},
    "level": experiment(factors={"training.steps": [2]}),
    "method": experiment(methods=["b"]) | {"analysis": {"baseline": "b"}},
}
EDITS = {
    "file of an input": {"graph.txt": "0 1\n0 2\n"},
    "code of an input": {f"{SCENARIO}/topology/listed.py": FILES[f"{SCENARIO}/topology/listed.py"] + "[::-1]"},
    "helper of an input": {f"{SCENARIO}/availability/_share.py": "SHARE = 0.8"},
}


def project_in(folder, *changes, files=None, **main):
    """Write the study into the current folder, with its plug-in."""
    for name, text in (FILES | (files or {})).items():
        (folder / name).parent.mkdir(parents=True, exist_ok=True)
        (folder / name).write_text(text)
    study = STUDY
    for change in changes:
        study = merge(study, change)
    own_study.write(yaml.safe_dump(study, sort_keys=False))
    return Project.resolve({"plugins": ["plugin"], **main})


def record(folder, *changes, files=None):
    folder.mkdir(exist_ok=True)
    with chdir(folder), plugins_restored(), pytest.MonkeyPatch.context() as patch:
        patch.setenv("OUTAGEFL_PLUGINS", "")
        project = project_in(folder, *changes, files=files)
        fill_cache(project.plan())
        record_scale(project, folder / "recorded")
    return folder / "recorded"


@pytest.fixture(scope="module")
def first(tmp_path_factory):
    return record(tmp_path_factory.mktemp("first"))


def shown(folder, *recorded):
    """The runs that a report of the merged folders shows, and the number of listings that it leaves out."""
    stored = Stored(copied_together(folder / "merged", *recorded) / "own")
    runs = [run for each in stored.plan(folder).experiments.values() for _, run in each.members]
    return runs, sum("for other settings, code or data" in note for note in stored.notes)


@pytest.mark.parametrize("place", PLACES)
@pytest.mark.parametrize("edit", EDITS)
def test_runs_that_differ_in_an_ingredient_share_no_table(first, tmp_path, place, edit):
    runs, left_out = shown(tmp_path, first, record(tmp_path / "second", PLACES[place], files=EDITS[edit]))
    assert (len(runs), left_out) == (1, 1)


@pytest.mark.parametrize("place", ["seed", "level"])
def test_so_it_is_for_a_file_in_the_folder_of_a_rule(first, tmp_path, place):
    runs, left_out = shown(tmp_path, first, record(tmp_path / "second", PLACES[place], files={"trust/weight.txt": "2"}))
    assert (len(runs), left_out) == (1, 1)


@pytest.mark.parametrize("place", PLACES)
def test_runs_with_the_same_content_under_another_name_share_a_table(first, tmp_path, place):
    shutil.copy(first.with_name("graph.txt"), tmp_path / "renamed.txt")
    runs, left_out = shown(
        tmp_path, first, record(tmp_path / "second", PLACES[place], graph_at(tmp_path / "renamed.txt"))
    )
    assert (len(runs), left_out) == (2, 0)
    if place == "seed":
        assert runs[0].spec | {"seed": 101} == runs[1].spec


@pytest.mark.parametrize(("files", "expected"), [({}, (2, 0)), (EDITS["file of an input"], (1, 1))])
def test_a_result_takes_runs_from_another_experiment_only_if_they_agree(first, tmp_path, files, expected):
    table = {"rows": ["method"], "columns": ["training.steps"], "metrics": ["test"]}
    changes = {
        "results": {"table_1": {"title": "Accuracy", "experiment": "second", "table": table}},
        "experiments": {"first": {"skip": True}, "second": STUDY["experiments"]["first"]},
    }
    runs, left_out = shown(tmp_path, first, record(tmp_path / "second", PLACES["seed"], changes, files=files))
    assert (len(runs), left_out) == expected


@pytest.mark.parametrize("edit", [None, *EDITS])
def test_listings_of_earlier_releases_are_judged_by_the_records_of_their_runs(first, tmp_path, edit):
    folders = [
        copied_together(tmp_path / "copy", first),
        record(tmp_path / "second", PLACES["seed"], files=EDITS.get(edit)),
    ]
    for folder in folders:
        (listing,) = read_listings(folder / "own")
        (folder / "own" / listing.file).unlink()
        replace(listing, cells=dict.fromkeys(listing.cells, "same"), ingredients=None, data={}).write(folder / "own")
    runs, left_out = shown(tmp_path, *folders)
    assert (len(runs), left_out) == ((1, 1) if edit else (2, 0))


def test_a_project_elsewhere_reuses_the_runs_of_a_renamed_file(first, tmp_path, monkeypatch):
    monkeypatch.chdir(tmp_path)
    files = {"moved/edges.txt": FILES["graph.txt"]}
    assert not missing(
        project_in(tmp_path, graph_at(tmp_path / "moved/edges.txt"), files=files, reuse=[str(first)]).plan()
    )
    assert missing(project_in(tmp_path, files=EDITS["file of an input"], reuse=[str(first)]).plan())


def test_no_path_of_this_machine_is_recorded(tmp_path, monkeypatch):
    outside = tmp_path / "private place"
    outside.mkdir()
    (outside / "edges.txt").write_text(FILES["graph.txt"])
    rule = {"methods": {"a": {"rule": {"folder": str(tmp_path / "project/trust")}}}}
    recorded = record(tmp_path / "project", graph_at(outside / "edges.txt"), rule)
    for file in (each for each in recorded.rglob("*") if each.is_file()):
        content = str(file.relative_to(recorded)).encode() + file.read_bytes()
        assert b"private" not in content, file
        assert tmp_path.name.encode() not in content, file
    run = verified_record(first_run(recorded))
    assert (run.spec["topology"]["paths"], run.spec["rule"]["folder"]) == (["edges.txt"], "trust")
    monkeypatch.chdir(recorded.parent)
    located = with_paths_from(graph_at(outside / "edges.txt"), run.spec, run.files)
    assert located["topology"]["paths"] == [str(outside / "edges.txt")]


def test_a_path_that_labels_a_level_is_refused_until_it_is_relative(tmp_path):
    def levels(path):
        return experiment(factors={"rule.folder": [str(path)]})

    with pytest.raises(DataError, match=r"mine/first: contains the local path .*relative to the project"):
        record(tmp_path, levels(tmp_path / "trust"))
    assert not (tmp_path / "recorded").exists()
    record(tmp_path, levels("trust"))
    assert len(list(tmp_path.glob("results/runs/*/*"))) == 1
