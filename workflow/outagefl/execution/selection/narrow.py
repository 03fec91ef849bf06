"""Narrow a plan to the user's selection, and to what is already trained."""

from collections.abc import Collection, Iterable, Iterator, Sequence
from dataclasses import replace

from outagefl.execution.cache.plan import Plan, PlannedExperiment, with_needs
from outagefl.execution.cache.source_needs import is_absent
from outagefl.execution.selection.budget import Budget
from outagefl.execution.selection.chances import chance_notes
from outagefl.execution.selection.names import named_pieces
from outagefl.execution.selection.pieces import Claims, Member, Piece, Worth, pieces_of
from outagefl.study.expand import ExperimentRun
from outagefl.study.folders import FULL_SCALE
from outagefl.study.settings import Settings

Cell = tuple[str, ...]  # a study, an experiment, a method and the levels of the factors: the runs of all seeds


def has_selection(settings: Settings) -> bool:
    """Return whether the user or the scale selects only a part of the runs."""
    return bool(settings.only or settings.budget or settings.unavailable)


def selected_plan(whole: Plan, settings: Settings, claims: Claims, finished: Collection[str]) -> Plan:
    """Return the plan of what ``only``, ``budget`` and ``unavailable`` leave to train.

    It also has every other piece that needs no further run. So the report keeps what earlier selections have trained.

    Args:
        whole: The plan of the whole configuration.
        settings: The resolved configuration.
        claims: The claims of its studies.
        finished: The paths of the finished runs.

    Raises:
        ConfigError: A name in ``only`` is unknown, or the budget buys nothing.
    """
    pieces = pieces_of(whole, settings, claims)
    asked = named_pieces(settings.only, pieces, settings, claims) if settings.only else pieces
    asked = _without_sources(asked, whole, settings.unavailable, finished)
    budget = None
    taken = asked
    if settings.budget:
        budget = Budget.of(settings.budget, settings, whole)
        taken = budget.take(asked, finished)
    available = {*finished, *(path for piece in taken for path in piece.runs)}
    notes = [budget.describe(asked)] if budget else []
    if settings.scale == FULL_SCALE:
        unfinished = [piece for piece in taken if not _needs_only(piece, finished)]
        notes += chance_notes(unfinished, claims)
    available |= _further_seeds(whole, [piece for piece in taken if piece.is_headline], budget, finished)
    kept = [*taken, *_complete(pieces, whole, settings, available)]
    plan = _narrowed(whole, [*kept, *_finished_settings(pieces, kept, available)], available)
    plan.notes += notes
    return plan


def finished_plan(whole: Plan, settings: Settings, claims: Claims, finished: Collection[str]) -> Plan:
    """Return the plan of the pieces whose runs are all finished. The arguments are those of ``selected_plan``."""
    pieces = pieces_of(whole, settings, claims)
    parts = named_pieces([entry for entry in settings.only if "=" in entry], pieces, settings, claims)
    kept = _complete([*pieces, *parts], whole, settings, finished)
    return _narrowed(whole, [*kept, *_finished_settings(pieces, kept, finished)], finished)


def _finished_settings(pieces: Sequence[Piece], kept: Sequence[Piece], runs: Collection[str]) -> Iterator[Piece]:
    """Yield each setting of a table or figure that needs only these runs, and has one that nothing else shows.

    A table thus grows if its levels are selected one after another.
    """
    unshown = set(runs).difference(*(piece.runs for piece in kept))
    for piece in pieces:
        if not unshown or piece.worth != Worth.RESULT or unshown.isdisjoint(piece.runs):
            continue
        by_setting: dict[tuple[str, ...], list[Member]] = {}
        for member in piece.members:
            setting = (member.experiment.name, *member.run.factors.values())
            by_setting.setdefault(setting, []).append(member)
        for members in by_setting.values():
            part = replace(piece, members=tuple(members))
            if _needs_only(part, runs) and not unshown.isdisjoint(part.runs):
                unshown -= part.runs
                yield part


