"""Read what a component declares about itself in literal constants of its module, without importing the module.

- ``OPTION_SCHEMA`` maps each option to the JSON Schema of its values, with its meaning as the ``description``.
- ``NEEDS`` maps a reason to dotted fields of a run, and each field to the values that the component works with.
- ``DIRECTED`` says whether a graph is directed. Without it, a graph is directed if its name begins with ``directed_``.
- ``HALVES_IMAGES`` says that a network halves the size of its images once for each entry of its ``channels``.
- ``UNTRACKED`` lists options whose files and folders are not part of cache keys.
- ``REPLAYS_OUTAGES`` says that a theory check takes ``availabilities`` and ``published``, see ``theory_checks``.
- ``METRICS`` lists what the runs of an engine record.

``OPTION_SCHEMA = other.OPTION_SCHEMA`` reuses the declaration of another kind of the same family. An entry may also be
the name of a constant that the module imports from the library, as in ``OPTION_SCHEMA = {"gamma": GAMMA}``.
"""

import ast
from collections.abc import Iterator, Mapping
from functools import cache
from pathlib import Path
from typing import Any

import pydantic
from jsonschema import Draft202012Validator, SchemaError

from outagefl import components
from outagefl.errors import ConfigError, require_known
from outagefl.plugins import PACKAGE, parse_module
from outagefl.study.lookup import get_dotted
from outagefl.study.spec import DEFAULTS, RUNS, Run

FORMS: dict[str, tuple[Any, str]] = {  # constant → its type and an example
    "OPTION_SCHEMA": (dict[str, dict[str, Any]], '{"beta": {"type": "number", "minimum": 0}}'),
    "NEEDS": (dict[str, dict[str, list[Any]]], '{"divides by probabilities": {"availability.kind": ["independent"]}}'),
    "DIRECTED": (bool, "True"),
    "HALVES_IMAGES": (bool, "True"),
    "READS_CLIENTS": (bool, "True"),
    "REPLAYS_OUTAGES": (bool, "True"),
    "UNTRACKED": (tuple[str, ...], '("cache_dir",)'),
    "METRICS": (tuple[str, ...], '("accuracy", "loss")'),
}
# The ``components.COMMON_OPTIONS`` of gossip rules. They are not in ``study.spec``, because a rule's own option of the
# same name may have any type.
GOSSIP_ADDITIONS = {
    "ipw": {
        "anyOf": [{"type": "boolean"}, {"type": "string", "const": "delayed"}],
        "description": "divides a neighbour's score by how often its link was live; `delayed` leaves out this round",
    },
    "catch_up": {
        "type": "integer",
        "minimum": 0,
        "description": "largest number of missed rounds whose training a returning client makes up",
    },
}


def declared_options(family: str, kind: str) -> dict[str, Any]:
    """Return a component's ``OPTION_SCHEMA``, and for a gossip rule also the schemas of the additions to it."""
    own: dict[str, Any] = declared_constant(family, kind, "OPTION_SCHEMA", {})
    if family != "gossip rule":
        return own
    return own | components.common_settings(family, {"kind": kind, **GOSSIP_ADDITIONS})


def declared_constant(family: str, kind: str, name: str, default: Any) -> Any:
    """Return the value of a constant that a component declares.

    Args:
        family: The component's family, such as ``gossip rule``.
        kind: The component's name.
        name: The constant, which is a key of ``FORMS``.
        default: The result if the component does not declare the constant.

    Raises:
        ConfigError: A constant in the component's file does not have the type that ``FORMS`` requires.
    """
    file = components.source_file(family, kind) if family in components.FAMILIES else None
    return _read_constants(file, family).get(name, default) if file else default


@cache
def _read_constants(file: Path, family: str) -> dict[str, Any]:
    found = {}
    for node in parse_module(file).body:
        match node:
            case ast.Assign([ast.Name(name)], value) | ast.AnnAssign(ast.Name(name), _, ast.expr() as value):
                if name in FORMS and (name != "METRICS" or family == "engine"):
                    found[name] = _read_value(value, name, file, family)
    return found


def _read_value(node: ast.expr, name: str, file: Path, family: str) -> Any:
    match node:
        case ast.Attribute(ast.Name(other), attribute) if attribute == name and other != file.stem:
            if (borrowed := declared_constant(family, other, name, None)) is not None:
                return borrowed
        case ast.Dict(keys, values):
            node = ast.Dict(keys, [_imported_constant(each, file) or each for each in values])
    form, example = FORMS[name]
    try:
        value = pydantic.TypeAdapter(form).validate_python(ast.literal_eval(node))
    except (ValueError, TypeError):
        raise ConfigError(f"{file}: {name}: {ast.unparse(node)} (expected: a literal such as {example})") from None
    if name == "OPTION_SCHEMA":
        require_known("option", value, components.signatures(family).get(file.stem, value), f"{file}: {name}")
        for option, schema in value.items():
            _check_schema(schema, f"{file}: {name}: {option}")
    return value


def _imported_constant(node: ast.expr, file: Path) -> ast.expr | None:
    """Return the value of a name that ``file`` imports from a module of the library, or None for any other node."""
    if not isinstance(node, ast.Name):
        return None
    for statement in parse_module(file).body:
        if isinstance(statement, ast.ImportFrom) and node.id in [alias.name for alias in statement.names]:
            origin = PACKAGE.parent / f"{str(statement.module).replace('.', '/')}.py"
            for each in parse_module(origin).body if origin.is_file() else ():
                if isinstance(each, ast.Assign) and ast.unparse(each.targets[0]) == node.id:
                    return each.value
    return None


def _check_schema(schema: dict[str, Any], where: str) -> None:
    keywords = [keyword for keyword in Draft202012Validator.VALIDATORS if not keyword.startswith("$")]
    require_known("keyword", schema, [*keywords, "description"], where)
    try:
        Draft202012Validator.check_schema(schema)
    except SchemaError as error:
        raise ConfigError(f"{where}: {error.message} (expected: a JSON Schema)") from None


def components_of(spec: Mapping[str, Any]) -> Iterator[tuple[str, str, Mapping[str, Any]]]:
    """Yield the dotted key, family and settings of each component in a spec, at any depth."""
    # Other families are named like their keys.
    families = {"rule": f"{spec.get('engine')} rule", "of": "availability", "tied_to": "probability"}
    for field, value in spec.items():
        if isinstance(value, Mapping) and "kind" in value:
            yield field, families.get(field, field), value
            yield from ((f"{field}.{key}", family, part) for key, family, part in components_of(value))


def unmet_needs(spec: Mapping[str, Any]) -> Iterator[tuple[str, str]]:
    """Yield each dotted key whose value violates a component's ``NEEDS``, with what is expected there and why."""
    for field, family, settings in components_of(spec):
        for reason, needs in declared_constant(family, settings["kind"], "NEEDS", {}).items():
            for key, values in needs.items():
                if value_at(spec, key) not in values:
                    yield key, f"{' or '.join(map(str, values))}, for the {field} {settings['kind']} {reason}"


def value_at(spec: Mapping[str, Any], key: str) -> Any:
    """Return the value of a dotted key in a spec, or else its default, or else None."""
    field = RUNS.get(spec.get("engine", ""), Run).model_fields.get(key)
    if key not in spec and field and not field.is_required():
        return field.default
    return get_dotted({**spec, "training": DEFAULTS | spec.get("training", {})}, key)


def is_directed(kind: str) -> bool:
    """Return whether a kind of graph is directed."""
    return bool(declared_constant("topology", kind, "DIRECTED", kind.startswith("directed_")))
