"""Turn a study's settings into specs: expand the components, apply presets and changes, and validate every value.

A spec is a plain dictionary with the fields of ``study.spec``. A numeric option of a rule may be a tuned
hyperparameter: ``margin: {kind: best_mean, candidates: [1, 3], seeds: [1000, 1001], tail: 0.1}``. Every candidate is
then run with each of these validation seeds, in the same setting as the tuned run, and the best one is used. The seed
determines partition, graph, outages, initial model and batches, and no experiment of the study may use a validation
seed. So no run that is compared has an influence on the tuning.
"""

from collections.abc import Iterable, Iterator, Mapping
from functools import lru_cache
from typing import Any, get_args

from outagefl import components
from outagefl.errors import ConfigError, Mistake, MistakeKind, bad_value, mistakes_located, require_known
from outagefl.study import slots, trace_defaults
from outagefl.study.defaults import with_round_defaults, with_run_defaults
from outagefl.study.engines import ENGINE, engine_of, own_fields
from outagefl.study.formats.study import COMPONENT
from outagefl.study.lookup import get_dotted, without_option
from outagefl.study.objectives import with_objective
from outagefl.study.plain_data import copy_nested, memo_key
from outagefl.study.spec import DEFAULTS, RUNS
from outagefl.study.validation import limits, sizes
from outagefl.study.validation.checks import check, check_run
from outagefl.study.validation.coercion import coerce, coerce_options

# The fields of a spec that are components. Each family is named like its field, except that each engine has its own
# family of rules.
FLEET = ("cohort", "devices", "clock")
OPTIONAL = (*FLEET, "objective", "backbone")
COMPONENTS = (
    *("dataset", "partition", "topology", "links", "speeds", "channel", "availability", "model", "rule"),
    *OPTIONAL,
)
# Options of components that are components themselves → their family. In some kinds such an option is a number.
NESTED = {
    "of": "availability",
    "trace": "trace",
    "probability": "probability",
    "tied_to": "probability",
    "base": "base",
    "communities": "communities",
    "device_table": "device_table",
}
# Keys of a spec that no engine sees, see ``formats.tune.TuningKeys``.
TUNING = "tuning"
HOLDOUT = "holdout"
KEEP = "keep"  # the field that only says which files a run saves; tuning trials save none
CHOOSE = "choose"  # the key of a method that is no field of its runs, see ``unpublished``
NORMALISATION = "dataset.normalisation"  # null means that it is measured, as if the key were left out
DRAWS = "partition.draws"  # like the seed, it decides which scenario is drawn, and not from which distribution
SETTING = "setting"  # within ``tuning``, see ``shared_setting``
UNSCORED = "unscored_rounds"  # within ``tuning``: the first rounds, in which trials are not evaluated

Named = Mapping[str, Mapping[str, Any]]  # short names of components, by family


def resolve(
    study: str, settings: Mapping[str, Any], setting: Mapping[str, Any], changes: Mapping[str, Any], where: str
) -> tuple[dict[str, Any], set[str]]:
    """Build and validate the spec of a run, without its seed.

    The components are expanded first. Then the presets that the setting selects are applied, such as a protocol, and
    then the changes. ``check_spec`` validates the result.

    Args:
        study: The study's name.
        settings: The completed study.
        setting: The fields of the run, including the method's, and the names of its presets.
        changes: Dotted keys with the values that replace those of the setting and the presets.
        where: The place in the configuration, with which messages begin.

    Returns:
        The spec, and the dotted keys that did not apply to it, such as an option of another rule.
    """
    require_known("engine", [settings["engine"]], RUNS, f"studies.{study}.engine")
    with mistakes_located(in_run=True):
        fields, unused = assemble(settings, setting, changes, where)
        fields.pop(CHOOSE, None)  # a caller may pass a method whole
        spec = {"study": study, "engine": engine_of(settings, setting), **fields}
        check_spec({**spec, "seed": 0}, where)
        if option := chosen_option(spec):
            require_unused_seeds(spec["rule"][option]["seeds"], study, settings, f"{where}: rule.{option}.seeds")
    return spec, unused


