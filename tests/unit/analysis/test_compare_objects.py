"""``outagefl.compare`` with networks and data that are Python objects."""

from copy import deepcopy

import numpy as np
import pandas as pd
import pytest
import torch
from torch import nn
from torch.utils.data import TensorDataset

import outagefl
from outagefl.data.samples.torch_dataset import from_torch
from outagefl.errors import ConfigError, DataError
from outagefl.interactive.objects import GivenObjects
from outagefl.simulation.training.initialisation import initial_model

Y = torch.arange(600) % 3
X = torch.eye(3)[Y] + 0.05 * torch.randn(600, 3, generator=torch.Generator().manual_seed(0))
SMALL = {
    "sfg": {"rounds": 2, "clients": 5, "methods": ["dfedavg"]},
    "fedswe": {"rounds": 2, "clients": 5, "methods": ["fedavg_active"], "protocol": "paper"},  # which augments
    "dflaa": {"horizon": 2, "clients": 5, "methods": ["dflaa"]},
}


def compare(study, **arguments):
    return outagefl.compare(study=study, seeds=1, **SMALL[study] | arguments)


def perfect():
    network = nn.Linear(3, 3)
    network.load_state_dict({"weight": torch.eye(3), "bias": torch.zeros(3)})
    return network


def accuracies(result):
    return result.metrics.query("metric == 'accuracy' and client == -1")["value"]


def built(model, seed=0):
    given = GivenObjects.of(model, None, None)
    with given.registered():
        return initial_model(given.fields["model"], (3,), 3, seed)


@pytest.mark.slow
@pytest.mark.parametrize("study", SMALL)
def test_every_study_trains_a_copy_of_a_module_on_a_dataset(study):
    network = perfect()
    result = compare(study, model=network, dataset=TensorDataset(X, Y), training={"learning_rate": 1e-4})
    assert accuracies(result).min() == 1
    assert torch.equal(network.weight, torch.eye(3))
    assert network.weight.grad is None


@pytest.mark.slow
@pytest.mark.parametrize("study", SMALL)
@pytest.mark.parametrize(
    "x", [X, torch.stack([Y, Y + 1], 1), (X[:, None] > 0.5).to(torch.uint8)], ids=["floats", "tokens", "images"]
)
def test_every_study_has_a_network_for_each_kind_of_sample(study, x):
    assert len(accuracies(compare(study, dataset=(x, Y))))


@pytest.mark.slow
@pytest.mark.parametrize("study", SMALL)
def test_a_build_function_is_tuned_on_the_given_data(study):
    calls = set()

    def build(sample_shape, classes):
        calls.add((sample_shape, classes))
        return nn.Linear(*sample_shape, classes)

    tune = {"space": {"training.learning_rate": [0.01, 0.1]}}
    result = compare(study, model=build, dataset=(X.numpy(), Y.numpy()), tune=tune)
    assert set(result.metrics["hyperparameters"]) == {"untuned", "tuned"}
    assert calls == {((3,), 3)}


@pytest.mark.slow
def test_users_can_be_the_clients():
    users = torch.arange(600) % 5
    result = compare("sfg", dataset=TensorDataset(X, Y, users), partition={"kind": "by_writer", "min_images": 1})
    assert len(accuracies(result))


def test_a_model_given_by_name_wins_over_the_task_of_the_study():
    with pytest.raises(ConfigError, match="unknown model 'absent'"):
        compare("fedswe", model="absent")


def test_a_module_keeps_even_its_default_weights_for_every_seed():
    network = nn.Sequential(nn.Linear(3, 4), nn.ReLU(), nn.Linear(4, 3))
    for seed in (0, 1):
        torch.testing.assert_close(built(network, seed).state_dict(), network.state_dict(), rtol=0, atol=0)


def test_a_body_that_a_build_function_reuses_is_copied():
    body = nn.Linear(3, 4)
    before = deepcopy(body)
    network = built(lambda _, classes: nn.Sequential(body, nn.Linear(4, classes)))
    assert torch.equal(network[0].weight, before.weight)
    nn.init.zeros_(network[0].weight)
    assert torch.equal(body.weight, before.weight)


@pytest.mark.parametrize(
    ("dataset", "test_samples"),
    [
        ((TensorDataset(X, Y), TensorDataset(X[:7], Y[:7])), 7),
        (((X, Y), (X[:7], Y[:7])), 7),
        ((X.numpy(), Y.tolist()), 120),
        ((pd.DataFrame(X.numpy()).round().astype(int), pd.Series(Y.numpy(), index=range(5, 605)).astype(str)), 120),
        (from_torch(TensorDataset(X, Y), test_share=0.5), 300),
    ],
)
def test_each_form_of_data_is_accepted(dataset, test_samples):
    x, _ = GivenObjects.of(None, dataset, None).functions["dataset"](None).test
    assert (x.shape, x.dtype) == ((test_samples, 3), np.float32)


@pytest.mark.parametrize(
    ("arguments", "error", "message"),
    [
        ({"model": 3}, ConfigError, "model: .* int .*nn.Module"),
        ({"model": lambda: None}, ConfigError, r"model: <lambda>.*build\(sample_shape, classes\)"),
        ({"dataset": X}, ConfigError, "dataset: .* Tensor .*Dataset"),
        ({"dataset": torch.utils.data.DataLoader(TensorDataset(X, Y))}, ConfigError, "dataset: .* DataLoader"),
        ({"dataset": (X, None)}, ConfigError, r"dataset: \(Tensor, NoneType\)"),
        ({"dataset": (X, Y[:5])}, DataError, "600 and 5 rows"),
        ({"dataset": (pd.DataFrame({"name": ["a"]}), [0])}, DataError, "column 'name'"),
    ],
)
def test_a_wrong_object_is_refused_before_training(arguments, error, message):
    with pytest.raises(error, match=message):
        compare("sfg", **arguments)


def test_a_build_function_that_returns_no_module_is_refused():
    with pytest.raises(ConfigError, match="returned NoneType"):
        built(lambda _shape, _classes: None)
