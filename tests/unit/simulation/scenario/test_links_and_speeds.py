"""What links lose and how fast clients are: values, files, and how they enter a plan."""

from __future__ import annotations

import numpy as np
import pytest

from outagefl.data.catalog import sources
from outagefl.errors import ConfigError, InputError
from outagefl.execution.cache.plan import Plan, make_input
from outagefl.simulation.scenario import inputs
from outagefl.simulation.scenario.links import homogeneous, uniform
from outagefl.simulation.scenario.speeds import classes
from outagefl.study.resolve import expand_components
from outagefl.study.validation.checks import check_run
from tests.paths import REPOSITORY

CATALOG = REPOSITORY / "config" / "sources.yaml"


def generator(seed=0):
    return np.random.default_rng(seed)


def test_homogeneous_links_all_lose_the_same():
    losses = homogeneous.losses(3, generator(), loss=0.1)
    assert losses.tolist() == [0.1, 0.1, 0.1]
    assert homogeneous.losses(1, generator(), loss=0).dtype == losses.dtype == np.float64


def test_links_differ_by_uniform_draws():
    losses = uniform.losses(10_000, generator(), low=0.05, high=0.5)
    assert losses.min() == pytest.approx(0.05, abs=0.001)
    assert losses.max() == pytest.approx(0.5, abs=0.001)
    assert losses.mean() == pytest.approx(0.275, abs=0.005)  # standard error 0.0013


@pytest.mark.parametrize(("clients", "counts"), [(20, [6, 6, 8]), (3, [1, 1, 1]), (5, [1, 1, 3]), (80, [26, 26, 28])])
def test_speeds_are_shared_out_in_equal_parts_and_the_rest_is_slow(clients, counts):
    seconds = classes(clients, generator(), intervals=[0.5, 1, 2])
    assert [(seconds == interval).sum() for interval in (0.5, 1.0, 2.0)] == counts


def test_speeds_are_shuffled_by_the_seed():
    one, again, other = (classes(20, generator(seed), intervals=[0.5, 1, 2]).tolist() for seed in (0, 0, 1))
    assert one == again != other
    assert sorted(one) == sorted(other)
    assert sorted(one) != one


def test_more_speeds_than_clients_are_refused():
    with pytest.raises(InputError, match=r"speeds.intervals: 3 for 2 clients; expected 1 to 2"):
        classes(2, generator(), intervals=[1, 2, 3])


SPEC = {
    "model": {"kind": "mlp"},
    "study": "dflaa",
    "engine": "events",
    "seed": 3,
    "clients": 20,
    "dataset": {"kind": "digits"},
    "partition": {"kind": "dirichlet", "alpha": 0.1, "test_images": 5},
    "topology": {"kind": "directed_erdos_renyi", "degree": 4, "cycle": False},
    "links": {"kind": "uniform", "low": 0.05, "high": 0.5},
    "speeds": {"kind": "classes", "intervals": [0.5, 1.0, 2.0]},
    "channel": {"kind": "bernoulli"},
    "rule": {"kind": "soft_dsgd", "over": "in_neighbours"},
}


@pytest.fixture
def planned(monkeypatch):
    """Plans a run of ``SPEC`` with changes; the code of its engine does not matter here."""
    monkeypatch.setattr("outagefl.execution.cache.keys.run_revision", lambda spec: {})

    def plan_with(**changes):
        plan = Plan(sources(CATALOG, {}))
        return plan, plan.runs[plan.add_run(SPEC | changes)]

    return plan_with


def test_links_are_planned_for_the_edges_of_their_topology(planned):
    plan, run = planned()
    assert run.inputs.keys() == {"dataset", "partition", "topology", "links", "speeds"}
    assert plan.inputs[run.inputs["links"]].needs == {"topology": run.inputs["topology"]}
    assert run.inputs["speeds"].startswith("inputs/speeds/classes-0.5_1.0_2.0-s3-")
    [path] = plan.runs
    assert path.startswith("runs/dflaa/soft_dsgd-digits-uniform-s3-")


def test_links_and_speeds_are_shared_by_what_they_do_not_depend_on(planned):
    _, base = planned()
    _, other_rule = planned(rule={"kind": "ad_psgd"}, channel={"kind": "gilbert_elliott", "mean_burst": 8})
    _, other_graph = planned(topology={"kind": "directed_complete"})
    _, other_seed = planned(seed=4)
    assert other_rule.inputs == base.inputs
    assert other_graph.inputs["links"] != base.inputs["links"]
    assert other_graph.inputs["speeds"] == base.inputs["speeds"]
    assert other_seed.inputs["links"] != base.inputs["links"]
    assert other_seed.inputs["speeds"] != base.inputs["speeds"]


