"""A Python that starts at once: each call is a fork of a process that has imported PyTorch and the like.

These imports take longer than everything else that a job of a tiny workflow does. Tests of signals and of start-up
call ``sys.executable`` instead.
"""

import atexit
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
from multiprocessing import get_context
from multiprocessing.process import BaseProcess
from pathlib import Path

SLOW_TO_IMPORT = (
    *("torch", "pandas", "pyarrow.parquet", "scipy.stats", "sklearn.datasets", "networkx", "matplotlib.pyplot"),
    *("snakemake.cli", "snakemake.report", "smart_open", "nbformat", "jsonschema", "pydantic", "jinja2"),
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
# Hands its arguments, folder, environment and streams to the process that forks, and ends as the fork does.
# It imports only what is written in C: json and socket would take longer than the rest of its life.
CLIENT = """#!/usr/bin/env -S {python} -IS
import _socket, _struct, marshal, os, sys
server = _socket.socket(_socket.AF_UNIX, _socket.SOCK_SEQPACKET)
server.connect({address!r})
streams = (_socket.SOL_SOCKET, _socket.SCM_RIGHTS, _struct.pack("3i", 0, 1, 2))
server.sendmsg([marshal.dumps([sys.argv[1:], os.getcwd(), dict(os.environ)])], [streams])
sys.exit(int(server.recv(9)))
"""


@cache
def python() -> str:
    """The path of a program that is called like Python, with a script, ``-m`` and a module, or ``-c`` and code."""
    return start(os.environ)


def start(environment: Mapping[str, str], *modules: str) -> str:
    """Such a program of its own, with more ``modules``. Preloaded libraries come from ``environment``."""
    folder = Path(tempfile.mkdtemp(prefix="python-"))
    if not hasattr(os, "pidfd_open"):
        return plain(folder)
    environment = {**environment, "PYTHONDONTWRITEBYTECODE": "1"}
    pipe = subprocess.PIPE
    server = subprocess.Popen([sys.executable, __file__, folder, *modules], stdin=pipe, stdout=pipe, env=environment)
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
    for name in (*SLOW_TO_IMPORT, *modules):
        import_module(name)
    import_module("pydantic").create_model("First", field=int)  # the first model searches all packages for plug-ins
    import_module("PIL.Image").preinit()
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
                process = FORKS.Process(target=run, args=(*marshal.loads(call), streams))
                process.start()
                for stream in streams:
                    os.close(stream)
                calls[os.pidfd_open(process.pid)] = process, connection
    shutil.rmtree(folder)


def run(arguments: list[str], folder: str, environment: dict[str, str], streams: list[int]) -> None:
    """What Python does with a command line."""
    for number, stream in enumerate(streams):
        os.dup2(stream, number)
        os.close(stream)
    sys.stdin = os.fdopen(0)  # multiprocessing has closed it
    os.chdir(folder)
    os.environ.clear()
    os.environ.update(environment)
    sys.path[:1] = map(os.path.abspath, filter(None, environment.get("PYTHONPATH", "").split(os.pathsep)))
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
