"""What the libraries of a GPU get from our networks: aligned tensors, the right type, and batches that fit."""

import logging
from copy import deepcopy
from typing import Any

import numpy as np
import pytest
import torch
from torch import Tensor, nn
from torch.utils._python_dispatch import TorchDispatchMode

from outagefl.data.image_data import PreparedData, SampleShape
from outagefl.simulation.scenario.partitions import Partition
from outagefl.simulation.training.initialisation import initial_model
from outagefl.simulation.training.local_trainer import LocalTrainer
from outagefl.simulation.training.stacked import trainer_class
from tests.gpu.on_gpu import _computes  # noqa: F401 (a fixture)
from tests.gpu.plain_on_gpu import GPU, room_for, trainer_on
from tests.support.networks import CLASSES, CPU, trained_row

CLIENTS, IMAGES = 3, 48


class Calls(TorchDispatchMode):
    """Notes the type of the first argument of every call of cuDNN within this context."""

    def __init__(self) -> None:
        super().__init__()
        self.types: dict[str, set[torch.dtype]] = {}

    def __torch_dispatch__(self, func: Any, types: Any, args: Any = (), kwargs: Any = None) -> Any:
        if "cudnn" in func.__name__ and isinstance(args[0], Tensor):
            self.types.setdefault(func.overloadpacket.__name__, set()).add(args[0].dtype)
        return func(*args, **(kwargs or {}))


def fastest_trainer(device: torch.device, module: nn.Module, side: int, precision: str = "float32") -> LocalTrainer:
    """A trainer as a job makes it, for random colour images of ten classes."""
    x, y = np.random.default_rng(0).integers(0, 256, (IMAGES, side, side, 3), dtype=np.uint8), np.arange(IMAGES) % 10
    data = PreparedData(x, y, x, y, tuple("0123456789"), (0.5,) * 3, (0.3,) * 3, "")
    parts = tuple(np.array_split(np.arange(IMAGES), CLIENTS))
    options = {"steps": 2, "batch_size": 8, "learning_rate": 1e-3, "precision": precision}
    return trainer_class(device, module)(deepcopy(module), data, Partition(parts, parts), 0, device, **options)


def after_a_round(trainer: LocalTrainer) -> tuple[Tensor, Tensor]:
    """The clients' models and their losses."""
    rows = trainer.network.state.repeat(CLIENTS, 1)
    trainer.train(list(rows), np.arange(CLIENTS), 1, np.zeros(CLIENTS, dtype=int))
    return rows.cpu(), trainer.measure_many(list(rows), trainer.data.x_test, trainer.data.y_test)[:, 1].cpu()


class Tutorial(nn.Module):
    def __init__(self) -> None:
        super().__init__()
        self.head, self.convolution = nn.Linear(48, 10), nn.Conv2d(3, 3, 3, padding="same")

    def forward(self, x: Tensor) -> Tensor:
        x = nn.functional.max_pool2d(self.convolution(x).relu(), 2).view(x.size(0), -1)
        return self.head(nn.functional.dropout(x, 0.3, self.training))


def test_a_class_is_stacked_and_trains_as_with_autograd() -> None:
    torch.manual_seed(0)
    module = Tutorial()
    fast = fastest_trainer(GPU, module, 8)
    plain = LocalTrainer(module, fast.data, fast.partition, 0, GPU, backend="autograd", **dict(fast.options))
    assert fast.backend.name == "stacked"
    torch.testing.assert_close(after_a_round(fast), after_a_round(plain), rtol=1e-5, atol=1e-6)


def residual_network() -> nn.Module:
    """As with DFL-AA's, ten classes make the number of its parameters no multiple of four."""
    return initial_model({"kind": "residual_cnn", "channels": [4, 8, 8], "hidden": [8]}, (8, 8, 3), 10, 0)


def odd_layer_before_batch_norm() -> nn.Module:
    torch.manual_seed(0)
    return nn.Sequential(nn.Conv2d(3, 5, 3, bias=False), nn.BatchNorm2d(5), nn.Flatten(), nn.Linear(180, 10))


