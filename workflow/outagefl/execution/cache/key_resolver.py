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
)
from outagefl.execution.cache.legacy_keys import probability_mark, source_path
from outagefl.execution.cache.tuning import GridSearch, RangeSearch
from outagefl.execution.store.older_keys import RunPaths, furthest_along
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
TODAY = 0  # the position of today's key among the keys of a data set


@dataclass
class KeyResolver:
    """Computes cache paths, and remembers what each path stands for. A ``Plan`` takes the entries that it needs.

    A published data set may have several keys (``DataKeys.paths``), and then so has everything that is made from it.
    The parameter ``data_key`` of the private methods is a position in that list.

    Attributes:
        catalog: All sources of data.
        stores: The further places in which runs are looked for under older keys.
        inputs: Every input whose path has been computed.
        choices: Likewise every tuning on a grid.
        searches: Likewise every search over ranges.
        trials: For each of these tunings, the path and the run of each trial that is known in advance.
        data_keys: The keys of each published data set, by the ``repr`` of its settings.
        notes: What the user should know about a data set, by each of its paths.
    """

    catalog: Mapping[str, Source]
    stores: Sequence[RunStore] = ()
    inputs: dict[str, Input] = field(default_factory=dict)
    choices: dict[str, GridSearch] = field(default_factory=dict)
    searches: dict[str, RangeSearch] = field(default_factory=dict)
    trials: dict[str, list[tuple[str, PlannedRun]]] = field(default_factory=dict)
    data_keys: dict[str, DataKeys] = field(default_factory=dict)
    notes: dict[str, str] = field(default_factory=dict)
    # Thousands of runs share their inputs and their tuning, so each answer is remembered with its ``data_key``.
    _input_paths: dict[tuple[str, int], str] = field(default_factory=dict)
    _inputs_of_runs: dict[tuple[str, int], dict[str, str]] = field(default_factory=dict)
    _tuning_paths: dict[tuple[str, int], str] = field(default_factory=dict)

    def runs(self, specs: Sequence[Spec], method: str) -> list[tuple[str, PlannedRun]]:
        """Return the path and the run of each spec. The specs must differ only in the seed.

        If a run has several keys, the store decides which of them is used.
        """
        by_key = [self._runs(specs, method, data_key) for data_key in range(self._count_keys(specs[0]))]
        if len(by_key) == 1:
            return by_key[TODAY]
        by_seed = zip(*by_key, strict=True)
        return [self._furthest_along(dict(candidates)) for candidates in by_seed]

    def under_all_keys(self, run: PlannedRun) -> list[PlannedRun]:
        """Return a run with the inputs of each of its keys, today's first. Empty if it has only one key."""
        count = self._count_keys(run.spec)
        if count == 1:
            return []
        return [self._with_inputs([run.spec], run.method, data_key)[0] for data_key in range(count)]

    def input(self, what: str, spec: Spec) -> str:
        """Return the path that an input has today. The arguments are those of ``Plan.add_input``."""
        return self._input(what, spec, TODAY)

    def _count_keys(self, spec: Spec) -> int:
        """Return the number of keys that a run may be stored under. Its trials may use another data set."""
        datasets = [spec["dataset"]]
        if choice_of(spec):
            datasets.append(tuned_in(spec)["dataset"])
        published = filter(None, map(self._keys_of, datasets))
        return max((len(keys.paths) for keys in published), default=1)

    def _keys_of(self, dataset: Spec) -> DataKeys | None:
        """Return the keys of a data set that has a download, or None for any other."""
        source = self.catalog.get(dataset["kind"])
        if source is None or "files" not in source.entry:
            return None
        settings = repr(dataset)
        if settings not in self.data_keys:
            planned = Input("dataset", {"dataset": dataset}, {}, source.name)
            keys = data_keys(planned, source, RESULTS, [store.root for store in self.stores])
            self.data_keys[settings] = keys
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

    def _runs(self, specs: Sequence[Spec], method: str, data_key: int) -> list[tuple[str, PlannedRun]]:
        runs = self._with_inputs(specs, method, data_key)
        return list(zip(paths_of_seeds(runs), runs, strict=True))

    def _with_inputs(self, specs: Sequence[Spec], method: str, data_key: int) -> list[PlannedRun]:
        """Return the run of each spec, with the paths of all that it reads. The specs must differ only in the seed."""
        setting = repr([specs[0].get(name) for name in SHARED_FIELDS])
        inputs = [self._inputs_of_run(spec, setting, data_key) for spec in specs]
        tuning = {"choice": self._tuning(tuned_in(specs[0]), data_key)} if choice_of(specs[0]) else {}
        return [PlannedRun(spec, own | tuning, method) for spec, own in zip(specs, inputs, strict=True)]

    def _inputs_of_run(self, spec: Spec, setting: str, data_key: int) -> dict[str, str]:
        """Return the paths of a run's inputs by kind. ``setting`` identifies the values of its ``SHARED_FIELDS``."""
        question = (f"{spec['seed']} {setting}", data_key)
        if question in self._inputs_of_runs:
            return self._inputs_of_runs[question]
        if spec.get("devices") or spec.get("round_seconds"):  # inputs call the rows of the availability rounds
            spec = {**spec, "rounds": availability_rows(spec)}
        inputs = {what: self._input(what, spec, data_key) for what in INPUTS if spec.get(what)}
        if "availability" in spec:
            needs = self.inputs[inputs["availability"]].needs
            if "probability" in needs:  # some rules use the probabilities that the availability is drawn from
                inputs["probability"] = needs["probability"]
        _check_images(spec, self.catalog[spec["dataset"]["kind"]])
        self._inputs_of_runs[question] = inputs
        return inputs

    def _input(self, what: str, spec: Spec, data_key: int) -> str:
        if what == "dataset" and HOLDOUT in spec:
            return self._holdout(spec, data_key)
        needs = {name: self._input(family, need, data_key) for name, family, need in _needs(what, spec)}
        source = spec[what]["kind"] if what in SOURCED else None
        if source is not None and source not in self.catalog:
            raise ConfigError(f"config/sources.yaml: {unknown('source', source, self.catalog)}")
        own_spec = {key: spec[key] for key in (what, *INPUTS[what].fields)}
        mark = probability_mark(spec) if what == "probability" else ""
        question = (repr((own_spec, needs, mark, bool(spec.get("links")))), data_key)
        if question in self._input_paths:
            return self._input_paths[question]

        planned = Input(what, own_spec, needs, source)
        keys = self._keys_of(spec[what]) if what == "dataset" else None
        if keys:
            planned = keys.planned
            path = keys.paths[min(data_key, len(keys.paths) - 1)]  # of a run's two data sets, one may have fewer keys
        elif source:
            path = source_path(planned, self.catalog[source], self.inputs, RESULTS)
        else:
            path = input_path(planned, mark or scenario_mark(planned, spec, RESULTS))
        first = self.inputs.setdefault(path, planned)
        require_same(path, first.made_from, planned.made_from)
        self._input_paths[question] = path
        return path

    def _holdout(self, spec: Spec, data_key: int) -> str:
        """Return the path of the data set of tuning trials, which is split off the whole one."""
        whole = {"dataset": spec["dataset"]}
        needs = {"dataset": self._input("dataset", whole, data_key)}
        planned = Input("dataset", {**whole, HOLDOUT: spec[HOLDOUT]}, needs, None)
        path = input_path(planned)
        self.inputs[path] = planned
        return path

    def _tuning(self, spec: Spec, data_key: int) -> str:
        """Return the path of a run's tuned values, which all its seeds share."""
        question = (repr({**spec, "seed": None}), data_key)
        if question in self._tuning_paths:
            return self._tuning_paths[question]
        settings = choice_of(spec)
        trials = [self._with_inputs([each], "", data_key)[0] for each in validation_specs(spec)]
        trial_paths = tuple(map(run_path, trials))
        path = choice_path(spec, trial_paths)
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
