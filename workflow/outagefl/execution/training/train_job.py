"""A training job: train its missing runs, one after another on a CPU or in batches on a GPU."""

import gc
import logging
import os
import resource
import shutil
import sys
import time
from collections.abc import Callable, Mapping, Sequence
from contextlib import ExitStack
from dataclasses import asdict
from functools import cache, partial
from pathlib import Path
from traceback import format_exception
from typing import Any

import pyarrow as pa
import torch

from outagefl.data import image_data
from outagefl.data.notes import notes_to_json
from outagefl.errors import DataError, InfeasibleError, OutageflError, TrainingError
from outagefl.execution.cache.collisions import require_stored_as
from outagefl.execution.cache.jobs import batching_key
from outagefl.execution.cache.keys import PlannedRun, run_code, run_path, run_revision
from outagefl.execution.cache.named_files import files_of
from outagefl.execution.cache.plan import Plan, make_input
from outagefl.execution.cache.unfinished import total_rounds
from outagefl.execution.gpu.fast_path import FastPath, GpuLostError, needs_check
from outagefl.execution.gpu.memory import is_out_of_memory
from outagefl.execution.orchestration.job_log import PROGRESS, format_error, logged_score
from outagefl.execution.provenance.input_summaries import summarise_prepared
from outagefl.execution.provenance.libraries import imported_libraries
from outagefl.execution.provenance.records import (
    RUN_METRICS,
    allocation,
    checksum,
    environment,
    metrics_file,
    processor,
)
from outagefl.execution.store.metric_rows import write_rows
from outagefl.execution.store.run_folder import checkpoint_file, is_finished, write_record
from outagefl.execution.store.run_record import RunRecord
from outagefl.execution.training.checkpoints import RunCheckpoint, discard
from outagefl.execution.training.final_models import FinalModels
from outagefl.execution.training.interrupts import Interrupted, deferred
from outagefl.execution.training.search_job import note_infeasible, run_search
from outagefl.files import locked, replacing, write_json
from outagefl.simulation.engines.common import Checkpoint
from outagefl.simulation.metric_info import MetricInfo, ObjectiveInfo
from outagefl.simulation.objective import objective_of
from outagefl.simulation.run import execute, read_input
from outagefl.simulation.scores import read_choice, write_choice
from outagefl.simulation.training.backends.stacked import Stacked
from outagefl.simulation.training.determinism import current_mode
from outagefl.simulation.training.devices import resolve
from outagefl.simulation.training.pack import Pack, Stopped
from outagefl.simulation.training.precision import in_effect
from outagefl.simulation.training.stacked import backend_for
from outagefl.study.resolve import with_value
from outagefl.study.typed_run import Spec, typed_run

log = logging.getLogger(__name__)

Reader = Callable[[str, Path], Any]
_checksum_once = cache(checksum)  # inputs never change, and all runs of a job may share them
_digest_once = cache(image_data.prepared_digest)


def make_inputs(plan: Plan, root: Path, device: str, sources: Mapping[str, Path], backend: str = "auto") -> None:
    """Make all inputs of a plan's runs in this process.

    For tuned hyperparameters, this includes training the trials from which the values are selected.

    Args:
        plan: The runs and their inputs.
        root: The results folder.
        device: The device that trains the trials.
        sources: The source files of the plan's data set and trace, by kind of input.
        backend: The training back end, ``auto`` or ``autograd``.
    """
    for path, planned in plan.inputs.items():
        source = {"source": sources[planned.what]} if planned.what in sources else {}
        needs = {name: root / need for name, need in planned.needs.items()}
        make_input(planned.what, planned.spec, source | needs, root / path)
        if source and planned.source:
            print(
                *summarise_prepared(planned.what, root / path).lines(source["source"].name), sep="\n", file=sys.stderr
            )
    for path, choice in plan.choices.items():
        train_missing({run: plan.runs[run] for run in choice.runs}, root, device, backend=backend)
        write_choice(choice.settings, choice.runs, root, root / path)
    for path, search in plan.searches.items():
        train_runs = partial(train_missing, root=root, device=device, backend=backend)
        write_json(root / path, run_search(search, root, train_runs))


