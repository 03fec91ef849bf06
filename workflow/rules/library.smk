# Puts the outagefl library on Python's path. The library is normally in the parent folder of this file. If the workflow
# is a module that Snakemake fetches file by file from a Git host, the library comes from the installed package, which
# contains all of workflow/ and must match the fetched rules and scripts.
import os
import sys
from importlib.util import find_spec
from pathlib import Path

WORKFLOW = Path(workflow.current_basedir.get_path_or_uri(secret_free=True)).parent

if not WORKFLOW.is_dir():
    how = 'install the package in the same version as the workflow (docs/how_to/add_a_study.md, "Use it from your own workflow")'
    if not (installed := find_spec("outagefl")):
        sys.exit(f"outagefl: the Python package outagefl is not installed; {how}")
    WORKFLOW = Path(installed.origin).parents[1]
    for file in (*WORKFLOW.glob("rules/*.smk"), *WORKFLOW.glob("scripts/*.py")):
        hosted = Path(workflow.source_path(f"../{file.relative_to(WORKFLOW)}"))
        if hosted.read_text(encoding="utf-8").strip() != file.read_text(encoding="utf-8").strip():
            sys.exit(f"outagefl: {file} differs from the workflow's copy of this file; {how}")

# Snakemake treats braces in a script's path as wildcards, and a colon separates the paths in PYTHONPATH.
if forbidden := set(str(WORKFLOW)) & set("{}:"):
    sys.exit(
        f"outagefl: {WORKFLOW.parent}: Snakemake cannot run in a folder with {min(forbidden)} in its path; rename it"
    )

sys.path.insert(0, str(WORKFLOW))
# Scripts run in their own processes and find the library through PYTHONPATH. Cluster jobs read this file too.
os.environ.update(
    PYTHONPATH=os.pathsep.join([str(WORKFLOW), *filter(None, [os.environ.get("PYTHONPATH")])])
)
