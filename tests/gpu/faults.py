"""Run a module on the emulated GPU, with the fault that the variable FAULT names in the fast path.

    python -m tests.gpu.faults outagefl run …

The process that checks the fast path is started in the same way.
"""

import ctypes
import os
import runpy
import sys
from collections.abc import Sequence
from pathlib import Path
from typing import Any

import torch
from torch import Tensor

from outagefl.execution.gpu import check_process, fast_path
from outagefl.simulation.training.backends.stacked import Stacked
from outagefl.simulation.training.stacked_network import StackedNetwork
from tests.gpu.emulation import INSTEAD, Emulation, aten

COMMAND = ["-m", "tests.gpu.faults", check_process.__name__]
LATE_ROUND = 3  # the check trains two rounds, so it cannot see a fault in the third
MISALIGNED = "CUDA error: misaligned address"


def emulate_checks(project: Path) -> None:
    """Let the jobs of a project's own copy of the library check the fast path on the emulated GPU."""
    with (project / "workflow/outagefl/execution/gpu/check_process.py").open("a") as module:
        module.write(f"\nCOMMAND = [sys.executable, *{COMMAND}]\n")


def attend(
    query: Tensor, key: Tensor, value: Tensor, _: None, for_backward: bool, *_others: Any, **options: Any
) -> Any:
    """Memory-efficient attention without a mask or dropout. The backward pass below needs only the first result."""
    output, _ = aten._scaled_dot_product_flash_attention_for_cpu(query, key, value, **options)
    padded = -(-query.shape[2] // 32) * 32 if for_backward else 0
    return output, torch.zeros(*query.shape[:2], padded), torch.tensor(0), torch.tensor(0)


def attend_backward(gradient: Tensor, query: Tensor, key: Tensor, value: Tensor, *_: Any, **options: Any) -> Any:
    forward = aten._scaled_dot_product_flash_attention_for_cpu(query, key, value, **options)
    backward = aten._scaled_dot_product_flash_attention_for_cpu_backward
    return *backward(gradient, query, key, value, *forward, 0.0, False, **options), None


def inject(fault: str) -> None:
    gradients, train = StackedNetwork.gradients, Stacked.train
    rounds = []

    def wrong_gradients(*arguments: Any) -> Tensor:
        found = gradients(*arguments)
        found[:, -10:] *= 1.2  # the last layer's bias
        return found

    def fail_late(self: Stacked, work: Sequence[Any]) -> list[float]:
        rounds.append(self)
        if rounds.count(self) < LATE_ROUND:
            return train(self, work)
        if fault == "lost context":
            fast_path.gpu_fault = lambda: MISALIGNED
            raise RuntimeError(MISALIGNED)
        raise RuntimeError("cuDNN error: CUDNN_STATUS_NOT_SUPPORTED")

    if fault == "crash":
        StackedNetwork.gradients = lambda *_: ctypes.string_at(0)
    elif fault == "wrong gradient":
        StackedNetwork.gradients = wrong_gradients
    elif fault:
        Stacked.train = fail_late


if __name__ == "__main__":
    INSTEAD.setdefault(aten._scaled_dot_product_efficient_attention.default, attend)
    INSTEAD.setdefault(aten._scaled_dot_product_efficient_attention_backward.default, attend_backward)
    inject(os.environ.get("FAULT", ""))
    check_process.COMMAND = [sys.executable, *COMMAND]
    sys.argv = sys.argv[1:]
    with Emulation():
        if sys.argv[0] == check_process.__name__:
            check_process.main(Path(sys.argv[1]))
        else:
            runpy.run_module(sys.argv[0], run_name="__main__", alter_sys=True)
