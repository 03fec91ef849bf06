"""What the workflow takes beside an earlier commit: ``python benchmarks/orchestration.py [CASE …]``.

Both commits run at the same time with one core each, so that they meet the same machine. Times are CPU seconds of all
processes, and memory is the peak of the largest. The case ``tenfold`` instead compares two dry runs of this commit:
scale paper as planned for GPUs, and the same with ten times the seeds.
"""

import argparse
import compileall
import json
import os
import subprocess
import sys
import tempfile
from collections.abc import Sequence
from pathlib import Path
from typing import NamedTuple

REPOSITORY = Path(__file__).parents[1]
sys.path.insert(0, str(REPOSITORY / "workflow"))

from outagefl.execution.project import Project  # noqa: E402
from outagefl.study.resolve import seeds_of  # noqa: E402

TABLE = ["--scale", "paper", "--only", "dflaa/table_6", "--device", "cpu"]
CASES = {
    "help": ["outagefl", "--help"],
    "estimate-table": ["outagefl", "estimate", *TABLE],
    "dry-run-table": ["outagefl", "dry-run", *TABLE],
    "dry-run": ["snakemake", "--dry-run", "--cores", "1", "--config", "scale=paper", "device=cpu"],
    "report": ["outagefl", "report", "recorded"],
    "quick": ["outagefl", "reproduce", "--cores", "1", "--hours", "0", "--config", "device=cpu"],
}
TENFOLD = "tenfold"
REPEATED = ("help", "estimate-table", "dry-run-table")  # their first call also fills caches


class Contender(NamedTuple):
    """A module with its arguments, to run in a fresh clone of a commit."""

    label: str
    commit: str
    command: list[str]


def contenders(case: str, against: str) -> list[Contender]:
    """Return what a case compares, beginning with the reference."""
    if case != TENFOLD:
        return [Contender(f"{case} at {commit}", commit, CASES[case]) for commit in (against, "HEAD")]
    overrides = {}
    for name, study in Project.resolve({"scale": "paper"}).resolved.study_settings.items():
        seeds = {each: 10 * len(seeds_of(study.seeds_of_experiment(each))) for each in study.experiments}
        overrides[name] = {"experiments": {each: {"seeds": count} for each, count in seeds.items()}}
    plain = [*CASES["dry-run"][:-1], "device=cuda", "only=[papers]"]
    return [
        Contender("scale paper", "HEAD", plain),
        Contender("ten times its runs", "HEAD", [*plain, f"overrides={json.dumps(overrides)}"]),
    ]


def clone(commit: str, folder: Path) -> None:
    """Make a fresh clone of a commit, with its byte code."""
    subprocess.run(["git", "clone", "--quiet", REPOSITORY, folder], check=True)
    subprocess.run(["git", "checkout", "--quiet", commit], cwd=folder, check=True)
    compileall.compile_dir(folder / "workflow", quiet=1)


def start(command: Sequence[str], folder: Path) -> subprocess.Popen[bytes]:
    """Start a module in a clone."""
    environment = {**os.environ, "PYTHONPATH": str(folder / "workflow")}
    environment.pop("PYTHONDONTWRITEBYTECODE", None)  # as the Makefile does
    with (folder / "output.log").open("w") as log:
        return subprocess.Popen([sys.executable, "-m", *command], cwd=folder, env=environment, stdout=log, stderr=log)


def measure(compared: Sequence[Contender], calls: int) -> None:
    """Print a line for each call of each contender, with the ratio to the first contender."""
    with tempfile.TemporaryDirectory() as scratch:
        by_folder = {Path(scratch, str(place)): each for place, each in enumerate(compared)}
        for folder, each in by_folder.items():
            clone(each.commit, folder)
        for _ in range(calls):
            processes = [start(each.command, folder) for folder, each in by_folder.items()]
            ended = [os.wait4(process.pid, 0) for process in processes]
            first = 0.0
            for (folder, each), (_, status, usage) in zip(by_folder.items(), ended, strict=True):
                if status:
                    sys.exit(f"{each.label} failed:\n{(folder / 'output.log').read_text()[-3000:]}")
                seconds = usage.ru_utime + usage.ru_stime
                first = first or seconds
                print(f"{each.label}: {seconds:.2f} s ({seconds / first:.2f} ×), {usage.ru_maxrss / 1024:.0f} MB")


def main() -> None:
    """Measure the cases that the command line names, or all."""
    names = [*CASES, TENFOLD]
    parser = argparse.ArgumentParser(description=__doc__)
    parser.add_argument("cases", nargs="*", metavar="CASE", help=", ".join(names))
    parser.add_argument("--against", default="7d682b77", metavar="COMMIT")
    arguments = parser.parse_args()
    if unknown := set(arguments.cases).difference(names):
        parser.error(f"{min(unknown)}: expected one of {', '.join(names)}")
    for case in arguments.cases or names:
        measure(contenders(case, arguments.against), calls=3 if case in REPEATED else 1)


if __name__ == "__main__":
    main()
