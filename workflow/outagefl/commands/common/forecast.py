"""Forecast when a workflow ends, from the expected time of its jobs and from how fast they really are.

Expected times may be wrong by any factor, so they only weigh the work. Three things are learnt separately, because
none says anything about the others: the speed of training, the time that a training job takes to start, and the time
of the jobs that train nothing. Speeds are those of one thread, and the effect of borrowed cores is added to them.
"""

import heapq
from collections import defaultdict
from collections.abc import Iterable, Mapping
from dataclasses import dataclass, field
from graphlib import TopologicalSorter
from statistics import mean, median_low
from typing import NamedTuple

from outagefl.execution.thread_shares import speedup

# Runs of one kind are about equally fast. Kinds that begin alike are similar: (data set, rule, scenario).
Kind = tuple[str, ...]

HALF_LIFE = 2.0  # seconds of watching a kind of run, after which the speed of similar kinds counts half
USUAL_START = 2.0  # seconds until a job trains, before any has shown it
LONGEST_START = 60.0  # seconds; a job that takes longer to report its first round has spent them mostly on training
SHORTEST_BACKLOG = 5.0  # seconds that jobs must have waited before that shows how many can train at once
INPUTS = ("download", "data", "scenarios")  # rules whose time depends on the data and not only on the machine
ALONE = ("claims/", "report/")  # jobs that never run in parallel with others


@dataclass
class Job:
    """A job of the workflow.

    Attributes:
        name: Its name, which begins with its rule.
        work: The expected seconds of each kind of run that it trains.
        seconds: The expected core-seconds of a job that trains nothing.
        needs: The names of the jobs that it waits for.
        may_end_early: Whether ``work`` is only an upper bound, as that of a search.
        done: The part of ``work`` that is done.
        is_queued: Whether it was submitted but has shown no sign of life.
        since: When it began to run, or last made progress. None unless it has been submitted and has not ended.
        has_reported: Whether it has made any progress since it began.
        has_ended: Whether it has finished or failed.
        has_failed: Whether it has failed.
        borrows_cores: Whether it trains on idle cores too.
        gained: The seconds that borrowed cores have saved it after ``since``.
    """

    name: str
    work: Mapping[Kind, float] = field(default_factory=dict)
    seconds: float = 0.0
    needs: frozenset[str] = frozenset()
    may_end_early: bool = False
    done: Mapping[Kind, float] = field(default_factory=dict)
    is_queued: bool = False
    since: float | None = None
    has_reported: bool = False
    has_ended: bool = False
    has_failed: bool = False
    borrows_cores: bool = False
    gained: float = 0.0

    @property
    def rule(self) -> str:
        """The rule that the job belongs to."""
        return self.name.partition("/")[0]

    @property
    def is_running(self) -> bool:
        """Whether the job is at work."""
        return self.since is not None and not self.is_queued


@dataclass
class _Sample:
    """The real ``seconds`` that some ``work``, in expected seconds, has taken."""

    seconds: float = 0.0
    work: float = 0.0

    @property
    def slowness(self) -> float:
        return self.seconds / self.work


class _Speeds:
    """How many real seconds an expected second of training takes, by kind of run."""

    def __init__(self) -> None:
        self._steady: defaultdict[Kind, _Sample] = defaultdict(_Sample)
        self._with_start: dict[Kind, _Sample] = {}

    def __bool__(self) -> bool:
        return bool(self._steady or self._with_start)

    def add(self, work: Mapping[Kind, float], seconds: float, *, has_start: bool) -> None:
        """Record that a job has done some work in so many seconds, which may include the job's start."""
        total = sum(work.values())
        for kind, part in work.items():
            sample = _Sample(seconds * part / total, part)
            for similar in _from_general_to_specific(kind):
                if has_start:  # a start only adds time, so the fastest sample is the best
                    best = self._with_start.get(similar, sample)
                    self._with_start[similar] = min(best, sample, key=lambda each: each.slowness)
                else:
                    self._steady[similar].seconds += sample.seconds
                    self._steady[similar].work += sample.work

    def slowness(self, kind: Kind) -> float:
        """Return the factor on a kind's expected time. A kind that was hardly seen is as slow as similar ones."""
        factor = 1.0
        for similar in _from_general_to_specific(kind):
            if sample := self._steady.get(similar) or self._with_start.get(similar):
                weight = 1 - 0.5 ** (sample.seconds / HALF_LIFE) if similar else 1.0
                factor = factor ** (1 - weight) * sample.slowness**weight
        return factor


def _from_general_to_specific(kind: Kind) -> list[Kind]:
    return [kind[:length] for length in range(len(kind) + 1)]


