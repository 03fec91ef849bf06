"""Runs are taken from other people's folders and archives on request, if they are intact and suffice."""

import json
import shutil
from pathlib import Path

import numpy as np
import pandas as pd
import pytest

from outagefl.commands.why import why_run
from outagefl.errors import ConfigError, DataError
from outagefl.execution.cache.reuse import Need, update_copies, what_is_lacking
from outagefl.execution.project import RESULTS, Project
from outagefl.execution.provenance.warnings import closing_lines
from tests.conftest import REPOSITORY
from tests.support.shared_runs import (
    as_from_another_processor,
    contribute,
    copied_together,
    fill_cache,
    first_run,
    missing,
    project,
    working_in,
)


@pytest.fixture(scope="module")
def theirs(tmp_path_factory):
    return contribute(tmp_path_factory.mktemp("colleague"))


@pytest.fixture(autouse=True)
def _own_folder(tmp_path):
    with working_in(tmp_path / "own"):
        yield


def reasons(plan):
    return {why_run(path, plan.runs[path], RESULTS, plan) for path in missing(plan)}


def test_only_the_runs_that_no_store_has_are_trained_and_planning_copies_nothing(theirs):
    own = project(theirs, experiment={"seeds": 3})
    plan = own.plan()
    assert [plan.runs[path].spec["seed"] for path in missing(plan)] == [102] * 4
    assert f"reuse: 8 of 12 runs taken from {theirs}" in own.notes(plan)
    assert reasons(plan) == {"new; this setting has not been run with this seed (finished seeds: 100, 101)"}
    assert not (RESULTS / "runs").exists()


def test_copies_count_only_while_their_store_is_named(theirs):
    update_copies(project(theirs).plan(), RESULTS)
    assert not missing(project(theirs).plan())
    plain = project().plan()
    assert len(missing(plain)) == 8
    assert reasons(plain) == {f"it was reused from {theirs.parent.name}/recorded, which --reuse does not offer now"}


def test_an_archive_is_read_without_its_code(theirs, tmp_path):
    packed = copied_together(tmp_path / "packed/results", theirs.with_name("results")).parent
    for file in (packed / "Snakefile", packed / "sitecustomize.py", first_run(packed / "results") / "rule.py"):
        file.write_text("raise SystemExit('executed')")
    plan = project(shutil.make_archive(str(tmp_path / "theirs"), "zip", packed)).plan()
    update_copies(plan, RESULTS)
    assert closing_lines(plan, RESULTS)[0].startswith("Reused 8 runs from theirs.zip, and trained 0 runs.")
    assert {file.name for file in RESULTS.glob("runs/*/*/*")} == {"metrics.parquet", "run.json"}


def test_why_names_the_difference_to_a_run_that_almost_fits(theirs):
    own = project(theirs, setting={"rounds": 4})
    plan = own.plan()
    assert reasons(plan) == {f"new; the nearest run in {theirs} has rounds: 3 → 4; other inputs: availability"}
    assert any("has none of the selected runs" in note for note in own.notes(plan))


def test_a_run_that_lacks_a_needed_value_is_trained(theirs):
    figure = {"analysis": {"figures": ["self_weight"]}}
    update_copies(project(theirs).plan(), RESULTS)
    plan = project(theirs, experiment=figure).plan()
    assert len(missing(plan)) == 8
    assert reasons(plan) == {
        f"the run in {theirs} lacks the values of single clients, which the figure self_weight of mine/first needs"
    }
    assert not missing(project(theirs, experiment=figure, only=["mine/table_1"]).plan())

    whole = project(theirs, theirs.parent, experiment=figure).plan()
    assert not missing(whole)
    update_copies(whole, RESULTS)
    assert "whole_metrics" not in json.loads((first_run(RESULTS) / "run.json").read_text())

    path, run = next(iter(plan.runs.items()))
    needs = [Need("the claim A", "score"), Need("the claim B", "closing_age")]
    assert what_is_lacking(theirs / path, run, needs) == "lacks the metric closing_age, which the claim B needs"


def test_recorded_runs_have_what_a_table_reads_of_single_clients(theirs):
    layout = {"metrics": ["gain_p10"], "baseline": "dfedavg"}
    overrides = {"mine": {"results": {"table_1": {"table": layout}}}}
    assert not missing(project(theirs, overrides=overrides).plan())

    run = first_run(copied_together(Path("earlier"), theirs))
    pd.read_parquet(run / "metrics.parquet").query("client == -1").to_parquet(run / "metrics.parquet")
    as_from_another_processor(run)
    assert reasons(project("earlier", overrides=overrides).plan()) == {
        "the run in earlier lacks the metric accuracy of single clients, which mine/table_1 needs"
    }


