"""Run the workflow, and again with more seeds for headline claims that are still open.

A study says with how many seeds these claims are tested (`looks`). A claim that is decided gets no more. The others get
those of the next look, if that fits into the time. Stop it whenever you like: the same command goes on.
"""

import argparse
import math
import sys
import time
from collections.abc import Iterator, Mapping, Sequence
from typing import Any

import pandas as pd

from outagefl.analysis.answers import word
from outagefl.analysis.claim_runs import select_runs
from outagefl.analysis.claims_table import read_claims
from outagefl.analysis.outputs import result_steps
from outagefl.analysis.runs import computing_seconds
from outagefl.analysis.styles import counted
from outagefl.analysis.verdicts import ClaimResult, from_table
from outagefl.commands.estimate import count_cores, duration
from outagefl.commands.progress import Progress, job_seconds
from outagefl.commands.shared import CONFIG, RESULTS, add_config, configured, show
from outagefl.execution.fingerprint import used
from outagefl.execution.jobs import plan_jobs, size_of_jobs
from outagefl.execution.plan import Plan, is_finished, make_plan
from outagefl.execution.steps import Step, write_record
from outagefl.files import write_json
from outagefl.live import View, follow
from outagefl.study.claim import HEADLINE, Claim
from outagefl.study.claims import declared_claims
from outagefl.study.config import given, read_yaml
from outagefl.study.sequential import looks, more_seeds_file, request


def add_arguments(parser: argparse.ArgumentParser) -> None:
    """Declare what the command takes."""
    parser.add_argument("--cores", default="all", help="a number, or all")
    parser.add_argument("--hours", type=float, help="for all looks; without it as the scale says")
    add_config(parser)
    parser.add_argument("options", nargs="*", help="options of Snakemake, after --")


def execute(arguments: argparse.Namespace) -> int:
    """Run Snakemake once for each look; returns its exit status."""
    started, cores = time.monotonic(), count_cores(arguments.cores)
    settings, plan = configured(given(arguments.config))
    scale, registry = settings["scale"], declared_claims(settings, CONFIG)
    hours = arguments.hours
    if hours is None:
        hours = read_yaml(CONFIG / "scales" / f"{scale}.yaml").get("hours", 0)
    ordinary = [run for experiment in plan.experiments.values() for run, _ in experiment.members]
    if more_seeds_file(scale).exists() and not all(is_finished(RESULTS / run) for run in ordinary):
        write_wanted({}, scale)  # runs have changed, and perhaps fewer seeds will do now
        plan = make_plan(settings, plan.catalog)
    if planned := list(to_decide(settings, plan, registry)):
        show("\n".join(["Headline comparisons, and the seeds of their interim analyses:", *planned]))
    command = [sys.executable, "-m", "snakemake", "--cores", arguments.cores, *arguments.options]
    command += ["--config", *arguments.config] if arguments.config else []
    while not (status := run(command, settings, plan, cores)):
        if not all(is_finished(RESULTS / path) for path in plan.runs):  # options such as --dry-run
            break
        claims = from_table(read_claims(RESULTS / scale / "claims.csv"))
        claims = [result for result in claims if result.family == HEADLINE and result.n]
        for result in claims:
            show(f"  {result.study}: {result.headline}, {counted(f'{result.n:.0f}', 'seeds')}: {word(result)}")
        wanted = next_look(claims, settings["study_settings"], registry)
        following = make_plan(settings, plan.catalog, wanted)
        if following.runs.keys() <= plan.runs.keys():
            break
        seconds = expected_seconds(following) / cores
        look = f"The next interim analysis takes about {duration(seconds)}"
        if seconds and time.monotonic() - started + seconds > 3600 * hours:
            show(f"{look}, which is more than is left of {hours:g} hours. A larger HOURS goes on.")
            break
        show(f"{look}.")
        write_wanted(wanted, scale)
        plan = following
    return status


def run(command: Sequence[str], settings: Mapping[str, Any], plan: Plan, cores: int) -> int:
    """Run Snakemake and show how far it is; returns its exit status."""
    jobs = plan_jobs(plan, RESULTS, size_of_jobs(settings), result_steps(settings, plan, CONFIG))
    view = View()
    progress = Progress(job_seconds(settings, plan, jobs, cores), cores, view)
    return follow(command, progress.read, progress.lines, view)


def to_decide(settings: Mapping[str, Any], plan: Plan, registry: Mapping[str, Any]) -> Iterator[str]:
    """A line for each headline claim whose runs are planned."""
    for study, claims in registry.items():
        for claim in (Claim(**entry) for entry in claims.values()):
            experiment = plan.experiments.get(f"{study}/{claim.experiment}")
            if not claim.headline or experiment is None:
                continue
            _, gap = select_runs(claim, pd.DataFrame(experiment.rows(experiment.members)))
            if not gap:
                counts = looks(settings["study_settings"][study], experiment.name)
                yield f"  {study}: {claim.headline}: {', '.join(map(str, counts))}"


def next_look(claims: Sequence[ClaimResult], studies: Mapping[str, Any], registry: Mapping[str, Any]) -> dict[str, Any]:
    """Experiment → its claims with the seeds that each wants: open ones more than now, decided ones as many."""
    wanted: dict[str, Any] = {}
    for result in claims:
        seeds = int(result.n if math.isnan(result.next_seeds) else result.next_seeds)
        if seeds > looks(studies[result.study], result.experiment)[0]:
            claim = Claim(**registry[result.study][result.id])
            wanted.setdefault(f"{result.study}/{result.experiment}", []).append(request(claim, result.protocol, seeds))
    return wanted


def expected_seconds(plan: Plan) -> float:
    """The computing time of missing runs with more seeds: that of the same runs with another seed."""
    alike = []
    for experiment in plan.experiments.values():
        trained = {(member.method, *member.factors.values()): path for path, member in experiment.members}
        missing = [member for path, member in experiment.more if not is_finished(RESULTS / path)]
        alike += [trained[member.method, *member.factors.values()] for member in missing]
    return computing_seconds(alike, RESULTS)


def write_wanted(wanted: Mapping[str, Any], scale: str) -> None:
    """Write down which claims want more seeds, for every command that plans runs, with a record as of a step."""
    file = more_seeds_file(scale)
    write_json(file, wanted)
    write_record(Step(f"more_seeds/{scale}", {"file": str(file)}, {}, {"code": used()}), time.time())
