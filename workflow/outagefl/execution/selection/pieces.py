"""Divide a plan into pieces: the smallest parts that are worth training, because each answers something."""

from collections.abc import Callable, Iterable, Iterator, Mapping
from dataclasses import dataclass
from enum import IntEnum
from typing import NamedTuple

from outagefl.execution.cache.plan import Plan, PlannedExperiment
from outagefl.study.expand import ExperimentRun
from outagefl.study.formats.claim import PROTOCOL, Claim
from outagefl.study.settings import ResolvedStudy, Settings

Claims = Mapping[str, Mapping[str, Claim]]  # study → id → claim
RunFilter = Callable[[Mapping[str, str], str], bool]  # takes a run's factor levels and its method


class Member(NamedTuple):
    """A run of an experiment, with its path."""

    experiment: PlannedExperiment
    path: str
    run: ExperimentRun


class Worth(IntEnum):
    """The kinds of pieces, in the order in which a budget is spent on them."""

    MAIN_CLAIM = 0  # a headline claim with the role lead
    HEADLINE_CLAIM = 1
    RESULT = 2
    CLAIM = 3
    EXPERIMENT = 4


@dataclass(frozen=True)
class Piece:
    """The runs of one result, claim or experiment on one data set.

    Attributes:
        study: Its study.
        name: The name of the result or experiment, or the id of the claim.
        worth: What kind of piece it is.
        dataset: The kind of its data set, such as ``cifar10``.
        is_audit: Whether it needs an experiment that is not in the paper.
        members: Its runs.
        is_appendix: Whether it needs an experiment that only the paper's appendix has.
        extends: The result to which it adds methods, and whose name therefore selects it too.
    """

    study: str
    name: str
    worth: Worth
    dataset: str
    is_audit: bool
    members: tuple[Member, ...]
    is_appendix: bool = False
    extends: str = ""

    @property
    def runs(self) -> set[str]:
        """The paths of its runs."""
        return {member.path for member in self.members}

    @property
    def is_headline(self) -> bool:
        """Whether it belongs to a headline claim."""
        return self.worth <= Worth.HEADLINE_CLAIM

    def __str__(self) -> str:
        return f"{self.study}/{self.name}:{self.dataset}"


def pieces_of(plan: Plan, settings: Settings, claims: Claims) -> list[Piece]:
    """Return all pieces of a plan in the order of their worth. Equal ones keep the order of the studies' files."""
    pieces = []
    for study, declared in settings.study_settings.items():
        experiments = {each.name: each for each in plan.experiments.values() if each.study == study}
        for name, worth, members in _parts(declared, experiments, claims.get(study, {})):
            by_dataset: dict[str, list[Member]] = {}
            for member in members:
                by_dataset.setdefault(member.run.spec["dataset"]["kind"], []).append(member)
            needed = [declared.experiments[each] for each in {member.experiment.name for member in members}]
            is_audit, is_appendix = any(each.audit for each in needed), any(each.appendix for each in needed)
            pieces += [
                Piece(study, name, worth, dataset, is_audit, tuple(own), is_appendix, declared.extended_by(name))
                for dataset, own in by_dataset.items()
            ]
    return sorted(pieces, key=lambda piece: piece.worth)


def _parts(
    study: ResolvedStudy, experiments: Mapping[str, PlannedExperiment], claims: Mapping[str, Claim]
) -> Iterator[tuple[str, Worth, list[Member]]]:
    """Yield the name, the worth and the runs of each claim, result and experiment of a study."""

    def members(names: Iterable[str], is_wanted: RunFilter | None = None) -> list[Member]:
        """Return the runs of some experiments: all, or those whose levels and method are wanted."""
        found = []
        for experiment in filter(None, map(experiments.get, names)):
            for path, run in experiment.members:
                if is_wanted is None or is_wanted(run.factors, run.method):
                    found.append(Member(experiment, path, run))
        return found

    for name, claim in claims.items():
        if claim.experiment in experiments:
            compared = members([claim.experiment], claim.compares)
            if PROTOCOL not in claim.factors:
                compared = _deciding(compared, study.protocols)
            collapses = members(study.collapses_in([claim.experiment]))
            yield name, worth_of(claim), compared + [each for each in collapses if each.run.method in claim.methods]
    for name, result in study.results.items():
        shown = members([*result.experiments, *study.collapses_in(result.experiments)], result.shows)
        # Added methods belong to the table of their differences, so that the paper's piece is complete without them.
        added = members(study.copies_for(name)) if name not in study.add_to else []
        yield name, Worth.RESULT, shown + added
    for name in experiments:
        yield name, Worth.EXPERIMENT, members([name])


def worth_of(claim: Claim) -> Worth:
    """Return what kind of piece a claim is."""
    if not claim.headline:
        return Worth.CLAIM
    return Worth.MAIN_CLAIM if claim.role == "lead" else Worth.HEADLINE_CLAIM


def _deciding(members: list[Member], protocols: list[str]) -> list[Member]:
    """Keep the runs under the protocols that decide claims. If there are none, the claim is tested on all runs."""
    return [member for member in members if member.run.factors.get(PROTOCOL) in protocols] or members
