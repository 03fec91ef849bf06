"""Keep the PyTorch settings of ``compare`` and of its caller apart, although they share a process."""

import sys
from collections.abc import Callable, Iterator
from contextlib import ExitStack, contextmanager
from functools import partial
from typing import Any, NamedTuple

import torch
from threadpoolctl import threadpool_limits
from torch.backends import cuda, cudnn, mha, mkldnn

from outagefl.data.global_random import seeded
from outagefl.simulation.training.precision import full_precision


class _Setting(NamedTuple):
    """A setting of the process, and the value that it has in a job of the workflow."""

    read: Callable[[], Any]
    write: Callable[[Any], object]
    in_job: object

    def change(self, value: object) -> None:
        if self.read() != value:  # writing may be slow: for determinism, it imports PyTorch's compiler
            self.write(value)


def _attribute(owner: object, name: str, in_job: object) -> _Setting:
    return _Setting(partial(getattr, owner, name), partial(setattr, owner, name), in_job)


_SETTINGS = (
    _Setting(torch.get_num_threads, torch.set_num_threads, 1),
    _Setting(torch.get_default_dtype, torch.set_default_dtype, torch.float32),
    _Setting(
        lambda: (torch.are_deterministic_algorithms_enabled(), torch.is_deterministic_algorithms_warn_only_enabled()),
        lambda mode: torch.use_deterministic_algorithms(mode[0], warn_only=mode[1]),
        (False, False),
    ),
    _Setting(lambda: sys.float_info.min / 2 == 0, torch.set_flush_denormal, False),  # PyTorch has no getter
    _Setting(mha.get_fastpath_enabled, mha.set_fastpath_enabled, True),
    _Setting(cuda.flash_sdp_enabled, cuda.enable_flash_sdp, True),
    _Setting(cuda.math_sdp_enabled, cuda.enable_math_sdp, True),
    _Setting(cuda.mem_efficient_sdp_enabled, cuda.enable_mem_efficient_sdp, True),
    _attribute(torch.utils.deterministic, "fill_uninitialized_memory", False),
    _attribute(cudnn, "benchmark", False),
    _attribute(mkldnn, "enabled", True),
    _attribute(mkldnn, "deterministic", False),
)


@contextmanager
def as_in_a_job() -> Iterator[None]:
    """Give PyTorch the settings of a job of the workflow. Afterwards restore the caller's, and the random states."""
    with ExitStack() as stack:
        stack.enter_context(threadpool_limits(1, "blas"))
        for setting in _SETTINGS:
            stack.callback(setting.change, setting.read())
            setting.change(setting.in_job)
        stack.enter_context(full_precision())
        stack.enter_context(torch.inference_mode(False))
        stack.enter_context(torch.enable_grad())
        stack.enter_context(torch.autograd.set_detect_anomaly(False))  # a trial of the tuning may diverge
        for kind in filter(torch.is_autocast_enabled, ("cpu", "cuda")):
            stack.enter_context(torch.autocast(kind, enabled=False))
        if torch.get_default_device().type != "cpu":  # this context slows down every operation
            stack.enter_context(torch.device("cpu"))
        stack.enter_context(seeded(0, torch.device("cuda" if torch.cuda.is_initialized() else "cpu")))
        yield
