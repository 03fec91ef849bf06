"""Say what would be run in this folder, and why."""

import argparse
import json
from collections.abc import Collection, Mapping
from pathlib import Path
from typing import Any

from outagefl.analysis.outputs import result_steps
from outagefl.commands.shared import CONFIG, RESULTS, add_config, configured, given_settings, show
from outagefl.errors import ConfigError, DataError, unknown
from outagefl.execution.jobs import Jobs, metrics_file, plan_jobs, size_of_jobs
from outagefl.execution.plan import Plan, Run
from outagefl.execution.steps import changes, differing, listed
from outagefl.execution.superseded import code_changes


def add_arguments(parser: argparse.ArgumentParser) -> None:
    """Declare what the command takes."""
    parser.add_argument(
        "target", nargs="?", help="a file or run in results/, or an experiment, e.g. sfg/outages; default: all"
    )
    add_config(parser)


def execute(arguments: argparse.Namespace) -> int:
    """Print every reason with the runs and files that would be made for it."""
    settings, plan = configured(given_settings(arguments))
    steps = result_steps(settings, plan, CONFIG)
    jobs = plan_jobs(plan, RESULTS, size_of_jobs(settings), steps)
    files = [path for of_job in steps.values() for step in of_job for path in step.output.values()]
    reasons: dict[str, list[str]] = {}
    asked_for = _runs_of(arguments.target, plan)
    for job in jobs_for(_files_of(arguments.target, plan, settings["scale"], files), jobs):
        for path in sorted(jobs.runs.get(job, []), key=lambda path: path not in asked_for):
            why = why_run(path, plan.runs[path], RESULTS) if path in asked_for else "shares a job with those above"
            reasons.setdefault(f"train: {why}", []).append(path)
        for step in jobs.steps.get(job, []):
            reasons.setdefault(f"{step.script}: {jobs.reasons[step.name]}", []).append(next(iter(step.output.values())))
    if reasons:
        show("\n".join(f"{len(paths)} × {reason}\n    {listed(paths)}" for reason, paths in reasons.items()))
    else:
        target = arguments.target or "everything"
        show(f"Nothing would be run: {target} is there, made with this configuration, code and data.")
    return 0


def _runs_of(target: str | None, plan: Plan) -> set[str]:
    """The runs of an experiment with those that chose a value for them; for any other target all runs."""
    if target not in plan.experiments:
        return set(plan.runs)
    experiment = plan.experiments[target]
    compared = {run for run, _ in (*experiment.members, *experiment.more)}
    choices = {plan.runs[path].inputs["choice"] for path in compared if "choice" in plan.runs[path].inputs}
    return compared.union(*(plan.choices[path].runs for path in choices))


def _files_of(target: str | None, plan: Plan, scale: str, files: Collection[str]) -> list[str]:
    """The files of an experiment, one file, or all but descriptions; ConfigError where there is no such target."""
    if target is None:
        return [path for path in files if "/describe/" not in path]
    if target in plan.experiments:
        return [path for path in files if path.startswith(f"results/{scale}/{target}/")]
    path = target.removeprefix("./").rstrip("/")
    if (run := path.removeprefix("results/")) in plan.runs:
        return [metrics_file(run)]
    if path not in files:
        what, valid = ("file", files) if path.startswith("results/") else ("experiment", plan.experiments)
        nearest, _, _ = unknown(what, path, valid).partition(" (valid: ")  # there may be hundreds
        raise ConfigError(f"{target}: {nearest}")
    return [path]


def jobs_for(files: Collection[str], jobs: Jobs) -> list[str]:
    """The jobs that make these files, and all jobs before them, in the order of the plan."""
    needed = list(dict.fromkeys(jobs.maker[path] for path in files if path in jobs.maker))
    for job in needed:  # grows on the way
        needed += [earlier for earlier in jobs.before(job) if earlier not in needed]
    return [job for job in (*jobs.runs, *jobs.steps) if job in needed]


def differences(record: Mapping[str, Any], run: Run) -> list[str]:
    """The settings, code and inputs in which a run differs from a finished one, given by its ``run.json``."""
    lines = [*changes(record["spec"], run.spec), *code_changes(record, run)]
    if inputs := differing(run.inputs, record["inputs"]):
        lines.append(f"other inputs: {', '.join(inputs)}")
    return lines


def _record(file: Path) -> Any:
    try:
        return json.loads(file.read_text(encoding="utf-8"))
    except ValueError as error:
        raise DataError(f"{file}: not readable as JSON ({error}); delete {file.parent} and run again") from None


def why_run(path: str, run: Run, root: Path) -> str:
    """Why a missing run has to be trained: how it differs from the nearest finished run of its setting and seed.

    The folders of such runs differ from its own only in the address.
    """
    folder = root / path
    if folder.exists():
        lost = [name for name in ("metrics.parquet", "run.json") if not (folder / name).is_file()]
        return f"its folder lacks {' and '.join(lost)}"
    setting = folder.name.rpartition("-")[0]
    if finished := [_record(file) for file in folder.parent.glob(f"{setting}-????????/run.json")]:
        nearest: list[str] = min((differences(record, run) for record in finished), key=len)
        return f"new; the nearest finished run has {'; '.join(nearest)}"
    others = folder.parent.glob(f"{setting.rpartition('-s')[0]}-s*-????????/run.json")
    if seeds := sorted({int(file.parent.name.split("-")[-2][1:]) for file in others}):
        return f"new; no such run with this seed (finished: {listed(list(map(str, seeds)), 8)})"
    return "new; no such run is finished"
