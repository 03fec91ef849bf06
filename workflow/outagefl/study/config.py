"""Read and validate the YAML configuration, and apply the scale and the overrides to the studies.

Layers of a study, from the weakest to the strongest:

1. ``config/studies/<study>.yaml``, or the ``study.yaml`` and then the ``scales/<scale>.yaml`` of its folder
2. ``config/scales/<scale>.yaml``, its key ``studies``
3. the scale's key ``without``, for each source that is unreachable
4. ``overrides`` in the main configuration

Mappings are merged key by key. Lists and components (mappings with a ``kind``) are replaced whole. ``methods+: [mine]``
adds to the list ``methods``. ``null`` removes a key. In an ``analysis``, ``tail`` and ``last_rounds`` replace each
other. A list of names under ``results`` keeps only those results.

A source is unreachable if it has no ``local`` path, and either ``offline`` is true or some other source that could be
downloaded does have a local path, as on a machine without internet. So the runs depend on the configuration alone, not
on the state of the network.
"""

import os
from collections.abc import Callable, Iterable, Iterator, Mapping
from difflib import get_close_matches
from pathlib import Path
from typing import Any

from outagefl import components, hooks, packaged
from outagefl.errors import ConfigError, Mistake, MistakeKind, require_known, unknown
from outagefl.study import standard_methods
from outagefl.study.added_methods import with_added_methods
from outagefl.study.catalog_layers import SOURCES, read_catalog
from outagefl.study.defaults import move_styles_out_of_methods, with_defaults
from outagefl.study.folders import StudyLocator, is_study, replace_paths_by_names
from outagefl.study.formats.main import Config, Scale
from outagefl.study.margins import without_stale_margin
from outagefl.study.plain_data import copy_nested
from outagefl.study.validation import limits, sizes
from outagefl.study.validation.checks import check
from outagefl.study.validation.coercion import NO_LIST_OF_ONE, as_list, coerce, coerce_study, takes_text_only
from outagefl.study.yaml_text import parse, scalar
from outagefl.study.yaml_text import read_yaml as read_yaml  # noqa: PLC0414 (other layers import it from here)

MORE = "+"  # the suffix of a key that appends to a list
SCORED_ROUNDS = ("tail", "last_rounds")  # two ways to say which rounds an analysis scores

_completed: dict[str, dict[str, Any]] = {}  # studies by their files' content, since a command reads each several times


def read_claims(path: Path) -> dict[str, dict[str, Any]]:
    """Read a file of published claims; raise ConfigError that names the claim and key of a mistake."""
    claims: dict[str, dict[str, Any]] = coerce(read_yaml(path), "claims")
    check(claims, "claims", str(path))
    return claims


def merge(base: Mapping[str, Any], overlay: Mapping[str, Any], where: str = "config") -> dict[str, Any]:
    """Return ``base`` with ``overlay`` applied by the rules in this module's docstring. Neither is modified.

    Args:
        base: The weaker layer.
        overlay: The stronger layer.
        where: The overlay's place in the configuration. It is used in messages only.

    Raises:
        ConfigError: The overlay appends to something that is not a list in ``base``.
    """
    return _merge(base, overlay, where, ())


def _merge(base: Mapping[str, Any], overlay: Mapping[str, Any], where: str, path: tuple[str, ...]) -> dict[str, Any]:
    """Merge the two mappings that are under the keys ``path``."""
    merged = dict(base)
    if path[-1:] == ("analysis",) and any(overlay.get(key) is not None for key in SCORED_ROUNDS):
        for key in set(SCORED_ROUNDS) - overlay.keys():
            merged.pop(key, None)
    for key, value in overlay.items():
        place, name = f"{where}.{key}", key.removesuffix(MORE)
        if value is None:
            merged.pop(key, None)
        elif name != key:
            merged[name] = _appended(base, overlay, key, place)
        elif isinstance(value, Mapping) and "kind" not in value and isinstance(merged.get(key), Mapping):
            merged[key] = _merge(merged[key], value, place, (*path, key))
        elif addition := next(_appending_keys(value), None):
            raise _no_list_error(f"there is no list that {addition!r} could add to", "name", key, base, place)
        else:
            merged[key] = value
    return merged


