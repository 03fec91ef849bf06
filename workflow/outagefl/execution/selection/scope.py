"""Find out what a selection asks for from the studies' declarations alone, before any run is planned."""

from collections.abc import Iterable, Iterator, Mapping
from dataclasses import dataclass, field

from outagefl.execution.selection.entries import OnlyEntry
from outagefl.execution.selection.names import THEORY, selecting_names
from outagefl.execution.selection.pieces import Claims
from outagefl.study.added_methods import differences_name
from outagefl.study.formats.claim import Claim
from outagefl.study.settings import ResolvedStudy, Settings


@dataclass(frozen=True)
class Scope:
    """What the entries of ``--only`` ask for. Apart from the studies, everything is named ``<study>/<name>``.

    Attributes:
        studies: The studies that the entries refer to.
        experiments: The experiments that are asked for themselves, and not only for the runs of a result or claim.
        results: The papers' tables and figures.
        checks: The theory checks, including those behind the selected results and claims.
        unknown: The entries that name nothing.
        narrowed: The entries that select each result, if all of them name a data set or level.
    """

    studies: frozenset[str]
    experiments: frozenset[str]
    results: frozenset[str]
    checks: frozenset[str]
    unknown: tuple[str, ...]
    narrowed: Mapping[str, list[str]] = field(default_factory=dict)


@dataclass(frozen=True)
class _Part:
    """An experiment, result, claim or theory check, with the names that select it and what is then made."""

    study: str
    names: list[str]
    experiment: str | None = None
    result: str | None = None
    check: str | None = None


def scope_of(entries: Iterable[str], settings: Settings, claims: Claims) -> Scope:
    """Return what some entries of ``--only`` ask for. An entry that names a data set or level selects no theory."""
    parts = [
        part
        for study, declared in settings.study_settings.items()
        for part in _parts(study, declared, claims.get(study, {}))
    ]
    chosen: list[_Part] = []
    unknown = []
    by_result: dict[str, list[OnlyEntry]] = {}
    for entry in map(OnlyEntry.parse, entries):
        named = [part for part in parts if entry.name in part.names and not (entry.narrowing and part.check)]
        chosen += named
        for result in {f"{part.study}/{part.result}" for part in named if part.result}:
            by_result.setdefault(result, []).append(entry)
        if not named:
            unknown.append(entry.text)
    narrowed = {}
    for result, own in by_result.items():
        if all(entry.conditions for entry in own):
            narrowed[result] = [entry.text for entry in own]
    studies = frozenset(part.study for part in chosen)
    experiments = frozenset(f"{part.study}/{part.experiment}" for part in chosen if part.experiment)
    checks = frozenset(f"{part.study}/{part.check}" for part in chosen if part.check)
    return Scope(studies, experiments, frozenset(by_result), checks, tuple(unknown), narrowed)


def _parts(study: str, declared: ResolvedStudy, claims: Mapping[str, Claim]) -> Iterator[_Part]:
    def names_of(name: str, experiments: Iterable[str], *, is_headline: bool = False) -> list[str]:
        needed = [declared.experiments[each] for each in experiments if each in declared.experiments]
        is_audit, is_appendix = any(each.audit for each in needed), any(each.appendix for each in needed)
        return selecting_names(study, name, is_audit=is_audit, is_appendix=is_appendix, is_headline=is_headline)

    for name in declared.experiments:
        yield _Part(study, names_of(name, [name]), experiment=name)
    for name, result in declared.results.items():
        yield _Part(study, names_of(name, result.experiments), result=name, check=result.theory)
        if name in declared.add_to:
            yield _Part(study, names_of(name, result.experiments), result=differences_name(name))
    for name, claim in claims.items():
        names = names_of(name, [claim.experiment], is_headline=bool(claim.headline))
        yield _Part(study, names, check=claim.finding["check"] if claim.finding else None)
    for name in declared.theory:
        yield _Part(study, selecting_names(study, THEORY), check=name)
