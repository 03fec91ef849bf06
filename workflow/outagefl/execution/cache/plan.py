"""The plan: every run, input and tuned hyperparameter that a configuration asks for, each under its cache key."""

from collections.abc import Container, Iterable, Iterator, Mapping, Sequence
from dataclasses import dataclass, field
from importlib import import_module
from itertools import groupby
from pathlib import Path
from typing import Any

from outagefl.conversion import accepts_mappings, as_model
from outagefl.data.catalog import Source
from outagefl.errors import ConfigError, unknown
from outagefl.execution.cache.collisions import require_same
from outagefl.execution.cache.content_keys import DataKeys, KnownFile, data_keys
from outagefl.execution.cache.keys import (
    HOLDOUT_MODULE,
    INPUTS,
    Input,
    Run,
    choice_path,
    input_path,
    paths_of_seeds,
    run_path,
)
from outagefl.execution.cache.legacy_keys import probability_mark, source_path
from outagefl.execution.cache.stores import Reuse, Store
from outagefl.execution.provenance.run_copies import is_reused
from outagefl.files import RESULTS as RESULTS  # noqa: PLC0414 (released under this module)
from outagefl.study import expand, sequential
from outagefl.study.resolve import HOLDOUT, choice_of, nested_components, tuned_in, validation_specs, with_value
from outagefl.study.settings import ExperimentAnalysis, Settings
from outagefl.study.slots import availability_rows
from outagefl.study.typed_run import Spec
from outagefl.study.validation.declarations import declared_constant
from outagefl.study.validation.switched_off import without_switched_off

CHECKPOINTS = ".checkpoints"  # below the results folder; no job has it as an output
SOURCED = ("dataset", "trace", "device_table")  # the inputs that are read from a source in the catalog
# The fields of a spec that its inputs depend on.
MADE_FROM = dict.fromkeys([*INPUTS, *(name for kind in INPUTS.values() for name in kind.fields), "slots"])
ROWS_FROM = ("horizon", "round_seconds")  # the fields that give an asynchronous run's rows of availability


@dataclass(frozen=True)
class Choice:
    """Hyperparameters that are tuned on a grid.

    Attributes:
        settings: How they are tuned, see ``study.resolve.choice_of``.
        runs: The paths of the validation runs: all seeds of the first candidate, then those of the next.
    """

    settings: dict[str, Any]
    runs: tuple[str, ...]


@dataclass(frozen=True)
class RangeSearch:
    """Hyperparameters that are tuned by a search over ranges, whose trials become known only while it runs.

    Attributes:
        settings: The ``tuning`` of the runs that wait for it.
        first: The runs of the first trial, one for each validation seed. All other trials have the same inputs.
    """

    settings: dict[str, Any]
    first: list[Run]

    @classmethod
    def from_json(cls, content: Mapping[str, Any]) -> "RangeSearch":
        """Restore a search from the result of ``dataclasses.asdict``."""
        return cls(content["settings"], [Run(**run) for run in content["first"]])

    @property
    def inputs(self) -> set[str]:
        """The paths of the inputs that its trials read."""
        return {path for run in self.first for path in run.inputs.values()}

    @property
    def most_runs(self) -> int:
        """The number of runs that its budget allows."""
        return int(self.settings["budget"]) * len(self.first)

    def runs(self, trial: Mapping[str, Any]) -> dict[str, Run]:
        """Return the runs of one trial by path, in the order of the seeds. ``trial`` maps dotted keys to values."""
        runs = [Run({**with_value(run.spec, trial), HOLDOUT: run.spec[HOLDOUT]}, run.inputs) for run in self.first]
        return {run_path(run): run for run in runs}


