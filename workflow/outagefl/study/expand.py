"""Expand an experiment into its runs, the product of factor levels, methods and seeds, and resolve its analysis.

This module merges partial settings into the specs that are hashed, so it works on a study's dictionary.
"""

import json
import math
from collections.abc import Callable, Iterable, Iterator, Mapping
from contextlib import suppress
from copy import deepcopy
from dataclasses import dataclass
from functools import partial
from itertools import chain, product, zip_longest
from pathlib import Path
from typing import Any

from outagefl import components
from outagefl.errors import ConfigError, mistakes_located, require_known, unknown
from outagefl.study import tuning, unpublished
from outagefl.study.config import load, merge, parse_scalars
from outagefl.study.defaults import with_comparison_defaults, with_run_defaults
from outagefl.study.engines import ENGINE, check_engines, engine_of, engines_of, require_engine_for_keys
from outagefl.study.formats.result import NamedResult
from outagefl.study.formats.tune import Tune
from outagefl.study.lookup import get_dotted
from outagefl.study.margins import DEFAULT_MARGIN, MARGIN, PERCENT_MARGIN, is_in_percent, margin_of
from outagefl.study.resolve import (
    COMPONENTS,
    NESTED,
    NORMALISATION,
    TUNING,
    assemble,
    choice_of,
    component,
    dotted_keys,
    require_unused_seeds,
    resolve,
    seeds_of,
    with_value,
)
from outagefl.study.spec import DEFAULTS, Training
from outagefl.study.standard_ranges import with_standard_ranges
from outagefl.study.typed_run import Spec
from outagefl.study.unpublished import Unpublished
from outagefl.study.validation import sizes
from outagefl.study.validation.comparable import check_comparable, check_scored_alike, check_tuned_alike
from outagefl.study.validation.declarations import unmet_needs
from outagefl.study.validation.factor_conflicts import Cell
from outagefl.study.validation.hook_conflicts import hook_conflicts

StudyContent = Mapping[str, Any]  # a completed study as a dictionary, see ``config.complete_study``

SHOWN = {"figures": "figure", "tables": "table"}  # key of an analysis → family of the components it lists
# The tail of `last_rounds: 1`. A tail of 1 is all rounds; this share holds only the last, which always counts.
LAST_ROUND = 1e-9
INDEX_COLUMNS = ("study", "experiment", "method", "seed", "run", "checksum")  # of runs.csv; all others are factors
# Columns that tables have beside the factors. The levels of a factor with such a name would be pooled.
COLUMNS = (*INDEX_COLUMNS, "setting", "value", "reused_from")


@dataclass(frozen=True)
class ExperimentRun:
    """One run of an experiment: the level of each factor, its method and seed, and its spec."""

    factors: dict[str, str]
    method: str
    seed: int
    spec: Spec


def experiment_runs(
    study: str, settings: StudyContent, experiment: str, *, mark_choices: bool = False
) -> Iterator[ExperimentRun]:
    """Yield the runs of one experiment, ordered by factor levels, then by method, then by seed.

    A factor is a field of the setting, the name of a group of presets, or a dotted option of a component, such as
    ``rule.gamma``. An experiment with ``tune`` has one more factor, which tells tuned runs from untuned ones.

    Args:
        study: The study's name.
        settings: The completed study.
        experiment: The experiment's name.
        mark_choices: Whether to only mark the values that methods choose (``Unpublished.mark``). Such runs describe
            the paper, and cannot be trained.

    Raises:
        ConfigError: A name does not exist, a value is invalid, or a method or preset overrides a factor.
    """
    seeds = seeds_of(settings["experiments"][experiment].get("seeds", settings["seeds"]))
    for labels, specs in _cells(study, settings, experiment, len(seeds), mark_choices=mark_choices):
        for (method, spec), seed in product(specs.items(), seeds):
            yield ExperimentRun(dict(labels), method, seed, {**spec, "seed": seed})


