"""Track the progress of a workflow's jobs, and estimate the remaining time.

Jobs may run on other machines, so all information comes from Snakemake's log events and from the jobs' logs.
"""

import os
from collections.abc import Callable, Iterator
from contextlib import suppress
from pathlib import Path
from statistics import mean
from time import time

from outagefl.commands.common.arguments import RESULTS
from outagefl.commands.estimate import duration, published_images, recorded_costs
from outagefl.conversion import accepts_mappings
from outagefl.errors import ConfigError
from outagefl.execution.cache.keys import Run
from outagefl.execution.cache.plan import Plan, is_finished
from outagefl.execution.cache.unfinished import saved_round, share_left
from outagefl.execution.orchestration import events
from outagefl.execution.orchestration.events import Event
from outagefl.execution.orchestration.job_log import last_lines, training_progress
from outagefl.live import View
from outagefl.study.settings import Settings

INPUT_SECONDS = 0.01
STEP_SECONDS = {"index": 0.3, "scenarios": 0.3, "theory": 2.0, "figure": 1.5, "claims": 7.0}  # of forked jobs
USUAL_SECONDS = 1.0  # for any other job that trains nothing
ALONE = ("claims/", "report/")  # jobs that never run in parallel with others
HALF_LIFE = 15.0  # seconds after which the weight of recorded costs halves, in favour of the observed speed


class Progress:
    """The state of a workflow according to Snakemake's events and the jobs' logs.

    Attributes:
        share: The fraction of all work that is done. ``lines`` updates it.
    """

    def __init__(self, cost: Callable[[Event], dict[str, float]], cores: int, *, has_costs: bool = True) -> None:
        """Start with no known jobs.

        Args:
            cost: Returns the expected core-seconds of each part of a planned job (see ``job_seconds``).
            cores: The number of cores that the workflow uses.
            has_costs: Whether ``cost`` rests on measurements. If not, no time is shown until the speed is observed.
        """
        self._has_costs = has_costs
        self._cost = cost
        self._cores = cores
        self._seconds: dict[int, dict[str, float]] = {}  # job → expected seconds of each of its parts
        self._logs: dict[int, Path] = {}
        self._runs: set[str] = set()
        self._resumed: dict[str, int] = {}  # name of a run → the round of the checkpoint that it continues from
        self._finished: set[str] = set()  # runs and steps
        self._began: dict[int, float] = {}  # job → start time
        self._ended: dict[int, float] = {}
        self._is_error = False
        self._is_repeat = False  # whether the current error was shown before, and the workflow repeats it at its end
        self._shown: set[str] = set()  # the first lines of the notes and errors that were shown
        self.share = 0.0  # between 0 and 1

    def read(self, line: str, view: View) -> bool:
        """Process a line of Snakemake's output: record an event, or show an outagefl note or error immediately.

        Returns:
            Whether the line was an event, a note or part of an error.
        """
        if event := events.parse(line):
            self.update(event)
            return True
        is_note = line.startswith(("outagefl: note: ", "outagefl: warning: "))
        error_continues = self._is_error and not line.startswith("===")  # "===" ends the log of a failed job
        self._is_error = not is_note and (error_continues or line.startswith("outagefl: "))
        if line.startswith("outagefl: "):
            message = line.removeprefix("outagefl: ")
            self._is_repeat = message.partition(".log: ")[2] in self._shown
            self._shown.add(message)
        elif self._is_error and self._is_repeat:
            return True  # the first line has named the log, and the failed runs are listed above
        if is_note or self._is_error:
            view.say(line)
        return is_note or self._is_error

    def update(self, event: Event) -> None:
        """Record that a job was planned, has started or has ended."""
        if event.kind == events.PLANNED:
            self._seconds[event.job] = self._cost(event)
            self._logs[event.job] = Path(event.log or os.devnull)
            runs = [path for path in event.missing if path.startswith("runs/")]
            self._runs.update(runs)
            self._resumed |= {Path(path).name: saved_round(RESULTS, path) for path in runs}
        elif event.kind == events.STARTED:
            self._began[event.job] = time()
            self._ended.pop(event.job, None)
        else:
            self._ended[event.job] = time()
        if event.kind == events.FINISHED:
            self._finished.update(self._seconds.get(event.job, ()))

    def lines(self) -> Iterator[str]:
        """Yield a line with the remaining time and the progress, then the last log line of each running job."""
        if not self._began:
            return
        running = (self._began.keys() & self._logs.keys()) - self._ended.keys()
        log_tails = {job: last_lines(self._logs[job], self._began[job]) for job in sorted(running)}
        logs = {job: log for job, log in log_tails.items() if log}
        trained = {
            name: self._share_trained(name, done, rounds)
            for log in logs.values()
            for name, done, rounds, _ in training_progress("\n".join(log))
        }
        in_training = {path for job in logs for path in self._runs & self._seconds.get(job, {}).keys() - self._finished}
        self._finished |= {path for path in in_training if is_finished(RESULTS / path)}
        done = {
            job: sum(s * (path in self._finished or trained.get(Path(path).name, 0)) for path, s in parts.items())
            for job, parts in self._seconds.items()
        }
        self.share = sum(done.values()) / (sum(sum(parts.values()) for parts in self._seconds.values()) or 1)
        runs = "1 run is" if len(self._runs) == 1 else f"{len(self._runs)} runs are"
        count = f"{len(self._runs & self._finished)} of {runs} trained" if self._runs else "No run is missing"
        if self._has_costs or time() - min(self._began.values()) > 2 * HALF_LIFE:
            yield f"About {duration(self._seconds_left(done, max(self._cores, len(logs))))} left. {count}."
        else:
            yield f"Measuring the speed. {count}."
        yield from [f"  {log[-1]}" for log in logs.values()] or ["  Snakemake prepares the next jobs."]

    def _share_trained(self, run: str, done: int, rounds: int) -> float:
        """Return the share that is done of those rounds that a run still had to train when the workflow started."""
        resumed = self._resumed.get(run, 0)
        return max(done - resumed, 0) / max(rounds - resumed, 1)  # an unusable checkpoint starts the run again

    def _seconds_left(self, done: dict[int, float], at_once: int) -> float:
        """Estimate the time until all jobs have ended, from the speed of those that have started.

        A job that has reported no progress is assumed to be on schedule until its first part should have finished.

        Args:
            done: The completed work of each job, in expected seconds.
            at_once: The number of jobs that run in parallel.
        """
        now, elapsed = time(), 0.0
        for job in self._began.keys() & done:
            elapsed += (job_elapsed := self._ended.get(job, now) - self._began[job])
            parts = [*self._seconds[job].values()]
            done[job] = done[job] or min(job_elapsed, parts[0])
        speed = (sum(done.values()) / elapsed) ** (1 - 0.5 ** (elapsed / HALF_LIFE)) if elapsed else 1.0
        waiting = {job: sum(self._seconds[job].values()) for job in self._seconds.keys() - self._ended.keys()}
        return sum(total - done[job] or total / 10 for job, total in waiting.items()) / speed / at_once


