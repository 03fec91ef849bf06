"""Decide whether a network may train on the fast path of a GPU, and fall back to the plain path if it may not.

The fast path is whatever ``backend: auto`` does and ``backend: autograd`` does not. The outcome of its check is stored
in the user's cache folder, under a hash of everything that it depends on. Of the jobs that need the same outcome, one
runs the check and the others wait for it.
"""

import gc
import hashlib
import json
import logging
import math
import os
import pickle
import re
import time
from collections.abc import Callable, Iterator
from contextlib import ExitStack, contextmanager, suppress
from dataclasses import asdict, dataclass, field
from functools import cache, partial
from importlib.metadata import version
from pathlib import Path
from traceback import walk_tb
from typing import Any, TypeVar
from weakref import WeakKeyDictionary

import cloudpickle
import torch
from platformdirs import user_cache_path

from outagefl import components
from outagefl.data.image_data import PreparedData
from outagefl.errors import OutageflError, TrainingError
from outagefl.execution.cache.fingerprint import closure
from outagefl.execution.cache.own_networks import key_of_network
from outagefl.execution.gpu.check_process import Outcome, check_in_new_process, is_accident, summarise
from outagefl.execution.gpu.comparison import Subject, few_samples, shortened
from outagefl.execution.gpu.devices import BUSY, gpu_fault
from outagefl.execution.orchestration.job_log import WARNING
from outagefl.execution.training.interrupts import Interrupted, raise_if_interrupted
from outagefl.files import locked, write_json
from outagefl.simulation.training.local_trainer import LocalTrainer
from outagefl.simulation.training.shortage import found_no_algorithm
from outagefl.simulation.training.stacked import network_builder
from outagefl.study.typed_run import AnyRun

log = logging.getLogger(__name__)

Result = TypeVar("Result")

DRIVER_VERSION = Path("/proc/driver/nvidia/version")
KERNEL_FAULTS = re.compile(r"misaligned address|illegal (memory access|instruction)")  # as CUDA reports them
POLL = 0.5  # seconds between attempts to take a lock
PATIENCE = 900  # seconds that a job waits for the checks of other jobs, before it runs its own
RETRY_SECONDS = 600  # after an inconclusive check, the runs that start within this time do not repeat it


class GpuLostError(TrainingError):
    """A CUDA error has ended this process's context, so the process can train no other run."""


@dataclass
class _Known:
    """What this process knows about a network: the outcome, until when it holds, and what the user has been told."""

    outcome: Outcome | None = None
    until: float = math.inf
    warnings: set[str] = field(default_factory=set)


# By the network's ``build`` function, and then by key.
_known: WeakKeyDictionary[Callable[..., Any], dict[str, _Known]] = WeakKeyDictionary()


def needs_check(device: str, backend: str) -> bool:
    """Return whether runs with these settings take the fast path only after it has passed its check."""
    return backend == "auto" and device != "cpu" and torch.cuda.is_available()


