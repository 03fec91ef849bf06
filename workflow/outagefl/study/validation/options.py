"""Validate a component's options against the ``OPTION_SCHEMA`` that it declares.

Plug-ins write that declaration in JSON Schema, so this is the only place where jsonschema validates a configuration.
"""

import math
from collections.abc import Iterator, Mapping
from typing import Any

from jsonschema import Draft202012Validator, validators
from jsonschema.exceptions import ValidationError

from outagefl.errors import Mistake, MistakeKind, location, unknown
from outagefl.study.formats.descriptions import describe_values
from outagefl.study.formats.study import COMPONENT
from outagefl.study.formats.value_types import from_json_schema
from outagefl.study.validation import messages
from outagefl.study.validation.declarations import declared_options

# Stricter than JSON Schema, which takes 2.0 for an integer and does not exclude infinity.
NUMBERS = {
    "integer": lambda _, value: type(value) is int,
    "number": lambda _, value: type(value) in (int, float) and math.isfinite(value),
}
_Validator = validators.extend(  # type: ignore[no-untyped-call]
    Draft202012Validator, type_checker=Draft202012Validator.TYPE_CHECKER.redefine_many(NUMBERS)
)
# Keyword of JSON Schema → the code of its wording in ``messages``. Other keywords keep the wording of jsonschema.
_CODES = {
    "type": messages.WRONG_TYPE,
    "minimum": "greater_than_equal",
    "exclusiveMinimum": "greater_than",
    "maximum": "less_than_equal",
    "exclusiveMaximum": "less_than",
    "multipleOf": "multiple_of",
    "minItems": "too_short",
    "maxItems": "too_long",
    "minLength": "string_too_short",
    "maxLength": "string_too_long",
    "uniqueItems": "duplicate_entries",
    **dict.fromkeys(("anyOf", "oneOf", "not"), "not_allowed"),
}
_validated: dict[str, bool] = {}  # by schema and value, since most settings of a study share their options


def option_schemas(family: str, kind: str) -> dict[str, Any]:
    """Return the JSON Schema of each option that a component declares, with the allowed values in its description."""
    described = {}
    for option, field in declared_options(family, kind).items():
        phrases = (describe_values(field).replace(COMPONENT, ""), field.get("description"))
        described[option] = {**field, "description": ": ".join(filter(None, phrases))}
    return described


def option_mistakes(family: str, settings: Mapping[str, Any], where: str) -> Iterator[Mistake]:
    """Yield a mistake for each option whose value the component's ``OPTION_SCHEMA`` refuses.

    Args:
        family: The component's family, such as ``gossip rule``.
        settings: Its kind and options.
        where: Its place in the configuration, with which each message begins.
    """
    kind = settings["kind"]
    for option, field in declared_options(family, kind).items():
        if option in settings and not _is_valid(field, settings[option]):
            described = option_schemas(family, kind)[option]  # only now, since every run of a plan is checked
            error = next(_Validator(described).iter_errors(settings[option]))
            message = f"{location(f'{where}.{option}', tuple(error.absolute_path))}: {_explain(error)}"
            path = (option, *error.absolute_path)
            yield Mistake(message, MistakeKind.BAD_VALUE, where, path, repr(error.instance), f"{family} {kind}")


def _is_valid(schema: Mapping[str, Any], value: object) -> bool:
    if (key := repr((schema, value))) not in _validated:
        _validated[key] = _Validator(schema).is_valid(value)
    return _validated[key]


def bad_options(family: str, settings: Mapping[str, Any], where: str) -> Iterator[str]:
    """Yield the messages of ``option_mistakes``."""
    return (mistake.message for mistake in option_mistakes(family, settings, where))


def _explain(error: ValidationError) -> str:
    schema = error.schema if isinstance(error.schema, Mapping) else {}
    keyword, value = str(error.validator), error.instance
    if keyword in ("enum", "const"):
        return unknown("value", value, schema.get("enum", [schema.get("const")]))
    declared = from_json_schema(schema)
    problem = error.message
    if keyword == "type" and isinstance(value, float) and not math.isfinite(value):
        problem = messages.describe_problem("finite_number", value, None, declared)
    elif keyword in _CODES:
        problem = messages.describe_problem(_CODES[keyword], value, error.validator_value, declared)
    hint = messages.spelling_hint(value, declared) if keyword in ("type", "anyOf") else ""
    return messages.with_expectation(problem, schema.get("description", "")) + hint
