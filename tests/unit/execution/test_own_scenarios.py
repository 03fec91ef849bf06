"""``check`` and ``compare`` give the same answer about a plug-in's scenario, and wrong runs get new cache keys."""

import json
import warnings
from itertools import count
from pathlib import Path
from unittest.mock import patch

import numpy as np
import pytest

import outagefl
from outagefl.__main__ import main
from outagefl.errors import OutageflError
from outagefl.execution.cache import key_resolver
from outagefl.execution.project import Project, main_settings
from outagefl.execution.provenance.scenario_warnings import ScenarioWarnings
from outagefl.execution.training.train_job import make_inputs
from outagefl.files import RESULTS
from outagefl.simulation.scenario.inputs import save_array

NUMBERS = count()
FUNCTIONS = {
    "topology": "edges(clients, rng)",
    "links": "losses(links, rng)",
    "partition": "split(data, clients, rng)",
    "availability": "matrix(rounds, clients, rng)",
    "channel": "received(chunks, loss, rng)",
}
ENGINES = {
    "gossip": ("dfedavg", {"topology": "ring", "evaluated": "clients"}),
    "server": ("fedavg_active", {}),
    "events": (
        "swift_adaptive",
        {"topology": "ring", "round_seconds": 10, "speeds": {"kind": "classes", "intervals": [10]}}
        | {"channel": "bernoulli", "links": {"kind": "homogeneous", "loss": 0}},
    ),
}
SETTING = {"dataset": "digits", "partition": "iid", "clients": 6, "rounds": 2, "availability": "always"}
SETTING |= {"init": "pytorch", "evaluation": {"every": 40}, "model": {"kind": "mlp", "hidden": []}}
SETTING |= {"training": {"steps": 1, "batch_size": 4, "learning_rate": 0.1}}
LOSSY = {"kind": "homogeneous", "loss": 0.3}
BOTH_WAYS = "np.argwhere(~np.eye(clients, dtype=bool))"
ONE_WAY = "np.argwhere(np.triu(np.ones((clients, clients)), 1))"
PARTS = "np.array_split(np.arange(len(data.y_train)), clients)"


@pytest.fixture(autouse=True)
def in_an_empty_project(tmp_path, monkeypatch, no_plugins):
    monkeypatch.chdir(tmp_path)


def study(engine="gossip", own=None, **setting):
    """Write a study whose plug-ins return the expressions in ``own``."""
    folder = Path(f"scenario{next(NUMBERS)}")
    folder.mkdir()
    for part, returned in (own or {}).items():
        file = folder / f"simulation/scenario/{part}/{folder}.py"
        file.parent.mkdir(parents=True)
        imports = "import numpy as np\nfrom outagefl.api import Partition\n"
        file.write_text(f"{imports}def {FUNCTIONS[part]}:\n    return {returned}\n")
        setting[part] = folder.name
    rule, of_engine = ENGINES[engine]
    content = {"title": "Own", "engine": engine, "own_settings": True, "seeds": 2, "analysis": {"figures": []}}
    content |= {"setting": SETTING | of_engine | setting, "methods": {"a": {"rule": rule}}}
    content |= {"experiments": {"main": {"title": "Main", "methods": ["a"]}}}
    (folder / "study.yaml").write_text(json.dumps(content))
    return folder


def compare(folder):
    return outagefl.compare(study=folder, seeds=2, cores=1, device="cpu")


def checked(folder, capsys):
    with patch("sys.argv", ["outagefl", "check", str(folder), "--offline"]):
        status = main()
    return status, capsys.readouterr().out


def plan_of(folder):
    return Project.resolve(main_settings({"studies": [str(folder.absolute())], "device": "cpu"})).plan()


def test_an_edge_in_both_directions_fails_as_one_link():
    trials = [compare(study(own={"topology": edges}, rounds=40, links=LOSSY)) for edges in (BOTH_WAYS, ONE_WAY)]
    both, once = (trial.metrics.query("metric == 'neighbours'")["value"].to_numpy() for trial in trials)
    np.testing.assert_array_equal(both, once)
    assert 1 - both.mean() / 5 == pytest.approx(0.3, abs=0.04)


