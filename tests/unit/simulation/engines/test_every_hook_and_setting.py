"""Every hook and every setting has an effect in every engine, or is refused with the reason before training."""

import re

import numpy as np
import pytest
import torch

from outagefl import components, plugins
from outagefl.errors import ConfigError
from outagefl.execution.cache.keys import run_revision
from outagefl.execution.training.checkpoints import RunCheckpoint
from outagefl.execution.training.final_models import FinalModels
from outagefl.study.resolve import check_spec
from outagefl.study.spec import RUNS, Training
from tests.support.engine_runs import own_rule, play, spec_of

ALL, PEERS, GOSSIP, EVENTS, SERVER = {*RUNS}, {"gossip", "events"}, {"gossip"}, {"events"}, {"server"}
DEVICES = {"kind": "lognormal", "samples_per_second": 0.5, "download_mbps": 1, "upload_mbps": 1}
TIMED = {"devices": DEVICES, "slot_minutes": 1, "slots": 9}
IN_SECONDS = {"rounds": None, "round_seconds": None, "availability": None, "horizon": 6}
WITH_BUFFERS = {"model": {"kind": "residual_cnn", "channels": [2], "hidden": []}, "rounds": 2, "evaluation.images": 9}

# The key, a new value, the engines that take it, and what else these need for it to matter.
SETTINGS = [
    ("seed", 4, ALL, {}),
    ("clients", 4, ALL, {}),
    ("rounds", 4, ALL, {}),
    ("dataset", {"kind": "digits", "image_size": 4}, ALL, {}),
    ("partition", {"kind": "iid"}, ALL, {}),
    ("model", {"kind": "mlp", "hidden": []}, ALL, {}),
    ("init", "pytorch", ALL, {}),
    ("objective", {"kind": "classification", "score": "macro_f1"}, ALL, {}),
    ("keep", ["model", "predictions"], ALL, {}),
    ("availability", {"kind": "always"}, ALL, {}),
    ("backbone", {"kind": "ditto", "pull": 0.2}, ALL, {}),
    ("backbone", {"kind": "personal_head"}, PEERS, {}),
    ("training.steps", 1, ALL, {}),
    ("training.unit", "epochs", ALL, {"training.order": "persistent", "training.batch_size": 100}),
    ("training.batch_size", 4, ALL, {}),
    ("training.learning_rate", 0.2, ALL, {}),
    ("training.schedule", "inverse_sqrt", ALL, {}),
    ("training.clip_norm", 0.1, ALL, {}),
    ("training.order", "persistent", ALL, {}),
    ("training.augmentation", "flip", ALL, {}),
    ("training.flip", False, ALL, {"training.augmentation": "image"}),
    ("training.optimiser", "adam", ALL, {}),
    ("training.momentum", 0.5, ALL, {}),
    ("training.nesterov", True, ALL, {"training.momentum": 0.5}),
    ("training.weight_decay", 0.1, ALL, {}),
    ("training.precision", "bf16", ALL, {}),
    ("evaluated", "personal", ALL, {}),
    ("evaluated", "clients", ALL, {"evaluated": "personal"}),
    ("evaluated", "client_mean", ALL, {"evaluated": "personal"}),
    ("evaluated", "global", SERVER, {"evaluated": "personal"}),
    ("evaluation.every", 2, ALL, {}),
    ("evaluation.after", 4, ALL, {}),
    ("evaluation.images", 9, ALL, {}),
    ("evaluation.costs", False, ALL, {}),
    ("evaluation.consensus", False, GOSSIP | SERVER, {"evaluation.consensus": True}),
    ("evaluation.clock", "events", EVENTS, IN_SECONDS),
    ("evaluation.last", 2, SERVER, {}),
    ("evaluation.last_every", 2, SERVER, {"evaluation.last": 3}),
    ("evaluation.train_images", 9, SERVER, {}),
    ("evaluation.by_client", True, SERVER, {}),
    ("evaluation.global_model", True, SERVER, {}),
    ("topology", {"kind": "complete"}, PEERS, {}),
    ("topology", {"kind": "directed_complete"}, EVENTS, {}),
    ("links", {"kind": "homogeneous", "loss": 0.6}, PEERS, {}),
    ("rule.ipw", True, GOSSIP, {}),
    ("rule.catch_up", 2, GOSSIP, {}),
    ("order", "train_then_mix", GOSSIP, {}),
    *(("returning", value, GOSSIP, {}) for value in ("only_mixes", "only_trains")),
    *(("offline", value, GOSSIP, {}) for value in ("trains", "sends", "sends_and_mixes")),
    ("horizon", 3, EVENTS, IN_SECONDS),
    ("round_seconds", 2.0, EVENTS, {}),
    ("speeds", {"kind": "classes", "intervals": [2.0]}, EVENTS, {}),
    ("channel", {"kind": "gilbert_elliott", "mean_burst": 3}, EVENTS, {}),
    ("chunk", 9, EVENTS, {}),
    ("fill_at", "reception", EVENTS, {}),
    ("exchange", "parameters", EVENTS, WITH_BUFFERS),
    ("server_learning_rate", 0.5, SERVER, {}),
    ("head_init", "pytorch", SERVER, {}),
    ("cohort", {"kind": "uniform", "size": 1}, SERVER, {}),
    ("devices", DEVICES, SERVER, {}),
    ("clock", {"kind": "stragglers", "share": 0.5}, SERVER, {}),
    ("slot_minutes", 2, SERVER, TIMED),
    ("slots", 2, SERVER, TIMED),
]


