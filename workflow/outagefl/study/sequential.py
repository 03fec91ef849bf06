"""The group-sequential design of headline claims: the seeds of each interim analysis, and when a claim stops.

A study fixes the numbers of seeds in advance (its key ``looks``). The error rate is divided evenly among the interim
analyses, so it holds whichever of them a claim stops at. Only undecided claims get more seeds, and only for the runs
that they compare.
"""

import json
from collections import Counter
from collections.abc import Callable, Iterable, Iterator, Sequence
from dataclasses import dataclass, replace
from pathlib import Path
from typing import TypedDict, TypeVar

from outagefl.conversion import accepts_mappings
from outagefl.study import tuning
from outagefl.study.expand import ExperimentRun
from outagefl.study.formats.claim import Claim
from outagefl.study.resolve import seeds_of
from outagefl.study.settings import ResolvedStudy
from outagefl.study.validation import limits

Analysis = TypeVar("Analysis")
Outcome = TypeVar("Outcome")


class SeedRequest(TypedDict):
    """The runs that one claim needs: its methods, the levels of each factor that it compares, and how many seeds."""

    methods: list[str]
    levels: dict[str, list[str]]
    seeds: int


WantedSeeds = dict[str, list[SeedRequest]]  # by "study/experiment"


@dataclass(frozen=True)
class Design:
    """The interim analyses of one claim.

    Attributes:
        counts: The number of seeds at each analysis, in increasing order.
        is_headline: Whether the claim's family is protected against any error, or only against many.
    """

    counts: tuple[int, ...]
    is_headline: bool = True

    @classmethod
    def of(cls, claim: Claim, counts: Sequence[int]) -> "Design":
        """Return a claim's design. A headline claim uses all of its experiment's ``counts``, any other the first."""
        return cls(tuple(counts if claim.headline else counts[:1]), bool(claim.headline))

    def share(self, alpha: float) -> float:
        """Return the part of the error rate ``alpha`` that one analysis may spend."""
        return alpha / len(self.counts)

    def corrected(self, p: float) -> float:
        """Apply the Bonferroni correction for the number of analyses to a p-value. NaN stays NaN."""
        return min(p * len(self.counts), 1.0)

    def after(self, seeds: int) -> int | None:
        """Return the number of seeds of the next analysis after one with ``seeds`` seeds, or None after the last."""
        return next((count for count in self.counts if count > seeds), None)

    def complete(self, seed_of_runs: Iterable[int]) -> Iterator[list[int]]:
        """Yield the seeds of the first analysis, and of each later analysis that has all its runs.

        Args:
            seed_of_runs: The seed of each available run, so a seed occurs once per run.
        """
        runs = Counter(seed_of_runs)
        seeds = sorted(runs)
        yield seeds[: self.counts[0]]
        for count in self.counts[1:]:
            if len(seeds) >= count and len({runs[seed] for seed in seeds[:count]}) == 1:
                yield seeds[:count]


def stop_early(
    family: Sequence[Sequence[Analysis]],
    judge: Callable[[Sequence[Analysis]], list[Outcome]],
    is_open: Callable[[Outcome], bool],
) -> list[Outcome]:
    """Return each claim's outcome at the first interim analysis that decides it, or else at its last analysis.

    A decided claim stays in the family with the analysis that decided it, as Holm's method requires. Later runs do not
    change its outcome.

    Args:
        family: For each claim, its interim analyses in order.
        judge: Takes one analysis of every claim, and returns their outcomes.
        is_open: Returns whether an outcome leaves its claim undecided.
    """
    current = [analyses[0] for analyses in family]
    outcomes = judge(current)
    for stage in range(1, max(map(len, family))):
        undecided = [index for index, outcome in enumerate(outcomes) if is_open(outcome)]
        for index in undecided:
            if stage < len(family[index]):
                current[index] = family[index][stage]
        judged = judge(current)
        for index in undecided:
            outcomes[index] = judged[index]
    return outcomes


def request(claim: Claim, protocol: str, seeds: int, hyperparameters: str = "") -> SeedRequest:
    """Describe the runs that a claim needs, in the form that ``with_more_seeds`` takes.

    Args:
        claim: The claim.
        protocol: The protocol under which the claim is evaluated.
        seeds: The total number of seeds that it needs.
        hyperparameters: ``tuned`` or ``untuned`` to request only those runs, or empty for no restriction.
    """
    tuned = {tuning.FACTOR: [hyperparameters]} if hyperparameters else {}
    return {"methods": claim.methods, "levels": claim.under(protocol) | tuned, "seeds": seeds}


def with_more_seeds(members: Sequence[ExperimentRun], wanted: Iterable[SeedRequest]) -> Iterator[ExperimentRun]:
    """Yield the additional runs, with further seeds, that claims request of an experiment.

    Args:
        members: The experiment's ordinary runs.
        wanted: The requests of its claims.
    """
    seeds = list(dict.fromkeys(run.seed for run in members))
    seed_counts = []
    for run in members:
        if run.seed != seeds[0]:
            continue
        counts = [
            claim["seeds"]
            for claim in wanted
            if run.method in claim["methods"]
            and all(run.factors.get(factor, levels[0]) in levels for factor, levels in claim["levels"].items())
        ]
        seed_counts.append((run, max([len(seeds), *counts])))
    limits.RUNS.require(sum(count for _, count in seed_counts), "looks", "an experiment at its next interim analysis")
    for run, count in seed_counts:
        for seed in seeds_of(seeds, count)[len(seeds) :]:
            yield replace(run, seed=seed, spec={**run.spec, "seed": seed})


@accepts_mappings(settings=ResolvedStudy)
def interim_seed_counts(settings: ResolvedStudy, experiment: str) -> list[int]:
    """Return the number of seeds at each interim analysis of an experiment, starting with its ordinary number."""
    ordinary = len(seeds_of(settings.seeds_of_experiment(experiment)))
    return [ordinary, *(count for count in settings.looks if count > ordinary)]


def more_seeds_file(scale: str) -> Path:
    """Return the file with the seed requests, which ``commands.reproduce`` writes before each further analysis."""
    return Path(f"results/{scale}/more_seeds/wanted.json")


def wanted_seeds(scale: str) -> WantedSeeds:
    """Read a scale's requests for more seeds, by experiment, in the form that ``make_plan`` takes."""
    file = more_seeds_file(scale)
    return dict(json.loads(file.read_text(encoding="utf-8"))) if file.exists() else {}
