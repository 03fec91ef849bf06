"""The log of a job. It holds all the job's output, and ends with a one-line, actionable message if the job fails."""

import errno
import faulthandler
import io
import logging
import os
import re
import shutil
import signal
import sys
from collections.abc import Collection, Iterator
from contextlib import contextmanager, suppress
from pathlib import Path
from traceback import extract_tb

from outagefl.errors import OutageflError
from outagefl.execution.gpu.memory import describe_shortage, is_out_of_memory
from outagefl.execution.provenance.records import allocation
from outagefl.plugins import folders
from outagefl.simulation.metric_info import MetricInfo

log = logging.getLogger(__name__)
SCARCE = 100e6  # a disk with fewer free bytes counts as full
TAIL = 20_000  # bytes at the end of a log, enough for one line about each run in training, including batched runs
PROGRESS = "%s: round %d/%d, %s, ETA %.0f s"  # the log line that reports a run's progress, with ``logged_score``
ROUND = "%s: round %d/%d, accuracy %.3f, ETA %.0f s"  # the same line if the score is the accuracy
TRIAL = "trial %d of at most %d: %s: %s"  # the log line that reports a trial of a search, with its values and score
_TRIAL_PATTERN = re.compile(r"^trial (\d+) of at most ", re.MULTILINE)
_PROGRESS_PATTERN = re.compile(
    r"(\S+): round (\d+)/(\d+), (\w+) (-?(?:[\d.]+(?:e[+-]\d+)?|inf|nan))( [^\n]*?)?(?:, ETA|$)", re.MULTILINE
)
WARNING = "outagefl: warning: "  # begins a line of a log that is also shown in the terminal
MORE_MEMORY = "start fewer jobs at a time (--cores 1), or on a cluster raise mem_mb in your profile"

# Signals that by default end a job without a message. For some of them, training saves a checkpoint (``interrupts``).
ENDING = (signal.SIGTERM, signal.SIGHUP, signal.SIGQUIT, signal.SIGXCPU, signal.SIGUSR1, signal.SIGUSR2, signal.SIGALRM)
CRASHES = {  # the beginning of ``faulthandler``'s text in the log → the signal
    "Segmentation fault": "SIGSEGV",
    "Bus error": "SIGBUS",
    "Illegal instruction": "SIGILL",
    "Floating": "SIGFPE",
    "Aborted": "SIGABRT",
}
_CRASH = re.compile(
    rf"Fatal Python error: ({'|'.join(CRASHES)})(?:.*?\nCurrent thread [^\n]*\n +(File [^\n]*))?", re.DOTALL
)


class Terminated(SystemExit):
    """Raised on a signal such as SIGTERM. It ends the whole job, whereas other errors end only the current step."""


def _terminate(number: int, _: object) -> None:
    raise Terminated(f"outagefl: interrupted by {signal.Signals(number).name}")


@contextmanager
def logged(log_file: str) -> Iterator[None]:
    """Redirect the output of the body, and of its child processes, to a log file.

    An error that the user or the machine caused is written as one line, and the process exits with the error's status.
    Other exceptions keep their tracebacks.
    """
    screen = os.dup(2)
    with open(log_file, "w", encoding="utf-8") as stream:
        for descriptor in (1, 2):
            os.dup2(stream.fileno(), descriptor)
    for output in (sys.stdout, sys.stderr):
        if isinstance(output, io.TextIOWrapper):  # a log is UTF-8 in every locale
            output.reconfigure(encoding="utf-8", errors="backslashreplace")
    logging.basicConfig(format="%(asctime)s %(message)s", datefmt="%H:%M:%S", stream=sys.stderr)
    logging.getLogger("outagefl").setLevel(logging.INFO)
    for each in ENDING:
        if each == signal.SIGTERM or signal.getsignal(each) is signal.SIG_DFL:  # `nohup` ignores SIGHUP
            signal.signal(each, _terminate)
    faulthandler.enable(2)
    if slurm := allocation():
        log.info("on %s", ", ".join(f"{name}={value}" for name, value in slurm.items()))
    try:
        yield
    except KeyboardInterrupt:  # no signal handler, because a SystemExit inside a step would end only that step
        sys.exit("outagefl: interrupted by SIGINT")
    except (OutageflError, MemoryError, OSError) as error:
        line = f"outagefl: {format_error(error)}\n"
        try:
            sys.stderr.write(line)
            sys.stderr.flush()
        except OSError:  # the log cannot be written, for example because the disk is full
            os.write(screen, line.encode())
        sys.exit(getattr(error, "status", 1))


def last_lines(file: Path, since: float) -> list[str]:
    """Return the last lines of a log, without their timestamps.

    Args:
        file: The log.
        since: A time in seconds since the epoch. A log that is older, or missing, gives no lines.
    """
    with suppress(FileNotFoundError), open(file, "rb") as stream:
        if (status := os.fstat(stream.fileno())).st_mtime >= since:
            stream.seek(-min(TAIL, status.st_size), os.SEEK_END)
            text = stream.read().decode(errors="replace")
            return re.sub(r"^\d\d:\d\d:\d\d ", "", text, flags=re.MULTILINE).splitlines()
    return []


def logged_score(value: float, metric: MetricInfo) -> str:
    """Format a score, as an engine reports it, for a ``PROGRESS`` line."""
    if metric == MetricInfo():
        return f"accuracy {value:.3f}"
    return f"{metric.name} {100 * value if metric.is_percent else value:.4g} {metric.unit}".rstrip()


