"""Work out the cache path of a run, and of every input and tuning result that it needs."""

from collections.abc import Iterator, Mapping, Sequence
from dataclasses import dataclass, field

from outagefl import components
from outagefl.data.catalog import Source
from outagefl.errors import ConfigError, unknown
from outagefl.execution.cache.collisions import require_same
from outagefl.execution.cache.content_keys import DataKeys, data_keys
from outagefl.execution.cache.corrected_scenarios import scenario_mark
from outagefl.execution.cache.keys import (
    INPUTS,
    SOURCED,
    Input,
    PlannedRun,
    choice_path,
    input_path,
    paths_of_seeds,
    run_path,
    run_stem,
)
from outagefl.execution.cache.legacy_keys import probability_mark, source_path
from outagefl.execution.cache.named_files import Spelling, path_options
from outagefl.execution.cache.tuning import GridSearch, RangeSearch
from outagefl.execution.provenance.local_paths import texts_in
from outagefl.execution.store.older_keys import RunPaths, furthest_along, specs_with_hashed_paths
from outagefl.execution.store.run_store import RunStore
from outagefl.files import RESULTS
from outagefl.study.resolve import HOLDOUT, choice_of, nested_components, tuned_in, validation_specs
from outagefl.study.slots import availability_rows
from outagefl.study.typed_run import Spec
from outagefl.study.validation.declarations import declared_constant

# The fields of a spec that its inputs depend on.
MADE_FROM = dict.fromkeys([*INPUTS, *(name for kind in INPUTS.values() for name in kind.fields), "slots"])
ROWS_FROM = ("horizon", "round_seconds")  # the fields that give an asynchronous run's rows of availability
# Runs with the same seed and the same values in these fields have the same inputs, and pass the same checks.
SHARED_FIELDS = tuple(name for name in (*MADE_FROM, *ROWS_FROM, "model", HOLDOUT) if name != "seed")


@dataclass(frozen=True)
class KeyVersion:
    """One of the keys that a run may be stored under.

    Attributes:
        data: A position among the keys of a published data set (``DataKeys.paths``).
        paths: The entries of a ``Spelling``, or None if files count by their content alone.
    """

    data: int = 0
    paths: tuple[tuple[str, str], ...] | None = None

    @property
    def spelling(self) -> Spelling | None:
        """The ``paths`` as a mapping."""
        return None if self.paths is None else dict(self.paths)

    def spelling_in(self, spec: Spec) -> Spelling | None:
        """Return the ``spelling`` for a part of a spec, which is None if that part has no paths."""
        return self.spelling if self.paths is not None and path_options(spec) else None


TODAY = KeyVersion()


