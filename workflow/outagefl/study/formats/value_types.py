"""A uniform view of the values that a key accepts, read from a model's annotations or from a plug-in's JSON Schema.

Coercion uses it to choose a conversion, and error messages use it to say what was expected. It validates nothing.
"""

from collections.abc import Mapping, Sequence
from dataclasses import dataclass, field, is_dataclass, replace
from functools import cache, cached_property
from types import NoneType, UnionType
from typing import Annotated, Any, Literal, Union, get_args, get_origin

from pydantic import BaseModel
from pydantic.fields import FieldInfo
from typing_extensions import is_typeddict

from outagefl.study import spec
from outagefl.study.formats.annotations import RunField, ValidatedAs, field_annotations
from outagefl.study.formats.base import Unset
from outagefl.study.formats.files import FILES
from outagefl.study.formats.tune import TuningKeys

JSON_TYPES: dict[str, type] = {
    "boolean": bool,
    "integer": int,
    "number": float,
    "string": str,
    "array": list,
    "object": dict,
    "null": NoneType,
}
# Keyword of JSON Schema → pydantic's name for the same limit.
JSON_LIMITS = {
    "minimum": "ge",
    "exclusiveMinimum": "gt",
    "maximum": "le",
    "exclusiveMaximum": "lt",
    "minItems": "min_length",
}


@dataclass(frozen=True)
class Variant:
    """One form that a value may take. A union has one variant for each member.

    Attributes:
        python_type: One of ``JSON_TYPES``, or ``object`` if any value is allowed. ``float`` includes whole numbers.
        choices: The allowed values, if they are enumerated.
        limits: The bounds on a number or on a length, by their names in pydantic.
        is_unique: Whether the entries of a list must differ.
        entries: The type of a list's entries, or of the values of a mapping with arbitrary keys.
        model: The model that declares a mapping's keys.
        properties: A mapping's keys, if a JSON Schema declares them.
        union_depth: The number of nested unions that contain the variant.
    """

    python_type: type
    choices: tuple[Any, ...] = ()
    limits: Mapping[str, float] = field(default_factory=dict)
    is_unique: bool = False
    entries: "ValueType | None" = None
    model: type | None = None
    properties: Mapping[str, "ValueType"] = field(default_factory=dict)
    union_depth: int = 0

    @property
    def fields(self) -> Mapping[str, "ValueType"]:
        """The declared keys of a mapping. They are read on demand, because a model may contain itself."""
        return _fields_of(self.model) if self.model else self.properties


@dataclass(frozen=True)
class ValueType:
    """The values that a key accepts.

    Attributes:
        variants: The forms that the value may take.
        description: The description of a field of a file, which says in full what is expected.
        meaning: The docstring of a field of a run, which leaves the allowed values to its type. None for other fields.
    """

    variants: tuple[Variant, ...]
    description: str = ""
    meaning: str | None = None

    @cached_property
    def python_types(self) -> frozenset[type]:
        """The Python types of the variants."""
        return frozenset(variant.python_type for variant in self.variants)

    def variant(self, python_type: type) -> Variant:
        """Return the first variant of this type, or one without constraints if there is none."""
        return next((each for each in self.variants if each.python_type is python_type), _UNCONSTRAINED)

    def at(self, *keys: str) -> "ValueType":
        """Return the type of the value under these nested keys; ``ANYTHING`` if no type is declared there."""
        found = self
        for key in keys:
            mapping = found.variant(dict)
            found = mapping.fields.get(key) or mapping.entries or ANYTHING
        return found

    @property
    def item(self) -> "ValueType":
        """The type of a list's entries; ``ANYTHING`` if no type is declared for them."""
        return self.variant(list).entries or ANYTHING


_UNCONSTRAINED = Variant(object)
ANYTHING = ValueType((_UNCONSTRAINED,))


def list_of(entries: ValueType) -> ValueType:
    """Return the type of a list with these entries."""
    return ValueType((Variant(list, entries=entries),))