def training_progress(text: str) -> Iterator[tuple[str, int, int, float]]:
    """Yield the run's name, the round, the number of rounds and the logged score from each ``PROGRESS`` line."""
    for name, done, total, _, value, _ in _PROGRESS_PATTERN.findall(text):
        yield name, int(done), int(total), float(value)


def finished_trials(text: str) -> int:
    """Return the number of the last trial that a search's log reports, or 0."""
    return max(map(int, _TRIAL_PATTERN.findall(text)), default=0)


def training_scores(text: str) -> Iterator[tuple[str, int, str, str, float]]:
    """Yield the run's name, the round, and the name, unit and value of the score from each ``PROGRESS`` line."""
    for name, done, _, score, value, unit in _PROGRESS_PATTERN.findall(text):
        if (score, unit) == ("accuracy", ""):
            yield name, int(done), score, "%", 100 * float(value)
        else:
            yield name, int(done), score, unit.strip(), float(value)


def warnings_in(text: str) -> list[str]:
    """Return the lines of a log that are meant for the terminal, without their timestamps."""
    return re.findall(rf"^(?:\d\d:\d\d:\d\d )?({WARNING}.*)", text, flags=re.MULTILINE)


def repeat_warnings(root: Path) -> None:
    """Print each distinct warning of the training jobs that have run since the workflow started."""
    started = (root / ".workflow.lock").stat().st_mtime
    files = [file for file in sorted((root / "logs" / "train").rglob("*.log")) if file.stat().st_mtime >= started]
    texts = (file.read_text(encoding="utf-8", errors="replace") for file in files)
    for warning in dict.fromkeys(warning for text in texts for warning in warnings_in(text)):
        print(warning, file=sys.stderr)


def format_error(error: BaseException) -> str:
    """Return an error as a message for the user. An error from a plug-in also names the plug-in's file and line."""
    if isinstance(error, OutageflError):
        return str(error)
    if is_out_of_memory(error):
        return describe_shortage(error)
    if isinstance(error, MemoryError) or "can't allocate memory" in str(error):  # from NumPy and from torch
        return f"not enough memory ({str(error) or 'none is left'}); {MORE_MEMORY}"
    if isinstance(error, OSError):
        return _format_os_error(error)
    in_plugins = [
        place for place in extract_tb(error.__traceback__) if place.filename.startswith(tuple(map(str, folders())))
    ]
    where = f" ({in_plugins[-1].filename}, line {in_plugins[-1].lineno})" if in_plugins else ""
    return f"{type(error).__name__}: {error}".rstrip(": ") + where


def _format_os_error(error: OSError) -> str:
    """Return the message of an OSError, and add the free space if a disk is full.

    Some libraries report a full disk without an error number. Such an error counts as a full disk if little space is
    free.
    """
    free = {}
    for place in (
        "results" if os.path.exists("results") else os.getcwd(),
        os.path.abspath(".snakemake"),
        os.environ.get("TMPDIR", "/tmp"),
    ):
        with suppress(OSError):
            free[place] = shutil.disk_usage(place).free
    is_scarce = min(free.values(), default=SCARCE) < SCARCE
    if error.errno in (errno.ENOSPC, errno.EDQUOT) or (not error.errno and is_scarce):
        space = ", ".join(f"{count / 1e6:,.0f} MB in {place}" for place, count in free.items())
        return f"{error}; free: {space}; make space, then start the same command again"
    return str(error)


def _format_crash(name: str, place: str | None) -> str:
    """Return the message for a job that crashed with the signal ``name``, at ``place`` in its Python code if known."""
    cause = f"crashed with {name}" + (f" at {place}" if place else "")
    if place and os.path.join("training", "backends") in place:
        cause += (
            "; `backend: autograd` trains without compiled code, "
            "and docs/contributing/training.md says how to clear its cache"
        )
    return cause


def repeat_failures(root: Path, failed: Collection[str]) -> None:
    """Print the last error of every log that was written since the workflow started.

    This is called when the workflow ends. Snakemake prints a failed job's log at once and then continues with the other
    jobs, so the error is easy to miss.

    Args:
        root: The results folder.
        failed: The logs of the jobs that failed. If such a log contains no error, the job was ended by SIGKILL, which a
            process cannot log.
    """
    started = (root / ".workflow.lock").stat().st_mtime  # by the clock of the disk that the logs are on
    for file in sorted((root / "logs").rglob("*.log")):
        text = "\n" + file.read_text(encoding="utf-8", errors="replace").rstrip()
        if file.stat().st_mtime < started or text == "\n":
            continue
        name, last_line = str(file.relative_to(root.parent)), text.splitlines()[-1]
        _, has_error_line, cause = text.rpartition("\noutagefl: ")
        if crash := _CRASH.search(text):
            cause = _format_crash(CRASHES[crash[1]], crash[2])
        elif not has_error_line and "\nTraceback (most recent call last):" in text:
            cause = last_line
        elif not has_error_line and name in failed:
            cause = (
                f"killed by SIGKILL, perhaps because it ran out of memory: {MORE_MEMORY}. Its last line: {last_line}"
            )
        if cause != text:
            print(f"outagefl: {name}: {cause}", file=sys.stderr)
