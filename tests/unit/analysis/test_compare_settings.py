"""``compare`` works under its caller's settings of PyTorch, and leaves them as it found them."""

import sys
from functools import partial
from itertools import product

import pandas as pd
import pytest
import torch
from threadpoolctl import threadpool_info
from torch import backends, nn

import outagefl
from outagefl.data.global_random import current_state
from outagefl.errors import ConfigError
from outagefl.interactive.torch_settings import as_in_a_job
from outagefl.simulation.training.precision import full_precision

SWITCHES = [backends, backends.cuda.matmul, backends.cudnn, backends.cudnn.conv, backends.mkldnn.matmul]
CHANGES = [
    *(partial(setattr, owner, "fp32_precision", value) for owner in SWITCHES for value in ("tf32", "ieee")),
    *(partial(setattr, owner, "allow_tf32", value) for owner in SWITCHES[1:3] for value in (True, False)),
    *(partial(torch.set_float32_matmul_precision, value) for value in ("high", "medium")),
    partial(setattr, backends, "fp32_precision", "bf16"),
]


def precisions():
    found = [owner.fp32_precision for owner in SWITCHES]
    for read in (torch.get_float32_matmul_precision, *(partial(getattr, each, "allow_tf32") for each in SWITCHES[1:3])):
        try:
            found.append(read())
        except RuntimeError:
            found.append("refused")
    return found


def settings():
    return (
        precisions(),
        current_state(),
        (torch.get_num_threads(), {each["filepath"]: each["num_threads"] for each in threadpool_info()}),
        (torch.get_default_dtype(), torch.get_default_device(), sys.float_info.min / 2 == 0),
        (torch.get_deterministic_debug_mode(), torch.utils.deterministic.fill_uninitialized_memory),
        (torch.is_grad_enabled(), torch.is_inference_mode_enabled(), torch.is_autocast_enabled("cpu")),
        (torch.is_anomaly_enabled(), backends.cudnn.benchmark, backends.mkldnn.enabled),
    )


def test_any_two_settings_of_the_precision_are_suspended_and_restored():
    for first, second in product(CHANGES, repeat=2):
        with full_precision():
            first()
            second()
            before = precisions()
            with full_precision():
                assert set(precisions()) <= {"none", "ieee", "highest", False}
            assert precisions() == before


def test_a_precision_that_was_inherited_still_is():
    with full_precision():
        backends.fp32_precision = "tf32"
        with full_precision():
            pass
        backends.fp32_precision = "ieee"
        assert {owner.fp32_precision for owner in SWITCHES} == {"ieee"}


def network(shape, classes):
    return nn.Sequential(nn.Conv2d(1, 2, 3), nn.Flatten(), nn.ELU(), nn.Dropout(0.1), nn.Linear(72, classes))


@pytest.mark.slow
@pytest.mark.parametrize("cores", [1, 2])
def test_the_callers_settings_change_no_result_and_are_restored(cores):
    call = partial(outagefl.compare, methods=["dfedavg"], seeds=2, rounds=2, model=network, cores=cores, device="cpu")
    expected = call().metrics
    with as_in_a_job(), torch.inference_mode(), torch.autocast("cpu"), torch.device("meta"):
        backends.fp32_precision = "tf32"
        backends.cudnn.benchmark, backends.mkldnn.enabled = True, False
        torch.utils.deterministic.fill_uninitialized_memory = True
        torch.set_num_threads(3)
        torch.set_default_dtype(torch.float64)
        torch.set_flush_denormal(True)
        torch.use_deterministic_algorithms(True, warn_only=True)
        torch.autograd.set_detect_anomaly(True)
        before = settings()
        found = call().metrics
        assert settings() == before
        with pytest.raises(ConfigError, match="model"):
            call(model=3)
        assert settings() == before
    pd.testing.assert_frame_equal(found, expected, check_exact=True)


def test_an_unknown_device_is_refused():
    with pytest.raises(ConfigError, match=r"device: 'gpu' \(expected: auto, cpu or cuda"):
        outagefl.compare(device="gpu")
