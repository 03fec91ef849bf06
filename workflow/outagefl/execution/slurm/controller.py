"""Questions and orders to Slurm's controller. A ``cluster`` is a name for ``--clusters``; empty for the local one."""

import math
import re
import subprocess
from collections.abc import Iterable
from dataclasses import dataclass
from typing import Any

FORGOTTEN = "FORGOTTEN"  # our word for the state of a job that Slurm does not list
DEFAULT = "*"  # marks the default partition
PATIENCE = 60  # seconds


@dataclass(frozen=True)
class Limits:
    """The most minutes and megabytes that a job of a partition can have."""

    runtime: float = math.inf
    mem_mb: float = math.inf


def cluster_of(job: Any) -> str:
    """The cluster that a job of Snakemake asks for."""
    resources = job.resources
    return str(resources.get("cluster") or resources.get("clusters") or resources.get("slurm_cluster") or "")


def has_accounting() -> bool:
    """Whether ``sacct`` works."""
    return _call("", "sacct", "-nj1").returncode == 0


def state(cluster: str, number: str) -> str | None:
    """The state of one job; None if Slurm does not answer."""
    done = _call(cluster, "squeue", "--all", "--noheader", "--states=all", "--format=%i|%T", f"--jobs={number}")
    if done.returncode:
        return FORGOTTEN if "Invalid job id" in done.stderr else None
    return dict(_rows(done.stdout, 2)).get(number, FORGOTTEN)


def cancel(cluster: str, name: str, numbers: Iterable[str] = ()) -> bool:
    """Cancel the jobs of this name or, with ``numbers``, only those among them; whether Slurm agreed."""
    return _call(cluster, "scancel", f"--name={name}", *numbers).returncode == 0


def limits(cluster: str) -> dict[str, Limits]:
    """The limits of each partition, and of ``DEFAULT``; empty if Slurm does not answer."""
    done = _call(cluster, "sinfo", "--all", "--exact", "--noheader", "--format=%P|%l|%m")
    found: dict[str, Limits] = {}
    for marked, time, memory in _rows(done.stdout, 3):  # a row for each kind of node
        name = marked.removesuffix(DEFAULT)
        is_known = memory.isdecimal() and int(memory) > 1  # nodes without RealMemory show 1
        megabytes = int(memory) if is_known else math.inf
        found[name] = Limits(_minutes(time), max(megabytes, found[name].mem_mb if name in found else 0))
        if marked != name:
            found[DEFAULT] = found[name]
    return found


def _minutes(limit: str) -> float:
    """Of [[days-]hours:]minutes:seconds, or of a word such as ``infinite``. The plug-in's parser misreads 30:00."""
    if not (match := re.fullmatch(r"(?:(?:(\d+)-)?(\d+):)?(\d+):\d+", limit)):
        return math.inf
    days, hours, minutes = map(int, match.groups("0"))
    return (24 * days + hours) * 60 + minutes


def _rows(text: str, columns: int) -> list[list[str]]:
    rows = (line.strip().split("|") for line in text.splitlines())
    return [row for row in rows if len(row) == columns]


def _call(cluster: str, program: str, *arguments: str) -> subprocess.CompletedProcess[str]:
    command = [program, *([f"--clusters={cluster}"] if cluster else []), *arguments]
    try:
        return subprocess.run(command, capture_output=True, text=True, timeout=PATIENCE, check=False)
    except (OSError, subprocess.TimeoutExpired) as error:
        return subprocess.CompletedProcess(command, 1, "", str(error))