@pytest.mark.parametrize(
    ("engine", "own", "setting", "cause"),
    [
        ("gossip", {"topology": "[[k, k + 1] for k in range(1, clients)]"}, {}, "counted from 1, subtract 1"),
        ("gossip", {"links": "np.full(links, 12.5)"}, {}, "loss rate 12.5, expected a number from 0 to 1"),
        ("server", {"availability": "np.ones((clients, rounds), bool)"}, {}, "transpose it"),
        ("server", {"partition": f"Partition({PARTS}, {PARTS})"}, {}, "positions in data.y_test"),
        ("events", {"channel": "np.full(chunks, 0.9)"}, {}, "whether a chunk arrives"),
        (
            "events",
            {},
            {"channel": {"kind": "gilbert_elliott", "mean_burst": 1}, "links": LOSSY | {"loss": 0.8}},
            "4 or",
        ),
        (
            "gossip",
            {"partition": f"Partition({PARTS}, [[0]] + [[]] * 5)"},
            {"evaluated": "personal"},
            "client 1 has no test image",
        ),
    ],
)
def test_check_and_compare_refuse_for_the_same_cause(engine, own, setting, cause, capsys):
    folder = study(engine, own, **setting)
    status, output = checked(folder, capsys)
    assert (status, output.count(cause)) == (1, 1), output
    with pytest.raises(OutageflError, match=cause):
        compare(folder)


@pytest.mark.parametrize(
    ("engine", "own", "setting", "doubt"),
    [
        ("gossip", {"topology": "[[0, 1], [1, 2]]"}, {}, "3 of the 6 clients (3, 4, 5)"),
        ("server", {"partition": f"[data.y_train[part] for part in {PARTS}]"}, {}, "only 10 different samples"),
        (
            "events",
            {},
            {"speeds": {"kind": "classes", "intervals": [600]}},
            "lasts 20 s, so such a client never trains",
        ),
        ("gossip", {}, {"links": LOSSY | {"loss": 1}}, "no model ever arrives"),
        ("server", {"availability": "np.zeros((rounds, clients))"}, {}, "nobody is online"),
    ],
)
def test_check_and_compare_give_the_same_warning_once(engine, own, setting, doubt, capsys, monkeypatch):
    folder = study(engine, own, **setting)
    with pytest.warns(UserWarning) as caught:  # noqa: PT030 (all of them are counted)
        compare(folder)
    [warning] = [str(each.message) for each in caught if doubt in str(each.message)]
    status, output = checked(folder, capsys)
    assert (status, output.count(warning)) == (0, 1), output
    monkeypatch.setattr("outagefl.interactive.compare.train_missing", lambda *_: pytest.fail("it trains first"))
    with warnings.catch_warnings(action="error", category=UserWarning), pytest.raises(UserWarning):
        compare(folder)


def test_a_server_may_have_clients_without_test_samples(capsys):
    folder = study("server", {"partition": f"Partition({PARTS}, [range(50)] + [[]] * 5)"})
    status, output = checked(folder, capsys)
    assert (status, output.splitlines()[-1]) == (0, "No mistakes.")


def test_a_warning_is_given_when_its_input_appears_and_not_again():
    plan, scenarios = plan_of(study(own={"topology": "[[0, 1]]"})), ScenarioWarnings()
    assert scenarios.new(plan, RESULTS) == []
    make_inputs(plan, RESULTS, "cpu", {})
    assert len(scenarios.new(plan, RESULTS)) == 1
    assert scenarios.new(plan, RESULTS) == []


@pytest.mark.parametrize(
    ("edges", "setting", "is_new"),
    [(BOTH_WAYS, {"links": LOSSY}, True), (BOTH_WAYS, {}, False), (ONE_WAY, {"links": LOSSY}, False)],
)
def test_only_runs_whose_links_were_repeated_get_new_keys(edges, setting, is_new, monkeypatch):
    folder = study(own={"topology": edges}, **setting)
    runs = plan_of(folder).runs.keys()
    monkeypatch.setattr(key_resolver, "scenario_mark", lambda *_: "")
    assert runs.isdisjoint(plan_of(folder).runs) == is_new


@pytest.mark.parametrize(("loss", "is_new"), [(12.5, True), (0.125, False)])
def test_runs_with_stored_loss_rates_in_percent_are_not_served(loss, is_new):
    folder = study(own={"links": f"np.full(links, {loss})"})
    before = plan_of(folder)
    for run in before.runs.values():
        save_array(RESULTS / run.inputs["links"], np.full(6, loss))
    assert before.runs.keys().isdisjoint(plan_of(folder).runs) == is_new
