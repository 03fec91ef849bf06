"""Decide whether the runs of two listings may stand in one table, from the ingredients of their cache keys alone.

A key is made from a run's settings, from the revision of its code, and from the same of its inputs, down to the content
of files and data (``execution.cache.keys``). Two runs belong together if these ingredients differ in nothing but the
seed and what their factor levels and methods set.
"""

import json
import os
from collections.abc import Iterable, Iterator, Mapping
from dataclasses import dataclass
from functools import cached_property
from itertools import product
from pathlib import Path
from typing import Any

from outagefl import components
from outagefl.analysis.steps.stored.listings import Listing
from outagefl.conversion import as_model
from outagefl.execution.cache.content_keys import known_files
from outagefl.execution.cache.defaults import DEFAULT
from outagefl.execution.cache.keys import SOURCED, choice_revision, input_revision, run_revision, short_hash
from outagefl.execution.cache.named_files import FILE, as_hashed, files_of
from outagefl.execution.cache.plan import Plan
from outagefl.execution.cache.revisions import CORRECTION, corrections, table
from outagefl.execution.provenance.local_paths import map_texts, texts_in
from outagefl.execution.provenance.records import Record, Records, cache_entry, metrics_file
from outagefl.execution.store.lineage import INPUTS, Lineage
from outagefl.execution.store.run_record import RunRecord
from outagefl.study.engines import ENGINE
from outagefl.study.expand import canonical_json
from outagefl.study.formats.result import NamedResult
from outagefl.study.resolve import TUNING, choice_of
from outagefl.study.spec import RUNS
from outagefl.study.tuning import tuned_keys
from outagefl.study.typed_run import Spec

RELEASED = "released"  # stands for the digest of a module that the user has not edited
SOURCE = "source:"  # the prefix of a source's name among ingredients
SEARCH_SPACE = (f"{TUNING}.trials", f"{TUNING}.axes")
# The settings that ``study.resolve`` derives from another one.
DERIVED = {
    "objective": ("dataset.targets",),
    "devices": ("slots", "slot_minutes"),
    "availability": ("slots", "slot_minutes", "offline"),
    "round_seconds": ("speeds",),
}


def cell_digest(plan: Plan, run: str) -> str:
    """Return a digest of the ingredients of a planned run's key, except for its seed and its data.

    Data are left out because a cell that was not trained may have been planned without them.
    """
    spec = plan.runs[run].spec
    ingredients = [{**as_hashed(spec), "seed": None}, run_revision(spec)]
    if behind := _code_behind(plan, run):
        ingredients.append(behind)
    return short_hash(ingredients)


def unrecorded_ingredients(plan: Plan, run: str) -> dict[str, str]:
    """Return the ingredients of a planned run's key that its records may lack: files, the code of inputs, and data."""
    ingredients = _code_behind(plan, run)
    ingredients |= {FILE + key: content for key, content in files_of(plan.runs[run].spec).items()}
    for path in sorted(plan.inputs_behind(run)):
        planned = plan.inputs[path]
        if planned.source:
            name = SOURCE + planned.source
            if planned.what == "dataset" and "files" in plan.sources[planned.source].entry:
                # Such a data set is identified by what its reader returns, which depends on the reader's options.
                name += short_hash(components.own_settings("dataset", as_hashed(planned.spec)["dataset"]))
            ingredients[name] = short_hash(plan.content_of(path))
    return ingredients


def _code_behind(plan: Plan, run: str) -> dict[str, str]:
    """Return the revisions of a run's inputs and tuning, without released modules. Their files are in its spec."""
    spec = plan.runs[run].spec
    entries = choice_revision(spec) if choice_of(spec) else {}
    for path in sorted(plan.inputs_behind(run)):
        entries |= input_revision(plan.inputs[path])
    return {
        name: value for name, value in entries.items() if not name.startswith(FILE) and not _is_released(name, value)
    }


def _is_released(module: str, digest: str) -> bool:
    return bool(table("baseline").get(module, {}).get("digest") == digest)


@dataclass(frozen=True)
class _Cell:
    """The ingredients that the keys of a trained cell's runs share.

    Attributes:
        place: Its factor levels and its method.
        spec: Its settings, with the checksums of files in place of their paths.
        files: The checksum of each file, by its option and its recorded path.
        named: What identifies each module and each source of data that it uses, by name.
        revision: That of its runs and their inputs, with the corrections and the changed defaults.
        set_by: The dotted keys that each of its factors, and its method, sets.
    """

    place: Mapping[str, str]
    spec: Spec
    files: Mapping[str, str]
    named: Mapping[str, str]
    revision: Mapping[str, str]
    set_by: Mapping[str, set[str]]

    @cached_property
    def settings(self) -> dict[str, str]:
        """Its settings as JSON, by dotted key."""
        changed = {name.removeprefix(DEFAULT): each for name, each in self.revision.items() if name.startswith(DEFAULT)}
        return changed | dict(_flattened({**self.spec, "seed": None}, ""))