def test_links_and_speeds_are_made_from_their_spec(tmp_path):
    paths = {what: tmp_path / f"{what}.npz" for what in ("topology", "links", "speeds")}
    for what, needs in (("topology", {}), ("links", {"topology": paths["topology"]}), ("speeds", {})):
        make_input(what, SPEC, needs, paths[what])
    edges, losses, seconds = (inputs.load_array(path) for path in paths.values())
    assert losses.shape == (len(edges),)
    assert len(np.unique(losses)) == len(edges)
    assert seconds.shape == (20,)
    make_input("links", SPEC, {"topology": paths["topology"]}, tmp_path / "again.npz")
    assert paths["links"].read_bytes() == (tmp_path / "again.npz").read_bytes()


@pytest.mark.parametrize(
    ("field", "value", "message"),
    [
        ("links", "homogenous", "links: unknown links 'homogenous'; did you mean 'homogeneous'"),
        ("links", {"kind": "uniform", "low": 0.1}, "links: links 'uniform' needs the option 'high'"),
        ("speeds", {"kind": "classes", "interval": [1]}, "speeds: .*'interval'; did you mean 'intervals'"),
        ("channel", "gilbert", "channel: unknown channel 'gilbert'; did you mean 'gilbert_elliott'"),
    ],
)
def test_names_and_options_are_checked_as_those_of_other_components(field, value, message):
    with pytest.raises(ConfigError, match=f"study: {message}"):
        expand_components({field: value}, "events", {}, "study")


def test_short_names_stand_for_links():
    named = {"links": {"bad": {"kind": "homogeneous", "loss": 0.5}}}
    assert expand_components({"links": "bad"}, "events", named, "study") == {
        "links": {"kind": "homogeneous", "loss": 0.5}
    }


RING = {"kind": "ring"}
DAY = {"kind": "diurnal", "period": 24, "low": 0.95, "high": 0.9, "phase_spread": 0}
OF_DAY = {"kind": "coupled", "of": DAY, "coupling": 1, "communities": {"kind": "fluid", "count": 2}}


@pytest.mark.parametrize(
    ("changes", "message"),
    [
        ({"links": {"kind": "homogeneous", "loss": 1.5}}, "links.loss: 1.5 .*a number from 0 to 1"),
        ({"links": {"kind": "uniform", "low": 0.5, "high": 0.1}}, "links.low: 0.5 .*at most links.high, 0.1"),
        ({"speeds": {"kind": "classes", "intervals": [0.5, 0]}}, r"speeds.intervals.1: 0 "),
        (
            {"speeds": {"kind": "classes", "intervals": []}},
            r"speeds.intervals: \[\] .*a list of 1 or more numbers above 0: ",
        ),
        ({"channel": {"kind": "gilbert_elliott", "mean_burst": 0}}, "channel.mean_burst: 0 .*1 or more: mean number"),
        ({"engine": "gossip"}, "topology.kind: 'directed_erdos_renyi' .*undirected graph; only the engine events"),
        ({"engine": "gossip", "topology": RING, "availability": DAY}, "availability.low: 0.95 .*at most .*high, 0.9"),
        ({"engine": "gossip", "topology": RING, "availability": OF_DAY}, "availability.of.low: 0.95 .*at most .*, 0.9"),
        ({"rule": {"kind": "dflaa", "tau": 0}}, "rule.tau: 0 .*a number above 0: virtual seconds"),
        ({"rule": {"kind": "dflaa", "update_on": "recepton"}}, "rule.update_on: .*did you mean 'reception'"),
    ],
)
def test_values_are_checked_before_anything_runs(changes, message):
    training = {"steps": 1, "batch_size": 1, "learning_rate": 1}
    spec = {**SPEC, "model": {"kind": "resnet18"}, "training": training, "evaluation": {"every": 1, "clock": "seconds"}}
    if changes.get("engine") == "gossip":
        spec = {key: value for key, value in spec.items() if key not in ("links", "speeds", "channel")}
        spec |= {"rounds": 1, "order": "mix_then_train", "returning": "trains_and_mixes"}
        spec |= {"availability": {"kind": "always"}, "evaluation": {"every": 1}}
    else:
        spec |= {"horizon": 1, "init": "pytorch", "chunk": 350, "fill_at": "aggregation", "exchange": "all"}
    spec |= changes
    with pytest.raises(ConfigError, match=f"study: {message}"):
        check_run(spec, "study")
