"""Recording adds to a folder, and copying one such folder over another merges them."""

import shutil
from argparse import Namespace
from pathlib import Path

import pandas as pd
import pytest

from outagefl.analysis.steps.stored.experiments import Stored
from outagefl.analysis.steps.stored.record import record_scale
from outagefl.analysis.steps.stored.remake import remake
from outagefl.analysis.steps.stored.repeat import repeat_command
from outagefl.commands import verify
from outagefl.commands.results import selection_lines
from outagefl.errors import DataError
from outagefl.execution.provenance.records import CHECKSUM_KEY, read_sealed, with_checksum
from outagefl.execution.store.conflicts import results_in
from outagefl.files import write_json
from outagefl.study.config import read_yaml
from tests.support.shared_runs import (
    as_from_another_processor,
    contribute,
    copied_together,
    first_run,
    missing,
    project,
    working_in,
)

pytestmark = pytest.mark.slow

ONE_STEP, TWO_STEPS = ({"experiment": {"factors": {"training.steps": [steps]}}} for steps in (1, 2))
HALVES = {
    "selections": [{"only": [f"mine/table_1:training.steps={steps}"]} for steps in (1, 2)],
    "levels": [ONE_STEP, TWO_STEPS],
    "seeds": [{"experiment": {"seeds": [seed]}} for seed in (100, 101)],
}


@pytest.fixture(scope="module")
def full(tmp_path_factory):
    return contribute(tmp_path_factory.mktemp("full"))


def tables(recorded):
    output = recorded.with_name("report")
    if not output.exists():
        remake(recorded / "own", output)
    return [(output / "results/own/mine" / name).read_text() for name in ("table_1.csv", "first/comparisons.csv")]


@pytest.mark.parametrize("halves", HALVES.values(), ids=HALVES)
def test_two_halves_give_the_table_of_one_full_run(full, tmp_path, halves):
    parts = [contribute(tmp_path / name, **half) for name, half in zip("ab", halves, strict=True)]
    assert [len(list(part.glob("runs/*/*"))) for part in parts] == [4, 4]
    merged = copied_together(tmp_path / "merged", *parts)
    assert tables(merged) == tables(full)
    assert not verify.check(merged / "own")[1]
    with working_in(tmp_path / "reader"):
        assert not missing(project(merged).plan())

    contribute(tmp_path / "b", parts[0], **halves[1])
    assert list(pd.read_csv(parts[0] / "own/runs.csv")["run"]) == list(pd.read_csv(full / "own/runs.csv")["run"])


def test_a_listing_that_replaces_another_keeps_its_selection(tmp_path):
    first, second = HALVES["selections"]
    recorded = contribute(tmp_path / "a", **first)
    contribute(tmp_path / "b", recorded, **second)
    assert len(list(recorded.glob("own/listings/mine/*.json"))) == 1
    assert read_yaml(recorded / "own/config.yaml")["only"] == [*first["only"], *second["only"]]


@pytest.mark.parametrize("steps", [2, 3], ids=["a shared cell", "no shared cell"])
def test_runs_with_other_settings_are_kept_but_join_no_table(full, tmp_path, steps):
    other = contribute(tmp_path / "other", setting={"rounds": 2}, experiment={"factors": {"training.steps": [steps]}})
    stored = Stored(copied_together(tmp_path / "merged", full, other) / "own")
    assert [run.spec["rounds"] for _, run in stored.plan(tmp_path).experiments["mine/first"].members] == [3] * 8
    assert "for other settings, code or data than the rest: 4 runs of listings/mine/first-" in stored.notes[0]


