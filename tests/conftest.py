"""Fixtures for all tests."""

import compileall
import gc
import os
import re
import signal
import sys
from collections.abc import Iterator
from pathlib import Path
from unittest.mock import patch

import pytest
from hypothesis import settings

from outagefl.execution.cache import fingerprint
from tests import slow
from tests.support.plugin_state import plugins_restored

REPOSITORY = Path(__file__).parent.parent

# Read by PyTorch when it is imported. More threads than cores (threads times workers) only wait for each other, and one
# thread gives the same bits everywhere. Snakemake sets it for its jobs itself.
os.environ["OMP_NUM_THREADS"] = "1"

# Snakemake asks Slurm for its configuration at every start. Where Slurm is installed and does not run, the answer would
# take ten seconds.
os.environ["SLURM_CONF"] = os.devnull

# What `make test ARGS=…` was given is no wish for what the tests make.
OPTIONS = re.findall(r"^(\w+) \?=", (REPOSITORY / "Makefile").read_text(encoding="utf-8"), re.MULTILINE)
for name in ("MAKEFLAGS", "MAKEOVERRIDES", "MAKELEVEL", "MFLAGS", *OPTIONS):
    os.environ.pop(name, None)

# In the background of a shell Ctrl-C is ignored, and what is started there inherits that; tests send it.
signal.signal(signal.SIGINT, signal.default_int_handler)

# By default Python looks for garbage after every 700 new objects, which takes a third of the time of imports.
gc.set_threshold(50_000)

settings.register_profile("repeatable", derandomize=True, deadline=None, max_examples=50)
settings.load_profile("repeatable")


def pytest_addoption(parser: pytest.Parser) -> None:
    parser.addoption("--update-slow-list", action="store_true", help="write tests/slow.txt from the measured times")


def pytest_configure(config: pytest.Config) -> None:
    if config.getoption("--update-slow-list") and "PYTEST_XDIST_WORKER" not in os.environ:
        config.pluginmanager.register(slow.Stopwatch())


def pytest_sessionstart() -> None:
    """Make the library's byte code and digests once. Every workspace copies them, and its jobs write none."""
    if "PYTEST_XDIST_WORKER" in os.environ:
        return
    compileall.compile_dir(fingerprint.PACKAGE, quiet=2)
    with patch.object(sys, "dont_write_bytecode", False):
        for file in (*fingerprint.PACKAGE.rglob("*.py"), *fingerprint.SCRIPTS.glob("*.py")):
            fingerprint._remembered(file)


@pytest.hookimpl(tryfirst=True)
def pytest_collection_modifyitems(items: list[pytest.Item]) -> None:
    """Add the marks before pytest selects tests by them."""
    slow.mark(items)


@pytest.hookimpl(tryfirst=True)
def pytest_runtest_setup(item: pytest.Item) -> None:
    """Let `compare` and `outagefl run` find only one core, since the tests already occupy all of them.

    The workflow takes this limit for a CPU quota. Its tests are exempt, so that their jobs do run side by side.
    """
    if item.nodeid.startswith(("tests/workflow/", "tests/slurm/")):
        os.environ.pop("LOKY_MAX_CPU_COUNT", None)
    else:
        os.environ["LOKY_MAX_CPU_COUNT"] = "1"


def pytest_collection_finish() -> None:
    """All libraries are imported by now. Python would look for garbage among them again and again."""
    gc.freeze()


@pytest.fixture(scope="session")
def shared() -> Path:
    """The folder with real data that is not part of the repository; tests that need it skip where it is absent."""
    folder = Path(os.environ.get("OUTAGEFL_SHARED", REPOSITORY.parent / "shared"))
    if not folder.is_dir():
        pytest.skip(f"no shared data at {folder} (set OUTAGEFL_SHARED)")
    return folder


@pytest.fixture
def no_plugins(monkeypatch: pytest.MonkeyPatch) -> None:
    """No plug-ins but those that the test uses."""
    monkeypatch.setenv("OUTAGEFL_PLUGINS", "")


@pytest.fixture
def theme() -> Iterator[None]:
    """The theme of all figures, in which they are drawn."""
    from outagefl.analysis.figures.engine import drawing  # noqa: PLC0415 (most tests do without Matplotlib)

    with drawing.theme():
        yield


@pytest.fixture(autouse=True)
def _forget_plugins():
    """Loading a study activates its plug-ins for the whole process, where later tests would see them."""
    with plugins_restored():
        yield


@pytest.fixture(autouse=True, scope="module")
def _forget_plugins_of_shared_fixtures():
    with plugins_restored():
        yield
