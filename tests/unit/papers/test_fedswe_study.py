"""The FedSWE study as the small scales have it: their protocol, schedules and learning rates."""

import textwrap

import pytest
import yaml

from outagefl.commands.common.arguments import load_config_and_plan
from outagefl.errors import ConfigError
from outagefl.execution.project import Project
from outagefl.execution.selection.names import named_pieces
from outagefl.execution.selection.pieces import pieces_of
from outagefl.study.claim_files import claims_by_study
from outagefl.study.config import load
from outagefl.study.expand import experiment_runs
from outagefl.study.resolve import choice_of, validation_specs
from tests.paths import CONFIG

UNCHOSEN = {name: {"choose": {"chosen": None}} for name in ("fedswe_km", "gfedavg")}


def specs(scale, experiment, **override):
    """Method → spec, for one seed of an experiment. At scale paper, gFedAvg's cells of Table 2 stand apart."""
    main = yaml.safe_load((CONFIG / "config.yaml").read_text())
    main |= {"scale": scale, "studies": ["fedswe"], "overrides": {"fedswe": override}}
    settings = load(main, CONFIG)["study_settings"]["fedswe"]
    names = [experiment, *(["gfedavg_dynamics"] if (scale, experiment) == ("paper", "dynamics") else [])]
    return {member.method: member.spec for name in names for member in experiment_runs("fedswe", settings, name)}


def schedule(spec):
    """What a scale must keep for its runs to say something about the paper."""
    training = {key: spec["training"][key] for key in ("steps", "learning_rate", "schedule", "clip_norm")}
    return training | {key: spec[key] for key in ("clients", "rule", "availability", "server_learning_rate")}


@pytest.mark.parametrize("scale", ["quick", "laptop", "workstation", "full_cpu", "paper"])
def test_every_scale_follows_the_released_code(scale):
    for method, spec in specs(scale, "dynamics").items():
        assert spec["training"]["clip_norm"] is None
        assert spec["rule"].get("innovation_clip") == (0.5 if method.startswith("fedswe") else None)
        assert (spec["training"]["order"], spec["head_init"]) == ("persistent", "pytorch")
        assert spec["training"]["augmentation"] == ("batch" if scale in ("full_cpu", "paper") else "none")


def test_laptop_has_the_published_schedule():
    published = specs("paper", "dynamics", use_choices=False)
    for method, spec in specs("laptop", "dynamics").items():
        assert schedule(spec) == schedule(published[method])
        assert spec["rounds"] == 2000


def test_quick_has_the_published_schedule_with_fewer_clients():
    published = specs("paper", "dynamics", use_choices=False)
    for method, spec in specs("quick", "dynamics").items():
        expected = schedule(published[method]) | {"clients": 10}
        if method == "fedswe_km":
            expected["rule"] = {**expected["rule"], "k": spec["clients"]}
        if method == "gfedavg":  # the paper gives no rate for it
            expected["rule"] = {**expected["rule"], "period": 2}
            expected["server_learning_rate"] = 1 / spec["rule"]["amplification"]
        assert schedule(spec) == expected
        assert spec["rounds"] == 2000


def test_server_rules_follow_a_trace_as_the_docs_print_it(tmp_path):
    page = (CONFIG.parent / "docs/how_to/own_traces.md").read_text()
    setting = {"task": "digits", **yaml.safe_load(page.partition("In other studies, write")[2].split("`")[1])}
    experiment = {"title": "Mine", "setting": setting, "methods": ["fedswe_k0", "fedswe_km", "fedavg_active", "fedau"]}
    printed = {"overrides": {"fedswe": {"experiments": {"my_trace": experiment}}}}
    trace = tmp_path / "my_trace.csv"
    trace.write_text("device,start,end\nphone-1,0,14400\n")
    _, plan = load_config_and_plan({**printed, "studies": ["fedswe"], "local": {"custom": str(trace)}}, CONFIG)
    assert "custom" in plan.sources


def test_the_rates_of_table_6_are_kept_at_full_size():
    published = specs("paper", "dynamics", use_choices=False)
    rates = {method: spec["training"]["learning_rate"] for method, spec in published.items()}
    assert {method for method, rate in rates.items() if rate == 0.1} == {"fedswe_k0", "fedswe_km", "fedavg_known"}
    assert {rate for rate in rates.values() if rate != 0.1} == {0.05}
    assert {spec["server_learning_rate"] for spec in published.values()} == {1.0}


