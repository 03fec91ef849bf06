"""Training clients as one stack gives what training them one after the other does, up to rounding."""

from __future__ import annotations

from typing import Any

import numpy as np
import pytest
import torch
from torch import Tensor

from outagefl.data.image_data import PreparedData
from outagefl.errors import TrainingError
from outagefl.simulation.scenario.partitions import Partition
from outagefl.simulation.training import stacked_network
from outagefl.simulation.training.backends import stacked as backend
from outagefl.simulation.training.initialisation import initial_model
from outagefl.simulation.training.local_trainer import LocalTrainer
from outagefl.simulation.training.stacked import StackedTrainer, trainer_class
from outagefl.simulation.training.stacked_network import StackedNetwork

SIZES = (20, 40, 17, 40, 20, 3)  # training images of each client
CLIENTS = len(SIZES)
MLP = {"kind": "mlp", "hidden": [8, 6], "dropout": 0.3}
CNN = {"kind": "cnn", "channels": [3], "hidden": [6], "dropout": 0.3}  # drops twice
RESIDUAL = {"kind": "residual_cnn", "channels": [4, 4], "hidden": [6]}
CPU, CUDA = torch.device("cpu"), torch.device("cuda")


@pytest.fixture(scope="module")
def data() -> PreparedData:
    rng = np.random.default_rng(0)
    x, y = rng.integers(0, 256, (sum(SIZES), 8, 8, 2), dtype=np.uint8), rng.integers(0, 3, sum(SIZES))
    return PreparedData(x, y, x, y, ("a", "b", "c"), (0.5, 0.4), (0.3, 0.2), "")


def make(kind: type[LocalTrainer], data: PreparedData, model: dict[str, Any], **options: Any) -> Any:
    parts = tuple(np.split(np.arange(sum(SIZES)), np.cumsum(SIZES)[:-1]))
    settings = {"steps": 3, "batch_size": 8, "learning_rate": 0.01, "order": "whole_epochs"} | options
    module = initial_model(model, data.x_train.shape[1:], 3, 0)
    return kind(module, data, Partition(parts, parts), 0, CPU, **settings)


def play(work: LocalTrainer, calls: list[list[int]]) -> tuple[Tensor, Tensor]:
    """The models and optimiser states after these clients have trained, call by call."""
    rows, states = work.network.state.repeat(CLIENTS, 1), work.optimiser_states(CLIENTS)
    done = np.zeros(CLIENTS, dtype=int)
    for clients in calls:
        chosen = np.array(clients, dtype=int)
        work.train([rows[i] for i in clients], chosen, done[chosen] + 1, done[chosen], [states[i] for i in clients])
        done[chosen] += 1
    return rows, states


@pytest.mark.parametrize("model", [MLP, CNN], ids=lambda model: model["kind"])
@pytest.mark.parametrize(
    "options",
    [
        {"optimiser": "adam", "learning_rate": 0.001},
        {"momentum": 0.9, "nesterov": True, "weight_decay": 0.01, "clip_norm": 0.2, "schedule": "inverse_sqrt"},
        {"unit": "epochs", "steps": 1, "augmentation": "image"},
    ],
    ids=["adam", "clipped", "epochs"],
)
def test_a_stack_learns_what_its_clients_learn_alone(
    data: PreparedData, model: dict[str, Any], options: dict[str, Any]
) -> None:
    """Batches of several sizes, clients in different rounds, dropout."""
    calls = [[0, 1, 2, 3, 4, 5], [1, 4], [3, 5, 1, 0]]
    rows, states = play(make(StackedTrainer, data, model, **options), calls)
    expected, expected_states = play(make(LocalTrainer, data, model, **options), calls)
    torch.testing.assert_close(rows, expected, rtol=1e-4, atol=1e-5)
    torch.testing.assert_close(states, expected_states, rtol=1e-3, atol=1e-5)
    assert len(rows.unique(dim=0)) == CLIENTS


@pytest.mark.parametrize("model", [MLP, CNN], ids=lambda model: model["kind"])
def test_a_stack_is_measured_as_its_models_are_alone(
    data: PreparedData, model: dict[str, Any], monkeypatch: pytest.MonkeyPatch
) -> None:
    """On images of all, of some, and of each client's own, of which there are unequally many; more than one batch."""
    monkeypatch.setattr(backend, "MEASURED", 6 * 16)
    work, single = make(StackedTrainer, data, model), make(LocalTrainer, data, model)
    rows, _ = play(work, [[0, 1, 2, 3, 4, 5]])
    some = np.arange(3, 90)
    for chosen in (None, some):
        found = work.measure_many(list(rows), data.x_test, data.y_test, chosen)
        expected = single.measure_many(list(rows), data.x_test, data.y_test, chosen)
        torch.testing.assert_close(found, expected, rtol=1e-5, atol=1e-6)
    clients = np.array([5, 0, 2])
    np.testing.assert_allclose(work.evaluate(rows, clients, 1), single.evaluate(rows, clients, 1), rtol=1e-5)
    assert work.evaluate(rows, clients[:0], 1).shape == (2, 0)


