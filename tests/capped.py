"""Run code in a process of its own, under caps on memory and processor time.

Oversized input must be refused before it is expanded. Where it is not, the process ends with a MemoryError or by
SIGXCPU, and the machine stays usable. Processor time, unlike wall time, does not depend on what else runs.
"""

import os
import subprocess
import sys
from pathlib import Path

LIBRARY = Path(__file__).parents[1] / "workflow"
GIGABYTES = 4.0
SECONDS = 20

# Each thread of a numerical library reserves address space, so that the need would grow with the machine.
ONE_THREAD = {"OMP_NUM_THREADS": "1", "OPENBLAS_NUM_THREADS": "1", "MKL_NUM_THREADS": "1", "MALLOC_ARENA_MAX": "2"}

CAPS = """\
import resource, sys
resource.setrlimit(resource.RLIMIT_CORE, (0, 0))
resource.setrlimit(resource.RLIMIT_CPU, ({seconds}, {seconds} + 1))
if sys.platform == "linux":  # macOS does not cap address space
    resource.setrlimit(resource.RLIMIT_AS, ({size}, {size}))
"""


def python(
    code: str, *arguments: str | Path, cwd: Path | None = None, gigabytes: float = GIGABYTES, seconds: int = SECONDS
) -> subprocess.CompletedProcess[str]:
    """Run `code`, which can import outagefl and finds `arguments` in `sys.argv[1:]`."""
    caps = CAPS.format(seconds=seconds, size=int(gigabytes * 2**30))
    environment = {**os.environ, **ONE_THREAD, "PYTHONPATH": str(LIBRARY)}
    environment.pop("PYTHONDONTWRITEBYTECODE", None)
    return subprocess.run(
        [sys.executable, "-c", caps + code, *arguments],
        cwd=cwd,
        env=environment,
        stdin=subprocess.DEVNULL,
        capture_output=True,
        text=True,
        check=False,
    )


def outagefl(
    *arguments: str | Path, cwd: Path, gigabytes: float = GIGABYTES, seconds: int = SECONDS
) -> subprocess.CompletedProcess[str]:
    """Run the command `outagefl` with `arguments` in the folder `cwd`."""
    code = "import runpy\nrunpy.run_module('outagefl', run_name='__main__', alter_sys=True)"
    return python(code, *arguments, cwd=cwd, gigabytes=gigabytes, seconds=seconds)
