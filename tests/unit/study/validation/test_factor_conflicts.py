"""A run has the levels that it is labelled with, or its experiment is refused."""

import pytest

from outagefl.errors import ConfigError
from outagefl.study.config import load
from outagefl.study.expand import experiment_runs
from tests.unit.study.test_presets import CONFIG

TRAINING = {"steps": 5, "batch_size": 8, "learning_rate": 0.05}
RATES = {"server_learning_rate": [0.5, 5]}
OWN_RATE = {"training": {"learning_rate": 0.3}}
IID = {"availability": {"kind": "bernoulli", "probability": 0.5}}
OUTAGES = [{"availability": ["markov", "diurnal"]}, {"availability.mean_on": [2, 4]}, {"rounds_offline": [4, 8]}]
METHODS = {"fedswe": ["fedswe_km", "fedau"], "sfg": ["sfg", "always_on", "dfedavg"]}


def specs(study, factors, own, **more):
    """The specs of the study's first method at scale quick, with ``own`` laid over its settings."""
    method = METHODS[study][0]
    mine = {"title": "Mine", "methods": METHODS[study], "factors": factors, "method_settings": {method: own}}
    overrides = {study: {"experiments": {"mine": {**mine, "seeds": 1, **more}}}}
    config = load({"scale": "quick", "studies": [study], "device": "cpu", "overrides": overrides}, CONFIG)
    return [run.spec for run in experiment_runs(study, config["study_settings"][study], "mine") if run.method == method]


@pytest.mark.parametrize(
    ("study", "factors", "own", "key"),
    [
        ("fedswe", RATES, {"server_learning_rate": 2}, "server_learning_rate"),
        ("fedswe", {"server_learning_rate": [5]}, {"server_learning_rate": 2}, "server_learning_rate"),
        ("fedswe", {"protocol": ["paper", "released"]}, {"protocol": "paper"}, "protocol"),
        ("fedswe", {"head_init": ["kaiming", "pytorch"]}, {"protocol": "paper"}, "head_init"),
        ("sfg", {"training": [TRAINING, TRAINING | {"learning_rate": 1}]}, OWN_RATE, "training.learning_rate"),
        *(("sfg", factors, IID, "availability") for factors in OUTAGES),
    ],
)
def test_a_factor_that_a_method_overrides_is_refused(study, factors, own, key):
    [factor] = factors
    with pytest.raises(ConfigError, match=f"mine.factors.{factor}: the method {METHODS[study][0]} overrides {key}"):
        specs(study, factors, own)


def test_a_factor_that_a_preset_overrides_is_refused():
    with pytest.raises(ConfigError, match=r"factors\.dataset: the preset task: emnist overrides dataset"):
        specs("sfg", {"dataset": ["digits", "cifar10"]}, {}, setting={"task": "emnist"})


@pytest.mark.parametrize("factors", OUTAGES)
def test_the_upper_bound_has_no_outages_at_any_level(factors):
    found = specs("sfg", factors, {"availability": "always"})
    assert [spec["availability"] for spec in found] == [{"kind": "always"}] * 2


def test_null_leaves_the_key_to_the_factor():
    found = specs("fedswe", RATES, {"server_learning_rate": None})
    assert [spec["server_learning_rate"] for spec in found] == [0.5, 5]


def test_a_method_may_set_what_the_factor_does_not_vary():
    found = specs("sfg", {"training": [TRAINING, TRAINING | {"steps": 2}]}, OWN_RATE)
    assert [(spec["training"]["steps"], spec["training"]["learning_rate"]) for spec in found] == [(5, 0.3), (2, 0.3)]


def test_a_dotted_factor_wins_over_the_method():
    found = specs("sfg", {"training.learning_rate": [1, 2]}, OWN_RATE)
    assert [spec["training"]["learning_rate"] for spec in found] == [1, 2]


def test_a_method_may_agree_with_the_only_level():
    assert len(specs("fedswe", {"server_learning_rate": [2]}, {})) == 1


def test_a_skipped_experiment_does_not_restrict_methods():
    assert len(specs("fedswe", RATES, {}, skip=True)) == 2