def _complete(pieces: Sequence[Piece], plan: Plan, settings: Settings, runs: Collection[str]) -> list[Piece]:
    """Return the pieces that need only these runs, once the cells of unavailable and absent sources are removed."""
    absent = [name for name, source in plan.sources.items() if is_absent(source)]
    possible = _without_sources(pieces, plan, [*settings.unavailable, *absent], runs)
    return [piece for piece in possible if _needs_only(piece, runs)]


def _needs_only(piece: Piece, runs: Collection[str]) -> bool:
    return all(member.path in runs for member in piece.members)


def _cell(experiment: PlannedExperiment, run: ExperimentRun) -> Cell:
    return (experiment.study, experiment.name, run.method, *run.factors.values())


def _cells(members: Iterable[Member]) -> set[Cell]:
    return {_cell(member.experiment, member.run) for member in members}


def _without_sources(
    pieces: Sequence[Piece], plan: Plan, sources: Collection[str], finished: Collection[str]
) -> list[Piece]:
    """Remove the cells that cannot be trained without these sources."""
    lost_runs = _runs_lost_without(sources, plan, finished)
    lost_cells: set[Cell] = set()
    for piece in pieces:
        lost_cells |= _cells(member for member in piece.members if member.path in lost_runs)
    kept = []
    for piece in pieces:
        members = tuple(each for each in piece.members if _cell(each.experiment, each.run) not in lost_cells)
        if members:
            kept.append(replace(piece, members=members))
    return kept


def _runs_lost_without(sources: Collection[str], plan: Plan, finished: Collection[str]) -> set[str]:
    """Return the unfinished runs that need one of these sources, themselves or for their tuning trials."""
    prepared = {path for path, planned in plan.inputs.items() if planned.source in sources}
    lost_inputs = {path for path in plan.inputs if not prepared.isdisjoint(with_needs(plan, path))}
    readers = {path for path, run in plan.runs.items() if not lost_inputs.isdisjoint(run.inputs.values())}
    lost_readers = readers.difference(finished)
    lost_choices = {path for path, choice in plan.choices.items() if not lost_readers.isdisjoint(choice.runs)}
    untunable = {path for path, run in plan.runs.items() if run.inputs.get("choice") in lost_choices}
    return lost_readers | untunable.difference(finished)


def _further_seeds(plan: Plan, pieces: Iterable[Piece], budget: Budget | None, finished: Collection[str]) -> set[str]:
    """Return the runs that interim analyses have requested for these pieces, as far as the budget pays for them."""
    requested: dict[Cell, set[str]] = {}
    for experiment in plan.experiments.values():
        for path, run in experiment.more:
            requested.setdefault(_cell(experiment, run), set()).add(path)
    by_claim: dict[tuple[str, str], set[str]] = {}  # an analysis needs the seeds on all the claim's data sets
    for piece in pieces:
        runs = by_claim.setdefault((piece.study, piece.name), set())
        for cell in _cells(piece.members):
            runs.update(requested.get(cell, ()))
    if budget:
        for runs in by_claim.values():
            budget.count_as_spent(path for path in runs if path in finished)
    paid: set[str] = set()
    for runs in by_claim.values():
        if not budget or budget.buy(runs):
            paid |= runs
    return paid


def _narrowed(whole: Plan, pieces: Iterable[Piece], available: Collection[str]) -> Plan:
    """Return the plan of these pieces, with those of their further seeds that are among the ``available`` runs."""
    cells = _cells(member for piece in pieces for member in piece.members)
    experiments = {}
    for name, experiment in whole.experiments.items():
        members = [(path, run) for path, run in experiment.members if _cell(experiment, run) in cells]
        more = [(path, run) for path, run in experiment.more if _cell(experiment, run) in cells and path in available]
        if members:
            is_partial = len(members) < len(experiment.members)
            experiments[name] = replace(experiment, members=members, more=more, is_partial=is_partial)
    return whole.part(experiments)