@pytest.mark.parametrize("network", [residual_network, odd_layer_before_batch_norm])
def test_batch_norm_trains_with_cudnn_wherever_it_lies_in_a_row(network: Any) -> None:
    module = network()
    assert sum(each.numel() for each in module.parameters()) % 4
    trainer = fastest_trainer(GPU, module, 8)
    with Calls() as calls:
        found = after_a_round(trainer)
    assert {"cudnn_batch_norm", "cudnn_batch_norm_backward"} <= calls.types.keys()
    torch.testing.assert_close(found, after_a_round(fastest_trainer(CPU, module, 8)), rtol=1e-3, atol=1e-4)


@pytest.mark.parametrize(("precision", "tolerance"), [("float32", 1e-4), ("tf32", 1e-2), ("bf16", 1e-2)])
def test_a_stack_of_odd_layers_gives_no_view_to_a_call_that_needs_alignment(precision: str, tolerance: float) -> None:
    """Its weights are views of the rows. They reach only batched products and torch's own kernels, which take any."""
    torch.manual_seed(0)
    dense = nn.Linear(108, 7), nn.LayerNorm(7), nn.Linear(7, 10)
    module = nn.Sequential(nn.Conv2d(3, 3, 3), nn.ReLU(), nn.Flatten(), *dense)
    trainer = fastest_trainer(GPU, module, 8, precision)
    with Calls() as calls:
        found = after_a_round(trainer)
    assert (trainer.backend.name, calls.types) == ("stacked", {})
    torch.testing.assert_close(found, after_a_round(fastest_trainer(CPU, module, 8)), rtol=0, atol=tolerance)


def test_a_stack_is_evaluated_on_fewer_images_when_memory_runs_out(caplog: pytest.LogCaptureFixture) -> None:
    """The windows of the second convolution take 0.6 MiB for each image, and 81 MiB for all."""
    torch.manual_seed(0)
    convolutions = nn.Conv2d(3, 16, 1), nn.Conv2d(16, 1, 3, padding=1)
    module = nn.Sequential(*convolutions, nn.Flatten(), nn.Linear(32 * 32, 10))
    on_cpu, on_gpu = (fastest_trainer(device, module, 32) for device in (CPU, GPU))

    def losses(trainer: LocalTrainer, images: int) -> Tensor:
        rows = [trainer.network.state * factor for factor in (1, 2, 3)]
        return trainer.measure_many(rows, trainer.data.x_test, trainer.data.y_test, np.arange(images))[:, 1].cpu()

    losses(on_gpu, 1)  # cuBLAS takes its working memory
    with room_for(60), caplog.at_level(logging.INFO):
        found = losses(on_gpu, IMAGES)
    assert "not enough memory to evaluate 144 samples at once; continuing with 72" in caplog.text
    assert "models at once" not in caplog.text
    torch.testing.assert_close(found, losses(on_cpu, IMAGES), rtol=1e-4, atol=1e-5)


@pytest.mark.parametrize("precision", ["float32", "bf16"])
def test_cudnn_gets_an_lstm_in_float32(precision: str) -> None:
    module = initial_model({"kind": "lstm", "hidden": [5, 3]}, SampleShape((6, 4)), CLASSES, 0)
    trainer = trainer_on(GPU, module, "series", precision=precision)
    start = trainer.network.state.cpu()
    with Calls() as calls:
        found = trained_row(trainer).cpu()
    assert calls.types == {"_cudnn_rnn": {torch.float32}, "_cudnn_rnn_backward": {torch.float32}}
    expected = trained_row(trainer_on(CPU, module, "series"))
    assert (found - expected).norm() < (0.05 if precision == "bf16" else 1e-3) * (expected - start).norm()


def test_autocast_alone_would_give_cudnn_an_lstm_in_float16() -> None:
    """Once this fails, ``precision.recurrent_in_float32`` may no longer be needed."""
    layer = nn.LSTM(4, 5).to(GPU)
    with Calls() as calls, torch.autocast("cuda", torch.bfloat16):
        layer(torch.ones(6, 2, 4, device=GPU))
    assert calls.types == {"_cudnn_rnn": {torch.float16}}
