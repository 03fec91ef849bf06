"""Compare the fast path with the plain one in a process of its own, which may crash, hang or lose its CUDA context.

The plain path runs first. Whatever goes wrong afterwards is the fault of the fast path, unless it is an accident.
"""

import json
import logging
import math
import os
import pickle
import re
import signal
import subprocess
import sys
import time
from contextlib import suppress
from dataclasses import asdict, dataclass
from pathlib import Path
from tempfile import TemporaryDirectory
from typing import Literal

import torch

from outagefl.execution.gpu.comparison import TOLERANCES, Subject, compute, disagreement
from outagefl.execution.gpu.memory import is_out_of_memory
from outagefl.execution.gpu.sharing import inherit_memory_limit
from outagefl.execution.training.interrupts import raise_if_interrupted
from outagefl.files import write_json
from outagefl.simulation.training.shortage import found_no_algorithm

log = logging.getLogger(__name__)

COMMAND = [sys.executable, "-m", "outagefl.execution.gpu.check_process"]
SUBJECT, OUTCOME, OUTPUT = "subject.pickle", "outcome.json", "output.log"  # files in the process's folder
FAST_PATH_BEGUN = "fast"  # an empty file
POLL = 0.2  # seconds
PLAIN_SECONDS = 600  # the time limit of the plain path
FAST_SECONDS, FAST_FACTOR = 120, 10  # the fast path gets so many seconds, plus so many times the plain path's time
CRASHES = (signal.SIGSEGV, signal.SIGBUS, signal.SIGILL, signal.SIGFPE, signal.SIGABRT)
# Errors that depend on other processes or on one faulty card. NVIDIA's libraries fail to start when memory is short.
ACCIDENTS = re.compile(r"busy or unavailable|STATUS_NOT_INITIALIZED|can't allocate memory|ECC error|NVLink error")
LONGEST_REASON = 200  # characters


@dataclass(frozen=True)
class Outcome:
    """What is known about the fast path for one network on one kind of GPU.

    Attributes:
        check: ``inconclusive`` means that an accident or a failure of the plain path has prevented the comparison.
        reason: What has happened, unless the check has passed.
    """

    check: Literal["passed", "failed", "inconclusive"]
    reason: str = ""

    @property
    def backend(self) -> str:
        """The setting ``backend`` with which runs train."""
        return "auto" if self.check == "passed" else "autograd"


def is_accident(error: BaseException) -> bool:
    """Return whether an error comes from the state of the machine, and so says nothing about the code."""
    return is_out_of_memory(error) or isinstance(error, MemoryError | OSError) or bool(ACCIDENTS.search(str(error)))


def summarise(error: BaseException) -> str:
    """Return an error as a short line. It omits amounts of memory, so that all jobs report a shortage alike."""
    if is_out_of_memory(error) and not found_no_algorithm(error):
        return "the GPU ran out of memory"
    first_line = str(error).strip().partition("\n")[0]
    return f"{type(error).__name__}: {first_line:.{LONGEST_REASON}}".rstrip(": ")


def check_in_new_process(subject: Subject) -> Outcome:
    """Compare the paths on the visible GPU, within this job's share of its memory.

    Raises:
        Interrupted: The job has received a stop signal meanwhile.
    """
    torch.cuda.empty_cache()
    environment = os.environ | {"PYTHONPATH": os.pathsep.join(map(os.path.abspath, sys.path))}
    with TemporaryDirectory() as name:
        folder = Path(name)
        (folder / SUBJECT).write_bytes(pickle.dumps(subject))
        with open(folder / OUTPUT, "wb") as output:
            process = subprocess.Popen(
                [*COMMAND, name], env=environment, stdin=subprocess.DEVNULL, stdout=output, stderr=output
            )
        try:
            while process.poll() is None:
                with suppress(subprocess.TimeoutExpired):
                    process.wait(POLL)
                raise_if_interrupted()
        finally:
            process.kill()
            process.wait()
        outcome = _read_outcome(folder, process.returncode)
        if outcome.check != "passed" and (
            text := (folder / OUTPUT).read_text(encoding="utf-8", errors="replace").strip()
        ):
            log.info("output of the check:\n    %s", text.replace("\n", "\n    "))
        return outcome


def _read_outcome(folder: Path, status: int) -> Outcome:
    """Return the outcome that the process has written, or infer one from the way in which it has ended."""
    if (folder / OUTCOME).exists():
        return Outcome(**json.loads((folder / OUTCOME).read_bytes()))
    if status == -signal.SIGALRM:
        ending = "did not finish in time"
    elif -status in CRASHES:
        ending = f"crashed with {signal.Signals(-status).name}"
    elif status < 0:  # for example, because the machine ran out of memory
        return Outcome("inconclusive", f"the check was ended by signal {-status}")
    else:
        ending = f"exited with status {status}"
    if (folder / FAST_PATH_BEGUN).exists():
        return Outcome("failed", f"it {ending}")
    return Outcome("inconclusive", f"the plain path {ending}")


def _compare(folder: Path) -> Outcome:
    """Compare the paths in this process. The alarm ends it even inside a driver's call, or after its job was killed."""
    device, started = torch.device("cuda"), time.monotonic()
    signal.signal(signal.SIGALRM, signal.SIG_DFL)
    signal.alarm(PLAIN_SECONDS)
    torch.set_num_threads(1)
    inherit_memory_limit()
    subject: Subject = pickle.loads((folder / SUBJECT).read_bytes())
    references = {}
    for precision in subject.precisions:
        plain = compute(subject, device, "autograd", precision)
        disturbed = compute(subject, device, "autograd", precision, TOLERANCES[precision].rounding)
        if not (plain.is_finite and disturbed.is_finite):
            return Outcome("inconclusive", "the results of the plain path are not finite")
        references[precision] = plain, disturbed
    (folder / FAST_PATH_BEGUN).touch()
    signal.alarm(math.ceil(FAST_SECONDS + FAST_FACTOR * (time.monotonic() - started)))
    for precision, (plain, disturbed) in references.items():
        if reason := disagreement(compute(subject, device, "auto", precision), plain, disturbed, precision):
            return Outcome("failed", reason)
    return Outcome("passed")


def main(folder: Path) -> None:
    """Compare the paths for the subject in a folder, and write the outcome there."""
    try:
        outcome = _compare(folder)
    except Exception as error:
        log.exception("the check has ended with an error")
        is_fault = (folder / FAST_PATH_BEGUN).exists() and not is_accident(error)
        outcome = Outcome("failed" if is_fault else "inconclusive", summarise(error))
    with suppress(OSError):
        write_json(folder / OUTCOME, asdict(outcome))
        return
    (folder / FAST_PATH_BEGUN).unlink(missing_ok=True)  # a full disk must not count against the fast path


if __name__ == "__main__":
    main(Path(sys.argv[1]))
