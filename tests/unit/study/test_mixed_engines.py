"""Experiments whose methods have different engines: what each run gets, what they share, and what is refused."""

from pathlib import Path

import numpy as np
import pytest
import yaml

from outagefl.errors import ConfigError
from outagefl.execution.training.scratch_inputs import ScratchInputs
from outagefl.simulation.run import execute, read_input
from outagefl.study import expand, tuning
from outagefl.study.config import complete_study, merge
from outagefl.study.styles import packaged_studies, styles_of
from outagefl.study.theory_checks import declared_checks
from tests.support import own_study

STUDY = yaml.safe_load("""
title: Mixed
engine: server
setting:
  clients: 6
  rounds: 7
  round_seconds: 2
  dataset: digits
  partition: {kind: iid, test_images: 10}
  topology: ring
  availability: {kind: markov, mean_on: 2, mean_off: 2}
  model: {kind: mlp, hidden: [8]}
  training: {steps: 2, batch_size: 8, learning_rate: 0.1}
  evaluation: {every: 3}
methods:
  server: {engine: server, rule: fedavg_active}
  gossip: {engine: gossip, rule: {kind: sfg_cut, margin: 1}}
  events: {engine: events, rule: {kind: swift, own_weight: 0.5}}
seeds: 1
experiments:
  main: {title: Main, methods: [server, gossip, events]}
""")
ENGINES = list(STUDY["methods"])


@pytest.fixture(autouse=True)
def _in_empty_folder(tmp_path, monkeypatch):
    monkeypatch.chdir(tmp_path)


def study_with(*changes):
    study = STUDY
    for change in changes:
        study = merge(study, yaml.safe_load(change))
    return study


def main(keys):
    return f"experiments: {{main: {{{keys}}}}}"


def specs_of(*changes):
    """Return each method's last spec."""
    study = complete_study(study_with(*changes), "mine")
    expand.check_declarations("mine", study)
    return {run.method: run.spec for run in expand.experiment_runs("mine", study, "main")}


def project_of(*changes):
    return own_study.project(yaml.safe_dump(study_with(*changes), sort_keys=False))


@pytest.mark.parametrize("engine", ENGINES)
def test_a_seed_gives_all_engines_the_same_samples_initial_model_outages_and_evaluations(engine):
    # At this rate no parameter moves, so every evaluation scores the initial model.
    plan = project_of(f"engine: {engine}", "setting: {training: {learning_rate: 1.0e-30}}").plan()
    inputs = ScratchInputs(Path("results"), Path("scratch"))
    losses = []
    for run in plan.runs.values():
        files = {what: inputs.file(plan, path) for what, path in run.inputs.items()}
        metrics = execute(run.settings, files, "cpu", lambda *_: None, backend="autograd")
        means = metrics[metrics["client"] == -1].set_index(["metric", "round"])["value"]
        online = read_input("availability", files["availability"])
        assert means["local_steps"].to_dict() == {each: 2 * online[:each].sum() for each in (3, 6, 7)}
        losses.append(means["loss"].to_numpy())
    np.testing.assert_allclose(losses, np.full((3, 3), losses[0][0]), rtol=1e-5)
    assert len({(run.inputs["partition"], run.inputs["availability"]) for run in plan.runs.values()}) == 1


def test_keys_of_settings_presets_and_factors_reach_the_engines_that_have_them():
    specs = specs_of(
        "setting: {protocol: late, evaluation: {train_images: '50'}, cohort: {kind: uniform, size: 2}}",
        "presets: {protocol: {late: {order: train_then_mix}}}",
        main("factors: {chunk: ['7'], server_learning_rate: [2]}"),
    )
    keys = ("order", "chunk", "server_learning_rate", "topology", "cohort")
    assert {name: {key: spec[key] for key in keys if key in spec} for name, spec in specs.items()} == {
        "server": {"server_learning_rate": 2, "cohort": {"kind": "uniform", "size": 2}},
        "gossip": {"order": "train_then_mix", "topology": {"kind": "ring"}},
        "events": {"chunk": 7, "topology": {"kind": "ring"}},
    }
    assert [spec["evaluation"].get("train_images") for spec in specs.values()] == [50, None, None]


def test_an_asynchronous_node_acts_once_a_round_on_lossless_links_unless_the_setting_says_otherwise():
    plain = specs_of(main("factors: {round_seconds: [60]}"))["events"]
    assert (plain["speeds"]["intervals"], plain["links"]["loss"]) == ([60], 0)
    lossy = specs_of("setting: {links: {kind: homogeneous, loss: 0.2}}")
    assert [spec.get("links", {}).get("loss") for spec in lossy.values()] == [None, 0.2, 0.2]
    assert specs_of("setting: {links: {kind: homogeneous, loss: 0.2}}", main("factors: {links: [null]}")) == specs_of()


def test_a_server_meets_the_regional_outages_of_the_gossip_graph():
    regional = "{kind: regional, mean_on: 2, mean_off: 2, correlation: 0.5, communities: {kind: fluid, count: 2}}"
    plan = project_of(f"setting: {{availability: {regional}}}").plan()
    assert len({run.inputs["availability"] for run in plan.runs.values()}) == 1


