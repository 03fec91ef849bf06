"""Combine the listings of a scale into one configuration, and one index for each experiment."""

import json
from collections.abc import Iterable, Iterator, Mapping, Sequence
from dataclasses import asdict, dataclass
from functools import reduce
from itertools import product, starmap
from pathlib import Path
from typing import Any

from outagefl.analysis.steps.planning import PARTIAL
from outagefl.analysis.steps.stored.earlier_indexes import earlier_listings
from outagefl.analysis.steps.stored.identity import RecordedIdentities
from outagefl.analysis.steps.stored.listings import ListedRun, Listing, Setup, joined, read_listings
from outagefl.analysis.steps.stored.repeat import CALLS, separate_calls
from outagefl.data.catalog import NOT_USED
from outagefl.data.notes import format_count, format_names
from outagefl.execution.selection.entries import OnlyEntry
from outagefl.execution.store.run_store import RunStore
from outagefl.study.expand import SHOWN, StudyContent, analysis_of


@dataclass(frozen=True)
class MergedScale:
    """All that is recorded of a scale, as if one project had trained it.

    Attributes:
        settings: The resolved configuration.
        claims: The claims by study and id.
        full: The studies as their files declare them.
        indexes: The rows of each index, as from ``PlannedExperiment.rows``, by its folder below that of the scale.
        notes: Which listed runs are left out, and why.
    """

    settings: dict[str, Any]
    claims: dict[str, Any]
    full: dict[str, Any]
    indexes: dict[str, list[dict[str, str]]]
    notes: list[str]


@dataclass(frozen=True)
class _MergedExperiment:
    """The cells of an experiment that have the same ``seeds``. The ``further`` runs have those of interim analyses."""

    listings: list[Listing]
    seeds: list[int]
    members: list[ListedRun]
    further: list[ListedRun]
    is_whole: bool

    @property
    def study(self) -> str:
        return self.listings[0].setup.study

    @property
    def rows(self) -> list[ListedRun]:
        return [*self.members, *self.further]

    def index(self, rows: Iterable[ListedRun]) -> list[dict[str, str]]:
        first = {"study": self.study, "experiment": self.listings[0].experiment}
        return [{**first, **json.loads(row.cell), "seed": str(row.seed), "run": row.run} for row in rows]


def listings_of(store: RunStore, scale: str) -> list[Listing]:
    """Return all listings of a scale in a folder of recorded runs, whichever release has written them."""
    return [*earlier_listings(store, scale), *read_listings(store.root / scale)]


def merge(listings: Sequence[Listing], results: Path) -> MergedScale:
    """Combine a folder's listings. Of those that disagree, the ones with most runs count, and then the newest."""
    listed = {row.run for each in listings for row in each.rows}
    removed = {run for run in listed if not (results / run).exists()}
    notes = [f"Listed, but missing from the folder: {format_names(sorted(removed), 3)}."] if removed else []
    by_name: dict[str, list[Listing]] = {}
    for listing in sorted(listings, key=lambda each: (each.written, each.file), reverse=True):
        by_name.setdefault(listing.name, []).append(listing)
    experiments = _largest_experiments(by_name, RecordedIdentities(results), removed, notes)
    notes += _notes_on_unpaired_runs(experiments)
    used = [listing for each in experiments.values() for listing in each.listings]
    # A listing that fills no cell yet does not change how the finished runs are analysed.
    used.sort(key=lambda each: (bool(experiments[each.name].members), each.written), reverse=True)
    setups = list({each.setup.file: each.setup for each in used}.values())
    settings = _configuration(setups)
    if only := joined(_selection(each, setups) for each in reversed(used)):
        settings["only"] = only
    if calls := separate_calls(reversed(used)):
        settings[CALLS] = [asdict(call) for call in calls]
    indexes, further, left_out = {}, [], []
    for study in settings["studies"]:
        own = [each for each in experiments.values() if each.study == study and each.members]
        content = _study(_of_study(setups, study), own)
        settings["study_settings"][study] = content
        names = [f"{study}/{key}" for key, each in content["experiments"].items() if not each.get("skip")]
        for name in names:
            experiment = experiments.get(name)
            if experiment and experiment.members:
                indexes[name if experiment.is_whole else f"{name}/{PARTIAL}"] = experiment.index(experiment.members)
                further += experiment.index(experiment.further)
            if name not in indexes and (only or f"{name}/{PARTIAL}" in indexes):
                left_out.append(name)
    if further:
        indexes["more_seeds"] = further
    if left_out:
        settings["left_out"] = left_out
    claims = {each.study: each.claims for each in reversed(setups)}
    full = {study: _full_study(_of_study(setups, study)) for study in claims}
    return MergedScale(json.loads(json.dumps(settings)), claims, full, indexes, notes)


