"""Describe the values that a key accepts, for error messages and for ``docs/reference/options.md``."""

from collections.abc import Mapping
from types import NoneType
from typing import Any

from outagefl.study.formats.annotations import is_component
from outagefl.study.formats.study import COMPONENT
from outagefl.study.formats.value_types import ANYTHING, ValueType, Variant, from_json_schema

LIMITS = {"ge": "{} or more", "gt": "above {}", "le": "at most {}", "lt": "below {}"}


def describe_values(schema: Mapping[str, Any]) -> str:
    """Return the values that a JSON Schema allows as a phrase, such as ``a whole number, 1 or more``."""
    return describe_type(from_json_schema(schema))


def describe_type(declared: ValueType) -> str:
    """Return the values of a type as a phrase. It is empty for plain text, which the key's meaning describes."""
    variants = declared.variants
    if any(is_component(variant.model) for variant in variants):  # its phrase includes the short name
        variants = tuple(variant for variant in variants if variant.python_type is not str)
    phrases = list(dict.fromkeys(map(_describe_variant, variants)))
    return phrases[0] if len(phrases) == 1 else ", or ".join(phrase or "text" for phrase in phrases)


def describe_model(model: type | None) -> str:
    """Return the first line of a model's docstring as a phrase that can follow "expected:"."""
    return as_phrase((model.__doc__ or "").partition("\n")[0]) if model else ""


def as_phrase(sentence: str) -> str:
    """Return a sentence without its initial capital and its full stop."""
    return sentence[:1].lower() + sentence[1:].rstrip(".")


def _describe_variant(variant: Variant) -> str:
    if variant.choices:
        *others, last = variant.choices
        return f"{', '.join(map(str, others))} or {last}" if others else str(last)
    if variant.python_type is list:
        return _describe_list(variant)
    if variant.python_type in (int, float):
        return _describe_number(variant)
    if variant.model and not is_component(variant.model):
        return "a mapping"
    phrases: dict[type, str] = {bool: "true or false", NoneType: "null", str: ""}
    return phrases.get(variant.python_type, COMPONENT)


def _describe_list(variant: Variant) -> str:
    entries = variant.entries or ANYTHING
    first = entries.variants[0]
    if first.choices or first.python_type not in (str, dict, object):
        plural = describe_type(entries).removeprefix("a ").replace("number", "numbers", 1)
    else:
        plural = "names" if entries.python_types == {str} else "values"
    least = f"{variant.limits['min_length']} or more " if "min_length" in variant.limits else ""
    return f"a list of {least}{'different ' if variant.is_unique else ''}{plural}"


def _describe_number(variant: Variant) -> str:
    noun = "a whole number" if variant.python_type is int else "a number"
    limits = variant.limits
    if "ge" in limits and "le" in limits:
        return f"{noun} from {limits['ge']} to {limits['le']}"
    bounds = " and ".join(text.format(limits[name]) for name, text in LIMITS.items() if name in limits)
    return f"{noun}{',' if 'ge' in limits else ''} {bounds}".rstrip()