def _appended(base: Mapping[str, Any], overlay: Mapping[str, Any], key: str, place: str) -> list[Any]:
    """Return the list that a key such as ``methods+`` appends to, with the new entries at its end."""
    name = key.removesuffix(MORE)
    value = overlay[key] if name in NO_LIST_OF_ONE else as_list(overlay[key])
    if name in overlay:
        raise ConfigError(f"{place}: {name!r} and {key!r} are both given; expected only one of them")
    if not isinstance(value, list):
        raise ConfigError(f"{place}: {value!r} is not a list; expected the entries to append to the list {name!r}")
    if not isinstance(base.get(name), list):
        raise _no_list_error(f"there is no list {name!r} here to add to", "key", name, base, place)
    return [*base[name], *(each for each in value if each not in base[name])]


def _no_list_error(problem: str, what: str, key: str, base: Mapping[str, Any], place: str) -> ConfigError:
    """Return the error for appending to a list that does not exist, with a spelling hint if ``base`` lacks the key."""
    if key in base:
        return ConfigError(f"{place}: {problem}")
    message = f"{place}: {problem}; {unknown(what, key, base)}"
    return ConfigError(Mistake(message, MistakeKind.UNKNOWN_NAME, place, subject=key))


def _appending_keys(overlay: Any) -> Iterator[str]:
    """Yield the keys of an overlay, at any depth, that append to a list."""
    if isinstance(overlay, Mapping):
        for key, value in overlay.items():
            yield from [key] if key.endswith(MORE) else _appending_keys(value)


def differences(before: Any, after: Any, key: str = "") -> Iterator[tuple[str, Any, Any]]:
    """Yield the dotted key and both values of each difference between two configurations or specs.

    Args:
        before: The first of the two. A value that it lacks is reported as None.
        after: The second of the two, likewise.
        key: The dotted key of the two values themselves, which prefixes all others.
    """
    if isinstance(before, Mapping) and isinstance(after, Mapping):
        for name in dict.fromkeys((*before, *after)):
            yield from differences(before.get(name), after.get(name), f"{key}.{name}" if key else str(name))
    elif before != after:
        yield key, before, after


def parse_pairs(pairs: Iterable[str]) -> dict[str, Any]:
    """Parse ``key=value`` pairs with values in YAML, as Snakemake takes them after ``--config``."""
    values = {}
    for pair in pairs:
        key, equals, value = pair.partition("=")
        if not equals:
            raise ConfigError(f"--config: {pair!r} is not of the form key=value")
        values[key] = parse(value, f"--config: {key}")
    return values


def parse_scalars(value: Any, where: str = "config") -> Any:
    """Return a copy in which text that spells a number, a truth value or null is replaced by that value.

    Values from a command line arrive as text. "2.0" stays text where a key accepts only text, as a label or path does.

    Args:
        value: A main configuration, or some of its keys.
        where: The place in the configuration, with which messages begin.

    Raises:
        ConfigError: A key is not text.
    """
    return _parse_scalars(value, where, ())


def _parse_scalars(value: Any, where: str, keys: tuple[str, ...]) -> Any:
    if isinstance(value, Mapping):
        for key in value:
            if not isinstance(key, str):
                raise ConfigError(f"{where}.{key}: the key {key!r} is not a string; expected it in quotes")
        return {
            key: _parse_scalars(inner, f"{where}.{key}", (*keys, key.removesuffix(MORE)))
            for key, inner in value.items()
        }
    if isinstance(value, list):
        return [_parse_scalars(inner, where, keys) for inner in value]
    if not isinstance(value, str):
        return value
    parsed = scalar(value)
    return value if isinstance(parsed, int | float) and takes_text_only(keys) else parsed


