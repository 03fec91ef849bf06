"""Assign a GPU to every training job, so that no more jobs share a GPU than the configuration allows.

A job takes its GPU before CUDA starts, because CUDA reads CUDA_VISIBLE_DEVICES only once. Jobs in containers with
separate network namespaces do not see each other's locks, so give each such container different GPUs.
"""

import hashlib
import logging
import os
import re
import socket
import subprocess
import sys
import time
from collections.abc import Callable, Iterator
from contextlib import contextmanager, suppress
from functools import cache
from itertools import product, takewhile
from pathlib import Path

from outagefl.errors import ConfigError, TrainingError
from outagefl.execution.gpu.builds import NEEDED as NEEDED  # noqa: PLC0414 (released under this module)
from outagefl.execution.gpu.builds import build_advice
from outagefl.execution.gpu.memory import is_out_of_memory
from outagefl.execution.gpu.sharing import JobsPerGpu, cards_of, jobs_per_device, limit_memory, nvidia_smi

log = logging.getLogger(__name__)

POLL = 1.0  # seconds between checks for a free GPU
PATIENCE = 1800.0  # seconds that a job waits for a GPU that another program occupies
BUSY = "it is busy: another process holds it in exclusive mode or uses all its memory"
CHECKED = "OUTAGEFL_GPU_CHECKED"  # set for the jobs once the workflow knows that torch can use the GPU
NOT_GIVEN = (
    "device: 'cuda' asked for, but Slurm has given this job no GPU (CUDA_VISIBLE_DEVICES is not set); ask Slurm for "
    "one or, on a cluster without gres, `export CUDA_VISIBLE_DEVICES=0` before the start (docs/how_to/gpu.md)"
)
# Finds the UUID in "GPU 0: NVIDIA A100 (UUID: GPU-…)". For a MIG GPU it finds the slices on the lines below instead.
LISTED = re.compile(r"UUID: (MIG-[^)]+|GPU-[^)]+(?=\)(?!\n\s+MIG)))")
# Finds the number and the UUID of each GPU. To CUDA, the number of a MIG GPU stands for its first slice.
_NUMBERED = re.compile(rf"^GPU (\d+):.*?{LISTED.pattern}", re.MULTILINE | re.DOTALL)
DRIVER = Path("/proc/driver/nvidia/gpus")  # a folder for each GPU, named by its PCI bus address


def usable_gpus(device: str) -> int:
    """Return how many GPUs of this machine the jobs will use. This is called before any job starts.

    With the device ``auto``, GPUs that torch cannot use count as none, and a note says that the CPU trains.

    Raises:
        ConfigError: The device is ``cuda``, and there is no GPU that torch can use.
    """
    if device == "cuda" and _slurm_gave_none():
        raise ConfigError(NOT_GIVEN)
    visible = visible_devices() if device != "cpu" else {}
    if not visible and device != "cuda":
        return 0
    fault = fault_in_new_process()
    if fault and device == "cuda":
        raise ConfigError(f"device: 'cuda' asked for, but torch cannot use a GPU here: {fault}")
    if fault:
        print(f"outagefl: note: trains on the CPU, since torch cannot use the GPU: {fault}", file=sys.stderr)
    return 0 if fault else max(len(visible), 1)


def commit_to_gpus(device: str, jobs: JobsPerGpu) -> int:
    """Return how many jobs can train on this machine's GPUs at once.

    If that is at least one, the jobs that this process starts no longer fall back to the CPU.

    Args:
        device: ``cpu``, ``cuda`` or ``auto``.
        jobs: The configured ``jobs_per_gpu``.
    """
    if not usable_gpus(device):
        return 0
    os.environ[CHECKED] = "1"
    unlisted = 1 if jobs == "auto" else jobs  # the jobs on a GPU that torch finds but the driver does not list
    return sum(jobs_per_device(visible_devices(), jobs).values()) or unlisted


@contextmanager
def one_gpu(device: str, jobs: JobsPerGpu = 1) -> Iterator[str]:
    """Wait for a GPU with a free slot, hold the slot, and make only that GPU visible to CUDA.

    The slots are shared by the jobs of all users of a machine. A GPU that Slurm has allocated is shared only by the
    processes of that Slurm job. A Slurm job without CUDA_VISIBLE_DEVICES has been allocated no GPU and takes none.

    Args:
        device: ``cpu``, ``cuda`` or ``auto``.
        jobs: How many jobs may share one GPU.

    Yields:
        The device to train on. This is ``device``, or ``cpu`` if it is ``auto`` and torch cannot use the GPU.

    Raises:
        ConfigError: torch cannot use the GPU, and the device is ``cuda`` or ``commit_to_gpus`` has found a GPU.
        TrainingError: Another program has kept the GPU busy for ``PATIENCE`` seconds.
    """
    if device != "cpu" and _slurm_gave_none():
        if device == "cuda":
            raise ConfigError(NOT_GIVEN)
        log.info("uses no GPU, since Slurm has given this job none (CUDA_VISIBLE_DEVICES is not set)")
        os.environ["CUDA_VISIBLE_DEVICES"] = ""
    visible = visible_devices() if device != "cpu" else {}
    if not visible:
        yield device
        return
    slots = jobs_per_device(visible, jobs)
    chosen, lock = _take_free_slot(visible, slots)
    with lock:
        os.environ.update(CUDA_VISIBLE_DEVICES=chosen, CUDA_DEVICE_ORDER="PCI_BUS_ID")
        # An exclusive GPU admits one process, so this one must stay off it until the fast path has been checked.
        probe = _fault_in_child if cards_of(visible)[chosen].is_exclusive else gpu_fault
        if not (fault := _fault_once_free(chosen, probe)):
            limit_memory(slots[chosen])
            log.info("uses the GPU %s, with jobs_per_gpu %d", chosen, slots[chosen])
            yield device
            return
    if device == "cuda":
        raise ConfigError(f"device: 'cuda' asked for, but torch cannot use the GPU {chosen}: {fault}")
    if os.environ.get(CHECKED):
        raise ConfigError(
            f"torch cannot use the GPU {chosen}: {fault}; list only the other GPUs in CUDA_VISIBLE_DEVICES"
        )
    log.warning("trains on the CPU, since torch cannot use the GPU %s: %s", chosen, fault)
    yield "cpu"


