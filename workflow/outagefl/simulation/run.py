"""Execute one run: read its inputs, let its engine train and measure, return its metrics.

The metrics of all studies have the same format, with one row per value (``metrics.parquet``):

======== ======== ==========================================================================
column   type     meaning
======== ======== ==========================================================================
round    int32    round or evaluation, from 1
time     float64  simulated seconds; equals the round where clients have no speeds
client   int32    the client's number, or −1 for the mean over clients
metric   string   ``accuracy`` (fraction), ``loss`` (nats), ``online`` (0 or 1), ``lag`` and ``age`` (rounds), …
value    float64
======== ======== ==========================================================================
"""

import logging
from collections.abc import Callable, Iterator, Mapping
from contextlib import contextmanager
from functools import cache, partial
from importlib import import_module
from pathlib import Path
from typing import Any

import pandas as pd
import torch
from threadpoolctl import threadpool_limits

from outagefl import components
from outagefl.conversion import accepts_mappings
from outagefl.data import image_data
from outagefl.errors import NetworkError, OutageflError, RuleError, SelectionError
from outagefl.plugins import PACKAGE
from outagefl.simulation.engines.common import NONE, Checkpoint
from outagefl.simulation.scenario.contracts.of_run import conforming
from outagefl.simulation.scenario.inputs import load_array, load_partition
from outagefl.simulation.training.determinism import deterministically
from outagefl.simulation.training.devices import keep_freed_memory, resolve
from outagefl.simulation.training.local_trainer import LocalTrainer
from outagefl.simulation.training.precision import set_tf32
from outagefl.simulation.training.stacked import make_trainer
from outagefl.simulation.training.undefined_scores import check_score
from outagefl.study.typed_run import AnyRun, typed_run

log = logging.getLogger(__name__)


def read_input(what: str, path: Path) -> Any:
    """Load an input in the form that the engines take. ``what`` is its name, such as ``topology``."""
    if what == "dataset":
        return image_data.load(path)
    return load_partition(path) if what == "partition" else load_array(path)


@accepts_mappings(spec=typed_run)
def execute(
    spec: AnyRun,
    files: Mapping[str, Path],
    device: str,
    report: Callable[[int, float], None],
    read: Callable[[str, Path], Any] = read_input,
    checkpoint: Checkpoint = NONE,
    backend: str = "auto",
    on_trainer: Callable[[LocalTrainer], None] = lambda _: None,
    *,
    has_real_samples: bool = True,
) -> pd.DataFrame:
    """Train and evaluate one run, and return its metrics.

    The settings of torch make the results the same on every machine of a kind. Each operation is computed by one
    thread, and further threads take whole clients (see ``training.threads``). So the order of float additions, and
    every bit of the result, is independent of the machine's load and number of cores. On a GPU torch uses deterministic
    algorithms (see ``training.determinism``), and TF32 is off unless ``training.precision`` asks for it.

    Args:
        spec: The run's settings, with any tuned hyperparameters filled in.
        files: The run's input files by name. The engine gets each one as an argument of that name.
        device: ``cpu``, ``cuda`` or ``auto``.
        report: Called at every evaluation with the round and the mean score.
        read: Loads an input, given its name and path.
        checkpoint: Saves the state after a round, and restores it when the run is resumed.
        backend: ``auto`` or ``autograd``, see ``LocalTrainer``.
        on_trainer: Called with the run's trainer before the first round.
        has_real_samples: Whether to check that the score is defined on the test samples. A probe has too few.
    """
    keep_freed_memory()
    set_tf32(False)
    torch.set_num_threads(1)
    threadpool_limits(1, "blas")  # limits NumPy and SciPy
    work = partial(_execute, spec, files, device, report, read, checkpoint, backend, on_trainer, has_real_samples)
    return deterministically(resolve(device), work)


def _execute(
    spec: AnyRun,
    files: Mapping[str, Path],
    device: str,
    report: Callable[[int, float], None],
    read: Callable[[str, Path], Any],
    checkpoint: Checkpoint,
    backend: str,
    on_trainer: Callable[[LocalTrainer], None],
    has_real_samples: bool,
) -> pd.DataFrame:
    run, _ = components.load("engine", {"kind": spec.engine})
    loaded = conforming(spec, {what: read(what, path) for what, path in files.items()})
    with _named(NetworkError, "model", spec.model["kind"]), _named(RuleError, f"{spec.engine} rule", spec.rule["kind"]):
        trainer = make_trainer(spec, loaded.pop("dataset"), loaded.pop("partition"), device, backend)
        on_trainer(trainer)
        checkpoint.trained_by(trainer.backend.name)
        if has_real_samples:
            trainer.warnings += check_score(spec, trainer, trainer.data.y_test, trainer.partition.test)
            trainer.on_warning = partial(_log_once, spec.rule["kind"])
        checkpoint.warn(before_training := [*trainer.warnings])
        with _named(SelectionError, "cohort", (getattr(spec, "cohort", None) or {}).get("kind", "")):
            metrics: pd.DataFrame = run(spec, trainer, **loaded, report=report, checkpoint=checkpoint)
    if trainer.warnings != before_training:  # a rule's local training is checked in its first call
        checkpoint.warn(trainer.warnings)
    return metrics


@cache
def _log_once(rule: str, warning: str) -> None:
    """Show a warning while the user can still stop the training. All runs of a rule would repeat it."""
    log.warning("rule %r: %s", rule, warning)


@contextmanager
def _named(kind_of_error: type[OutageflError], family: str, kind: str) -> Iterator[None]:
    """Begin the message of a component's errors with the component's name and file."""
    try:
        yield
    except kind_of_error as error:
        file = import_module(components.module_name(family, kind)).__file__
        is_object = components.source_file(family, kind) is None and PACKAGE in Path(str(file)).parents
        name = family if is_object else f"{family} {kind!r} ({file})"  # the file of our wrapper would not help
        raise kind_of_error(f"{name}: {error}") from error.__cause__
