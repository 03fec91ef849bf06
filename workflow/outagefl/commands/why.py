"""Explain which jobs `reproduce` would run, and why."""

import argparse
import json
from collections import defaultdict
from collections.abc import Collection, Iterable, Mapping
from pathlib import Path

from outagefl.analysis.steps.definition import ResultStep
from outagefl.analysis.steps.planning import plan_results, refuse_removed_results
from outagefl.commands.common.arguments import RESULTS, add_config, given_settings, show
from outagefl.commands.common.launch import pending
from outagefl.errors import ConfigError, DataError, unknown
from outagefl.execution.cache.collisions import with_paths_of
from outagefl.execution.cache.fingerprint import planned_digests
from outagefl.execution.cache.jobs import metrics_file
from outagefl.execution.cache.keys import PlannedRun
from outagefl.execution.cache.plan import Plan, is_finished
from outagefl.execution.cache.retrain_reasons import code_changes, misreading
from outagefl.execution.cache.reuse import ASK_WHY, reuse_notes
from outagefl.execution.cache.reuse_offer import recorded_at_hand
from outagefl.execution.orchestration.events import Event
from outagefl.execution.project import Project
from outagefl.execution.provenance.records import RUN_METRICS, RUN_RECORD, InvalidRecordError, read
from outagefl.execution.provenance.steps import Step, describe_changes, differing_keys, listed
from outagefl.execution.store.run_folder import is_reused
from outagefl.execution.store.run_record import RunRecord
from outagefl.execution.training.search_job import progress


def add_arguments(parser: argparse.ArgumentParser) -> None:
    """Declare what the command takes."""
    parser.add_argument(
        "target", nargs="?", help="a file or run in results/, or an experiment such as sfg/outages; default: all"
    )
    add_config(parser)


def execute(arguments: argparse.Namespace) -> int:
    """Print the jobs of Snakemake's dry run by their reasons."""
    project = Project.resolve(given_settings(arguments))
    plan = project.plan()
    targets = [arguments.target.removeprefix("./")] if arguments.target else []
    steps = plan_results(project.resolved, plan, project.folder, targets)
    files = [path for step in steps.values() for path in step.output.values()]
    jobs = pending(project, *_files_of(arguments.target, plan, project.scale, files))
    reasons = _paths_by_reason(jobs, plan, steps)
    for note in reuse_notes(plan):
        show(note.removesuffix(ASK_WHY))
    if reasons:
        show("\n".join(f"{len(paths)} × {reason}\n    {listed(paths)}" for reason, paths in reasons.items()))
        missing = [path for job in jobs for path in job.missing]
        show(f"Runs to train: {sum(path in plan.runs for path in missing):,} of {len(plan.runs):,}.")
        searches = [path for path in missing if path in plan.searches]
        if searches:
            most = sum(progress(path, plan.searches[path], RESULTS).left(RESULTS) for path in searches)
            show(f"Runs of tuning trials to train: at most {most:,}.")
    else:
        target = arguments.target or "everything"
        show(f"Nothing would be run: {target} is up to date with the configuration, code and data.")
    return 0


def _paths_by_reason(jobs: Iterable[Event], plan: Plan, steps: Mapping[str, ResultStep]) -> dict[str, list[str]]:
    """Group what some jobs make by their rule and reason. The cache comes first, and then the steps in their order."""
    compared = plan if plan.stores else Plan(plan.catalog, stores=recorded_at_hand())
    order = {name: place for place, name in enumerate(steps)}
    reasons: defaultdict[str, list[str]] = defaultdict(list)
    for job in sorted(jobs, key=lambda job: (order.get(job.name, -1), job.name)):
        for path in job.missing:
            if path in plan.searches:
                why = _why_search(path, plan)
            elif path in plan.runs:
                why = why_run(path, plan.runs[path], RESULTS, compared)
            else:
                why = _why_input(path, plan)
            reasons[f"{job.name.partition('/')[0]}: {why}"].append(path)
        if step := steps.get(job.name):
            first_output, *_ = step.output.values()
            reasons[f"{step.rule}: {_why_step(step.to_step(), job)}"].append(first_output)
    return reasons


def _why_search(path: str, plan: Plan) -> str:
    state = progress(path, plan.searches[path], RESULTS)
    if not state.left(RESULTS):
        return "the tuning search has finished its trials, but has not yet recorded the tuned values"
    if not state.further and (RESULTS / path).exists():
        return "some trials of the tuning search are missing"
    cached = sum(is_finished(RESULTS / run) for run in state.runs)
    return f"the tuning search has not finished (cached trial runs: {cached:,})"


def _why_input(path: str, plan: Plan) -> str:
    misread = misreading(plan.inputs[path], plan) if path in plan.inputs else ""
    return f"it does not exist yet, and {misread}" if misread else "it does not exist yet"


