"""A worker process of ``compare``, which trains one run at a time.

A worker is a new interpreter. A fork would not survive the threads of a notebook or the system libraries of macOS, and
``multiprocessing`` would execute the user's script again. What a worker prints, logs or warns of is sent to the calling
process, so that it appears in the notebook and passes through the user's filters.
"""

import io
import logging
import os
import pickle
import signal
import subprocess
import sys
import threading
import warnings
from collections.abc import Callable
from contextlib import AbstractContextManager
from functools import partial
from logging.handlers import QueueHandler
from multiprocessing import Pipe
from multiprocessing.connection import Connection
from pathlib import Path
from types import SimpleNamespace
from typing import Any, NamedTuple

import cloudpickle
import numpy as np
from torch.nn.modules import module as torch_module

from outagefl.execution.cache.keys import PlannedRun
from outagefl.execution.orchestration.fork_server import ONE_THREAD
from outagefl.execution.orchestration.job_log import format_error
from outagefl.execution.thread_shares import ThreadShares
from outagefl.execution.training.train_job import train_together
from outagefl.interactive import sending
from outagefl.simulation.training.threads import using_threads

# Returns a context within which the user's code is registered. It is called once in every worker.
Setup = Callable[[], AbstractContextManager[object]]

SETUP_FILE = "setup.pickle"
SHARES_FILE = "threads.json"
GLOBAL_HOOKS = "_global_"  # the prefix of the variables in which PyTorch keeps the hooks for all modules


class WorkerError(Exception):
    """A worker cannot start or continue. Its run has not failed, and another process may train it."""


class _Reply(NamedTuple):
    """The end of a worker's start or of a run. ``cause`` says why the run has failed, and is empty if it has not."""

    cause: str = ""


class WorkerWarning(NamedTuple):
    """A warning that a worker has issued, as the arguments of ``warnings.warn_explicit``."""

    text: str
    category: type[Warning]
    file: str
    line: int


def train_run(path: str, run: PlannedRun, root: Path) -> str:
    """Train a run on the CPU in this process. Return the cause of its failure, or an empty string."""
    errors = train_together({path: run}, root, "cpu")
    return format_error(errors[path]) if errors else ""


def save_setup(setup: Setup, root: Path) -> None:
    """Save the user's code for the workers, with the settings of this process that may change what it computes."""
    global_hooks = {name: hooks for name, hooks in vars(torch_module).items() if name.startswith(GLOBAL_HOOKS)}
    sending.save((setup, np.geterr(), global_hooks), root / SETUP_FILE)


class Worker:
    """The calling process's side of a worker.

    Attributes:
        name: The name under which the worker looks up its number of threads.
    """

    def __init__(self, name: str, root: Path, warn: Callable[[WorkerWarning], None]) -> None:
        """Start the process, without waiting for it.

        Args:
            name: See the attribute.
            root: The folder with the inputs and the saved setup.
            warn: Called with each warning of the worker.
        """
        self.name = name
        self._warn = warn
        self._connection, theirs = Pipe()
        command = [sys.executable, "-P", "-c", f"from {__name__} import serve; serve()"]
        environment = {**os.environ, **ONE_THREAD, "PYTHONPATH": os.pathsep.join(map(os.path.abspath, sys.path))}
        # A terminal sends Ctrl-C to all processes. The worker inherits the blocked signal, and the caller ends it.
        blocked = signal.pthread_sigmask(signal.SIG_BLOCK, {signal.SIGINT})
        try:
            with theirs:
                self._process = subprocess.Popen(
                    [*command, name, str(root), str(theirs.fileno())],
                    stdin=subprocess.PIPE,
                    pass_fds=[theirs.fileno()],
                    env=environment,
                )
        finally:
            signal.pthread_sigmask(signal.SIG_SETMASK, blocked)

    def wait_until_ready(self) -> None:
        """Wait until the worker has loaded the user's code. Raises WorkerError if it cannot."""
        self._ask(None)

    def train(self, path: str, run: PlannedRun) -> str:
        """Train a run like ``train_run``. Raises WorkerError if the worker ends or cannot train at all."""
        return self._ask((path, run))

    def kill(self) -> None:
        """End the process at once. A thread that waits for the worker gets a WorkerError."""
        self._process.kill()

    def close(self) -> None:
        """End the process, and release its pipes."""
        self.kill()
        self._process.communicate()
        self._connection.close()

    def _ask(self, request: tuple[str, PlannedRun] | None) -> str:
        """Send a request unless it is None, and show the worker's output until it replies."""
        try:
            if request:
                self._connection.send(request)
        except OSError:
            raise self._ended() from None
        while not isinstance(message := self._receive(), _Reply):
            if isinstance(message, WorkerError):
                raise message
            if isinstance(message, WorkerWarning):
                self._warn(message)
            else:
                message()
        return message.cause

    def _receive(self) -> Any:
        try:
            return self._connection.recv()
        except (EOFError, OSError):
            raise self._ended() from None

    def _ended(self) -> WorkerError:
        status = self._process.wait()
        if status == -signal.SIGKILL:
            return WorkerError("it was killed, perhaps because it ran out of memory")
        return WorkerError(f"it ended with status {status}")


