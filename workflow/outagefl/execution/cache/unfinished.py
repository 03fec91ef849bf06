"""Read from its checkpoint how far an unfinished run has come, without importing PyTorch."""

import json
from pathlib import Path

from outagefl.execution.cache.keys import PlannedRun
from outagefl.execution.store.run_folder import checkpoint_file
from outagefl.study.typed_run import AnyRun


def total_rounds(spec: AnyRun) -> int:
    """Return the number of rounds of a run. In virtual time, each evaluation counts as a round."""
    return spec.evaluations if spec.engine == "events" else spec.rounds


def saved_round(root: Path, path: str) -> int:
    """Return the round of the checkpoint of the run at ``path`` below ``root``, or 0 without a readable checkpoint."""
    try:
        with open(checkpoint_file(root, path), "rb") as stream:
            stream.readline()  # skip the digest; see ``training.checkpoints``
            return int(json.loads(stream.readline())["round"])
    except (OSError, ValueError, KeyError, TypeError):
        return 0


def share_left(root: Path, path: str, run: PlannedRun) -> float:
    """Return the share of a run's rounds that come after its checkpoint."""
    saved = saved_round(root, path)
    return 1 - saved / total_rounds(run.settings) if saved else 1.0