def _why_step(step: Step, job: Event) -> str:
    """Snakemake's reason. It sees only digests of code and settings, so the step's record says what differs."""
    missing = [path for path in step.output.values() if not Path(path).exists()]
    if missing:
        return "it does not exist yet" if len(missing) == len(step.output) else f"missing: {listed(missing)}"
    try:
        record = read(step.record_file)
    except InvalidRecordError:
        return "no record says how it was made"
    if edited := differing_keys(planned_digests(step.code), record.code):
        return f"made with different code: {listed(edited)}"
    if changed := list(describe_changes(record.content["settings"], step.settings)):
        if step.lists_runs:
            return "its list of runs has changed"
        return f"made with different settings: {listed(changed, 8)}"
    return _snakemakes_reason(job)


def _snakemakes_reason(job: Event) -> str:
    if job.remade:
        return f"its input will be made again: {listed(job.remade)}"
    if job.params_changed:
        return "its inputs or settings have changed since it was last made or touched"
    return "Snakemake has no metadata of a finished job for it" if job.is_forced else job.reason


def _files_of(target: str | None, plan: Plan, scale: str, files: Collection[str]) -> list[str]:
    """The files of an experiment, one file, or none for all; ConfigError where there is no such target."""
    if target is None:
        return []
    if target in plan.experiments:
        return [path for path in files if path.startswith(f"results/{scale}/{target}/")]
    path = target.removeprefix("./").rstrip("/")
    run = path.removeprefix("results/")
    if run in plan.runs:
        return [metrics_file(run)]
    if path not in files:
        refuse_removed_results([path])
        what, valid = ("file", files) if path.startswith("results/") else ("experiment", plan.experiments)
        nearest = unknown(what, path, valid, list_valid=False)  # there may be hundreds
        raise ConfigError(f"{target}: {nearest}")
    return [path]


def differences(record: RunRecord, run: PlannedRun) -> list[str]:
    """The settings, code and inputs in which a run differs from a finished one, given by its ``run.json``."""
    lines = [*describe_changes(with_paths_of(run.spec, record.spec), run.spec), *code_changes(record, run)]
    if inputs := differing_keys(run.inputs, record.inputs):
        lines.append(f"other inputs: {', '.join(inputs)}")
    if "dataset" in inputs and record.data_note:
        lines.append(f"its data, which you can give with --local: {record.data_note}")
    return lines


def _record(file: Path) -> RunRecord:
    try:
        return RunRecord.from_json(json.loads(file.read_text(encoding="utf-8")))
    except ValueError as error:
        raise DataError(f"{file}: not readable as JSON ({error}); delete {file.parent} and run again") from None


def why_run(path: str, run: PlannedRun, root: Path, plan: Plan | None = None) -> str:
    """Why a missing run has to be trained: how it differs from the nearest finished run of its setting and seed.

    The folders of such runs differ from its own only in the cache key. With the run's ``plan``, the same data under
    another key count as no difference, and the runs of its stores are compared too.
    """
    folder = root / path
    if plan and path in plan.reuse.refused:
        return plan.reuse.refused[path]
    if is_reused(folder):
        return f"it was reused from {_record(folder / 'run.json').reused_from}, which --reuse does not offer now"
    if folder.exists():
        lost = [name for name in (RUN_METRICS, RUN_RECORD) if not (folder / name).is_file()]
        return f"its folder lacks {' and '.join(lost)}"
    return _why_new(path, run, root, plan)


def _why_new(path: str, run: PlannedRun, root: Path, plan: Plan | None) -> str:
    setting = Path(path).name.rpartition("-")[0]
    stores = plan.stores if plan else ()
    places = [("finished run", root)]
    places += [(f"run in {store.given}", store.root) for store in stores]
    candidates = []
    for place, results in places:
        for record in map(_record, (results / path).parent.glob(f"{setting}-????????/run.json")):
            comparable = plan.with_data_at(run, record.inputs.get("dataset")) if plan else run
            found = differences(record, comparable)
            if found or record.reused_from is None:
                candidates.append((found, place))
    if candidates:
        nearest, place = min(candidates, key=lambda each: len(each[0]))
        if not nearest and place != "finished run":
            return f"new; the {place} fits, and --reuse takes it if it has the values that the results need"
        return f"new; the nearest {place} has {'; '.join(nearest)}"
    pattern = f"{setting.rpartition('-s')[0]}-s*-????????/run.json"
    others = [file.parent.name for _, results in places for file in (results / path).parent.glob(pattern)]
    seeds = sorted(set(map(_seed_of, others)))
    if seeds:
        return f"new; this setting has not been run with this seed (finished seeds: {listed(list(map(str, seeds)), 8)})"
    return "new; no run with this setting has finished"


def _seed_of(folder: str) -> int:
    """Return the seed in the name of a run's folder, which ends in ``-s<seed>-<cache key>``."""
    *_, seed, _key = folder.split("-")
    return int(seed.removeprefix("s"))
