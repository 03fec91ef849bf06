"""The work of the cache jobs: make missing inputs, tuned hyperparameters and runs, and write the manifest."""

import gc
import logging
import os
from collections.abc import Callable, Iterable, Iterator, Mapping
from contextlib import contextmanager, suppress
from dataclasses import replace
from functools import partial
from pathlib import Path
from typing import Any

from outagefl.data import input_summary
from outagefl.data.catalog import verify_download
from outagefl.errors import DataError, OutageflError
from outagefl.execution.cache.jobs import CacheJob, MissingEntries, metrics_file, missing_parameters
from outagefl.execution.cache.keys import SOURCED, PlannedRun
from outagefl.execution.cache.plan import RESULTS, make_input
from outagefl.execution.cache.tuning import RangeSearch
from outagefl.execution.gpu.devices import one_gpu
from outagefl.execution.gpu.sharing import JobsPerGpu
from outagefl.execution.orchestration.job_log import Terminated, format_error, logged
from outagefl.execution.provenance.input_summaries import has_packaged_reader, summarise_prepared
from outagefl.execution.provenance.records import RUN_METRICS
from outagefl.execution.provenance.steps import Step, recording
from outagefl.execution.training.interrupts import listen
from outagefl.files import checksum, wait_for_file, write_json

log = logging.getLogger(__name__)
ROOT = RESULTS


@contextmanager
def cache_job(snakemake: Any, *missing: MissingEntries) -> Iterator[CacheJob]:
    """Run the body of a Snakemake script as a cache job, with its output going to the job's log.

    The manifest is written only if the body succeeds.

    Args:
        snakemake: The object that Snakemake gives the script. Its parameter ``entries`` goes into the manifest.
        *missing: The rule's parameters with the entries that the body is to make. The default is all such parameters.
    """
    with logged(snakemake.log[0]):
        groups = missing or missing_parameters(snakemake.params).values()
        job = CacheJob(
            name=snakemake.wildcards.job,
            entries=snakemake.params.entries,
            needs=list(snakemake.input),
            missing={path: fields for group in groups for path, fields in group.items()},
        )
        log.info("%s: %d of %d still have to be made", job.name, len(job.missing), len(job.entries))
        yield job
        # The checksums change the manifest, and so make the tables out of date, if a retrained run has other metrics.
        runs = {path: checksum(ROOT / path / RUN_METRICS) for path in job.entries if path.startswith("runs/")}
        write_json(snakemake.output.manifest, runs or job.entries)


def make_inputs(job: CacheJob) -> None:
    """Make the missing data sets, traces or scenarios of a job.

    A failure skips only the inputs that depend on the failed one.

    Raises:
        OutageflError: At least one input failed. It is raised at the end and names every failure.
    """
    failures: dict[str, str] = {}
    not_made: set[str] = set()
    for step in _in_dependency_order([Step(**content) for content in job.missing.values()]):
        if not_made.intersection(step.inputs):
            not_made.add(step.output["file"])
            continue
        try:
            _make_input(step)
        except Terminated:
            raise
        except (Exception, SystemExit) as error:  # a plug-in may call sys.exit()
            if not isinstance(error, OutageflError | OSError):
                log.exception("%s failed", step.name)
            failures[step.name] = format_error(error)
            not_made.add(step.output["file"])
    if len(failures) == 1:
        raise OutageflError(*failures.values())
    if failures:
        raise OutageflError(f"{len(failures)} steps failed: " + "; ".join(map(": ".join, failures.items())))


def _in_dependency_order(steps: list[Step]) -> list[Step]:
    """Order steps so that each follows those that make its inputs. Otherwise their order is kept."""
    unvisited = {step.output["file"]: step for step in steps}
    ordered = []

    def visit(file: str) -> None:
        if step := unvisited.pop(file, None):
            for needed in step.inputs:
                visit(needed)
            ordered.append(step)

    for step in steps:
        visit(step.output["file"])
    return ordered


