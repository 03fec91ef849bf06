"""A fork server, which lets the jobs on one machine share their imports.

Importing PyTorch, pandas and the plotting libraries takes seconds, which is longer than most jobs work. The server
imports what a script needs once, and runs each job in a fork of itself. A job is still a process of its own, in the
workflow's process group, with its own environment, signals and exit status. The server loads no plug-in and never
touches a GPU.

    Snakemake ── server ─┬─ monitor ── job
                         └─ monitor ── job

A monitor reports the job's process ID and exit status to Snakemake. It blocks all signals, so that Snakemake can wait
for a job that writes its checkpoints after Ctrl-C has ended the server.
"""

import ast
import atexit
import gc
import inspect
import io
import json
import os
import runpy
import signal
import socket
import subprocess
import sys
import tempfile
import threading
import traceback
import weakref
from collections.abc import Callable, Iterator
from contextlib import AbstractContextManager, suppress
from importlib import import_module
from pathlib import Path
from typing import NamedTuple, NoReturn

SWITCH = "OUTAGEFL_FORK"  # with this environment variable set to 0, every job starts a new interpreter
# Snakemake sets these variables to a job's number of threads. Libraries read them when they are imported.
ONE_THREAD = dict.fromkeys(
    [
        *(f"{library}_NUM_THREADS" for library in ("OMP", "GOTO", "OPENBLAS", "MKL", "NUMEXPR")),
        "VECLIB_MAXIMUM_THREADS",
    ],
    "1",
)
# The options of the allocator in pyarrow, which by default starts a thread when pyarrow is imported.
ARROW_ALLOCATOR = "JE_ARROW_MALLOC_CONF"
# Slow modules that a script imports only while it runs. The server also imports those at the top of the script.
# A module that is missing here costs time, and changes no result.
_READING = ("pyarrow.parquet", "pyarrow.dataset", "pyarrow.acero", "pyarrow.pandas_compat")
_TABULATING = (*_READING, "statsmodels.stats.weightstats", "statsmodels.stats.multitest", "pandas.io.formats.style")
_DRAWING = (*_TABULATING, "seaborn", "matplotlib.backends.backend_agg", "matplotlib.backends.backend_pdf")
LATE_IMPORTS = {
    "scenarios.py": ("networkx",),
    "train.py": ("outagefl.execution.training.train_job", "llvmlite.binding", *_READING),
    "comparisons.py": _TABULATING,
    "table.py": _TABULATING,
    "figure.py": _DRAWING,
    "theory.py": _DRAWING,
}
STEP_KINDS = "outagefl.analysis.steps.kinds."  # these modules import their writers late, so the server does it for them


class Request(NamedTuple):
    """A job for the server.

    Attributes:
        script: The path of the workflow's script, from which the server learns what to import.
        file: The file to run, which is Snakemake's copy of the script with the job's parameters.
        folder: The job's working directory.
        environment: The job's environment variables.
    """

    script: str
    file: str
    folder: str
    environment: dict[str, str]


def is_available() -> bool:
    """Return whether jobs may be forked. The system libraries of macOS do not survive a fork."""
    return sys.platform == "linux" and os.environ.get(SWITCH) != "0"


class ForkServer:
    """Snakemake's side of the server. The process starts with the first job, and again if it has been killed."""

    def __init__(self) -> None:
        self._lock = threading.Lock()  # Snakemake runs each job in a thread
        self._running: tuple[subprocess.Popen[bytes], socket.socket] | None = None

    def run(self, request: Request, watch: Callable[[int], AbstractContextManager[object]]) -> int:
        """Run a job, and return its exit status, or the negative number of the signal that has ended it.

        Args:
            request: The job.
            watch: Takes the job's process ID, and returns a context that is open while the job runs.
        """
        ours, theirs = socket.socketpair()
        with ours, ours.makefile("rb") as replies:
            try:
                with theirs, self._lock:
                    socket.send_fds(self._connection(), [b"."], [theirs.fileno()])
                ours.sendall(json.dumps(request).encode() + b"\n")
                pid = int(replies.readline())
                with watch(pid):
                    return int(replies.readline())
            except (ConnectionError, ValueError):  # a signal has ended the server before the job began, or the monitor
                return -signal.SIGKILL

    def close(self) -> None:
        """End the server, and wait for it, so that the CPU time of the jobs counts as that of Snakemake's children."""
        with self._lock:
            if self._running:
                process, connection = self._running
                connection.close()
                process.wait()
                self._running = None

    def _connection(self) -> socket.socket:
        if self._running and self._running[0].poll() is not None:
            self._running[1].close()
            self._running = None
        if not self._running:
            ours, theirs = socket.socketpair()
            with theirs:
                process = subprocess.Popen([sys.executable, __file__], stdin=theirs.fileno(), env=_server_environment())
            self._running = process, ours
        return self._running[1]


def _server_environment() -> dict[str, str]:
    """Return an environment in which imports start no thread, whose locks a fork could inherit while they are held."""
    allocator = ",".join(filter(None, [os.environ.get(ARROW_ALLOCATOR), "background_thread:false"]))
    # PYTHONSAFEPATH keeps the files in this folder from hiding modules of the same names.
    return {**os.environ, **ONE_THREAD, ARROW_ALLOCATOR: allocator, "PYTHONSAFEPATH": "1"}


