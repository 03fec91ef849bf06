"""The plan: every run, input and tuned hyperparameter that a configuration asks for, each under its cache key."""

from collections.abc import Container, Iterable, Mapping, Sequence
from dataclasses import dataclass, field, replace
from importlib import import_module
from itertools import groupby
from pathlib import Path
from typing import Any, TypeVar

from outagefl.conversion import accepts_mappings, as_model
from outagefl.data.catalog import Source
from outagefl.execution.cache.collisions import require_same
from outagefl.execution.cache.content_keys import KnownFile
from outagefl.execution.cache.key_resolver import KeyResolver
from outagefl.execution.cache.keys import HOLDOUT_MODULE, INPUTS, Input, PlannedRun
from outagefl.execution.cache.tuning import GridSearch, RangeSearch
from outagefl.execution.store.run_folder import checkpoint_file as checkpoint_file  # noqa: PLC0414 (released here)
from outagefl.execution.store.run_folder import is_finished as is_finished  # noqa: PLC0414 (released here)
from outagefl.execution.store.run_folder import is_reused, is_trained_here
from outagefl.execution.store.run_store import RunStore
from outagefl.files import RESULTS as RESULTS  # noqa: PLC0414 (released under this module)
from outagefl.study import expand, sequential
from outagefl.study.resolve import HOLDOUT
from outagefl.study.settings import ExperimentAnalysis, Settings
from outagefl.study.typed_run import Spec
from outagefl.study.validation.switched_off import without_switched_off

Value = TypeVar("Value")


@dataclass(frozen=True)
class PlannedExperiment:
    """The runs of one experiment, and how they are compared and shown.

    Attributes:
        study: The name of its study.
        name: Its own name.
        title: Its heading in the report.
        analysis: Its analysis in the form that is hashed. ``analysis_settings`` is the typed form.
        members: The path of each run, with the run's factor levels, method and seed in this experiment.
        more: The same for the runs with further seeds, which only headline claims use.
        is_partial: Whether a selection has left out some of its runs.
    """

    study: str
    name: str
    title: str
    analysis: dict[str, Any]
    members: list[tuple[str, expand.ExperimentRun]]
    more: list[tuple[str, expand.ExperimentRun]]
    is_partial: bool = False

    @property
    def analysis_settings(self) -> ExperimentAnalysis:
        """The analysis as a typed value."""
        return as_model(ExperimentAnalysis, self.analysis)

    @property
    def run_paths(self) -> set[str]:
        """The paths of all its runs, including those with further seeds."""
        return {path for path, _ in (*self.members, *self.more)}

    def rows(self, members: Iterable[tuple[str, expand.ExperimentRun]]) -> list[dict[str, str]]:
        """Return the rows of ``runs.csv`` for ``members`` or ``more``, without the checksums."""
        first = {"study": self.study, "experiment": self.name}
        return [
            {**first, **member.factors, "method": member.method, "seed": str(member.seed), "run": run}
            for run, member in members
        ]


@dataclass(frozen=True)
class Reuse:
    """What a plan takes from stores. Entries are named by their paths below the results folder.

    Attributes:
        taken: The store of each run and tuning result that is taken, whether or not the cache has its copy yet.
        refused: For each run that a store has but that must be trained, the reason.
        conflicts: A warning for each run that has different results.
    """

    taken: Mapping[str, RunStore] = field(default_factory=dict)
    refused: Mapping[str, str] = field(default_factory=dict)
    conflicts: tuple[str, ...] = ()