@dataclass
class KeyResolver:
    """Computes cache paths, and remembers what each path stands for. A ``Plan`` takes the entries that it needs.

    Earlier releases gave other keys to published data sets and to the files that options name, and so to everything
    that is made from them. The parameter ``version`` of the private methods says which key is meant.

    Attributes:
        catalog: All sources of data.
        stores: The further places in which runs are looked for under older keys.
        inputs: Every input whose path has been computed.
        choices: Likewise every tuning on a grid.
        searches: Likewise every search over ranges.
        trials: For each of these tunings, the path and the run of each trial that is known in advance.
        data_keys: The keys of each published data set, by the ``repr`` of its settings.
        notes: What the user should know about a data set, by each of its paths.
        contents: What identifies the content behind a data set or trace, by its path.
    """

    catalog: Mapping[str, Source]
    stores: Sequence[RunStore] = ()
    inputs: dict[str, Input] = field(default_factory=dict)
    choices: dict[str, GridSearch] = field(default_factory=dict)
    searches: dict[str, RangeSearch] = field(default_factory=dict)
    trials: dict[str, list[tuple[str, PlannedRun]]] = field(default_factory=dict)
    data_keys: dict[str, DataKeys] = field(default_factory=dict)
    notes: dict[str, str] = field(default_factory=dict)
    contents: dict[str, str] = field(default_factory=dict)
    _older_specs: dict[str, list[Spec]] = field(default_factory=dict)
    # Thousands of runs share their inputs and their tuning, so each answer is remembered with its ``version``.
    _input_paths: dict[tuple[str, KeyVersion], str] = field(default_factory=dict)
    _inputs_of_runs: dict[tuple[str, KeyVersion], dict[str, str]] = field(default_factory=dict)
    _tuning_paths: dict[tuple[str, KeyVersion], str] = field(default_factory=dict)

    def runs(self, specs: Sequence[Spec], method: str) -> list[tuple[str, PlannedRun]]:
        """Return the path and the run of each spec. The specs must differ only in the seed.

        If a run has several keys, the store decides which of them is used.
        """
        by_key = [self._runs(specs, method, version) for version in self._versions(specs[0])]
        if len(by_key) == 1:
            return by_key[0]
        by_seed = zip(*by_key, strict=True)
        return [self._furthest_along(dict(candidates)) for candidates in by_seed]

    def under_all_keys(self, run: PlannedRun) -> list[PlannedRun]:
        """Return a run with the inputs of each of its keys, today's first. Empty if it has only one key."""
        versions = self._versions(run.spec)
        if len(versions) == 1:
            return []
        return [self._with_inputs([run.spec], run.method, version)[0] for version in versions]

    def input(self, what: str, spec: Spec) -> str:
        """Return the path that an input has today. The arguments are those of ``Plan.add_input``."""
        return self._input(what, spec, TODAY)

    def _versions(self, spec: Spec) -> list[KeyVersion]:
        """Return the keys that a run may be stored under, today's first. Its trials may use another data set."""
        datasets = [spec["dataset"]]
        if choice_of(spec):
            datasets.append(tuned_in(spec)["dataset"])
        versions = []
        for spelled in self._spellings(spec):
            of_datasets = [self._keys_of(dataset, spelled) for dataset in datasets]
            count = max(len(keys.paths) if keys else 1 for keys in of_datasets)
            versions += [KeyVersion(data, spelled.paths) for data in range(count)]
        return versions

    def _spellings(self, spec: Spec) -> list[KeyVersion]:
        """Return today's key, and one for each way in which an earlier release may have written a run's paths."""
        paths = path_options(spec)
        if not paths:
            return [TODAY]
        stem = run_stem(spec)
        if stem not in self._older_specs:
            roots = [RESULTS, *(store.root for store in self.stores)]
            self._older_specs[stem] = specs_with_hashed_paths(stem, roots)
        versions = [TODAY, KeyVersion(paths=())]
        for stored in self._older_specs[stem]:
            texts = dict(texts_in(stored))
            changed = [(path, texts[key]) for key, path in paths.items() if texts.get(key, path) != path]
            versions.append(KeyVersion(paths=tuple(changed)))
        return list(dict.fromkeys(versions))

    def _keys_of(self, dataset: Spec, version: KeyVersion) -> DataKeys | None:
        """Return the keys of a data set that has a download, or None for any other."""
        source = self.catalog.get(dataset["kind"])
        if source is None or "files" not in source.entry:
            return None
        spelling = version.spelling_in({"dataset": dataset})
        settings = repr((dataset, spelling))
        if settings not in self.data_keys:
            planned = Input("dataset", {"dataset": dataset}, {}, source.name, spelling)
            keys = data_keys(planned, source, RESULTS, [store.root for store in self.stores])
            self.data_keys[settings] = keys
            self.contents |= dict.fromkeys(keys.paths, keys.content)
            if keys.note:
                self.notes |= dict.fromkeys(keys.paths, keys.note)
        return self.data_keys[settings]

    def _furthest_along(self, candidates: Mapping[str, PlannedRun]) -> tuple[str, PlannedRun]:
        """Let the store choose among the versions of one run, which are given by their paths."""
        places = []
        for path, run in candidates.items():
            tuning = run.inputs.get("choice", "")
            trials = [trial for trial, _ in self.trials.get(tuning, ())]
            places.append(RunPaths(path, tuning, trials))
        chosen = furthest_along(places, RESULTS, self.stores).run
        return chosen, candidates[chosen]

    def _runs(self, specs: Sequence[Spec], method: str, version: KeyVersion) -> list[tuple[str, PlannedRun]]:
        runs = self._with_inputs(specs, method, version)
        return list(zip(paths_of_seeds(runs), runs, strict=True))

    def _with_inputs(self, specs: Sequence[Spec], method: str, version: KeyVersion) -> list[PlannedRun]:
        """Return the run of each spec, with the paths of all that it reads. The specs must differ only in the seed."""
        setting = repr([specs[0].get(name) for name in SHARED_FIELDS])
        inputs = [self._inputs_of_run(spec, setting, version) for spec in specs]
        tuning = {"choice": self._tuning(tuned_in(specs[0]), version)} if choice_of(specs[0]) else {}
        spelling = version.spelling
        return [PlannedRun(spec, own | tuning, method, spelling) for spec, own in zip(specs, inputs, strict=True)]

    def _inputs_of_run(self, spec: Spec, setting: str, version: KeyVersion) -> dict[str, str]:
        """Return the paths of a run's inputs by kind. ``setting`` identifies the values of its ``SHARED_FIELDS``."""
        question = (f"{spec['seed']} {setting}", version)
        if question in self._inputs_of_runs:
            return self._inputs_of_runs[question]
        if spec.get("devices") or spec.get("round_seconds"):  # inputs call the rows of the availability rounds
            spec = {**spec, "rounds": availability_rows(spec)}
        inputs = {what: self._input(what, spec, version) for what in INPUTS if spec.get(what)}
        if "availability" in spec:
            needs = self.inputs[inputs["availability"]].needs
            if "probability" in needs:  # some rules use the probabilities that the availability is drawn from
                inputs["probability"] = needs["probability"]
        _check_images(spec, self.catalog[spec["dataset"]["kind"]])
        self._inputs_of_runs[question] = inputs
        return inputs

    def _input(self, what: str, spec: Spec, version: KeyVersion) -> str:
        if what == "dataset" and HOLDOUT in spec:
            return self._holdout(spec, version)
        needs = {name: self._input(family, need, version) for name, family, need in _needs(what, spec)}
        source = spec[what]["kind"] if what in SOURCED else None
        if source is not None and source not in self.catalog:
            raise ConfigError(f"config/sources.yaml: {unknown('source', source, self.catalog)}")
        own_spec = {key: spec[key] for key in (what, *INPUTS[what].fields)}
        mark = probability_mark(spec) if what == "probability" else ""
        question = (repr((own_spec, needs, mark, bool(spec.get("links")))), version)
        if question in self._input_paths:
            return self._input_paths[question]

        planned = Input(what, own_spec, needs, source, version.spelling_in(own_spec))
        keys = self._keys_of(spec[what], version) if what == "dataset" else None
        if keys:
            planned = keys.planned
            path = keys.paths[min(version.data, len(keys.paths) - 1)]  # of a run's two data sets, one may have fewer
        elif source:
            files = self.catalog[source]
            path = source_path(planned, files, self.inputs, RESULTS)
            self.contents[path] = files.official_identity if files.is_official_copy else files.identity
        else:
            path = input_path(planned, mark or scenario_mark(planned, spec, RESULTS))
        first = self.inputs.setdefault(path, planned)
        require_same(path, first.made_from, planned.made_from)
        self._input_paths[question] = path
        return path

    def _holdout(self, spec: Spec, version: KeyVersion) -> str:
        """Return the path of the data set of tuning trials, which is split off the whole one."""
        whole = {"dataset": spec["dataset"]}
        needs = {"dataset": self._input("dataset", whole, version)}
        planned = Input("dataset", {**whole, HOLDOUT: spec[HOLDOUT]}, needs, None, version.spelling_in(whole))
        path = input_path(planned)
        self.inputs[path] = planned
        return path

    def _tuning(self, spec: Spec, version: KeyVersion) -> str:
        """Return the path of a run's tuned values, which all its seeds share."""
        question = (repr({**spec, "seed": None}), version)
        if question in self._tuning_paths:
            return self._tuning_paths[question]
        settings = choice_of(spec)
        trials = [self._with_inputs([each], "", version)[0] for each in validation_specs(spec)]
        trial_paths = tuple(map(run_path, trials))
        path = choice_path(spec, trial_paths, version.spelling)
        if "axes" in settings:
            self.searches[path] = RangeSearch(settings, trials)
        else:
            self.choices[path] = GridSearch(settings, trial_paths)
        self.trials[path] = list(zip(trial_paths, trials, strict=True))
        self._tuning_paths[question] = path
        return path