def make_choices(job: CacheJob) -> None:
    """Pick the job's missing tuned hyperparameters from their validation runs."""
    from outagefl.simulation.scores import write_choice  # noqa: PLC0415 (other jobs need no pandas)

    for step in (Step(**content) for content in job.missing.values()):
        with recording(step):
            write_choice(step.params["settings"], step.params["runs"], ROOT, Path(step.output["file"]))


def wait_for_files(paths: Iterable[str]) -> None:
    """Wait up to ``--latency-wait`` for each file, which another machine may have written a moment ago.

    Snakemake only waits for declared inputs. A file that does not appear is reported by the run that reads it.
    """
    for path in paths:
        wait_for_file(Path(path))


def train(
    job: CacheJob, device: str, jobs_per_gpu: JobsPerGpu, checkpoint_minutes: float, backend: str = "auto"
) -> None:
    """Train the job's missing runs, or the trials of its search over ranges.

    A job without missing entries neither imports PyTorch nor takes a GPU.

    Args:
        job: The training job.
        device: ``cpu``, ``cuda`` or ``auto``.
        jobs_per_gpu: How many jobs may share one GPU.
        checkpoint_minutes: The time between two checkpoints of a run.
        backend: The training back end, as in the configuration key ``backend``.
    """
    if not job.missing:
        return
    listen()
    from outagefl.execution.training.train_job import train_missing  # noqa: PLC0415 (slow, so signals are handled first)

    gc.freeze()
    gc.set_threshold(700)  # back to Python's default, because the garbage of runs contains whole models
    runs = {path: PlannedRun(**content) for path, content in job.missing.items() if path.startswith("runs/")}
    steps = {path: Step(**content) for path, content in job.missing.items() if path not in runs}
    with one_gpu(device, jobs_per_gpu) as taken:
        train_runs = partial(
            train_missing, root=ROOT, device=taken, checkpoint_minutes=checkpoint_minutes, backend=backend
        )
        train_runs(runs)
        for path, step in steps.items():
            _run_search(path, step, train_runs)


def _run_search(path: str, step: Step, train_runs: Callable[[Mapping[str, PlannedRun]], None]) -> None:
    """Run a search over ranges, and write the tuned values with a provenance record that lists the trials."""
    from outagefl.execution.training.search_job import run_search, trial_runs  # noqa: PLC0415 (needs pandas)

    planned = RangeSearch.from_json(step.params)
    trials = {}
    if step.record_file.exists():
        with suppress(DataError):
            trials = trial_runs(path, planned, ROOT)
    if trials:  # Only retrain deleted trials. The tuned values stay, because runs may have been trained with them.
        train_runs(trials)
        return
    choice = run_search(planned, ROOT, train_runs)
    params = {"settings": planned.settings, "runs": choice["runs"], "code": step.params["code"]}
    with recording(replace(step, input={"runs": list(map(metrics_file, choice["runs"]))}, params=params)):
        write_json(ROOT / path, choice)


def _make_input(step: Step) -> None:
    if Path(step.output["file"]).exists() and step.record_file.exists():  # an earlier attempt has made it
        return
    with recording(step) as record:
        for path, expected in step.params["checksums"].items():  # a file that the user copied there is unchecked
            verify_download(Path(path), expected, step.params.get("members", {}).get(path))
        needs = {
            name: Path(files if isinstance(files, str) else os.path.commonpath(files))  # the folder of several files
            for name, files in step.input.items()
        }
        make_input(step.params["what"], step.params["spec"], needs, Path(step.output["file"]))
        what, spec = step.params["what"], step.params["spec"]
        is_generated = what in SOURCED and not needs and not has_packaged_reader(what, spec[what]["kind"])
        if "source" in needs or is_generated:
            record[input_summary.KEY] = vars(summarise_prepared(what, Path(step.output["file"])))
