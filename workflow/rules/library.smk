# The library: found in the folder of this file or, where the workflow is a module that Snakemake takes file by file from
# a Git host, in an installed package, which has all of workflow/. In: the files of the main configuration. Out: nothing.
import os
import shlex
import sys
from importlib.util import find_spec
from pathlib import Path

WORKFLOW = Path(workflow.current_basedir.get_path_or_uri(secret_free=True)).parent

if not WORKFLOW.is_dir():
    how = 'install the one of the version of the workflow (docs/your_own.md, "Use it from your own workflow")'
    if not (installed := find_spec("outagefl")):
        sys.exit(f"outagefl: the Python package outagefl is not installed; {how}")
    WORKFLOW = Path(installed.origin).parents[1]
    for file in (*WORKFLOW.glob("rules/*.smk"), *WORKFLOW.glob("scripts/*.py")):
        hosted = Path(workflow.source_path(f"../{file.relative_to(WORKFLOW)}"))
        if hosted.read_text(encoding="utf-8").strip() != file.read_text(encoding="utf-8").strip():
            sys.exit(f"outagefl: {file} differs from the workflow's; {how}")

# Snakemake takes braces in the paths of scripts for wildcards, and a colon separates the paths in PYTHONPATH.
if forbidden := set(str(WORKFLOW)) & set("{}:"):
    sys.exit(
        f"outagefl: {WORKFLOW.parent}: Snakemake cannot run in a folder with {min(forbidden)} in its path; rename it"
    )

# Snakemake writes the path of its Python into shell commands without quotes. Where the path needs some, the name must do.
if shlex.quote(sys.executable) != sys.executable:
    folder, sys.executable = os.path.split(sys.executable)
    os.environ.update(PATH=os.pathsep.join([folder, os.environ.get("PATH", os.defpath)]))

sys.path.insert(0, str(WORKFLOW))
# For the scripts, here and in remote jobs, which read this file too.
os.environ.update(
    PYTHONPATH=os.pathsep.join([str(WORKFLOW), *filter(None, [os.environ.get("PYTHONPATH")])])
)

# Snakemake lets the later of two equal keys win, and does not say in which line a mistake is. So the files of the main
# configuration are read here first.
from outagefl.errors import OutageflError
from outagefl.execution.project import SNAPSHOTS
from outagefl.study.config import read_yaml

try:
    for file in map(Path, workflow.configfiles):
        if (
            file.exists()
            and workflow.is_main_process
            and file.parent.parent != SNAPSHOTS.absolute()
        ):
            read_yaml(file, may_be_empty=True)
except OutageflError as error:
    sys.exit(f"outagefl: {error}")
