"""Set-up names an unsupported system before it installs anything."""

import os
import runpy
import shutil
import subprocess
import sys

import pytest

from tests.paths import REPOSITORY
from tests.workflow import warm

ROOT = REPOSITORY
CHECK = runpy.run_path(str(ROOT / "envs" / "check_platform.py"))


@pytest.mark.parametrize(
    ("system", "reason"),
    [
        (("Linux", "x86_64", "2.28", "3.11.0", False), ""),
        (("Linux", "aarch64", "2.41", "3.14.1", True), ""),
        (("Darwin", "arm64", "14.0", "3.13.2", False), ""),
        (("Linux", "x86_64", "2.17", "3.12.0", True), "this Linux has glibc 2.17"),
        (("Linux", "x86_64", "", "3.12.0", True), "this Linux has no glibc"),
        (("Linux", "ppc64le", "2.34", "3.12.0", True), "this is Linux on ppc64le"),
        (("Darwin", "x86_64", "15.1", "3.12.0", True), "this is macOS on x86_64"),
        (("Darwin", "arm64", "13.6.1", "3.12.0", True), "this is macOS 13.6.1"),
        (("Linux", "x86_64", "2.28", "3.6.8", True), "this is Python 3.6.8; the pinned packages need 3.11 to 3.14"),
        (("Linux", "x86_64", "2.41", "3.15.0", True), "this is Python 3.15.0; the pinned packages need 3.11 to 3.14"),
        (("Linux", "x86_64", "2.41", "3.14.0", False), "with Python 3.14.0, the package immutables needs a C compiler"),
    ],
)
def test_what_stands_in_the_way_is_named(system, reason):
    assert CHECK["obstacle"](*system).partition(". ")[0] == reason


@pytest.mark.parametrize(("python", "is_unusual"), [("3.15.1", False), ("3.13.2", True)])
def test_a_python_without_wheels_is_refused_with_the_way_out(python, is_unusual):
    assert "make PYTHON=python3.12" in CHECK["obstacle"]("Linux", "x86_64", "2.41", python, True, is_unusual)


def test_the_system_that_runs_these_tests_is_supported():
    assert subprocess.call([sys.executable, ROOT / "envs" / "check_platform.py"]) == 0


def test_make_ends_before_it_creates_an_environment(tmp_path):
    shutil.copy(ROOT / "Makefile", tmp_path)
    shutil.copytree(ROOT / "envs", tmp_path / "envs")
    (tmp_path / "sitecustomize.py").write_text("import platform\nplatform.machine = lambda: 'riscv64'\n")
    environment = os.environ | {"PYTHONPATH": str(tmp_path), "PIP_NO_INDEX": "1"}
    command = ["make", "setup", f"PYTHON={sys.executable}"]
    done = subprocess.run(command, cwd=tmp_path, env=environment, capture_output=True, text=True, check=False)
    assert done.returncode != 0
    assert "on riscv64. The pinned PyTorch needs" in done.stderr
    assert not (tmp_path / ".venv").exists()


def test_without_linux_the_tests_get_a_plain_python_with_their_packages(tmp_path, monkeypatch):
    monkeypatch.delattr(os, "pidfd_open", raising=False)
    (tmp_path / "python").symlink_to(warm.start(os.environ))
    prefix = subprocess.check_output([tmp_path / "python", "-c", "import sys; print(sys.prefix)"], text=True)
    assert prefix.strip() == sys.prefix