@pytest.mark.parametrize(
    ("engine", "unused"),
    [("server", "topology: null, round_seconds: null"), ("gossip", "round_seconds: null"), ("events", "")],
)
def test_methods_of_other_engines_change_no_run_of_an_experiment_without_them(engine, unused):
    alone = (f"engine: {engine}", main(f"methods: [{engine}]"))
    removed = yaml.safe_dump({"methods": dict.fromkeys(set(ENGINES) - {engine})})
    assert specs_of(*alone) == specs_of(*alone, removed, f"setting: {{{unused}}}")


def test_every_method_tunes_its_own_keys_with_the_same_budget():
    space = "{training.learning_rate: [0.1, 0.2, 0.4], server_learning_rate: [1, 2], rule.margin: [1, 2]}"
    specs = specs_of(main(f"tune: {{space: {space}}}")).values()
    assert [tuning.tuned_keys(spec)[:-1] for spec in specs] == [["server_learning_rate"], ["rule.margin"], []]
    assert {len(spec["tuning"]["trials"]) for spec in specs} == {3}


def test_the_option_of_a_backbone_is_tuned_in_every_engine():
    ditto = "setting: {backbone: {kind: ditto, pull: 0.2}, evaluated: personal}"
    specs = specs_of(ditto, main("tune: {space: {backbone.pull: {low: 0.1, high: 1}}}"))
    assert [tuning.tuned_keys(spec) for spec in specs.values()] == [["backbone.pull"]] * 3


def test_a_method_without_outages_is_the_upper_bound():
    assert specs_of("methods: {server: {availability: always}}")["server"]["availability"] == {"kind": "always"}


@pytest.mark.parametrize(
    ("change", "message"),
    [
        ("setting: {round_seconds: null}", "round_seconds: None.*events is asynchronous"),
        ("setting: {horizon: 10}", "horizon: 10.*rounds"),
        ("setting: {topology: null}", "method gossip.*topology"),
        ("setting: {evaluated: global}", "evaluated: 'global'.*only a server"),
        ("setting: {head_init: pytorch}", "head_init: 'pytorch'.*another model"),
        ("setting: {evaluation: {last: 2}}", "evaluation.last: 2.*other rounds"),
        ("setting: {evaluation: {clock: events}}", "evaluation.clock: 'events'"),
        ("setting: {devices: {kind: table}}", "devices:.*in seconds"),
        ("setting: {train_images: 5}", "belongs under setting.evaluation"),
        ("setting: {topologie: ring}", "topologie.*'topology'"),
        ("methods: {gossip: {engine: gosip}}", "methods.gossip.engine.*'gosip'"),
        ("methods: {gossip: {server_learning_rate: 2}}", "methods.gossip.server_learning_rate: 2.*no effect"),
        ("methods: {gossip: {availability: {mean_on: 9}}}", "different outages"),
        ("methods: {events: null}", "setting.round_seconds: 2.*no effect"),
        ("methods: {server: null}", "engine: 'server'.*gossip or events"),
        (main("methods: [server, gossip], setting: {chunk: 5}"), "setting.chunk: 5.*no effect"),
        (main("methods: [gossip], factors: {server_learning_rate: [1, 2]}"), "server_learning_rate.*no effect"),
        (main("methods: [server], factors: {topology: [ring, complete]}"), "factors.topology.*no effect"),
        (main("method_settings: {gossip: {engine: events}}"), "gossip.engine: 'events'"),
        (
            main("method_settings: {gossip: {evaluated: personal}}"),
            "'client_mean' for server and 'personal' for gossip",
        ),
        (main("method_settings: {events: {init: pytorch}}"), "start from different models"),
        (main("method_settings: {events: {evaluation: {images: 9}}}"), "different test samples"),
        (main("method_settings: {events: {evaluation: {every: 1}}}"), "different rounds"),
        (main("tune: {space: {init: [kaiming, pytorch]}}"), "init cannot be tuned"),
        (main("methods: [gossip], tune: {space: {evaluated: [clients, personal]}}"), "evaluated cannot be tuned"),
    ],
)
def test_what_has_no_effect_or_breaks_the_comparison_is_refused(change, message):
    with pytest.raises(ConfigError, match=message):
        specs_of(change)


def test_methods_of_one_engine_are_scored_alike_unless_a_release_allowed_otherwise():
    def pair(engine):
        other = yaml.safe_dump({"methods": {"other": STUDY["methods"][engine]}})
        return specs_of(
            other, main(f"methods: [{engine}, other], method_settings: {{other: {{evaluated: client_mean}}}}")
        )

    assert [spec["evaluated"] for spec in pair("server").values()] == ["global", "client_mean"]
    with pytest.raises(ConfigError, match="'personal' for gossip and 'client_mean' for other"):
        pair("gossip")


def test_a_method_keeps_its_packaged_label_in_a_study_of_another_engine():
    study = study_with("methods: {sfg_cut: {engine: gossip, rule: {kind: sfg_cut, margin: 1}}}")
    assert styles_of([study])["sfg_cut"]["label"] == "SFG-Cut"


def test_a_theory_check_takes_the_methods_of_one_engine():
    check = next(each for each in packaged_studies()["sfg"]["theory"].values() if each["kind"] == "aggregation_bound")

    def declared(methods):
        return declared_checks(project_of(yaml.safe_dump({"theory": {"bound": check | {"methods": methods}}})).settings)

    assert declared(["gossip"])["mine/bound"]["methods"] == {"gossip": {"kind": "sfg_cut", "margin": 1}}
    with pytest.raises(ConfigError, match="engines gossip and server"):
        declared(["gossip", "server"])
