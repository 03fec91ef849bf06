"""Listings, which say where recorded runs belong in their experiments.

Each call of ``outagefl record`` adds a listing for each experiment to ``<scale>/listings/<study>/``, and the study's
configuration beside that folder. The files are named after their content, so copying one folder of recorded runs over
another keeps the listings of both.
"""

import json
from collections import Counter
from collections.abc import Iterable, Iterator, Mapping, Sequence
from dataclasses import dataclass, replace
from functools import cached_property
from pathlib import Path
from typing import Any, Self

from outagefl.errors import DataError
from outagefl.execution.cache.keys import short_hash
from outagefl.execution.provenance.records import CHECKSUM_KEY, InvalidRecordError, read_sealed, with_checksum
from outagefl.execution.store.folders import LISTINGS
from outagefl.files import write_json
from outagefl.study.expand import ExperimentRun
from outagefl.study.resolve import seeds_of

OF_SELECTION = ("only", "budget", "unavailable", "left_out", "reuse")  # keys that only say which runs were trained


@dataclass(frozen=True)
class Setup:
    """The configuration with which runs of one study were recorded.

    Attributes:
        study: The study's name.
        settings: The resolved configuration without the settings of other studies, as ``config.yaml`` has it.
        claims: The study's claims by id.
        full: The study as its file declares it.
    """

    study: str
    settings: dict[str, Any]
    claims: dict[str, Any]
    full: dict[str, Any]

    @classmethod
    def of(cls, study: str, settings: Mapping[str, Any], claims: Mapping[str, Any], full: Mapping[str, Any]) -> Self:
        """Take one study's part of a configuration, and of the claims and files of all studies."""
        own = {key: value for key, value in settings.items() if key not in OF_SELECTION}
        for key in ("study_settings", "overrides"):
            own[key] = {name: value for name, value in (settings.get(key) or {}).items() if name == study}
        return cls(study, *json.loads(json.dumps([own, claims.get(study, {}), full.get(study, {})])))

    @property
    def content(self) -> dict[str, Any]:
        """The resolved study."""
        return dict(self.settings["study_settings"][self.study])

    @property
    def overrides(self) -> dict[str, Any]:
        """The overrides of the study."""
        of_studies = self.settings.get("overrides") or {}
        return dict(of_studies.get(self.study) or {})

    @cached_property
    def file(self) -> str:
        """The name of its file."""
        return f"{self.study}-{short_hash([self.settings, self.claims, self.full])}.json"


@dataclass(frozen=True)
class ListedRun:
    """A recorded run at its place in an experiment. ``cell`` comes from ``cell_of``."""

    cell: str
    seed: int
    run: str


@dataclass(frozen=True)
class Listing:
    """The runs of one experiment that were recorded together.

    Attributes:
        setup: The configuration of its study.
        experiment: The experiment's name.
        written: When it was made, in ISO format.
        only: The selection that was given, with those of the listings that it has replaced. If empty, all is selected.
        cells: The ``identity.cell_digest`` of each cell, trained or not, in the experiment's order.
        has_all_cells: Whether these are all cells of the experiment. Earlier releases recorded only trained ones.
        rows: The runs, including those with the further seeds of interim analyses.
        ingredients: For each trained cell, the ``identity.unrecorded_ingredients``. None up to release 0.4.0.
        data: The keys of the data sets and traces, which those releases listed instead. They only enter its name.
    """

    setup: Setup
    experiment: str
    written: str
    only: list[str]
    cells: dict[str, str]
    has_all_cells: bool
    rows: list[ListedRun]
    ingredients: dict[str, dict[str, str]] | None = None
    data: dict[str, str] | None = None

    @property
    def name(self) -> str:
        """``<study>/<experiment>``."""
        return f"{self.setup.study}/{self.experiment}"

    @property
    def declared(self) -> dict[str, Any]:
        """The experiment as its study declares it."""
        return dict(self.setup.content["experiments"][self.experiment])

    @cached_property
    def seeds(self) -> list[int]:
        """The experiment's ordinary seeds."""
        return seeds_of(self.declared.get("seeds") or self.setup.content["seeds"])

    @cached_property
    def finished_cells(self) -> set[str]:
        """The cells that have a run for each of the ``seeds``."""
        counts = Counter(row.cell for row in self.rows if row.seed in self.seeds)
        return {cell for cell, count in counts.items() if count == len(self.seeds)}

    @property
    def is_whole(self) -> bool:
        """Whether it has all runs of the experiment."""
        return self.has_all_cells and self.finished_cells == self.cells.keys()

    def covers(self, other: Self) -> bool:
        """Return whether the other listing adds no run to this one, and finishes no further cell or experiment."""
        has_runs = set(other.rows) <= set(self.rows) and set(other.seeds) <= set(self.seeds)
        finishes_as_much = other.finished_cells <= self.finished_cells and (self.is_whole or not other.is_whole)
        return has_runs and finishes_as_much and self.name == other.name

    @cached_property
    def file(self) -> Path:
        """Its file, relative to the folder of the scale."""
        return Path(LISTINGS, self.setup.study, f"{self.experiment}-{short_hash(self._content())}.json")

    def _content(self) -> dict[str, Any]:
        keys = ("experiment", "written", "only", "cells", "has_all_cells", "ingredients", "data")
        plain = {key: getattr(self, key) for key in keys if getattr(self, key) is not None}
        return {"setup": self.setup.file, **plain, "rows": [vars(row) for row in self.rows]}

    def write(self, folder: Path) -> None:
        """Write it into the folder of a scale, after its setup."""
        setup = {key: getattr(self.setup, key) for key in ("study", "settings", "claims", "full")}
        write_json(folder / LISTINGS / self.setup.file, with_checksum(setup))
        write_json(folder / self.file, with_checksum(self._content()))


