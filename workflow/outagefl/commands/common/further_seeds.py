"""Decide which open headline claims get the seeds of their next interim analysis."""

import math
from collections.abc import Mapping, Sequence
from dataclasses import dataclass, replace
from typing import Any

from outagefl.analysis.claims.verdicts import SIZE_OPEN, ClaimResult
from outagefl.analysis.measurements.runs import elapsed_seconds
from outagefl.execution.cache.jobs import seconds_of_runs
from outagefl.execution.cache.plan import RESULTS, Plan
from outagefl.execution.costs import modelled_runs
from outagefl.study.formats.claim import Claim
from outagefl.study.sequential import WantedSeeds, interim_seed_counts, request, with_more_seeds
from outagefl.study.settings import ResolvedStudy, Settings


@dataclass(frozen=True)
class FurtherSeeds:
    """The requests that fit into the hours for interim analyses.

    Attributes:
        wanted: The seeds of every claim that has or gets more than the first analysis.
        left_out: The open claims whose next analysis does not fit.
        hours_for_all: The hours with which all would fit.
        modelled_hours: The part of these hours that is modelled and not measured.
    """

    wanted: WantedSeeds
    left_out: list[ClaimResult]
    hours_for_all: float
    modelled_hours: float = 0.0


def urgency(verdict: str, role: str) -> tuple[bool, bool]:
    """Return the sort key of an open claim: an open direction comes before an open size, and main claims first."""
    return verdict == SIZE_OPEN, role != "lead"


def affordable_seeds(
    claims: Sequence[ClaimResult], plan: Plan, settings: Settings, registry: Mapping[str, Any], hours: float
) -> FurtherSeeds:
    """Grant the open claims their next interim analysis, the most urgent first, as far as the hours allow.

    Args:
        claims: The current results of the headline claims.
        plan: The plan that gave these results.
        settings: The resolved configuration.
        registry: Maps a study to its claims by id.
        hours: The training hours that all further seeds may cost, including those that are finished. They are counted
            as a budget's are: GPU-hours, or else hours of one core.
    """
    estimated = seconds_of_runs(settings, plan)

    def requests(granted: Sequence[ClaimResult]) -> WantedSeeds:
        results = [each if each in granted else replace(each, next_seeds=math.nan) for each in claims]
        return next_interim_analysis(results, settings.study_settings, registry)

    def cost(granted: Sequence[ClaimResult]) -> float:
        alike = _runs_alike(plan, requests(granted))
        return sum(estimated.get(path) or elapsed_seconds([path], RESULTS) for path, _ in alike) / 3600

    open_claims = [each for each in claims if not math.isnan(each.next_seeds)]
    granted: list[ClaimResult] = []
    for result in sorted(open_claims, key=lambda each: urgency(each.verdict, each.role)):
        if cost([*granted, result]) <= max(hours, cost(granted)):
            granted.append(result)
    left_out = [each for each in open_claims if each not in granted]
    modelled = modelled_runs(plan, settings.device, settings.backend)
    for_all = _runs_alike(plan, requests(open_claims))
    modelled_hours = sum(estimated[path] for path, _ in for_all if path in modelled) / 3600
    return FurtherSeeds(requests(granted), left_out, cost(open_claims), modelled_hours)


def next_interim_analysis(
    claims: Sequence[ClaimResult], studies: Mapping[str, ResolvedStudy], registry: Mapping[str, Any]
) -> WantedSeeds:
    """Experiment → its claims with the seeds that each wants: open ones more than now, decided ones as many."""
    wanted: WantedSeeds = {}
    for result in claims:
        seeds = int(result.n if math.isnan(result.next_seeds) else result.next_seeds)
        if seeds > interim_seed_counts(studies[result.study], result.experiment)[0]:
            claim = Claim(**registry[result.study][result.id])
            runs = request(claim, result.protocol, seeds, result.hyperparameters)
            wanted.setdefault(f"{result.study}/{result.experiment}", []).append(runs)
    return wanted


def _runs_alike(plan: Plan, wanted: WantedSeeds) -> set[tuple[str, int]]:
    """Describe each requested run by a finished run of the same setting and method, and by its own seed."""
    alike = set()
    for name, requests in wanted.items():
        members = plan.experiments[name].members
        trained = {(member.method, *member.factors.values()): path for path, member in members}
        for run in with_more_seeds([member for _, member in members], requests):
            alike.add((trained[run.method, *run.factors.values()], run.seed))
    return alike