def has_recorded_costs(settings: Settings, plan: Plan) -> bool:
    """Return whether the time of any run is known beforehand. It is not for a user's own data or network."""
    costs = recorded_costs(settings.device)
    for run in plan.runs.values():
        with suppress(ConfigError):
            costs.run(run.settings, published_images(plan, run.spec))
            return True
    return not plan.runs


@accepts_mappings(settings=Settings)
def job_seconds(settings: Settings, plan: Plan, cores: int) -> Callable[[Event], dict[str, float]]:
    """Return a function that estimates the core-seconds of a planned job.

    That function returns the estimate for what is left of each run by path or, for a job without planned runs, one
    estimate under the job's name.
    """
    costs = recorded_costs(settings.device)
    known: dict[str, float] = {}
    for path, run in plan.runs.items():
        with suppress(ConfigError):  # this network has no recorded cost, or the number of images is unknown
            known[path] = costs.run(run.settings, published_images(plan, run.spec))["seconds"]
    usual = mean(known.values() or [10.0])

    def trial_seconds(run: Run) -> float:
        with suppress(ConfigError):
            return costs.run(run.settings, published_images(plan, run.spec))["seconds"]
        return usual

    def seconds_by_part(job: Event) -> dict[str, float]:
        if runs := [path for path in job.missing if path in plan.runs]:
            left = {path: known.get(path, usual) * share_left(RESULTS, path, plan.runs[path]) for path in runs}
            return {path: seconds + costs.section["job_s"] / len(runs) for path, seconds in left.items()}
        if searches := [plan.searches[path] for path in job.missing if path in plan.searches]:
            return {job.name: sum(search.most_runs * trial_seconds(search.first[0]) for search in searches)}
        seconds = STEP_SECONDS.get(job.name.partition("/")[0], USUAL_SECONDS) + INPUT_SECONDS * len(job.missing)
        return {job.name: seconds * (cores if job.name.startswith(ALONE) else 1)}

    return seconds_by_part
