"""Train one stored run again, and say whether the two agree.

The run may come from results/ or from `outagefl record`. Its data are downloaded unless --local gives them. For a run
of your own study, give the study's folder too, as in `outagefl repeat RUN --study ./mine`. A tuned run is repeated with
the values that were chosen for it. After Ctrl-C, the same command continues from a checkpoint. The exit status is 1 if
the final scores differ by more than the tolerance, and also after an error or an interruption of training.
"""

import argparse
import math
import os
from dataclasses import replace
from pathlib import Path
from typing import Any

from outagefl.commands.common.arguments import RESULTS, add_config, given_settings, require_output_outside, show
from outagefl.commands.run import read_spec
from outagefl.data.catalog import Source
from outagefl.errors import ConfigError, DataError
from outagefl.execution.cache.named_files import with_paths_from
from outagefl.execution.cache.plan import Plan, with_needs
from outagefl.execution.gpu.devices import one_gpu
from outagefl.execution.project import Project
from outagefl.execution.provenance.records import RUN_METRICS, RUN_RECORD
from outagefl.execution.store.run_folder import ChangedMetricsError, is_finished, verified_record
from outagefl.execution.store.run_record import RunRecord
from outagefl.execution.training.interrupts import listen
from outagefl.study.resolve import with_value


def add_arguments(parser: argparse.ArgumentParser) -> None:
    """Declare what the command takes."""
    parser.add_argument("run", type=Path, metavar="RUN", help="the run's folder, such as recorded/runs/sfg/<name>")
    what = "the folder for repetitions and their inputs; default: %(default)s"
    parser.add_argument("--output", type=Path, default=Path("repeated"), help=what)
    what = "the largest difference in final score that agrees; default: 1 point, or 1 %% of a score with another unit"
    parser.add_argument("--tolerance", type=float, metavar="POINTS", help=what)
    add_config(parser)


def execute(arguments: argparse.Namespace) -> int:
    """Repeat the run and print the comparison."""
    folder = arguments.run.parent if arguments.run.is_file() else arguments.run
    output = arguments.output
    if arguments.tolerance is not None and not 0 <= arguments.tolerance < math.inf:
        raise ConfigError(f"--tolerance: {arguments.tolerance} (expected: a difference in score, 0 or more)")
    # In a folder of results, the stored run could pass for its own repetition.
    if (output / "provenance").exists() or folder.resolve().is_relative_to(output.resolve()):
        raise ConfigError(f"--output: {output} (expected: a folder of its own, such as repeated)")
    require_output_outside(output, RESULTS)
    project = Project.resolve(given_settings(arguments))
    plan = Plan(project.catalog)
    spec = with_paths_from(project.resolved.content, _spec_to_repeat(folder), _require_run(folder).files or {})
    path = plan.add_run(spec)
    if is_finished(output / path):
        earlier = _require_run(output / path)
        show(
            f"This run was repeated before, on {earlier.device} with the back end {earlier.backend}. That "
            f"repetition is compared. To train it once more, delete {output / path}."
        )
    else:
        _train(plan, project, output)
    from outagefl.analysis.steps.stored.agreement import compare_runs  # noqa: PLC0415 (pandas takes a second)

    inputs = plan.runs[path].inputs
    drawn_from_data = [what for what, file in inputs.items() if inputs["dataset"] in with_needs(plan, file)]
    agreement = compare_runs(folder, output / path, arguments.tolerance, drawn_from_data)
    show(f"Repetition: {output / path}\n{agreement}")
    return 0 if agreement.agrees else 1


def _require_run(folder: Path) -> RunRecord:
    """Return the record of the run in a folder. Raise DataError if the run is not intact."""
    if not is_finished(folder):
        found = "not a run" if folder.exists() else "no such folder"
        raise DataError(f"{folder}: {found}; expected <results>/runs/<study>/<run> with {RUN_RECORD} and {RUN_METRICS}")
    try:
        return verified_record(folder)
    except ChangedMetricsError:
        raise DataError(f"{folder / RUN_METRICS}: edited or damaged; expected the checksum in {RUN_RECORD}") from None


def _spec_to_repeat(folder: Path) -> dict[str, Any]:
    """Return a stored run's spec with any tuned values filled in."""
    record = _require_run(folder)
    try:
        spec = read_spec(folder / RUN_RECORD)
    except ConfigError as error:
        raise ConfigError(f"{error}; if this comes from a study of your own, add --study with its folder") from None
    return with_value(spec, record.choice["value"]) if record.choice else spec


def _train(plan: Plan, project: Project, output: Path) -> None:
    config = project.config
    missing = {path: planned for path, planned in plan.inputs.items() if not (output / path).exists()}
    sources = {
        planned.what: _fetch(plan.sources[planned.source], offline=config.offline)
        for planned in missing.values()
        if planned.source and plan.sources[planned.source].paths
    }
    listen()
    from outagefl.execution.training.train_job import make_inputs, train_missing  # noqa: PLC0415 (torch takes seconds)

    with one_gpu(config.device) as device:
        make_inputs(replace(plan, inputs=missing), output, device, sources, config.backend)
        train_missing(plan.runs, output, device, config.checkpoint_minutes, config.backend)


def _fetch(source: Source, *, offline: bool) -> Path:
    """Download the missing files of a source, and return its file, or the folder of its several files."""
    from outagefl.data.download import fetch  # noqa: PLC0415 (the other commands need no HTTP client)

    for path, file in source.downloads.items():
        fetch(file, Path(path), offline=offline)
    return Path(os.path.commonpath(source.paths))
