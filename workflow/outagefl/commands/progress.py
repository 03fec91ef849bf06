"""How far the jobs of a workflow are, and how long everything still takes.

Jobs may run on other machines. What is known of them comes from Snakemake's output and from their logs.
"""

import re
from collections.abc import Iterator, Mapping, Sequence
from contextlib import suppress
from pathlib import Path
from statistics import mean
from time import time
from typing import Any

from outagefl.commands.estimate import duration, published_images, recorded_costs
from outagefl.commands.shared import RESULTS
from outagefl.commands.why import jobs_for
from outagefl.errors import ConfigError
from outagefl.execution.job_log import last_lines, rounds
from outagefl.execution.jobs import Jobs
from outagefl.execution.plan import Plan, is_finished
from outagefl.live import View

RUN = re.compile(r"runs/[^/]+/.+")  # runs/<study>/<run>; runs/<scale> is the step that lists them
START_SECONDS = 1.5  # of a job that trains nothing
STEP_SECONDS = {"input": 0.01, "theory": 2.0, "comparisons": 1.3, "figure": 1.2, "claims": 10.0, "report": 2.0}
USUAL_SECONDS = 0.4  # of steps with other scripts
ALONE = ("claims/", "report/")  # jobs beside which no other runs
HALF_LIFE = 15.0  # seconds in which trust in recorded costs halves, in favour of what is done


class Progress:
    """What Snakemake and its jobs have said so far."""

    def __init__(self, seconds: Mapping[str, Mapping[str, float]], cores: int, view: View) -> None:
        """``seconds``: see ``job_seconds``."""
        self._seconds, self._cores, self._view = seconds, cores, view
        self._runs = {path for parts in seconds.values() for path in parts if RUN.fullmatch(path)}
        self._finished: set[str] = set()  # runs and steps
        self._began: dict[str, float] = {}  # job → when
        self._ended: dict[str, float] = {}
        self._numbers: dict[str, str] = {}  # that Snakemake has given to jobs
        self._job = ""  # begins, and Snakemake says its number next
        self._is_error = False

    def read(self, line: str) -> bool:
        """Take note of a line of Snakemake's, and show notes and errors at once; whether the line was of use."""
        is_note = line.startswith("outagefl: note: ")
        goes_on = self._is_error and not line.startswith("===")  # which ends the log of a failed job
        self._is_error = not is_note and (goes_on or line.startswith("outagefl: "))
        if is_note or self._is_error:
            self._view.say(line)
        elif log := re.fullmatch(r"    log: results/logs/(.+)\.log", line):
            self._job = log[1]
        elif number := re.match(r"(    |Finished )jobid: (\d+)", line):
            if self._job:
                self._numbers[number[2]] = self._job
                self._began[self._job] = time()
                self._ended.pop(self._job, None)
            elif job := self._numbers.get(number[2]):
                self._ended[job] = time()
                self._finished.update(self._seconds.get(job, ()) if number[1].strip() else ())
            self._job = ""
        else:
            return False
        return True

    def lines(self) -> Iterator[str]:
        """How long everything still takes and how much is done, then the last line of the log of each job at work."""
        at_work = self._began.keys() - self._ended.keys()
        every = {job: last_lines(RESULTS / "logs" / f"{job}.log", self._began[job]) for job in sorted(at_work)}
        logs = {job: log for job, log in every.items() if log}
        trained = {name: done / of for log in logs.values() for name, done, of, _ in rounds("\n".join(log))}
        in_training = {path for job in logs for path in self._runs & self._seconds.get(job, {}).keys() - self._finished}
        self._finished |= {path for path in in_training if is_finished(RESULTS / path)}
        done = {
            job: sum(s * (path in self._finished or trained.get(Path(path).name, 0)) for path, s in parts.items())
            for job, parts in self._seconds.items()
        }
        count = f"{len(self._runs & self._finished)} of {len(self._runs)} runs are trained"
        yield f"About {duration(self._seconds_left(done, max(self._cores, len(logs))))} left. {count}."
        yield from [f"  {log[-1]}" for log in logs.values()] or ["  Snakemake prepares the next jobs."]

    def _seconds_left(self, done: dict[str, float], at_once: int) -> float:
        """The time until all jobs have ended, ``at_once`` at a time, by the speed of those that have begun.

        A job that has not told of anything done counts as being in time, until that should have been done.
        """
        now, passed = time(), 0.0
        for job in self._began.keys() & done:
            passed += (at_work := self._ended.get(job, now) - self._began[job])
            parts = [*self._seconds[job].values()]
            done[job] = done[job] or min(at_work, parts[0] if job.startswith("train/") else sum(parts))
        speed = (sum(done.values()) / passed) ** (1 - 0.5 ** (passed / HALF_LIFE)) if passed else 1.0
        waiting = {job: sum(self._seconds[job].values()) for job in self._seconds.keys() - self._ended.keys()}
        return sum(total - done[job] or total / 10 for job, total in waiting.items()) / speed / at_once


def job_seconds(
    settings: Mapping[str, Any], plan: Plan, jobs: Jobs, cores: int, targets: Sequence[str] = ()
) -> dict[str, dict[str, float]]:
    """Job → its runs and steps → the core-seconds that each should take, with its share of the start of the job."""
    costs = recorded_costs(settings["device"])
    known: dict[str, float] = {}
    for path in (path for runs in jobs.runs.values() for path in runs):
        spec = plan.runs[path].spec
        with suppress(ConfigError):  # nobody has measured this network, or counted these images
            known[path] = costs.run(spec, published_images(plan, spec))["seconds"]
    usual = mean(known.values() or [10.0])
    seconds = {}
    for job in jobs_for(targets or [f"results/{settings['scale']}/report.html"], jobs):
        parts = {path: known.get(path, usual) for path in jobs.runs.get(job, ())}
        parts |= {step.name: STEP_SECONDS.get(step.script, USUAL_SECONDS) for step in jobs.steps.get(job, ())}
        start = costs.section["job_s"] if job in jobs.runs else START_SECONDS
        busy = cores if job.startswith(ALONE) else 1
        seconds[job] = {part: busy * (each + start / len(parts)) for part, each in parts.items()}
    return seconds
