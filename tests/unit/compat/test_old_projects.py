"""Projects of earlier releases: their copies of ``config/``, their result paths, and what they read from commands."""

import json
import shutil
import sys
import tarfile
from pathlib import Path

import pytest
import yaml
from outagefl.analysis.outputs import result_steps

from outagefl import components, packaged
from outagefl.__main__ import main
from outagefl.analysis.claims.registry import declared_claims
from outagefl.compat.config_copies import DIGESTS
from outagefl.errors import ConfigError
from outagefl.execution.project import CONFIG, Project
from outagefl.study.config import parse_pairs, read_yaml
from tests.paths import TEST_DATA
from tests.support.recorded_results import write

# The figures and tables of 93484b3. Later releases have only added to today's.
OUTPUTS = {
    "figure": "accuracy_by_level accuracy_over_rounds accuracy_over_time audit consensus_error consensus_over_time "
    "effective_lag fresh_candidates gain_by_level gain_by_two_factors paired_differences reception_rate_over_time "
    "rounds_by_level self_weight window_ends",
    "table": "accuracy_loss_auc accuracy_table audit chosen_values memory rounds_to_target wins",
}
# The keys and types of `estimate --json` at 93484b3, and of each part under `missing` and `everything`.
ESTIMATE = {"scale": str, "downloads": dict, "recorded": dict, "missing": dict, "everything": dict}
ESTIMATE |= {"device": str, "cores": int}
PART = {"runs": int, "jobs": int, "seconds": dict, "longest": dict, "memory_mb": int}
PART |= {"disk_bytes": int, "at_most_runs": int}


@pytest.fixture(autouse=True)
def command(tmp_path, monkeypatch, capsys, no_plugins):
    monkeypatch.chdir(tmp_path)

    def call(*arguments):
        monkeypatch.setattr(sys, "argv", ["outagefl", *arguments])
        assert main() == 0
        return capsys.readouterr()

    return call


def deploy(release):
    """Leave a copy of a release's configuration in the current folder."""
    with tarfile.open(TEST_DATA / "stored" / "configs.tar.xz") as archive:
        archive.extractall("releases", filter="data")
    shutil.copytree(f"releases/{release}/config", CONFIG)


def append(name, text):
    with (CONFIG / name).open("a", encoding="utf-8") as file:
        file.write(text)


def outputs(*pairs, targets=()):
    project = Project.resolve(parse_pairs(pairs))
    steps = result_steps(project.resolved, project.plan(), project.folder, targets)
    return {path for step in steps.values() for path in step.output.values()}


def test_unedited_copies_of_the_first_release_give_way_to_the_packaged_files():
    expected = Project.resolve({}).settings
    deploy("93484b3")
    assert packaged.superseded_files(CONFIG) == sorted(DIGESTS)
    assert Project.resolve({}).settings == expected
    for name in DIGESTS:
        assert packaged.find(CONFIG / name) == packaged.config_file(CONFIG, name) == packaged.CONFIG / name


@pytest.mark.parametrize("release", ["a1b42fe", "fff6f82"])
def test_copies_of_later_releases_stay_in_use_with_the_settings_of_their_runs(release):
    deploy(release)
    assert packaged.superseded_files(CONFIG) == []
    assert Project.resolve({}).settings["study_settings"]["fedswe"]["setting"]["protocol"] == "paper"


@pytest.mark.slow
def test_a_note_lists_the_copies_that_give_way_and_their_result_paths_are_still_written(command):
    assert "unedited" not in command("estimate").err
    deploy("93484b3")
    (note,) = [line for line in command("estimate").err.splitlines() if "unedited" in line]
    assert all(name in note for name in ("studies/sfg.yaml", "scales/quick.yaml", "claims.yaml", "costs.yaml"))
    assert "results/quick/sfg/outages/figures/accuracy_over_rounds.png" in outputs()


def test_a_copy_with_windows_line_ends_counts_as_unedited():
    deploy("93484b3")
    file = CONFIG / "studies/sfg.yaml"
    file.write_bytes(file.read_bytes().replace(b"\n", b"\r\n"))
    assert packaged.is_superseded(CONFIG, "studies/sfg.yaml")


def test_an_edited_copy_is_used_even_if_it_is_invalid():
    deploy("93484b3")
    append("config.yaml", "runs_per_job: 3\n")
    assert Project.resolve({}).settings["runs_per_job"] == 3
    append("studies/sfg.yaml", "# mine\n")
    with pytest.raises(ConfigError, match=r"^config/studies/sfg\.yaml: .* its successor is"):
        Project.resolve({})


