"""The wording of validation errors, shared by our models and by the options that components declare."""

import re
from collections.abc import Iterable
from types import NoneType
from typing import Any

from outagefl.errors import KeyPath, Mistake, MistakeKind, location, unknown
from outagefl.study.formats.value_types import ValueType

WRONG_TYPE = "wrong_type"
NOUNS: dict[type, str] = {
    bool: "true or false",
    int: "a whole number",
    float: "a number",
    str: "text",
    list: "a list",
    dict: "a mapping",
    NoneType: "null",
}
# Pydantic's type of error → what follows the value in the message. {} is the limit that the value violates.
PROBLEMS = {
    "greater_than_equal": "is less than {}",
    "greater_than": "is not above {}",
    "less_than_equal": "is more than {}",
    "less_than": "is not below {}",
    "multiple_of": "is not a multiple of {}",
    "finite_number": "is not a finite number",
    "too_short": "has fewer than {} entries",
    "too_long": "has more than {} entries",
    "string_too_short": "has fewer than {} characters",
    "string_too_long": "has more than {} characters",
    "string_pattern_mismatch": "does not have the required form",
    "duplicate_entries": "has the same entry more than once",
    "invalid_name": "is not a valid name",
}
_LOOKS_LIKE_NUMBER = re.compile(r"[-+−–]?\d[\d.,'\s]*%?")


def describe_problem(code: str, value: Any, limit: Any, declared: ValueType) -> str:
    """Return what is wrong with a value, such as ``0 is less than 1``.

    Args:
        code: ``WRONG_TYPE`` or a key of ``PROBLEMS``. Any other code gives a general text.
        value: The value that was refused.
        limit: The limit that it violates, if there is one.
        declared: The type that its key accepts.
    """
    if code == WRONG_TYPE:
        nouns = [NOUNS[each.python_type] for each in declared.variants if each.python_type in NOUNS]
        if nouns:
            return f"{value!r} is not {' or '.join(dict.fromkeys(nouns))}"
    if code in ("too_short", "string_too_short") and not value:
        return f"{value!r} is empty"
    return f"{value!r} {PROBLEMS.get(code, 'is not allowed here').format(limit)}"


def spelling_hint(value: Any, declared: ValueType) -> str:
    """Return how to write a value of the wrong type if its spelling shows what was meant, or else an empty string."""
    accepted = declared.python_types - {NoneType}
    if isinstance(value, str) and _LOOKS_LIKE_NUMBER.fullmatch(value):
        return "; write a number like 0.05, -2 or 1000, and a list like [1, 2]"
    if accepted == {list} and isinstance(value, str | int | float):
        return f"; write a list in brackets: [{value}]"
    if accepted == {str} and isinstance(value, int | float):
        return "; put text into quotes where YAML would read a number, true or false"
    return ""


def with_expectation(problem: str, expected: str) -> str:
    """Append what was expected to the text of a problem, if that is known."""
    return f"{problem} (expected: {expected})" if expected else problem


def unknown_key(where: str, path: KeyPath, valid: Iterable[str], advice: str = "") -> Mistake:
    """Return the mistake of a key that a mapping may not have. ``path`` ends with that key; see ``unknown``."""
    message = f"{location(where, path[:-1])}: {unknown('key', path[-1], valid, advice=advice)}"
    return Mistake(message, MistakeKind.UNKNOWN_NAME, where, path, str(path[-1]))


def missing_key(where: str, path: KeyPath, key: str, expected: str) -> Mistake:
    """Return the mistake of a required key that is absent. ``path`` leads to the mapping that lacks it."""
    message = f"{location(where, path)}: {with_expectation(f'the key {key!r} is missing', expected)}"
    return Mistake(message, MistakeKind.MISSING_KEY, where, path, key)