def train_missing(
    runs: Mapping[str, PlannedRun], root: Path, device: str, checkpoint_minutes: float = 0, backend: str = "auto"
) -> None:
    """Train the missing runs of a job. It is safe to kill the process, or to start another on the same runs.

    A CPU trains runs one after another, so that each is bit-identical to the run trained alone. A GPU trains compatible
    runs as one batch, unless they take the plain path (see ``gpu.fast_path``). A batch that does not fit the GPU is
    halved, and its runs resume from their checkpoints.

    A failed run does not stop the others. A run that was training when its job was killed comes last, because it may
    need more memory than there is. Errors that would affect every other run too are raised immediately.

    Args:
        runs: The runs, by path relative to the results folder.
        root: The results folder.
        device: The device to train on.
        checkpoint_minutes: The time between checkpoints. With 0, one is written only when a signal stops the process.
        backend: The training back end, ``auto`` or ``autograd``.

    Raises:
        TrainingError: Some runs failed. It is raised after all runs have ended, and names the runs and the causes.
        DataError: The code no longer gives the planned cache keys. Results of new code must not be stored under old
            keys.
        GpuLostError: A CUDA error has left this process without a GPU.
        Interrupted: A signal stopped the process, and every run in training has written a checkpoint.
        OSError: The machine refused something, such as disk space.
    """
    groups: dict[str, list[str]] = {}
    on_cpu = resolve(device).type == "cpu"
    for path in sorted(runs, key=lambda path: _lock(path, root).exists()):
        groups.setdefault(path if on_cpu else batching_key(_tuned_spec(runs[path], root)), []).append(path)
    failures: dict[str, str] = {}
    waiting = list(groups.values())
    takes_plain_path = partial(_takes_plain_path, runs, root, device, backend)
    for paths in waiting:  # Check all networks first: once this process trains, an exclusive GPU admits no other.
        takes_plain_path(paths)
    while waiting:
        paths = waiting.pop(0)
        if len(paths) > 1 and takes_plain_path(paths):
            waiting.insert(0, paths[1:])
            paths = paths[:1]
        batch = {path: runs[path] for path in paths}
        errors = train_together(batch, root, device, checkpoint_minutes, backend)
        if len(batch) > 1:
            waiting = _retry_batches(errors) + waiting
        else:
            failures |= {path: format_error(error) for path, error in errors.items()}
        if errors or not on_cpu:
            errors.clear()  # their tracebacks keep all tensors of the batch alive, in reference cycles
            gc.collect()
            torch.cuda.empty_cache()
    if failures:
        raise TrainingError(_summarise_failures(failures, runs, root))


def train_together(
    runs: Mapping[str, PlannedRun], root: Path, device: str, checkpoint_minutes: float = 0, backend: str = "auto"
) -> dict[str, BaseException]:
    """Train the missing runs among ``runs`` as one batch, and return the error of each failed run by path.

    The runs must be compatible (see ``pack_of``). The arguments are those of ``train_missing``.
    """
    with ExitStack() as locks:
        for path in sorted(runs):  # a fixed order of locking prevents deadlocks between processes
            locks.enter_context(locked(_lock(path, root)))
        missing = [path for path in runs if _is_missing(path, runs[path], root)]
        for path in missing:
            log.info("trains %s", _describe_run(path, runs[path], root))
        with deferred():
            read = cache(read_input)  # shared inputs are read once and copied to the device once
            options = (root, device, checkpoint_minutes, read, len(missing), backend)
            calls = [partial(train, path, runs[path], *options) for path in missing]
            errors = _train_batch(calls) if len(calls) > 1 else [_error_of(call) for call in calls]
            for path, error in zip(missing, errors, strict=True):
                if isinstance(error, InfeasibleError):
                    note_infeasible(path, root, str(error))
            return _failures(dict(zip(missing, errors, strict=True)))


