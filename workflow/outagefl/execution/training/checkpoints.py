"""Training checkpoints: when a run saves its state, the file format, and whether a run can resume from a file.

The file has two lines of text, followed by the state as ``torch.save`` writes it. The first line is the SHA-256 of
everything after it. The second is a JSON header that can be read without the state. Reading executes no code from the
file, because the state may contain only classes that the reader allows.
"""

import hashlib
import json
import logging
import math
import os
import pickle
import time
from collections.abc import Mapping, Sequence
from pathlib import Path
from types import SimpleNamespace
from typing import IO, Any

import numpy as np
import torch
from numpy.typing import NDArray
from torch import Tensor
from torch.serialization import safe_globals

from outagefl.execution.gpu.memory import is_out_of_memory
from outagefl.execution.training import interrupts
from outagefl.execution.training.final_models import FinalModels
from outagefl.execution.training.interrupts import Interrupted
from outagefl.files import replacing
from outagefl.simulation.engines.common import Checkpoint
from outagefl.simulation.training.local_trainer import LocalTrainer

log = logging.getLogger(__name__)

FORMAT = 2  # Increase this when the layout of the file or of an engine's state changes. Cache keys are not affected.
SHARE = 20  # a run trains for at least this many times as long as its last checkpoint took
DIGEST = 64  # hex digits of SHA-256
ANY = "*"  # in the ``made_with`` of a reader, it matches every value
EARLIER_ARRAY = "outagefl.execution.checkpoints._array"  # the name under which earlier releases pickled ``_array``


class RunCheckpoint(Checkpoint):
    """The checkpoint of one run. Its file exists only while the run is unfinished.

    The file name contains the run's cache key, so the settings, code and inputs always match. The exact bits of a state
    also depend on the device, the back end and the versions of torch and NumPy, so the header records these. Any GPU
    may resume from the state of another GPU, since the last bits on a GPU depend on which runs are batched anyway.

    Attributes:
        resumed_from: The rounds at which the run was resumed.
        seconds_before: The training time up to the last of these rounds, excluding work that was lost.
        devices_before: The device that had trained up to each of these rounds.
        backend: The name of the training back end, once it is known.
        warnings: The warnings about the run's network.
        final: Receives the models with which the run ends.
    """

    def __init__(
        self, file: Path, device: str, rounds: int, minutes: float, packed: int = 1, *, any_backend: bool = False
    ) -> None:
        """Start the run's clocks. The file is not read until ``resume`` is called.

        Args:
            file: The checkpoint file.
            device: The name of the device that trains the run.
            rounds: The total number of rounds of the run.
            minutes: The time between checkpoints. With 0, one is written only when a signal stops the process.
            packed: The number of batched runs, all of which wait while this checkpoint is written.
            any_backend: Whether to resume from the state of another back end. A run that changes between a GPU's fast
                and plain paths then keeps its work.
        """
        self._any_backend = any_backend
        self._file, self._rounds = file, rounds
        self._made_with = {"format": FORMAT, "device": device, "torch": torch.__version__, "numpy": np.__version__}
        self._interval_seconds, self._interval_factor = 60 * minutes or math.inf, SHARE * packed
        self._started = time.monotonic()
        self._cpu_started = time.process_time()
        self._cpu_before: float | None = 0.0
        self._packed = packed
        self._due = self._started + self._interval_seconds
        self._saved_round: int | None = None
        self.resumed_from: list[int] = []
        self.devices_before: list[str] = []
        self.seconds_before = 0.0
        self.backend: str | None = None
        self.warnings: list[str] = []
        self.final = FinalModels(())

    def trained_by(self, backend: str) -> None:
        """Record the back end, so that a state saved by a different back end is not used."""
        self.backend = backend
        self._made_with["backend"] = backend

    def warn(self, warnings: Sequence[str]) -> None:
        """Keep the warnings for the run's record, from which commands show each of them once."""
        self.warnings = list(warnings)

    @property
    def cpu_seconds(self) -> float | None:
        """The CPU time of the run so far, or None if it resumed from a checkpoint that did not record it.

        Batched runs share the CPU time of their process equally.
        """
        if self._cpu_before is None:
            return None
        return round(self._cpu_before + (time.process_time() - self._cpu_started) / self._packed, 2)

    def resume(self, *classes: type) -> Any:
        """Return the saved state, or None if there is none. An unusable file gives a warning and None.

        Args:
            *classes: The classes that the state may contain, in addition to those that ``read`` always allows.
        """
        state = None
        try:
            header, state = read(self._file, self._made_with | ({"backend": ANY} if self._any_backend else {}), classes)
        except FileNotFoundError:
            pass
        except (UnusableCheckpointError, OSError) as error:
            log.warning("%s: %s; the checkpoint is ignored and training starts again", self._file, error)
        else:
            if self._saved_round is None:  # otherwise the run starts again in this process, whose clocks have gone on
                self.seconds_before = header["seconds"]
                self._cpu_before = header.get("cpu_seconds")
            self.began = self._saved_round = header["round"]
            self.resumed_from = [*header["resumed_from"], self.began]
            self._record_devices(header)
            log.info("%s goes on from round %d/%d", self._file.stem, self.began, self._rounds)
        self._raise_if_interrupted()
        return state

    def offer(self, round_number: int, state: object) -> None:
        """Write a checkpoint if one is due. After a stop signal, write it immediately and raise Interrupted."""
        if not interrupts.received_signal() and time.monotonic() < self._due:
            return
        begun = time.monotonic()
        header = {
            "made_with": self._made_with,
            "recognises_classes": True,
            "round": round_number,
            "seconds": round(self.seconds_before + begun - self._started, 2),
            "cpu_seconds": self.cpu_seconds,
            "resumed_from": self.resumed_from,
            "devices_before": self.devices_before,
        }
        try:
            size = write(self._file, header, state)
        except OSError as error:  # a problem of the machine, such as a full disk, does not stop training
            log.warning("%s: no checkpoint after round %d: %s", self._file, round_number, error)
        else:
            self._saved_round = round_number
            took = time.monotonic() - begun
            log.info("%s: checkpoint, %.1f MB in %.2f s", self._file.stem, size / 1e6, took)
        self._due = time.monotonic() + max(self._interval_seconds, self._interval_factor * (time.monotonic() - begun))
        self._raise_if_interrupted()

    def conclude(self, trainer: LocalTrainer, models: Sequence[Tensor], *, per_client: bool) -> None:
        """Pass the run's final models on to ``final``."""
        self.final.collect(trainer, models, per_client)

    def _record_devices(self, header: Mapping[str, Any]) -> None:
        device = self._made_with["device"]
        last = header["made_with"].get("device", device)
        # Releases that did not list the devices resumed only on the same device.
        self.devices_before = [*header.get("devices_before", [last] * len(header["resumed_from"])), last]
        if last != device:
            log.info("%s changes from %s to %s", self._file.stem, last, device)

    def _raise_if_interrupted(self) -> None:
        if signal := interrupts.received_signal():
            saved = self._saved_round
            then = "starts again" if saved is None else f"goes on from round {saved}/{self._rounds}"
            raise Interrupted(f"interrupted by {signal}; {self._file.stem} {then} at the next start")


