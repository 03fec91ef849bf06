"""Measure the costs of runs that no file of costs has, such as those with a user's data, network or plug-ins.

Nothing is downloaded. A data set of the catalog that is not here yet is replaced by blank images of its size.
"""

import time
from collections.abc import Iterator
from contextlib import contextmanager, suppress
from dataclasses import replace
from pathlib import Path
from typing import Any

import numpy as np
import torch

from outagefl.commands.common import timing
from outagefl.commands.common.operations import count_operations
from outagefl.data import image_data
from outagefl.data.image_data import PreparedData
from outagefl.errors import ConfigError, TrainingError
from outagefl.execution.cache.keys import PlannedRun
from outagefl.execution.cache.plan import Plan
from outagefl.execution.cache.unfinished import total_rounds
from outagefl.execution.costs import (
    CountedNetwork,
    ImageFacts,
    NetworkCost,
    TimedRun,
    operations_key,
    prepared_dataset,
    run_workload,
    timing_key,
)
from outagefl.execution.orchestration.job_log import format_error
from outagefl.execution.quiet import quietly
from outagefl.execution.training.scratch_inputs import ScratchInputs
from outagefl.execution.training.tiny_round import probe_spec
from outagefl.simulation.engines.common import Checkpoint
from outagefl.simulation.run import execute, read_input
from outagefl.simulation.training.stacked import backend_for
from outagefl.study.typed_run import AnyRun, typed_run

FEWEST_ROUNDS = 2  # that are timed, after a first one in which code is compiled and caches fill
ENOUGH_SECONDS = 1.0
# A longer round is not run. Its time goes into the network's steps, which are timed on their own.
LONGEST_ROUND = 5.0


def time_run(plan: Plan, run: PlannedRun, inputs: ScratchInputs, device: torch.device, backend: str) -> TimedRun:
    """Time a run's network on its samples, and then a few rounds with its real engine, rule and scenario.

    Raises:
        ConfigError: The data set would have to be downloaded.
        TrainingError: The run fails.
    """
    data = _data_of(plan, run, inputs)
    split = _data_of(plan, run, inputs, with_holdout=True)
    with _trying(run):
        spec, samples = typed_run(probe_spec(run.spec)), facts_of(data)
        measured = timing.time_network(spec, samples, 1, device, backend_for(spec, backend), data)
        files = {what: inputs.file(plan, path) for what, path in run.inputs.items() if path in plan.inputs}
        rounds, step_ms = 0, measured["step_ms"]
        if all(files.values()) and _seconds_of_round(spec, samples, measured) <= LONGEST_ROUND:
            loaded = {what: read_input(what, file) for what, file in files.items() if file} | {"dataset": split}
            rounds, step_ms = _time_rounds(spec, loaded, samples, device, backend) or (rounds, step_ms)
    return {
        "key": timing_key(plan, run),
        "name": name_of(run),
        "device": device.type,
        "processor": timing.name_of_device(device),
        "dataset": prepared_dataset(plan, run),
        "samples": samples,
        "rounds": rounds,
        "parameters": measured["parameters"],
        "step_ms": timing.rounded(step_ms),
        "image_ms": measured["image_ms"],
        "memory_mb": measured["memory_mb"],
    }


def count_network(run: PlannedRun, data: PreparedData, samples: ImageFacts) -> CountedNetwork:
    """Count the operations of a run's network on a few of the samples in ``data``. Raises TrainingError if it fails."""
    key = operations_key(run.settings, samples)
    with _trying(run):
        return {**key, **count_operations(typed_run(probe_spec(run.spec)), data, key["steps"])}


def samples_for_counting(plan: Plan, run: PlannedRun, inputs: ScratchInputs, samples: ImageFacts) -> PreparedData:
    """Return samples like those of a run. The images that the catalog describes need not be read."""
    if "images" in plan.sources[run.spec["dataset"]["kind"]].entry:
        return timing.random_images(samples, 1)
    return _data_of(plan, run, inputs)


def facts_of(data: PreparedData) -> ImageFacts:
    """Return the sizes of a prepared data set."""
    shape = list(data.sample_shape)
    return {"shape": shape, "classes": len(data.classes), "train": len(data.y_train), "test": len(data.y_test)}


