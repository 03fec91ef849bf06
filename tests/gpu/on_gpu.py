"""What jobs do on a GPU. test_fake_gpu.py runs this file on the fake one, and `make test-gpu` on a real one."""

import json
import logging
import os
from collections.abc import Iterator
from contextlib import suppress
from multiprocessing import get_context
from pathlib import Path
from typing import Any

import numpy as np
import pandas as pd
import pytest
import torch

from outagefl import components
from outagefl.commands.run import CATALOG
from outagefl.data.catalog import sources
from outagefl.data.image_data import PreparedData
from outagefl.errors import ConfigError, TrainingError
from outagefl.execution.cache.keys import PlannedRun
from outagefl.execution.cache.plan import Plan, is_finished, make_input
from outagefl.execution.gpu import devices
from outagefl.execution.training import interrupts
from outagefl.execution.training.checkpoints import RunCheckpoint
from outagefl.execution.training.interrupts import Interrupted
from outagefl.execution.training.train_job import train_missing
from outagefl.simulation.scenario.partitions import Partition
from outagefl.simulation.training.initialisation import initial_model
from outagefl.simulation.training.stacked import trainer_class
from tests.gpu.emulation import IS_FAKE, Emulation
from tests.recorded import RECORDED, RUNS, by_metric
from tests.unit.execution.training.test_train_job import planned

# Every engine, optimiser and kind of network, and a pack of two: mifa and fedau.
NAMES = ["gossip_train_then_mix", "server_mifa", "server_fedau", "events_adam", "events_nesterov"]

only_fake = pytest.mark.skipif(not IS_FAKE, reason="needs the fake GPU")


@pytest.fixture(autouse=True, scope="module")
def _computes() -> Iterator[None]:
    """Torch refuses operations whose results may differ from time to time."""
    torch.use_deterministic_algorithms(True)
    with Emulation():
        yield


def job(device: str, environment: dict[str, str]) -> str:
    """What a job trains on, or its error."""
    os.environ.update(environment)
    try:
        with devices.one_gpu(device) as given:
            return f"{given} {os.environ['CUDA_VISIBLE_DEVICES']}"
    except ConfigError as error:
        return str(error)


def errors_with_view(call: str, shifted: str) -> list[str]:
    """The errors of a call with one argument 8 bytes past a multiple of 16, and of the process's next work."""
    given = {name: torch.ones(10, device="cuda") for name in ("mean", "variance", "weight", "bias")}
    mean, variance, weight, bias = (row[2:] if name == shifted else row[:8] for name, row in given.items())
    x = torch.ones(8, 8, 2, 2, device="cuda").contiguous(memory_format=torch.channels_last)
    matrix = torch.ones(8, 8, device="cuda")

    def calling() -> torch.Tensor:
        if call == "linear":
            return torch.nn.functional.linear(matrix, matrix, bias)
        return torch.nn.functional.batch_norm(x, mean, variance, weight, bias, training=call == "training")

    errors = []
    for work in (calling, lambda: matrix + 1):
        try:
            work().cpu()
        except RuntimeError as error:
            errors.append(str(error).splitlines()[0])
    return errors


@only_fake
@pytest.mark.parametrize(
    ("call", "shifted"),
    [("training", "mean"), ("training", "bias"), ("evaluation", "variance"), ("linear", "bias"), ("training", "")],
)
def test_a_misaligned_view_ends_all_work_of_its_process(call: str, shifted: str) -> None:
    with get_context("fork").Pool(1) as pool:
        errors = pool.apply(errors_with_view, (call, shifted))
    assert errors == (["CUDA error: misaligned address"] * 2 if shifted else [])


