"""The FedSWE study as the small scales have it: the effective learning rates of its methods."""

from importlib import import_module

import numpy as np
import pytest
import torch
import yaml

from outagefl import components
from outagefl.commands.common.arguments import load_config_and_plan
from outagefl.simulation.rules.server_round import CLIENT_MODELS, ServerRound
from outagefl.simulation.scenario.base_probability.label_mix import class_contributions
from outagefl.study.config import load
from outagefl.study.expand import experiment_runs
from tests.paths import CONFIG


def specs(scale, experiment):
    """Method → spec, for one seed of an experiment."""
    main = yaml.safe_load((CONFIG / "config.yaml").read_text())
    settings = load({**main, "scale": scale, "studies": ["fedswe"]}, CONFIG)["study_settings"]["fedswe"]
    return {member.method: member.spec for member in experiment_runs("fedswe", settings, experiment)}


def effective_rate(spec, seed):
    """How far the global model gets in a round, on average over a run, on a loss that falls alike everywhere."""
    rng = np.random.default_rng(seed)
    clients, rounds = spec["clients"], spec["rounds"]
    base = rng.dirichlet(np.full(10, 0.1), clients) @ class_contributions(10, seed)
    matrix, options = components.load("probability", spec["availability"]["probability"])
    probability = matrix(rounds, **{**options, "base": base})
    step, options = components.load("server rule", spec["rule"])
    if "innovation_clip" in options:  # a bound on the norm means nothing for a model of one number
        options = {**options, "innovation_clip": None}
    model = torch.zeros(1, dtype=torch.float64)
    memory = import_module(step.__module__).memory(clients, model, **options)
    for number, p in enumerate(probability):
        online = rng.random(clients) < p
        present = int(online.sum())
        starts = (
            memory[CLIENT_MODELS][torch.from_numpy(online)] if CLIENT_MODELS in memory else model.expand(present, 1)
        )
        innovations = torch.full_like(starts, spec["training"]["learning_rate"])
        seen = ServerRound(number, model, online, starts, innovations, p, spec["server_learning_rate"])
        model = step(seen, memory, **options)
    return -float(model) / rounds


def relative_rates(scale, experiment, seeds):
    """Method → effective rate ÷ learning rate for each seed, over as many rounds as the scale trains."""
    return {
        method: np.array([effective_rate(spec, seed) for seed in range(seeds)]) / spec["training"]["learning_rate"]
        for method, spec in specs(scale, experiment).items()
    }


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
    published = specs("paper", "dynamics")
    for method, spec in specs("laptop", "dynamics").items():
        assert schedule(spec) == schedule(published[method])
        assert spec["rounds"] == 2000


def test_server_rules_follow_a_trace_as_the_docs_print_it(tmp_path):
    section = (CONFIG.parent / "docs/how_to/own_traces.md").read_text().partition("## Your trace with server rules")[2]
    printed = yaml.safe_load(section.split("```")[1].removeprefix("yaml"))
    trace = tmp_path / "my_trace.csv"
    trace.write_text("device,start,end\nphone-1,0,14400\n")
    _, plan = load_config_and_plan({**printed, "studies": ["fedswe"], "local": {"custom": str(trace)}}, CONFIG)
    assert "custom" in plan.sources


@pytest.mark.slow
@pytest.mark.parametrize(
    ("experiment", "documented"),
    [
        ("dynamics", {"fedswe_k0": 1, "fedavg_active": 0.98, "fedswe_km": 0.84, "fedau": 0.53}),
        ("periodic", {"fedswe_k0": 1, "fedavg_active": 0.97, "fedswe_km": 0.94, "fedau": 0.77}),
    ],
)
def test_effective_rates_differ_at_quick(experiment, documented):
    rates = relative_rates("quick", experiment, 40)
    assert {method: rates[method].mean() for method in documented} == pytest.approx(documented, abs=0.01)


def test_the_effective_rate_of_f3ast_depends_on_the_seed_at_quick():
    rates = relative_rates("quick", "dynamics", 40)["f3ast"]
    assert [rates.min(), rates.max()] == pytest.approx([0.53, 3.84], abs=0.01)


def test_the_rates_of_table_6_are_kept_at_full_size():
    rates = {method: spec["training"]["learning_rate"] for method, spec in specs("paper", "dynamics").items()}
    assert {method for method, rate in rates.items() if rate == 0.1} == {"fedswe_k0", "fedswe_km", "fedavg_known"}
    assert {rate for rate in rates.values() if rate != 0.1} == {0.05}
    assert {spec["server_learning_rate"] for spec in specs("paper", "dynamics").values()} == {1.0}


@pytest.mark.parametrize("scale", ["quick", "laptop", "workstation", "full_cpu", "paper"])
def test_groups_take_at_least_thirty_turns(scale):
    for spec in specs(scale, "periodic").values():
        probability = spec["availability"]["probability"]
        assert spec["rounds"] >= 30 * probability["groups"] * probability["window"]