def _needs(what: str, spec: Spec) -> Iterator[tuple[str, str, Spec]]:
    """Yield the inputs that an input is made from: the name under which it expects each one, its kind and its spec."""
    for family in INPUTS[what].beside:
        # Probabilities depend on the partition only if their base follows the clients' label mixes.
        if what != "probability" or "labels" in spec[what]["base"]:
            yield family, family, spec
    for option, (family, part) in nested_components(spec[what]).items():
        if family in INPUTS:
            yield option, family, {**spec, family: part}


def _check_images(spec: Spec, source: Source) -> None:
    """Raise ConfigError if a run's data set does not suit its settings, as far as the catalog describes the images."""
    images = source.entry.get("images")
    if not images:
        return
    model, clients = spec["model"], spec["clients"]
    where = f"studies.{spec['study']}: {source.name}"
    side = min(images["shape"][:2])
    size = spec["dataset"].get("image_size", side)
    if size > side:
        raise ConfigError(f"{where}: dataset.image_size: {size} (expected: at most that of its images, {side})")
    constants = components.common_settings("dataset", spec["dataset"]).get("normalisation")
    channels = images["shape"][2]
    if constants and len(constants["mean"]) != channels:
        found = f"dataset.normalisation.mean: {constants['mean']}"
        raise ConfigError(f"{where}: {found} (expected: one number for each channel, {channels} in all)")
    if clients > images["train"] and not source.local:
        raise ConfigError(f"{where}: clients: {clients} is more than the {images['train']} training images")
    most_halvings = size.bit_length() - 1
    halves_images = declared_constant("model", model["kind"], "HALVES_IMAGES", False)
    if halves_images and len(model.get("channels", [])) > most_halvings:
        raise ConfigError(f"{where}: model.channels: {model['channels']} halves images more than {most_halvings} times")
