"""Record finished runs in a folder that is small enough for a repository.

The folder has the layout of ``results/``, so ``outagefl report`` reads it like any stored results. It holds the runs,
the tuned values, and each scale's configuration and indexes. Everything else can be computed from these.
"""

from collections.abc import Iterable, Mapping
from contextlib import chdir
from dataclasses import dataclass, replace
from pathlib import Path
from tempfile import TemporaryDirectory

import pyarrow.compute as pc
import pyarrow.parquet as pq

from outagefl.analysis.outputs import result_steps
from outagefl.analysis.write.configuration import write_configuration
from outagefl.analysis.write.indexes import merge_indexes, write_index
from outagefl.errors import ConfigError
from outagefl.execution.cache.jobs import metrics_file
from outagefl.execution.cache.plan import is_finished
from outagefl.execution.project import RESULTS, Project
from outagefl.execution.provenance.records import (
    CHECKSUM_KEY,
    RUNS,
    Record,
    Records,
    cache_entry,
    checksum,
    with_checksum,
)
from outagefl.execution.provenance.steps import Step, recording
from outagefl.files import replacing, write_json
from outagefl.simulation.engines.common import MEAN

WHOLE_METRICS = "whole_metrics"  # in a recorded run.json: the checksum of the metrics with the rows of single clients


@dataclass(frozen=True)
class Coverage:
    """How much of a scale is recorded.

    Attributes:
        added: The number of runs that were just added, including tuning trials.
        experiments: For each ``<study>/<experiment>``, the number of its recorded runs and of all its runs.
    """

    added: int
    experiments: dict[str, tuple[int, int]]


def record_scale(project: Project, target: Path) -> Coverage:
    """Add a project's finished runs to ``target``, and index the experiments whose runs are then all there.

    A run that is recorded already is never replaced. A job may be training meanwhile.

    Raises:
        ConfigError: No run is finished, or the configuration would drop runs from an index. In the second
            case the new runs have been added.
        DataError: A run or tuning result does not match its provenance record. Nothing has been written.
    """
    plan = project.plan()
    steps = result_steps(project.resolved, plan, project.folder)
    recorded = {run for run in plan.runs if is_finished(target / run)}
    finished = {run for run in plan.runs.keys() - recorded if is_finished(RESULTS / run)}
    if not recorded and not finished:
        raise ConfigError(
            f"{RESULTS}: has none of the {len(plan.runs)} runs of scale {project.scale}; expected finished runs, and "
            "the flags that they were trained with, such as --local"
        )
    added = _add_runs(finished, target)
    _write_scale(_steps_to_record(steps, recorded | finished, project.scale), project.scale, target)
    runs_of = {name: {run for run, _ in (*each.members, *each.more)} for name, each in plan.experiments.items()}
    return Coverage(added, {name: (len(runs & (recorded | finished)), len(runs)) for name, runs in runs_of.items()})


def _add_runs(runs: Iterable[str], target: Path) -> int:
    """Copy runs with their tuning results, trials and the records of their inputs. Return the number of new runs."""
    source = Records(RESULTS)
    behind = source.behind(map(metrics_file, runs))
    files = {path: source.verified_record(path) for path in behind if not path.startswith("results/inputs/")}
    new = {path: run for path, run in files.items() if path.startswith(RUNS)}
    new = {path: run for path, run in new.items() if not is_finished(target / cache_entry(path))}
    others = [*files, *filter(None, map(source.record_file, behind))]
    kept = Records(target)
    source.copy((path for path in others if not path.startswith(RUNS) and not kept.at(path).exists()), target)
    # Trials come before the runs that they tuned, so that an interruption leaves no run without its trials.
    for path in sorted(new, key=lambda path: bool(new[path].content.get("choice"))):
        _write_run(source.at(path), new[path], path, target / cache_entry(path))
    return len(new)


def _write_run(metrics: Path, record: Record, path: str, folder: Path) -> None:
    """Write a run without the rows of single clients, which take up nearly all of a gossip run's file."""
    table = pq.read_table(metrics).filter(pc.field("client") == MEAN).replace_schema_metadata()
    content = {key: value for key, value in record.content.items() if key != CHECKSUM_KEY}
    content.setdefault(WHOLE_METRICS, record.made[path])
    with replacing(folder) as new:
        new.mkdir()
        pq.write_table(table, new / metrics.name, compression="zstd")
        write_json(new / "run.json", with_checksum(content | {"made": {path: checksum(new / metrics.name)}}))


def _steps_to_record(steps: Mapping[str, Step], runs: set[str], scale: str) -> list[Step]:
    """Select the steps for the configuration and for the indexes whose runs are all recorded."""
    indexes = [step for step in steps.values() if step.script == "index"]
    indexes = [step for step in indexes if runs.issuperset(map(cache_entry, step.inputs))]
    merged = replace(steps[f"runs/{scale}"], input={"indexes": [step.output["index"] for step in indexes]})
    claims, configuration = steps[f"claims/{scale}"].params, steps[f"config/{scale}"]
    params = {**configuration.params, "claims": claims["claims"], "full": claims["full"]}
    return [replace(configuration, params=params), *indexes, *([merged] if indexes else [])]


def _write_scale(steps: list[Step], scale: str, target: Path) -> None:
    """Carry out the steps in ``target``, except those whose files would not change."""
    records = Records(target.absolute())
    _require_indexed_runs_kept(steps, scale, target, records)
    with TemporaryDirectory() as project:  # the paths of steps begin with results/
        Path(project, RESULTS).symlink_to(target.absolute())
        with chdir(project):
            for step in steps:
                if not _is_up_to_date(step, records):
                    with recording(step):
                        _write_file(step)


def _require_indexed_runs_kept(steps: list[Step], scale: str, target: Path, records: Records) -> None:
    """Raise ConfigError if an index would lose runs, which happens when a flag such as --local is forgotten."""
    planned = {path: set(step.inputs) for step in steps for path in step.output.values()}
    for path in records.made(scale):
        record = records.record(path) if records.at(path).exists() else None
        runs = {each for each in record.inputs if each.startswith(RUNS)} if record else set()
        if lost := runs - planned.get(path, set()):
            raise ConfigError(
                f"{target / path.removeprefix('results/')}: {len(lost)} of its runs would be left out; expected all "
                f"studies and the flags that they were trained with. To change the design, delete {target / scale}"
            )


def _is_up_to_date(step: Step, records: Records) -> bool:
    (output,) = step.output.values()
    record = records.record(output)
    if record is None or not Path(output).is_file() or record.content["settings"] != step.settings:
        return False
    return {**record.made, **record.inputs} == {path: checksum(Path(path)) for path in (output, *step.inputs)}


def _write_file(step: Step) -> None:
    if step.script == "config":
        write_configuration(step.output["config"], step.params["settings"])
    elif step.script == "index":
        write_index(step.output["index"], step.params["rows"], RESULTS)
    else:
        merge_indexes(step.output["index"], step.input["indexes"])
