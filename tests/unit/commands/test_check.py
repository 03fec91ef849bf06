"""``outagefl check`` tries each network, rule and data set, so that "No mistakes" means that training starts."""

import shutil
import sys
from pathlib import Path

import numpy as np
import pytest
import yaml

from outagefl.__main__ import main
from outagefl.execution.cache.plan import make_input
from outagefl.execution.project import Project
from outagefl.execution.training import scratch_inputs, smoke_tests
from tests.paths import CONFIG

pytestmark = pytest.mark.slow

RULE = "simulation/rules/server/own.py"
NETWORK = "simulation/models/own.py"
SETTING = {
    "dataset": "digits",
    "clients": 10,
    "rounds": 30,
    "partition": {"kind": "iid"},
    "availability": {"kind": "bernoulli", "probability": 0.5},
    "model": {"kind": "mlp", "hidden": [8]},
    "training": {"steps": 5, "batch_size": 16, "learning_rate": 0.1},
}
OWN_RULE = {"one": {"rule": {"kind": "own", "size": 1}}, "two": {"rule": {"kind": "own", "size": 2}}}


@pytest.fixture(autouse=True)
def _empty_folder(tmp_path, monkeypatch, no_plugins):
    monkeypatch.chdir(tmp_path)


@pytest.fixture
def check(monkeypatch, capsys):
    def call(*flags):
        monkeypatch.setattr(sys, "argv", ["outagefl", "check", "mine", *flags])
        return main(), capsys.readouterr().out

    return call


def write(name, text):
    file = Path("mine", name)
    file.parent.mkdir(parents=True, exist_ok=True)
    file.write_text(text)


def study(methods=None, experiment=None, **setting):
    methods = methods or {"all": {"rule": "fedavg_all"}, "active": {"rule": "fedavg_active"}}
    experiments = {"main": {"title": "Main", "methods": list(methods), **(experiment or {})}}
    content = {"title": "Mine", "engine": "server", "setting": SETTING | setting, "methods": methods}
    write("study.yaml", yaml.safe_dump(content | {"seeds": 2, "experiments": experiments}))


def rule(line):
    """Write a rule with this statement in line 4."""
    end = "return view.model - view.innovations.mean(dim=0)"
    write(RULE, f"import sys, torch\n\ndef step(view, memory, *, size):\n    {line}\n    {end}\n")


def network(line, layers="nn.Linear(64, classes)"):
    """Write a network with this statement in line 6, in ``forward``."""
    own = f"class Own(nn.Module):\n    def forward(self, x):\n        {line}\n        return x.flatten(1)\n"
    build = f"def build(shape, classes):\n    return nn.Sequential(Own(), {layers})\n"
    write(NETWORK, f"import numpy as np, torch\nfrom torch import nn\n\n{own}\n{build}")


@pytest.mark.parametrize(
    ("line", "flags", "backends"),
    [
        ("pass", (), "compiled on a CPU; stacked on a GPU"),
        ("x = x.tanh()", (), "autograd on a CPU, because there is no kernel for Tanh(); stacked on a GPU"),
        ("x = x.sin()", (), "autograd, because it uses sin"),
        ("pass", ("--config", "backend=autograd"), "autograd, because the setting backend asks for it"),
    ],
)
def test_the_back_end_is_named_with_the_reason_for_autograd(check, line, flags, backends):
    study(model="own")
    network(line)
    assert check(*flags)[1].count(f"  back end of model 'own' on digits: {backends}\n") == 1


@pytest.mark.parametrize(
    ("line", "cause"), [("memory['absent']", "KeyError: 'absent'"), ("sys.exit(f'size {size}')", "SystemExit: size 1")]
)
def test_an_exception_of_a_rule_is_one_mistake_with_its_line(check, line, cause):
    study(OWN_RULE)
    rule(line)
    status, said = check()
    mistake, count = said.splitlines()
    assert (status, count) == (1, "1 mistake.")
    assert all(words in mistake for words in ("studies.mine.methods.one", cause, f"{RULE}, line 4"))
    assert check("--no-trial")[0] == 0


