"""Record finished runs in a folder that is small enough for a repository.

The folder has the layout of ``results/``, so ``outagefl report`` reads it like any stored results. It holds the runs,
the tuned values, and each scale's configuration and indexes. Everything else can be computed from these.
"""

import json
import shutil
from collections.abc import Iterable, Mapping
from contextlib import chdir
from dataclasses import dataclass, replace
from pathlib import Path
from tempfile import TemporaryDirectory

import pyarrow.compute as pc
import pyarrow.parquet as pq

from outagefl.analysis.outputs import PARTIAL, result_steps
from outagefl.analysis.write.configuration import write_configuration
from outagefl.analysis.write.indexes import merge_indexes, write_index
from outagefl.errors import ConfigError, DataError
from outagefl.execution.cache.jobs import metrics_file
from outagefl.execution.cache.plan import Plan, is_finished
from outagefl.execution.project import RESULTS, Project
from outagefl.execution.provenance.records import (
    CHECKSUM_KEY,
    RUNS,
    WHOLE_METRICS,
    Record,
    Records,
    cache_entry,
    checksum,
    with_checksum,
)
from outagefl.execution.provenance.steps import Step, recording
from outagefl.execution.provenance.stored import mark_as_recorded
from outagefl.execution.selection.narrow import finished_plan
from outagefl.files import replacing, write_json
from outagefl.simulation.engines.common import MEAN
from outagefl.study.claim_files import claims_by_study
from outagefl.study.sequential import more_seeds_file


@dataclass(frozen=True)
class Coverage:
    """How much of a scale is recorded.

    Attributes:
        added: The number of runs that were just added, including tuning trials.
        experiments: For each ``<study>/<experiment>``, the number of its recorded runs and of all its runs.
        rewritten: The configuration and the indexes that were written because they were missing or had changed.
    """

    added: int
    experiments: dict[str, tuple[int, int]]
    rewritten: list[Path]


def record_scale(project: Project, target: Path) -> Coverage:
    """Add a project's finished runs to ``target``, and index the experiments whose runs are then all there.

    A recorded run is replaced only if it is damaged. Studies without any finished run are ignored. A job may be
    training meanwhile.

    Raises:
        ConfigError: No run is finished, or the configuration would drop runs from an index. In the second case the new
            runs have been added.
        DataError: A run or tuning result does not match its provenance record, and there is no intact copy. Nothing has
            been written.
    """
    plan = _plan(project, target)
    present = _present(plan, target)
    started = {plan.runs[run].spec["study"] for run in present}
    if not started:
        raise ConfigError(
            f"{RESULTS}: has none of the {len(plan.runs)} runs of {', '.join(project.config.studies)} at scale "
            f"{project.scale}; expected the study, scale and --local flags that you trained with"
        )
    if started != set(project.config.studies):
        studies = [study for study in project.config.studies if study in started]
        project = Project.resolve(project.main | {"studies": studies}, project.folder)
        plan = _plan(project, target)
    steps = _steps_to_record(result_steps(project.resolved, plan, project.folder), present, project.scale)
    added = _add_runs(present, target)
    rewritten = _write_scale(steps, project.scale, target)
    runs_of = {name: {run for run, _ in (*each.members, *each.more)} for name, each in plan.experiments.items()}
    return Coverage(added, {name: (len(runs & present), len(runs)) for name, runs in runs_of.items()}, rewritten)


def _plan(project: Project, target: Path) -> Plan:
    """Plan the runs, with the seeds that interim analyses have requested here or, failing that, in the record.

    Where runs are selected, the plan has all pieces that are finished, whichever selection has trained them.
    """
    requests = more_seeds_file(project.scale)
    recorded = target / requests.relative_to(RESULTS)
    is_recorded = recorded.exists() and not requests.exists()
    plan = project.whole_plan(json.loads(recorded.read_text(encoding="utf-8")) if is_recorded else None)
    if not project.has_selection:
        return plan
    finished = finished_plan(
        plan, project.resolved, claims_by_study(project.resolved, project.shelf), _present(plan, target)
    )
    return replace(plan, experiments=finished.experiments)


def _present(plan: Plan, target: Path) -> set[str]:
    """Return the runs of a plan that are recorded or finished."""
    return {run for run in plan.runs if (target / run).exists() or is_finished(RESULTS / run)}


