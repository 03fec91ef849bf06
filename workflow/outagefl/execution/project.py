"""A project: the current folder with its configuration, resolved once for the command, Snakemake and remote jobs.

Layers of the main configuration, from the weakest to the strongest:

1. the packaged ``config/config.yaml``
2. the folder's ``config/config.yaml``, or the ``config`` that another workflow gives to this one as its module
3. ``config/local.yaml``
4. the command line: ``--configfile``, then ``--config``, then flags such as ``--scale``
"""

import json
import os
from collections.abc import Iterable, Iterator, Mapping, Sequence
from dataclasses import dataclass, replace
from functools import cached_property
from pathlib import Path
from typing import Any, Self

from outagefl import packaged, plugins
from outagefl.conversion import as_model
from outagefl.data.catalog import Source, sources
from outagefl.errors import ConfigError
from outagefl.execution.cache.keys import short_hash
from outagefl.execution.cache.plan import RESULTS as RESULTS  # noqa: PLC0414 (commands take it from here)
from outagefl.execution.cache.plan import Plan, make_plan
from outagefl.execution.cache.reuse import reuse_notes
from outagefl.execution.cache.reuse_offer import offers
from outagefl.execution.cache.source_needs import SourceNeeds
from outagefl.execution.check_traces import Check, checks_with_traces, readable_traces
from outagefl.execution.selected_work import SelectedWork
from outagefl.execution.selection.narrow import has_selection
from outagefl.execution.selection.targets import implied_scale, implied_selection
from outagefl.execution.store.run_store import RunStore
from outagefl.files import wait_for_file, write_json
from outagefl.study.claim_files import claims_by_study
from outagefl.study.config import MORE, differences, load, parse_scalars, read_study, read_yaml
from outagefl.study.expand import ineffective_overrides
from outagefl.study.folders import REHEARSAL, StudyLocator, replace_paths_by_names
from outagefl.study.formats.main import Config
from outagefl.study.sequential import WantedSeeds, wanted_seeds
from outagefl.study.settings import Settings
from outagefl.study.validation.coercion import NO_LIST_OF_ONE, as_list
from outagefl.study.validation.determinism_lint import plugin_notes
from outagefl.study.validation.published_values import published_warnings, replacement_notes

CONFIG = Path("config")
LOCAL = "local.yaml"
SNAPSHOTS = Path(".snakemake/outagefl")
VARIABLE = "OUTAGEFL_PROJECT"  # holds the path of the configuration snapshot that a parent process wrote


def merge_layers(*layers: Mapping[str, Any]) -> dict[str, Any]:
    """Merge layers of the main configuration. Later layers win, as in Snakemake."""
    merged: dict[str, Any] = {}
    for layer in layers:
        merged = _merge_layer(merged, layer)
    return merged


def _merge_layer(base: Mapping[str, Any], layer: Mapping[str, Any]) -> dict[str, Any]:
    """Merge one layer into ``base``.

    A key such as ``methods+`` extends the list ``methods`` of the base, and ``methods`` replaces its ``methods+``.
    """
    replaced = {f"{key}{MORE}" for key in layer}
    merged = {key: value for key, value in base.items() if key not in replaced}
    for key, value in layer.items():
        name = key.removesuffix(MORE) if isinstance(key, str) else key
        below = merged.get(name)
        listed = below if name in NO_LIST_OF_ONE else as_list(below)
        added = value if name in NO_LIST_OF_ONE else as_list(value)
        if isinstance(value, Mapping):
            merged[key] = _merge_layer(below if isinstance(below, Mapping) else {}, value)
        elif name not in layer and isinstance(listed, list) and isinstance(added, list):
            merged[name] = [*listed, *(each for each in added if each not in listed)]
        else:
            merged[key] = value
    return merged


def main_settings(
    given: Mapping[str, Any], folder: Path = CONFIG, module: Mapping[str, Any] | None = None
) -> dict[str, Any]:
    """Read all layers of the main configuration and merge them.

    Args:
        given: The settings from the command line.
        folder: The folder with the user's configuration files.
        module: The ``config`` from a workflow that uses this one as a Snakemake module. It replaces the folder's
            ``config.yaml``.
    """
    own = module
    if own is None:
        own = {} if packaged.is_superseded(folder, "config.yaml") else _read_layer(folder / "config.yaml")
    defaults = _read_layer(packaged.CONFIG / "config.yaml")
    main = merge_layers(defaults, own, _read_layer(folder / LOCAL), given)
    # YAML reads a key as null if all its entries are commented out; treat it as empty.
    emptied = {key: empty for key, empty in defaults.items() if empty in ([], {}) and main[key] is None}
    if parse_scalars(main.get("rehearse")) is True:  # as a scale of its own, so that it replaces no result
        main["scale"] = str(main["scale"]).removesuffix(REHEARSAL) + REHEARSAL
    return replace_paths_by_names(main | emptied)


def _read_layer(file: Path) -> dict[str, Any]:
    return read_yaml(file, may_be_empty=True) if os.path.lexists(file) else {}