def train(
    path: str,
    run: PlannedRun,
    root: Path,
    device: str,
    checkpoint_minutes: float = 0,
    read: Reader = read_input,
    packed: int = 1,
    backend: str = "auto",
) -> None:
    """Train one run and move its folder into place atomically. An existing folder is left unchanged.

    Args:
        path: The run's folder, relative to the results folder.
        run: The run.
        root: The results folder.
        device: The device to train on.
        checkpoint_minutes: The time between checkpoints. With 0, one is written only when a signal stops the process
            (see ``interrupts``).
        read: Reads an input, given its kind and its path.
        packed: The number of batched runs, including this one.
        backend: The training back end, ``auto`` or ``autograd``.
    """
    folder, file = root / path, checkpoint_file(root, path)
    started = time.time()
    inputs = {what: root / where for what, where in run.inputs.items()}
    choice = read_choice(inputs.pop("choice")) if "choice" in inputs else None
    spec = typed_run(_tuned_spec(run, root))
    rounds = total_rounds(spec)
    backend = backend_for(spec, backend)
    is_checked = needs_check(device, backend)
    checkpoint = RunCheckpoint(file, device_name(device), rounds, checkpoint_minutes, packed, any_backend=is_checked)
    checkpoint.final = FinalModels(spec.keep)
    objective = objective_of(spec.objective).record()
    report = _progress_logger(folder.name, rounds, checkpoint, ObjectiveInfo.of(objective).score)
    attempt = partial(execute, spec, inputs, device, report, read, checkpoint)
    if is_checked:
        metrics, outcome = FastPath(spec, read("dataset", inputs["dataset"])).train(attempt, is_alone=packed == 1)
    else:
        metrics, outcome = attempt(backend), None
    data = image_data.load(inputs["dataset"])
    table = pa.Table.from_pandas(metrics, preserve_index=False)
    with replacing(folder) as new:
        new.mkdir()
        write_rows(new, table)
        kept = checkpoint.final.write(new)
        if spec.keep and not kept:
            log.warning("%s has diverged, so it keeps no %s", folder.name, " or ".join(spec.keep))
        code = run_code(run.spec)
        sums = checksums(path, new / RUN_METRICS, run, root)
        record = RunRecord(
            spec=run.spec,
            files=files_of(run.spec) or None,
            inputs=run.inputs,
            choice=choice,
            objective=objective,
            data_digest=_digest_once(inputs["dataset"].absolute()),
            data_note=data.note,
            data_notes=notes_to_json(data.notes),
            warnings=checkpoint.warnings,
            diverged=bool(metrics["value"][metrics["metric"] == "diverged"].any()),
            nobody_online="availability" in inputs and not read("availability", inputs["availability"]).any(),
            allocation=allocation(),
            code=code,
            revision=run_revision(run.spec),
            device=device_name(device),
            processor=f"{processor()} ({torch.backends.cpu.get_cpu_capability()})",
            backend=checkpoint.backend,
            fast_path=asdict(outcome) if outcome else None,
            determinism=current_mode(),
            precision=in_effect(spec.training.precision, resolve(device), checkpoint.backend),
            # The number of runs that shared the device. Other back ends train batched runs one after another.
            packed_runs=packed if checkpoint.backend == Stacked.name else 1,
            **environment(started, imported_libraries(code)),
            kept=kept,
            resumed_from=checkpoint.resumed_from,
            devices_before=checkpoint.devices_before,
            seconds_before=checkpoint.seconds_before,
            cpu_seconds=checkpoint.cpu_seconds,
            peak_memory_mb=peak_memory_mb(),
            made=sums["made"],
            made_from=sums["from"],
        )
        write_record(new, record.to_json())
    discard(file)


def _takes_plain_path(
    runs: Mapping[str, PlannedRun], root: Path, device: str, backend: str, paths: Sequence[str]
) -> bool:
    """Return whether the compatible runs at ``paths`` train with plain PyTorch. This may run the fast path's check."""
    if not needs_check(device, backend):
        return backend == "autograd"
    missing = [runs[path] for path in paths if not is_finished(root / path)]
    if not missing:
        return False
    try:
        data = image_data.load(root / missing[0].inputs["dataset"])
        spec = typed_run(_tuned_spec(missing[0], root))
        if backend_for(spec, backend) == "autograd":
            return True
        fast_path = FastPath(spec, data)
    except Interrupted:
        raise
    except Exception:  # the runs themselves report a missing input or a faulty plug-in
        return False
    return fast_path.outcome().backend == "autograd"


def _tuned_spec(run: PlannedRun, root: Path) -> Spec:
    """Return the run's spec with its tuned hyperparameters filled in, which is what the engine trains."""
    return with_value(run.spec, read_choice(root / run.inputs["choice"])["value"] if "choice" in run.inputs else {})


def device_name(device: str) -> str:
    """Return the name of the hardware that a ``device`` setting selects: ``cpu``, or the name of the GPU."""
    return "cpu" if resolve(device).type == "cpu" else str(torch.cuda.get_device_name())


def peak_memory_mb() -> int:
    """Return the peak memory of this process in MiB. macOS reports it in bytes, Linux in KiB."""
    return resource.getrusage(resource.RUSAGE_SELF).ru_maxrss // (1024**2 if sys.platform == "darwin" else 1024)


def checksums(path: str, metrics: Path, run: PlannedRun, root: Path) -> dict[str, dict[str, str]]:
    """Return the entries ``made`` and ``from`` of a run's record: the checksums of its metrics and inputs, by path.

    Args:
        path: The run's final folder, relative to the results folder.
        metrics: The current location of the metrics file.
        run: The run.
        root: The results folder.
    """
    return {
        "made": {metrics_file(path): checksum(metrics)},
        "from": {f"results/{where}": _checksum_once((root / where).absolute()) for where in run.inputs.values()},
    }


def _progress_logger(
    name: str, rounds: int, checkpoint: Checkpoint, metric: MetricInfo
) -> Callable[[int, float], None]:
    """Return a callback that logs round, mean score and remaining time, at most every 2 seconds and at the end."""
    start = last = time.monotonic()

    def report(round_: int, score: float) -> None:
        nonlocal last
        now = time.monotonic()
        if now - last >= 2 or round_ == rounds:
            last = now
            eta = (now - start) / (round_ - checkpoint.began) * (rounds - round_)
            log.info(PROGRESS, name, round_, rounds, logged_score(score, metric), eta)

    return report