class RecordedIdentities:
    """Compares the listings in a folder of recorded runs."""

    def __init__(self, results: Path) -> None:
        self._results = results
        self._cells: dict[tuple[Path, str], _Cell | None] = {}

    def agree(self, one: Listing, other: Listing) -> bool:
        """Return whether the runs of two listings of an experiment may stand in one table."""
        # The runs of a listing were planned together, so a run that both list fits all runs of both.
        shared = {row.cell for row in set(one.rows) & set(other.rows)}
        trained = {row.cell for row in (*one.rows, *other.rows)} - shared
        planned = {cell for cell in trained if one.cells.get(cell) and other.cells.get(cell)}
        alike = {cell for cell in planned if one.cells[cell] == other.cells[cell]}
        is_same_digest = (one.ingredients is None) == (other.ingredients is None)  # earlier ones covered less
        if is_same_digest and alike != planned:
            return False
        ours, theirs = (self._trained_cells(listing, trained) for listing in (one, other))
        for (our_name, our_cell), (their_name, their_cell) in product(ours.items(), theirs.items()):
            if _differ(our_cell.named, their_cell.named):
                return False
            is_planned_by_both = our_name in alike or their_name in alike
            if not is_planned_by_both and not _differ_only_by_place(our_cell, their_cell):
                return False
        return True

    def fit_one_study(self, one: Listing, other: Listing) -> bool:
        """Return whether two listings of different experiments agree wherever the study's results bring them together.

        A result may show several experiments, and its cells take the runs with their settings from any experiment.
        """
        studies = [one.setup.content, other.setup.content]
        results = [as_model(NamedResult, each) for study in studies for each in study.get("results", {}).values()]
        if one.setup.study != other.setup.study or not results:
            return True
        is_shown_together = any({one.experiment, other.experiment} <= set(each.experiments) for each in results)
        both = {row.run for row in one.rows} & {row.run for row in other.rows}
        ours, theirs = (self._cells_without(listing, both) for listing in (one, other))
        for our_cell, their_cell in product(ours, theirs):
            has_conflict = _differ(our_cell.named, their_cell.named) or _differ(our_cell.files, their_cell.files)
            if has_conflict and (is_shown_together or _have_one_setting(our_cell, their_cell)):
                return False
        return True

    def _cells_without(self, listing: Listing, runs: set[str]) -> list[_Cell]:
        """Describe the trained cells of a listing that have none of these runs."""
        names = set(listing.cells) - {row.cell for row in listing.rows if row.run in runs}
        return list(self._trained_cells(listing, names).values())

    @cached_property
    def _records(self) -> Records:
        return Records(self._results)

    @cached_property
    def _data_by_content(self) -> dict[str, str]:
        return {file.path: file.same_as for file in known_files(self._results)}

    def _trained_cells(self, listing: Listing, names: set[str]) -> dict[str, _Cell]:
        """Describe these cells of a listing, each by its first run with a record. Other code names damaged runs."""
        cells = {}
        for row in listing.rows:
            if row.cell not in names:
                continue
            key = (listing.file, row.cell)
            cell = self._cells[key] = self._cells.get(key) or self._read(listing, row.cell, row.run)
            if cell:
                cells[row.cell] = cell
        return cells

    def _read(self, listing: Listing, cell: str, run: str) -> _Cell | None:
        lineage = Lineage.of(self._records, [metrics_file(run)], strict=False)
        own = lineage.records[metrics_file(run)]
        if own is None:
            return None
        record = RunRecord.from_json(own.content)
        inputs = {path: each for path, each in lineage.records.items() if each and path.startswith(INPUTS)}
        if listing.ingredients is None:
            unrecorded = _ingredients_in_records(inputs.values())
        else:
            unrecorded = listing.ingredients[cell]
        entries = {**record.revision, **unrecorded}
        named = {module: RELEASED for each in (own, *inputs.values()) for module in each.code}
        for name, value in entries.items():
            if not name.startswith((FILE, CORRECTION, DEFAULT)) and not _is_released(name, value):
                named[name] = value
        named |= dict(self._keys_of_data(inputs))
        spec = map_texts(record.spec, lambda key, text: entries.get(FILE + key, text))
        files = {f"{key}={text}": entries[FILE + key] for key, text in texts_in(record.spec) if FILE + key in entries}
        place = json.loads(cell)
        return _Cell(place, spec, files, named, entries, _keys_set_by(place, listing))

    def _keys_of_data(self, inputs: Mapping[str, Record]) -> Iterator[tuple[str, str]]:
        """Yield the settings and the key of each data set and trace. Data have the key of their content."""
        for path, record in inputs.items():
            settings = record.content["settings"]
            is_derived = any(each.startswith(INPUTS) for each in record.inputs)
            if settings["what"] in SOURCED and not is_derived:
                entry = cache_entry(path)
                name, _, key = self._data_by_content.get(entry, entry).rpartition("-")
                yield name + canonical_json(settings["spec"][settings["what"]]), key


