"""A key that is valid for another engine or in another place gets that explanation, and no spelling hint."""

from pathlib import Path

import pytest

from outagefl.errors import ConfigError
from outagefl.execution.project import Project


@pytest.fixture(autouse=True)
def _empty_folder(tmp_path, monkeypatch):
    monkeypatch.chdir(tmp_path)


def message(study, overrides):
    with pytest.raises(ConfigError) as raised:
        Project.resolve({"studies": [study], "overrides": {study: overrides}}, Path("config")).plan()
    return raised.value.args[0]


@pytest.mark.parametrize(
    ("study", "overrides", "words"),
    [
        ("fedswe", {"setting": {"speeds": {"kind": "classes", "intervals": [1]}}}, "of the engine events"),
        ("fedswe", {"horizon": 5}, "of the engine events"),
        ("fedswe", {"setting": {"evaluation": {"clock": "events"}}}, "of the engine events"),
        ("dflaa", {"setting": {"order": "train_then_mix"}}, "of the engine gossip,"),
        ("fedswe", {"setting": {"links": {"kind": "homogeneous", "loss": 0}}}, "of the engine gossip or events"),
        ("dflaa", {"setting": {"seeds": 5}}, "top level of the study"),
        ("sfg", {"setting": {"every": 5}}, "under setting.evaluation "),
        ("sfg", {"rounds": 5}, "under setting "),
        ("sfg", {"setting": {"learning_rate": 0.1}}, "under setting.training "),
        ("sfg", {"setting": {"rule": "sfg"}}, "under methods.<name> "),
    ],
)
def test_the_message_says_where_the_key_belongs(study, overrides, words):
    said = message(study, overrides)
    assert words in said
    assert "did you mean" not in said


@pytest.mark.parametrize("setting", [{"deadline": 3}, {"clients_per_round": 3}, {"horizon": 3}])
def test_only_the_keys_of_the_engine_are_listed(setting):
    said = message("fedswe", {"setting": setting})
    valid = set(said.partition("(valid: ")[2].rstrip(")").split(", "))
    assert "did you mean" not in said
    assert {"rounds", "head_init"} <= valid
    assert valid.isdisjoint({"speeds", "links", "horizon", "seed", "study"})