def assemble(
    settings: Mapping[str, Any], setting: Mapping[str, Any], changes: Mapping[str, Any], where: str
) -> tuple[dict[str, Any], set[str]]:
    """Return the fields and the unused keys like ``resolve``, but without validating the values."""
    engine = engine_of(settings, setting)
    require_known(ENGINE, [engine], RUNS, f"{where}: engine")
    setting = with_run_defaults(setting, engine, settings[ENGINE])
    setting.pop(ENGINE, None)
    named = settings.get("named", {})
    presets = settings.get("presets", {})
    chosen = {field: str(setting[field]) for field in presets if field in setting}  # a name may look like a number
    for field, name in chosen.items():
        require_known("preset", [name], presets[field], f"{where}: {field}")
    spec = expand_components({key: value for key, value in setting.items() if key not in presets}, engine, named, where)
    for option, default in DEFAULTS.items():
        if f"training.{option}" in changes and isinstance(spec.get("training"), dict):
            spec["training"].setdefault(option, default)
    layers = [*(presets[field][name] for field, name in chosen.items()), changes]
    unused = {key for layer in layers for key, value in layer.items() if not _assign(spec, key, value, engine)}
    touched = {key.partition(".")[0] for layer in layers for key in layer}
    changed = {field: value for field, value in spec.items() if field in touched}
    spec |= expand_components(changed, engine, named, where)
    if _measures_normalisation(spec, layers):
        spec = without_option(spec, NORMALISATION)
    spec, of_others = own_fields(settings, engine, spec)
    unused |= {key for layer in layers for key in layer if of_others & {key, key.partition(".")[0]}}
    if engine == "events":
        spec = with_round_defaults(spec)
    # An optional field that is null gives the same run, with the same cache key, as one that is left out.
    spec = {key: value for key, value in spec.items() if value is not None or not _is_optional(key, engine)}
    if engine == "gossip" and _is_idle_when_offline(spec):  # the default, which a factor has to name
        del spec["offline"]
    return slots.with_slots(with_objective(_with_ordered_keep(spec))), unused


def _measures_normalisation(spec: Mapping[str, Any], layers: Iterable[Mapping[str, Any]]) -> bool:
    """Return whether a run's normalisation is null. A preset's null also counts if a later one names the data set."""
    assigned = [layer[NORMALISATION] for layer in layers if NORMALISATION in layer]
    value = assigned[-1] if assigned else get_dotted(spec, NORMALISATION)
    if value is not None or not isinstance(spec.get("dataset"), Mapping):
        return False
    return "normalisation" in components.common_settings("dataset", spec["dataset"])  # a plug-in may have its own


def _is_optional(field: str, engine: str) -> bool:
    """Return whether a field of an engine's runs may be null."""
    declared = RUNS[engine].model_fields.get(field) if engine in RUNS else None
    # Null links lose nothing. A factor gives that level to all engines of an experiment.
    return field in (*OPTIONAL, "links") or (declared is not None and declared.default is None)


def _is_idle_when_offline(spec: Mapping[str, Any]) -> bool:
    """Return whether a gossip run's ``offline`` amounts to ``idle``. Without outages, every valid mode does."""
    if spec.get("availability") == {"kind": "always"}:
        return spec.get("offline") in get_args(RUNS["gossip"].model_fields["offline"].annotation)
    default: str = RUNS["gossip"].model_fields["offline"].default
    return spec.get("offline") == "idle" and default == "idle"


def _with_ordered_keep(spec: dict[str, Any]) -> dict[str, Any]:
    """Return a spec whose cache key does not depend on how its ``keep`` was written. One name stands for a list."""
    keep = spec.get(KEEP)
    if keep is None or keep == []:
        return without_keep(spec)
    names = [keep] if isinstance(keep, str) else keep
    is_names = isinstance(names, list | tuple) and all(isinstance(name, str) for name in names)
    return spec | {KEEP: sorted(set(names))} if is_names else spec


def without_keep(spec: Mapping[str, Any]) -> dict[str, Any]:
    """Return the spec of the same training that saves only its metrics."""
    return {key: value for key, value in spec.items() if key != KEEP}


def check_spec(spec: Any, where: str) -> None:
    """Raise ConfigError for a value that cannot be used. Each candidate of a tuned hyperparameter is checked."""
    if option := chosen_option(spec):
        choice = spec["rule"][option]
        with mistakes_located("rule", option):
            check(choice, "Choice", f"{where}: rule.{option}")
            sizes.check_seeds(choice["seeds"], f"{where}: rule.{option}.seeds")
            limits.TRIALS.require(len(choice["candidates"]), f"{where}: rule.{option}.candidates")
    if isinstance(spec, dict) and (keys := {key: spec[key] for key in (TUNING, HOLDOUT) if key in spec}):
        check(keys, "TuningKeys", where)
        spec = {key: value for key, value in spec.items() if key != HOLDOUT}
    for candidate in candidate_specs(spec):
        check_run(candidate, where)
    for trial in validation_specs(spec) if shared_setting(spec) else ():
        check_run(trial, f"{where}: {TUNING}.{SETTING}")


# The results of lower seeds were known when the tests of claims and the smaller scales were designed, so these seeds
# are not used for verdicts.
FIRST_SEED = 100


def seeds_of(seeds: int | list[int], count: int = 0) -> list[int]:
    """Return the seeds as a list.

    Args:
        seeds: A list of seeds, or their number: ``3`` means the seeds 100 to 102.
        count: The least number of seeds to return. A shorter list is continued after its largest seed.
    """
    first = list(range(FIRST_SEED, FIRST_SEED + seeds)) if isinstance(seeds, int) else seeds
    return [*first, *range(max(first) + 1, max(first) + 1 + count - len(first))]


