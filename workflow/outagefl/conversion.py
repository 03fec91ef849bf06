"""Turn dictionaries that have already been validated into typed values.

A configuration is validated once, when it is read. It then also travels as JSON: into cache keys, to Snakemake's jobs
and into provenance records. ``as_model`` gives such a dictionary its type back without validating it again. Values stay
exactly as they were hashed, and stored results of earlier releases load even where today's rules would refuse them.
"""

import inspect
from collections.abc import Callable, Mapping
from functools import cache, wraps
from types import UnionType
from typing import Annotated, Any, ParamSpec, TypeVar, Union, cast, get_args, get_origin

from pydantic import BaseModel

CONTENT = "content"  # a model with a field of this name keeps the dictionary that it was made from

Model = TypeVar("Model", bound=BaseModel)
Parameters = ParamSpec("Parameters")
Result = TypeVar("Result")
Converter = Callable[[Any], Any]


def as_model(model: type[Model], content: Mapping[str, Any]) -> Model:
    """Build a model, and the models nested in it, from a validated dictionary.

    Args:
        model: The class to build.
        content: The values by field name. Missing fields take their defaults, and unknown keys are ignored.
    """
    values = dict(content)
    for name, convert in _field_converters(model).items():
        if isinstance(values.get(name), Mapping):
            values[name] = convert(values[name])
        elif name in values and get_origin(model.model_fields[name].annotation) is list:
            values[name] = [convert(each) if isinstance(each, Mapping) else each for each in values[name]]
    if CONTENT in model.model_fields:
        values[CONTENT] = content
    return model.model_construct(**values)


@cache
def _field_converters(model: type[BaseModel]) -> dict[str, Converter]:
    """Return a converter for each field that holds a model, or a dictionary or list of models."""
    converters = {name: _converter(field.annotation) for name, field in model.model_fields.items()}
    return {name: convert for name, convert in converters.items() if convert}


def _converter(annotation: Any) -> Converter | None:
    """Return the function that converts a mapping into the annotated type, or None if it stays a mapping."""
    origin, arguments = get_origin(annotation), get_args(annotation)
    if origin in (Annotated, list):  # ``as_model`` converts a list item by item
        return _converter(arguments[0])
    if origin in (Union, UnionType):
        return next(filter(None, map(_converter, arguments)), None)
    if origin is dict and (convert := _converter(arguments[1])):
        return lambda entries: {
            key: convert(each) if isinstance(each, Mapping) else each for key, each in entries.items()
        }
    if origin is None and isinstance(annotation, type) and issubclass(annotation, BaseModel):
        return lambda content: as_model(annotation, content)
    return None


def accepts_mappings(
    **types: type[BaseModel] | Converter,
) -> Callable[[Callable[Parameters, Result]], Callable[Parameters, Result]]:
    """Let a function that takes typed values also be called with their dictionaries, as scripts may do.

    Args:
        **types: For each such parameter, its model or a function that converts a mapping.
    """

    def convert(name: str, value: object) -> object:
        if name not in types or not isinstance(value, Mapping):
            return value
        wanted = types[name]
        return as_model(wanted, value) if isinstance(wanted, type) else wanted(value)

    def decorate(function: Callable[Parameters, Result]) -> Callable[Parameters, Result]:
        names = list(inspect.signature(function).parameters)

        @wraps(function)
        def converting(*args: Any, **kwargs: Any) -> Result:
            positional = [*map(convert, names, args), *args[len(names) :]]
            named = {name: convert(name, value) for name, value in kwargs.items()}
            return cast("Callable[..., Result]", function)(*positional, **named)

        return converting

    return decorate
