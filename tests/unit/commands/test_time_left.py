"""After the first tenth of a simulated workflow, the time left is right within a factor of two."""

import os
from dataclasses import dataclass, field
from pathlib import Path

import pytest

from outagefl.commands.common import progress
from outagefl.commands.common.arguments import load_config_and_plan
from outagefl.commands.common.forecast import Forecast, Job
from outagefl.commands.common.progress import Progress, has_recorded_costs, job_seconds
from outagefl.conversion import as_model
from outagefl.execution.cache.jobs import manifest
from outagefl.execution.orchestration.events import FAILED, FINISHED, PLANNED, STARTED, Event
from outagefl.study.settings import Settings
from tests.support.recorded_results import write

ROUNDS = 100
LOOKS = 180  # at the progress, in the time that a test expects its workflow to take
UNITS = {"s": 1, "min": 60, "h": 3600, "days": 86400}


@dataclass
class Simulated:
    """A job: what the cost model expects of each part, and what really happens."""

    name: str
    expected: dict[str, float]
    real: dict[str, float] = field(default_factory=dict)  # the seconds of each run that it trains, by name
    start: float = 1.0  # the seconds before it trains, or all its seconds if it trains nothing
    needs: tuple[str, ...] = ()
    queue: float = 0.0  # the least time between its submission and its start
    is_batched: bool = False
    first_round: int = 0
    fails: bool = False

    @property
    def seconds(self):
        return self.start + sum(self.real.values())

    def log(self, elapsed):
        lines, left = ["08:00:00 trains"], elapsed - self.start
        for name, seconds in self.real.items():
            share = (elapsed - self.start) / sum(self.real.values()) if self.is_batched else left / seconds
            left -= seconds
            if (done := int(min(share, 1) * (ROUNDS - self.first_round))) > 0:
                lines.append(f"08:00:00 {name}: round {self.first_round + done}/{ROUNDS}, accuracy 0.500, ETA 1 s")
        return "\n".join(lines)


def training(number, runs, expected, real, rule="fedavg", **options):
    names = [f"{rule}-digits-markov-s{seed}-{number:08}" for seed in range(runs)]
    parts = {f"runs/mine/{name}": expected for name in names}
    return Simulated(f"train/mine-digits-{number:08}", parts, dict.fromkeys(names, real), **options)


def search(rule, budget, used, expected, real):
    parts = {f"choices/mine/{rule}-tuned-digits-0.json#{number}": expected for number in range(budget)}
    trials = {f"{rule}-digits-markov-s1000-{number:08}": real for number in range(used)}
    return Simulated(f"train/search-{rule}-tuned-digits-0", parts, trials)


def other(name, expected, real, needs=()):
    return Simulated(name, {name: expected}, start=real, needs=tuple(needs))


class Workflow:
    """Plays Snakemake: starts jobs that are ready, writes their logs, and sends their events."""

    def __init__(self, jobs, cores, places, is_cluster, has_costs):
        self.jobs, self.cores, self.places, self.is_cluster = jobs, cores, places or cores, is_cluster
        self.now = 0.0
        self.submitted, self.running, self.ended = {}, {}, set()
        self.progress = Progress(lambda event: jobs[event.job].expected, cores, has_costs=has_costs)
        for number, job in enumerate(jobs):
            missing = sorted({path.partition("#")[0] for path in job.expected}) if job.real else []
            needs = list(map(manifest, job.needs))
            self.progress.update(Event(PLANNED, number, job.name, f"{number}.log", missing, needs))

    def start_jobs(self):
        finished = {self.jobs[number].name for number in self.ended if not self.jobs[number].fails}
        for number, job in enumerate(self.jobs):
            if number in self.ended or number in self.running or not finished.issuperset(job.needs):
                continue
            is_free = len(self.running) < (self.places if job.real else max(self.cores, self.places))
            if number not in self.submitted and (is_free or self.is_cluster):
                self.submitted[number] = self.now
                self.progress.update(Event(STARTED, number))
            if is_free and self.now >= self.submitted[number] + job.queue:
                self.running[number] = self.now

    def write_log(self, number):
        Path(f"{number}.log").write_text(self.jobs[number].log(self.now - self.running[number] + 1e-6))
        os.utime(f"{number}.log", (self.now + 1, self.now + 1))

    def play(self, interval):
        """Return the first line of the display at each look, by time."""
        shown, look = {}, interval
        self.start_jobs()
        while self.submitted.keys() - self.ended:
            ends = {number: began + self.jobs[number].seconds for number, began in self.running.items()}
            self.now = min([look, *ends.values()])
            for number, end in ends.items():
                if self.now in (end, look):
                    self.write_log(number)
                if self.now == end:
                    del self.running[number]
                    self.ended.add(number)
                    self.progress.update(Event(FAILED if self.jobs[number].fails else FINISHED, number))
            if self.now == look:
                shown[look] = next(self.progress.lines())
                look += interval
            self.start_jobs()
        return shown


@pytest.fixture
def check(tmp_path, monkeypatch):
    monkeypatch.chdir(tmp_path)

    def play(jobs, seconds, *, cores=2, places=0, is_cluster=False, has_costs=True, since=0.1):
        """Check every line between the share ``since`` of the workflow's time and its last twentieth."""
        workflow = Workflow(jobs, cores, places, is_cluster, has_costs)
        monkeypatch.setattr(progress, "time", lambda: workflow.now)
        shown = workflow.play(seconds / LOOKS)
        assert workflow.now == pytest.approx(seconds, rel=0.3)
        wrong = {}
        for time, line in shown.items():
            if since * workflow.now <= time <= 0.95 * workflow.now:
                first, count, unit, *_ = line.split()
                if first != "About" or not 0.5 <= float(count) * UNITS[unit] / (workflow.now - time) <= 2:
                    wrong[f"{workflow.now - time:.0f} s before the end"] = line
        assert wrong == {}
        return shown

    return play


