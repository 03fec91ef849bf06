"""Decide from its memory and compute mode how many jobs share a GPU, and limit the memory of each job."""

import os
import re
import subprocess
from dataclasses import dataclass
from pathlib import Path
from typing import Literal

JobsPerGpu = int | Literal["auto"]

MIB = 1 << 20
# The memory of one job: the reserve, the largest run of scale `paper`, and space for cuDNN (benchmarks/gpu_memory.py).
JOB_MB = 7680
RESERVE_MB = 768  # for a job's CUDA context and kernels, which torch's allocator does not count
MOST_JOBS = 6  # enough to keep a GPU busy, by the estimate of benchmarks/gpu_hours.py
SHARED_BY = "OUTAGEFL_GPU_SHARED_BY"  # tells a child process how many jobs share the GPU
QUERIED = re.compile(r"^(GPU-\S+), (?:(\d+)|[^,]*), (.+)$", re.MULTILINE)  # the memory may be "[N/A]"
SLICE = re.compile(r"MIG \S*?(\d+)gb.*UUID: (MIG-[^)]+)")  # "MIG 3g.40gb  Device 0: (UUID: MIG-…)"


@dataclass(frozen=True)
class Card:
    """A GPU or a MIG slice.

    Attributes:
        memory_mb: Its total memory, or 0 if that is unknown.
        is_exclusive: Whether it admits only one process at a time.
    """

    memory_mb: int = 0
    is_exclusive: bool = False

    def places(self, jobs: JobsPerGpu) -> int:
        """Return how many jobs share this GPU, given the configured ``jobs_per_gpu``."""
        if self.is_exclusive:
            return 1
        if jobs == "auto":
            return min(max(self.memory_mb // JOB_MB, 1), MOST_JOBS)
        return jobs


def nvidia_smi(*options: str) -> str | None:
    """Return the output of ``nvidia-smi``, or None if the program is missing or fails."""
    try:
        return subprocess.run(["nvidia-smi", *options], capture_output=True, text=True, check=True, timeout=60).stdout
    except (OSError, subprocess.SubprocessError):
        return None


def cards() -> dict[str, Card]:
    """Return the GPUs and MIG slices that ``nvidia-smi`` lists, by UUID."""
    # With NVIDIA's Multi-Process Service, many jobs can share an exclusive GPU through one server process.
    has_mps = os.path.exists(Path(os.environ.get("CUDA_MPS_PIPE_DIRECTORY", "/tmp/nvidia-mps")) / "control")
    table = nvidia_smi("--query-gpu=uuid,memory.total,compute_mode", "--format=csv,noheader,nounits")
    found = {}
    for uuid, memory, mode in QUERIED.findall(table or ""):
        found[uuid] = Card(int(memory or 0), is_exclusive=mode.startswith("Exclusive") and not has_mps)
    for gigabytes, uuid in SLICE.findall(nvidia_smi("-L") or ""):
        found[uuid] = Card(int(gigabytes) * 10**9 // MIB)
    return found


def jobs_per_device(visible: dict[str, str], jobs: JobsPerGpu) -> dict[str, int]:
    """Return how many jobs share each GPU, by CUDA's name of the GPU.

    Args:
        visible: Maps CUDA's name of each GPU to its UUID, or to a prefix of the UUID.
        jobs: The configured ``jobs_per_gpu``.
    """
    return {entry: card.places(jobs) for entry, card in cards_of(visible).items()}


def cards_of(visible: dict[str, str]) -> dict[str, Card]:
    """Return the card behind each of CUDA's names. ``visible`` is as for ``jobs_per_device``."""
    known = cards()
    by_entry = {}
    for entry, start in visible.items():
        matching = (card for uuid, card in known.items() if uuid.startswith(start))
        by_entry[entry] = next(matching, Card())
    return by_entry


def bytes_of_share(total: int, jobs: int) -> float:
    """Return the memory that each of so many jobs may allocate on a GPU with ``total`` bytes."""
    part = total / jobs
    return part - min(RESERVE_MB * MIB, part / 4)


def limit_memory(jobs: int) -> None:
    """Limit this process to its share of a GPU that ``jobs`` jobs use. A lower limit that the user has set is kept."""
    import torch  # noqa: PLC0415 (slow, and Snakemake's process does not need it)

    os.environ[SHARED_BY] = str(jobs)
    if jobs == 1:
        return
    total = torch.cuda.get_device_properties().total_memory
    share = bytes_of_share(total, jobs)
    torch.cuda.set_per_process_memory_fraction(min(share / total, torch.cuda.get_per_process_memory_fraction()))


def inherit_memory_limit() -> None:
    """Limit this process to the share of the job that has started it."""
    limit_memory(int(os.environ.get(SHARED_BY, "1")))
