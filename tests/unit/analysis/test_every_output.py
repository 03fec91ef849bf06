"""Every packaged table and figure is either refused before training or can be made, under each engine."""

import matplotlib.pyplot as plt
import pandas as pd
import pytest
import yaml

from outagefl import components
from outagefl.analysis.steps.planning import result_steps
from outagefl.errors import ConfigError
from outagefl.execution.cache.plan import RESULTS
from outagefl.execution.training.train_job import make_inputs, train_missing
from outagefl.files import checksum
from outagefl.study.expand import output_options
from tests.support import own_study

SHARED = {
    "dataset": "digits",
    "clients": 4,
    "partition": {"kind": "dirichlet", "alpha": 1, "test_images": 10},
    "model": {"kind": "mlp", "hidden": []},
    "training": {"steps": 1, "batch_size": 8, "learning_rate": 0.1},
    "evaluation": {"every": 1},
}
ROUNDS = {"rounds": 6, "availability": {"kind": "markov", "mean_on": 2, "mean_off": 2}}
EVENTS = {"horizon": 6, "links": {"kind": "homogeneous", "loss": 0.1}}
EVENTS |= {"speeds": {"kind": "classes", "intervals": [1]}, "channel": "bernoulli"}
EVENTS["topology"] = {"kind": "directed_ring", "both_ways": True}
ENGINES = {
    "gossip": (ROUNDS | {"topology": "ring"}, ["dfedavg", "freshest"]),
    "server": (ROUNDS, ["fedavg_active", "mifa"]),
    "events": (EVENTS, ["ad_psgd", "swift_adaptive"]),
}
FACTORS = {"training.learning_rate": [0.1, 0.2], "training.steps": [1, 2]}
OPTIONS = {"level": "training.steps", "levels": list(FACTORS), "target": 20, "chance": 10, "control": "absent"}
OPTIONS["equivalence_margin"] = 0.5
OPTIONS["targets"] = {"digits": {"every": 7, "accuracy": [50]}}
REFUSED_EVERYWHERE = {"accuracy_by_client", "window_ends", "sensitivity"}
REFUSED_EVERYWHERE |= {"audit", "chosen_values", "fleet", "outage_cost", "rounds_to_target", "tuned_values"}
REFUSED = {
    "gossip": {"consensus_over_time"},
    "server": {"consensus_over_time", "effective_lag", "self_weight"},
    "events": {"effective_lag", "self_weight"},
}


def checked_plan(engine, score, analysis):
    setting, rules = ENGINES[engine]
    setting = setting | {"objective": {"kind": "classification", "score": score}}
    experiment = {"title": "Main", "methods": rules, "factors": FACTORS, "analysis": OPTIONS | analysis}
    study = {"title": "T", "engine": engine, "setting": SHARED | setting, "seeds": 2, "experiments": {"a": experiment}}
    project = own_study.project(yaml.safe_dump(study | {"methods": {rule: {"rule": rule} for rule in rules}}))
    plan = project.plan()
    result_steps(project.resolved, plan, project.folder)
    return plan


@pytest.mark.slow
@pytest.mark.parametrize(("engine", "score"), [*((engine, "accuracy") for engine in ENGINES), ("gossip", "loss")])
def test_an_output_that_passes_the_check_can_be_made(engine, score, tmp_path, monkeypatch):
    monkeypatch.chdir(tmp_path)
    plan = checked_plan(engine, score, {})
    make_inputs(plan, RESULTS, "cpu", {})
    train_missing(plan.runs, RESULTS, "cpu")
    [experiment] = plan.experiments.values()
    index = pd.DataFrame(experiment.rows(experiment.members)).astype({"seed": int})
    index["checksum"] = [checksum(RESULTS / run / "metrics.parquet") for run in index["run"]]
    refused = set()
    for family in ("figure", "table"):
        for kind in components.signatures(family):
            try:
                [asking] = checked_plan(engine, score, {f"{family}s": [kind]}).experiments.values()
            except ConfigError:
                refused.add(kind)
                continue
            make, _ = components.load(family, {"kind": kind})
            assert make(index, RESULTS, **output_options(asking.analysis, family, kind)) is not None
            plt.close("all")
    assert refused == REFUSED[engine] | REFUSED_EVERYWHERE
