"""The plain back end on a GPU. Runs after on_gpu.py and in its process, since these tests start CUDA."""

import logging
from collections.abc import Iterator
from contextlib import contextmanager
from copy import deepcopy
from types import SimpleNamespace
from typing import Any

import numpy as np
import pytest
import torch
from torch import Tensor, nn

from outagefl.simulation.training import local_trainer
from outagefl.simulation.training.local_trainer import LocalTrainer, images_at_once
from outagefl.simulation.training.precision import in_effect
from outagefl.simulation.training.proximal import Proximal
from tests.gpu.on_gpu import _computes  # noqa: F401 (a fixture)
from tests.support.networks import CLASSES, CPU, PARTITION, samples, trained_row

GPU = torch.device("cuda")


def trainer_on(device: torch.device, module: nn.Module, kind: str = "images", **options: Any) -> LocalTrainer:
    options = {"steps": 2, "batch_size": 4, "learning_rate": 0.01, **options}
    return LocalTrainer(deepcopy(module), samples(kind), PARTITION, 0, device, backend="autograd", **options)


def odd_network() -> nn.Module:
    """In a row, none of BatchNorm's tensors would begin at a multiple of 16 bytes."""
    torch.manual_seed(0)
    convolution = nn.Conv2d(2, 3, 3, bias=False)
    return nn.Sequential(convolution, nn.BatchNorm2d(3), nn.ReLU(), nn.Flatten(), nn.Linear(108, CLASSES))


@pytest.mark.parametrize("options", [{"optimiser": "adam"}, {"momentum": 0.9, "nesterov": True, "clip_norm": 0.5}])
def test_a_network_has_tensors_of_its_own_and_trains_as_on_a_cpu(options: dict[str, Any]) -> None:
    results = []
    for device in (CPU, GPU):
        trainer = trainer_on(device, odd_network(), weight_decay=0.1, **options)
        row, states = trainer.network.state.clone(), trainer.optimiser_states(1)
        for done, term in enumerate([None, Proximal(0.5, trainer.network.trained)]):
            trainer.train([row], np.array([1]), done + 1, np.array([done]), list(states), [term])
        results.append(torch.cat([row, states.flatten()]).cpu())
    torch.testing.assert_close(*results, rtol=1e-3, atol=1e-4)
    module = trainer.network.module
    tensors = [*module.parameters(), *module.buffers(), *(each.grad for each in module.parameters())]
    assert all(each.is_cuda and each.data_ptr() % 256 == 0 for each in tensors)


@pytest.mark.parametrize("augmentation", ["none", "image"])
@pytest.mark.parametrize(("backend", "is_default"), [("autograd", True), ("auto", False)])
def test_only_the_fast_path_uses_channels_last(backend: str, is_default: bool, augmentation: str) -> None:
    options = {"steps": 2, "batch_size": 4, "learning_rate": 0.01, "augmentation": augmentation}
    trainer = LocalTrainer(odd_network(), samples("images"), PARTITION, 0, GPU, backend=backend, **options)
    layouts = []
    for layer in (trainer.network.module.get_submodule(name) for name in "01"):
        layer.register_forward_pre_hook(lambda _, inputs: layouts.append(inputs[0].is_contiguous()))
    trainer.measure(trained_row(trainer), trainer.data.x_test, trainer.data.y_test)
    assert layouts == [is_default] * 6


@contextmanager
def room_for(megabytes: int) -> Iterator[None]:
    """Let PyTorch's allocator take only so much more of the GPU's memory."""
    torch.cuda.empty_cache()
    allowed = torch.cuda.memory_reserved() + (megabytes << 20)
    torch.cuda.set_per_process_memory_fraction(allowed / torch.cuda.mem_get_info()[1])
    try:
        yield
    finally:
        torch.cuda.set_per_process_memory_fraction(1.0)


def wide_network() -> nn.Module:
    """The output of its widest layer takes 2 MiB for each image."""
    torch.manual_seed(0)
    widen = nn.Upsample(size=512)
    return nn.Sequential(widen, nn.AvgPool2d(256), nn.Flatten(), nn.Linear(8, CLASSES))


def test_wide_networks_are_evaluated_on_fewer_images_at_once() -> None:
    images = torch.zeros(1, 2, 8, 8, device=GPU)
    assert images_at_once(wide_network().to(GPU), images) == local_trainer.NUMBERS_ON_GPU // (2 * 512 * 512)
    assert images_at_once(odd_network().to(GPU), images) == local_trainer.MOST_IMAGES


@pytest.mark.parametrize("method", ["measure", "measure_samples"])
def test_an_evaluation_that_does_not_fit_halves_its_images(method: str, caplog: pytest.LogCaptureFixture) -> None:
    def measured(trainer: LocalTrainer) -> Tensor:
        data = trainer.data
        return torch.as_tensor(getattr(trainer, method)(trainer.network.state, data.x_test, data.y_test)).cpu()

    on_cpu, on_gpu = (trainer_on(device, wide_network()) for device in (CPU, GPU))
    with room_for(40), caplog.at_level(logging.INFO):
        found = measured(on_gpu)
    assert "not enough memory to evaluate 48 samples at once; continuing with 24" in caplog.text
    torch.testing.assert_close(found, measured(on_cpu), rtol=1e-4, atol=1e-5)


def test_an_evaluation_fails_if_a_single_image_does_not_fit() -> None:
    trainer = trainer_on(GPU, wide_network())
    trainer.network.module[0].size, trainer.network.module[1].kernel_size = 8192, 4096  # 512 MiB for each image
    with room_for(40), pytest.raises(torch.OutOfMemoryError):
        trainer.measure(trainer.network.state, trainer.data.x_test, trainer.data.y_test)


class Recurrent(nn.Module):
    """Gives its recurrent layer the output of another one, both as a sequence and as the first hidden state."""

    def __init__(self) -> None:
        super().__init__()
        self.embed, self.recurrent = nn.Linear(4, CLASSES), nn.RNN(CLASSES, CLASSES, batch_first=True)

    def forward(self, x: Tensor) -> Tensor:
        steps = self.embed(x)
        return self.recurrent(steps, hx=steps[None, :, 0].contiguous())[0][:, -1]


def test_recurrent_layers_stay_in_float32_under_bf16(monkeypatch: pytest.MonkeyPatch) -> None:
    """Autocast would give them float16 with cuDNN, and bfloat16 without."""
    monkeypatch.setattr(torch.backends.cudnn, "enabled", False)
    trainer = trainer_on(GPU, Recurrent(), "series", precision="bf16")
    module, types = trainer.network.module, []
    module.embed.register_forward_hook(lambda _, __, output: types.append(output.dtype))
    module.recurrent.register_forward_hook(lambda _, __, output: types.append(output[0].dtype))
    trained_row(trainer)
    assert types == [torch.bfloat16, torch.float32] * 2
    assert "forward" not in vars(module.recurrent)


@pytest.mark.parametrize(("major", "expected"), [(7, ["float32"] * 3), (8, ["float32", "tf32", "bf16"])])
def test_the_precision_in_effect_is_one_that_the_gpu_has(
    major: int, expected: list[str], monkeypatch: pytest.MonkeyPatch
) -> None:
    monkeypatch.setattr(torch.cuda, "get_device_properties", lambda _: SimpleNamespace(major=major))
    assert [in_effect(asked, GPU, "autograd") for asked in ("float32", "tf32", "bf16")] == expected