@pytest.mark.parametrize(
    ("line", "cause"),
    [
        ("module[0].unknown", "'Own' object has no attribute 'unknown'"),
        ("client.state and 1 / 0", f"{RULE}, line 2"),
        ("return client.model[1:]", "local_training of client 0: update: expected Tensor of shape (650,)"),
        ("assert module[1].in_features == 64 * size / size", ""),
    ],
)
def test_local_training_is_tried_on_the_runs_network_and_with_its_state(check, line, cause):
    study(OWN_RULE, model="own")
    network("pass")
    end = "client.state['seen'] = True\n    return client.update(module)"
    write(RULE, f"def local_training(module, client, *, size):\n    {line}\n    {end}\n")
    status, said = check()
    assert (status, cause in said) == (bool(cause), True), said


@pytest.mark.parametrize(
    ("setting", "cause"),
    [({}, "evaluated: 'global' (expected: personal"), ({"evaluated": "personal"}, "the option test_images")],
)
def test_personal_models_need_a_personal_evaluation(check, setting, cause):
    study({"one": {"rule": "own"}}, **setting)
    functions = "def local_training(module, client): return client.update(module)\n"
    write(RULE, f"{functions}def personal_model(module, client): return module\n")
    status, said = check()
    assert (status, cause in said) == (1, True), said


def test_the_example_of_local_training_has_no_mistakes(check):
    shutil.copytree(CONFIG.parent / "examples/local_training", "mine")
    status, said = check()
    assert status == 0, said
    assert "a download has 19.5 kB, an upload has 0.8 kB" in said
    assert "warning" not in said


def test_the_local_training_of_a_gossip_rule_is_tried(check):
    setting = SETTING | {"topology": "ring", "partition": {"kind": "iid", "test_images": 5}}
    content = {"title": "Mine", "engine": "gossip", "setting": setting, "methods": {"one": {"rule": "own"}}}
    write("study.yaml", yaml.safe_dump(content | {"experiments": {"main": {"title": "Main", "methods": ["one"]}}}))
    write("simulation/rules/gossip/own.py", "def local_training(module, client): ...\n")
    status, said = check()
    assert (status, "local_training of client 0: expected a Tensor" in said) == (1, True), said


def test_a_network_and_a_rule_that_both_fail_are_both_named(check):
    study(OWN_RULE, model="own")
    rule("1 / 0")
    network("x = x.view(-1, 784)")
    first, second, _ = check()[1].splitlines()
    assert all(words in first for words in ("model 'own' on digits", "cannot take", f"{NETWORK}, line 6"))
    assert "ZeroDivisionError" in second


@pytest.mark.parametrize("line", ["view.innovations.topk(5, dim=0)", "view.model.view(-1, 618)"])
def test_a_rule_may_need_the_real_number_of_clients_or_parameters(check, line):
    study(OWN_RULE)
    rule(line)
    status, said = check()
    assert status == 0, said


def test_a_tuned_option_is_tried_with_its_first_candidate(check):
    size = {"kind": "best_mean", "candidates": [3, 4], "seeds": [1000], "tail": 0.1}
    study({"plain": {"rule": "fedavg_all"}, "tuned": {"rule": {"kind": "own", "size": size}}})
    rule("raise ValueError(f'got {size}')")
    assert "ValueError: got 3" in check()[1]


def test_a_range_search_is_tried(check):
    tune = {"space": {"training.learning_rate": {"low": 0.01, "high": 1}}, "seeds": [1000]}
    study(experiment={"tune": tune})
    status, said = check()
    assert status == 0, said
    assert "1 data set" in said


@pytest.mark.parametrize(("dataset", "name"), [("digits", "digits"), ("cifar10", "random images in place of cifar10")])
def test_a_partition_that_does_not_fit_its_data_is_one_mistake(check, dataset, name):
    study(dataset=dataset, partition={"kind": "by_writer", "min_images": 1})
    mistake, _ = check()[1].splitlines()
    assert f"partition 'by_writer' of {name}:" in mistake


def test_every_level_of_a_factor_is_tried(check):
    study(experiment={"factors": {"clients": [10, 1400]}}, partition={"kind": "shards", "shards": 2})
    assert check()[0] == 1


def test_data_that_are_not_downloaded_are_replaced_and_nothing_is_written(check):
    study(
        dataset={"kind": "femnist", "test_share": 0.1}, partition={"kind": "by_writer", "min_images": 300}, model="own"
    )
    network("assert x.shape[1:] == (1, 28, 28)", "nn.Linear(784, classes)")
    before = set(Path().rglob("*"))
    status, said = check()
    assert status == 0, said
    assert "femnist: not downloaded yet, so tried with random images" in said
    assert set(Path().rglob("*")) == before