@pytest.mark.parametrize("name", ["metrics.parquet", "run.json"])
@pytest.mark.parametrize("damage", [Path.unlink, lambda file: file.write_text("{")], ids=["missing", "cut off"])
def test_a_damaged_run_is_refused_by_name(theirs, name, damage):
    run = first_run(copied_together(Path("recorded"), theirs))
    damage(run / name)
    with pytest.raises(DataError, match=f"reuse: {run / name}: .*Get an intact copy of recorded"):
        project("recorded").plan()
    archive = shutil.make_archive("theirs", "zip", "recorded")
    with pytest.raises(DataError, match=f"theirs.zip/results/runs/mine/{run.name}/{name}"):
        project(archive).plan()


def test_ones_own_result_counts_and_a_different_one_is_reported(theirs):
    run = first_run(copied_together(RESULTS, theirs.with_name("results")))
    assert not project(theirs).plan().reuse.conflicts
    as_from_another_processor(run)
    before = (run / "metrics.parquet").read_bytes()
    plan = project(theirs).plan()
    update_copies(plan, RESULTS)
    (warning,) = plan.reuse.conflicts
    assert f"on Other CPU) is used, and {first_run(theirs)}" in warning
    assert (run / "metrics.parquet").read_bytes() == before


@pytest.mark.parametrize(
    ("name", "reason"),
    [("nowhere", "no such file"), ("config", "holds no runs"), (".", "holds this project's own cache")],
)
def test_a_path_without_other_runs_is_refused(name, reason):
    (RESULTS / "runs").mkdir(parents=True)
    with pytest.raises(ConfigError, match=f"reuse: {name}: {reason}"):
        project(name).plan()


@pytest.mark.slow
@pytest.mark.parametrize("space", [[0.1, 0.3], {"low": 0.1, "high": 0.3}], ids=["grid", "range"])
def test_tuned_runs_come_with_their_values_and_trials(tmp_path, space):
    tune = {"space": {"training.learning_rate": space}} | ({} if isinstance(space, list) else {"trials": 3})
    tuned = {"factors": {"training.steps": [1]}, "seeds": 1, "tune": tune}
    theirs = contribute(tmp_path / "colleague", experiment=tuned)
    plan = project(theirs, experiment=tuned).plan()
    assert not missing(plan)
    update_copies(plan, RESULTS)
    assert len(list(RESULTS.glob("runs/*/*"))) == len(list(theirs.glob("runs/*/*")))

    choice = min(RESULTS.glob("choices/*/*.json"))
    text = choice.read_text()
    choice.write_text(json.dumps(json.loads(text) | {"value": {"training.learning_rate": 0.17}}))
    (reason,) = project(theirs, experiment=tuned).plan().reuse.refused.values()
    assert "has other tuned values" in reason

    choice.write_text(text)
    fill_cache(project(experiment=tuned).plan())
    assert not any("reused_from" in file.read_text() for file in RESULTS.glob("runs/*/*/run.json"))


@pytest.mark.slow
def test_our_recorded_runs_are_found_from_arrays_that_were_saved_anew(shared):
    shutil.rmtree("config")
    with np.load(shared / "data/emnist_bymerge_test.npz") as arrays:
        np.savez("bymerge.npz", x=arrays["x"], y=arrays["y"].astype(np.int64), mapping=arrays["mapping"].tolist())
    main = {"scale": "paper", "studies": ["dflaa"], "only": ["dflaa/table_6"], "local": {"emnist": "bymerge.npz"}}
    plain = Project.resolve(main | {"device": "cpu"})
    plan = plain.plan()
    assert len(missing(plan)) == 15
    assert any("CPU-hours, by taking 15 recorded runs" in note for note in plain.notes(plan))
    plan = Project.resolve(main | {"reuse": [str(REPOSITORY / "recorded")]}).plan()
    assert (len(plan.runs), missing(plan)) == (15, set())


@pytest.mark.parametrize(("device", "has_range"), [("cpu", False), ("cuda", True)])
def test_the_offer_of_recorded_runs_gives_a_range_for_modelled_hours(theirs, device, has_range):
    copied_together(Path("recorded"), theirs)
    own = project(device=device)
    (offer,) = [note for note in own.notes(own.plan()) if "would save" in note]
    assert "by taking 8 recorded runs" in offer
    assert ("so expect" in offer) == ("`outagefl doctor` narrows the range" in offer) == has_range