@pytest.mark.slow
@pytest.mark.parametrize(
    ("study", "analysis", "paths"),
    [
        ("sfg", "figures: [accuracy_over_rounds]", ["accuracy_over_rounds.png", "accuracy_over_time.png"]),
        ("dflaa", "figures: [consensus_error]", ["consensus_error.pdf", "consensus_over_time.pdf"]),
        ("dflaa", "tables: [accuracy_loss_auc]", ["accuracy_loss_auc.csv", "accuracy_table.csv"]),
    ],
)
def test_an_old_name_writes_its_old_path_and_the_new_one(study, analysis, paths):
    assert paths[0] not in {Path(path).name for path in outputs(f"studies=[{study}]")}
    planned = outputs(f"studies=[{study}]", f"overrides={{{study}: {{analysis: {{{analysis}}}}}}}")
    assert set(paths) <= {Path(path).name for path in planned}


@pytest.mark.slow
def test_an_old_path_is_planned_when_it_is_a_target():
    target = "results/quick/sfg/outages/figures/accuracy_over_rounds.png"
    assert outputs("studies=[sfg]", targets=[target]) - outputs("studies=[sfg]") == {target, target[:-3] + "pdf"}


@pytest.mark.slow
def test_every_result_that_is_no_longer_made_names_its_successor(command):
    deploy("93484b3")
    gone = []
    for family, kinds in OUTPUTS.items():
        renamed = {"accuracy_over_rounds", "consensus_error", "accuracy_loss_auc"}
        removed = set(kinds.split()) - components.signatures(family).keys() - renamed
        gone += [f"results/quick/sfg/outages/{family}s/{kind}.pdf" for kind in removed]
    for file in Path("releases").glob("*/config/studies/*.yaml"):
        old, new = read_yaml(file), read_yaml(packaged.CONFIG / "studies" / file.name)
        for name in old["experiments"].keys() - new["experiments"].keys():
            gone += [f"{file.stem}/{name}", f"results/quick/{file.stem}/{name}/runs.csv"]
        gone += [f"results/quick/{file.stem}/theory/{name}_values.csv" for name in old["theory"].keys() - new["theory"]]
    assert len(gone) == 11
    for target in gone:
        with pytest.raises(SystemExit, match="was removed; its successor is"):
            command("why", target, "--study", "sfg")


@pytest.mark.slow
def test_the_estimate_has_all_keys_and_types_of_the_first_release(command):
    write("results/quick/sfg/theory/aggregation_bound.csv", "")
    estimate = json.loads(command("estimate", "--json", "--study", "sfg", "--device", "cpu").out)
    assert {key: type(estimate[key]) for key in ESTIMATE} == ESTIMATE
    for parts in (estimate["missing"], estimate["everything"]):
        assert list(parts) == ["sfg", "other jobs", "in all"]
        for part in parts.values():
            assert {key: type(part[key]) for key in PART} == PART
            assert part["seconds"]["cuda"] is part["longest"]["cuda"] is None
            assert part["seconds"]["cpu"] >= part["longest"]["cpu"] > 0
            assert part["disk_bytes"] > 0
        for key in ("runs", "jobs", "disk_bytes", "at_most_runs"):
            assert parts["in all"][key] == parts["sfg"][key] + parts["other jobs"][key]
    assert estimate["missing"]["other jobs"]["jobs"] == estimate["everything"]["other jobs"]["jobs"] - 1


@pytest.mark.parametrize("scale", ["quick", "paper"])
def test_a_copy_of_a_study_that_predates_some_experiments_works_with_the_packaged_scales_and_claims(
    tmp_path, monkeypatch, scale
):
    study = yaml.safe_load((packaged.CONFIG / "studies/dflaa.yaml").read_text())
    del study["experiments"]["ablation_unequal"], study["results"]
    (tmp_path / "config/studies").mkdir(parents=True)
    (tmp_path / "config/studies/dflaa.yaml").write_text(yaml.safe_dump(study, sort_keys=False))
    monkeypatch.chdir(tmp_path)
    project = Project.resolve({"scale": scale, "studies": ["dflaa"]})
    claims = declared_claims(project.resolved, project.folder)["dflaa"]
    assert "D3-necessary" in claims
    assert "D3-necessary-unequal" not in claims