@pytest.mark.parametrize("options", [{}, {"frozen_body": True}])
def test_published_weights_are_not_downloaded(check, monkeypatch, tmp_path, options):
    monkeypatch.setenv("TORCH_HOME", str(tmp_path / "torch"))
    monkeypatch.setattr("torch.hub.download_url_to_file", lambda *_, **__: pytest.fail("downloaded"))
    study(model={"kind": "torchvision", "name": "squeezenet1_1", "weights": "DEFAULT", "input_size": 32, **options})
    status, said = check()
    assert status == 0, said
    assert "squeezenet1_1: not downloaded yet, so tried with random weights" in said


@pytest.fixture
def made(monkeypatch):
    """The kinds of the inputs that the check makes."""
    kinds = []
    monkeypatch.setattr(scratch_inputs, "make_input", lambda what, *rest: (kinds.append(what), make_input(what, *rest)))
    return kinds


def test_a_local_source_is_read_once(check, made):
    np.savez("own.npz", x=np.random.default_rng(0).integers(256, size=(60, 8, 8), dtype=np.uint8), y=np.arange(60) % 2)
    study(dataset="own_images")
    status, said = check("--local", "own_images=own.npz")
    assert status == 0, said
    assert made.count("dataset") == 1


def test_a_prepared_data_set_is_reused(check, made):
    study()
    inputs = Project.resolve({"studies": ["./mine"]}).plan().inputs
    path = next(path for path, planned in inputs.items() if planned.what == "dataset")
    make_input("dataset", inputs[path].spec, {}, Path("results", path))
    assert check()[0] == 0
    assert sorted(made) == ["availability", "partition"]


def test_networks_and_rules_are_not_multiplied(check, monkeypatch):
    rounds, run = [], smoke_tests.run_tiny_round
    monkeypatch.setattr(smoke_tests, "run_tiny_round", lambda *given, **named: rounds.append(1) or run(*given, **named))
    study(experiment={"factors": {"model.hidden": [[4], [5], [6]], "training.learning_rate": [0.1, 0.2]}})
    assert "3 networks, 2 rules" in check()[1]
    assert len(rounds) == 3 + 2


@pytest.mark.parametrize(
    ("in_rule", "in_network", "culprit"),
    [
        ("view.innovations.add_(torch.randn_like(view.innovations))", "pass", RULE),
        ("pass", "x = x + np.random.default_rng().random()", NETWORK),
        ("pass", "x = x + np.random.rand() + torch.rand(1)", None),
    ],
)
def test_code_that_gives_other_numbers_twice_gets_one_warning(check, in_rule, in_network, culprit):
    study(OWN_RULE, model="own")
    rule(in_rule)
    network(in_network)
    status, said = check()
    assert status == 0, said
    assert [culprit in line for line in said.splitlines() if "repeating a round" in line] == ([True] if culprit else [])


def test_a_network_that_is_not_finite_gets_a_warning(check):
    study(model="own")
    network("x = x.log()")
    status, said = check()
    assert status == 0, said
    assert "not finite after a single step" in said


def test_an_exception_of_a_scenario_names_its_line(check):
    study(availability="own")
    write("simulation/scenario/availability/own.py", "def matrix(rounds, clients, rng):\n    return [][0]\n")
    mistake, _ = check()[1].splitlines()
    assert all(words in mistake for words in ("availability 'own'", "IndexError", "availability/own.py, line 2"))


def test_an_exception_of_a_data_reader_names_its_line(check):
    study(dataset="sensors")
    write("data/datasets/sensors.py", "def read(source):\n    return [][0]\n")
    entry = {"title": "Sensors", "local_only": "A table", "licence": "mine", "citation": "mine"}
    Path("config").mkdir()
    Path("config/sources.yaml").write_text((CONFIG / "sources.yaml").read_text() + yaml.safe_dump({"sensors": entry}))
    Path("sensors.csv").write_text("a,b\n")
    mistake, _ = check("--local", "sensors=sensors.csv")[1].splitlines()
    assert all(words in mistake for words in ("sensors.csv", "IndexError", "datasets/sensors.py, line 2"))
