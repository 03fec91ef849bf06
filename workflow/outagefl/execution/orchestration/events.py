"""Write Snakemake's log events to stderr as lines of JSON, for the outagefl command that started Snakemake."""

import json
import logging
import os
import sys
from dataclasses import asdict, dataclass, field
from pathlib import Path
from typing import Any

from snakemake_interface_logger_plugins.common import LogEvent

from outagefl.execution.cache.jobs import missing_parameters
from outagefl.execution.orchestration.idle_cores import borrows_cores

VARIABLE = "OUTAGEFL_EVENTS"  # a command sets this environment variable to receive events
PREFIX = "outagefl-event "
PLANNED = "planned"
STARTED = "started"
FINISHED = "finished"
FAILED = "failed"


@dataclass(frozen=True)
class Event:
    """A change in the state of one Snakemake job. Only ``PLANNED`` events fill the fields after ``job``.

    Attributes:
        kind: ``PLANNED``, ``STARTED``, ``FINISHED`` or ``FAILED``.
        job: Snakemake's number of the job.
        name: The name of the step or cache job. Other jobs have the name of their rule.
        log: The path of the job's log.
        missing: The entries that a cache job adds to the cache.
        remade: The job's inputs that other jobs make again.
        reason: Snakemake's reason for running the job, as text to show.
        is_forced: Whether the job is forced, by the user or by a function of ``patches``.
        params_changed: Whether the job's tracked parameters differ from those of its last execution.
        borrows_cores: Whether the job trains on the idle cores of the machine too.
    """

    kind: str
    job: int
    name: str = ""
    log: str = ""
    missing: list[str] = field(default_factory=list)
    remade: list[str] = field(default_factory=list)
    reason: str = ""
    is_forced: bool = False
    params_changed: bool = False
    borrows_cores: bool = False

    def line(self) -> str:
        """Return the event as a line of output that ``parse`` reads."""
        return PREFIX + json.dumps(asdict(self))


def parse(line: str) -> Event | None:
    """Return the event in a line of output, or None if the line is not an event."""
    return Event(**json.loads(line.removeprefix(PREFIX))) if line.startswith(PREFIX) else None


class Failures:
    """Collects from a workflow's output which jobs have failed and have not succeeded in a later attempt."""

    def __init__(self) -> None:
        self._logs: dict[int, str] = {}
        self._failed: set[int] = set()

    def read(self, line: str) -> None:
        """Take note of a line of output, which need not be an event."""
        if (event := parse(line)) is None:
            return
        if event.kind == PLANNED:
            self._logs[event.job] = event.log
        elif event.kind == FAILED:
            self._failed.add(event.job)
        elif event.kind == FINISHED:
            self._failed.discard(event.job)

    @property
    def logs(self) -> list[Path]:
        """The logs of the failed jobs, sorted by path."""
        return sorted(Path(log) for job, log in self._logs.items() if log and job in self._failed)


def publish(workflow: Any, logger: logging.Logger) -> None:
    """Start writing the events of Snakemake's ``logger``, if a command has requested them through ``VARIABLE``."""
    if os.environ.pop(VARIABLE, ""):
        logger.addHandler(_EventHandler(workflow))


class _EventHandler(logging.Handler):
    def __init__(self, workflow: Any) -> None:
        super().__init__()
        self._workflow = workflow
        self._has_planned = False

    def emit(self, record: logging.LogRecord) -> None:
        fields = vars(record)
        events = []
        match fields.get("event"):
            case LogEvent.RUN_INFO if not self._has_planned:
                self._has_planned = True
                events = [self._planned_event(job) for job in self._workflow.dag.needrun_jobs() if not job.rule.norun]
            case LogEvent.JOB_INFO:
                events = [Event(STARTED, fields["jobid"])]
            case LogEvent.JOB_FINISHED:
                events = [Event(FINISHED, fields["job_id"])]
            case LogEvent.JOB_ERROR:
                events = [Event(FAILED, fields["jobid"])]
        if events:  # another thread may be in the middle of a line
            sys.stderr.write("".join(f"\n{event.line()}" for event in events) + "\n")

    def _planned_event(self, job: Any) -> Event:
        missing = missing_parameters(job.params)
        step = job.params.get("work")
        if missing:
            name = job.wildcards.job
        elif isinstance(step, dict):
            name = step.get("name", job.rule.name)
        else:  # a download or a user's rule
            name = job.rule.name
        reason = self._workflow.dag.reason(job)
        missing_paths = [path for entries in missing.values() for path in entries]
        return Event(
            PLANNED,
            job.jobid,
            name=name,
            log=str(job.log[0]) if job.log else "",
            missing=missing_paths,
            remade=sorted(map(str, reason.updated_input_run)),
            reason=str(reason)[:300],
            is_forced=bool(reason.forced),
            params_changed=bool(reason.params_changed),
            borrows_cores=borrows_cores(job),
        )
