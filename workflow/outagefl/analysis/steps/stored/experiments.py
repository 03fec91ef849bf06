"""Read the experiments in stored results from their resolved configuration, indexes and run records."""

import shutil
from collections.abc import Collection
from contextlib import suppress
from pathlib import Path
from typing import Any

import pandas as pd

from outagefl import components, hooks
from outagefl.analysis.measurements.runs import factors, read_index
from outagefl.analysis.steps.planning import PARTIAL
from outagefl.analysis.steps.stored.merge import listings_of, merge
from outagefl.analysis.steps.stored.merge import without_outputs as without_outputs  # noqa: PLC0414 (released here)
from outagefl.conversion import as_model
from outagefl.errors import ConfigError, DataError
from outagefl.execution.cache.plan import Plan, PlannedExperiment
from outagefl.execution.provenance.records import Record, cache_entry
from outagefl.execution.store.conflicts import first_conflicts
from outagefl.execution.store.folders import LISTINGS, is_recorded
from outagefl.execution.store.run_record import RunRecord
from outagefl.execution.store.run_store import RunStore
from outagefl.packaged import ROOT
from outagefl.study import expand
from outagefl.study.config import read_yaml
from outagefl.study.expand import StudyContent
from outagefl.study.settings import RecordedSettings, Settings
from outagefl.study.theory_checks import declared_checks
from outagefl.study.typed_run import Spec

PUBLISHED = ("published", "curves")  # keys of an analysis that name files