def test_the_time_left_includes_the_cores_that_the_last_job_will_borrow():
    """Three jobs of 1,000 s on two cores: the third has both cores, and is as fast with them as is assumed."""
    forecast = Forecast(2)
    forecast.jobs = {n: Job(f"train/{n}", {("kind",): 1000}, borrows_cores=True) for n in range(3)}
    forecast.start(0, 0)
    forecast.start(1, 0)
    assert forecast.seconds_left(0) == pytest.approx(1000 + 550, rel=0.01)
    for number in (0, 1):
        forecast.report(number, 1000, {("kind",): 1000}, is_last=True)
        forecast.end(number, 1000, has_failed=False)
    forecast.start(2, 1000)
    forecast.report(2, 1110, {("kind",): 200})
    forecast.report(2, 1220, {("kind",): 400})
    assert forecast.seconds_left(1220) == pytest.approx(330, rel=0.01)


def test_a_job_that_borrows_no_cores_sets_the_time_left():
    forecast = Forecast(64)
    forecast.jobs = {n: Job(f"train/{n}", {("kind",): 1000}, borrows_cores=bool(n)) for n in range(2)}
    assert forecast.seconds_left(0) == pytest.approx(1000, rel=0.01)


def test_slow_preparation_of_data_says_nothing_about_training(check):
    """The data take 25 times as long as expected, and the first jobs compile. This once showed hours for minutes."""
    data = [other("data/own-0", 1, 25)]
    jobs = [training(n, 10, 10, 4, start=8 if n < 2 else 1, needs=("data/own-0",)) for n in range(16)]
    report = [other("report/quick", 4, 5, needs=[job.name for job in jobs])]
    shown = check(data + jobs + report, 360, has_costs=False, since=0.11)
    assert shown[20].startswith("Measuring the speed.")


@pytest.mark.parametrize("expected", [0.01, 10, 10_000])
def test_expected_times_may_be_wrong_by_any_factor(check, expected):
    check([training(n, 6, expected, 10, start=20 if n < 2 else 1) for n in range(12)], 380)


def test_one_long_job_does_not_use_all_cores(check):
    check([training(0, 1, 100, 3000), *(training(n, 1, 1, 30) for n in range(1, 9))], 3000, cores=16)


def test_a_slow_rule_does_not_slow_down_the_others(check):
    jobs = [training(0, 4, 1, 100, rule="slow"), *(training(n, 4, 1, 5) for n in range(1, 41))]
    check(jobs, 620)


def test_many_short_jobs_pay_for_their_starts(check):
    check([training(n, 1, 1, 1, start=4) for n in range(120)], 300)


def test_a_search_shows_its_progress_and_the_runs_that_wait_for_it_come_later(check):
    tuning = search("fedavg", budget=30, used=30, expected=1, real=20)
    shown = check([tuning, *(training(n, 30, 1, 20, needs=(tuning.name,)) for n in range(4))], 1200, cores=8)
    assert next(iter(shown.values())).endswith("0 of 120 runs are trained, and 1 search may end early.")


def test_searches_are_expected_to_end_as_early_as_the_first(check):
    check([search(f"rule{n}", budget=40, used=8, expected=1, real=5) for n in range(24)], 490)


def test_resumed_runs_count_only_their_remaining_rounds(check):
    resumed = [training(n, 1, 10, 100, first_round=90) for n in range(2)]
    for job in resumed:
        write(f"results/.checkpoints/mine/{next(iter(job.real))}.pt", 'digest\n{"round": 90}\n')
    check([*resumed, *(training(n, 1, 100, 1000) for n in range(2, 4))], 1100)


@pytest.mark.slow
@pytest.mark.parametrize("places", [1, 6])
def test_a_gpu_takes_fewer_jobs_than_there_are_cores(check, places):
    jobs = [training(n, 12, 500, 25, start=10, is_batched=True) for n in range(4 * places)]
    check(jobs, 1240, cores=32, places=places)


@pytest.mark.slow
@pytest.mark.parametrize(("cores", "places"), [(1, 10), (64, 3)])
def test_a_cluster_decides_how_many_jobs_run(check, cores, places):
    jobs = [training(n, 2, 600, 1800, start=30, queue=600) for n in range(4 * places)]
    check(jobs, 15_000, cores=cores, places=places, is_cluster=True)


def test_jobs_that_wait_for_a_failed_one_are_not_waited_for(check):
    failing = Simulated("data/lost-0", {"data/lost-0": 1}, fails=True)
    lost = [training(n, 10, 100, 100, needs=(failing.name,)) for n in range(10)]
    check([failing, *lost, training(10, 3, 100, 100)], 300)


def test_runs_on_data_of_unknown_size_are_weighed_by_their_rounds(tmp_path, monkeypatch):
    monkeypatch.chdir(tmp_path)
    settings, plan = load_config_and_plan({"scale": "quick", "studies": ["fedswe"], "device": "cpu"})
    typed = as_model(Settings, settings)
    assert has_recorded_costs(typed, plan)
    short, long = list(plan.runs)[:2]
    for path, rounds in ((short, 1000), (long, 10_000)):
        plan.runs[path].spec.update(plan.runs[short].spec | {"rounds": rounds})
    for source in plan.sources.values():
        monkeypatch.delitem(source.entry, "images", raising=False)
    assert not has_recorded_costs(typed, plan)
    seconds = job_seconds(typed, plan, 2)(Event(PLANNED, 1, "train/fedswe-digits-0", missing=[short, long]))
    assert seconds[long] / seconds[short] == pytest.approx(10, rel=0.2)
