"""Train what is missing, write the report, and print a summary of each study.

Headline claims that are still open get more seeds in interim analyses (`looks` in a study), as far as --hours or
--budget allows.
You can stop the command at any time. When you start it again, it continues where it stopped.
"""

import argparse
import math
import subprocess
import time
from collections.abc import Iterator, Mapping
from contextlib import suppress
from typing import Any

import pandas as pd

from outagefl.analysis.claims.registry import declared_claims
from outagefl.analysis.claims.selection import find_runs
from outagefl.analysis.claims.stored import read_claims
from outagefl.analysis.claims.verdicts import from_table
from outagefl.analysis.measurements.requirements import COSTS
from outagefl.analysis.measurements.runs import elapsed_seconds, no_update_note
from outagefl.analysis.steps.checks.early_calibration import EarlyCalibration
from outagefl.analysis.wording.outcomes import describe_outcome
from outagefl.commands.common.arguments import RESULTS, show
from outagefl.commands.common.data_first import prepare_data
from outagefl.commands.common.further_seeds import affordable_seeds, next_interim_analysis
from outagefl.commands.common.launch import Launch, add_launch, pending, prepare
from outagefl.commands.results import show_results
from outagefl.conversion import accepts_mappings
from outagefl.execution.cache.chosen_values import describe_choices
from outagefl.execution.cache.fingerprint import step_code
from outagefl.execution.cache.plan import Plan
from outagefl.execution.gpu.roofline import with_range
from outagefl.execution.project import Project
from outagefl.execution.provenance.records import require_readable
from outagefl.execution.provenance.scenario_warnings import ScenarioWarnings
from outagefl.execution.provenance.steps import Step, write_record
from outagefl.execution.provenance.warnings import closing_lines
from outagefl.execution.selection.budget import hours_unit
from outagefl.execution.store.run_folder import is_finished
from outagefl.files import write_json
from outagefl.study.display import counted
from outagefl.study.formats.claim import HEADLINE, Claim
from outagefl.study.sequential import WantedSeeds, interim_seed_counts, more_seeds_file
from outagefl.study.settings import Settings


def add_arguments(parser: argparse.ArgumentParser) -> None:
    """Declare what the command takes."""
    what = (
        "the hours of training that interim analyses may add in all, counted as for --budget: 0 for none, inf for "
        "all; default: what --budget leaves, or else the scale's"
    )
    parser.add_argument("--hours", type=_hours, help=what)
    add_launch(parser)
    parser.set_defaults(creates_directory=True)


def _hours(text: str) -> float:
    with suppress(ValueError):
        if float(text) >= 0:
            return float(text)
    raise argparse.ArgumentTypeError(f"{text}: expected a number, 0 or more")


def execute(arguments: argparse.Namespace) -> int:
    """Prepare the data, train and write the report. Return Snakemake's exit status, or 1 if a source has failed."""
    require_readable(RESULTS)
    launch = prepare(arguments)
    if not launch.runs_jobs:
        return subprocess.call(launch.command())
    prepared = prepare_data(launch, launch.project.plan())
    status = prepared.status or _train_and_report(prepared.launch, prepared.plan, arguments)
    for line in (*describe_choices(prepared.plan, launch.project.resolved, RESULTS), *prepared.warnings):
        show(line)
    return status or int(bool(prepared.warnings))


def _train_and_report(launch: Launch, plan: Plan, arguments: argparse.Namespace) -> int:
    """Run Snakemake once for each interim analysis, and return its exit status."""
    project = launch.project
    settings = project.resolved
    scale = project.scale
    registry = declared_claims(settings, project.folder)
    hours = arguments.hours
    if hours is None:
        hours = math.inf if settings.budget else project.hours  # a budget limits the further seeds too
    ordinary = [run for experiment in plan.experiments.values() for run, _ in experiment.members]
    if more_seeds_file(scale).exists() and not all(plan.has(run, RESULTS) for run in ordinary):
        write_wanted({}, scale)  # runs have changed, and perhaps fewer seeds will do now
        plan = project.plan({})
    if not settings.is_rehearsal and (planned := list(describe_planned_claims(settings, plan, registry))):
        show("\n".join(["Headline comparisons, and the seeds of their interim analyses:", *planned]))
    calibration = EarlyCalibration(project, plan, RESULTS)
    scenarios = ScenarioWarnings()

    def new_warnings() -> list[str]:
        return [*scenarios.new(plan, RESULTS), *calibration.warnings()]

    while not (status := launch.attempt(plan, warnings=new_warnings).status):
        # With --until or a target of the user's, the stored answers may be those of another configuration.
        is_trained = all(is_finished(RESULTS / path) for path in plan.runs)
        if not is_trained or (arguments.options and pending(project, str(project.results / "report.html"))):
            show("The report is not up to date yet. Run the command without these Snakemake options to finish it.")
            return 0
        if not (following := _plan_next_analysis(project, plan, registry, hours)):
            break
        plan = following
    if not status:
        show_results(project.results)
        for warning in (*closing_lines(plan, RESULTS, project.warnings), *_runs_without_updates(plan)):
            if warning.removeprefix("warning: ") not in scenarios.given:
                show(warning)
    return status