def _ingredients_in_records(inputs: Iterable[Record]) -> dict[str, str]:
    """Return what the records of inputs tell of ``unrecorded_ingredients``, for a listing of an earlier release.

    They have the digests of plug-ins, but not the checksums of files. What was made from a file stands for it.
    """
    ingredients: dict[str, str] = {}
    library = table("current").keys() | table("baseline").keys()
    for record in inputs:
        spec = record.content["settings"]["spec"]
        texts = dict(texts_in(spec))
        kinds = {text for key, text in texts.items() if key.endswith(".kind")}
        own = {module: digest for module, digest in record.code.items() if module not in library}
        if kinds.isdisjoint(module.rpartition(".")[2] for module in own):  # these are modules that have moved since
            continue
        ingredients |= own
        if any("/" in text or os.path.splitext(text)[1] for text in texts.values()):
            (made,) = record.made.values()
            ingredients[canonical_json({**spec, "seed": None})] = made
    return ingredients


def _keys_set_by(place: Mapping[str, str], listing: Listing) -> dict[str, set[str]]:
    """Return the dotted keys that each factor of a cell, and its method, sets."""
    study, declared = listing.setup.content, listing.declared
    keys = {}
    for factor, level in place.items():
        if factor == "method":
            method = study["methods"].get(level, {})
            own = {*method, *declared.get("method_settings", {}).get(level, {}), *SEARCH_SPACE}
            if choose := method.get("choose"):
                own |= {choose["key"], TUNING}
        elif factor in declared.get("factors", {}):
            own = {factor}
        else:  # the factor that tells tuned runs from untuned ones
            own = {TUNING}
        for group, presets in study.get("presets", {}).items():
            if group in own:
                own.update(key for preset in presets.values() for key in preset)
        fields = {key.partition(".")[0] for key in own}
        keys[factor] = own.union(*(DERIVED.get(field, ()) for field in fields))
    return keys


def _differ(one: Mapping[str, str], other: Mapping[str, str]) -> bool:
    return any(one[name] != other[name] for name in one.keys() & other.keys())


def _differ_only_by_place(one: _Cell, other: _Cell) -> bool:
    """Return whether the factor levels and the methods of two cells explain all differences of their settings."""
    if one.place.keys() != other.place.keys():
        return False
    free: set[str] = set()
    for factor, level in one.place.items():
        if level != other.place[factor]:
            free |= one.set_by[factor] | other.set_by[factor]
    if one.spec[ENGINE] != other.spec[ENGINE]:
        free |= _keys_of_engines(one, other)
    if free and (TUNING in one.spec) != (TUNING in other.spec):  # one of them has nothing to tune
        free.add(TUNING)
    if _frees_tuned_key(free, one) or _frees_tuned_key(free, other):
        free.update(SEARCH_SPACE)
    is_corrected_alike = not _lacks_correction(one, other) and not _lacks_correction(other, one)
    return is_corrected_alike and _differ_only_in(free, one, other)


def _have_one_setting(one: _Cell, other: _Cell) -> bool:
    """Return whether two cells differ in no setting but their methods and the content of their files."""
    files = {name.partition("=")[0] for name in one.files.keys() & other.files.keys()}
    return _differ_only_in({*one.set_by["method"], *other.set_by["method"], TUNING, *files}, one, other)


def _differ_only_in(keys: set[str], one: _Cell, other: _Cell) -> bool:
    prefixes = tuple(f"{key}." for key in keys)
    differing = {key for key, _ in one.settings.items() ^ other.settings.items()}
    return all(f"{key}.".startswith(prefixes) for key in differing)


def _frees_tuned_key(free: set[str], cell: _Cell) -> bool:
    """Return whether a value that a cell tunes is among these keys. Its search begins at the value that is set."""
    tuned = tuned_keys(cell.spec) if TUNING in cell.spec else ()
    return any(key in free or key.partition(".")[0] in free for key in tuned)


def _keys_of_engines(one: _Cell, other: _Cell) -> set[str]:
    """Return the settings that only the engine of one of two cells has."""
    ours, theirs = (RUNS[cell.spec[ENGINE]].model_fields.keys() & cell.spec.keys() for cell in (one, other))
    evaluated = one.spec["evaluation"].keys() ^ other.spec["evaluation"].keys()
    return (ours ^ theirs) | {f"evaluation.{key}" for key in evaluated}


def _lacks_correction(cell: _Cell, other: _Cell) -> bool:
    """Return whether the other cell was trained with a correction that this one would need too."""
    for name in other.revision.keys() - cell.revision.keys():
        if not name.startswith(CORRECTION):
            continue
        correction = corrections().get(name.removeprefix(CORRECTION))
        if cell.place == other.place or (correction and correction.concerns(frozenset(cell.named), cell.spec)):
            return True
    return False


def _flattened(settings: Mapping[Any, Any], prefix: str) -> Iterator[tuple[str, str]]:
    for name, value in settings.items():
        if value and isinstance(value, Mapping):
            yield from _flattened(value, f"{prefix}{name}.")
        elif value and isinstance(value, list):
            yield from _flattened(dict(enumerate(value)), f"{prefix}{name}.")
        else:
            yield f"{prefix}{name}", canonical_json(value)
