"""Find out before training on which test samples a run's score is not defined, as AUC is not on a single class."""

import math
from collections.abc import Sequence

import numpy as np
import torch
from numpy.typing import NDArray

from outagefl.errors import ConfigError
from outagefl.simulation.engines.common import common_test_samples
from outagefl.simulation.training import scoring
from outagefl.simulation.training.local_trainer import LocalTrainer
from outagefl.simulation.training.own_functions.trial import random_outputs
from outagefl.study.typed_run import AnyRun

DOMINANT = 1e6  # a client's score that is so many times the usual one comes from a division by almost zero


def check_score(
    spec: AnyRun, trainer: LocalTrainer, targets: NDArray[np.generic], own_tests: Sequence[NDArray[np.int64]]
) -> list[str]:
    """Return a warning if only some clients count towards a run's score.

    Args:
        spec: The run's settings.
        trainer: A trainer with the run's network and objective.
        targets: The targets of all test samples.
        own_tests: Each client's own test samples.

    Raises:
        ConfigError: The score is defined for no client, or not on the common test samples.
    """
    name, has_own = trainer.objective.score, any(map(len, own_tests))
    if spec.evaluated != "personal":
        common = targets[common_test_samples(len(targets), spec.evaluation.images, spec.seed)]
        if math.isnan(_score(trainer, common)):
            raise ConfigError(
                f"objective: {name} is not defined on the test set, which has {_describe(common)}; expected another "
                "score, or other test samples"
            )
    if not has_own or not (spec.evaluated == "personal" or getattr(spec, "evaluates_clients", False)):
        return []
    sizes = np.abs([_score(trainer, targets[own]) for own in own_tests])
    undefined, warnings = np.flatnonzero(np.isnan(sizes)), []
    if len(undefined):
        example = _describe(targets[own_tests[undefined[0]]])
        if len(undefined) == len(sizes) and spec.evaluated == "personal":
            raise ConfigError(
                f"objective: {name} is not defined for any client, of which the first has {example}; "
                "expected another score or partition, or evaluated: clients for the common test samples"
            )
        warnings.append(
            f"only {len(sizes) - len(undefined)} of {len(sizes)} clients count towards {name} by client, "
            f"which is not defined for a client with {example}"
        )
    finite = sizes[np.isfinite(sizes)]
    if len(finite) and (sizes > DOMINANT * (1 + np.quantile(finite, 0.25, method="lower"))).any():
        warnings.append(
            f"{name} is huge for some clients, as after a division by zero, and these decide its mean; "
            "raise ValueError in the metric to leave such clients out"
        )
    return warnings


def _score(trainer: LocalTrainer, targets: NDArray[np.generic]) -> float:
    """Return the score of some outputs for these targets, or NaN if none has one. A mean over samples counts as 0."""
    metric, real = trainer.objective.metric(trainer.objective.score), trainer.trial_outputs
    if not len(targets):
        return math.nan
    if real is None or not scoring.takes_all(metric):
        return 0.0
    repeated, truth = real[torch.arange(len(targets)) % len(real)], torch.tensor(targets, device=real.device)
    # An untrained network may never predict a class, which leaves its precision undefined only for now.
    for outputs in (repeated, random_outputs(repeated.shape).to(real), -repeated):
        if not math.isnan(value := scoring.value_or_nan(metric, [(outputs, truth)])):
            return value
    return math.nan


def _describe(targets: NDArray[np.generic]) -> str:
    if len(targets) < 2:
        return "a single test sample" if len(targets) else "no test samples"
    is_constant = (targets == targets[0]).all(axis=0).any()
    if targets.dtype.kind == "f":
        return "a constant target" if is_constant else "targets that it cannot take"
    return "only one class" if is_constant else "only some of the classes"