@dataclass(frozen=True)
class Project:
    """The configuration of the work to run in the current folder.

    Attributes:
        main: The main configuration, with all its layers merged.
        settings: The main configuration with every study resolved, as a dictionary. ``resolved`` is its typed form.
        folder: The folder with the user's configuration files. It need not exist.
    """

    main: dict[str, Any]
    settings: dict[str, Any]
    folder: Path = CONFIG

    @classmethod
    def resolve(cls, given: Mapping[str, Any], folder: Path = CONFIG, module: Mapping[str, Any] | None = None) -> Self:
        """Read and validate the configuration, and activate its plug-ins.

        The arguments are those of ``main_settings``. Raises ConfigError for an invalid configuration.
        """
        main = parse_scalars(main_settings(given, folder, module))
        project = cls(main, load(main, folder), folder)
        plugins.use(project.config.plugins)
        return project

    @classmethod
    def for_targets(cls, given: Mapping[str, Any], targets: Sequence[str]) -> Self:
        """Resolve the configuration with the scale and the selection that the paths of Snakemake's targets imply.

        A configured ``only`` or ``budget`` stays in force, so that a target trains no more than these allow.

        Raises:
            ConfigError: The configuration is invalid, or the command line gives another scale than the paths.
        """
        project = cls.resolve(given)
        scale = implied_scale(targets, project.shelf)
        if scale and scale != project.scale:
            if "scale" in given or project.config.rehearse:
                raise ConfigError(
                    f"config: scale: {project.scale}, but a target lies in {RESULTS / scale}; "
                    f"expected the scale {scale}, or targets in {project.results}"
                )
            project = cls.resolve({**given, "scale": scale})
        if project.config.only or project.config.budget:
            return project
        only = implied_selection(targets, project.resolved)
        if not only:
            return project
        return replace(project, settings={**project.settings, "only": only})

    @classmethod
    def inherited(cls) -> Self | None:
        """Return the project that a parent process passed on with ``share``, or None."""
        if not os.environ.get(VARIABLE):
            return None
        file = Path(os.environ[VARIABLE])
        if not wait_for_file(file):
            raise ConfigError(
                f"{file}: missing; this file held the workflow's configuration, so start the workflow again"
            )
        content = json.loads(file.read_text(encoding="utf-8"))
        plugins.use(content["settings"].get("plugins", []))
        return cls(content["main"], content["settings"], Path(content["folder"]))

    def share(self, working_folder: Path = Path()) -> Path:
        """Write a snapshot of the project, which all child processes inherit.

        Jobs that wait in a queue are then unaffected by later edits of the configuration files.

        Returns:
            A file with the main configuration, for Snakemake's ``--configfile``.
        """
        content = {"main": self.main, "settings": self.settings, "folder": str(self.folder)}
        snapshot = working_folder / SNAPSHOTS / short_hash(content)
        write_json(snapshot / "project.json", content)
        write_json(snapshot / "config.json", self.main)
        os.environ[VARIABLE] = str((snapshot / "project.json").absolute())
        return snapshot / "config.json"

    def require_same(self, config: Mapping[str, Any]) -> None:
        """Raise ConfigError if Snakemake's ``config`` has a value that the command did not see.

        Such a value can come from a user's Snakefile or from a profile.
        """
        of_snakemake = replace_paths_by_names(merge_layers(self.main, parse_scalars(config)))
        for key, ours, theirs in differences(self.main, of_snakemake):
            raise ConfigError(
                f"config: {key}: {theirs!r} in the Snakefile or a profile, but {ours!r} for the command; "
                f"expected it in {self.folder / LOCAL} or a --configfile"
            )

    @cached_property
    def config(self) -> Config:
        """The main configuration as a typed value, with defaults for omitted keys."""
        return Config.model_validate(self.main)

    @cached_property
    def resolved(self) -> Settings:
        """The resolved configuration as a typed value."""
        return as_model(Settings, self.settings)

    @property
    def scale(self) -> str:
        """The name of the scale."""
        return self.config.scale

    @property
    def results(self) -> Path:
        """The folder with the scale's tables, figures and report."""
        return RESULTS / self.scale

    @property
    def hours(self) -> float:
        """The hours of training that the scale allows for interim analyses."""
        return float(read_yaml(self.shelf.scale(self.scale)).get("hours", 0))

    @cached_property
    def catalog(self) -> dict[str, Source]:
        """The sources of data, with the user's local copies."""
        return sources(self.file("sources.yaml"), self.config.local)

    @cached_property
    def stores(self) -> tuple[RunStore, ...]:
        """The folders and archives under ``reuse``. Raises ConfigError for one that holds no runs."""
        return tuple(map(RunStore.open, self.config.reuse))

    @cached_property
    def shelf(self) -> StudyLocator:
        """The locator that finds the files of studies and scales."""
        return StudyLocator.of(self.main, self.folder)

    def file(self, name: str) -> Path:
        """Return the user's version of a configuration file such as ``claims.yaml``, or else the packaged one."""
        return packaged.config_file(self.folder, name)

    @property
    def has_selection(self) -> bool:
        """Whether the user or the scale selects only a part of the runs."""
        return has_selection(self.resolved)

    def whole_plan(self, wanted: WantedSeeds | None = None) -> Plan:
        """Plan all runs of the scale and their inputs, whatever is selected.

        Args:
            wanted: The further seeds that interim analyses request. By default they are read from the results.
        """
        wanted = wanted_seeds(self.scale) if wanted is None else wanted
        return make_plan(self.resolved, self.catalog, wanted, stores=self.stores)

    def plan(self, wanted: WantedSeeds | None = None) -> Plan:
        """Plan the selected runs and their inputs. ``wanted`` is that of ``whole_plan``."""
        claims = claims_by_study(self.resolved, self.shelf) if self.has_selection or self.stores else {}
        work = SelectedWork(self.resolved, claims, self._checks_with_traces, self.catalog, self.stores)
        return work.plan(wanted)

    @cached_property
    def _checks_with_traces(self) -> dict[str, Check]:
        return checks_with_traces(self.resolved, self.shelf)

    def source_needs(self, plan: Plan) -> SourceNeeds:
        """Return what the unfinished runs of one of its plans, and its theory checks, need from sources."""
        checks = self._checks_with_traces.values()
        traces = [path for check in checks for path in readable_traces(check, plan, self.resolved).values()]
        return SourceNeeds.of(plan, RESULTS, traces)

    def without_implied_selection(self) -> Self:
        """Return the project with its configured selection, in place of the one that ``for_targets`` implies."""
        return replace(self, settings=load(self.main, self.folder))

    def with_targets(self, targets: Iterable[str]) -> Self:
        """Return the project with those experiments added to its selection whose files are among the targets."""
        folders = {Path(target).parts[:4] for target in targets}
        named = []
        for study, settings in self.resolved.study_settings.items():
            for name, experiment in settings.experiments.items():
                if (*self.results.parts, study, name) in folders and not experiment.skip:
                    named.append(f"{study}/{name}")
        if not self.resolved.only or set(named) <= set(self.resolved.only):
            return self
        return replace(self, settings={**self.settings, "only": [*self.resolved.only, *named]})

    @cached_property
    def warnings(self) -> list[str]:
        """The notes that bear on the results, and that commands therefore repeat below them."""
        return published_warnings(self.resolved, self.folder)

    def notes(self, plan: Plan) -> Iterator[str]:
        """Yield a note for each setting that has less effect than its author may expect, or a different effect."""
        yield from plan.notes
        yield from self._reuse_notes(plan)
        if copies := packaged.superseded_files(self.folder):
            yield (
                f"{self.folder}: the packaged files are used instead of these unedited copies from an earlier release: "
                f"{', '.join(copies)}; delete them, or add a comment to one that you want to keep using"
            )
        has_packaged = any(study not in self.shelf.folders for study in self.config.studies)
        for source in self.resolved.without if has_packaged else ():
            yield (
                f"{source} is not downloaded, since it has no local path while offline is true or other sources have "
                f"local paths; its runs are replaced or left out, as `without` in {self.shelf.scale(self.scale)} says"
            )
        selected = "selected " if self.has_selection else ""
        for source in sorted(self.config.local.keys() - plan.sources):
            yield f"local: {source}: not read, since no {selected}run at scale {self.scale} uses it"
        for key in ineffective_overrides(self.main, self.folder):
            yield f"overrides: {key}: changes nothing at scale {self.scale}"
        yield from self._seed_override_notes()
        yield from self.warnings
        for name, study in self.resolved.study_settings.items():
            yield from replacement_notes(name, study.content, read_study(self.shelf.study(name)))
        yield from plugins.replaced_component_notes()
        yield from plugin_notes()
        if not plan.runs and not self.resolved.only:  # a selection may be of theory alone
            yield f"no experiment runs at scale {self.scale}"

    def _reuse_notes(self, plan: Plan) -> Iterable[str]:
        if self.resolved.is_rehearsal:
            return ["reuse: a rehearsal trains all of its short runs itself"] if self.stores else []
        if self.stores:
            return reuse_notes(plan)
        return offers(plan, self.resolved, lambda: claims_by_study(self.resolved, self.shelf))

    def _seed_override_notes(self) -> Iterator[str]:
        """Yield a note for each study whose override of ``seeds`` does not apply to all of its experiments."""
        for name, study in self.resolved.study_settings.items():
            overrides = (self.config.overrides or {}).get(name, {})
            changed = overrides.get("experiments") or {}
            unaffected = [
                f"{experiment} ({declared.seeds})"
                for experiment, declared in study.experiments.items()
                if study.seeds_of_experiment(experiment) != study.seeds
                and not declared.skip
                and "seeds" not in changed.get(experiment, {})
            ]
            if unaffected and "seeds" in overrides:
                yield (
                    f"overrides: {name}.seeds: these experiments keep their own seeds: {', '.join(unaffected)}; "
                    f"override {name}.experiments.<name>.seeds, too"
                )
