"""What a job requests from Slurm: a partition, cores, time and memory within its limits, and a GPU model."""

from collections.abc import Mapping, Sequence
from dataclasses import dataclass, field
from types import SimpleNamespace
from typing import Any

from snakemake.iocontainers import ResourceList
from snakemake_executor_plugin_slurm.partitions import parse_gpu_requirements
from snakemake_executor_plugin_slurm.utils import set_gres_string

from outagefl.execution.slurm.controller import DEFAULT, Limits

HYPHEN = "__hyphen__"


@dataclass(frozen=True, order=True)
class _Offer:
    """What a partition offers a job. Memory counts most, because a job that runs out of time resumes."""

    memory_mb: int
    spares_gpus: bool  # the job needs a GPU, or the partition has none
    runtime: int
    score: float  # of Snakemake's Slurm plug-in
    resources: dict[str, Any] = field(compare=False)


def fit_to_partition(job: Any, partitions: Sequence[Any], actual: Mapping[str, Limits]) -> dict[str, Any]:
    """Choose a partition unless the job names one, and return the job's resources capped at its limits.

    Args:
        job: A Snakemake job.
        partitions: The partitions that the profile declares, with their limits.
        actual: The limits that Slurm reports, by partition. The lower of the declared and the reported limit applies.
    """
    declared = {each.name: Limits(each.limits.max_runtime, each.limits.max_mem_mb) for each in partitions}
    cores = {each.name: min(each.limits.max_threads, each.limits.max_cpus_per_task) for each in partitions}
    wanted = dict(job.resources.items())

    def within(names: str) -> dict[str, Any]:
        limits = []
        for name in names.split(","):
            limits += [known[name] for known in (declared, actual) if name in known]
        amounts = [key for key in ("runtime", "mem_mb") if isinstance(wanted.get(key), int)]
        capped = {key: int(min([wanted[key], *(getattr(each, key) for each in limits)])) for key in amounts}
        threads = int(min([job.threads, *(cores[name] for name in names.split(",") if name in cores)]))
        return wanted | capped | ({"_cores": threads} if threads < job.threads else {})

    if named := wanted.get("slurm_partition"):
        return within(str(named))
    offers = []
    for partition in partitions:
        offer = within(partition.name) | {"slurm_partition": partition.name}
        score = partition.score_job_fit(_job_with_resources(job, offer))
        if score is not None:
            spares_gpus = bool(parse_gpu_requirements(job)[0]) or not partition.limits.max_gpu
            offers.append(_Offer(offer.get("mem_mb", 0), spares_gpus, offer.get("runtime", 0), score, offer))
    return max(offers).resources if offers else within(DEFAULT)


def gpu_options(job: Any) -> str:
    """Return the GPU options for ``sbatch``.

    The plug-in rejects hyphens in names such as ``a100-80gb``, although Slurm allows them, so they are masked for it.
    """
    resources = dict(job.resources.items())
    masked = {key: str(resources[key]).replace("-", HYPHEN) for key in ("gpu_model", "gres") if resources.get(key)}
    return str(set_gres_string(_job_with_resources(job, resources | masked))).replace(HYPHEN, "-")


def _job_with_resources(job: Any, resources: Mapping[str, Any]) -> Any:
    """Return a stand-in for a job with other resources. It has only the attributes that the plug-in reads."""
    return SimpleNamespace(threads=resources.get("_cores", job.threads), resources=ResourceList(fromdict=resources))