def complete_study(study: dict[str, Any], where: str) -> dict[str, Any]:
    """Upgrade a study's old names, validate it and fill in its defaults; raise ConfigError for a mistake."""
    study = hooks.compatibility().upgrade_study(coerce_study(study), where)
    study = with_standard_methods(study, where)
    check(study, "study", where)
    study = with_defaults(move_styles_out_of_methods(study))
    sizes.check_study(study, where)
    return study


def with_standard_methods(study: dict[str, Any], where: str) -> dict[str, Any]:
    """Return a study with the standard methods that it names among its own, which are merged over them."""
    own = study.get("methods", {})
    if standard_methods.KEY not in study or not isinstance(own, Mapping):
        return study
    methods = merge(standard_methods.named_methods(study, where), own, f"{where}: methods")
    others = {key: value for key, value in study.items() if key != standard_methods.KEY}
    return others | {"methods": methods}


def read_study(file: Path) -> dict[str, Any]:
    """Read a study at full size, without any scale or override."""
    content = read_yaml(file)
    if (key := repr((content, components.lookup_state()))) not in _completed:
        _completed[key] = complete_study(content, str(file))
    return copy_nested(_completed[key])


def load(
    config: Mapping[str, Any], folder: Path, complete: Callable[[dict[str, Any], str], dict[str, Any]] = complete_study
) -> dict[str, Any]:
    """Resolve a main configuration.

    Args:
        config: The main configuration. Values from the command line may be text, see ``parse_scalars``.
        folder: The user's configuration folder. Its files take the place of the packaged ones, except that its
            ``sources.yaml`` is merged with the packaged one.
        complete: Validates and completes a study after each layer. It gets the study and the layer's place.

    Returns:
        The configuration with two more keys. ``study_settings`` holds each study with all layers applied, and
        ``without`` lists the unreachable sources whose absence changed the settings.

    Raises:
        ConfigError: A key is unknown or a value cannot be used. Nothing has been run at this point.
    """
    sizes.check_content(config, "config")
    config = dict(sorted(replace_paths_by_names(parse_scalars(config)).items()))  # the order of keys must not matter
    check(config, "config", "config")
    main = Config.model_validate(config)
    locator = StudyLocator.of(config, folder)
    scale_file = locator.scale(main.scale)
    scale_content = coerce(read_yaml(scale_file), "scale")
    check(scale_content, "scale", str(scale_file))
    scale = Scale.model_validate(scale_content)
    catalog = read_catalog(packaged.config_file(folder, SOURCES), main.plugins)
    missing = _unreachable_sources(main, scale.without, catalog, scale_file)
    layers = [
        (f"{scale_file}: studies", scale.studies),
        *((f"{scale_file}: without: {source}", scale.without[source]) for source in missing),
        ("config: overrides", main.overrides or {}),
    ]
    for place, overlays in layers:
        require_known("study", [name for name in overlays if not is_study(name)], locator.studies, place)
    defaults = {"runs_per_job": scale_content["runs_per_job"], "jobs_per_gpu": scale.jobs_per_gpu}
    resolved = {**defaults, **config, "without": missing, "study_settings": {}}
    for name in main.studies:
        study_file = locator.study(name)
        if complete is complete_study:
            study = read_study(study_file)  # remembers it for the claims and the named results
        else:
            study = complete(read_yaml(study_file), str(study_file))
        full = study
        calibration = study.get("calibration")
        if own := locator.own_scale(name, main.scale):
            study = complete(_with_layer(study, read_yaml(own, may_be_empty=True), str(own)), str(own))
        for place, overlays in layers:
            if name in overlays:  # validate after each layer, so that an error names the layer that caused it
                overlay = overlays[name]
                if overlays is scale.studies and packaged.is_packaged(scale_file):
                    is_own_copy = not packaged.is_packaged(study_file)
                    if is_own_copy or _predates(study, overlay):  # in a checkout, a copy replaces the packaged file
                        overlay = _for_own_copy(overlay, study)
                study = complete(_with_layer(study, overlay, f"{place}: {name}"), f"{place}: {name}")
        if study.get("calibration") != calibration:  # tolerances must be fixed before the results are known
            raise ConfigError(
                f"{name}.calibration: a scale or an override changes it to {study.get('calibration')}; "
                f"expected it only in the study's own file, {study_file}"
            )
        if study.get("add_to"):
            study = with_added_methods(study, full, main.scale, f"studies.{name}.add_to")
        _locate_published(study, name, locator)
        resolved["study_settings"][name] = study
    if scale.only and not main.only:
        resolved["only"] = [*scale.only, *_requested_by_overrides(main, resolved["study_settings"])]
    runs = sum(map(sizes.count_runs, resolved["study_settings"].values()))
    limits.RUNS.require(runs, "config: studies", " + ".join(main.studies))
    return resolved


