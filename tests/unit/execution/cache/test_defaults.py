"""Changing any default gives a new cache key to the runs that rely on it, and to no others."""

import pytest
from pydantic import BaseModel

from outagefl import plugins
from outagefl.data.catalog import sources
from outagefl.execution.cache import defaults
from outagefl.execution.cache.keys import run_revision
from outagefl.execution.cache.plan import Plan
from outagefl.packaged import CONFIG
from outagefl.study import defaults as study_defaults
from outagefl.study import expand, slots
from outagefl.study import spec as declared
from outagefl.study.defaults import with_defaults
from tests.support.own_components import SIGNATURES, own_component

pytestmark = pytest.mark.usefixtures("no_plugins")

COMMON = {
    "clients": 4,
    "dataset": "digits",
    "partition": "iid",
    "model": {"kind": "mlp", "hidden": []},
    "training": {"steps": 1, "batch_size": 4, "learning_rate": 0.1},
}
EVENTS = {
    "topology": "ring",
    "links": {"kind": "homogeneous", "loss": 0},
    "channel": "bernoulli",
    "speeds": {"kind": "classes", "intervals": [1]},
}
OUTAGES = {"rounds": 3, "availability": {"kind": "bernoulli", "probability": 0.5}}
# Between them, the settings of an engine omit every field that has a default.
SETTINGS = {
    "gossip": [{**OUTAGES, "topology": "ring", "partition": {"kind": "dirichlet", "alpha": 1, "test_images": 5}}],
    "server": [OUTAGES],
    "events": [{**EVENTS, "horizon": 100}, {**EVENTS, "rounds": 3, "round_seconds": 1}],
}
RULES = {"gossip": "dfedavg", "server": "fedavg_active", "events": "swift_adaptive"}
MODELS = [each for each in vars(declared).values() if isinstance(each, type) and issubclass(each, BaseModel)]


def specs_of(engine, **changes):
    specs = []
    for setting in SETTINGS[engine]:
        study = {
            "engine": engine,
            "seeds": 1,
            "setting": COMMON | setting | changes,
            "methods": {"a": {"rule": RULES[engine]}},
            "experiments": {"main": {"methods": ["a"]}},
        }
        specs += [run.spec for run in expand.experiment_runs("mine", with_defaults(study), "main")]
    return specs


def keys_of(specs):
    plan = Plan(sources(CONFIG / "sources.yaml", {}))
    return [plan.add_run(spec) for spec in specs]


def written_default(field):
    return next((each for each in field.metadata if isinstance(each, declared.StudyDefault)), None)


def fields_with_defaults(model):
    for name, field in model.model_fields.items():
        if field.annotation in MODELS:
            yield from fields_with_defaults(field.annotation)
        elif written_default(field) or not field.is_required():
            yield model, name


CASES = [(engine, *each) for engine, model in declared.RUNS.items() for each in fields_with_defaults(model)]


@pytest.fixture
def forget_defaults():
    yield study_defaults._field_defaults.cache_clear
    study_defaults._field_defaults.cache_clear()


@pytest.mark.parametrize(("engine", "model", "name"), CASES, ids=lambda each: getattr(each, "__name__", each))
def test_every_default_of_a_run_is_part_of_its_key(forget_defaults, monkeypatch, engine, model, name):
    before = keys_of(specs_of(engine))
    field = model.model_fields[name]
    if written := written_default(field):
        monkeypatch.setattr(field, "metadata", [declared.by_default(7 if written.value != 7 else 8)])
    else:
        monkeypatch.setattr(field, "default", 7)
    if model is declared.Training:
        monkeypatch.setitem(declared.DEFAULTS, name, 7)
    forget_defaults()
    monkeypatch.setattr("outagefl.study.resolve.check_spec", lambda *_: None)  # few fields accept a 7
    assert keys_of(specs_of(engine)) != before


@pytest.mark.parametrize("name", [name for _, name in fields_with_defaults(declared.DeviceWindow)])
def test_every_default_of_a_window_is_part_of_the_key_of_its_trace(monkeypatch, name):
    def key():
        trace = {"kind": "flash_matrix", "device_window": {"hours": 24}}
        return Plan(sources(CONFIG / "sources.yaml", {})).add_input("trace", {"trace": trace})

    before = key()
    monkeypatch.setattr(declared.DeviceWindow.model_fields[name], "default", 7)
    assert key() != before


def test_no_model_has_a_default_that_these_tests_miss():
    tested = {model for _, model, _ in CASES} | {declared.DeviceWindow}
    others = [model for model in MODELS if not any(issubclass(each, model) for each in tested)]
    assert [each for model in others for each in fields_with_defaults(model)] == []


@pytest.mark.parametrize("constant", ["SLOTS", "SLOT_MINUTES"])
def test_the_default_slots_of_a_fleet_are_part_of_its_key(monkeypatch, constant):
    spec = specs_of("server")[0] | {"devices": {"kind": "lognormal"}}
    before = keys_of([slots.with_slots(spec)])
    monkeypatch.setattr(slots, constant, 7)
    assert keys_of([slots.with_slots(spec)]) != before


@pytest.mark.parametrize("engine", declared.RUNS)
def test_the_released_defaults_add_nothing_to_a_key(engine):
    assert defaults.changed_defaults_of_run({"engine": engine, "training": {}, "evaluation": {}}) == {}
    assert defaults.changed_defaults_of_input({"trace": {"device_window": {}}}) == {}


def test_a_run_that_states_its_value_does_not_follow_the_default(monkeypatch):
    before = keys_of(specs_of("gossip", offline="sends"))
    monkeypatch.setattr(declared.GossipRun.model_fields["offline"], "default", "trains")
    assert keys_of(specs_of("gossip", offline="sends")) == before
    assert run_revision(specs_of("gossip")[0])["default:offline"] == '"trains"'
    assert specs_of("gossip", offline="idle")[0]["offline"] == "idle"


@pytest.mark.parametrize("field", SIGNATURES)
def test_the_default_of_a_components_option_is_part_of_the_key(tmp_path, monkeypatch, field):
    spec = specs_of("gossip")[0] | {field: {"kind": "own"}}
    found = set()
    for default in (1, 2):
        monkeypatch.setenv(plugins.VARIABLE, str(own_component(tmp_path / str(default), field, f"option={default}")))
        found.update(keys_of([spec]))
    assert len(found) == 2
