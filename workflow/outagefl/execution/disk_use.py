"""Estimate the disk space that runs and their inputs take."""

from outagefl.execution.cache.plan import Plan
from outagefl.execution.costs import data_bytes, published_images
from outagefl.study.typed_run import AnyRun

ROW_BYTES = 3  # one compressed row of metrics.parquet
RECORD_BYTES = 10_000  # everything else in a run's folder, mostly run.json
CELL_BYTES = {"availability": 1, "probability": 8}  # per round and client, before compression


def run_bytes(spec: AnyRun) -> int:
    """Return the approximate size of a run's folder, from the number of values that its engine records."""
    series = spec.clients + 1  # one for each client, and their mean
    if spec.engine == "events":
        rows = spec.horizon / spec.evaluation.every * 4 * series
    elif spec.engine == "server":
        rows = spec.rounds + 6 * spec.rounds / spec.evaluation.every
    else:
        rows = (3 * spec.rounds + 2 * spec.rounds / spec.evaluation.every) * series
    return round(rows * ROW_BYTES) + RECORD_BYTES


def input_bytes(plan: Plan, path: str) -> int:
    """Return the approximate size of an input. Graphs, partitions and the like take kilobytes and count as nothing."""
    planned = plan.inputs[path]
    if planned.what == "dataset" and "images" in plan.sources[planned.spec["dataset"]["kind"]].entry:
        return data_bytes(published_images(plan, planned.spec))
    return int(CELL_BYTES.get(planned.what, 0) * planned.spec.get("rounds", 0) * planned.spec.get("clients", 0))
