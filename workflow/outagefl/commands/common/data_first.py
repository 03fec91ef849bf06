"""Prepare the data before training, and go on without the sources that cannot be had."""

from collections.abc import Mapping
from dataclasses import dataclass, field, replace
from pathlib import Path

from outagefl.analysis.styles import counted
from outagefl.commands.common.arguments import RESULTS, show
from outagefl.commands.common.launch import Launch
from outagefl.execution.cache.jobs import manifest
from outagefl.execution.cache.plan import Plan
from outagefl.execution.cache.source_needs import SourceNeeds
from outagefl.execution.orchestration.job_log import last_lines
from outagefl.execution.project import Project
from outagefl.study.config import load

LOGS = RESULTS / "logs"


@dataclass(frozen=True)
class Prepared:
    """What is left to do once the data are prepared.

    Attributes:
        launch: Starts Snakemake without the runs whose sources failed.
        plan: The plan without these runs.
        warnings: For each source that failed: why, what it costs, and the remedy.
        status: If it is not 0, the command must end with this exit status. Snakemake has then printed the reason.
    """

    launch: Launch
    plan: Plan
    warnings: list[str] = field(default_factory=list)
    status: int = 0


def prepare_data(launch: Launch, plan: Plan) -> Prepared:
    """Let Snakemake download, verify and read the sources that unfinished runs need, and leave out those that fail.

    Snakemake is not started if no run could train after a failure anyway, or if the user's options for Snakemake ask
    for only a part of the workflow.
    """
    warnings: list[str] = []
    while not launch.is_partial:  # a smaller plan may leave room in a budget for runs with further sources
        needs = SourceNeeds.of(plan, RESULTS)
        if needs.is_all_or_nothing:
            break
        status = 0
        reasons = _missing_offline(plan, needs) if launch.project.config.offline else {}
        if not reasons:
            status, reasons = _run_data_jobs(launch, plan, needs)
        if not reasons or needs.lost_without(reasons) == needs.of_runs.keys():
            return Prepared(launch, plan, warnings, status)
        for source, reason in reasons.items():
            warnings.append(_describe_loss(plan, source, reason, needs.lost_without([source])))
            show(warnings[-1])
        launch = replace(launch, project=_without(launch.project, reasons))
        plan = launch.project.plan()
    return Prepared(launch, plan, warnings)


def _missing_offline(plan: Plan, needs: SourceNeeds) -> dict[str, str]:
    """Return the reason for each unprepared source that lacks files."""
    reasons = {}
    for source in needs.unprepared:
        if missing := [str(path) for path in plan.sources[source].paths if not path.exists()]:
            reasons[source] = f"{', '.join(missing)}: missing, and `offline: true` forbids downloads"
    return reasons


def _run_data_jobs(launch: Launch, plan: Plan, needs: SourceNeeds) -> tuple[int, dict[str, str]]:
    """Prepare the sources. Return Snakemake's exit status, and the reason for each source that failed.

    There are no reasons if Snakemake ended for another cause, such as Ctrl-C, because training must not begin then.
    """
    show(f"Preparing the data before training: {', '.join(needs.unprepared)}.")
    targets = [manifest(job) for jobs in needs.unprepared.values() for job in jobs]
    attempt = launch.attempt(plan, *targets, "--keep-going", heading="Preparing the data.")
    if not attempt.status or attempt.is_interrupted:
        return attempt.status or int(attempt.is_interrupted), {}
    reasons = {}
    for source, jobs in SourceNeeds.of(plan, RESULTS).unprepared.items():
        data_logs = {LOGS / f"{job}.log" for job in jobs}
        logs = [log for log in attempt.failed_logs if log in data_logs or log.parent == LOGS / "download" / source]
        if not logs:
            return attempt.status, {}
        reasons[source] = _last_error(logs[0])
    return attempt.status, reasons


def _last_error(log: Path) -> str:
    """Return the error with which the log of a failed job ends."""
    _, has_error, error = "\n".join(["", *last_lines(log, since=0)]).rpartition("\noutagefl: ")
    return error if has_error else f"its job failed; see {log}"


def _describe_loss(plan: Plan, source: str, reason: str, runs: set[str]) -> str:
    experiments = [name for name, each in plan.experiments.items() if any(path in runs for path, _ in each.members)]
    return (
        f"warning: the source {source} is not available, which costs {counted(f'{len(runs):,}', 'runs')} "
        f"of {', '.join(experiments)}. Their cells are not trained, and their claims are not run.\n"
        f"  Reason: {reason}\n"
        f"  Remedy: run the same command again once this is fixed, or give a copy with --local {source}=PATH. "
        "Only the missing runs will be trained."
    )


def _without(project: Project, sources: Mapping[str, str]) -> Project:
    main = {**project.main, "unavailable": [*project.config.unavailable, *sources]}
    return Project(main, load(main, project.folder), project.folder)