def check_experiment_runs(study: str, settings: StudyContent, experiment: str) -> None:
    """Raise what ``experiment_runs`` would raise, in a time that does not grow with the number of seeds."""
    for _ in _cells(study, settings, experiment, 1):
        pass


def _cells(
    study: str, settings: StudyContent, experiment: str, seeds: int, *, mark_choices: bool = False
) -> Iterator[tuple[dict[str, str], dict[str, Spec]]]:
    """Yield the labels of each combination of factor levels, with each method's spec without a seed."""
    declared = settings["experiments"][experiment]
    where = f"studies.{study}.experiments.{experiment}"
    base = merge(settings["setting"], declared.get("setting", {}))
    factors, all_presets = declared.get("factors", {}), settings.get("presets", {})
    engines = engines_of(settings, declared["methods"])
    is_mixed = len(engines) > 1
    shared = with_comparison_defaults(base) if is_mixed else base
    defaults = (key for engine in engines for key in with_run_defaults({}, engine, settings[ENGINE]))
    _check_names(settings, declared, {**shared, **dict.fromkeys(defaults), **all_presets}, where)
    _check_engine_keys(settings, declared, where)
    methods = merge(unpublished.run_keys_of_methods(settings), declared.get("method_settings", {}))
    open_values = {
        name: value
        for name in declared["methods"]
        if (value := Unpublished.of_method(settings["methods"][name])) and get_dotted(methods[name], value.key) is None
    }
    choices = {} if mark_choices else {name: unpublished.changes_of(study, settings, name) for name in open_values}
    fields = [key for key in factors if "." not in key]
    presets = {key: all_presets[key] for key in fields if key in all_presets}
    # Levels of presets that have changed no run so far. One that changes none is a mistake.
    ineffective = {(key, str(level)) for key in presets for level in factors[key] if _must_act(presets[key], level)}
    # A server takes a graph only for some outages, so its engine does not tell whether this factor has an effect.
    is_graph_unused = "topology" in factors
    for levels in product(*factors.values()):
        options = dict(zip(factors, levels, strict=True))
        setting = base | {key: options.pop(key) for key in fields}
        labels = {key: level_label(level) for key, level in zip(factors, levels, strict=True)}
        if is_mixed:
            setting = with_comparison_defaults(setting)
            assembled = {
                method: _unchecked(settings, merge(setting, methods[method]), options, f"{where}, method {method}")[0]
                for method in declared["methods"]
            }
            check_comparable(assembled, where)
        resolved = {
            method: resolve(study, settings, merge(setting, methods[method]), options, f"{where}, method {method}")
            for method in declared["methods"]
        }
        cell = Cell(settings, factors, setting, options, where)
        if not declared.get("skip", False):  # a skipped experiment labels no run, so it need not suit the methods
            for method, (spec, _) in resolved.items():
                cell.check_method(method, methods[method], spec)
            cell.check_presets()
        _require_used(options, resolved.values(), f"{where}.factors", "factor")
        unused = set.intersection(*(unused for _, unused in resolved.values()))
        ineffective -= {(key, str(setting[key])) for key in presets if presets[key][str(setting[key])].keys() - unused}
        # Defaults are written out, so that a run's cache key depends on them.
        specs = {method: {**spec, "training": DEFAULTS | spec["training"]} for method, (spec, _) in resolved.items()}
        is_graph_unused = is_graph_unused and not any("topology" in spec for spec in specs.values())
        if not is_mixed:
            check_scored_alike(specs, where)
        for name, value in open_values.items():
            if not cell.sets(value.key):
                specs[name] = (
                    value.mark(specs[name]) if mark_choices else _with_choice(specs[name], choices[name], where)
                )
        runs = 0
        for tuned, variants in _variants(study, declared, cell, specs):
            runs += len(variants) * seeds + sizes.validation_runs(map(choice_of, variants.values()))
            sizes.check_experiment(declared, runs, where)
            yield labels | tuned, variants
    if is_graph_unused:
        raise ConfigError(f"{where}.factors.topology: would have no effect (expected: a method that uses a graph)")
    for key, level in sorted(ineffective):
        keys = ", ".join(presets[key][level])
        raise ConfigError(f"{where}.factors.{key}: {level!r} changes nothing here: no run has any of {keys}")