def _lock(path: str, root: Path) -> Path:
    """Return the path of a run's lock file. The file remains if the process that trains the run is killed."""
    return root / ".locks" / f"{os.path.basename(path)}.lock"


def _train_batch(calls: Sequence[Callable[[], None]]) -> list[BaseException | None]:
    """Train runs as one batch, and return the error of each, or None.

    A run that exhausts the GPU's memory stops the others with its error. Otherwise they would continue with no memory
    left for stacking, training only a few clients at a time.
    """
    pack = Pack(len(calls))

    def train_or_stop_all(call: Callable[[], None]) -> None:
        try:
            call()
        except RuntimeError as error:
            if is_out_of_memory(error):
                pack.stop()
            raise

    errors = pack.run_all([partial(train_or_stop_all, call) for call in calls])
    cause = next((error for error in errors if error and is_out_of_memory(error)), None)
    return [cause if cause and isinstance(error, Stopped) else error for error in errors]


def _retry_batches(errors: Mapping[str, BaseException]) -> list[list[str]]:
    """Group the failed runs of a batch for another attempt.

    Runs that ran out of memory are split into two halves. The others are retried alone, since one run may have caused
    the failure of all.
    """
    out_of_memory = [path for path, error in errors.items() if is_out_of_memory(error)]
    half = (len(out_of_memory) + 1) // 2
    if len(out_of_memory) > 1:
        log.warning("not enough memory for %d runs at once; continuing with %d", len(out_of_memory), half)
    halves = [paths for paths in (out_of_memory[:half], out_of_memory[half:]) if paths]
    return halves + [[path] for path in errors if path not in out_of_memory]


def _error_of(call: Callable[[], None]) -> BaseException | None:
    try:
        call()
    except (Exception, SystemExit) as error:  # a rule may call sys.exit()
        return error
    return None


def _is_missing(path: str, run: PlannedRun, root: Path) -> bool:
    """Return whether a run must be trained. If its folder lacks some files, remove the folder."""
    if run_path(run) != path:
        raise DataError(
            f"{path}: the code has changed since this job was planned, or a file that an option names; start Snakemake "
            "again. If a plug-in writes to such a file or folder, list the option in its UNTRACKED"
        )
    if is_finished(root / path):
        require_stored_as(path, run.spec, root)
        log.info("%s exists", path)
        discard(checkpoint_file(root, path))  # remains if a job was killed just after saving the run
        return False
    if (root / path).exists():
        log.warning("%s lacks some of its files and is made again", path)
        shutil.rmtree(root / path)
    return True


def _failures(errors: Mapping[str, BaseException | None]) -> dict[str, BaseException]:
    """Log and return the errors that concern single runs. Raise those that concern all (see ``train_missing``)."""
    failures: dict[str, BaseException] = {}
    interrupted = []
    for path, error in errors.items():
        if isinstance(error, Interrupted):
            interrupted.append(str(error))
        elif isinstance(error, Exception | SystemExit):
            if isinstance(error, InfeasibleError):  # a search goes on without the run, and any other caller reports it
                log.info("%s cannot work: %s", path, error)
            elif len(errors) == 1 or not is_out_of_memory(error):  # an oversized batch is not the fault of a run
                log.error("%s failed: %s", path, _for_log(error))
            failures[path] = error
        elif error is not None:
            raise error
    if interrupted:
        raise Interrupted("; ".join(interrupted))
    for error in failures.values():
        if isinstance(error, GpuLostError | OSError) and not isinstance(error, FileNotFoundError):
            raise error
    return failures


def _for_log(error: BaseException) -> str:
    """Format an error for the log, with a traceback if it is unexpected.

    Logging text and not the exception prevents a handler that stores log records from keeping tensors alive.
    """
    if isinstance(error, OutageflError):
        return str(error)
    return f"{error}\n{''.join(format_exception(error)).rstrip()}"


def _describe_run(path: str, run: PlannedRun, root: Path) -> str:
    method = run.method or run.spec["rule"]["kind"]
    return f"study {run.spec['study']}, method {method}, seed {run.spec['seed']} ({root / path})"


def _summarise_failures(failures: Mapping[str, str], runs: Mapping[str, PlannedRun], root: Path) -> str:
    """List the failed runs by study, method, seed and path. Runs with the same cause are grouped above that cause."""
    causes: dict[str, list[str]] = {}
    for path, cause in failures.items():
        causes.setdefault(cause, []).append(_describe_run(path, runs[path], root))
    lines = [f"{len(failures)} of {len(runs)} run{'s' * (len(runs) != 1)} failed, {len(runs) - len(failures)} finished"]
    for cause, names in causes.items():
        lines += [*names, f"    {cause}"]
    return "\n".join(lines)
