"""Convert values from the way people write them to the type that their key accepts.

For example, ``1e3`` becomes a whole number, and ``mine`` becomes a list with one entry. A value is converted only if
its key refuses its type. So ``horizon: 1e3`` stays a float and keeps its cache key. Coercion runs before validation,
and leaves every value that it cannot convert for validation to report.
"""

import ast
from collections.abc import Iterator, Mapping, Sequence
from itertools import product
from types import NoneType
from typing import Any

from outagefl import components
from outagefl.plugins import parse_module
from outagefl.study.engines import engines_of
from outagefl.study.formats.value_types import ANYTHING, ValueType, Variant, from_json_schema, list_of, value_type
from outagefl.study.spec import RUNS
from outagefl.study.validation.declarations import declared_options
from outagefl.study.yaml_text import scalar

Schema = Mapping[str, Any]  # the JSON Schema of one option

# The type of a value → the declared types that accept it.
TYPES: dict[type, set[type]] = {bool: {bool}, int: {int, float}, float: {float}, str: {str}, list: {list}, dict: {dict}}
NO_LIST_OF_ONE = ("seeds",)  # 3 could mean three seeds, or the seed 3

# The names with which theory checks annotate whole numbers and lists. Their modules are parsed and not imported.
_WHOLE_NUMBER_NAMES = ("int", "Count", "Index", "TwoOrMore", "Even")
_LIST_NAMES = ("list", "Several")


def as_list(value: Any) -> Any:
    """Wrap a single name, number or component in a list. Text with a comma may mean several names, and is kept."""
    is_name = isinstance(value, str) and value and "," not in value
    is_component = isinstance(value, Mapping) and "kind" in value
    return [value] if is_name or is_component or isinstance(value, int | float) else value


def coerce(content: Any, name: str) -> Any:
    """Return a copy of some content with its values converted to the types of a model.

    Args:
        content: The content of a file or a spec, not yet validated.
        name: A kind of file, such as ``config``, or a class of ``study.spec``, such as ``Choice``.
    """
    return _convert(content, value_type(name))


def takes_text_only(keys: Sequence[str]) -> bool:
    """Return whether the value under these nested keys of the main configuration is text, or a list of text.

    That is not so if the key also accepts a number or a truth value.
    """
    is_override = len(keys) > 2 and keys[0] == "overrides"
    declared = value_type("study").at(*keys[2:]) if is_override else value_type("config").at(*keys)
    accepted = declared.python_types
    if list in accepted:
        accepted |= declared.item.python_types
    return str in accepted and accepted.isdisjoint((int, float, bool, object))


def coerce_options(family: str, settings: Mapping[str, Any]) -> dict[str, Any]:
    """Return a component's settings with the options converted to the types that the component declares."""
    kind = settings["kind"]
    if family == "theory check":
        declared = _annotated_options(family, kind)
    else:
        schemas: Mapping[str, Schema] = declared_options(family, kind)
        declared = {option: from_json_schema(schema) for option, schema in schemas.items()}
    return {key: _convert(value, declared[key], key) if key in declared else value for key, value in settings.items()}


def _annotated_options(family: str, kind: str) -> dict[str, ValueType]:
    """Return the types of a component's options, read from the annotations in the syntax tree of its function."""
    file = components.source_file(family, kind)
    return {
        option.arg: _type_of_annotation(option.annotation)
        for node in (parse_module(file).body if file else ())
        if isinstance(node, ast.FunctionDef) and node.name == components.FAMILIES[family][1]
        for option in node.args.kwonlyargs
    }


def _type_of_annotation(annotation: ast.expr | None, *, in_list: bool = False) -> ValueType:
    """Recognise a whole number or a list. Any other annotation, such as a union, leads to no conversion."""
    match annotation:
        case ast.Name(name) | ast.Attribute(attr=name) if name in _WHOLE_NUMBER_NAMES:
            return ValueType((Variant(int),))
        case ast.Subscript(ast.Name("Annotated"), ast.Tuple([inner, *_])) | ast.Subscript(ast.Name("Optional"), inner):
            return _type_of_annotation(inner, in_list=in_list)
        case ast.Subscript(ast.Name(name), entry) if name in _LIST_NAMES and not in_list:
            # Inner lists are not converted: [1, 2] could mean [[1, 2]] or [[1], [2]].
            return list_of(_type_of_annotation(entry, in_list=True))
    return ANYTHING


def coerce_study(content: Mapping[str, Any]) -> dict[str, Any]:
    """Return a converted copy of a study. This includes the values that set fields of runs by plain or dotted keys."""
    study: dict[str, Any] = coerce(content, "study")
    runs = [value_type(RUNS[engine].__name__) for engine in engines_of(study)]
    with_values = ("setting", "presets.*.*", "experiments.*.setting", "experiments.*.method_settings.*")
    for fields in _mappings_at(study, (*with_values, "methods.*.choose.setting")):
        for run, key in product(runs, fields):
            fields[key] = _convert(fields[key], run.at(*key.split(".")))
    with_lists = ("experiments.*.factors", "experiments.*.tune.space", "experiments.*.tune.method_spaces.*")
    for space in _mappings_at(study, with_lists):
        for run, key in product(runs, space):
            space[key] = _convert(as_list(space[key]), list_of(run.at(*key.split("."))))
    return study


def _mappings_at(content: dict[str, Any], patterns: Sequence[str]) -> Iterator[dict[str, Any]]:
    """Yield the mappings under dotted keys, in which * matches every key."""
    for pattern in patterns:
        parts = [content]
        for wanted in pattern.split("."):
            inner = [value for part in parts for key, value in part.items() if wanted in (key, "*")]
            parts = [each for each in inner if isinstance(each, dict)]
        yield from parts


def _convert(value: Any, declared: ValueType, key: str = "") -> Any:
    """Return a copy of a value in which everything is converted that needs it. ``key`` is the value's own key."""
    accepted = declared.python_types
    if object not in accepted and accepted.isdisjoint(TYPES.get(type(value), accepted)):
        may_have_one = key not in NO_LIST_OF_ONE and declared.variant(list).limits.get("min_length", 0) < 2
        value = as_list(value) if may_have_one and accepted - {NoneType} == {list} else _as_number(value, accepted)
    if isinstance(value, Mapping):
        return {name: _convert(inner, declared.at(name), name) for name, inner in value.items()}
    if isinstance(value, list):
        return [_convert(inner, declared.item) for inner in value]
    return value


def _as_number(value: Any, accepted: frozenset[type]) -> Any:
    """Return the number or truth value that a value spells, quoted or not, if its type is accepted; else the value."""
    number = scalar(value) if isinstance(value, str) else value
    if float not in accepted and isinstance(number, float) and number.is_integer():
        number = int(number)
    return value if accepted.isdisjoint(TYPES.get(type(number), ())) else number
