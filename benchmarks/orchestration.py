"""What the workflow takes beside an earlier commit: ``python benchmarks/orchestration.py [dry-run] [quick]``.

Both commits run at the same time with one core each, so that they meet the same machine. Times are CPU seconds of all
processes, and memory is the peak of the largest.
"""

import argparse
import compileall
import os
import subprocess
import sys
import tempfile
from pathlib import Path

REPOSITORY = Path(__file__).parents[1]
CASES = {
    "dry-run": ["snakemake", "--dry-run", "--cores", "1", "--config", "scale=paper", "device=cpu"],
    "quick": ["outagefl", "reproduce", "--cores", "1", "--hours", "0", "--config", "device=cpu"],
}


def start(commit: str, case: str, folder: Path) -> subprocess.Popen[bytes]:
    """Start a case in a fresh clone of a commit."""
    subprocess.run(["git", "clone", "--quiet", REPOSITORY, folder], check=True)
    subprocess.run(["git", "checkout", "--quiet", commit], cwd=folder, check=True)
    compileall.compile_dir(folder / "workflow", quiet=1)
    environment = {**os.environ, "PYTHONPATH": str(folder / "workflow")}
    with (folder / "output.log").open("w") as log:
        command = [sys.executable, "-m", *CASES[case]]
        return subprocess.Popen(command, cwd=folder, env=environment, stdout=log, stderr=log)


def measure(case: str, commits: list[str]) -> None:
    """Print a line for each commit, with the ratio to the first."""
    with tempfile.TemporaryDirectory() as scratch:
        folders = [Path(scratch, str(place)) for place in range(len(commits))]
        processes = [start(commit, case, folder) for commit, folder in zip(commits, folders, strict=True)]
        ended = [os.wait4(process.pid, 0) for process in processes]
        first = 0.0
        for commit, folder, (_, status, usage) in zip(commits, folders, ended, strict=True):
            if status:
                sys.exit(f"{case} failed at {commit}:\n{(folder / 'output.log').read_text()[-3000:]}")
            seconds = usage.ru_utime + usage.ru_stime
            first = first or seconds
            print(f"{case} at {commit}: {seconds:.1f} s ({seconds / first:.2f} ×), {usage.ru_maxrss / 1024:.0f} MB")


def main() -> None:
    """Measure the cases that the command line names, or all."""
    parser = argparse.ArgumentParser(description=__doc__)
    parser.add_argument("cases", nargs="*", metavar="CASE", help=" or ".join(CASES))
    parser.add_argument("--against", default="a1b42fe", metavar="COMMIT")
    arguments = parser.parse_args()
    if unknown := set(arguments.cases) - CASES.keys():
        parser.error(f"{min(unknown)}: expected {' or '.join(CASES)}")
    for case in arguments.cases or CASES:
        measure(case, [arguments.against, "HEAD"])


if __name__ == "__main__":
    main()
