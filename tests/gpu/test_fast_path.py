"""Runs on the fake GPU check the fast path, fall back to the plain one, and are as deterministic as PyTorch allows."""

import json
import os
import subprocess
from dataclasses import dataclass
from pathlib import Path
from typing import Any

import pandas as pd
import pytest

from tests.gpu.build import build, obstacle
from tests.paths import LIBRARY
from tests.unit.execution.training.test_train_job import SPEC
from tests.workflow import warm

WARNING = "outagefl: warning: the model cnn trains with plain PyTorch"
NETWORK = """
import torch
from torch import nn

class Network(nn.Module):
    def __init__(self, classes, pools):
        super().__init__()
        self.encoder = nn.TransformerEncoderLayer(8, 1, 8, dropout=0, batch_first=True)
        self.pool = nn.AdaptiveMaxPool2d(8) if pools else nn.Identity()  # its backward pass is not deterministic
        self.head = nn.Linear(64, classes)

    def forward(self, x):
        return self.head(self.pool(self.encoder(x[:, 0])).flatten(1))

def build(shape, classes, *, pools):
    return Network(classes, pools)
"""
NOTEBOOK = f"""{NETWORK}
import threading
import outagefl
from outagefl.execution.training import train_job

outcomes = set()
train = train_job.FastPath.train
def recording(*arguments, **options):
    metrics, outcome = train(*arguments, **options)
    outcomes.add(outcome.check)
    return metrics, outcome
train_job.FastPath.train = recording

def with_lock(shape, classes):
    network = nn.Sequential(nn.Flatten(), nn.Linear(64, classes))
    network.lock = threading.Lock()
    return network

class Own(nn.Linear):
    def forward(self, x):
        return super().forward(x.flatten(1))

for model in (Own(64, 10), with_lock):
    outagefl.compare(methods=["dfedavg"], seeds=2, model=model, dataset="digits", rounds=1, training={{"steps": 1}})
    print(outcomes.pop(), len(outcomes))
"""


@dataclass
class Ended:
    status: int
    printed: str
    folder: Path

    @property
    def record(self) -> dict[str, Any]:
        assert self.status == 0, self.printed
        return json.loads((self.folder / "run.json").read_text())

    @property
    def metrics(self) -> pd.DataFrame:
        assert self.status == 0, self.printed
        return pd.read_parquet(self.folder / "metrics.parquet")


@dataclass
class Machine:
    """A machine with the fake GPU. Each folder has a cache of its own."""

    python: str
    environment: dict[str, str]

    def start(self, folder: Path, *command: str | Path, fault: str = "") -> subprocess.CompletedProcess[str]:
        own = {
            "PYTHONPATH": os.pathsep.join(map(str, (LIBRARY.parent, LIBRARY.parents[1], folder))),
            "CUDA_VISIBLE_DEVICES": f"GPU-fake-{os.getpid()}",
            "XDG_CACHE_HOME": str(folder / "cache"),
            "OUTAGEFL_PLUGINS": str(folder / "plugin"),
            "FAULT": fault,
        }
        (folder / "plugin").mkdir(exist_ok=True)
        command = (self.python, "-m", "tests.gpu.faults", *command)
        return subprocess.run(
            command, env=self.environment | own, cwd=folder, check=False, capture_output=True, text=True
        )

    def run(self, folder: Path, backend: str = "auto", fault: str = "", **changes: Any) -> Ended:
        """Call `outagefl run`."""
        (folder / "spec.json").write_text(json.dumps(SPEC | changes))
        output = folder / f"output{len(list(folder.glob('output*')))}"
        options = ("--device", "cuda", "--backend", backend, "--output", output)
        done = self.start(folder, "outagefl", "run", "spec.json", *options, fault=fault)
        return Ended(done.returncode, done.stderr, output / "run")


@pytest.fixture(scope="module")
def machine(tmp_path_factory: pytest.TempPathFactory) -> Machine:
    if reason := obstacle():
        pytest.skip(reason)
    environment = build(tmp_path_factory.mktemp("fake_gpu"))
    return Machine(warm.start(environment, "torch._inductor.config"), environment)