class Stored:
    """The stored results of a scale, such as ``results/quick``.

    Attributes:
        scale: The name of the scale.
        store: The runs of the results folder.
        records: Its provenance records.
        project: The folder that contains the results folder.
        notes: Messages about what has been left out so far.
        merged: For recorded runs, their listings combined. Copying may have overwritten the indexes.
        settings: The stored resolved configuration.
    """

    def __init__(self, folder: Path) -> None:
        self.scale = folder.name
        self.store = RunStore.at(folder.parent)
        self.records = self.store.records
        self.project = folder.parent.parent
        self._read_runs: dict[str, RunRecord] = {}  # each was verified when it was first read
        self._specs_of_cells: dict[tuple[str, ...], Spec] = {}
        self.notes: list[str] = []
        self._later: set[tuple[str, str]] = set()  # study and name of the theory checks that were added since
        has_listings = is_recorded(folder.parent) and any(folder.glob(f"{LISTINGS}/*/*.json"))
        self.merged = merge(listings_of(self.store, self.scale), folder.parent) if has_listings else None
        if self.merged:
            self.notes += self.merged.notes
            settings = self.merged.settings
        else:
            settings = read_yaml(self._verified_file(f"results/{self.scale}/config.yaml"))
        self.settings = settings | {"scale": self.scale}
        for name, study in self.settings["study_settings"].items():
            self._add_packaged_parts(name, study)

    def _add_packaged_parts(self, name: str, study: dict[str, Any]) -> None:
        """Give a stored study the caveats, named results and theory checks that its packaged file has gained since."""
        file = ROOT / "config" / "studies" / f"{name}.yaml"
        caveats = read_yaml(file).get("caveats") if file.is_file() else None
        if caveats:
            study.setdefault("caveats", caveats)  # up to a1b42fe, studies had no caveats
        stored_results = study.get("results", {})
        results = _packaged_results(name, study, self.scale)
        if not results:
            return
        study["results"] = results
        for check, options in _later_checks(name, stored_results, results).items():
            if study.get("theory") and check not in study["theory"]:
                study["theory"][check] = options
                self._later.add((name, check))

    @property
    def resolved(self) -> RecordedSettings:
        """The stored configuration as a typed value."""
        return as_model(RecordedSettings, self.settings)

    def keep_studies(self, studies: Collection[str]) -> None:
        """Remove all other studies from the settings, so that nothing of them is read."""
        kept = {name: study for name, study in self.settings["study_settings"].items() if name in studies}
        left_out = [name for name in self.settings.get("left_out", []) if name.partition("/")[0] in kept]
        self.settings |= {"studies": list(kept), "study_settings": kept, "left_out": left_out}

    def layers(self, study: str) -> list[Any]:
        """Return a study's stored settings, and a layer that lists its stored figures and tables.

        Both may have earlier names, under which the files are then written again.
        """
        settings = self.settings["study_settings"][study]
        folders = [each for each in (self.records.results / self.scale).glob("*/*") if each.parent.name == study]
        stored = {folder.name: {"analysis": _shown_in(folder)} for folder in folders}
        return [settings, {"experiments": stored}]

    def _verified_file(self, path: str) -> Path:
        """Return the location of a file. Raise DataError if it is missing or does not match its record."""
        self.records.verified_record(path)
        return self.records.at(path)

    def _verified_run(self, run: str) -> RunRecord:
        if run not in self._read_runs:
            self._read_runs[run] = self.store.verified(run)
        return self._read_runs[run]

    def plan(self, project: Path, *, may_be_empty: bool = False) -> Plan:
        """Return a plan of the finished experiments, and copy their published values into the new ``project``."""
        plan = Plan()
        left_out = self.resolved.left_out
        more_seeds_index = self._read_index("more_seeds")
        for study, settings in self.resolved.study_settings.items():
            for name, declared in settings.experiments.items():
                if declared.skip:
                    continue
                is_partial = f"{study}/{name}" in left_out
                index = self._read_index(f"{study}/{name}/{PARTIAL}" if is_partial else f"{study}/{name}")
                if index is None:
                    if not is_partial:
                        self.notes.append(f"{study}/{name} is left out: not all of its runs were finished.")
                    continue
                further_runs = []
                if more_seeds_index is not None:
                    rows = more_seeds_index[
                        (more_seeds_index["study"] == study) & (more_seeds_index["experiment"] == name)
                    ]
                    further_runs = self._experiment_runs(rows.reindex(columns=index.columns))
                analysis = self._analysis(study, name, project)
                experiment = PlannedExperiment(
                    study, name, declared.title, analysis, self._experiment_runs(index), further_runs, is_partial
                )
                plan.experiments[f"{study}/{name}"] = experiment
        if not plan.experiments and not may_be_empty:
            folder = self.records.results / self.scale
            raise DataError(f"{folder}: has no finished experiment to report; expected one with all its runs")
        return plan

    def _read_index(self, name: str) -> pd.DataFrame | None:
        if self.merged:
            rows = self.merged.indexes.get(name)
            return pd.DataFrame(rows).astype({"seed": int}) if rows else None
        path = f"results/{self.scale}/{name}/runs.csv"
        if name == "more_seeds" or name.endswith(f"/{PARTIAL}"):  # these may remain from an earlier configuration
            merged = self.records.record(f"results/{self.scale}/runs.csv")
            if merged is None or path not in merged.inputs:
                return None
        if not self.records.record(path) and not self.records.at(path).exists():
            return None
        return read_index(self._verified_file(path))

    def _experiment_runs(self, index: pd.DataFrame) -> list[tuple[str, expand.ExperimentRun]]:
        runs = []
        names = factors(index)
        for row in index.to_dict("records"):
            levels = {name: row[name] for name in names}
            own = self._verified_run(row["run"]).spec
            # The seeds of a cell must be found together, even if they wrote the paths of their files differently.
            cell = (row["study"], row["experiment"], *levels.values(), row["method"])
            spec = {**self._specs_of_cells.setdefault(cell, own), "seed": row["seed"]}
            runs.append((row["run"], expand.ExperimentRun(levels, row["method"], row["seed"], spec)))
        return runs

    def _analysis(self, study: str, name: str, project: Path) -> dict[str, Any]:
        """Return an experiment's analysis settings, without the tables and figures that this release lacks."""
        settings = self.settings["study_settings"][study]
        asked = settings["analysis"] | settings["experiments"][name].get("analysis", {})
        analysis = expand.analysis_of(study, without_outputs(settings), name)
        analysis = hooks.compatibility().upgrade_stored_analysis(
            analysis | {key: [*asked.get(key, []), *analysis[key]] for key in expand.SHOWN}
        )
        for key in PUBLISHED:
            if analysis.get(key):
                analysis[key] = self._copy_published(analysis[key], study, project)
        for key, family in expand.SHOWN.items():
            known = components.signatures(family)
            kinds = dict.fromkeys(analysis[key])
            analysis[key] = [kind for kind in kinds if kind in known]
            for kind in sorted(kinds.keys() - known.keys()):
                self.notes.append(f"The {family} {kind} is left out: it comes from a plug-in or from another release.")
        return analysis

    def _copy_published(self, path: str, study: str, project: Path) -> str | None:
        """Copy a file of published values into the new project, preferring this release's version.

        Returns its path in the new project, or None, with a note, if the file is not available.
        """
        packed = f"plugins/{study}/published/{Path(path).name}"  # its place in an archive, for a user's study
        for file, place in ((ROOT / path, path), (self.project / path, path), (self.project / packed, packed)):
            is_inside = not Path(place).is_absolute() and ".." not in Path(place).parts and place.endswith(".csv")
            if is_inside and file.is_file():
                (project / place).parent.mkdir(parents=True, exist_ok=True)
                shutil.copyfile(file, project / place)
                return place
        self.notes.append(
            f"The published values of {Path(path).name} are left out: the file was not stored with the results."
        )
        return None

    def checks(self) -> dict[str, dict[str, Any]]:
        """Return the theory checks that this release can compute, in the form of ``declared_checks``."""
        checks: dict[str, dict[str, Any]] = {}
        for study, settings in self.resolved.study_settings.items():
            for name in settings.theory:
                self.records.at(f"results/{self.scale}/{study}/theory/{name}")  # refuses names that leave the results
                checks |= self._theory_check(study, name)
        return checks

    def _theory_check(self, study: str, name: str) -> dict[str, dict[str, Any]]:
        """Return a theory check with its stored options, or else with this release's. Empty if neither is usable."""
        settings = self.settings["study_settings"][study]

        def declared(of_study: StudyContent) -> dict[str, dict[str, Any]]:
            alone = {**of_study, "theory": {name: of_study["theory"][name]}}
            return declared_checks(as_model(Settings, {"study_settings": {study: alone}}))

        with suppress(ConfigError):
            return declared(settings)
        file = ROOT / "config" / "studies" / f"{study}.yaml"
        packaged = read_yaml(file) if file.is_file() else {}
        note = f"The theory check {study}/{name}, as stored, needs a plug-in or another release."
        if name not in packaged.get("theory", {}):
            self.notes.append(f"{note} It is left out.")
            return {}
        if (study, name) not in self._later:
            self.notes.append(f"{note} It is computed with this release's options.")
        settings["theory"][name] = packaged["theory"][name]
        return declared(packaged)

    def copy_runs(self, results: Path) -> dict[str, Record | None]:
        """Copy the runs that were read, with their tuning results and records, into another results folder.

        Returns:
            The records of these runs and of everything that they were made from, by path.
        """
        lineage = self.store.lineage(self._read_runs)
        lineage.copy_runs(results)
        conflicts = self.store.conflicts(map(cache_entry, lineage.runs))
        for warning in first_conflicts(conflicts):
            self.notes.append(f"Warning: {warning.replace(f'{self.project}/', '')}.")
        return dict(lineage.records)