@cache
def fault_in_new_process() -> str:
    """Return ``gpu_fault`` from a child process, because importing torch here would cost seconds and memory.

    A GPU that is merely busy counts as having no fault.
    """
    fault = _fault_in_child()
    return "" if fault == BUSY else fault


def _fault_in_child() -> str:
    command = [
        sys.executable,
        "-Wignore",
        "-c",
        "from outagefl.execution.gpu.devices import gpu_fault; print(gpu_fault())",
    ]
    environment = os.environ | {"PYTHONPATH": os.pathsep.join(map(os.path.abspath, sys.path))}
    return subprocess.run(command, check=True, env=environment, stdout=subprocess.PIPE, text=True).stdout.strip()


def gpu_fault() -> str:
    """Return why torch cannot compute on the visible GPU, such as an old driver or ``BUSY``. It is empty if it can."""
    import torch  # noqa: PLC0415 (slow, and Snakemake's process does not need it)

    try:
        torch.ones(1, device="cuda").add(1).item()
    except (AssertionError, RuntimeError) as error:  # AssertionError if torch was built without CUDA
        if is_out_of_memory(error) or "busy or unavailable" in str(error):
            return BUSY
        name = f"{torch.cuda.get_device_name()}: " if torch.cuda.is_available() else ""
        return f"{name}{str(error).splitlines()[0].partition('. ')[0]} ({build_advice(torch.version.cuda, str(error))})"
    return ""


def visible_devices() -> dict[str, str]:
    """Map CUDA's name of each GPU that it may use to the GPU's UUID, in CUDA's order.

    Without ``nvidia-smi``, the PCI bus address replaces the UUID. CUDA_VISIBLE_DEVICES may hold UUIDs, or numbers in
    the order of nvidia-smi (CUDA_DEVICE_ORDER=PCI_BUS_ID).
    """
    if (listing := nvidia_smi("-L")) is not None:
        listed = {uuid: uuid for uuid in LISTED.findall(listing)}
        uuid_of = dict(_NUMBERED.findall(listing))
    else:  # some containers have the driver but no nvidia-smi
        listed = uuid_of = {str(number): path.name for number, path in enumerate(sorted(DRIVER.glob("*")))}
    if "CUDA_VISIBLE_DEVICES" not in os.environ:
        return {} if "SLURM_JOB_ID" in os.environ else listed
    entries = (entry.strip() for entry in os.environ["CUDA_VISIBLE_DEVICES"].split(","))
    # As in CUDA, the list ends at the first entry that names no GPU.
    gpus = takewhile(lambda entry: entry.isdigit() or entry.startswith(("GPU-", "MIG-")), entries)
    return {entry: uuid_of.get(entry, entry) for entry in gpus}


def _slurm_gave_none() -> bool:
    return "SLURM_JOB_ID" in os.environ and "CUDA_VISIBLE_DEVICES" not in os.environ


def _fault_once_free(name: str, probe: Callable[[], str]) -> str:
    """Wait until the GPU is not busy, and return what ``probe`` finds. Raises TrainingError if it stays busy."""
    deadline = time.monotonic() + PATIENCE
    if (fault := probe()) == BUSY:
        log.info("waits for the GPU %s, since %s", name, BUSY)
    while fault == BUSY:
        if time.monotonic() >= deadline:
            raise TrainingError(
                f"waited {PATIENCE / 60:.0f} minutes for the GPU {name}, but {BUSY} (see nvidia-smi); start again "
                "when it is free, name other GPUs in CUDA_VISIBLE_DEVICES, or set jobs_per_gpu to 1"
            )
        time.sleep(POLL)
        fault = probe()
    return fault


def _take_free_slot(visible: dict[str, str], slots: dict[str, int]) -> tuple[str, socket.socket]:
    """Wait until a GPU has a free slot, and return CUDA's name of that GPU and the lock on the slot."""
    job = os.environ.get("SLURM_JOB_ID", "")
    has_logged = False
    while True:
        # In this order, a GPU gets a second job only when all GPUs have one.
        for slot, entry in product(range(max(slots.values())), visible):
            if slot < slots[entry]:
                with suppress(OSError):
                    return entry, _lock(f"{job} {visible[entry]} {slot}")
        if not has_logged:
            log.info("waits for a free GPU: %d in use", len(visible))
            has_logged = True
        time.sleep(POLL)


def _lock(name: str) -> socket.socket:
    """Take the machine-wide lock with this name. Raises OSError if it is taken.

    The lock is an abstract socket address. It has no file, and the kernel frees it however the process ends.
    """
    lock = socket.socket(socket.AF_UNIX)
    try:
        lock.bind(f"\0outagefl-gpu-{hashlib.sha256(name.encode()).hexdigest()}")
    except OSError:
        lock.close()
        raise
    return lock