def _must_act(presets: Mapping[str, Mapping[str, Any]], level: Any) -> bool:
    """Return whether a level's preset has to change a run. It need not if it is empty, or only asks for the default."""
    return presets.get(str(level)) not in (None, {}, {NORMALISATION: None})


def _unchecked(
    settings: StudyContent, setting: Mapping[str, Any], changes: Mapping[str, Any], where: str
) -> tuple[Spec, set[str]]:
    """Return a run's fields with its engine, and the unused keys. Names are validated, but values are not."""
    with mistakes_located(in_run=True):
        fields, unused = assemble(settings, setting, changes, where)
    return {ENGINE: engine_of(settings, setting), **fields}, unused


def _check_engine_keys(settings: StudyContent, declared: Mapping[str, Any], where: str) -> None:
    """Raise ConfigError for a key of an experiment that would reach none of the runs that it is meant for."""
    places = {section: (declared.get(section, {}), declared["methods"]) for section in ("setting", "factors")}
    for name, fields in declared.get("method_settings", {}).items():
        places[f"method_settings.{name}"] = fields, [name]
        engine = engine_of(settings, settings["methods"][name])
        if fields.get(ENGINE, engine) != engine:
            raise ConfigError(
                f"{where}.method_settings.{name}.engine: {fields[ENGINE]!r} (expected: this key under methods.{name}, "
                "since a method has one engine in all experiments)"
            )
    if len(engines_of(settings)) > 1:  # otherwise every key reaches the runs, whose validation refuses it
        for place, (fields, methods) in places.items():
            require_engine_for_keys(fields, engines_of(settings, methods), f"{where}.{place}")


def _with_choice(spec: Spec, changes: Mapping[str, Any], where: str) -> Spec:
    """Return a spec with the changes that ``unpublished.changes_of`` gives for its method."""
    if TUNING in changes:
        unpublished.require_plain_rule(spec, where)
    return with_value(spec, changes)


def _variants(
    study: str, declared: Mapping[str, Any], cell: Cell, specs: dict[str, Spec]
) -> Iterator[tuple[dict[str, str], dict[str, Spec]]]:
    """Yield the untuned and the tuned specs of one combination of levels, each with its label. Some have only one."""
    if "tune" not in declared:
        yield {}, specs
        return
    tune = Tune.model_validate(declared["tune"])
    if tune.standard:
        tune = with_standard_ranges(tune, specs, cell.factors)
    where = f"{cell.where}.tune"
    require_unused_seeds(tune.seeds, study, cell.study, f"{where}.seeds")
    cell.check_tuned(tuning.searched_keys(tune))
    check_tuned_alike(tuning.searched_keys(tune), engines_of(cell.study, specs), where)
    if tune.keep_untuned:
        yield {tuning.FACTOR: tuning.UNTUNED}, specs
    analysis = _with_tail(cell.study["analysis"]) | _with_tail(declared.get("analysis", {}))
    plain = {name: with_value(spec, {}) for name, spec in specs.items()}  # a run can wait for only one choice
    if "tolerance" not in declared["tune"] and not all(is_in_percent(spec.get("objective")) for spec in specs.values()):
        # The default tolerance is half the default margin, and keeps that ratio in another unit.
        tune = tune.model_copy(update={"tolerance": analysis.get(MARGIN, DEFAULT_MARGIN) / 2})
    yield {tuning.FACTOR: tuning.TUNED}, tuning.tuned_specs(tune, plain, analysis["tail"], where)


