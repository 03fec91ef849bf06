"""Run the GPU tests and the GPU benchmark on this machine's GPU, and write one file to attach to a bug report.

Everything that touches the GPU runs in a process of its own, so that a crash ends only that part. The file leaves out
the names of the user and the machine, and the paths of the home folder and the repository.
"""

import argparse
import getpass
import os
import platform
import re
import signal
import socket
import subprocess
import sys
import tempfile
from collections import Counter
from collections.abc import Iterator, Sequence
from contextlib import suppress
from pathlib import Path
from typing import NamedTuple

from outagefl.execution.gpu.devices import visible_devices
from outagefl.execution.gpu.sharing import nvidia_smi
from outagefl.files import replacing
from tests.gpu.build import files_on_gpu

REPOSITORY = Path(__file__).parents[2]
PATIENCE = 1800  # seconds, after which a process counts as hanging
PYTHON = (sys.executable, "-u", "-X", "faulthandler")
PYTEST = (*PYTHON, "-m", "pytest", "-p", "no:cacheprovider", "--color=no")
GOOD = ("passed", "skipped", "xfail", "xpass")
DESCRIBE_GPU = """
import torch
from outagefl.execution.gpu.devices import gpu_fault

print(f"torch: {torch.__version__}, for CUDA {torch.version.cuda}")
if fault := gpu_fault():
    raise SystemExit(fault)
gpu = torch.cuda.get_device_properties()
print(f"device: {gpu.name}, compute capability {gpu.major}.{gpu.minor}, {gpu.total_memory / 2**30:.1f} GiB")
print(f"cuDNN: {torch.backends.cudnn.version()}")
"""


class Ended(NamedTuple):
    """A process that has ended, with its outcome in a few words and all that it has printed."""

    outcome: str
    output: str


class Result(NamedTuple):
    """The outcome of a test or of the benchmark, with any output that belongs in the report."""

    name: str
    outcome: str
    output: str = ""


def run(*command: str | Path) -> Ended:
    """Run a command in the repository. Whatever it has started ends with it."""
    with tempfile.TemporaryFile() as output:  # a pipe would stay open while a child of a crashed process lives
        process = subprocess.Popen(
            command, cwd=REPOSITORY, stdin=subprocess.DEVNULL, stdout=output, stderr=output, start_new_session=True
        )
        try:
            status = process.wait(PATIENCE)
            outcome = f"crashed ({signal.strsignal(-status)})" if status < 0 else "failed" if status else "passed"
        except subprocess.TimeoutExpired:
            outcome = f"stopped after {PATIENCE} seconds"
        finally:
            with suppress(ProcessLookupError):
                os.killpg(process.pid, signal.SIGKILL)
            process.wait()
        output.seek(0)
        return Ended(outcome, output.read().decode(errors="replace").strip())


def results_of(file: Path) -> Iterator[Result]:
    """Run the tests of a file. After a failure the rest get a new process, since a CUDA error stays in its process."""
    pytest = (*PYTEST, f"--rootdir={REPOSITORY}")
    listed = run(*pytest, "--collect-only", "-q", file)
    if listed.outcome != "passed":
        yield Result(file.name, *listed)
        return
    waiting = re.findall(r"^\S*::(.+)$", listed.output.partition("\n\n")[0], re.MULTILINE)
    while waiting:
        ended = run(*pytest, "-v", "--exitfirst", "--tb=short", *(f"{file}::{test}" for test in waiting))
        # pytest prints a test's name when it starts, and its outcome when it has ended.
        lines = (re.search(rf"^\S*::{re.escape(test)}(?: |$)(\w*)", ended.output, re.MULTILINE) for test in waiting)
        outcomes = [line[1].lower() for line in lines if line]
        if not outcomes:
            yield Result(file.name, "failed" if ended.outcome == "passed" else ended.outcome, ended.output)
            return
        results = [Result(f"{file.name}::{test}", outcome) for test, outcome in zip(waiting, outcomes, strict=False)]
        if ended.outcome != "passed":
            results[-1] = Result(results[-1].name, *ended)
        yield from results
        waiting = waiting[len(results) :]


def benchmark(quick: bool) -> Result:
    """Run benchmarks/gpu.py, whose table has all its figures."""
    with tempfile.TemporaryDirectory() as folder:
        options = ["--device", "cuda", "--json", f"{folder}/gpu.json", *(["--quick"] if quick else [])]
        return Result("benchmarks/gpu.py", *run(*PYTHON, "benchmarks/gpu.py", *options))