class _Places:
    """How many jobs train at once while others wait. Cores, GPUs or a cluster's queue may limit that."""

    def __init__(self) -> None:
        self._counted_until: dict[int, float] = {}  # for each training job that runs
        self._busy = 0.0  # the seconds of all training jobs since the last count
        self._first: float | None = None
        self._last = 0.0
        self._backlog_seconds = self._weights = self._weighted = 0.0

    def begin(self, job: int, now: float) -> None:
        """Record that a job runs from now on at the earliest."""
        self._counted_until[job] = now

    def end(self, job: int, now: float) -> None:
        """Record that a job has ended."""
        self._busy += now - self._counted_until.pop(job, now)

    def count(self, now: float, *, has_backlog: bool) -> None:
        """Count the time since the last call, if jobs are waiting for a place. Recent times weigh more."""
        self._busy += sum(now - since for since in self._counted_until.values())
        self._counted_until = dict.fromkeys(self._counted_until, now)
        if has_backlog and self._first is not None:
            self._backlog_seconds += now - self._last
            self._weights += (now - self._first) * (now - self._last)
            self._weighted += (now - self._first) * self._busy
        if self._first is None and self._busy:
            self._first = now
        self._last, self._busy = now, 0.0

    def mean(self) -> float:
        """Return the mean number of places, or 0 if it is not known yet."""
        return self._weighted / self._weights if self._backlog_seconds >= SHORTEST_BACKLOG else 0.0


class _Span(NamedTuple):
    """When a job would run if every job had one thread, in seconds from now."""

    start: float
    end: float
    borrows_cores: bool


def _seconds_saved(spans: Iterable[_Span], cores: int) -> float:
    """Return by how much idle cores shorten a schedule. They shorten the times in which all running jobs borrow."""
    changes = sorted(
        (time, step, span.borrows_cores) for span in spans for time, step in ((span.start, 1), (span.end, -1))
    )
    saved = before = 0.0
    running = {True: 0, False: 0}  # the number of jobs, by whether they borrow cores
    for time, step, borrows_cores in changes:
        if running[True] > 0 and not running[False]:
            saved += (time - before) * (1 - 1 / speedup(cores / running[True]))
        running[borrows_cores] += step
        before = time
    return saved