def _check_names(settings: StudyContent, declared: Mapping[str, Any], fields: Iterable[str], where: str) -> None:
    """Raise ConfigError for a method or factor that an experiment names but that does not exist, and for equal levels.

    ``fields`` are the keys of the setting and the names of presets, which a factor may vary.
    """
    factors = declared.get("factors", {})
    require_known("method", declared["methods"], settings["methods"], f"{where}.methods")
    require_known("method", declared.get("method_settings", {}), declared["methods"], f"{where}.method_settings")
    require_known("factor", [key for key in factors if "." not in key], fields, f"{where}.factors")
    taken = (*COLUMNS, tuning.FACTOR) if "tune" in declared else COLUMNS
    for key, levels in factors.items():
        if key in taken and len(levels) > 1:
            raise ConfigError(f"{where}.factors.{key}: tables have a column {key!r} already; expected another name")
        labels = [level_label(level) for level in levels]
        if twice := [label for label in labels if labels.count(label) > 1]:
            raise ConfigError(f"{where}.factors.{key}: {twice[0]!r} occurs twice")


def level_label(level: Any) -> str:
    """Return the name that a factor's level has in tables and file names."""
    if isinstance(level, Mapping):
        return " ".join(level_label(part) for part in level.values())
    return str(level)


def shown_methods(result: NamedResult, experiments: Mapping[str, Any]) -> list[str]:
    """Return the method of each cell that a result shows of these declared experiments. No spec is resolved."""
    methods = []
    for declared in (experiments[name] for name in result.experiments if name in experiments):
        factors = declared.get("factors", {})
        for levels in product(*factors.values()):
            labels = dict(zip(factors, map(level_label, levels), strict=True))
            methods += [method for method in declared["methods"] if result.shows(labels, method)]
    return methods


def _require_used(keys: Iterable[str], resolved: Iterable[tuple[Spec, set[str]]], where: str, what: str) -> None:
    """Raise ConfigError for a dotted key that no method's run has, given each method's result of ``resolve``."""
    specs, unused = zip(*resolved, strict=True)
    if mistakes := sorted(set(keys).intersection(*unused)):
        valid = {key for spec in specs for key in dotted_keys(spec)}
        raise ConfigError(f"{where}: {unknown(what, mistakes[0], valid)}")


def check_declarations(study: str, settings: StudyContent) -> None:
    """Raise ConfigError for a mistake in what a study declares, even if no experiment uses it yet."""
    where, named, counts = f"studies.{study}", settings.get("named", {}), settings.get("looks", [])
    if counts != sorted(counts):
        raise ConfigError(f"{where}.looks: {counts} (expected: increasing numbers of seeds)")
    check_engines(settings, where)
    protocols = settings.get("presets", {}).get("protocol", {})
    require_known("protocol", settings.get("protocols", []), protocols, f"{where}.protocols")
    baselines = settings.get("calibration", {}).get("baselines", [])
    require_known("method", baselines, settings["methods"], f"{where}.calibration.baselines")
    for name, declared in settings["experiments"].items():
        place = f"{where}.experiments.{name}.shows_collapse_in"
        require_known("experiment", declared.get("shows_collapse_in", []), settings["experiments"], place)
    for family, names in named.items():
        for name in names:
            component(name, family, named, f"{where}.named.{family}.{name}")
    setting, methods = settings["setting"], unpublished.run_keys_of_methods(settings)
    engines = engines_of(settings)
    spec_of: Callable[..., tuple[Spec, set[str]]] = partial(resolve, study)
    if len(engines) > 1:
        spec_of = _unchecked  # only an experiment completes such a setting, so the values are checked there
        require_engine_for_keys(setting, engines, f"{where}.setting")
        for name, method in methods.items():
            require_engine_for_keys(method, [engine_of(settings, method)], f"{where}.methods.{name}")
    # An experiment may give a rule what it needs and the study's setting lacks. If one uses it, it is checked there.
    methods = {name: each for name, each in methods.items() if not _lacks_needs(settings, each)} or methods
    any_rule = {key: value for key, value in next(iter(methods.values())).items() if key in (ENGINE, "rule")}
    spec_of(settings, setting | any_rule, {}, f"{where}.setting")
    for name, method in methods.items():
        spec, _ = spec_of(settings, merge(setting, method), {}, f"{where}.methods.{name}")
        unpublished.changes_of(study, settings, name)
        if "rounds" in method and "devices" not in spec:
            raise ConfigError(
                f"{where}.methods.{name}.rounds: {method['rounds']} (expected: the setting's rounds; methods may "
                "differ in rounds only in a setting with devices, where they are compared in simulated time)"
            )
    for field, choices in settings.get("presets", {}).items():
        for name, preset in choices.items():
            place = f"{where}.presets.{field}.{name}"
            if len(engines) > 1:
                require_engine_for_keys(preset, engines, place)
            chosen = (with_comparison_defaults(setting) if len(engines) > 1 else setting) | {field: name}
            resolved = [spec_of(settings, merge(chosen, method), {}, place) for method in methods.values()]
            used_elsewhere = {key for key in preset if any(is_declared(key, engine) for engine in engines)}
            _require_used(preset.keys() - used_elsewhere, resolved, place, "key")