def cell_of(run: ExperimentRun) -> str:
    """Return a run's factor levels and method as a JSON object, with the columns of an index as its keys."""
    return json.dumps({**run.factors, "method": run.method})


def read_listings(folder: Path) -> Iterator[Listing]:
    """Yield the listings in the folder of a scale. Raises DataError for a damaged or missing file."""
    setups: dict[str, Setup] = {}
    for file in sorted((folder / LISTINGS).glob("[!.]*/[!.]*.json")):
        content = _read(file)
        if (name := Path(content["setup"]).name) not in setups:
            setups[name] = Setup(**_read(folder / LISTINGS / name))
        listing = Listing(**content | {"setup": setups[name], "rows": [ListedRun(**row) for row in content["rows"]]})
        if folder / listing.file != file:
            raise DataError(f"{file}: renamed; expected it as {folder / listing.file}")
        yield listing


def _read(file: Path) -> dict[str, Any]:
    try:
        return {key: value for key, value in read_sealed(file).items() if key != CHECKSUM_KEY}
    except InvalidRecordError as error:
        raise DataError(f"{file}: {error}; restore it, or delete the listing and record again") from None


def add_listings(folder: Path, existing: Sequence[Listing], new: Iterable[Listing]) -> list[Listing]:
    """Store the listings that add something to a scale's folder, remove those that they cover, and return all."""
    kept = list(existing)
    for listing in new:
        if any(each.covers(listing) and not _is_analysed_otherwise(each, listing) for each in kept):
            continue
        covered = [each for each in kept if listing.covers(each)]
        kept = [each for each in kept if not listing.covers(each)]
        kept.append(replace(listing, only=joint_selection([*covered, listing])))
    for listing in kept:
        if not (folder / listing.file).exists():
            listing.write(folder)
    for file in {each.file for each in existing} - {each.file for each in kept}:
        (folder / file).unlink(missing_ok=True)
    setups_in_use = {folder / LISTINGS / each.setup.file for each in kept}
    for setup in set((folder / LISTINGS).glob("*.json")) - setups_in_use:
        setup.unlink()
    return kept


def joint_selection(listings: Sequence[Listing]) -> list[str]:
    """Return the selection that trains the runs of all these listings."""
    if not all(each.only for each in listings):
        return []
    return joined(each.only for each in listings)


def joined(lists: Iterable[Iterable[Any]]) -> list[Any]:
    """Join lists without repeating an entry."""
    return list({repr(entry): entry for each in lists for entry in each}.values())


def _is_analysed_otherwise(old: Listing, new: Listing) -> bool:
    """Return whether the same runs are recorded again because their study or its claims have changed."""
    return new.covers(old) and (old.setup.content, old.setup.claims) != (new.setup.content, new.setup.claims)
