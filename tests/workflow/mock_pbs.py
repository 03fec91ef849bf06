"""A stand-in for PBS's ``qsub`` and ``qstat``: ``python mock_pbs.py FOLDER COMMAND ARGUMENT...``.

It enforces the time limit that a job asks for. Its clock is the number of rounds that have been trained, one a minute,
so that the speed of the machine does not matter. Jobs end in turn by SIGKILL and by SIGTERM.
"""

import os
import re
import signal
import subprocess
import sys
import time
from pathlib import Path

import psutil


def minutes() -> int:
    return sum(len(file.read_text().splitlines()) for file in Path().glob("*.rounds"))


def qsub(folder: Path, *arguments: str) -> None:
    number = len(list(folder.glob("*.request"))) + 1
    (folder / f"{number}.request").write_text(" ".join(arguments))
    with (folder / f"{number}.log").open("w") as log:
        subprocess.Popen([sys.executable, __file__, folder, "run", str(number)], stdout=log, stderr=log)
    print(number)


def run(folder: Path, number: str) -> None:
    request = (folder / f"{number}.request").read_text()
    limit = minutes() + int(re.search(r"walltime=(\d+)", request)[1]) // 60
    job = psutil.Popen([request.split()[-1]], start_new_session=True)
    while job.poll() is None and minutes() < limit:
        time.sleep(0.02)
    if job.poll() is None:
        processes = [job, *job.children(recursive=True)]
        os.killpg(job.pid, signal.SIGKILL if int(number) % 2 else signal.SIGTERM)
        psutil.wait_procs(processes[1:], timeout=120)
    (folder / f"{number}.ending").write_text(str(job.wait()))
    (folder / f"{number}.ending").rename(folder / f"{number}.status")


def qstat(folder: Path, *arguments: str) -> None:
    status = folder / f"{arguments[-1]}.status"
    print(f"job_state = F\nExit_status = {int(status.read_text())}" if status.exists() else "job_state = R")


if __name__ == "__main__":
    {"qsub": qsub, "run": run, "qstat": qstat}[sys.argv[2]](Path(sys.argv[1]), *sys.argv[3:])
