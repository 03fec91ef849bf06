"""Read from a Snakemake profile how many training jobs a cluster runs at a time, and for how long."""

import argparse
from dataclasses import dataclass
from types import SimpleNamespace
from typing import Any

from outagefl.errors import ConfigError
from outagefl.execution.cache.jobs import RUNTIME_MINUTES

LOCAL_EXECUTORS = (None, "local", "dryrun", "touch")
DECIDING = ("runtime", "slurm_partition", "gpu", "gpu_model", "gres")  # the resources that decide the time limit


@dataclass(frozen=True)
class ClusterLimits:
    """What a profile allows the training jobs.

    Attributes:
        jobs: The most jobs at the same time.
        minutes: The time limit of a job's first attempt.
    """

    jobs: int
    minutes: int


def cluster_limits(parsed: argparse.Namespace, profile: str, on_gpu: bool) -> ClusterLimits | None:
    """Return the limits of a profile, or None if its jobs run on this machine. The scheduler is not asked.

    Args:
        parsed: The profile as Snakemake parses it.
        profile: Its name, for errors.
        on_gpu: Whether training jobs request a GPU.

    Raises:
        ConfigError: The profile does not give the number of jobs, or its limits cannot be read.
    """
    from snakemake.exceptions import WorkflowError  # noqa: PLC0415 (takes a second, and most calls have no profile)

    if parsed.executor in LOCAL_EXECUTORS:
        return None
    if not parsed.jobs:
        raise ConfigError(f"--profile {profile}: lacks the key jobs; expected the most jobs in the queue at a time")
    try:
        resources = _training_resources(parsed, on_gpu)
        if parsed.executor == "slurm" and parsed.slurm_partition_config:
            resources = _within_partition(resources, parsed)
    except WorkflowError as error:
        reason = " ".join(str(error).split())
        raise ConfigError(f"--profile {profile}: {reason}") from None
    minutes = resources["runtime"]
    if not isinstance(minutes, int) or minutes <= 0:
        raise ConfigError(f"--profile {profile}: train: runtime: {minutes!r} (expected: a number of minutes above 0)")
    return ClusterLimits(parsed.jobs, minutes)


def _training_resources(parsed: argparse.Namespace, on_gpu: bool) -> dict[str, Any]:
    """Return what the first attempt of a training job requests: the defaults, the rule's values, and the profile's."""
    of_rule = {"runtime": RUNTIME_MINUTES, "gpu": int(on_gpu)}
    of_profile = (parsed.set_resources or {}).get("train")
    return _evaluated(parsed.default_resources, without=of_rule) | of_rule | _evaluated(of_profile, without={})


def _evaluated(resources: Any, without: dict[str, int]) -> dict[str, Any]:
    from snakemake.iocontainers import InputFiles, Wildcards  # noqa: PLC0415

    job = {"input": InputFiles(), "attempt": 1, "threads": 1, "rulename": "train", "async_run": None}
    values = {}
    for name, resource in (resources or {}).items():
        if name in DECIDING and name not in without:
            values[name] = resource.evaluate(Wildcards(), **job).value
    return values


def _within_partition(resources: dict[str, Any], parsed: argparse.Namespace) -> dict[str, Any]:
    """Cap the resources at the limits of the partition that the job would be sent to."""
    from snakemake.iocontainers import ResourceList  # noqa: PLC0415
    from snakemake_executor_plugin_slurm.partitions import read_partition_file  # noqa: PLC0415

    from outagefl.execution.slurm.requests import fit_to_partition  # noqa: PLC0415

    job = SimpleNamespace(threads=1, resources=ResourceList(fromdict=resources))
    try:
        partitions = read_partition_file(parsed.slurm_partition_config)
    except TypeError as error:  # the plug-in passes the keys on unchecked
        raise ConfigError(f"{parsed.slurm_partition_config}: {error} (expected: limits such as max_runtime)") from None
    return fit_to_partition(job, partitions, {})