def half_update(module, client):
    client.fit(module)
    return client.update(module) / 2


def fine_tuned(module, client):
    client.fit(module)
    return module


def remembered_term(model, start, client, memory):
    return torch.zeros_like(model) + float(memory.get("push", 0))


# The hook, a function, and the engines that call it.
HOOKS = [
    ("scores", lambda view: np.eye(len(view.lag)), GOSSIP),
    ("weights", lambda view, memory: view.completeness / 9, EVENTS),
    ("step", lambda view, memory: view.model, SERVER),
    ("memory", lambda clients, model: {"push": torch.tensor(0.1)}, ALL),
    ("update_memory", lambda view, weights: view.memory.update(push=weights.min() + 0.1), GOSSIP),
    ("gradient_term", lambda model, start, client, memory: model - start, ALL),
    ("local_training", half_update, ALL),
    ("personal_model", fine_tuned, ALL),
    ("private_parameters", lambda names: names[:1], PEERS),
    ("send_message", lambda peer: peer.model.round(), PEERS),
    ("merge_messages", lambda peer, messages: peer.model, PEERS),
    ("upload_bytes", lambda parameters: 7, ALL),
    ("MODELS_PER_MESSAGE", 2, SERVER),
]
CASES = [*SETTINGS, *((*hook, None) for hook in HOOKS)]


def test_the_cases_cover_every_hook_and_setting():
    keys = {f"training.{name}" for name in Training.model_fields}.union(*components.HOOKS.values())
    keys |= {f"rule.{name}" for name in components.COMMON_OPTIONS["gossip rule"]}
    for run in RUNS.values():
        keys |= run.model_fields.keys() - {"study", "engine", "rule", "training", "evaluation"}
        keys |= {f"evaluation.{name}" for name in run.model_fields["evaluation"].annotation.model_fields}
    assert keys == {key for key, *_ in CASES} - {"MODELS_PER_MESSAGE"}


@pytest.fixture(scope="module")
def outcome(tmp_path_factory):
    """A function that returns a run's metrics and the files that it keeps, and runs each only once."""
    known = {}

    def outcome(engine, changes, hooks):
        if (key := repr((engine, changes, hooks))) not in known:
            folder = tmp_path_factory.mktemp("run")
            checkpoint = RunCheckpoint(folder / "checkpoint", "cpu", 9, 0)
            checkpoint.final = FinalModels(changes.get("keep", ()))
            known[key] = play(engine, changes, hooks, checkpoint).round(5).to_csv(), [*checkpoint.final.write(folder)]
        return known[key]

    return outcome


def companions(hook, engine):
    """Return the other functions that a rule needs for a hook to matter."""
    if hook == "upload_bytes":
        return {"local_training": half_update} if engine == "server" else {"send_message": send_model}
    return {"gradient_term": remembered_term} if "memory" in hook else {}


def send_model(peer):
    return peer.model