@dataclass(frozen=True)
class Experiment:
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

    def rows(self, members: Iterable[tuple[str, expand.ExperimentRun]]) -> list[dict[str, str]]:
        """Return the rows of ``runs.csv`` for ``members`` or ``more``, without the checksums."""
        first = {"study": self.study, "experiment": self.name}
        return [
            {**first, **member.factors, "method": member.method, "seed": str(member.seed), "run": run}
            for run, member in members
        ]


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
    runs: dict[str, Run] = field(default_factory=dict)
    inputs: dict[str, Input] = field(default_factory=dict)
    choices: dict[str, Choice] = field(default_factory=dict)
    experiments: dict[str, Experiment] = field(default_factory=dict)
    sources: dict[str, Source] = field(default_factory=dict)
    _inputs_of: dict[str, dict[str, str]] = field(default_factory=dict)  # the inputs of runs, by the fields behind them
    _choice_of: dict[str, str] = field(default_factory=dict)  # the choices of runs, by their specs without the seed
    searches: dict[str, RangeSearch] = field(default_factory=dict)
    notes: list[str] = field(default_factory=list)
    _input_paths: dict[str, str] = field(default_factory=dict)  # the paths of inputs, by their specs and needs
    _data_keys: dict[str, DataKeys] = field(default_factory=dict)  # of published data sets, by their settings
    # A data set may have several paths. Variant n is a scratch plan that uses the n-th, to look for stored runs.
    _variants: list["Plan"] = field(default_factory=list)
    _variant: int | None = None
    stores: tuple[Store, ...] = ()
    reuse: Reuse = field(default_factory=Reuse)

    def has(self, run: str, root: Path) -> bool:
        """Return whether a run needs no training: it was trained in the results folder ``root``, or it is reused."""
        return run in self.reuse.taken or is_trained_here(root / run)

    def finished(self, root: Path) -> set[str]:
        """Return all its runs that need no training, see ``has``."""
        own = {path for path in finished_runs(self.runs, root) if not is_reused(root / path)}
        return own | (self.runs.keys() & self.reuse.taken.keys())

    @property
    def known_files(self) -> list[KnownFile]:
        """The files after which earlier releases have named its data sets."""
        return [file for keys in self._data_keys.values() for file in keys.files if file.path in self.inputs]

    @property
    def whole_experiments(self) -> dict[str, Experiment]:
        """The experiments that have all their runs. Only these get their own comparisons, tables and figures."""
        return {name: experiment for name, experiment in self.experiments.items() if not experiment.is_partial}

    def part(self, experiments: Mapping[str, Experiment]) -> "Plan":
        """Return the plan of some of its experiments, or of parts of them, with only what their runs need."""
        runs = {path for each in experiments.values() for path, _ in (*each.members, *each.more)}
        tuned = {self.runs[path].inputs.get("choice") for path in runs}
        choices = {path: choice for path, choice in self.choices.items() if path in tuned}
        searches = {path: search for path, search in self.searches.items() if path in tuned}
        runs.update(path for choice in choices.values() for path in choice.runs)
        read = {path for run in runs for path in self.runs[run].inputs.values() if path in self.inputs}
        read.update(path for search in searches.values() for path in search.inputs)
        inputs = {each for path in read for each in with_needs(self, path)}
        sources = {self.inputs[path].source for path in inputs}
        return Plan(
            self.catalog,
            runs={path: run for path, run in self.runs.items() if path in runs},
            inputs={path: planned for path, planned in self.inputs.items() if path in inputs},
            choices=choices,
            experiments=dict(experiments),
            sources={name: source for name, source in self.sources.items() if name in sources},
            searches=searches,
            notes=list(self.notes),
            _data_keys=self._data_keys,
            stores=self.stores,
            reuse=self.reuse,
        )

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

    def with_data_at(self, run: Run, dataset: str | None) -> Run:
        """Return a run with the inputs that follow from this path of its data set, if that holds the same content."""
        variants = (plan.runs[plan.add_run(run.spec, run.method)] for plan in self._variants_for(run.spec))
        return next((each for each in variants if each.inputs["dataset"] == dataset), run)

    def _add_seeds(self, specs: Sequence[Spec], method: str) -> list[str]:
        if variants := self._variants_for(specs[0]):
            by_variant = [[(plan, path) for path in plan._add_seeds(specs, method)] for plan in variants]
            return [self._adopt(*max(same, key=_progress)) for same in zip(*by_variant, strict=True)]
        runs = list(self._with_inputs(specs, method))
        paths = list(paths_of_seeds(runs))
        for path, run in zip(paths, runs, strict=True):
            require_same(path, self.runs.setdefault(path, run).spec, run.spec)
        return paths

    def _keys_of(self, dataset: Spec) -> DataKeys | None:
        """Return the keys of a data set that has a download, or None for any other."""
        source = self.catalog.get(dataset["kind"])
        if source is None or "files" not in source.entry:
            return None
        if (settings := repr(dataset)) not in self._data_keys:
            planned = Input("dataset", {"dataset": dataset}, {}, source.name)
            keys = data_keys(planned, source, RESULTS, [store.root for store in self.stores])
            self._data_keys[settings] = keys
            if keys.note and keys.note not in self.notes:
                self.notes.append(keys.note)
        return self._data_keys[settings]

    def _variants_for(self, spec: Spec) -> list["Plan"]:
        """Return a plan for each key that a run may be stored under, today's first. Empty if there is only one."""
        if self._variant is not None:
            return []
        specs = [spec, tuned_in(spec)] if choice_of(spec) else [spec]
        count = max(len(keys.paths) if (keys := self._keys_of(each["dataset"])) else 1 for each in specs)
        for variant in range(len(self._variants), count):
            self._variants.append(Plan(self.catalog, _data_keys=self._data_keys, _variant=variant, stores=self.stores))
        return self._variants[:count] if count > 1 else []

    def _adopt(self, other: "Plan", path: str) -> str:
        """Copy a run, input or tuning from another plan, after everything that it needs. Return its path."""
        if run := other.runs.get(path):
            self._adopt_all(other, run.inputs.values())
            require_same(path, self.runs.setdefault(path, run).spec, run.spec)
        elif planned := other.inputs.get(path):
            self._adopt_all(other, planned.needs.values())
            require_same(path, self.inputs.setdefault(path, planned).made_from, planned.made_from)
            if planned.source:
                self.sources[planned.source] = self.catalog[planned.source]
        elif search := other.searches.get(path):
            self._adopt_all(other, sorted(search.inputs))
            self.searches[path] = search
        elif path not in self.choices:
            self._adopt_all(other, other.choices[path].runs)
            self.choices[path] = other.choices[path]
        return path

    def _adopt_all(self, other: "Plan", paths: Iterable[str]) -> None:
        for path in paths:
            self._adopt(other, path)

    def _with_inputs(self, specs: Sequence[Spec], method: str = "") -> Iterator[Run]:
        """Plan everything that runs need, but not the runs themselves. Their specs must differ only in the seed."""
        # Thousands of runs share their inputs, so these are planned once.
        setting = repr([specs[0].get(name) for name in (*MADE_FROM, *ROWS_FROM, "model", HOLDOUT) if name != "seed"])
        choice: dict[str, str] = {}
        for spec in specs:
            if (fields := f"{spec['seed']} {setting}") not in self._inputs_of:
                self._inputs_of[fields] = self._add_inputs(spec)
                self._check_images(spec)
            if spec is specs[0] and choice_of(spec):
                choice = {"choice": self._add_choice(tuned_in(spec))}
            yield Run(spec, self._inputs_of[fields] | choice, method)

    def _add_inputs(self, spec: Spec) -> dict[str, str]:
        if spec.get("devices") or spec.get("round_seconds"):  # inputs call the rows of the availability rounds
            spec = {**spec, "rounds": availability_rows(spec)}
        inputs = {what: self.add_input(what, spec) for what in INPUTS if spec.get(what)}
        if "availability" in spec:  # some rules use the probabilities that it is drawn from
            needs = self.inputs[inputs["availability"]].needs
            inputs |= {what: path for what, path in needs.items() if what == "probability"}
        return inputs

    def _check_images(self, spec: Spec) -> None:
        """Raise ConfigError for too few or too small images, as far as the catalog describes them."""
        source, model, clients = self.sources[spec["dataset"]["kind"]], spec["model"], spec["clients"]
        if images := source.entry.get("images"):
            where = f"studies.{spec['study']}: {source.name}"
            side = min(images["shape"][:2])
            size = spec["dataset"].get("image_size", side)
            if size > side:
                raise ConfigError(f"{where}: dataset.image_size: {size} (expected: at most that of its images, {side})")
            most = size.bit_length() - 1
            if clients > images["train"] and not source.local:
                raise ConfigError(f"{where}: clients: {clients} is more than the {images['train']} training images")
            halves = declared_constant("model", model["kind"], "HALVES_IMAGES", False)
            if halves and len(model.get("channels", [])) > most:
                raise ConfigError(f"{where}: model.channels: {model['channels']} halves images more than {most} times")

    def add_input(self, what: str, spec: Spec) -> str:
        """Plan an input and everything that it is made from, and return the input's path.

        Args:
            what: The kind of input, a key of ``keys.INPUTS``.
            spec: A run's spec, or the part of one that the input depends on.
        """
        if what == "dataset" and HOLDOUT in spec:
            return self._add_holdout(spec)
        needs = {name: self.add_input(family, need) for name, family, need in _needs(what, spec)}
        source = spec[what]["kind"] if what in SOURCED else None
        if source is not None:
            if source not in self.catalog:
                raise ConfigError(f"config/sources.yaml: {unknown('source', source, self.catalog)}")
            self.sources[source] = self.catalog[source]
        planned = Input(what, {what: spec[what], **{key: spec[key] for key in INPUTS[what].fields}}, needs, source)
        mark = probability_mark(spec) if what == "probability" else ""
        if (definition := repr((planned.spec, needs, mark))) in self._input_paths:
            return self._input_paths[definition]
        if what == "dataset" and (keys := self._keys_of(spec[what])):
            planned = keys.planned
            path = keys.paths[min(self._variant or 0, len(keys.paths) - 1)]
        elif source:
            path = source_path(planned, self.sources[source], self.inputs, RESULTS)
        else:
            path = input_path(planned, mark)
        require_same(path, self.inputs.setdefault(path, planned).made_from, planned.made_from)
        self._input_paths[definition] = path
        return path

    def _add_holdout(self, spec: Spec) -> str:
        whole = {"dataset": spec["dataset"]}
        needs = {"dataset": self.add_input("dataset", whole)}
        planned = Input("dataset", {**whole, HOLDOUT: spec[HOLDOUT]}, needs, None)
        path = input_path(planned)
        self.inputs[path] = planned
        return path

    def _add_choice(self, spec: Spec) -> str:
        of_all_seeds = repr({**spec, "seed": None})
        if of_all_seeds in self._choice_of:
            return self._choice_of[of_all_seeds]
        settings = choice_of(spec)
        known = [run for each in validation_specs(spec) for run in self._with_inputs([each])]
        runs = tuple(map(run_path, known))
        path = choice_path(spec, runs)
        if "axes" in settings:
            self.searches[path] = RangeSearch(settings, known)
        else:
            self.choices[path] = Choice(settings, runs)
            for name, run in zip(runs, known, strict=True):
                require_same(name, self.runs.setdefault(name, run).spec, run.spec)
        self._choice_of[of_all_seeds] = path
        return path


