"""The warm Python gives each project its own library, and never hides an edit of it."""

import os
import subprocess
import sys

import pytest

from tests.paths import REPOSITORY
from tests.workflow import warm

pytestmark = pytest.mark.skipif(sys.platform != "linux", reason="on other systems, tests start a plain Python")

PROGRAM = "import sys, outagefl.packaged as packaged; print(packaged.ROOT, 'outagefl.commands.why' in sys.modules)"


def is_preloaded(root):
    environment = os.environ | {"PYTHONPATH": str(root / "workflow")}
    printed = subprocess.check_output([warm.python(), "-c", PROGRAM], env=environment, text=True)
    found, answer = printed.rsplit(maxsplit=1)
    assert found == str(root.resolve())
    return answer == "True"


def test_the_library_of_the_repository_is_preloaded():
    assert is_preloaded(REPOSITORY), "preloaded.import_and_fill_caches fails; pytest -s shows why"


@pytest.mark.parametrize(
    "file", ["workflow/outagefl/files.py", "workflow/outagefl/simulation/models/new.py", "config/studies/sfg.yaml"]
)
def test_the_library_of_a_project_is_preloaded_until_it_is_edited(project, file):
    assert is_preloaded(project.root)
    with (project.root / file).open("a") as stream:
        stream.write("\n")
    assert not is_preloaded(project.root)
