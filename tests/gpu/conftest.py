"""Fixtures for the tests that run in a process with the fake GPU."""

import os

import pytest


@pytest.fixture(autouse=True)
def _unchecked(monkeypatch: pytest.MonkeyPatch) -> None:
    """Take the fast path unchecked, since the check's process would lack the emulation. See test_fast_path.py."""
    if "libcuda.so.1" in os.environ.get("LD_PRELOAD", ""):
        monkeypatch.setattr("outagefl.execution.training.train_job.needs_check", lambda *_: False)