def _of_study(setups: Iterable[Setup], study: str) -> list[Setup]:
    return [each for each in setups if each.study == study]


def _selection(listing: Listing, setups: Iterable[Setup]) -> list[str]:
    """Return a listing's ``--only``, without the entries for other studies, whose own listings say what they have."""
    others = {each.study for each in setups} - {listing.setup.study}
    return [entry for entry in listing.only if OnlyEntry.parse(entry).study_or_group not in others]


def _largest_experiments(
    by_name: Mapping[str, list[Listing]], identities: RecordedIdentities, removed: set[str], notes: list[str]
) -> dict[str, _MergedExperiment]:
    """Merge each experiment's group of agreeing listings that has most runs, and add a note for each other listing."""
    groups = [group for listings in by_name.values() for group in _agreeing_groups(listings, identities)]
    candidates = [_experiment(group, removed) for group in groups]
    candidates.sort(key=lambda each: len(each.members), reverse=True)
    chosen: dict[str, _MergedExperiment] = {}
    left_out: list[Listing] = []
    for candidate in candidates:
        name = candidate.listings[0].name
        accepted = [listing for each in chosen.values() for listing in each.listings]
        if name not in chosen and all(starmap(identities.fit_one_study, product(candidate.listings, accepted))):
            chosen[name] = candidate
        else:
            left_out += candidate.listings
    for listing in left_out:
        shown = {row.run for row in chosen[listing.name].rows} if listing.name in chosen else set()
        count = format_count(len({row.run for row in listing.rows} - shown), "run")
        reason = "for other settings, code or data than the rest"
        notes.append(f"Left out of {listing.name}, {reason}: {count} of {listing.file}.")
    return {name: chosen[name] for name in by_name if name in chosen}


def _agreeing_groups(listings: Iterable[Listing], identities: RecordedIdentities) -> list[list[Listing]]:
    """Put each listing into the first group with whose listings it agrees."""
    groups: list[list[Listing]] = []
    for listing in listings:
        for group in groups:
            if all(identities.agree(listing, other) for other in group):
                group.append(listing)
                break
        else:
            groups.append([listing])
    return groups


def _notes_on_unpaired_runs(experiments: Mapping[str, _MergedExperiment]) -> Iterator[str]:
    """Count the runs that wait for further seeds. A shared run counts once, and not if another experiment shows it."""
    shown = {row.run for each in experiments.values() for row in each.rows}
    for name, experiment in experiments.items():
        places = {(row.cell, row.seed) for row in experiment.rows}
        listed = {(row.cell, row.seed): row.run for each in experiment.listings for row in each.rows}
        unpaired = {run for place, run in listed.items() if place not in places} - shown
        if unpaired:
            yield f"Left out of {name}, until all cells have the same seeds: {format_count(len(unpaired), 'run')}."


def _experiment(listings: list[Listing], removed: set[str]) -> _MergedExperiment:
    """Choose the seeds with which the most runs can be paired, and keep the cells that have them all."""
    most_cells_first = sorted(listings, key=lambda each: (-len(each.cells), each.written))
    cells = joined(each.cells for each in most_cells_first)
    oldest_first = [row for each in reversed(listings) for row in each.rows]
    rows = {(row.cell, row.seed): row for row in oldest_first if row.run not in removed}

    def members(seeds: Sequence[int]) -> list[ListedRun]:
        """Return the runs with these seeds of each cell that has all of them."""
        paired = []
        for cell in cells:
            if all((cell, seed) in rows for seed in seeds):
                paired += [rows[cell, seed] for seed in seeds]
        return paired

    all_seeds = sorted({seed for each in listings for seed in each.seeds})
    candidates = [*(each.seeds for each in listings), all_seeds]
    seeds = max(candidates, key=lambda each: len(members(each)))
    kept = {row.cell for row in members(seeds)}
    of_analyses = joined(map(_places_of_further_seeds, listings))
    further = [row for row in map(rows.get, of_analyses) if row and row.cell in kept and row.seed not in seeds]
    is_whole = any(each.has_all_cells and kept in (set(cells), set(each.cells)) for each in listings)
    is_whole = is_whole and (len(listings) == 1 or _has_all_methods_everywhere(kept))
    return _MergedExperiment(listings, seeds, members(seeds), further, is_whole)