def _progress(candidate: tuple[Plan, str]) -> tuple[bool, bool, bool, bool, int]:
    """Rank a plan's run by what exists: the run here, in a store, its checkpoint, its tuned values, and begun trials.

    Training only raises the rank of the run that was chosen, so a job that plans again chooses the same.
    """
    plan, path = candidate
    tuning = plan.runs[path].inputs.get("choice", "")
    trials = plan.choices[tuning].runs if tuning in plan.choices else ()
    if tuning in plan.searches:
        trials = tuple(map(run_path, plan.searches[tuning].first))
    begun = sum(checkpoint_file(RESULTS, trial).exists() or plan.has(trial, RESULTS) for trial in trials)
    is_tuned = bool(tuning) and (RESULTS / tuning).exists()
    has_checkpoint = checkpoint_file(RESULTS, path).exists()  # it is deleted after the run is stored, so ask first
    is_stored = any(path in store.runs for store in plan.stores)
    return plan.has(path, RESULTS), is_stored, has_checkpoint, is_tuned, begun


@accepts_mappings(config=Settings)
def make_plan(
    config: Settings,
    catalog: Mapping[str, Source],
    wanted: sequential.WantedSeeds | None = None,
    left_out: Container[str] = (),
    stores: Sequence[Store] = (),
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
            plan.experiments[f"{study}/{name}"] = Experiment(study, name, experiment.title, analysis, runs, more)
    return with_described_inputs(plan, config)


def with_described_inputs(plan: Plan, config: Settings) -> Plan:
    """Add the data sets and traces that the key ``describe`` names to a plan, and return it."""
    for what, component in expand.inputs_to_describe(config.content):
        plan.add_input(what, {what: component})
    return plan


def _needs(what: str, spec: Spec) -> Iterator[tuple[str, str, Spec]]:
    """Yield the inputs that an input is made from: the name under which it expects each one, its kind and its spec."""
    for family in INPUTS[what].beside:
        # Probabilities depend on the partition only if their base follows the clients' label mixes.
        if what != "probability" or "labels" in spec[what]["base"]:
            yield family, family, spec
    for option, (family, part) in nested_components(spec[what]).items():
        if family in INPUTS:
            yield option, family, {**spec, family: part}


def is_finished(folder: Path) -> bool:
    """Return whether a run's folder holds all its files. They appear together, but a user may have removed some."""
    return (folder / "metrics.parquet").is_file() and (folder / "run.json").is_file()


def is_trained_here(folder: Path) -> bool:
    """Return whether a run is finished, and is not merely the copy of a reused one."""
    return is_finished(folder) and not is_reused(folder)


def finished_runs(paths: Iterable[str], root: Path) -> set[str]:
    """Return the finished runs among these. Listing the cache is faster than looking for thousands that it lacks."""
    stored = {folder.relative_to(root).as_posix() for folder in root.glob("runs/*/*")}
    return {path for path in stored.intersection(paths) if is_finished(root / path)}


def checkpoint_file(root: Path, path: str) -> Path:
    """Return the checkpoint file of the run at ``path`` below the results folder ``root``."""
    return root / CHECKPOINTS / f"{path.removeprefix('runs/')}.pt"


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
            names[planned.what][Path(path).name.removesuffix(INPUTS[planned.what].suffix)] = path
    return names


def with_needs(plan: Plan, path: str) -> list[str]:
    """Return the paths of all inputs that an input is made from, and then its own. A path may occur more than once."""
    return [*(each for need in plan.inputs[path].needs.values() for each in with_needs(plan, need)), path]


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
