"""Float32, TF32 and bfloat16: what each of them touches and what it leaves alone."""

from __future__ import annotations

from collections.abc import Iterator
from typing import Any

import numpy as np
import pytest
import torch
from torch import Tensor

from outagefl.data.image_data import PreparedData
from outagefl.errors import ConfigError
from outagefl.simulation.scenario.partitions import Partition
from outagefl.simulation.training.initialisation import initial_model
from outagefl.simulation.training.local_trainer import LocalTrainer
from outagefl.simulation.training.precision import forward, in_effect, products, set_tf32
from outagefl.simulation.training.stacked import StackedTrainer
from outagefl.simulation.training.stacked_network import Unfolding
from outagefl.study.validation.checks import check

CPU, CLIENTS = torch.device("cpu"), 3
CNN = {"kind": "cnn", "channels": [4], "hidden": [8], "dropout": 0.2}
RESIDUAL = {"kind": "residual_cnn", "channels": [4, 4], "hidden": [8]}
MLP = {"kind": "mlp", "hidden": [16], "dropout": 0.2}


@pytest.fixture(autouse=True)
def _switches(monkeypatch: pytest.MonkeyPatch) -> Iterator[None]:
    """Torch's own switches, put back afterwards, on a CPU that has instructions for bfloat16."""
    torch.set_num_threads(1)
    monkeypatch.setattr(torch.cpu, "get_capabilities", lambda: {"avx512_bf16": True})
    before = torch.backends.cuda.matmul.allow_tf32, torch.backends.cudnn.allow_tf32
    yield
    torch.backends.cuda.matmul.allow_tf32, torch.backends.cudnn.allow_tf32 = before


def switches() -> tuple[bool, bool]:
    return torch.backends.cuda.matmul.allow_tf32, torch.backends.cudnn.allow_tf32


def trainer(kind: type[LocalTrainer], model: dict[str, Any], **options: Any) -> LocalTrainer:
    rng = np.random.default_rng(0)
    x, y = rng.integers(0, 256, (90, 8, 8, 2), dtype=np.uint8), rng.integers(0, 3, 90)
    data = PreparedData(x, y, x, y, ("a", "b", "c"), (0.5, 0.4), (0.3, 0.2), "")
    parts = tuple(np.arange(90).reshape(CLIENTS, -1))
    settings = {"steps": 3, "batch_size": 8, "learning_rate": 0.05} | options
    return kind(initial_model(model, (8, 8, 2), 3, 0), data, Partition(parts, parts), 0, CPU, **settings)


def trained(kind: type[LocalTrainer], model: dict[str, Any], **options: Any) -> Tensor:
    work = trainer(kind, model, **options)
    rows, clients = work.network.state.repeat(CLIENTS, 1), np.arange(CLIENTS)
    for done in range(2):
        work.train(list(rows), clients, done + 1, np.full(CLIENTS, done))
    return rows


@pytest.mark.parametrize(
    ("kind", "model"),
    [(StackedTrainer, CNN), (StackedTrainer, MLP), *((LocalTrainer, each) for each in (CNN, MLP, RESIDUAL))],
)
def test_bfloat16_learns_about_the_same_with_float32_models(kind: type[LocalTrainer], model: dict[str, Any]) -> None:
    """Two rounds in which rows change in place: weights converted once and for all would be left where they were."""
    start = trainer(kind, model).network.state.clone()
    full, rough = (trained(kind, model, precision=precision) - start for precision in ("float32", "bf16"))
    assert rough.dtype == torch.float32
    is_compiled = kind is LocalTrainer and model is not RESIDUAL
    assert torch.equal(rough, full) == is_compiled
    assert (rough - full).norm() < 0.2 * full.norm()


@pytest.mark.parametrize("model", [CNN, MLP], ids=lambda model: model["kind"])
def test_a_request_for_bfloat16_does_not_cost_a_cpu_its_compiled_kernels(model):
    assert trainer(LocalTrainer, model, precision="bf16").backend.name == "compiled"


@pytest.mark.parametrize("model", [CNN, MLP], ids=lambda model: model["kind"])
def test_plain_pytorch_trains_in_bfloat16_on_request(model):
    full, rough = (trained(LocalTrainer, model, precision=each, backend="autograd") for each in ("float32", "bf16"))
    assert not torch.equal(rough, full)