def declared_type(name: str) -> Any:
    """Return the annotation of a kind of file, such as ``study``, or a class of ``study.spec``, such as ``Trace``."""
    if name == TuningKeys.__name__:  # the only part of a spec that is declared elsewhere
        return TuningKeys
    return FILES[name] if name in FILES else getattr(spec, name)


@cache
def value_type(name: str) -> ValueType:
    """Return the type of a kind of file, such as ``study``, or of a class of ``study.spec``, such as ``Trace``."""
    return _from_annotation(declared_type(name))


@cache
def _fields_of(model: type) -> dict[str, ValueType]:
    return {name: _from_annotation(annotation) for name, annotation in field_annotations(model).items()}


def _from_annotation(annotation: Any) -> ValueType:
    origin, arguments = get_origin(annotation), get_args(annotation)
    if origin is Annotated:
        return _from_annotated(arguments[0], arguments[1:])
    if origin in (Union, UnionType):
        # For pydantic, `X | None` is a nullable X and not a union.
        depth = int(sum(member is not NoneType for member in arguments) > 1)
        members = [_from_annotation(member) for member in arguments if member != Unset]
        variants = [replace(each, union_depth=each.union_depth + depth) for one in members for each in one.variants]
        return ValueType(tuple(variants))
    if origin is Literal:
        variant = Variant(type(arguments[0]), choices=arguments)
    elif origin in (list, Sequence):
        variant = Variant(list, entries=_from_annotation(arguments[0]))
    elif origin in (dict, Mapping):
        variant = Variant(dict, entries=_from_annotation(arguments[1]))
    elif is_typeddict(annotation) or is_dataclass(annotation) or issubclass(annotation, BaseModel):
        variant = Variant(dict, model=annotation)
    else:
        variant = Variant(object if annotation is Any else annotation)
    return ValueType((variant,))


def _from_annotated(declared: Any, metadata: Sequence[Any]) -> ValueType:
    """Read ``Annotated[declared, *metadata]``. Later metadata override earlier ones, as in pydantic."""
    derived = [each.derive(declared) for each in metadata if isinstance(each, ValidatedAs)]
    found = _from_annotation(derived[0] if derived else declared)
    constraints = []
    for each in metadata:
        if isinstance(each, FieldInfo):
            found = replace(found, description=each.description or found.description)
            constraints += each.metadata
        elif isinstance(each, RunField):
            found = replace(found, meaning=each.meaning)
        else:
            constraints.append(each)
    limits = {name: getattr(each, name) for each in constraints for name in JSON_LIMITS.values() if hasattr(each, name)}
    is_unique = spec.UNIQUE in constraints
    variants = [
        replace(each, limits={**each.limits, **limits}, is_unique=each.is_unique or is_unique)
        for each in found.variants
    ]
    return replace(found, variants=tuple(variants))


def from_json_schema(schema: Any) -> ValueType:
    """Return the type that a JSON Schema describes. References are not followed, so they allow any value."""
    if not isinstance(schema, Mapping):
        return ANYTHING
    if "anyOf" in schema:
        return ValueType(tuple(variant for each in schema["anyOf"] for variant in from_json_schema(each).variants))
    names = schema.get("type", [])
    python_types = [JSON_TYPES[name] for name in ([names] if isinstance(names, str) else names)]
    variants = [
        Variant(
            python_type,
            choices=(schema["const"],) if "const" in schema else tuple(schema.get("enum", ())),
            limits={name: schema[keyword] for keyword, name in JSON_LIMITS.items() if keyword in schema},
            is_unique=schema.get("uniqueItems", False),
            entries=from_json_schema(schema.get("items" if python_type is list else "additionalProperties")),
            properties={key: from_json_schema(each) for key, each in schema.get("properties", {}).items()},
        )
        for python_type in python_types or [object]
    ]
    return ValueType(tuple(variants))