def _plan_next_analysis(project: Project, plan: Plan, registry: Mapping[str, Any], hours: float) -> Plan | None:
    """Request more seeds for open headline claims, and return the plan with them. None if there is nothing to add."""
    claims = from_table(read_claims(project.results / "claims.csv"))
    claims = [result for result in claims if result.family == HEADLINE and result.n]
    further = affordable_seeds(claims, plan, project.resolved, registry, hours)
    open_claims = [each for each in claims if not math.isnan(each.next_seeds)]
    if not open_claims or project.resolved.is_rehearsal:
        return None
    for result in open_claims:
        seeds = counted(f"{result.n:.0f}", "seeds")
        show(f"  {result.study}: {result.headline}, {seeds}: {describe_outcome(result)}")
    following = project.plan(further.wanted)
    if added := following.runs.keys() - plan.runs.keys():
        missing = _missing_beyond(following, plan)
        existing = f", and takes {len(added - missing):,} that exist" if added - missing else ""
        show(f"The next interim analysis trains {counted(f'{len(missing):,}', 'runs')}{existing}.")
        write_wanted(further.wanted, project.scale)
        return following
    wanted_by_all = next_interim_analysis(claims, project.resolved.study_settings, registry)
    if further.left_out and _missing_beyond(project.plan(wanted_by_all), plan):
        unit = hours_unit(project.resolved.device)
        price = (
            f"With the next interim analysis, further seeds would cost {further.hours_for_all:.2g} {unit}, which is "
            f"more than the {hours:g} allowed."
        )
        show(f"{with_range(price, further.hours_for_all, further.modelled_hours)} Give a larger --hours to run it.")
    else:
        show("These claims get more seeds only if --only selects them and --budget pays for them.")
    return None


def _missing_beyond(larger: Plan, plan: Plan) -> set[str]:
    """Return the runs that a larger plan adds and that need training."""
    return {path for path in larger.runs.keys() - plan.runs.keys() if not larger.has(path, RESULTS)}


def _runs_without_updates(plan: Plan) -> Iterator[str]:
    """Yield a warning for each experiment in which a server never received an update."""
    for name, experiment in plan.experiments.items():
        members = [(path, member) for path, member in experiment.members if COSTS.is_met(member.spec)]
        if members and (idle := no_update_note(pd.DataFrame(experiment.rows(members)), RESULTS)):
            yield f"warning: {name}: no update ever arrived in the runs of {idle}; check the cohort, deadline and trace"


@accepts_mappings(settings=Settings)
def describe_planned_claims(settings: Settings, plan: Plan, registry: Mapping[str, Any]) -> Iterator[str]:
    """Yield a line for each headline claim that is planned with interim analyses."""
    for study, claims in registry.items():
        for claim in (Claim(**entry) for entry in claims.values()):
            experiment = plan.experiments.get(f"{study}/{claim.experiment}")
            if not claim.headline or experiment is None:
                continue
            collapses = settings.study_settings[study].collapses_in([experiment.name])
            expected = claim.without([method for methods in collapses.values() for method in methods])
            _, gap = find_runs(expected, pd.DataFrame(experiment.rows(experiment.members)))
            counts = interim_seed_counts(settings.study_settings[study], experiment.name)
            if not gap and len(counts) > 1:
                yield f"  {study}: {claim.headline}: {', '.join(map(str, counts))} seeds"


def expected_seconds(plan: Plan) -> float:
    """Estimate the training time of the missing runs with further seeds from the same runs with another seed."""
    alike = []
    for experiment in plan.experiments.values():
        trained = {(member.method, *member.factors.values()): path for path, member in experiment.members}
        missing = [member for path, member in experiment.more if not is_finished(RESULTS / path)]
        alike += [trained[member.method, *member.factors.values()] for member in missing]
    return elapsed_seconds(alike, RESULTS)


def write_wanted(wanted: WantedSeeds, scale: str) -> None:
    """Store the requests for more seeds, which every command that plans runs reads, with a provenance record."""
    file = more_seeds_file(scale)
    write_json(file, wanted)
    write_record(Step(f"more_seeds/{scale}", {"file": str(file)}, {}, {"code": step_code()}), time.time())
