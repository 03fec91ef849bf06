"""``make setup`` installs another build of PyTorch on request. A stand-in for pip records what it is asked for."""

import json
import re
import shutil
import subprocess
import venv

import pytest

from tests.paths import REPOSITORY
from tests.platforms import needs_linux

pytestmark = [needs_linux("CUDA"), pytest.mark.slow]

PIP = """
import json, os, sys
words = [open(word).read() if word.endswith(".lock") else word for word in sys.argv[1:]]
with open("calls", "a") as calls:
    print(json.dumps(" ".join(words)), file=calls)
sys.exit("--index-url" in words and os.path.exists("offline"))
"""


@pytest.fixture
def set_up(tmp_path):
    """A function that calls make in a checkout with the default build, and returns pip's calls after its own update."""
    shutil.copy(REPOSITORY / "Makefile", tmp_path)
    shutil.copytree(REPOSITORY / "envs", tmp_path / "envs")
    (tmp_path / "envs/precompile.py").write_text("")
    (tmp_path / "workflow").symlink_to(REPOSITORY / "workflow")
    venv.create(tmp_path / ".venv", symlinks=True)
    [packages] = tmp_path.glob(".venv/lib/*/site-packages")
    (packages / "pip.py").write_text(PIP)
    for name in ("torch", "torchmetrics", "nvidia-cudnn-cu13"):
        (packages / f"{name}-1.dist-info").mkdir()
        (packages / f"{name}-1.dist-info/METADATA").write_text(f"Name: {name}\n")
    (tmp_path / ".venv/.ready").touch()

    def call(*variables, status=0):
        (tmp_path / "calls").write_text("")
        done = subprocess.run(["make", "setup", *variables], cwd=tmp_path, capture_output=True, text=True, check=False)
        assert done.returncode == status, done.stderr
        return [json.loads(line) for line in (tmp_path / "calls").read_text().splitlines()[1:]]

    return call


def test_after_the_set_up_python_imports_the_checkouts_library_even_if_the_folder_is_moved(set_up, tmp_path):
    set_up("TORCH_BUILD=cu126")
    moved = tmp_path.rename(tmp_path.with_name(f"{tmp_path.name} moved"))
    command = [moved / ".venv/bin/python", "-I", "-c", "import outagefl; print(outagefl.__file__)"]
    printed = subprocess.run(command, capture_output=True, text=True, check=True).stdout
    assert printed.strip() == str(moved / "workflow/outagefl/__init__.py")


def test_another_build_has_the_locked_versions_and_stays_until_it_is_replaced(set_up, tmp_path):
    _, removal, others, build = set_up("TORCH_BUILD=cu126")
    assert removal.startswith("uninstall --yes nvidia-cudnn-cu13 torch --")
    assert "--no-deps" in others
    assert "torchmetrics==" in others
    assert "--index-url https://download.pytorch.org/whl/cu126" in build
    for pin in (REPOSITORY / "envs/requirements.lock").read_text().splitlines():
        assert (pin in others) == (not re.match("torch|triton|nvidia|cuda", pin))
        assert (f"{pin}+cu126" in build) == pin.startswith("torch")
    assert set_up() == set_up("TORCH_BUILD=cu126") == []
    (tmp_path / ".venv/.ready").unlink()
    assert set_up() == [others, build]
    _, again, default = set_up("TORCH_BUILD=cu130")
    assert again == removal
    assert "nvidia-cudnn-cu13==" in default


def test_nothing_is_removed_for_a_build_that_is_unknown_or_out_of_reach(set_up, tmp_path):
    assert set_up("TORCH_BUILD=12.6", status=2) == []
    (tmp_path / "offline").touch()
    [search] = set_up("TORCH_BUILD=cu126", status=2)
    assert "--dry-run" in search
    [default] = set_up()
    assert "nvidia-cudnn-cu13==" in default