def require_unused_seeds(seeds: Iterable[int], study: str, settings: Mapping[str, Any], where: str) -> None:
    """Raise ConfigError if any experiment of a study, even a skipped one, uses one of the validation seeds.

    Args:
        seeds: The validation seeds.
        study: The study's name.
        settings: The completed study.
        where: The place in the configuration, with which messages begin.
    """
    for name, declared in settings["experiments"].items():
        key = f"experiments.{name}.seeds" if "seeds" in declared else "seeds"
        tested = seeds_of(declared.get("seeds", settings["seeds"]), max([0, *settings.get("looks", [])]))
        if shared := sorted(set(seeds).intersection(tested)):
            message = (
                f"{where}: {shared[0]} is among the seeds of the experiment {name} too "
                f"(studies.{study}.{key}); expected seeds that no experiment of the study has"
            )
            raise ConfigError(Mistake(message, MistakeKind.BAD_VALUE, where, ("seeds",), repr(shared[0]), key))


def expand_components(setting: Mapping[str, Any], engine: str, named: Named, where: str) -> dict[str, Any]:
    """Return a copy of a setting or spec in which ``component`` has expanded every component.

    Args:
        setting: The fields of a run.
        engine: The engine, which determines the family of the rule.
        named: The study's short names of components, by family.
        where: The place in the configuration, with which messages begin.
    """
    expanded = _expanded_components(engine, memo_key(named), components.lookup_state())
    full = {}
    for field, value in setting.items():
        if field in COMPONENTS and (value is not None or not _is_optional(field, engine)):
            if (key := (field, repr(value))) not in expanded:
                family = f"{engine} rule" if field == "rule" else field
                with mistakes_located(field):
                    expanded[key] = copy_nested(component(value, family, named, f"{where}: {field}"))
            full[field] = copy_nested(expanded[key])
        else:
            full[field] = copy_nested(value)
    return full


@lru_cache(64)
def _expanded_components(*_context: bytes | str) -> dict[tuple[str, str], dict[str, Any]]:
    """Return the components that have passed their checks, by field and value. A study's settings share a few dozen."""
    return {}


def component(value: Any, family: str, named: Named, where: str) -> dict[str, Any]:
    """Expand a component, and the components nested in it, into a mapping with its kind and options.

    A short name is not looked up again inside the component that it names, so it may equal a kind.

    Args:
        value: A short name, a kind, or a mapping with a kind and options.
        family: The component's family, such as ``topology``.
        named: The study's short names of components, by family.
        where: The place in the configuration, with which messages begin.

    Raises:
        ConfigError: A name, kind or option does not exist, or a required option is missing.
    """
    names = named.get(family, {}) if isinstance(value, str) else {}
    if value in [*names]:
        named = {**named, family: {name: each for name, each in names.items() if name != value}}
        value, names = names[value], {}
    elif isinstance(value, str):
        value = _by_kind(value, family)
    if not isinstance(value, Mapping):
        raise ConfigError(bad_value(where, (), value, COMPONENT))
    value = {**trace_defaults.DEFAULTS.get((family, str(value.get("kind"))), {}), **value}
    components.check(family, value, where, names)
    value = coerce_options(family, value)
    choices = {
        option: dict(sorted(coerce(part, "Choice").items()))  # the order in which the keys were written must not matter
        for option, part in value.items()
        if family.endswith(" rule") and isinstance(part, Mapping)
    }
    if len(choices) > 1:
        message = (
            f"{where}: {' and '.join(choices)} are each to be chosen on validation seeds; expected at most one such "
            "option"
        )
        raise ConfigError(Mistake(message, MistakeKind.BAD_VALUE, where, subject=repr(list(choices))))
    full = {}
    for option, nested in NESTED.items():
        if isinstance(value.get(option), str | Mapping):
            with mistakes_located(option):
                full[option] = component(value[option], nested, named, f"{where}.{option}")
    return components.ordered(family, {**value, **choices, **full})


def _by_kind(name: str, family: str) -> dict[str, str]:
    """Return the component of this kind. As an availability, a kind of trace means following that trace."""
    if (
        family == "availability"
        and name not in components.signatures(family)
        and name in components.signatures("trace")
    ):
        return {"kind": "trace", "trace": name}
    return {"kind": name}


def nested_components(settings: Mapping[str, Any]) -> dict[str, tuple[str, Mapping[str, Any]]]:
    """Return the family and settings of each option of an expanded component that is a component itself."""
    return {
        option: (family, settings[option])
        for option, family in NESTED.items()
        if isinstance(settings.get(option), Mapping)
    }


