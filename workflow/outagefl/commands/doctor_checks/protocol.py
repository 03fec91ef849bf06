"""The files and types through which the doctor and its job communicate.

Paths are relative to the doctor's own working folder.
"""

from dataclasses import dataclass
from pathlib import Path
from typing import Literal

import pandas as pd
from pydantic import BaseModel

from outagefl.execution.costs import DeviceCosts

NETWORKS = Path("networks.json")  # the networks to time, see ``costs.networks_of``
TO_CHECK = Path("fast_paths.json")  # a spec and its images for each network and set of training options
REPORT = Path("report.json")  # not a declared output, so that Snakemake keeps it if the job fails
EXAMINED = "results/examined/{job}.done"
LOG = "results/logs/examine/{job}.log"


@dataclass(frozen=True)
class Finding:
    """The result of one check.

    Attributes:
        check: The name of the check.
        verdict: Whether it passed.
        found: A description of what was observed.
        remedy: What the user should change if the verdict is not ``ok``.
    """

    check: str
    verdict: Literal["ok", "warning", "failed"]
    found: str
    remedy: str = ""


class Report(BaseModel):
    """The results of the doctor's job so far. Sizes are in bytes."""

    host: str
    is_remote: bool
    memory: int  # the memory that a cluster grants a training job, or else the machine's memory
    free_disk: int
    device: str = ""  # cpu or cuda
    gpu_memory: int = 0  # the job's share
    findings: list[Finding] = []
    reference: dict[str, list[float]] = {}  # tiny run → its ``losses`` with plain PyTorch on the CPU
    costs: DeviceCosts | None = None  # measured by the job
    is_complete: bool = False


def other_way(*, is_plain: bool) -> str:
    """Return the remedy for wrong results of training, given whether plain PyTorch has computed them."""
    if is_plain:
        return "plain PyTorch gave these results, so try another device or another version of PyTorch"
    return "try --config backend=autograd, or --device cpu"


def losses(metrics: pd.DataFrame) -> list[float]:
    """Return the mean test loss at each evaluation of a run."""
    means = metrics[(metrics["metric"] == "loss") & (metrics["client"] == -1)]
    return [float(value) for value in means.sort_values("round")["value"]]
