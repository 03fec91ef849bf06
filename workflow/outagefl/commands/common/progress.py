"""Track the progress of a workflow's jobs, and estimate the remaining time.

Jobs may run on other machines, so all information comes from Snakemake's log events and from the jobs' logs.
"""

import os
import re
from collections import defaultdict
from collections.abc import Callable, Iterator, Mapping
from contextlib import suppress
from pathlib import Path
from statistics import mean
from time import time

from outagefl.commands.common.arguments import RESULTS, duration
from outagefl.commands.common.forecast import ALONE, Forecast, Job, Kind
from outagefl.commands.common.forecast import HALF_LIFE as HALF_LIFE  # noqa: PLC0414 (released under this module)
from outagefl.commands.costs import runs_and_trials
from outagefl.conversion import accepts_mappings
from outagefl.execution.cache.plan import Plan, is_finished
from outagefl.execution.cache.unfinished import saved_round, share_left
from outagefl.execution.costs import UNKNOWN_WORK, CostModel, ImageFacts, trains_on_gpu
from outagefl.execution.orchestration import events
from outagefl.execution.orchestration.events import Event
from outagefl.execution.orchestration.job_log import (
    WARNING,
    finished_trials,
    last_lines,
    training_progress,
    warnings_in,
)
from outagefl.live import View
from outagefl.study.settings import Settings

INPUT_SECONDS = 0.01
STEP_SECONDS = {"index": 0.3, "scenarios": 0.3, "theory": 2.0, "figure": 1.5, "claims": 7.0}  # of forked jobs
USUAL_SECONDS = 1.0  # for any other job that trains nothing
# Stands in for data of an unknown size, so that runs are still weighed by their rounds and clients.
USUAL_DATA: ImageFacts = {"shape": [28, 28, 1], "classes": 10, "train": 10_000, "test": 2000}
MANIFEST = re.compile(r"\.manifests/(.+)\.json$")  # finds the name of the job that writes a manifest