class FastPath:
    """The fast path for a run's network, samples and training options, on the visible GPU.

    Attributes:
        key: Is equal for runs that share one check.
    """

    def __init__(self, spec: AnyRun, data: PreparedData) -> None:
        self._spec, self._data = spec, data
        self._gpu = str(torch.cuda.get_device_name())
        self._conditions = _conditions(spec, data)
        self.key = key = hashlib.sha256(json.dumps(self._conditions, sort_keys=True).encode()).hexdigest()[:32]
        build, _ = components.load("model", spec.model)
        self._known = _known.setdefault(build, {}).setdefault(key, _Known())
        # The code of a network from a notebook is not part of the key, so its outcome holds only in this process.
        self._has_source = components.source_file("model", spec.model["kind"]) is not None
        self._file = _cache_file(key) if self._has_source else None

    def outcome(self, *, anew: bool = False) -> Outcome:
        """Return the outcome of the check, and warn once unless it has passed.

        Args:
            anew: Whether to run the check even if its outcome is known.
        """
        if self._known.outcome and time.monotonic() < self._known.until and not anew:
            return self._known.outcome
        outcome = None if anew else self._stored()
        if outcome is None:
            with _turn(self._file):
                outcome = None if anew else self._stored()
                if outcome is None:
                    outcome = self._check()
                    self._store(outcome)
        self._adopt(outcome)
        return outcome

    def train(self, attempt: Callable[[str], Result], *, is_alone: bool) -> tuple[Result, Outcome]:
        """Train a run on the path that the check allows, and return the result and the reason for that path.

        If the fast path raises an unexpected error, the run continues on the plain one. Only if that finishes is the
        fast path known to be at fault, and later runs avoid it. A CUDA error that ends the context allows no such
        test, so a kernel's invalid access counts against the fast path at once.

        Args:
            attempt: Trains the run from its last checkpoint, given the setting ``backend``.
            is_alone: Whether the run is not batched with others. A batch's error may be another run's fault, so it is
                passed on, and the job then tries each run alone.

        Raises:
            GpuLostError: The GPU cannot be used any more in this process.
        """
        outcome = self.outcome()
        try:
            return attempt(outcome.backend), outcome
        except Exception as error:
            is_fast = outcome.check == "passed"
            failure = Outcome("failed", f"it stopped a run with {summarise(error)}")
            if (fault := gpu_fault()) not in ("", BUSY):
                advice = "start it again"
                if is_fast and KERNEL_FAULTS.search(f"{error} {fault}"):
                    is_stored = self._store(failure)
                    advice += " to continue with plain PyTorch" if is_stored else " with the setting backend: autograd"
                raise GpuLostError(f"this process has lost the GPU ({summarise(error)}); {advice}") from error
            if not (is_fast and is_alone and _is_fault_of_training(error)):
                raise
            if is_accident(error):
                failure = Outcome("inconclusive", failure.reason)
            log.info("tries the run with plain PyTorch, since the fast path has raised an error", exc_info=True)
        gc.collect()  # frees the tensors of the first attempt
        result = attempt(failure.backend)
        self._store(failure)
        self._adopt(failure)
        return result, failure

    def _check(self) -> Outcome:
        log.info("checks the fast path of %s against plain PyTorch on %s", self._spec.model["kind"], self._gpu)
        try:
            network = network_builder(self._spec, self._data)
            if not self._has_source:  # another process cannot import its code
                network = partial(pickle.loads, cloudpickle.dumps(network()))
            training = shortened(self._spec.training)
            return check_in_new_process(Subject(network, few_samples(self._data, training.batch_size), training))
        except Interrupted:
            raise
        except Exception as error:  # such as a module that cannot be pickled, or a full disk
            return Outcome("inconclusive", summarise(error))

    def _adopt(self, outcome: Outcome) -> None:
        """Use an outcome for the further runs of this process, and tell the user if they take the plain path."""
        self._known.outcome = outcome
        self._known.until = time.monotonic() + RETRY_SECONDS if outcome.check == "inconclusive" else math.inf
        if outcome.check == "passed":
            return
        what = "failed" if outcome.check == "failed" else "could not be checked"
        warning = (
            f"{WARNING}the model {self._spec.model['kind']} trains with plain PyTorch, which may be slower, because "
            f"the fast path {what} on {self._gpu}: {outcome.reason}"
        )
        if warning not in self._known.warnings:
            self._known.warnings.add(warning)
            log.warning("%s", warning)

    def _stored(self) -> Outcome | None:
        """Return the stored outcome, or None if there is none or its file is damaged."""
        if self._file is not None:
            with suppress(OSError, ValueError, LookupError, TypeError):
                outcome = Outcome(**json.loads(self._file.read_bytes())["outcome"])
                return outcome if outcome.check in ("passed", "failed") else None
        return None

    def _store(self, outcome: Outcome) -> bool:
        """Store a conclusive outcome for other processes, and return whether that was possible."""
        if self._file is None or outcome.check == "inconclusive":
            return False
        try:
            write_json(self._file, {"outcome": asdict(outcome), "conditions": self._conditions})
        except OSError as error:
            log.warning(
                "%severy job checks the fast path again, since %s cannot be written (%s); set XDG_CACHE_HOME to a "
                "folder of your own",
                *(WARNING, self._file.parent, error.strerror),
            )
            return False
        return True


def _is_fault_of_training(error: Exception) -> bool:
    """Return whether an error is unexpected and comes from local training or evaluation, unlike that of a rule."""
    if isinstance(error, OutageflError) or (is_accident(error) and not found_no_algorithm(error)):
        return False
    return any(frame.f_globals.get("__name__") == LocalTrainer.__module__ for frame, _ in walk_tb(error.__traceback__))


def _conditions(spec: AnyRun, data: PreparedData) -> dict[str, Any]:
    """Return everything that the outcome depends on. The code counts with its real digests, unlike in a run's key."""
    model = components.module_name("model", spec.model["kind"])
    code = closure(["outagefl.simulation.run", "outagefl.execution.gpu.comparison", model])
    code = code | key_of_network({"model": spec.model})
    return {
        "gpu": [str(torch.cuda.get_device_name()), *torch.cuda.get_device_capability()],
        "versions": _versions(),
        "code": hashlib.sha256(json.dumps(code, sort_keys=True).encode()).hexdigest(),
        "model": dict(spec.model),
        "samples": [str(data.x_train.dtype), *data.sample_shape],
        "classes": len(data.classes),
        "vocabulary": data.vocabulary,
        "training": dict(shortened(spec.training)),
    }


@cache
def _versions() -> dict[str, str]:
    versions = {name: version(name) for name in ("torch", "torchvision", "numpy")} | {"cuda": str(torch.version.cuda)}
    with suppress(RuntimeError):  # torch refuses a cuDNN that does not match it
        versions["cudnn"] = str(torch.backends.cudnn.version())
    with suppress(OSError):
        versions["driver"] = DRIVER_VERSION.read_text(encoding="utf-8").partition("\n")[0]
    return versions


def _cache_file(key: str) -> Path | None:
    """Return the file of an outcome, or None for a user without a home folder."""
    with suppress(RuntimeError):
        folder = user_cache_path("outagefl") / "gpu_checks"
        return folder / f"{key}.json" if os.path.isabs(folder) else None
    return None


@contextmanager
def _turn(file: Path | None) -> Iterator[None]:
    """Wait until no other job runs the check of a file. Without a lock, the check is at worst run twice."""
    deadline = time.monotonic() + PATIENCE
    with ExitStack() as held:
        while file is not None and time.monotonic() < deadline:
            try:
                held.enter_context(locked(file.with_suffix(".lock"), wait=False))
            except BlockingIOError:
                raise_if_interrupted()
                time.sleep(POLL)
                continue
            except OSError as error:
                log.info("checks without a lock: %s", error)
            break
        yield
