"""The prices of runs as earlier releases offered them. ``execution.costs.CostModel`` has replaced these."""

from collections.abc import Mapping, Sequence
from dataclasses import asdict
from pathlib import Path
from typing import Any

import pandas as pd

from outagefl import packaged
from outagefl.commands.estimate import _by_study, _Total
from outagefl.conversion import accepts_mappings
from outagefl.errors import ConfigError
from outagefl.execution.cache.plan import Plan
from outagefl.execution.costs import (
    COSTS,
    ImageFacts,
    NetworkCost,
    NetworkKey,
    RunCost,
    network,
    network_of,
    read_costs,
)
from outagefl.study.typed_run import AnyRun, typed_run


class Costs:
    """The measured costs on a device, ``cpu`` or ``cuda``, from the first of the files that has any.

    Raises:
        ConfigError: None of the files has costs for the device.
    """

    def __init__(self, device: str, files: Sequence[Path] = COSTS) -> None:
        for file in map(packaged.find, files):
            content = read_costs(file)
            if device in content:
                self.device, self.file, self.section = device, file, content[device]
                return
        where = " and ".join(map(str, files))
        raise ConfigError(f"{where}: no recorded costs on {device}; `outagefl costs` measures them here")

    def of(self, wanted: NetworkKey) -> NetworkCost:
        """Return the measurements of a network; raise ConfigError if it was not measured."""
        for entry in self.section["networks"]:
            if network_of(entry) == wanted:
                return entry.copy()
        options = ", ".join(f"{key} {value}" for key, value in wanted["model"].items() if key != "kind")
        others = ", ".join(f"{key} {wanted.get(key)}" for key in ("engine", "batch_size", "optimiser", "augmentation"))
        raise ConfigError(
            f"{self.file}: no recorded cost of the network {wanted['model']['kind']} ({options}) on images of "
            f"{'×'.join(map(str, wanted['images']))} in {wanted['classes']} classes with {others}; "
            "`outagefl costs` with the same flags measures it on this machine"
        )

    @accepts_mappings(spec=typed_run)
    def run(self, spec: AnyRun, images: ImageFacts) -> dict[str, float]:
        """Return the ``seconds`` and the ``memory_mb`` that a run takes."""
        cost = RunCost.of(spec, images, self.of(network(spec, images)))
        return {"seconds": cost.seconds(), "memory_mb": cost.memory_mb}


def recorded_costs(device: str) -> Costs:
    """Return the costs on a GPU if any were recorded and the configured ``device`` may be one, else those on a CPU."""
    on_gpu = device != "cpu" and any("cuda" in read_costs(path) for path in map(packaged.find, COSTS))
    return Costs("cuda" if on_gpu else "cpu")


def totals(plan: Plan, jobs: Sequence[Sequence[str]], run_costs: Mapping[str, Any], start: float) -> pd.DataFrame:
    """The costs of each study and of ``all``, a row each, for runs in jobs; ``start``: seconds until a job trains."""
    costs = {
        path: _Total(runs=1, seconds=run["seconds"], memory_mb=run["memory_mb"], disk_bytes=run.get("disk_bytes", 0))
        for path, run in run_costs.items()
    }
    rows = _by_study(plan.runs, jobs, costs, start)
    return pd.DataFrame([asdict(row) for row in rows.values()], index=list(rows))