def _with_layer(study: Mapping[str, Any], layer: Mapping[str, Any], where: str) -> dict[str, Any]:
    if isinstance(kept := layer.get("results"), list):
        declared = study.get("results", {})
        require_known("result", kept, declared, f"{where}.results")
        study = {**study, "results": {name: each for name, each in declared.items() if name in kept}}
        layer = {key: value for key, value in layer.items() if key != "results"}
    return without_stale_margin(study, merge(study, layer, where), layer)


def _predates(study: Mapping[str, Any], overlay: Mapping[str, Any]) -> bool:
    """Return whether a scale switches on an experiment that the study lacks, and whose name is no misspelling."""
    experiments = overlay.get("experiments")
    return isinstance(experiments, Mapping) and any(
        isinstance(each, Mapping)
        and each.get("skip") is False
        and "title" not in each
        and not get_close_matches(name, study["experiments"], cutoff=0.75)
        for name, each in experiments.items()
    )


def _for_own_copy(overlay: Mapping[str, Any], study: Mapping[str, Any]) -> dict[str, Any]:
    """Return a packaged scale's changes without those to experiments that the user's copy of the study predates."""
    experiments = overlay.get("experiments", {})
    known = {name: each for name, each in experiments.items() if name in study["experiments"] or "title" in each}
    if isinstance(kept := overlay.get("results"), list):
        overlay = {**overlay, "results": [name for name in kept if name in study.get("results", {})]}
    return {**overlay, "experiments": known}


def _requested_by_overrides(main: Config, studies: Mapping[str, Any]) -> Iterator[str]:
    """Yield the audits and experiments of an appendix that the user's overrides mention, and so ask for."""
    for name, study in studies.items():
        for experiment in (main.overrides or {}).get(name, {}).get("experiments") or {}:
            declared = study["experiments"].get(experiment, {})
            if (declared.get("audit") or declared.get("appendix")) and not declared.get("skip"):
                yield f"{name}/{experiment}"


def _locate_published(study: dict[str, Any], name: str, locator: StudyLocator) -> None:
    """Make the paths of published values in a study's own folder relative to the working directory."""
    for part in (study, *study["experiments"].values()):
        for key in ("published", "curves"):
            if (path := part.get("analysis", {}).get(key)) and (file := locator.own(name, path)):
                part["analysis"] = {**part["analysis"], key: os.path.relpath(file)}


def _unreachable_sources(
    main: Config, substitutes: Iterable[str], catalog: Mapping[str, Any], scale_file: Path
) -> list[str]:
    """Return the unreachable sources among those that have a substitute, see this module's docstring."""
    require_known("source", substitutes, catalog, f"{scale_file}: without")
    has_download = [source for source in main.local if "files" in catalog.get(source, {})]
    reachable = main.local if has_download or main.offline else catalog
    return [source for source in substitutes if source not in reachable]