class Progress:
    """The state of a workflow according to Snakemake's events and the jobs' logs.

    Attributes:
        share: The fraction of all work that is done. ``lines`` updates it.
    """

    def __init__(
        self,
        cost: Callable[[Event], dict[str, float]],
        cores: int,
        *,
        has_costs: bool = True,
        notes: set[str] | None = None,
    ) -> None:
        """Start with no known jobs.

        Args:
            cost: Returns the expected seconds of each part of a planned job (see ``job_seconds``).
            cores: The number of cores that the workflow uses.
            has_costs: Whether ``cost`` rests on measurements. If not, no time is shown until the speed is observed.
            notes: The notes that earlier starts of Snakemake have shown. They are not repeated, and new ones are added.
        """
        self._notes = set() if notes is None else notes
        self._has_costs = has_costs
        self._cost = cost
        self._forecast = Forecast(cores)
        self._seconds: dict[int, dict[str, float]] = {}  # job → expected seconds of each of its parts
        self._logs: dict[int, Path] = {}
        self._runs: set[str] = set()
        self._resumed: dict[str, int] = {}  # name of a run → the round of the checkpoint that it continues from
        self._finished: set[str] = set()  # runs and steps
        self._trained: dict[int, dict[str, float]] = {}  # job → name of a run → the share that its log has reported
        self._kinds: dict[int, dict[str, Kind]] = {}  # training job → the kind of each of its parts
        self._trials: dict[int, int] = {}  # job of a search → the number of its finished trials
        self._began: dict[int, float] = {}  # job → start time
        self._is_error = False
        self._is_repeat = False  # whether the current error was shown before, and the workflow repeats it at its end
        self._shown: set[str] = set()  # the first lines of the notes and errors that were shown
        self._warnings: dict[str, bool] = {}  # a warning of the jobs → whether it was shown
        self.share = 0.0  # between 0 and 1

    def read(self, line: str, view: View) -> bool:
        """Process a line of Snakemake's output: record an event, or show an outagefl note or error immediately.

        Returns:
            Whether the line was an event, a note or part of an error.
        """
        if event := events.parse(line):
            self.update(event)
            return True
        if line.startswith(WARNING):
            self._is_error = False
            self._warnings.setdefault(line, False)
            self.show_warnings(view)
            return True
        is_note = line.startswith("outagefl: note: ")
        error_continues = self._is_error and not line.startswith("===")  # "===" ends the log of a failed job
        self._is_error = not is_note and (error_continues or line.startswith("outagefl: "))
        if line.startswith("outagefl: "):
            message = line.removeprefix("outagefl: ")
            self._is_repeat = message.partition(".log: ")[2] in self._shown
            self._shown.add(message)
        elif self._is_error and self._is_repeat:
            return True  # the first line has named the log, and the failed runs are listed above
        if (is_note and line not in self._notes) or self._is_error:
            view.say(line)
        if is_note:
            self._notes.add(line)
        return is_note or self._is_error

    def show_warnings(self, view: View) -> None:
        """Show the warnings that have appeared in the jobs' logs. Each is shown once, however many jobs repeat it."""
        for warning, is_shown in self._warnings.items():
            if not is_shown:
                view.say(warning)
                self._warnings[warning] = True

    def update(self, event: Event) -> None:
        """Record that a job was planned, has started or has ended."""
        if event.kind == events.PLANNED:
            self._plan(event)
        elif event.job not in self._seconds:  # a target, which does nothing
            return
        elif event.kind == events.STARTED:
            self._began[event.job] = time()
            self._forecast.start(event.job, time())
        else:
            if event.kind == events.FINISHED:
                self._finish(event.job)
            self._forecast.end(event.job, time(), has_failed=event.kind == events.FAILED)

    def lines(self) -> Iterator[str]:
        """Yield a line with the remaining time and the progress, then the last log line of each running job."""
        if not self._began:
            return
        jobs = self._forecast.jobs
        logs = [log for job in sorted(self._began) if not jobs[job].has_ended and (log := self._watch(job))]
        left = self._forecast.seconds_left(time())
        total = {job: sum(parts.values()) for job, parts in self._seconds.items()}
        is_finished_job = {number: job.has_ended and not job.has_failed for number, job in jobs.items()}
        done = sum(total[job] if is_finished_job[job] else sum(jobs[job].done.values()) for job in jobs)
        self.share = done / (sum(total.values()) or 1)
        runs = "1 run is" if len(self._runs) == 1 else f"{len(self._runs)} runs are"
        counts = [f"{len(self._runs & self._finished)} of {runs} trained"] if self._runs else []
        if trials := sum(self._trials.values()):
            counts.insert(0, f"{trials:,} tuning trial{'s are' if trials > 1 else ' is'} done")
        if searches := sum(job.may_end_early and not job.has_ended for job in jobs.values()):
            counts.append(f"{searches} search{'es' * (searches > 1)} may end early")
        *first, last = counts or ["No run is missing"]
        count = f"{', '.join(first)}, and {last}" if first else last
        if self._has_costs or self._forecast.knows_speed:
            yield f"About {duration(left)} left. {count}."
        else:
            yield f"Measuring the speed. {count}."
        yield from [f"  {log[-1]}" for log in logs] or ["  Snakemake prepares the next jobs."]

    def _plan(self, event: Event) -> None:
        self._seconds[event.job] = parts = self._cost(event)
        self._logs[event.job] = Path(event.log or os.devnull)
        runs = [path for path in event.missing if path.startswith("runs/")]
        self._runs.update(runs)
        self._resumed |= {Path(path).name: saved_round(RESULTS, path) for path in runs}
        needs = frozenset(found[1] for file in event.remade if (found := MANIFEST.search(file)))
        is_search = event.name.startswith("train/") and bool(event.missing) and not runs
        if (runs or is_search) and event.name not in parts and sum(parts.values()):
            self._kinds[event.job] = {path: _kind_of(path, event.name) for path in parts}
            work = self._by_kind(event.job, parts)
            self._forecast.jobs[event.job] = Job(
                event.name, work, needs=needs, may_end_early=is_search, borrows_cores=event.borrows_cores
            )
        else:
            self._forecast.jobs[event.job] = Job(event.name, seconds=sum(parts.values()), needs=needs)

    def _by_kind(self, job: int, seconds: Mapping[str, float]) -> dict[Kind, float]:
        sums: defaultdict[Kind, float] = defaultdict(float)
        for path, part in seconds.items():
            sums[self._kinds[job][path]] += part
        return dict(sums)

    def _watch(self, job: int) -> list[str]:
        """Tell the forecast how far a job has come, and return the last lines of its log."""
        log = self._read_log(job)
        if job in self._kinds and log:
            unfinished = self._runs & self._seconds[job].keys() - self._finished
            self._finished |= {path for path in unfinished if is_finished(RESULTS / path)}
            self._forecast.report(job, time(), self._done(job))
        elif job in self._kinds:
            self._forecast.wait(job, time())
        return log

    def _finish(self, job: int) -> None:
        self._finished.update(self._seconds[job])
        if job in self._kinds and job in self._began:
            self._read_log(job)
            self._forecast.report(job, time(), self._done(job), is_last=True)

    def _read_log(self, job: int) -> list[str]:
        """Return the last lines of a job's log, and note the warnings and the progress that they report."""
        log = last_lines(self._logs[job], self._began[job])
        for warning in warnings_in("\n".join(log)):
            self._warnings.setdefault(warning, False)
        self._trials[job] = max(self._trials.get(job, 0), finished_trials("\n".join(log)))
        for name, done, rounds, _ in training_progress("\n".join(log)):
            self._trained.setdefault(job, {})[name] = self._share_trained(name, done, rounds)
        return log

    def _done(self, job: int) -> dict[Kind, float]:
        """Return the work that a training job has done, in expected seconds."""
        parts, trained = self._seconds[job], self._trained.get(job, {})
        if self._forecast.jobs[job].may_end_early:  # the names of a search's runs are not known beforehand
            shares = dict(zip(parts, trained.values(), strict=False))
        else:
            shares = {path: 1 if path in self._finished else trained.get(Path(path).name, 0) for path in parts}
        return self._by_kind(job, {path: share * parts[path] for path, share in shares.items()})

    def _share_trained(self, run: str, done: int, rounds: int) -> float:
        """Return the share that is done of those rounds that a run still had to train when the workflow started."""
        resumed = self._resumed.get(run, 0)
        return max(done - resumed, 0) / max(rounds - resumed, 1)  # an unusable checkpoint starts the run again