def walk_components(family: str, settings: Mapping[str, Any]) -> Iterator[tuple[str, Mapping[str, Any]]]:
    """Yield the family and settings of an expanded component and of all components nested in it."""
    yield family, settings
    for part in nested_components(settings).values():
        yield from walk_components(*part)


def _assign(spec: dict[str, Any], key: str, value: Any, engine: str) -> bool:
    """Set a key and return whether it was set. A dotted key is set only if the spec has that option.

    An optional component has all options of its kind, including those that are left at their defaults. A rule
    has the additions of its family.
    """
    *parents, last = key.split(".")
    for part in parents:
        spec = spec.get(part, {}) if isinstance(spec, dict) else {}
    family = ".".join(parents)
    common: Iterable[str] = components.COMMON_OPTIONS.get(family, ())
    if family == "rule":
        common = rule_additions(engine)
    elif family in OPTIONAL and isinstance(spec, dict):
        common = (
            components.options_of(family, spec["kind"]) if spec.get("kind") in [*components.signatures(family)] else ()
        )
    if key == NORMALISATION and value is None:  # there is nothing to remove from a data set without constants
        common = ()
    if parents and (not isinstance(spec, dict) or last not in (*spec, *common)):
        return False
    spec[last] = copy_nested(value)
    return True


def rule_additions(engine: str) -> list[str]:
    """Return the options that a dotted key sets in every rule of an engine, such as ``ipw``.

    A name that a plug-in has as its own option is left out, so that varying it does not change the other rules.
    """
    family = f"{engine} rule"
    return [
        option
        for option in components.COMMON_OPTIONS.get(family, ())
        if not any(option in own for own in components.signatures(family).values())
    ]


def chosen_option(spec: Any) -> str | None:
    """Return the option of the spec's rule that is tuned with ``best_mean``, or None."""
    match spec:
        case {"rule": {**options}}:
            return next((str(option) for option, value in options.items() if isinstance(value, Mapping)), None)
    return None


def dotted_keys(spec: Mapping[str, Any], prefix: str = "") -> Iterator[str]:
    """Yield all keys of a spec, at any depth, in dotted form and with a prefix."""
    for key, value in spec.items():
        yield prefix + key
        if isinstance(value, Mapping):
            yield from dotted_keys(value, f"{prefix}{key}.")


def choice_of(spec: Any) -> dict[str, Any]:
    """Return how a run is tuned: its ``tuning``, or the ``best_mean`` of its rule. Empty if it is not tuned."""
    if option := chosen_option(spec):
        return dict(spec["rule"][option])
    return dict(spec.get(TUNING) or {}) if isinstance(spec, Mapping) else {}


def shared_setting(spec: Any) -> dict[str, Any]:
    """Return the setting in which a run's unpublished value is chosen, as a spec without a seed. Empty if none."""
    return dict(choice_of(spec).get(SETTING) or {})


def tuned_in(spec: dict[str, Any]) -> dict[str, Any]:
    """Return the tuned spec whose setting a run's trials have: the run's own, unless it shares an unpublished value."""
    setting = shared_setting(spec)
    return {**setting, TUNING: spec[TUNING]} if setting else spec


def with_value(spec: Mapping[str, Any], value: float | Mapping[str, Any]) -> dict[str, Any]:
    """Return a copy of a tuned spec with fixed values, as an engine takes it.

    Args:
        spec: The spec of a tuned run.
        value: The number for the rule's ``best_mean`` option, or the dotted keys and values of a trial.
    """
    plain = {key: copy_nested(each) for key, each in spec.items() if key not in (TUNING, HOLDOUT)}
    changes = value if isinstance(value, Mapping) else {f"rule.{chosen_option(spec)}": value}
    for key, each in changes.items():
        field, _, option = key.partition(".")
        if option and isinstance(plain.get(field), dict):
            plain[field][option] = copy_nested(each)
        else:
            plain[key] = copy_nested(each)
    return plain


def candidate_specs(spec: dict[str, Any]) -> list[dict[str, Any]]:
    """Return one spec for each candidate or trial of a tuned run, or the spec itself if it is not tuned."""
    choice = choice_of(spec)
    return [with_value(spec, value) for value in choice.get("trials") or choice["candidates"]] if choice else [spec]


def validation_specs(spec: dict[str, Any]) -> list[dict[str, Any]]:
    """Return the specs of the validation runs of a tuned run, ordered by candidate and then by seed."""
    choice = choice_of(spec)
    data = {HOLDOUT: choice[HOLDOUT]} if HOLDOUT in choice else {}
    candidates = candidate_specs(without_keep(tuned_in(spec)))
    if UNSCORED in choice:
        candidates = [with_value(each, {"evaluation.after": choice[UNSCORED]}) for each in candidates]
    return [{**candidate, **data, "seed": seed} for candidate in candidates for seed in choice["seeds"]]