@only_fake
@pytest.mark.parametrize(
    ("environment", "fault"),
    [
        ({}, ""),
        ({"FAKE_GPU_BUSY": "3"}, ""),
        ({"FAKE_GPU_DRIVER": "12020"}, "driver .* too old"),
        ({"FAKE_GPU_CHIP": "61"}, "no kernel image"),
    ],
    ids=["several", "busy at first", "old driver", "old chip"],
)
def test_jobs_take_a_gpu_each_if_torch_can_use_it(
    environment: dict[str, str], fault: str, tmp_path: Path, monkeypatch: pytest.MonkeyPatch
) -> None:
    """Two GPUs that only the driver lists. Each job is a process, since CUDA starts once."""
    for place in ("0000:01:00.0", "0000:02:00.0"):
        (tmp_path / place).mkdir()
    monkeypatch.setattr(devices, "DRIVER", tmp_path)
    monkeypatch.setattr(devices, "POLL", 0)
    with get_context("fork").Pool(1, maxtasksperchild=1) as pool:
        first = devices._lock(f" {place}") if not fault else None  # another job has the second
        chosen, error = (pool.apply(job, (device, environment)) for device in ("auto", "cuda"))
    assert chosen == ("cpu 0" if fault else "auto 0")
    assert (
        pd.Series([error])
        .str.contains(f"torch cannot use the GPU 0: .*{fault}.* 580.*cu126" if fault else "^cuda 0$")
        .all()
    )
    del first


def has_room(jobs: int) -> bool:
    """Whether one of so many jobs on a GPU of 100 MB may have 30 of them, with a user's settings for the allocator."""
    os.environ.update(FAKE_GPU_MB="100", PYTORCH_CUDA_ALLOC_CONF="max_split_size_mb:512")
    with devices.one_gpu("cuda", jobs), suppress(torch.OutOfMemoryError):
        return torch.empty(30 << 20, dtype=torch.uint8, device="cuda").is_cuda
    return False


@only_fake
def test_jobs_that_share_a_gpu_have_equal_parts_of_its_memory(tmp_path: Path, monkeypatch: pytest.MonkeyPatch) -> None:
    (tmp_path / "0000:01:00.0").mkdir()
    monkeypatch.setattr(devices, "DRIVER", tmp_path)
    with get_context("fork").Pool(1, maxtasksperchild=1) as pool:
        assert pool.map(has_room, [1, 2, 3], chunksize=1) == [True, True, False]  # a third, less the reserve


def train_on(megabytes: int, jobs: int, runs: dict[str, PlannedRun], root: Path) -> None:
    """Train as one of so many jobs on a GPU of that size, in a process of its own."""
    with get_context("fork").Pool(1) as pool:
        pool.apply(_train_on, (megabytes, jobs, runs, root))


def _train_on(megabytes: int, jobs: int, runs: dict[str, PlannedRun], root: Path) -> None:
    os.environ.update(FAKE_GPU_MB=str(megabytes), CUDA_VISIBLE_DEVICES=f"GPU-fake-{os.getpid()}")
    with devices.one_gpu("cuda", jobs) as device:
        train_missing(runs, root, device)


LARGE = {"clients": 20, "rounds": 1, "model": {"kind": "mlp", "hidden": [1000, 1000]}}  # 82 MB of models


@only_fake
def test_batched_runs_that_do_not_fit_train_in_halves(tmp_path: Path) -> None:
    runs = planned(tmp_path, *({**LARGE, "seed": seed} for seed in range(4)))
    train_on(320, 1, runs, tmp_path)
    assert [json.loads((tmp_path / path / "run.json").read_text())["packed_runs"] for path in runs] == [2] * 4


@only_fake
@pytest.mark.parametrize(
    ("megabytes", "jobs", "advice"),
    [
        (400, 4, "job.* 0.07 of 0.39 GiB.*smaller jobs_per_gpu"),
        (70, 1, "GPU has 0.07 GiB.*GPU with more"),
    ],
)
def test_a_run_that_does_not_fit_alone_says_what_it_needs(
    tmp_path: Path, megabytes: int, jobs: int, advice: str
) -> None:
    with pytest.raises(TrainingError, match=rf"needs more than 0\.(08|09|1\d) GiB.*{advice}"):
        train_on(megabytes, jobs, planned(tmp_path, LARGE), tmp_path)