def name_of(run: PlannedRun) -> str:
    """Return a description of a run for messages."""
    model, dataset, rule = (run.spec[family]["kind"] for family in ("model", "dataset", "rule"))
    return f"{run.spec['study']}: {model} on {dataset} with {rule}, {run.spec['clients']} clients"


@contextmanager
def _trying(run: PlannedRun) -> Iterator[None]:
    """Silence the block, and name the run in its errors."""
    try:
        with quietly():
            yield
    except (Exception, SystemExit) as error:  # a plug-in may call sys.exit()
        raise TrainingError(
            f"{name_of(run)}: cannot be timed: {format_error(error)}; `outagefl check` lists all mistakes of a study"
        ) from error


def _data_of(plan: Plan, run: PlannedRun, inputs: ScratchInputs, *, with_holdout: bool = False) -> PreparedData:
    """Return a run's whole data set or, ``with_holdout``, the part that a tuning trial's partition refers to."""
    with _trying(run):
        folder = inputs.file(plan, run.inputs["dataset"] if with_holdout else prepared_dataset(plan, run))
    if folder is None:
        raise ConfigError(
            f"config/sources.yaml: {run.spec['dataset']['kind']}: is not downloaded and lacks the key images, so its "
            "size is unknown; expected that key with the shape of an image and the keys classes, train and test"
        )
    data = image_data.load(folder)
    if shape := inputs.placeholders.get(folder):
        train, test = (np.zeros((len(labels), *shape), dtype=np.uint8) for labels in (data.y_train, data.y_test))
        return replace(data, x_train=train, x_test=test)
    return data


def _seconds_of_round(spec: AnyRun, samples: ImageFacts, measured: NetworkCost) -> float:
    return run_workload(spec, samples)[0] / total_rounds(spec) * measured["step_ms"] / 1000


class _EnoughError(Exception):
    """Ends a run whose rounds have been timed."""


class _Stopwatch(Checkpoint):
    """Notes the time after each round, and ends the run once it has seen enough."""

    def __init__(self, device: torch.device) -> None:
        self._device = device
        self.times: list[float] = []

    def offer(self, round_number: int, state: object) -> None:
        if self._device.type == "cuda":
            torch.cuda.synchronize()
        self.times.append(time.process_time() if self._device.type == "cpu" else time.perf_counter())
        if len(self.times) > FEWEST_ROUNDS and self.times[-1] - self.times[0] >= ENOUGH_SECONDS:
            raise _EnoughError
        if getattr(state, "diverged", False):  # the following rounds would train nothing
            raise _EnoughError


def _time_rounds(
    spec: AnyRun, loaded: dict[str, Any], samples: ImageFacts, device: torch.device, backend: str
) -> tuple[int, float] | None:
    """Execute a run's first rounds with hardly any evaluation.

    Returns:
        The number of timed rounds, and their milliseconds for each expected training step, which include the work of
        the rule and of the engine. None if the run ends at once or trains nobody.
    """
    rounds = total_rounds(spec)
    rarely = {"images": 1} if spec.engine == "events" else {"every": rounds}
    rarely |= {"last": 0} if spec.engine == "server" else {}
    timed_spec = spec.model_copy(update={"evaluation": spec.evaluation.model_copy(update=rarely)})
    watch = _Stopwatch(device)
    with suppress(_EnoughError):
        files = dict.fromkeys(loaded, Path())
        execute(timed_spec, files, device.type, lambda *_: None, lambda what, _: loaded[what], watch, backend)
    times = watch.times[: rounds - 1]  # the last round evaluates
    timed = len(times) - 1
    steps = run_workload(spec, samples)[0] / rounds * timed * _relative_load(spec, loaded, slice(1, len(times)))
    return (timed, 1000 * (times[-1] - times[0]) / steps) if timed > 0 and steps > 0 else None


def _relative_load(spec: AnyRun, loaded: dict[str, Any], rounds: slice) -> float:
    """Return how many clients train in some rounds, relative to the mean of all rounds."""
    if spec.engine == "events" or (spec.engine == "server" and (spec.devices or spec.clock)):
        return 1.0  # the rows of its availability are not rounds
    training = loaded["availability"].sum(axis=1)
    if spec.engine == "server" and spec.cohort:
        training = np.minimum(training, spec.cohort["size"])
    return float(training[rounds].mean() / training.mean()) if training[rounds].any() else 0.0