@pytest.mark.parametrize("asked", [5, 2, 1])
def test_a_stack_that_does_not_fit_into_memory_is_halved(
    data: PreparedData, asked: int, monkeypatch: pytest.MonkeyPatch
) -> None:
    """A GPU with memory for ``asked`` models at once; what it had begun leaves no trace."""
    tried: list[int] = []
    step = StackedNetwork.gradients

    def short_of_memory(self: StackedNetwork, parameters: Tensor, *others: Any) -> Tensor:
        found = step(self, parameters, *others)
        tried.append(len(parameters))
        if len(parameters) > asked:
            raise torch.OutOfMemoryError("CUDA out of memory")
        return found

    alike = {"batch_size": 3, "steps": 1, "order": "fresh"}
    expected, _ = play(make(LocalTrainer, data, CNN, **alike), [[0, 1, 2, 3, 4, 5], [0, 1]])
    monkeypatch.setattr(StackedNetwork, "gradients", short_of_memory)
    rows, _ = play(make(StackedTrainer, data, CNN, **alike), [[0, 1, 2, 3, 4, 5], [0, 1]])
    torch.testing.assert_close(rows, expected, rtol=1e-4, atol=1e-5)
    assert tried == {5: [6, 3, 3, 2], 2: [6, 3, 2, 2, 2, 2], 1: [6, 3, 2, 1, 1, 1, 1, 1, 1, 1, 1]}[asked]


def evaluated_within(
    work: LocalTrainer, most_models: int, most_images: int, monkeypatch: pytest.MonkeyPatch
) -> list[tuple[int, int]]:
    """Measure six models on eight images with limited memory; returns the models and images of each attempt."""
    tried: list[tuple[int, int]] = []
    measure = StackedNetwork.measure

    def short_of_memory(self: StackedNetwork, rows: Tensor, x: Tensor, y: Tensor) -> tuple[Tensor, Tensor]:
        tried.append((len(rows), len(y)))
        if len(rows) > most_models or len(rows) * len(y) > most_images:
            if len(tried) % 2:
                raise RuntimeError("GET was unable to find an engine to execute this computation")  # from cuDNN
            raise torch.OutOfMemoryError("CUDA out of memory")
        return measure(self, rows, x, y)

    rows, _ = play(work, [[0, 1, 2, 3, 4, 5]])
    arguments = list(rows), work.data.x_test, work.data.y_test, np.arange(8)
    expected = work.measure_many(*arguments)
    monkeypatch.setattr(StackedNetwork, "measure", short_of_memory)
    torch.testing.assert_close(work.measure_many(*arguments), expected, rtol=1e-5, atol=1e-6)
    return tried


def test_wide_networks_are_evaluated_on_fewer_images_at_once(
    data: PreparedData, monkeypatch: pytest.MonkeyPatch
) -> None:
    """The windows of the convolution are the widest: 8 × 8 of them, each of 3 × 3 pixels with 2 channels."""
    monkeypatch.setattr(backend, "MEASURED_NUMBERS", 30 * (8 * 8 * 3 * 3 * 2))
    assert evaluated_within(make(StackedTrainer, data, CNN), 6, 48, monkeypatch) == [(6, 5), (6, 3)]


@pytest.mark.parametrize(
    ("model", "most_models", "most_images", "expected"),
    [
        (CNN, 6, 24, [(6, 8), (6, 4), (6, 4)]),
        (CNN, 6, 3, [(6, 8), (6, 4), (6, 2), (6, 1), (3, 2), *[(3, 1)] * 16]),
        ({"kind": "mlp", "hidden": [64]}, 3, 48, [(6, 8), (3, 8), (3, 8)]),
    ],
    ids=["images", "images and then models", "models that are larger than their images"],
)
def test_an_evaluation_that_does_not_fit_halves_what_takes_the_memory(
    data: PreparedData,
    model: dict[str, Any],
    most_models: int,
    most_images: int,
    expected: list[tuple[int, int]],
    monkeypatch: pytest.MonkeyPatch,
) -> None:
    assert evaluated_within(make(StackedTrainer, data, model), most_models, most_images, monkeypatch) == expected


def test_an_evaluation_fails_if_one_image_does_not_fit(data: PreparedData, monkeypatch: pytest.MonkeyPatch) -> None:
    with pytest.raises(torch.OutOfMemoryError):
        evaluated_within(make(StackedTrainer, data, CNN), 6, 0, monkeypatch)