def test_scale_paper_has_the_stored_rates_and_trains_no_candidate():
    runs = specs("paper", "dynamics")
    rates = {name: (runs[name]["training"]["learning_rate"], runs[name]["server_learning_rate"]) for name in UNCHOSEN}
    assert rates == {"fedswe_km": (0.1, 1.5), "gfedavg": (0.001, 1.0)}
    assert (runs["fedvarp"]["training"]["learning_rate"], runs["fedvarp"]["server_learning_rate"]) == (0.05, 1.0)
    assert not any(map(choice_of, runs.values()))


def test_without_the_stored_rates_scale_paper_chooses_them_from_five_runs():
    runs = specs("paper", "dynamics", methods=UNCHOSEN)
    trials = [trial for spec in runs.values() if choice_of(spec) for trial in validation_specs(spec)]
    rates = [(each["rule"]["kind"], each["training"]["learning_rate"], each["server_learning_rate"]) for each in trials]
    assert rates == [
        *(("fedswe", 0.1, rate) for rate in (1.0, 1.5)),
        *(("gfedavg", rate, 1.0) for rate in (0.001, 0.005, 0.01)),
    ]
    settings = {
        (each["dataset"]["kind"], each["availability"]["probability"]["kind"], each["rounds"]) for each in trials
    }
    assert settings == {("cifar10", "sine", 500)}
    assert not any(map(choice_of, specs("paper", "interpolation", methods=UNCHOSEN).values()))


@pytest.mark.parametrize("scale", ["quick", "laptop", "workstation", "full_cpu"])
def test_the_smaller_scales_do_not_depend_on_the_choice_of_rates(scale):
    outcomes = {"fedswe_km": 1.5, "gfedavg": 0.005}
    undeclared = specs(scale, "dynamics", methods={name: {"choose": None} for name in outcomes})
    stored = {name: {"choose": {"chosen": value}} for name, value in outcomes.items()}
    assert specs(scale, "dynamics") == specs(scale, "dynamics", methods=stored) == undeclared
    assert specs(scale, "dynamics", methods=UNCHOSEN) == undeclared


@pytest.mark.parametrize("scale", ["quick", "laptop", "workstation", "full_cpu", "paper"])
def test_groups_take_at_least_thirty_turns(scale):
    for spec in specs(scale, "periodic").values():
        probability = spec["availability"]["probability"]
        assert spec["rounds"] >= 30 * probability["groups"] * probability["window"]


@pytest.mark.slow
def test_scale_paper_trains_one_cell_of_gfedavg_and_the_others_on_request(tmp_path, monkeypatch):
    monkeypatch.chdir(tmp_path)
    project = Project.resolve({"scale": "paper", "studies": ["fedswe"]})
    claims = claims_by_study(project.resolved, project.shelf)
    pieces = pieces_of(project.whole_plan(), project.resolved, claims)

    def cells(name):
        chosen = named_pieces([f"fedswe/{name}"], pieces, project.resolved, claims)
        return len(
            {tuple(run.factors.values()) for each in chosen for *_, run in each.members if run.method == "gfedavg"}
        )

    expected = {"papers": 1, "F2-km": 1, "FP-order": 1, "table_2": 1, "F2-fedau": 0, "figure_7": 0, "audits": 13}
    assert {name: cells(name) for name in expected} == expected


def test_an_override_of_fedvarps_former_search_is_told_its_successor():
    with pytest.raises(ConfigError, match=r"fedvarp\.choose: FedVARP now has its published learning rate, 0\.05"):
        specs("paper", "dynamics", methods={"fedvarp": {"choose": {"chosen": None}}})


@pytest.mark.slow
def test_the_upgrade_note_restores_the_former_runs():
    page = (CONFIG.parent / "docs/how_to/upgrading.md").read_text(encoding="utf-8")
    block = textwrap.dedent(page.split("## From 0.3.0")[1].split("```yaml\n")[1].split("```")[0])
    main = yaml.safe_load((CONFIG / "config.yaml").read_text()) | {"scale": "paper"} | yaml.safe_load(block)
    studies = load(main, CONFIG)["study_settings"]
    for study in ("fedswe", "dflaa"):
        for name in studies[study]["experiments"]:
            for run in experiment_runs(study, studies[study], name):
                assert "normalisation" not in run.spec["dataset"], name
                assert "draws" not in run.spec["partition"], name
                assert run.seed >= 100, name
