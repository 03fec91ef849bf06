"""A study in a folder of its own: how it is found, completed and checked."""

import shutil
import sys
from pathlib import Path

import pandas as pd
import pytest

from outagefl import components
from outagefl.__main__ import command_line, main
from outagefl.analysis.claims import selection
from outagefl.analysis.steps.planning import result_steps
from outagefl.commands.common.arguments import with_study_flags
from outagefl.errors import ConfigError
from outagefl.execution.project import Project, merge_layers
from outagefl.study import display
from outagefl.study.folders import name_of
from outagefl.study.formats.claim import Claim
from outagefl.study.styles import use_styles
from outagefl.study.validation.options import option_schemas
from tests.paths import REPOSITORY

EXAMPLE = REPOSITORY / "examples/fedstale"
RULE = "simulation/rules/server/fedstale.py"


@pytest.fixture(autouse=True)
def folder(tmp_path, monkeypatch, no_plugins):
    monkeypatch.chdir(tmp_path)
    return shutil.copytree(EXAMPLE, tmp_path / "fedstale")


@pytest.fixture
def outagefl(monkeypatch, capsys):
    def call(*words):
        monkeypatch.setattr(sys, "argv", ["outagefl", *words])
        return main(), capsys.readouterr().out

    return call


def edit(file, old, new):
    text = file.read_text(encoding="utf-8")
    assert old in text
    file.write_text(text.replace(old, new, 1), encoding="utf-8")


def planned(**overrides):
    project = Project.resolve({"studies": ["./fedstale"], "overrides": {"fedstale": overrides}})
    plan = project.plan()
    return plan, result_steps(project.settings, plan, project.folder)


@pytest.mark.slow
@pytest.mark.parametrize("engine", ["server", "gossip", "events"])
def test_a_new_study_has_no_mistake_and_is_not_replaced(outagefl, engine):
    outagefl("new", "papers/my-idea", "--engine", engine)
    status, said = outagefl("check", "papers/my-idea")
    quick, trials, paper, _, tried, backend, verdict = said.splitlines()
    assert backend.endswith("compiled on a CPU; stacked on a GPU")
    assert (quick, paper) == ("my-idea at scale quick: 10 runs", "my-idea at scale paper: 10 runs")
    assert trials.endswith("runs of tuning trials")
    assert "1 network, 2 rules" in tried
    assert (status, verdict) == (0, "No mistakes.")
    with pytest.raises(SystemExit, match="exists already"):
        outagefl("new", "papers/my-idea")


@pytest.mark.parametrize("name", ["sfg", "SFG", "describe", "!?"])
def test_a_name_that_cannot_be_used_is_refused(outagefl, name):
    with pytest.raises(SystemExit, match="expected"):
        outagefl("new", name)
    assert not Path(name).exists()


def test_check_names_every_mistake_once(outagefl, folder):
    mistakes = [
        ("study.yaml", "clients: 20", "clients: 0", "setting.clients: 0"),
        ("study.yaml", "seeds: 10", "seed: 10", "did you mean 'seeds'"),
        ("study.yaml", "steps: 5, ", "", "'steps' is missing"),
        ("study.yaml", "batch_size: 16, ", "", "'batch_size' is missing"),
        ("study.yaml", "dataset: digits", "dataset: digit", "did you mean 'digits'"),
        ("study.yaml", "kind: cnn", "kind: cn", "did you mean 'cnn'"),
        ("study.yaml", "beta: 0.5", "beta: 2", "0 to 1: weight of stale"),
        ("study.yaml", '"#222222"', "dark", "fresh.colour"),
        ("study.yaml", "fedstale, stale]", "fedstale, stale, mifa]", "unknown method 'mifa'"),
        ("claims.yaml", "unit: points", "unit: nats", "ST1.unit"),
        ("claims.yaml", "base: uneven", "base: odd", "'odd'"),
        (RULE, "import torch\n", "", "uses 'torch'"),
    ]
    for file, old, new, _ in mistakes:
        edit(folder / file, old, new)
    status, said = outagefl("check", "fedstale")
    assert status == 1
    assert [said.count(words) for *_, words in mistakes] == [1] * len(mistakes), said
    assert said.endswith(f"{len(mistakes)} mistakes.\n"), said


@pytest.mark.parametrize(
    ("file", "old", "new", "words"),
    [
        (RULE, '{"beta":', '{"betta":', "did you mean 'beta'"),
        (RULE, '"minimum"', '"minimun"', "did you mean 'minimum'"),
        (RULE, '["independent"]', '"independent"', "NEEDS: .* a literal such as"),
        ("study.yaml", "[even, uneven]", "[always]", "independent, for the rule fedstale divides"),
        ("study.yaml", "rarely: 0.05", "rarely: 0", "availability.probability.base.rarely: 0"),
        ("study.yaml", "seeds: 10", "protocols: [text]", "unknown protocol 'text'"),
        ("claims.yaml", "role: lead", "measure: {kind: final, metric: lag}", "unknown metric 'lag'"),
    ],
)
def test_declarations_are_checked_and_enforced(folder, file, old, new, words):
    edit(folder / file, old, new)
    with pytest.raises(ConfigError, match=words):
        planned()