def _kind_of(path: str, job: str) -> Kind:
    """Return the kind of a run, or of the runs of a search, from the readable parts of its path and its job's name."""
    study, words = Path(path).parent.name, Path(path).name.split("-")[:-1] or [""]  # without the hash
    if path.startswith("runs/"):  # <rule>-<data set>-<scenario>-<seed>, in the job train/<study>-<data set>-…
        dataset = job.removeprefix(f"train/{study}-").partition("-")[0]
        return f"{study}-{dataset}", words[0], "-".join(words[:-1])
    return f"{study}-{words[-1]}", words[0], "search"  # <rule>-tuned-<data set>


def has_recorded_costs(settings: Settings, plan: Plan) -> bool:
    """Return whether the time of all runs is known beforehand. For a user's own study, `estimate` records it."""
    runs = runs_and_trials(plan)
    costs = CostModel(plan, trains_on_gpu(settings.device)).known(runs)
    return len(costs) == len(runs) and not any(cost.is_guess for cost in costs.values())


@accepts_mappings(settings=Settings)
def job_seconds(settings: Settings, plan: Plan, cores: int) -> Callable[[Event], dict[str, float]]:
    """Return a function that estimates the seconds of a planned job.

    That function returns the estimate for what is left of each run by path. For a search it has an entry for each run
    that the budget still allows. Any other job has one estimate in core-seconds, under the job's name.
    """
    model = CostModel(plan, trains_on_gpu(settings.device))
    runs = runs_and_trials(plan)
    known = {path: cost.seconds(1) for path, cost in model.known(runs).items()}
    for path in runs.keys() - known.keys():
        with suppress(*UNKNOWN_WORK):
            known[path] = model.of(runs[path], USUAL_DATA).seconds(1)
    usual = mean(known.values() or [10.0])

    def seconds_by_part(job: Event) -> dict[str, float]:
        parts = {}
        for path in job.missing:
            if path in plan.runs:
                parts[path] = known.get(path, usual) * share_left(RESULTS, path, plan.runs[path])
            elif path in plan.searches:
                from outagefl.execution.training import search_job  # noqa: PLC0415 (pandas takes a second)

                left = search_job.progress(path, plan.searches[path], RESULTS).left(RESULTS)
                parts |= {f"{path}#{number}": known.get(path, usual) for number in range(left)}
        seconds = STEP_SECONDS.get(job.name.partition("/")[0], USUAL_SECONDS) + INPUT_SECONDS * len(job.missing)
        return parts or {job.name: seconds * (cores if job.name.startswith(ALONE) else 1)}

    return seconds_by_part