@pytest.mark.parametrize("model", [CNN, RESIDUAL], ids=lambda model: model["kind"])
def test_a_cpu_without_instructions_for_bfloat16_stays_with_float32(
    model: dict[str, Any], monkeypatch: pytest.MonkeyPatch
) -> None:
    monkeypatch.setattr(torch.cpu, "get_capabilities", dict)
    assert torch.equal(*(trained(LocalTrainer, model, precision=precision) for precision in ("float32", "bf16")))


@pytest.mark.parametrize("model", [CNN, MLP], ids=lambda model: model["kind"])
def test_bfloat16_stacked_is_bfloat16_one_by_one(model: dict[str, Any]) -> None:
    """As far as its 8 bits go: the order of sums differs. Played on the CPU as on a GPU."""
    start = trainer(LocalTrainer, model).network.state.clone()
    alone = trained(LocalTrainer, model, precision="bf16", backend="autograd") - start
    together = trained(StackedTrainer, model, precision="bf16") - start
    assert (alone - together).norm() < 0.2 * alone.norm()


@pytest.mark.parametrize("numbers", [torch.bfloat16, torch.float32])
def test_convolutions_of_a_stack_have_the_precision(numbers: torch.dtype) -> None:
    images, kernels = torch.randn(2, 3, 1, 5, 5), torch.randn(2, 4, 1, 3, 3)
    with forward(numbers, CPU), Unfolding(numbers):
        assert torch.func.vmap(torch.conv2d)(images, kernels).dtype == numbers


def test_models_are_not_measured_in_bfloat16() -> None:
    full, rough = trainer(LocalTrainer, CNN), trainer(LocalTrainer, CNN, precision="bf16", backend="autograd")
    row, data = full.network.state.clone(), full.data
    found, expected = (each.measure(row, data.x_test, data.y_test) for each in (rough, full))
    torch.testing.assert_close(found, expected, rtol=1e-6, atol=0)  # two back ends, both in float32


@pytest.mark.parametrize(
    ("asked", "backend", "has_instructions", "expected"),
    [
        ("bf16", "autograd", True, "bf16"),
        ("bf16", "autograd", False, "float32"),
        ("bf16", "compiled", True, "float32"),
        ("tf32", "autograd", True, "float32"),
    ],
)
def test_the_precision_in_effect_on_a_cpu(asked, backend, has_instructions, expected, monkeypatch) -> None:
    monkeypatch.setattr(torch.cpu, "get_capabilities", lambda: {"avx512_bf16": has_instructions})
    assert in_effect(asked, CPU, backend) == expected


@pytest.mark.parametrize(("kind", "model"), [(LocalTrainer, RESIDUAL), (StackedTrainer, CNN)])
@pytest.mark.parametrize("precision", ["float32", "tf32", "bf16"])
@pytest.mark.parametrize("before", [False, True])
def test_tf32_is_on_in_networks_alone_and_off_in_float32(
    kind: type[LocalTrainer], model: dict[str, Any], precision: str, before: bool
) -> None:
    set_tf32(before)
    work, seen = trainer(kind, model, precision=precision), []
    module = work.chain.layers if kind is StackedTrainer else work.network.module
    module.register_forward_hook(lambda *_: seen.append(switches()))
    work.train([work.network.state.clone()], np.array([0]), 1, np.array([0]))
    assert {*seen} == {(precision != "float32",) * 2}
    seen.clear()
    work.measure(work.network.state.clone(), work.data.x_test, work.data.y_test)
    assert {*seen} == {(precision != "float32",) * 2}
    assert switches() == (before, before)


def test_switches_are_put_back_after_an_error() -> None:
    set_tf32(False)
    with pytest.raises(ZeroDivisionError), products("tf32"):
        _ = 1 / 0
    assert switches() == (False, False)


def test_unknown_precisions_are_refused() -> None:
    with pytest.raises(ConfigError, match=r"precision: unknown value 'fp16'.*\(valid: bf16, float32, tf32"):
        check({"precision": "fp16"}, "Training", "here", partial=True)