@pytest.fixture(scope="module")
def plain(machine: Machine, tmp_path_factory: pytest.TempPathFactory) -> pd.DataFrame:
    """The metrics of the plain path, which needs no check."""
    ended = machine.run(tmp_path_factory.mktemp("plain"), "autograd", fault="crash")
    assert (ended.record["fast_path"], ended.record["determinism"]) == (None, "strict")
    return ended.metrics


@pytest.mark.parametrize(
    ("fault", "reason"),
    [
        ("crash", r"SIGSEGV|status 139"),  # the tests' Python reports a signal as a shell does
        ("wrong gradient", r"the update of \d+\.bias differs from the plain path's by (19|20)"),
        ("late error", "stopped a run with RuntimeError: cuDNN error"),
    ],
)
def test_a_faulty_fast_path_gives_way_to_the_plain_one(
    machine: Machine, plain: pd.DataFrame, tmp_path: Path, fault: str, reason: str
) -> None:
    ended = machine.run(tmp_path, fault=fault)
    assert ended.metrics.equals(plain)
    assert (ended.record["backend"], ended.record["fast_path"]["check"]) == ("autograd", "failed")
    assert pd.Series([ended.record["fast_path"]["reason"]]).str.count(reason).all(), ended.record["fast_path"]
    assert ended.printed.count(WARNING) == 1


def test_after_a_lost_context_the_next_start_takes_the_plain_path(
    machine: Machine, plain: pd.DataFrame, tmp_path: Path
) -> None:
    first, second = (machine.run(tmp_path, fault="lost context") for _ in range(2))
    assert first.status == 1
    assert "misaligned address); start it again to continue with plain PyTorch" in first.printed
    assert second.metrics.equals(plain)
    assert WARNING in second.printed
    assert "checks the fast path" not in second.printed


def test_a_sound_fast_path_is_used(machine: Machine, tmp_path: Path) -> None:
    training = SPEC["training"] | {"precision": "bf16", "optimiser": "adam", "augmentation": "image"}
    ended = machine.run(tmp_path, training=training)
    assert (ended.record["backend"], ended.record["fast_path"]) == ("stacked", {"check": "passed", "reason": ""})
    assert "warning" not in ended.printed


@pytest.mark.parametrize(("pools", "mode", "warnings"), [(False, "strict", 0), (True, "warn_only", 1)])
def test_a_plug_in_is_checked_and_trains_in_strict_mode_if_it_can(
    machine: Machine, tmp_path: Path, pools: bool, mode: str, warnings: int
) -> None:
    """With ``warn_only``, attention would use its non-deterministic algorithm."""
    file = tmp_path / "plugin/simulation/models/attentive.py"
    file.parent.mkdir(parents=True)
    file.write_text(NETWORK)
    ended = machine.run(tmp_path, model={"kind": "attentive", "pools": pools}, rounds=1)
    assert (ended.record["determinism"], ended.record["fast_path"]["check"]) == (mode, "passed")
    assert ended.printed.count("warning: runs may not repeat exactly on a GPU: adaptive_max_pool2d") == warnings
    assert ("non-deterministic algorithm" in ended.printed) == pools


def test_modules_from_a_notebook_are_checked_once_or_train_on_the_plain_path(machine: Machine, tmp_path: Path) -> None:
    (tmp_path / "notebook.py").write_text(NOTEBOOK)
    done = machine.start(tmp_path, "notebook")
    assert done.stdout.split() == ["passed", "0", "inconclusive", "0"], done.stderr
    assert done.stderr.count("could not be checked on Fake GPU: TypeError: cannot pickle") == 1
    assert not (tmp_path / "cache/outagefl/gpu_checks").exists()


def test_compare_trains_on_the_cpu_beside_a_gpu_that_the_build_does_not_support(
    machine: Machine, tmp_path: Path
) -> None:
    call = "outagefl.compare(methods=['dfedavg'], seeds=2, rounds=1, cores=1)"
    (tmp_path / "notebook.py").write_text(f"import outagefl\nprint(len({call}.table))")
    done = Machine(machine.python, machine.environment | {"FAKE_GPU_CHIP": "70"}).start(tmp_path, "notebook")
    assert done.stdout.split() == ["1"], done.stderr
    assert "trains on the CPU" in done.stderr
    assert "cu126" in done.stderr
