"""Read from the disk how far the runs of a job have come, without importing PyTorch."""

import math
from pathlib import Path
from typing import Any

from outagefl.execution.cache.jobs import missing_parameters
from outagefl.execution.cache.tuning import RangeSearch
from outagefl.execution.cache.unfinished import saved_round
from outagefl.execution.store.run_folder import is_finished


def saved_rounds(job: Any, root: Path) -> dict[str, float]:
    """Return the round of the latest checkpoint of each run that a job trains.

    Args:
        job: A Snakemake job or group of jobs. Only jobs of the rule ``train`` have runs.
        root: The results folder.

    Returns:
        The round by the path of the run: 0 without a readable checkpoint, and infinity for a finished run.
    """
    runs: list[str] = []
    for member in job.jobs if job.is_group() else [job]:
        missing = missing_parameters(member.params)
        runs += missing.get("runs", {})
        for path, step in missing.get("searches", {}).items():
            runs += _trials(path, step["params"], root)
    return {path: math.inf if is_finished(root / path) else saved_round(root, path) for path in runs}


def _trials(path: str, params: dict[str, Any], root: Path) -> list[str]:
    """Return the runs that a search over ranges has trained or is training."""
    from outagefl.execution.training.search_job import progress  # noqa: PLC0415 (only searches need pandas)

    return list(progress(path, RangeSearch.from_json(params), root).runs)