@dataclass
class Plan:
    """Everything that a configuration asks for. Cache entries are listed by their paths below the results folder.

    Attributes:
        catalog: All sources of data.
        runs: The runs, including the validation runs of grids.
        inputs: The data sets, traces and scenarios that the runs read.
        choices: The hyperparameters that are tuned on a grid.
        experiments: The experiments, by ``<study>/<experiment>``.
        sources: The sources that the plan uses.
        searches: The hyperparameters that are tuned by a range search. Its trials are not among the ``runs``.
        notes: What the user should know about the local data, and about the selection that led to this plan.
        stores: The further, read-only parts of the cache.
        reuse: What is taken from them.
    """

    catalog: Mapping[str, Source] = field(default_factory=dict)
    runs: dict[str, PlannedRun] = field(default_factory=dict)
    inputs: dict[str, Input] = field(default_factory=dict)
    choices: dict[str, GridSearch] = field(default_factory=dict)
    experiments: dict[str, PlannedExperiment] = field(default_factory=dict)
    sources: dict[str, Source] = field(default_factory=dict)
    searches: dict[str, RangeSearch] = field(default_factory=dict)
    notes: list[str] = field(default_factory=list)
    stores: tuple[RunStore, ...] = ()
    reuse: Reuse = field(default_factory=Reuse)
    _resolver: KeyResolver | None = field(default=None, repr=False, compare=False)  # the parts of a plan share it

    @property
    def _keys(self) -> KeyResolver:
        if self._resolver is None:
            self._resolver = KeyResolver(self.catalog, self.stores)
        return self._resolver

    def has(self, run: str, root: Path) -> bool:
        """Return whether a run needs no training: it was trained in the results folder ``root``, or it is reused."""
        return run in self.reuse.taken or is_trained_here(root / run)

    def finished(self, root: Path) -> set[str]:
        """Return all its runs that need no training, see ``has``."""
        cached = RunStore.at(root).finished(self.runs)
        own = {path for path in cached if not is_reused(root / path)}
        return own | (self.runs.keys() & self.reuse.taken.keys())

    @property
    def known_files(self) -> list[KnownFile]:
        """The files after which earlier releases have named its data sets."""
        files = [file for keys in self._keys.data_keys.values() for file in keys.files]
        return [file for file in files if file.path in self.inputs]

    @property
    def whole_experiments(self) -> dict[str, PlannedExperiment]:
        """The experiments that have all their runs. Only these get their own comparisons, tables and figures."""
        return {name: experiment for name, experiment in self.experiments.items() if not experiment.is_partial}

    def part(self, experiments: Mapping[str, PlannedExperiment]) -> "Plan":
        """Return the plan of some of its experiments, or of parts of them, with only what their runs need."""
        runs = {path for each in experiments.values() for path in each.run_paths}
        tunings = {self.runs[path].inputs.get("choice") for path in runs}
        choices = _restricted(self.choices, tunings)
        searches = _restricted(self.searches, tunings)
        runs.update(path for choice in choices.values() for path in choice.runs)
        inputs = self.inputs_of_runs(runs) | self.inputs_of_searches(searches)
        sources = {self.inputs[path].source for path in inputs}
        return replace(
            self,
            runs=_restricted(self.runs, runs),
            inputs=_restricted(self.inputs, inputs),
            choices=choices,
            experiments=dict(experiments),
            sources=_restricted(self.sources, sources),
            searches=searches,
            notes=list(self.notes),
        )

    def inputs_of_runs(self, runs: Iterable[str]) -> set[str]:
        """Return the inputs that these runs read, and all that those are made from."""
        read = {path for run in runs for path in self.runs[run].inputs.values()}
        return self._with_all_needs(read & self.inputs.keys())  # the others are tuned values

    def inputs_of_searches(self, searches: Iterable[str]) -> set[str]:
        """Return the inputs that the trials of these searches read, and all that those are made from."""
        read = {path for search in searches for path in self.searches[search].inputs}
        return self._with_all_needs(read)

    def inputs_behind(self, run: str) -> set[str]:
        """Return all inputs that a run's key depends on, including those of its tuning trials."""
        tuning = self.runs[run].inputs.get("choice", "")
        trials = self.choices[tuning].runs if tuning in self.choices else ()
        return self.inputs_of_runs([run, *trials]) | self.inputs_of_searches(self.searches.keys() & {tuning})

    def content_of(self, path: str) -> str:
        """Return what identifies the content of the source behind a data set or trace."""
        return self._keys.contents[path]

    def _with_all_needs(self, inputs: Iterable[str]) -> set[str]:
        return {each for path in inputs for each in with_needs(self, path)}

    def add_run(self, spec: Spec, method: str = "") -> str:
        """Plan a run and everything that it needs, and return the run's path."""
        return self._add_seeds([spec], method)[0]

    def add_members(self, members: Iterable[expand.ExperimentRun]) -> list[tuple[str, expand.ExperimentRun]]:
        """Plan the runs of an experiment, and return each with its path."""
        planned: list[tuple[str, expand.ExperimentRun]] = []
        for (_, method), group in groupby(members, lambda member: (member.factors, member.method)):
            seeds = list(group)
            planned += zip(self._add_seeds([member.spec for member in seeds], method), seeds, strict=True)
        return planned

    def add_input(self, what: str, spec: Spec) -> str:
        """Plan an input and everything that it is made from, and return the input's path.

        Args:
            what: The kind of input, a key of ``keys.INPUTS``.
            spec: A run's spec, or the part of one that the input depends on.
        """
        path = self._keys.input(what, spec)
        self._include_input(path)
        return path

    def with_data_at(self, run: PlannedRun, dataset: str | None) -> PlannedRun:
        """Return a run with the inputs that follow from this path of its data set, if that holds the same content."""
        for version in self._keys.under_all_keys(run):
            if version.inputs["dataset"] == dataset:
                return version
        return run

    def _add_seeds(self, specs: Sequence[Spec], method: str) -> list[str]:
        """Plan runs whose specs differ only in the seed, and return their paths."""
        runs = self._keys.runs(specs, method)
        for path, run in runs:
            self._include_run(path, run)
        return [path for path, _ in runs]

    # Each entry is included after everything that it needs, so the plan lists its inputs in an order to make them in.

    def _include_run(self, path: str, run: PlannedRun) -> None:
        self._include_needs_of(run)
        first = self.runs.setdefault(path, run)
        require_same(path, first.spec, run.spec)

    def _include_needs_of(self, run: PlannedRun) -> None:
        for what, path in run.inputs.items():
            if what == "choice":
                self._include_tuning(path)
            else:
                self._include_input(path)

    def _include_tuning(self, path: str) -> None:
        if path in self.choices or path in self.searches:
            return
        if search := self._keys.searches.get(path):
            for trial in search.first:
                self._include_needs_of(trial)
            self.searches[path] = search
        else:
            for trial_path, trial in self._keys.trials[path]:
                self._include_run(trial_path, trial)
            self.choices[path] = self._keys.choices[path]

    def _include_input(self, path: str) -> None:
        if path in self.inputs:
            return
        planned = self._keys.inputs[path]
        for need in planned.needs.values():
            self._include_input(need)
        self.inputs[path] = planned
        if planned.source:
            self.sources[planned.source] = self.catalog[planned.source]
        note = self._keys.notes.get(path)
        if note and note not in self.notes:
            self.notes.append(note)


