"""The steps and cache jobs of a plan, which the workflow's rules look up by their wildcards.

A job on a cluster parses the Snakefile again. Planning takes seconds at scale ``paper``, so such a job does not plan.
It reads its own entry from ``results/.jobs/``, where the main process has written it.
"""

import json
import shutil
from collections.abc import Iterable
from dataclasses import dataclass, field
from pathlib import Path
from typing import Any

from outagefl.errors import ConfigError, DataError
from outagefl.execution.cache.jobs import CacheJob, Jobs, manifest
from outagefl.execution.cache.plan import Plan, is_finished
from outagefl.execution.provenance.steps import Step
from outagefl.files import SCRATCH, wait_for_file, write_json

SHARED = Path("results/.jobs")
DESCRIPTIONS = ("describe", "describe_report")  # the kinds of steps that run only on request


@dataclass(frozen=True)
class Pipeline:
    """Everything that the main process has planned.

    Attributes:
        plan: The runs and inputs that the configuration asks for.
        jobs: The jobs that fill the cache.
        steps: The steps that write results, by name.
    """

    plan: Plan = field(default_factory=Plan)
    jobs: Jobs = field(default_factory=Jobs)
    steps: dict[str, Step] = field(default_factory=dict)

    def step(self, name: str) -> Step:
        """Return the step with this name. Raises ConfigError if the configuration does not ask for it."""
        if name not in self.steps:
            raise ConfigError(f"{name}: this result is not part of the configuration")
        return self.steps[name]

    def job(self, name: str) -> CacheJob:
        """Return the cache job with this name."""
        return self.jobs.by_name[name]

    def manifests(self, name: str) -> list[str]:
        """Return the manifests of the jobs that make the cached files which the step ``name`` reads."""
        makers = self.jobs.maker
        return sorted({manifest(makers[path]) for path in self.step(name).inputs if path in makers})

    def files(self, *, descriptions: bool = False) -> list[str]:
        """Return the paths of all results and their provenance records.

        Args:
            descriptions: Return the files of ``snakemake describe`` instead, which are made only on request.
        """
        steps = [step for step in self.steps.values() if (step.script in DESCRIPTIONS) == descriptions]
        return [path for step in steps for path in (*step.output.values(), str(step.record_file))]

    def share(self) -> None:
        """Write every job and step to ``results/.jobs/``, for the processes on a cluster."""
        for name, job in self.jobs.by_name.items():
            write_json(SHARED / f"{name}.json", vars(job))
        for name, step in self.steps.items():
            write_json(SHARED / f"{name}.json", {"step": vars(step), "manifests": self.manifests(name)})


class SharedPipeline(Pipeline):
    """The pipeline of a job on a cluster, which reads what ``Pipeline.share`` has written."""

    def step(self, name: str) -> Step:
        """Read the step with this name."""
        return Step(**_read(name)["step"])

    def job(self, name: str) -> CacheJob:
        """Read the cache job with this name."""
        return CacheJob(**_read(name))

    def manifests(self, name: str) -> list[str]:
        """Read the manifests that the step ``name`` depends on."""
        return list(_read(name)["manifests"])


def _read(name: str) -> Any:
    path = SHARED / f"{name}.json"
    if not wait_for_file(path):
        raise DataError(f"{path}: no such job was planned; start Snakemake again")
    return json.loads(path.read_text(encoding="utf-8"))


def remove_leftovers(runs: Iterable[str], root: Path) -> None:
    """Remove the scratch folders and shared job files that finished or killed jobs have left.

    Nothing is removed while a run is unfinished, because its job may still be running on a cluster.

    Args:
        runs: The paths of all planned runs, relative to ``root``.
        root: The results folder.
    """
    if not all(is_finished(root / path) for path in runs):
        return
    for path in root.rglob(f"{SCRATCH}*"):
        shutil.rmtree(path, ignore_errors=True)
    shutil.rmtree(root / SHARED.name, ignore_errors=True)
