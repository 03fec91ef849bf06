"""A Python that starts at once: each call is a fork of a process that has imported PyTorch and the like.

These imports take longer than everything else that a job of a tiny workflow does. ``preloaded.py`` adds our own
library. Tests of start-up, and of signals other than SIGKILL for a whole group, call ``sys.executable`` instead.
"""

import atexit
import compileall
import ctypes
import gc
import marshal
import os
import runpy
import select
import shlex
import shutil
import site
import socket
import subprocess
import sys
import tempfile
import weakref
from collections.abc import Mapping
from contextlib import suppress
from functools import cache
from importlib import import_module
from itertools import islice
from multiprocessing import get_context
from multiprocessing.process import BaseProcess
from pathlib import Path

from tests.paths import REPOSITORY
from tests.workflow.preloaded import Libraries

SLOW_TO_IMPORT = (
    *("torch", "pandas", "pyarrow.parquet", "scipy.stats", "sklearn.datasets", "networkx", "matplotlib.pyplot"),
    *("snakemake.cli", "snakemake.report", "smart_open", "nbformat", "jsonschema", "pydantic", "jinja2"),
    *("snakemake.workflow", "snakemake.executors.local", "snakemake.executors.dryrun", "snakemake.script", "pulp"),
    *("statsmodels.stats.weightstats", "statsmodels.stats.proportion", "statsmodels.stats.multitest", "seaborn"),
    *("matplotlib.backends.backend_pdf", "matplotlib.backends.backend_agg", "pandas.io.formats.style"),
    *(
        "pyarrow.dataset",
        "pyarrow.acero",
        "pyarrow.pandas_compat",
        "llvmlite.binding",
    ),
)
FORKS = get_context("fork")
PIDFD_OPEN = 434  # the number of this system call on Linux
# Hands its arguments, folder, environment, group and streams to the process that forks, and ends as the fork does.
# It imports only what is written in C: json and socket would take longer than the rest of its life.
CLIENT = """#!/usr/bin/env -S {python} -IS
import _socket, _struct, marshal, os, sys
server = _socket.socket(_socket.AF_UNIX, _socket.SOCK_SEQPACKET)
server.connect({address!r})
streams = (_socket.SOL_SOCKET, _socket.SCM_RIGHTS, _struct.pack("3i", 0, 1, 2))
server.sendmsg([marshal.dumps([sys.argv[1:], os.getcwd(), dict(os.environ), os.getpgrp()])], [streams])
sys.exit(int(server.recv(9)))
"""


@cache
def python() -> str:
    """The path of a program that is called like Python, with a script, ``-m`` and a module, or ``-c`` and code."""
    return start(os.environ)


def start(environment: Mapping[str, str], *modules: str) -> str:
    """Such a program of its own, with more ``modules``. Preloaded libraries come from ``environment``."""
    folder = Path(tempfile.mkdtemp(prefix="python-"))
    if sys.platform != "linux":
        return plain(folder)
    command = [sys.executable, "-m", __name__, folder, *modules]
    # Each call brings its own path, and must not see that of the test which happened to come first.
    environment = {name: value for name, value in environment.items() if name != "PYTHONPATH"}
    pipe = subprocess.PIPE
    server = subprocess.Popen(command, stdin=pipe, stdout=pipe, cwd=REPOSITORY, env=environment)
    atexit.register(server.communicate)  # closes the pipe; so does the end of this process, however it comes
    assert server.stdout.readline() == b"ready\n"
    return str(folder / "python")


def plain(folder: Path) -> str:
    """This Python as it is, where the system is not Linux. A script, since a link to it would lose its packages."""
    program = folder / "python"
    program.write_text(f'#!/bin/sh\nexec {shlex.quote(sys.executable)} "$@"\n')
    program.chmod(0o755)
    atexit.register(shutil.rmtree, folder)
    return str(program)


