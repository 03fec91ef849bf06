"""Explain an unknown key of a study or run that is valid for another engine or in another place."""

from collections.abc import Iterator, Mapping
from functools import cache
from typing import Any

from outagefl.errors import KeyPath
from outagefl.study.engines import EVALUATION, engines_of, engines_with, evaluation_model
from outagefl.study.formats.annotations import is_component
from outagefl.study.formats.study import NO_SETTING
from outagefl.study.formats.value_types import ValueType, value_type
from outagefl.study.spec import RUNS

ANY_NAME = "<name>"  # in a place, the name of any method, experiment and so on
_ENGINES = {model.__name__: engine for engine, model in RUNS.items()}

# What other tools call the parts of a fleet, and the keys here. The nearest spelling, ``clients``, would mislead.
_KNOWN_ELSEWHERE = {
    **dict.fromkeys(("clients_per_round", "cohort_size", "fraction_fit"), "in a server study, use cohort.size"),
    **dict.fromkeys(("deadline", "quorum", "over_selection", "buffer"), "it belongs under a server's clock"),
    **dict.fromkeys(("ipw", "catch_up"), "it belongs under rule, in a gossip study"),
}


def explain_key(content: Any, name: str, path: KeyPath, declared: Mapping[str, ValueType]) -> tuple[list[str], str]:
    """Return the keys that are valid in place of an unknown key, and where it belongs if it exists elsewhere.

    Args:
        content: The content that was validated.
        name: Its kind of file or class of run, as for ``find_mistakes``.
        path: The keys that lead to the unknown key, and that key.
        declared: The keys of its mapping's model. A study's setting declares those of all engines.

    Returns:
        The valid keys, and a clause for the message, which is empty if the key exists nowhere.
    """
    key, valid = str(path[-1]), list(declared)
    if name in _ENGINES:
        if len(path) == 1:  # a setting cannot supply these fields, and the run has them already
            valid = [each for each in valid if each not in NO_SETTING or each not in content]
        return valid, _other_engines([_ENGINES[name]], path) or _other_place(name, key, [_ENGINES[name]])
    if name != "study":
        return valid, ""
    engines = engines_of(content)
    if path[-2:-1] == ("setting",):
        valid = [each for each in valid if not _other_engines(engines, (each,))]
    return valid, _other_engines(engines, (key,)) or _other_place(name, key, engines)


def _other_engines(engines: list[str], path: KeyPath) -> str:
    """Name the engines that have this key, unless one of the given engines is among them."""
    owners = engines_with(".".join(map(str, path)))
    if not owners or not engines or set(owners).intersection(engines):
        return ""
    used = f"engine is {engines[0]}" if len(engines) == 1 else f"engines are {' and '.join(engines)}"
    return f"it is a key of the engine {' or '.join(owners)}, and this study's {used}"


def _other_place(name: str, key: str, engines: list[str]) -> str:
    """Name the outermost places that have this key."""
    paths = _all_keys(name)
    if name == "study":  # only the engines' models declare the keys of ``evaluation``
        options = {option for engine in engines for option in evaluation_model(engine).model_fields}
        paths = [*paths, *(("setting", EVALUATION, option) for option in options)]
    places = [place for *place, last in paths if last == key]
    if not places:
        return _KNOWN_ELSEWHERE.get(key, "")
    depth = min(map(len, places))
    if not depth:
        return f"it belongs at the top level of the {'study' if name == 'study' else 'setting'}"
    return f"it belongs under {' or '.join('.'.join(place) for place in places if len(place) == depth)}"


@cache
def _all_keys(name: str) -> list[tuple[str, ...]]:
    return list(_keys_below(value_type(name), ()))


def _keys_below(declared: ValueType, place: tuple[str, ...]) -> Iterator[tuple[str, ...]]:
    """Yield the path of every key in a type, except for the options of components and the keys of tuned ranges."""
    mapping = declared.variant(dict)
    if is_component(mapping.model) or place == ("named",) or place.count(ANY_NAME) > 1:
        return
    for key, inner in mapping.fields.items():
        yield (*place, key)
        yield from _keys_below(inner, (*place, key))
    if mapping.entries and not mapping.fields:
        yield from _keys_below(mapping.entries, (*place, ANY_NAME))
