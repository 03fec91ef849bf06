"""``.ci/run`` installs each program that the tests need and that is missing."""

import shutil
import subprocess

import pytest

from tests.paths import REPOSITORY

SHELL_TOOLS = ("bash", "cat", "dirname", "mktemp", "rm", "tee")
PACKAGE_OF = {"chromium": "chromium", "chromedriver": "chromium-driver", "kpsewhich": "texlive-latex-recommended"}


def installed_packages(folder, present):
    """Run the stage as root on a machine that has only these programs, with an apt-get that records its calls."""
    calls = folder / "calls"
    calls.touch()
    scripts = dict.fromkeys(present, "true") | {"id": "echo 0", "apt-get": f'echo "$@" >>"{calls}"'}
    for name, script in scripts.items():
        (folder / name).write_text(f"#!/bin/sh\n{script}\n")
        (folder / name).chmod(0o755)
    for name in SHELL_TOOLS:
        (folder / name).symlink_to(shutil.which(name))
    subprocess.run([REPOSITORY / ".ci" / "run", "programs"], env={"PATH": str(folder)}, check=True)
    return set(calls.read_text().split()) & set(PACKAGE_OF.values())


@pytest.mark.parametrize("missing", PACKAGE_OF)
def test_a_missing_program_is_installed_even_if_all_others_are_there(missing, tmp_path):
    assert installed_packages(tmp_path, PACKAGE_OF.keys() - {missing}) == {PACKAGE_OF[missing]}


def test_nothing_is_installed_if_nothing_is_missing(tmp_path):
    assert installed_packages(tmp_path, PACKAGE_OF) == set()
