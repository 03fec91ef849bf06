"""Check that the doctor's training jobs agree with plain PyTorch on a CPU.

These are whole runs, so they cover what a GPU's fast and plain paths share: loading, aggregation and the GPU itself.
"""

import json
from collections.abc import Iterator, Mapping, Sequence
from pathlib import Path

import numpy as np
import pandas as pd

from outagefl.commands.doctor_checks.protocol import Finding, losses, other_way
from outagefl.execution.cache.plan import Plan, is_finished
from outagefl.execution.provenance.records import RUN_METRICS, RUN_RECORD

TOLERANCE = {"float32": 0.005, "tf32": 0.02, "bf16": 0.05}  # the allowed relative error of the test loss


def check_training(tiny: Plan, root: Path, reference: Mapping[str, Sequence[float]]) -> Iterator[Finding]:
    """Yield a finding for each engine and precision whose runs are all finished and have reference losses.

    Args:
        tiny: The plan of the doctor's tiny runs.
        root: The results folder that holds these runs.
        reference: The losses of each run with plain PyTorch on the CPU, by the run's path.
    """
    groups: dict[tuple[str, str], list[str]] = {}
    for path, run in tiny.runs.items():
        groups.setdefault((run.settings.engine, run.settings.training.precision), []).append(path)
    for (engine, precision), paths in groups.items():
        if all(path in reference and is_finished(root / path) for path in paths):
            record = json.loads((root / paths[0] / RUN_RECORD).read_text(encoding="utf-8"))
            found = [loss for path in paths for loss in losses(pd.read_parquet(root / path / RUN_METRICS))]
            expected = [loss for path in paths for loss in reference[path]]
            yield compare_losses(engine, precision, f"{record['backend']} on {record['device']}", found, expected)


def compare_losses(
    engine: str, precision: str, trainer: str, found: Sequence[float], expected: Sequence[float]
) -> Finding:
    """Check that losses match the reference within the precision's tolerance. Missing or NaN losses fail.

    Args:
        engine: The engine of the runs.
        precision: Their precision, a key of TOLERANCE.
        trainer: A description of the back end and the device, for the message.
        found: The losses that the runs reached.
        expected: The reference losses, in the same order.
    """
    check = f"{engine}, {precision}"
    gap = np.abs(np.divide(found, expected) - 1).max() if found and len(found) == len(expected) else np.inf
    text = f"{trainer}: the loss differs from the CPU reference by {gap:.3%}"
    if gap <= TOLERANCE[precision]:
        return Finding(check, "ok", text)
    remedy = other_way(is_plain=trainer.startswith("autograd"))
    if precision != "float32":
        remedy = "set the study's training.precision to float32 in overrides"
    return Finding(check, "failed", f"{text}; expected at most {TOLERANCE[precision]:.1%}", remedy)