def _lacks_needs(settings: StudyContent, method: Mapping[str, Any]) -> bool:
    """Return whether a method's rule needs something that the study's own setting lacks, or rejects its backbone."""
    with suppress(ConfigError):  # reported with its location when the method is checked
        fields, _ = _unchecked(settings, merge(settings["setting"], method), {}, "")
        return any(unmet_needs(fields)) or any(key == "backbone.kind" for key, _ in hook_conflicts(fields))
    return False


def is_declared(key: str, engine: str) -> bool:
    """Return whether a dotted key, such as ``availability.mean_on``, is a field of training or a component's option."""
    field, *path = key.split(".")
    family = f"{engine} rule" if field == "rule" else field
    if field not in COMPONENTS:
        return key.removeprefix("training.") in Training.model_fields
    for option in path:
        kinds = components.signatures(family) if family else {}
        if not any(option in components.options_of(family, kind) for kind in kinds):
            return False
        family = NESTED.get(option, "")
    return True


def inputs_to_describe(config: Mapping[str, Any]) -> Iterator[tuple[str, dict[str, Any]]]:
    """Yield the family and settings of each data set and trace that the key ``describe`` names."""
    named: dict[str, dict[str, Any]] = {"dataset": {}, "trace": {}}
    for study in config["study_settings"].values():
        for family, names in named.items():
            names.update(study.get("named", {}).get(family, {}))
    choice = {family: [*names, *components.signatures(family)] for family, names in named.items()}
    require_known("data set or trace", config.get("describe", []), chain(*choice.values()), "config: describe")
    for name in config.get("describe", []):
        family = next(family for family in choice if name in choice[family])
        yield family, component(name, family, named, f"config: describe: {name}")


def canonical_json(content: Any) -> str:
    """Serialise content so that equal content gives equal text, whatever the order of its keys."""
    return json.dumps(content, sort_keys=True, separators=(",", ":"))


def output_options(analysis: Mapping[str, Any], family: str, kind: str) -> dict[str, Any]:
    """Return the options of a figure or table: the keys of the analysis that are parameters of its function."""
    return {key: analysis[key] for key in components.signatures(family).get(kind, ()) if key in analysis}