def _places_of_further_seeds(listing: Listing) -> list[tuple[str, int]]:
    """Return the cell and the seed of each run that an interim analysis has added."""
    return [(row.cell, row.seed) for row in listing.rows if row.seed not in listing.seeds]


def _has_all_methods_everywhere(cells: Iterable[str]) -> bool:
    by_setting: dict[tuple[str, ...], set[str]] = {}
    for cell in cells:
        *levels, method = json.loads(cell).values()
        by_setting.setdefault(tuple(levels), set()).add(method)
    return len(set(map(frozenset, by_setting.values()))) == 1


def _with_missing(first: Mapping[str, Any], second: Mapping[str, Any]) -> dict[str, Any]:
    return {**first, **{key: value for key, value in second.items() if key not in first}}


def _gathered(contents: Sequence[Mapping[str, Any]], keys: Iterable[str]) -> dict[str, Any]:
    """Return the first content, whose mappings under these keys get the entries that only the others have."""
    gathered = dict(contents[0])
    for key in keys:
        mappings = [each[key] for each in contents if each.get(key)]
        if mappings:
            gathered[key] = reduce(_with_missing, mappings, dict[str, Any]())
    return gathered


def _configuration(setups: Sequence[Setup]) -> dict[str, Any]:
    settings = _gathered([each.settings for each in setups], ("overrides", "local_names"))
    settings["local"] = _local_checksums(setups)
    for key in ("studies", "plugins", "warnings"):
        if entries := joined(each.settings.get(key, ()) for each in reversed(setups)):
            settings[key] = entries
    recorded = {each.study for each in setups}
    studies = [study for study in settings["studies"] if study in recorded]
    return settings | {"studies": studies, "study_settings": {}}


def _local_checksums(setups: Sequence[Setup]) -> dict[str, str]:
    """Return each local source's checksum from the first setup that has used it."""
    checksums: dict[str, str] = {}
    for setup in setups:
        for name, checksum in setup.settings.get("local", {}).items():
            if checksums.get(name, NOT_USED) == NOT_USED:
                checksums[name] = checksum
    return checksums


def _full_study(setups: Sequence[Setup]) -> dict[str, Any] | None:
    return _gathered([each.full for each in setups], ("methods", "experiments")) or None


def _study(setups: Sequence[Setup], experiments: Iterable[_MergedExperiment]) -> dict[str, Any]:
    """Return the first of a study's setups, with the experiments, methods and added rows of all."""
    contents = [each.content for each in setups]
    study = _gathered(contents, ("methods", "styles", "results", "add_to"))
    for result in study.get("add_to", ()):
        study["add_to"][result] = joined(each.get("add_to", {}).get(result, ()) for each in reversed(contents))
    for name, result in study.get("results", {}).items():
        versions = (each.get("results", {}).get(name, {}) for each in reversed(contents))
        if compared := joined(each.get("differences", ()) for each in versions):
            study["results"][name] = result | {"differences": compared}
    declared = {each.listings[0].experiment: _declaration(each, study) for each in experiments}
    return study | {"experiments": study["experiments"] | declared}


def _declaration(experiment: _MergedExperiment, study: Mapping[str, Any]) -> dict[str, Any]:
    """Declare an experiment so that it keeps its own seeds and analysis in the merged study."""
    newest = experiment.listings[0]
    declared, own = newest.declared, newest.setup.content
    others = [each.declared for each in reversed(experiment.listings)]
    declared["methods"] = joined(each["methods"] for each in others)
    if factors := declared.get("factors"):
        declared["factors"] = {name: joined(each["factors"][name] for each in others) for name in factors}
    if experiment.seeds != newest.seeds or own["seeds"] != study["seeds"]:
        declared["seeds"] = experiment.seeds
    if own["analysis"] != study["analysis"]:
        scored = analysis_of(newest.setup.study, without_outputs(own), newest.experiment)
        shown = own["analysis"] | declared.get("analysis", {})
        declared["analysis"] = scored | {key: shown.get(key, []) for key in SHOWN}
    return declared


def without_outputs(study: StudyContent) -> StudyContent:
    """Return the study without its experiments' tables and figures, so that it resolves even if some are unknown."""
    experiments = {
        name: {**declared, "analysis": {**declared.get("analysis", {}), "figures": [], "tables": []}}
        for name, declared in study["experiments"].items()
    }
    return {**study, "experiments": experiments}