@pytest.mark.parametrize("family", ["gossip rule", "server rule", "events rule"])
def test_every_option_of_a_packaged_rule_has_a_range(family):
    for kind, options in components.signatures(family).items():
        assert options.keys() <= option_schemas(family, kind).keys()


def test_a_rule_inherits_no_range(folder):
    edit(folder / RULE, "OPTION_SCHEMA", "UNUSED")
    plan, _ = planned(methods={"stale": {"rule": {"kind": "fedstale", "beta": 7}}})
    assert {run.spec["rule"]["beta"] for run in plan.runs.values()} == {0, 0.5, 7}


def test_a_default_that_is_written_out_gives_the_same_runs():
    stated, _ = planned(setting={"head_init": "kaiming", "server_learning_rate": 1.0, "evaluation": {"every": 5}})
    assert stated.runs.keys() == planned()[0].runs.keys()


def test_a_label_makes_figures_again_and_trains_nothing():
    figure = "figure/quick/fedstale/participation/accuracy_over_time"
    plan, steps = planned()
    other_plan, other_steps = planned(methods={"stale": {"label": "Old", "dash": [4, 1]}})
    assert other_plan.runs.keys() == plan.runs.keys()
    assert other_steps[figure].settings_digest != steps[figure].settings_digest
    with use_styles(other_steps[figure].params["styles"]):
        assert display.label("stale") == "Old"
        assert display.line_style("stale") == {"color": "#0173b2", "linestyle": (0, (4, 1))}
        assert display.label("fedvarp") == "FedVARP"
        assert display.label("only_mine") == "only mine"


def test_a_folder_has_scales_of_its_own(outagefl, folder):
    (folder / "scales/one.yaml").write_text("seeds: 1\n")
    assert "fedstale at scale one: 6 runs" in outagefl("check", "fedstale", "--no-trial")[1]
    assert "did you mean 'one'" in outagefl("check", "fedstale", "--scale", "onee")[1]


def test_a_measure_may_not_hide_one_of_the_library(folder):
    (folder / "analysis").mkdir()
    (folder / "analysis/my_measures.py").write_text("def final(folder, tail):\n    return 1\n")
    with pytest.raises(ConfigError, match="already defines a function 'final'"):
        planned()


def test_a_measure_keeps_working_when_a_release_adds_one_of_its_name(folder):
    (folder / "analysis").mkdir()
    (folder / "analysis/old_measures.py").write_text("def time_to_accuracy(folder, tail, *, goal):\n    return goal\n")
    planned()
    assert components.options_of("measure", "time_to_accuracy") == {"goal": True}
    function, options = components.load("measure", {"kind": "time_to_accuracy", "goal": 7})
    assert function(folder, 0.1, **options) == 7


def test_the_study_names_the_protocols_that_decide():
    index = pd.DataFrame({"protocol": ["code", "paper", "text"]})
    experiment = selection.TrainedExperiment(index, Path(), 1, 1, protocols=["text", "code"])
    claim = Claim(None, "%", statistic={"kind": "value"})
    assert [level for level, _ in selection.by_protocol(claim, experiment)] == ["text", "code"]


@pytest.mark.parametrize(
    ("line", "meant"),
    [
        ("reproduce fedstale --cores 1 -- -n", "reproduce --study=fedstale/ --cores 1 -- -n"),
        ("reproduce . --directory fedstale", "reproduce --study=./ --directory fedstale"),
        ("why fedstale fedstale/participation", "why --study=fedstale/ fedstale/participation"),
        ("verify fedstale/", "verify --study=fedstale/"),
        ("estimate --json miss/spelt", "estimate --json --study=miss/spelt/"),
        ("reproduce -- --directory fedstale", None),
        ("reproduce results/quick/report.html", None),
    ],
)
def test_commands_take_a_folder(line, meant):
    words = line.split()
    assert with_study_flags(words, *command_line().parse_known_args(words)) == (meant or line).split()


def test_lists_are_added_to_across_layers():
    whole = {"outages": {"methods": ["a"]}}
    more = {"outages": {"methods+": ["a", "b"]}}
    assert merge_layers(whole, more) == {"outages": {"methods": ["a", "b"]}}
    assert merge_layers(more, whole) == whole


def test_check_names_files_that_would_not_be_read(outagefl, folder):
    (folder / "claims.yaml").rename(folder / "claim.yaml")
    (folder / "scales/quick.yaml").rename(folder / "scales/quick.yml")
    status, told = outagefl("check", str(folder))
    assert (status, str(told).count("is not read; did you mean")) == (1, 2)


@pytest.mark.parametrize(
    ("written", "name"),
    [("My Study", "my_study"), ("Études (2)", "etudes_2"), ("2026-trial", "study_2026-trial"), ("a__b-", "a__b-")],
)
def test_any_folder_name_gives_a_name_for_paths_and_keys(written, name):
    assert name_of(written) == name


@pytest.mark.parametrize("written", ["???", "Describe"])
def test_a_folder_name_that_gives_no_usable_name_is_refused(written):
    with pytest.raises(ConfigError, match="cannot name a study"):
        name_of(written)