class Forecast:
    """The jobs of a workflow by number, and what their progress says about the time that is left."""

    def __init__(self, cores: int) -> None:
        self.jobs: dict[int, Job] = {}
        self._cores = cores
        self._speeds = _Speeds()
        self._places = _Places()
        self._first_report: float | None = None
        self._running: set[int] = set()
        self._gained_until = 0.0
        self._starts: list[float] = []  # the seconds that training jobs took to start
        self._used: list[float] = []  # the share of its budget that each finished search used
        self._slowness_of_rules: defaultdict[str, list[float]] = defaultdict(list)  # of jobs that train nothing

    @property
    def knows_speed(self) -> bool:
        """Whether the speed of training has been observed, or no training is left."""
        return bool(self._speeds) or all(job.has_ended for job in self.jobs.values() if job.work)

    def start(self, number: int, now: float) -> None:
        """Record that a job was started or submitted, perhaps for another attempt."""
        self._add_gains(now)
        self._running.add(number)
        job = self.jobs[number]
        job.since, job.gained = now, 0.0
        job.is_queued = job.has_reported = job.has_ended = job.has_failed = False
        if job.work:
            self._places.begin(number, now)

    def wait(self, number: int, now: float) -> None:
        """Record that a submitted training job has not begun to run."""
        self.start(number, now)
        self.jobs[number].is_queued = True

    def report(self, number: int, now: float, done: Mapping[Kind, float], *, is_last: bool = False) -> None:
        """Record how much of its work a running job has ``done``. The report ``is_last`` if the job has finished."""
        job = self.jobs[number]
        job.is_queued = False
        new = {kind: more for kind, part in done.items() if (more := part - job.done.get(kind, 0)) > 0}
        if not new or job.since is None or now <= job.since:
            return
        self._add_gains(now)
        seconds = now - job.since + job.gained
        if job.has_reported:  # each job has a speed of its own too, since the nodes of a cluster differ
            self._speeds.add({(*kind, job.name): part for kind, part in new.items()}, seconds, has_start=False)
        else:
            # The first jobs also compile code and fill caches, so only later ones show the time of a start.
            if self._speeds and self._first_report is not None and job.since >= self._first_report:
                training = sum(part * self._speeds.slowness(kind) for kind, part in new.items())
                self._starts.append(max(seconds - training, 0))
            if is_last or seconds >= LONGEST_START:
                self._speeds.add(new, seconds, has_start=True)
        self._first_report = now if self._first_report is None else self._first_report
        job.done, job.since, job.has_reported = done, now, True
        job.gained = 0.0

    def end(self, number: int, now: float, *, has_failed: bool) -> None:
        """Record that a job has finished or failed."""
        job = self.jobs[number]
        self._add_gains(now)
        self._running.discard(number)
        self._places.end(number, now)
        if not has_failed and job.may_end_early and job.done:
            self._used.append(sum(job.done.values()) / sum(job.work.values()))
        if not has_failed and job.seconds and job.since is not None and not job.name.startswith(ALONE):
            self._slowness_of_rules[job.rule].append((now - job.since) / job.seconds)
        job.since, job.has_ended, job.has_failed = None, True, has_failed

    def _add_gains(self, now: float) -> None:
        """Credit the running jobs with the time that idle cores have saved them since the last call."""
        borrowers = [job for number in self._running if (job := self.jobs[number]).borrows_cores]
        idle = self._cores - len(self._running)
        for job in borrowers:
            job.gained += (now - self._gained_until) * (speedup(1 + idle / len(borrowers)) - 1)
        self._gained_until = now

    def seconds_left(self, now: float) -> float:
        """Return the time until all jobs have ended. Call it regularly, since it also watches how many jobs train."""
        self._add_gains(now)
        left = [job for job in self.jobs.values() if not job.has_ended]
        names = {job.name for job in left}
        failed = {job.name for job in self.jobs.values() if job.has_failed}
        has_backlog = any(job.work and not job.is_running and not job.needs & (names | failed) for job in left)
        self._places.count(now, has_backlog=has_backlog and self._first_report is not None)
        general = [each for rule, seen in self._slowness_of_rules.items() if rule not in INPUTS for each in seen]
        usual = median_low([1.0, *general])
        slowness = {rule: median_low(seen) for rule, seen in self._slowness_of_rules.items()}
        others = sum(job.seconds * slowness.get(job.rule, usual) for job in left if not job.is_running)
        return self._schedule(left, failed, now) + others / self._cores

    def _schedule(self, left: list[Job], failed: set[str], now: float) -> float:
        """Return when the running jobs and all training end, if each job takes the first free place once it can."""
        running = [job for job in left if job.is_running]
        durations = self._training_seconds([job for job in left if job.work], now)
        ends = {job.name: durations[job.name] if job.work else self._rest_of_other(job, now) for job in running}
        spans = [_Span(0, ends[job.name], job.borrows_cores) for job in running if job.work]
        busy_until = sorted(ends[job.name] for job in running if job.work)
        places = self._places.mean() or max(self._cores, len(busy_until))
        lanes = max(round(places), 1)
        waiting = {job.name: job for job in left if not job.is_running}
        blocked = set(failed)
        for name in TopologicalSorter({name: job.needs for name, job in waiting.items()}).static_order():
            if name not in waiting:
                continue
            job = waiting[name]
            if job.needs & blocked:
                blocked.add(name)
                continue
            ends[name] = max((ends.get(need, 0.0) for need in job.needs), default=0.0)
            if job.work:
                while len(busy_until) >= lanes:
                    ends[name] = max(ends[name], heapq.heappop(busy_until))
                spans.append(_Span(ends[name], ends[name] + durations[name] * lanes / places, job.borrows_cores))
                ends[name] = spans[-1].end
                heapq.heappush(busy_until, ends[name])
        return max(ends.values(), default=0.0) - _seconds_saved(spans, self._cores)

    def _training_seconds(self, jobs: list[Job], now: float) -> dict[str, float]:
        """Return the time that each training job still has to run, by name."""
        start = mean(self._starts) if self._starts else USUAL_START
        used = mean(self._used) if self._used else 1.0
        seconds = {}
        for job in jobs:
            rests = {kind: part - job.done.get(kind, 0) for kind, part in job.work.items()}
            if job.may_end_early:  # it is expected to use as much as the others, or else a third more
                rests = {kind: _rest_of_search(job.work[kind], rest, used) for kind, rest in rests.items()}
            rest = sum(part * self._speeds.slowness((*kind, job.name)) for kind, part in rests.items())
            rest += 0 if job.has_reported else start
            silent = now - job.since + job.gained if job.since is not None else 0.0
            seconds[job.name] = max(rest - silent, rest / 10, silent - rest)  # a late job is likely to stay late
        return seconds

    def _rest_of_other(self, job: Job, now: float) -> float:
        """Return the time that a running job which trains nothing still needs."""
        elapsed = now - job.since if job.since is not None else 0.0
        expected = job.seconds / (self._cores if job.name.startswith(ALONE) else 1)
        return max(expected - elapsed, elapsed / 2)


def _rest_of_search(budget: float, unused: float, used_by_others: float) -> float:
    done = budget - unused
    return min(max(budget * used_by_others - done, done / 3), unused)