def test_different_results_under_one_key_are_reported_and_both_are_kept(full, tmp_path, capsys):
    with working_in(tmp_path / "other"):
        as_from_another_processor(first_run(copied_together(Path("results"), full.with_name("results"))))
        record_scale(project(), tmp_path / "theirs")
        added = copied_together(tmp_path / "added", full)
        assert "on Other CPU) is kept" in record_scale(project(), added).notes[0]
    for merged in (added, copied_together(tmp_path / "copied", full, tmp_path / "theirs")):
        assert len({(each / "metrics.parquet").read_bytes() for each in results_in(first_run(merged))}) == 2
        assert verify.execute(Namespace(results=merged, scale=None, all=False)) == 0
        assert f"warning: one run has different results: {first_run(merged)}" in capsys.readouterr().out
    assert any("different results" in note for note in remake(added / "own", tmp_path / "report"))


def test_the_rows_of_two_contributors_join_one_table(full, tmp_path):
    folders = []
    for name, gamma in (("steep", 0.1), ("flat", 0.9)):
        row = {"methods": {name: {"rule": {"kind": "sfg", "gamma": gamma}}}, "add_to": {"table_1": [name]}}
        folders.append(contribute(tmp_path / name, overrides={"mine": row}, reuse=[str(full)]))
    assert tables(copied_together(tmp_path / "merged", *folders))[1] == tables(full)[1]
    table = pd.read_csv(tmp_path / "report/results/own/mine/table_1.csv")
    assert list(table["method"][2:]) == ["steep", "flat"]
    assert set(table.filter(like="state").stack()) == {"trained"}
    assert any("Gain of flat over steep (all" in line for line in selection_lines(tmp_path / "report/results/own", ()))


def test_a_removed_run_costs_only_its_cell(full, tmp_path):
    run = first_run(copied_together(tmp_path / "copy", full))
    shutil.rmtree(run)
    stored = Stored(tmp_path / "copy/own")
    assert len(stored.plan(tmp_path).experiments["mine/first"].members) == 6
    assert stored.notes[0] == f"Listed, but missing from the folder: runs/mine/{run.name}."


def test_a_damaged_listing_is_named(full, tmp_path):
    (listing,) = copied_together(tmp_path / "copy", full).glob("own/listings/mine/*.json")
    listing.write_text(listing.read_text().replace("100", "102"))
    with pytest.raises(DataError, match=f"{listing}: edited"):
        Stored(tmp_path / "copy/own")
    assert list(verify.check(tmp_path / "copy/own")[1]) == [f"results/own/listings/mine/{listing.name}"]


def test_the_missing_configuration_of_a_listing_is_named(full, tmp_path):
    (setup,) = copied_together(tmp_path / "copy", full).glob("own/listings/*.json")
    setup.unlink()
    assert verify.check(tmp_path / "copy/own")[1] == {f"results/own/listings/{setup.name}": verify.MISSING}


def test_runs_with_different_overrides_get_a_call_each(tmp_path):
    overrides = [{"mine": {"experiments": {"first": {"seeds": [seed]}}}} for seed in (100, 101)]
    recorded = contribute(tmp_path / "a", overrides=overrides[0])
    call = "outagefl reproduce --scale own --study mine --hours 0 --config"
    first, second = (f"{call} 'overrides={{mine: {{experiments: {{first: {{seeds: [{n}]}}}}}}}}'" for n in (100, 101))
    assert repeat_command(Stored(recorded / "own").settings, "mine", has_more_seeds=False) == first
    contribute(tmp_path / "b", recorded, overrides=overrides[1])
    assert repeat_command(Stored(recorded / "own").settings, "mine", has_more_seeds=False) == f"{first} && {second}"


def test_adding_to_a_folder_of_an_earlier_release_keeps_its_experiments(tmp_path):
    earlier = contribute(tmp_path / "a", **ONE_STEP)
    shutil.rmtree(earlier / "own/listings")
    record = read_sealed(file := earlier / "provenance/config/own.json")
    del record[CHECKSUM_KEY], record["settings"]["listings"]
    write_json(file, with_checksum(record))
    contribute(tmp_path / "b", earlier, **TWO_STEPS)
    assert list(pd.read_csv(earlier / "own/mine/first/runs.csv")["training.steps"]) == [1] * 4 + [2] * 4
