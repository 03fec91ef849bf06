"""CPU time of the first run, compared with another checkout: ``python benchmarks/first_run.py CHECKOUT``.

CHECKOUT is a second copy of the repository, e.g. of an older commit (``git worktree add ../before COMMIT``). Each turn
runs ``outagefl reproduce`` with the defaults in a fresh copy of either checkout's tracked files, so there are no
results or byte code yet. The two alternate, and the order changes from turn to turn. Times are the
user and system seconds of all processes. Flags after ``--`` go to ``outagefl reproduce``.

Compiled kernels stay in the user's cache.
To count their compilation in the first turn, set XDG_CACHE_HOME to a new folder.
"""

import argparse
import os
import shutil
import subprocess
import sys
import tempfile
import time
from collections.abc import Sequence
from pathlib import Path
from statistics import median
from typing import NamedTuple

from harness import table

HERE = Path(__file__).parents[1]
HEADING = ["turn", "other, CPU s", "this, CPU s", "this / other", "other, wall s", "this, wall s"]


class Times(NamedTuple):
    """The seconds that a command took."""

    cpu: float
    wall: float


def copy_tracked_files(checkout: Path, folder: Path) -> None:
    """Copy the files that Git tracks, with any uncommitted edits."""
    names = subprocess.run(["git", "ls-files", "-z"], cwd=checkout, capture_output=True, text=True, check=True).stdout
    for name in names.split("\0"):
        if (checkout / name).is_file():
            (folder / name).parent.mkdir(parents=True, exist_ok=True)
            shutil.copy(checkout / name, folder / name)


def first_run(checkout: Path, flags: Sequence[str]) -> Times:
    """Time ``outagefl reproduce`` in a fresh copy of a checkout, and exit with its output if it fails."""
    with tempfile.TemporaryDirectory() as scratch:
        folder, log = Path(scratch, "checkout"), Path(scratch, "output.log")
        copy_tracked_files(checkout, folder)
        environment = os.environ | {"PYTHONPATH": str(folder / "workflow")}
        environment.pop("PYTHONDONTWRITEBYTECODE", None)  # as the Makefile does
        command = [sys.executable, "-m", "outagefl", "reproduce", *flags]
        before, start = os.times(), time.monotonic()
        with log.open("w") as output:
            done = subprocess.run(command, cwd=folder, env=environment, stdout=output, stderr=output, check=False)
        after, wall = os.times(), time.monotonic() - start
        if done.returncode:
            sys.exit(f"outagefl reproduce failed in a copy of {checkout}:\n{log.read_text(encoding='utf-8')[-3000:]}")
    return Times(after.children_user + after.children_system - before.children_user - before.children_system, wall)


def measure(other: Path, turn: int, flags: Sequence[str]) -> list[float]:
    """Run both checkouts once, and return the numbers of a row of the table."""
    order = -1 if turn % 2 else 1
    theirs, ours = [first_run(checkout, flags) for checkout in (other, HERE)[::order]][::order]
    return [theirs.cpu, ours.cpu, ours.cpu / theirs.cpu, theirs.wall, ours.wall]


def main() -> None:
    """Parse the command line, measure, print a table."""
    parser = argparse.ArgumentParser(description=__doc__, formatter_class=argparse.RawDescriptionHelpFormatter)
    parser.add_argument("checkout", type=Path, help="the other copy of the repository")
    parser.add_argument("--turns", type=int, default=2, help="how often each copy runs")
    parser.add_argument("flags", nargs="*", metavar="FLAG", help="flags of outagefl reproduce, after --")
    arguments = parser.parse_intermixed_args()
    if not (arguments.checkout / "workflow" / "outagefl").is_dir():
        parser.error(f"{arguments.checkout}: expected a checkout of outagefl")
    if arguments.turns < 1:
        parser.error(f"--turns {arguments.turns}: expected 1 or more")
    rows = {str(turn + 1): measure(arguments.checkout, turn, arguments.flags) for turn in range(arguments.turns)}
    rows["median"] = [median(column) for column in zip(*rows.values(), strict=True)]
    print(table([HEADING, *([name, *(f"{value:.2f}" for value in row)] for name, row in rows.items())]))


if __name__ == "__main__":
    main()