def trained(device: str, model: dict[str, Any], precision: str = "float32", clients: int = 10) -> torch.Tensor:
    """The models of all clients after a round."""
    module, on = initial_model(model, (9, 9, 3), 3, 0), torch.device(device)
    x, y = np.random.default_rng(0).integers(0, 256, (30, 9, 9, 3), dtype=np.uint8), np.arange(30) % 3
    data = PreparedData(x, y, x, y, ("a", "b", "c"), (0.5,) * 3, (0.3,) * 3, "")
    parts, options = tuple(np.array_split(np.arange(30), clients)), {"steps": 2, "batch_size": 3, "learning_rate": 1e-3}
    trainer = trainer_class(on, module)(module, data, Partition(parts, parts), 0, on, precision=precision, **options)
    rows = trainer.network.state.repeat(clients, 1)
    trainer.train(list(rows), np.arange(clients), 1, np.zeros(clients, dtype=int))
    return rows.cpu()


@only_fake
def test_clients_that_do_not_fit_train_in_smaller_stacks(
    caplog: pytest.LogCaptureFixture, monkeypatch: pytest.MonkeyPatch
) -> None:
    """Comes before the tests that leave memory to torch's allocator."""
    monkeypatch.setenv("FAKE_GPU_MB", "130")
    with caplog.at_level(logging.INFO):
        trained("cuda", {"kind": "mlp", "hidden": [4500]})
    assert "not enough memory for 10 models at once" in caplog.text


def test_interrupted_runs_and_packs_give_what_was_recorded_on_a_cpu(
    tmp_path: Path, monkeypatch: pytest.MonkeyPatch
) -> None:
    plan = Plan(sources(CATALOG, {}))
    names = {plan.add_run(RUNS[name]): name for name in NAMES}
    for place, made in plan.inputs.items():
        make_input(made.what, made.spec, {name: tmp_path / need for name, need in made.needs.items()}, tmp_path / place)
    offer = RunCheckpoint.offer

    def interrupted_once(self: RunCheckpoint, round_number: int, state: object) -> None:
        if not self.resumed_from:
            monkeypatch.setattr(interrupts._process, "asked", "SIGTERM")
        offer(self, round_number, state)

    monkeypatch.setattr(RunCheckpoint, "offer", interrupted_once)
    while not all(is_finished(tmp_path / path) for path in plan.runs):
        monkeypatch.setattr(interrupts._process, "asked", "")
        with suppress(Interrupted):
            train_missing(plan.runs, tmp_path, "cuda")
    recorded = pd.read_csv(RECORDED / "metrics.csv", index_col="run").drop(columns="key")
    for path, name in names.items():
        metrics = by_metric(pd.read_parquet(tmp_path / path / "metrics.parquet")).rename_axis(columns=None)
        expected = recorded.loc[name].dropna(axis=1, how="all").reset_index(drop=True)
        pd.testing.assert_frame_equal(
            metrics, expected, check_like=True, check_dtype=False, rtol=1e-3, atol=1e-4, obj=name
        )


@pytest.mark.parametrize(
    ("model", "precision"), [({"kind": "cnn", "channels": [4], "hidden": [6]}, "bf16"), ({"kind": "resnet18"}, "tf32")]
)
def test_networks_train_in_lower_precision(model: dict[str, Any], precision: str) -> None:
    found, expected = (trained(device, model, precision, clients=2) for device in ("cuda", "cpu"))
    torch.testing.assert_close(found, expected, rtol=0, atol=1e-2)


class Unstackable(torch.nn.Module):
    """Grouped and dilated convolutions with ``padding="same"``, a call of ``view``, and a random layer."""

    def __init__(self, dropout: float) -> None:
        super().__init__()
        self.convolution = torch.nn.Conv2d(3, 6, 3, padding="same", dilation=2, groups=3)
        self.dropout = torch.nn.Dropout2d(dropout)
        self.head = torch.nn.Linear(6 * 9 * 9, 3)

    def forward(self, x: torch.Tensor) -> torch.Tensor:
        return self.head(self.dropout(self.convolution(x)).view(len(x), -1))


def test_a_network_that_cannot_be_stacked_trains_as_on_a_cpu_and_repeatably() -> None:
    def own(shape, classes, *, dropout):
        return Unstackable(dropout)

    with components.defined("model", [own]):
        torch.testing.assert_close(*(trained(device, {"kind": "own", "dropout": 0}) for device in ("cuda", "cpu")))
        assert torch.equal(*(trained("cuda", {"kind": "own", "dropout": 0.5}) for _ in range(2)))