def _shown_in(folder: Path) -> dict[str, list[str]]:
    """Return the names of the figures and tables in an experiment's folder, in the form of its analysis."""
    return {key: [file.stem for file in folder.glob(f"{key}/*")] for key in expand.SHOWN}


def _packaged_results(name: str, stored: StudyContent, scale: str) -> dict[str, Any]:
    """Return this release's named results for a stored study that is a packaged one, if its scale has any."""
    study_file, scale_file = ROOT / "config" / "studies" / f"{name}.yaml", ROOT / "config" / "scales" / f"{scale}.yaml"
    study = read_yaml(study_file) if study_file.is_file() else {}
    if study.get("title") != stored.get("title"):
        return {}
    at_scale = read_yaml(scale_file)["studies"].get(name, {}) if scale_file.is_file() else {"results": None}
    has_results = "results" in stored or "results" not in at_scale
    if isinstance(kept := at_scale.get("results"), list):
        study["results"] = {key: study["results"][key] for key in kept}
    return {**stored.get("results", {}), **study.get("results", {})} if has_results else {}


def _later_checks(name: str, stored: Collection[str], results: StudyContent) -> dict[str, dict[str, Any]]:
    """Return the theory checks behind the named results that a packaged study has gained since it was stored."""
    study = read_yaml(ROOT / "config" / "studies" / f"{name}.yaml")
    needed = {result.get("theory") for key, result in results.items() if key not in stored}
    return {check: options for check, options in study.get("theory", {}).items() if check in needed}