def serve() -> None:
    """Fork a job for each request, until Snakemake closes the socket that is this process's standard input."""
    requests = socket.socket(fileno=os.dup(0))
    with open(os.devnull, "rb") as nothing:
        os.dup2(nothing.fileno(), 0)
    gc.set_threshold(200_000)  # imports leave little garbage, and looking for it would take a third of their time
    try:
        request = _fork_jobs(requests)
    except KeyboardInterrupt:
        return
    if request:
        _run_job(request)


def _fork_jobs(requests: socket.socket) -> Request | None:
    """Return a request in the process of each new job, and None in the server when it ends."""
    imported: set[str] = set()
    while descriptors := socket.recv_fds(requests, 1, 1)[1]:
        with socket.socket(fileno=descriptors[0]) as connection:
            with connection.makefile("rb") as stream:
                if not (line := stream.readline()).endswith(b"\n"):
                    continue  # Snakemake was killed in the middle of the request
            request = Request(*json.loads(line))
            if request.script not in imported:
                imported.add(request.script)
                _import_for(Path(request.script))
            blocked = signal.pthread_sigmask(signal.SIG_BLOCK, signal.valid_signals())
            is_server = os.fork()
            if not is_server:
                requests.close()
                if job := os.fork():
                    _monitor(job, connection)
            signal.pthread_sigmask(signal.SIG_SETMASK, blocked)
            if not is_server:
                return request
        _collect_monitors(os.WNOHANG)
    _collect_monitors(0)
    return None


def _import_for(script: Path) -> None:
    """Import the modules that a script needs. If an import fails, the job repeats it and reports the error."""
    with suppress(Exception):
        for module in ("snakemake.io", "snakemake.iocontainers", *_imports(script), *LATE_IMPORTS.get(script.name, ())):
            import_module(module)
        if records := sys.modules.get("outagefl.execution.provenance.records"):
            records.environment(started=0)  # looks up the commit and the libraries' versions for all jobs
    # Otherwise every job would look for garbage among the imports, and unregister PyTorch's operators when it ends.
    gc.freeze()
    for finalizer in list(weakref.finalize._registry):  # type: ignore[attr-defined]
        finalizer.atexit = False
    sys.stdout.flush()
    sys.stderr.flush()


def _imports(script: Path) -> Iterator[str]:
    for node in ast.parse(script.read_bytes()).body:
        if isinstance(node, ast.Import):
            yield from (alias.name for alias in node.names)
        elif isinstance(node, ast.ImportFrom) and node.module:
            yield node.module
            if node.module.startswith(STEP_KINDS):
                yield from _all_imports(node.module)


def _all_imports(module: str) -> Iterator[str]:
    """Yield the modules from which a module imports names, also inside its functions."""
    for node in ast.walk(ast.parse(inspect.getsource(import_module(module)))):
        if isinstance(node, ast.ImportFrom) and node.module:
            yield node.module


def _monitor(job: int, connection: socket.socket) -> NoReturn:
    """Send the job's process ID, and its exit status when it has ended."""
    try:
        with suppress(OSError):  # the job goes on if Snakemake has been killed
            connection.sendall(b"%d\n" % job)
        connection.sendall(b"%d\n" % os.waitstatus_to_exitcode(os.waitpid(job, 0)[1]))
    finally:
        os._exit(0)


def _collect_monitors(options: int) -> None:
    with suppress(ChildProcessError):
        while os.waitpid(-1, options)[0]:
            pass


def _run_job(request: Request) -> NoReturn:
    """Run the job's file as ``python FILE`` would."""
    with suppress(OSError):  # the name that `top` and `ps -e` show
        Path("/proc/self/comm").write_text(Path(request.script).name, encoding="utf-8")
    os.chdir(request.folder)
    os.environ.pop("PYTHONSAFEPATH")
    os.environ.update(request.environment)
    tempfile.tempdir = None  # an import may have looked it up in the server's environment
    sys.argv = [request.file]
    status = 1
    try:
        runpy.run_path(request.file, run_name="__main__")
        status = 0
    except SystemExit as stop:
        if stop.code is None or isinstance(stop.code, int):
            status = stop.code or 0
        else:
            print(stop.code, file=sys.stderr)
    except BaseException:
        traceback.print_exc()
    finally:
        _exit(status)


def _exit(status: int) -> NoReturn:
    """End the process as Python would, except for freeing all modules, which would take half a second in every job."""
    try:
        threading._shutdown()  # type: ignore[attr-defined]
        atexit._run_exitfuncs()
        files = [each for each in gc.get_objects() if type(each) in (io.TextIOWrapper, io.BufferedWriter)]
        for file in (*files, sys.stdout, sys.stderr):
            with suppress(OSError, ValueError):  # the disk is full, or the file is closed
                file.flush()
    finally:
        os._exit(status)


if __name__ == "__main__":
    serve()