def _add_runs(runs: Iterable[str], target: Path) -> int:
    """Copy the runs that ``target`` lacks, with their tuning results, trials and the records of their inputs.

    Returns:
        The number of runs that were written.
    """
    source, recorded = Records(RESULTS), Records(target)
    behind = source.behind(path for path in map(metrics_file, runs) if _is_needed(path, source, recorded))
    wanted = [path for path in behind if not path.startswith("results/inputs/") and _is_needed(path, source, recorded)]
    files = {path: source.verified_record(path) for path in wanted}
    mark_as_recorded(target)
    described = [path for path in behind if path in files or not recorded.record_file(path)]
    others = [*files, *filter(None, map(source.record_file, described))]
    source.copy((path for path in others if not path.startswith(RUNS)), target)
    new_runs = [path for path in files if path.startswith(RUNS)]
    # Trials come before the runs that they tuned, so that an interruption leaves no run without its trials.
    for path in sorted(new_runs, key=lambda path: bool(files[path].content.get("choice"))):
        _write_run(source.at(path), files[path], path, target / cache_entry(path))
    return len(new_runs)


def _is_needed(path: str, source: Records, recorded: Records) -> bool:
    """Return whether the recorded copy of a file is missing or damaged. Raise DataError if the source lacks it too."""
    try:
        recorded.verified_record(path)
    except DataError:
        if not source.at(path).exists():
            raise
        return True
    return False


def _write_run(metrics: Path, record: Record, path: str, folder: Path) -> None:
    """Write a run without the rows of single clients, which take up nearly all of a gossip run's file."""
    table = pq.read_table(metrics).filter(pc.field("client") == MEAN).replace_schema_metadata()
    content = {key: value for key, value in record.content.items() if key != CHECKSUM_KEY}
    content.setdefault(WHOLE_METRICS, record.made[path])
    with replacing(folder) as new:
        new.mkdir()
        pq.write_table(table, new / metrics.name, compression="zstd")
        write_json(new / "run.json", with_checksum(content | {"made": {path: checksum(new / metrics.name)}}))
        if folder.exists():  # a damaged copy
            shutil.rmtree(folder)


def _steps_to_record(steps: Mapping[str, Step], runs: set[str], scale: str) -> list[Step]:
    """Select the steps for the configuration and for the indexes whose runs are all recorded."""
    indexes = [step for step in steps.values() if step.script == "index"]
    indexes = [step for step in indexes if runs.issuperset(map(cache_entry, step.inputs))]
    merged = replace(steps[f"runs/{scale}"], input={"indexes": [step.output["index"] for step in indexes]})
    claims, configuration = steps[f"claims/{scale}"].params, steps[f"config/{scale}"]
    params = {**configuration.params, "claims": claims["claims"], "full": claims["full"]}
    return [replace(configuration, params=params), *indexes, *([merged] if indexes else [])]


def _write_scale(steps: list[Step], scale: str, target: Path) -> list[Path]:
    """Carry out the steps in ``target``, except those whose files would not change. Return the written files."""
    records = Records(target.absolute())
    _require_indexed_runs_kept(steps, scale, target, records)
    source, requests = Records(RESULTS), str(more_seeds_file(scale))
    if source.at(requests).exists():
        source.copy(filter(None, [requests, source.record_file(requests)]), target)
    written = []
    with TemporaryDirectory() as project:  # the paths of steps begin with results/
        Path(project, RESULTS).symlink_to(target.absolute())
        with chdir(project):
            for step in steps:
                if not _is_up_to_date(step, records):
                    with recording(step):
                        _write_file(step)
                    written += [target / Path(path).relative_to(RESULTS) for path in step.output.values()]
    for step in steps:  # the index of a whole experiment replaces that of its part
        partial = Path(next(iter(step.output.values()))).with_name(PARTIAL) / "runs.csv"
        if record := records.record_file(str(partial)):
            shutil.rmtree(records.at(str(partial)).parent)
            records.at(record).unlink()
    return written


def _require_indexed_runs_kept(steps: list[Step], scale: str, target: Path, records: Records) -> None:
    """Raise ConfigError if an index would lose runs, which happens when a flag such as --local is forgotten."""
    planned = {path: set(step.inputs) for step in steps for path in step.output.values()}
    for path in records.made(scale):
        record = records.record(path) if records.at(path).exists() else None
        runs = {each for each in record.inputs if each.startswith(RUNS)} if record else set()
        if lost := runs - planned.get(path, planned.get(path.replace(f"/{PARTIAL}/", "/"), set())):
            raise ConfigError(
                f"{target / path.removeprefix('results/')}: lists {len(lost)} runs that this configuration does not "
                "ask for; expected the studies and flags that you trained with. If you have changed the settings or "
                f"the code on purpose, delete {target / scale} and record again"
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