def _restricted(entries: Mapping[str, Value], names: Container[str | None]) -> dict[str, Value]:
    """Return the entries with these names, in their original order."""
    return {name: value for name, value in entries.items() if name in names}


@accepts_mappings(config=Settings)
def make_plan(
    config: Settings,
    catalog: Mapping[str, Source],
    wanted: sequential.WantedSeeds | None = None,
    left_out: Container[str] = (),
    stores: Sequence[RunStore] = (),
) -> Plan:
    """Plan all experiments of a configuration. Skipped experiments are only checked.

    Args:
        config: The resolved configuration.
        catalog: The sources of data.
        wanted: The further seeds that interim analyses have asked for.
        left_out: The studies that are neither planned nor checked.
        stores: Where else to look for runs that have an earlier key of their data.
    """
    plan = Plan(catalog, stores=tuple(stores))
    for study, settings in config.study_settings.items():
        if study in left_out:
            continue
        in_use = without_switched_off(study, settings.content)
        expand.check_declarations(study, in_use)
        for name in in_use["experiments"]:
            experiment = settings.experiments[name]
            if experiment.skip:
                expand.check_experiment_runs(study, settings.content, name)
                expand.analysis_of(study, settings.content, name)
                continue
            ordinary = list(expand.experiment_runs(study, settings.content, name))
            analysis = expand.analysis_of(study, settings.content, name)
            runs = plan.add_members(ordinary)
            further = sequential.with_more_seeds(ordinary, (wanted or {}).get(f"{study}/{name}", []))
            more = plan.add_members(further)
            plan.experiments[f"{study}/{name}"] = PlannedExperiment(study, name, experiment.title, analysis, runs, more)
    return with_described_inputs(plan, config)


def with_described_inputs(plan: Plan, config: Settings) -> Plan:
    """Add the data sets and traces that the key ``describe`` names to a plan, and return it."""
    for what, component in expand.inputs_to_describe(config.content):
        plan.add_input(what, {what: component})
    return plan


def to_describe(plan: Plan) -> dict[str, dict[str, str]]:
    """Return the paths of the inputs that ``outagefl describe`` draws, by kind and name.

    Of several inputs that differ only in their seed, the one with the lowest seed is drawn.
    """
    names: dict[str, dict[str, str]] = {what: {} for what in ("dataset", "partition", "trace")}
    described_settings = set()
    for path, planned in sorted(plan.inputs.items(), key=lambda item: item[1].spec.get("seed", 0)):
        specs = [plan.inputs[each].spec for each in with_needs(plan, path)]
        if any(HOLDOUT in spec for spec in specs):
            continue
        settings = expand.canonical_json([{**spec, "seed": None} for spec in specs])
        if planned.what in names and settings not in described_settings:
            described_settings.add(settings)
            name = Path(path).name.removesuffix(INPUTS[planned.what].suffix)
            names[planned.what][name] = path
    return names


def with_needs(plan: Plan, path: str) -> list[str]:
    """Return the paths of all inputs that an input is made from, and then its own. A path may occur more than once."""
    paths = []
    for need in plan.inputs[path].needs.values():
        paths += with_needs(plan, need)
    return [*paths, path]


def make_input(what: str, spec: Spec, needs: Mapping[str, Path], target: Path) -> None:
    """Make one input.

    Args:
        what: The kind of input, a key of ``keys.INPUTS``.
        spec: The part of a run's spec that it depends on.
        needs: The files that it is made from: other inputs by name, or the files of its ``source``.
        target: The file or folder to write.
    """
    module = import_module(HOLDOUT_MODULE if HOLDOUT in spec else INPUTS[what].module)
    create = getattr(module, f"create_{what}", None) or module.create
    create(spec, needs, target)