def discard(file: Path) -> None:
    """Remove the checkpoint of a finished run. A failure only gives a warning, since the run is complete."""
    try:
        file.unlink(missing_ok=True)
    except OSError as error:
        log.warning("%s: not removed, though its run is finished: %s", file, error)


class UnusableCheckpointError(Exception):
    """A checkpoint that is damaged, or was made with another kind of device or other versions."""


def _array(values: Tensor) -> NDArray[Any]:
    """Restore an array that was saved as a tensor."""
    return np.array(values.numpy())


class _Pickler(pickle.Pickler):
    """Saves arrays as tensors. Loading NumPy's own pickles would require trusting more functions than ``_array``."""

    def reducer_override(self, value: object) -> Any:
        if isinstance(value, np.ndarray):
            return _array, (torch.from_numpy(np.array(value)),)
        return NotImplemented


def write(path: Path, header: Mapping[str, Any], state: object) -> int:
    """Atomically replace a checkpoint file, flush it to disk, and return its size in bytes.

    If writing fails, the previous file is unchanged. Errors from pickling the state are passed on.

    Args:
        path: The checkpoint file.
        header: The metadata for the file's JSON line.
        state: The engine's state.

    Raises:
        OSError: The file cannot be written.
    """
    with replacing(path) as new, open(new, "w+b") as stream:
        stream.write(f"{0:0{DIGEST}}\n{json.dumps(header)}\n".encode())
        try:
            torch.save(state, stream, pickle_module=SimpleNamespace(Pickler=_Pickler, __name__=__name__))
        except RuntimeError as error:  # torch hides the error of a stream behind "unexpected pos 64 vs 0"
            if isinstance(error.__context__, OSError):
                raise error.__context__ from None
            raise
        digest = _digest(stream)
        stream.seek(0)
        stream.write(digest.encode())
        stream.flush()
        os.fsync(stream.fileno())
        return os.fstat(stream.fileno()).st_size


def read(path: Path, made_with: Mapping[str, Any], classes: Sequence[type]) -> tuple[dict[str, Any], Any]:
    """Read a checkpoint file, and return its header and its state.

    Args:
        path: The checkpoint file.
        made_with: This process's format, device, back end and library versions, which the header must match.
        classes: The classes that the state may contain besides tensors, arrays, numbers, strings and containers.

    Raises:
        UnusableCheckpointError: The file is damaged, or does not match ``made_with``.
        OSError: The file cannot be read.
    """
    with open(path, "rb") as stream:
        if stream.read(DIGEST).decode("latin-1") != _digest(stream):
            raise UnusableCheckpointError("damaged or cut short")
        stream.seek(DIGEST + 1)
        try:
            header = json.loads(stream.readline())
            if not header.get("recognises_classes") and header["made_with"].get("backend") == "autograd":
                made_with = {**made_with, "backend": ANY}  # that release had no other back end for a user's class
            mismatches = [
                f"{key} {old}" for key, old in header["made_with"].items() if not _is_compatible(key, old, made_with)
            ]
            if mismatches:
                raise UnusableCheckpointError(f"made with {', '.join(mismatches)}")
            with safe_globals([_array, (_array, EARLIER_ARRAY), *classes]):
                return header, torch.load(stream, weights_only=True)
        except (ValueError, KeyError, EOFError, RuntimeError, pickle.UnpicklingError) as error:
            if is_out_of_memory(error):  # the file is intact, and a smaller batch of runs can resume from it
                raise
            raise UnusableCheckpointError(f"not a checkpoint ({error})") from None


def _is_compatible(key: str, old: object, made_with: Mapping[str, Any]) -> bool:
    """Return whether an entry of a file's ``made_with`` allows this process to resume from the file."""
    new = made_with.get(key)
    are_gpus = key == "device" and "cpu" not in (old, new)
    return are_gpus or new in (old, ANY)


def _digest(stream: IO[bytes]) -> str:
    """Return the SHA-256 of everything in the file after the stored digest."""
    stream.seek(DIGEST)
    return hashlib.file_digest(stream, "sha256").hexdigest()  # type: ignore[arg-type]
