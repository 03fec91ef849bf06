"""The guide to one's own local training runs as printed, and ``compare`` takes such rules."""

import re

import pytest
import torch
from torch.nn.functional import cross_entropy
from torch.nn.utils import vector_to_parameters

import outagefl
from outagefl.errors import ConfigError
from tests.paths import REPOSITORY
from tests.support.local_rules import DATA, ONLINE, PARTITION, Kept, example, play, trainer_of
from tests.unit.papers.test_local_training_examples import RATE, WHOLE, inputs, vector

PAGE = (REPOSITORY / "docs/how_to/own_local_training.md").read_text(encoding="utf-8")
[SIGNS] = re.findall(r"```python\n(.*?)```", PAGE, re.DOTALL)
# FOCUS (Ying, Li and Yang, NeurIPS 2025) has its own loop, and sends a tracker of gradients in place of an update.
FOCUS = """\
import torch
from torch.nn.utils import parameters_to_vector, vector_to_parameters


def focus(module, client):
    parameters = [each for each in module.parameters() if each.requires_grad]
    model, tracker = client.model, torch.zeros_like(client.model)
    for x, y in client.batches:
        vector_to_parameters(model, parameters)
        gradient = parameters_to_vector(torch.autograd.grad(client.loss(module, x, y), parameters))
        tracker += gradient - client.state.get("gradient", 0)
        client.state["gradient"] = gradient
        model = model - client.learning_rate * tracker
    return {"tracker": tracker}


def step(view, memory):
    memory["tracker"] += sum(message["tracker"] for message in view.messages)
    return view.model - view.learning_rate * memory["tracker"]


focus.step = step
focus.memory = lambda clients, model: {"tracker": torch.zeros_like(model)}
"""


def executed(code):
    exec(code, names := {})
    return names


@pytest.mark.slow
def test_the_first_example_learns():
    metrics = executed(SIGNS)["trial"].metrics.query("method == 'signs' and metric == 'loss'")
    losses = metrics.groupby("round")["value"].mean()
    assert losses.iloc[-1] < losses.iloc[0]


def test_focus_equals_a_plain_loop():
    module = trainer_of().network.module
    model = vector(module)
    total, last = torch.zeros_like(model), torch.zeros(len(PARTITION.train), len(model))
    for online in ONLINE:
        for client in online.nonzero()[0]:
            own, local, before = PARTITION.train[client], model.clone(), last[client].clone()
            for _ in range(3):
                vector_to_parameters(local, module.parameters())
                module.zero_grad()
                cross_entropy(module(inputs(DATA.x_train[own])), torch.from_numpy(DATA.y_train[own])).backward()
                last[client] = torch.cat([each.grad.flatten() for each in module.parameters()])
                local = local - RATE * (last[client] - before)  # the tracker's sum telescopes
            total += last[client] - before
        model = model - 0.05 * total
    focus = executed(FOCUS)["focus"]
    play({"local_training": focus, **vars(focus)}, kept := Kept(), server_learning_rate=0.05, **WHOLE)
    torch.testing.assert_close(kept.models, [model])


@pytest.mark.slow
def test_compare_judges_and_returns_personal_models():
    rule = example("ditto")

    def ditto(module, client):
        return rule["local_training"](module, client, pull=0.1)

    ditto.personal_model = rule["personal_model"]
    setting = {"rounds": 2, "clients": 4, "partition": {"kind": "dirichlet", "alpha": 0.1, "test_images": 10}}
    arguments = {"study": "fedswe", "methods": ["fedavg_active"], "seeds": 2, "cores": 1, **setting}
    with pytest.raises(ConfigError, match=r"evaluated: '\w+' \(expected: personal"):
        outagefl.compare(ditto, **arguments)
    trial = outagefl.compare(ditto, **arguments, evaluated="personal", keep=["model", "predictions"])
    assert len(trial.models["ditto", 100]) == 4
    predictions = trial.predictions["ditto", 100]
    [recorded] = trial.metrics.query("method == 'ditto' and seed == 100 and metric == 'accuracy'")["value"]
    assert recorded == pytest.approx((predictions["output"].argmax(axis=1) == predictions["target"]).mean())


SHORT = {"sfg": {"rounds": 2}, "dflaa": {"horizon": 2}}


@pytest.mark.parametrize("study", SHORT)
def test_compare_takes_local_training_under_gossip(study):
    def own(module, client):
        return torch.zeros_like(client.model)

    metrics = outagefl.compare(own, study=study, seeds=1, cores=1, evaluation={"every": 1}, **SHORT[study]).metrics
    first, second = metrics.query("method == 'own' and metric == 'loss'").groupby("round")["value"].mean()
    assert first == pytest.approx(second)


@pytest.mark.slow
def test_the_examples_of_the_guide_to_gossip_learn_and_save_traffic():
    page = (REPOSITORY / "docs/how_to/own_gossip.md").read_text(encoding="utf-8")
    names = executed("".join(re.findall(r"```python\n(.*?)```", page, re.DOTALL)))
    losses = names["trial"].metrics.query("method == 'median' and metric == 'loss'").groupby("round")["value"].mean()
    assert losses.iloc[-1] < losses.iloc[0]
    trial = outagefl.compare(names["median"], methods=["dfedavg"], seeds=1, rounds=4, evaluation={"costs": True})
    sent = trial.metrics.query("metric == 'bytes_sent'").groupby("method")["value"].max()
    assert 0.45 < sent["median"] / sent["dfedavg"] < 0.5