def serve() -> None:
    """Train the runs that the calling process sends. This is the main function of a worker."""
    name, folder, descriptor = sys.argv[1:]
    root, connection = Path(folder), Connection(int(descriptor))
    threading.Thread(target=_end_with_caller, daemon=True).start()
    lock = threading.RLock()  # the threads of a run may print at the same time

    def send(message: object) -> None:
        with lock:
            connection.send_bytes(cloudpickle.dumps(message))

    try:
        with open(root / SETUP_FILE, "rb") as stream:
            setup, float_errors, global_hooks = pickle.load(stream)
        vars(torch_module).update(global_hooks)
        np.seterr(**float_errors)
        _forward_output(send)
        with setup(), using_threads(partial(ThreadShares(root / SHARES_FILE).read, name)):
            send(_Reply())
            while True:
                path, run = connection.recv()
                send(_Reply(train_run(path, run, root)))
    except (EOFError, ConnectionError):  # the calling process has ended
        return
    except Exception as error:
        send(WorkerError(format_error(error)))


def _end_with_caller() -> None:
    """End this process when its standard input closes, which happens even if the calling process is killed."""
    os.read(0, 1)
    os._exit(0)


def _forward_output(send: Callable[[object], None]) -> None:
    """Send all warnings to the calling process, and all text and log records as calls that show them there."""

    def forward_warning(message: Warning | str, category: type[Warning], file: str, line: int, *_: object) -> None:
        send(WorkerWarning(str(message), category, file, line))

    sys.stdout = _ForwardedText("stdout", send)
    sys.stderr = _ForwardedText("stderr", send)
    warnings.simplefilter("default")
    warnings.showwarning = forward_warning  # type: ignore[assignment]
    queue: Any = SimpleNamespace(put_nowait=lambda record: send(partial(_log, record)))
    logging.getLogger().addHandler(QueueHandler(queue))
    logging.getLogger("outagefl").setLevel(logging.INFO)


class _ForwardedText(io.TextIOBase):
    """Stands in for ``sys.stdout`` or ``sys.stderr``. It sends whole lines, so that those of two workers do not mix."""

    def __init__(self, name: str, send: Callable[[object], None]) -> None:
        self._name = name
        self._send = send
        self._text = ""

    def write(self, text: str) -> int:
        self._text += text
        if text.endswith("\n"):
            self.flush()
        return len(text)

    def flush(self) -> None:
        text, self._text = self._text, ""
        if text:
            self._send(partial(_print, self._name, text))


def _print(stream: str, text: str) -> None:
    print(text, end="", file=getattr(sys, stream))


def _log(record: logging.LogRecord) -> None:
    logger = logging.getLogger(record.name)
    if logger.isEnabledFor(record.levelno):
        logger.handle(record)