def test_a_model_too_large_for_the_memory_is_an_error(data: PreparedData, monkeypatch: pytest.MonkeyPatch) -> None:
    def without_memory(*_: Any) -> None:
        raise torch.OutOfMemoryError("CUDA out of memory")

    monkeypatch.setattr(StackedNetwork, "gradients", without_memory)
    with pytest.raises(torch.OutOfMemoryError):
        play(make(StackedTrainer, data, MLP), [[0, 1]])


def test_an_optimiser_takes_models_at_the_same_step_as_one_tensor(
    data: PreparedData, monkeypatch: pytest.MonkeyPatch
) -> None:
    work = make(StackedTrainer, data, MLP, optimiser="adam", steps=1, order="fresh", batch_size=3)
    taken: list[tuple[list[int], list[int]]] = []
    step = type(work._optimiser).step

    def watched(self: Any, parameters: Any, gradients: Any, states: Any, rate: float, done: list[int]) -> None:
        taken.append(([len(each) for each in parameters], done))
        step(self, parameters, gradients, states, rate, done)

    monkeypatch.setattr(type(work._optimiser), "step", watched)
    play(work, [[0, 1, 2], [0, 1, 2, 3, 4, 5]])
    assert taken == [([3], [0]), ([3, 3], [0, 1])]


@pytest.mark.parametrize(
    ("shape", "kernel", "stride", "padding", "bias"),
    [
        ((2, 3, 8, 7), 3, (1, 1), (1, 1), True),
        ((1, 2, 9, 9), 3, (2, 2), (1, 0), False),
        ((3, 4, 5, 5), 1, (2, 1), (0, 0), True),
    ],
)
def test_an_unfolded_convolution_is_torchs_and_so_are_its_gradients(
    shape: Any, kernel: int, stride: Any, padding: Any, bias: bool
) -> None:
    draw = torch.Generator().manual_seed(0)
    images, kernels, offset = (
        torch.randn(size, generator=draw, dtype=torch.float64, requires_grad=True)
        for size in (shape, (5, shape[1], kernel, kernel), (5,))
    )
    given = [images, kernels, *([offset] if bias else [])]
    results = []
    for convolution in (stacked_network.unfolded, torch.nn.functional.conv2d):
        found = convolution(images, kernels, offset if bias else None, stride, padding)
        results.append((found, *torch.autograd.grad(found.square().sum(), given)))
    torch.testing.assert_close(results[0], results[1])


def test_convolutions_that_cannot_be_unfolded_are_refused() -> None:
    with stacked_network.Unfolding(), pytest.raises(ValueError, match="2 groups cannot be unfolded"):
        torch.nn.Conv2d(2, 2, 3, groups=2)(torch.zeros(1, 2, 5, 5))


def test_all_clients_train_together_while_they_have_batches(
    data: PreparedData, monkeypatch: pytest.MonkeyPatch
) -> None:
    """Two epochs of batches of 8, the last ones shorter."""
    seen: list[list[float]] = []
    once = StackedNetwork.gradients

    def watched(self: StackedNetwork, rows: Tensor, x: Tensor, y: Tensor, shares: Tensor, *others: Any) -> Tensor:
        seen.append((shares > 0).sum(dim=1).tolist())
        torch.testing.assert_close(shares.sum(dim=1), torch.ones(len(rows)))
        return once(self, rows, x, y, shares, *others)

    monkeypatch.setattr(StackedNetwork, "gradients", watched)
    play(make(StackedTrainer, data, MLP, unit="epochs", steps=2), [[0, 3, 5]])
    assert seen == [[8, 8, 3], [8, 8, 3], [8, 4], [8, 8], [8, 8], [8, 4], [8], [8], [8], [8]]


def test_a_gpu_stacks_small_networks_and_a_cpu_none() -> None:
    small, large = (initial_model(model, (8, 8, 1), 3, 0) for model in (CNN, RESIDUAL))
    assert [trainer_class(CUDA, small), trainer_class(CUDA, large)] == [StackedTrainer, LocalTrainer]
    assert trainer_class(CPU, small) is LocalTrainer


def test_the_global_generator_and_dropout_are_left_as_they_were(data: PreparedData) -> None:
    work = make(StackedTrainer, data, MLP)
    before = torch.get_rng_state()
    play(work, [[0, 1, 4]])
    assert torch.equal(torch.get_rng_state(), before)
    row = work.network.state.clone()
    play(work, [[2]])
    assert torch.equal(work.measure(row, data.x_test, data.y_test), work.measure(row, data.x_test, data.y_test))
    assert all(layer.training for layer in work.network.module.train().modules())


def test_diverging_training_names_the_client(data: PreparedData) -> None:
    work = make(StackedTrainer, data, CNN, learning_rate=1e30)
    with pytest.raises(TrainingError, match=r"client 3: .*training in round 1 "):
        play(work, [[3]])


def test_nobody_is_no_work(data: PreparedData) -> None:
    play(make(StackedTrainer, data, MLP), [[]])