def analysis_of(study: str, settings: StudyContent, experiment: str) -> dict[str, Any]:
    """Return an experiment's analysis: the study's, with the experiment's own keys applied.

    In the result ``baseline`` is always a list, and ``last_rounds`` is replaced by the ``tail`` that selects the same
    rounds in ``simulation.scores.final``. ``settings.ExperimentAnalysis`` is its typed form.

    Args:
        study: The study's name.
        settings: The completed study.
        experiment: The experiment's name.

    Raises:
        ConfigError: A baseline or aided method is unknown, ``level`` or ``levels`` is not a numeric factor, or a
            figure or table does not exist or lacks an option.
    """
    declared = settings["experiments"][experiment]
    analysis = _with_tail(settings["analysis"]) | _with_tail(declared.get("analysis", {}))
    analysis[MARGIN] = margin_of(analysis)
    analysis.pop(PERCENT_MARGIN, None)
    if isinstance(analysis["baseline"], str):
        analysis["baseline"] = [analysis["baseline"]]
    where = f"studies.{study}.experiments.{experiment}"
    require_known("baseline", analysis["baseline"], declared["methods"], f"{where}.methods")
    require_known("method", analysis.get("aided", []), settings["methods"], f"{where}.analysis.aided")
    factors = declared.get("factors", {})
    numeric = {"level": [analysis["level"]] if "level" in analysis else [], "levels": analysis.get("levels", [])}
    for key, names in numeric.items():
        require_known("factor", names, factors, f"{where}.analysis.{key}")
        for name in names:
            for level in factors[name]:
                if not _is_number(level):
                    raise ConfigError(f"{where}.analysis.{key}: {name}: {level!r} is not a number")
    for key, family in SHOWN.items():
        if "tune" in declared:
            analysis[key] = list(dict.fromkeys([*analysis.get(key, []), tuning.SHOWN[key]]))
        elif tuning.SHOWN[key] in analysis.get(key, []):
            raise ConfigError(f"{where}.analysis.{key}: {tuning.SHOWN[key]!r} (expected: an experiment with tune)")
        for kind in analysis.get(key, []):
            options = output_options(analysis, family, kind)
            components.check(family, {"kind": kind, **options}, f"{where}.analysis.{key}")
    return analysis


def _with_tail(analysis: Mapping[str, Any]) -> dict[str, Any]:
    """Return a copy of an analysis with ``tail`` in place of ``last_rounds``."""
    keys = dict(analysis)
    if count := keys.pop("last_rounds", None):
        keys["tail"] = count if count > 1 else LAST_ROUND
    return keys


def _is_number(level: Any) -> bool:
    """Return whether a factor's level is a finite number, or a string that spells one."""
    try:
        return math.isfinite(float(str(level)))
    except ValueError:
        return False


def ineffective_overrides(config: Mapping[str, Any], folder: Path) -> Iterator[str]:
    """Yield the dotted keys of overrides that change nothing, such as a setting that every experiment replaces."""
    for study, sections in (
        overrides := parse_scalars({"overrides": config.get("overrides") or {}})["overrides"]
    ).items():
        if study not in config["studies"]:
            continue  # its overrides are for another call
        everything = list(_asked_for(study, config, folder))
        for section, content in sections.items():
            for name in content if isinstance(content, Mapping) else [""]:
                others = deepcopy(overrides)
                del (others[study][section] if name else others[study])[name or section]
                with suppress(ConfigError):  # raised where another override needs this one
                    without = _asked_for(study, {**config, "overrides": others}, folder)
                    if all(one == other for one, other in zip_longest(without, everything)):
                        yield f"{study}.{section}.{name}".rstrip(".")


def _asked_for(study: str, config: Mapping[str, Any], folder: Path) -> Iterator[object]:
    """Yield everything that a study shows and computes, so that a comparison can stop at the first difference."""
    settings = load({**config, "studies": [study]}, folder)["study_settings"][study]
    names = [name for name, declared in settings["experiments"].items() if not declared.get("skip", False)]
    yield [settings.get(key) for key in ("title", "paper", "theory", "looks", "styles", "idea", "caveats", "protocols")]
    yield [(settings["experiments"][name]["title"], analysis_of(study, settings, name)) for name in names]
    for name in names:
        yield list(experiment_runs(study, settings, name))