def serve(folder: Path, modules: list[str]) -> None:
    """Fork for every call until standard input ends."""
    gc.set_threshold(100_000)  # imports leave little garbage
    for name in (*SLOW_TO_IMPORT, *modules):
        import_module(name)
    import_module("pydantic").create_model("First", field=int)  # the first model searches all packages for plug-ins
    # So does each of these registries. That of the executors is left to the forks, because its plug-in queries Slurm.
    for kind in ("storage", "report", "logger", "scheduler"):
        getattr(import_module(f"snakemake_interface_{kind}_plugins.registry"), f"{kind.title()}PluginRegistry")()
    import_module("PIL.Image").preinit()
    # Snakemake would read the memory map of every job twice a second, which takes a tenth of these tests' time.
    import_module("snakemake.benchmark").BENCHMARK_INTERVAL_SHORT = 30
    # PyTorch would unregister its operators at the end of every fork.
    for finalizer in weakref.finalize._registry:
        finalizer.atexit = False
    gc.freeze()  # else every fork looks for garbage in all that was imported
    program = folder / "python"
    program.write_text(
        CLIENT.format(python=shlex.quote(os.path.realpath(sys.executable)), address=str(folder / "socket"))
    )
    program.chmod(0o755)
    sys.executable = str(program)  # Snakemake starts its jobs with it
    libraries = Libraries()
    for name in [name for name in sys.modules if name.partition(".")[0] == "tests"]:
        del sys.modules[name]  # a project may have a package of this name
    calls: dict[int, tuple[BaseProcess, socket.socket]] = {}  # by the file that is ready when the process has ended
    with socket.socket(socket.AF_UNIX, socket.SOCK_SEQPACKET) as server:
        server.bind(str(folder / "socket"))
        server.listen()
        print("ready", flush=True)
        while sys.stdin not in (ready := select.select([server, sys.stdin, *calls], [], [])[0]):
            for ended in calls.keys() & ready:
                process, connection = calls.pop(ended)
                os.close(ended)
                process.join()
                status = process.exitcode if process.exitcode >= 0 else 128 - process.exitcode  # as a shell puts it
                with connection, suppress(BrokenPipeError):  # who called has been killed
                    connection.send(str(status).encode())
            if server in ready:
                connection, _ = server.accept()
                call, streams, *_ = socket.recv_fds(connection, 1 << 20, 3)
                arguments, directory, environment, group = marshal.loads(call)
                libraries.prepare(directory, environment)
                process = FORKS.Process(target=run, args=(arguments, directory, environment, group, streams, libraries))
                process.start()
                for stream in streams:
                    os.close(stream)
                calls[pidfd_open(process.pid)] = process, connection
    shutil.rmtree(folder)


def pidfd_open(pid: int) -> int:
    """``os.pidfd_open``, which conda's Python is built without."""
    file = ctypes.CDLL(None, use_errno=True).syscall(PIDFD_OPEN, pid, 0)
    if file < 0:
        raise OSError(ctypes.get_errno(), "pidfd_open failed")
    return file


def keep_byte_code(imported_before: int) -> None:
    """Compile the installed modules that a fork has imported. The set-up compiles only the common ones."""
    # Only the last ones are touched, since a fork copies each page of memory in which a reference count changes.
    for name in list(islice(reversed(sys.modules), max(0, len(sys.modules) - imported_before))):
        if name.startswith("outagefl"):
            continue
        file = getattr(sys.modules[name], "__dict__", {}).get("__file__")
        if isinstance(file, str) and file.startswith(sys.prefix):
            compileall.compile_file(file, quiet=2)


def run(
    arguments: list[str], folder: str, environment: dict[str, str], group: int, streams: list[int], libraries: Libraries
) -> None:
    """What Python does with a command line."""
    try:
        os.setpgid(0, group)  # so that killing the caller's group kills this fork too
    except PermissionError:  # the caller has a session of its own, or has ended
        os.setpgid(0, 0)
    for number, stream in enumerate(streams):
        os.dup2(stream, number)
        os.close(stream)
    sys.stdin = os.fdopen(0)  # multiprocessing has closed it
    os.chdir(folder)
    os.environ.clear()
    os.environ.update(environment)
    sys.path[:1] = map(os.path.abspath, filter(None, environment.get("PYTHONPATH", "").split(os.pathsep)))
    sys.meta_path.insert(0, libraries)
    sys.dont_write_bytecode = True  # Python would miss an edit that keeps a file's size and comes within a second
    atexit.register(keep_byte_code, len(sys.modules))
    site.execsitecustomize()
    arguments = arguments[arguments[0].startswith("-W") :]
    try:
        if arguments[0] == "-c":
            exec(arguments[1], {"__name__": "__main__"})
        elif arguments[0] == "-m":
            sys.path.insert(0, folder)
            sys.argv = arguments[1:]
            runpy.run_module(arguments[1], run_name="__main__", alter_sys=True)
        else:
            sys.argv = arguments
            runpy.run_path(arguments[0], run_name="__main__")
    finally:
        atexit._run_exitfuncs()


if __name__ == "__main__":
    serve(Path(sys.argv[1]), sys.argv[2:])