@pytest.mark.parametrize("engine", RUNS)
@pytest.mark.parametrize(("key", "value", "engines", "needs"), CASES, ids=[key for key, *_ in CASES])
def test_it_has_an_effect_or_is_refused(engine, key, value, engines, needs, outcome, monkeypatch):
    if key == "training.precision":  # it is a request, which hardware without bfloat16 declines
        monkeypatch.setattr(torch.cpu, "get_capabilities", lambda: {"avx512_bf16": True})
    is_hook = needs is None
    changes, hooks = ({}, {key: value}) if is_hook else ({key: value}, {})
    if engine in engines:
        needs, others = ({}, companions(key, engine)) if is_hook else (needs, {})
        assert outcome(engine, needs | changes, others | hooks) != outcome(engine, needs, others)
        return
    with pytest.raises(ConfigError, match=key.rpartition(".")[2]) as refusal:
        validate(engine, changes, hooks)
    assert re.search("expected|valid|of the engine", str(refusal.value))


def validate(engine, changes, hooks):
    spec = spec_of(engine, changes) | ({"rule": {"kind": "own"}} if hooks else {})
    with own_rule(engine, hooks):
        components.check(f"{engine} rule", spec["rule"], "run: rule")
        check_spec(spec, "run")


@pytest.mark.parametrize("engine", RUNS)
@pytest.mark.parametrize(
    ("changes", "hooks", "reason"),
    [
        ({}, ["gradient_terms"], "did you mean 'gradient_term'"),
        ({}, ["local_train"], "did you mean 'local_training'"),
        ({}, ["personalModel"], "did you mean 'personal_model'"),
        ({}, ["upload_bytes"], "whose result upload_bytes measures"),
        ({}, ["gradient_term", "local_training"], "not both"),
        ({"backbone": {"kind": "ditto", "pull": 1}}, ["local_training"], "the rule own has its own"),
        ({"backbone": {"kind": "ditto", "pull": 1}}, ["gradient_term"], "not both"),
        ({"evaluated": "client_mean"}, ["personal_model"], "own has personal models"),
        ({"evaluated": "personal", "evaluation.images": 9}, [], "all its own samples"),
    ],
)
def test_what_would_be_ignored_is_refused(engine, changes, hooks, reason):
    with pytest.raises(ConfigError, match=reason):
        validate(engine, changes, dict.fromkeys(hooks, print))


@pytest.mark.parametrize(
    ("changes", "reason"),
    [
        ({"horizon": 5}, "either horizon"),
        ({"rounds": None}, "either horizon"),
        ({"round_seconds": None}, "seconds that a round lasts"),
        (IN_SECONDS | {"availability": {"kind": "always"}}, "seconds that a round lasts"),
        (IN_SECONDS | {"round_seconds": 1}, "only together with"),
        ({"evaluation.clock": "events"}, "at the same times"),
    ],
)
def test_an_asynchronous_run_must_say_how_it_measures_time(changes, reason):
    with pytest.raises(ConfigError, match=reason):
        validate("events", changes, {})


@pytest.fixture
def rule_file(tmp_path, monkeypatch):
    def write(text):
        (folder := tmp_path / "simulation/rules/gossip").mkdir(parents=True)
        (folder / "mine.py").write_text(text)
        monkeypatch.setenv(plugins.VARIABLE, str(tmp_path))
        return spec_of("gossip", {"rule": {"kind": "mine"}})

    return write


@pytest.mark.parametrize(
    ("code", "reason"),
    [
        ("def merge(peer, messages): ...", "without merge, which nothing calls; did you mean 'merge_messages'"),
        ("def send_msg(peer): ...", "did you mean 'send_message'"),
        ("def private_params(names): ...", "did you mean 'private_parameters'"),
        ("private_parameters = ['bias']", "private_parameters, which must be a function"),
        ("catch_up = 3", "catch_up, which is an option"),
    ],
)
def test_a_mistaken_hook_is_reported_in_a_file_and_as_an_attribute(code, reason, rule_file):
    with pytest.raises(ConfigError, match=reason):
        check_spec(rule_file(f"def scores(view): ...\n{code}"), "run")
    exec(code, {}, attributes := {})
    with pytest.raises(ConfigError, match=reason):
        validate("gossip", {}, attributes)


def test_functions_that_a_rule_calls_itself_are_its_helpers(rule_file):
    helpers = "def merge(): ...\ndef step(): ...\ndef memory(): ...\n"
    check_spec(rule_file(helpers + "def scores(view): merge(), step(), memory()"), "run")
    assert components.is_helper("gossip rule", "mine", "memory")


def test_runs_that_ignored_a_gradient_term_are_not_reused(rule_file):
    spec = rule_file("def scores(view): ...\ndef gradient_term(model, start, client, memory): ...")
    assert "hook:gradient_term" in run_revision(spec)
    assert not any(name.startswith("hook:") for name in run_revision(spec_of("gossip")))
