"""Prepare the data before training, and go on without the sources that cannot be had."""

from dataclasses import dataclass, field, replace
from pathlib import Path

from outagefl.commands.common.arguments import RESULTS, show
from outagefl.commands.common.launch import Launch
from outagefl.commands.common.missing_sources import missing_files, without_missing_files
from outagefl.execution.cache.jobs import manifest
from outagefl.execution.cache.plan import Plan
from outagefl.execution.cache.source_needs import SourceNeeds
from outagefl.execution.orchestration.job_log import last_lines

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
    if launch.is_partial:
        return Prepared(launch, plan)
    remaining = without_missing_files(launch.project, plan)
    shown = 0
    while True:  # a smaller plan may leave room in a budget for runs with further sources
        for warning in remaining.warnings[shown:]:
            show(warning)
        shown = len(remaining.warnings)
        launch = replace(launch, project=remaining.project)
        needs = remaining.project.source_needs(remaining.plan)
        has_alternatives = not needs.is_all_or_nothing or (launch.project.config.budget and needs.unprepared)
        if not has_alternatives or (launch.project.config.offline and missing_files(remaining.plan)):
            return Prepared(launch, remaining.plan, remaining.warnings)
        status, reasons = _run_data_jobs(launch, remaining.plan, needs)
        if not reasons or not (smaller := remaining.without(reasons)):
            return Prepared(launch, remaining.plan, remaining.warnings, status)
        remaining = smaller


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
    for source, jobs in launch.project.source_needs(plan).unprepared.items():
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