def describe_machine() -> list[str]:
    """Return the lines of the report that need no GPU."""
    commit = "unknown"
    with suppress(OSError):  # there is no git
        described = run("git", "describe", "--always", "--dirty", "--abbrev=12", "--exclude=*")
        commit = described.output if described.outcome == "passed" else commit
    cards = nvidia_smi("--query-gpu=name,driver_version,memory.total,memory.used,compute_mode", "--format=csv")
    return [
        f"commit: {commit}",
        f"system: {platform.system()} {platform.release()} on {platform.machine()}, {os.cpu_count()} cores",
        f"Python: {platform.python_version()}",
        f"driver, by nvidia-smi: {(cards or 'the program is missing or fails').strip()}",
    ]


def anonymous(text: str) -> str:
    """Replace what identifies the user, the machine or its GPUs."""
    places = {sys.prefix: "<python>", sys.base_prefix: "<python>", str(REPOSITORY): "<repository>"}
    places |= {tempfile.gettempdir(): "<tmp>", os.path.expanduser("~"): "<home>"}
    places |= {os.path.realpath(place): name for place, name in places.items()}
    for place in sorted(places.keys() - {"/", "~"}, key=len, reverse=True):
        text = re.sub(rf"{re.escape(place)}(?![\w-])", places[place], text)
    host = socket.gethostname()
    names = {host: "<host>", host.partition(".")[0]: "<host>"}
    with suppress(KeyError, OSError):  # a container's user may have no name
        names[getpass.getuser()] = "<user>"
    for name in filter(None, names):
        text = re.sub(rf"(?<![\w<]){re.escape(name)}(?!\w)", names[name], text)
    return re.sub(r"\b(GPU|MIG)-[0-9a-f]{8}[0-9a-f-]*", r"\1-<uuid>", text)


def write(target: Path, facts: Sequence[str], summary: str, results: Sequence[Result]) -> None:
    """Write the report, whole or not at all."""
    parts = [f"outagefl GPU report: {summary}", "\n".join(facts)]
    parts.append("\n".join(f"{result.outcome:8} {result.name}" for result in results))
    parts += [f"######## {result.name}: {result.outcome}\n\n{result.output}" for result in results if result.output]
    with replacing(target) as file:
        file.write_text(anonymous("\n\n".join(filter(None, parts))) + "\n", encoding="utf-8")


def all_results(quick: bool) -> Iterator[Result]:
    """Run the tests and then the benchmark."""
    for file in files_on_gpu():
        print(f"Running {file.name} …", flush=True)
        yield from results_of(file)
    print("Running the benchmark …", flush=True)
    yield benchmark(quick)


def main(arguments: Sequence[str] | None = None) -> int:
    """Return 0 if there is a GPU and nothing has failed on it."""
    parser = argparse.ArgumentParser(prog="make test-gpu ARGS=", description=__doc__)
    parser.add_argument("--quick", action="store_true", help="run the benchmark with small stacks and batches")
    parser.add_argument("--output", type=Path, default=Path("gpu-report.txt"), metavar="FILE")
    options = parser.parse_args(arguments)
    if first := next(iter(visible_devices()), None):  # some tests would otherwise take another than the described one
        os.environ.update(CUDA_VISIBLE_DEVICES=first, CUDA_DEVICE_ORDER="PCI_BUS_ID")
    gpu = run(*PYTHON, "-Wignore", "-c", DESCRIBE_GPU)
    facts, results = [*describe_machine(), gpu.output], []
    print(*facts, sep="\n", flush=True)
    if gpu.outcome != "passed":
        write(options.output, facts, "no usable GPU", results)
        print(f"No usable GPU was found, so nothing was tested. If this machine has one, see {options.output}.")
        return 1
    write(options.output, facts, "unfinished", results)  # a time limit may end this process at any moment
    try:
        for result in all_results(options.quick):
            results.append(result)
            write(options.output, facts, "unfinished", results)
            print(f"{result.outcome:8} {result.name}", flush=True)
    except KeyboardInterrupt:
        print(f"Interrupted. The results so far are in {options.output}.")
        return 130
    counts = Counter(result.outcome.split()[0] for result in results)
    summary = ", ".join(f"{count} {outcome}" for outcome, count in counts.items())
    write(options.output, facts, summary, results)
    print(f"{summary}. Please attach {options.output} to a bug report, also if all is well.")
    return 0 if all(outcome in GOOD for outcome in counts) else 1


if __name__ == "__main__":
    sys.exit(main())
