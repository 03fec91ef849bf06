"""Generate JSON Schemas from the models, for editors and the reference of options. No file is validated with them."""

from functools import cache
from typing import Any

from pydantic import TypeAdapter

from outagefl.study.formats.annotations import field_descriptions
from outagefl.study.formats.descriptions import as_phrase, describe_values
from outagefl.study.formats.files import FILES
from outagefl.study.formats.schema_generator import FileSchema
from outagefl.study.formats.study import COMPONENT, NO_SETTING
from outagefl.study.spec import RUNS, Choice, StrictModel


@cache
def definitions() -> dict[str, Any]:
    """Return the JSON Schema of each class in ``study.spec``, by the name of the class.

    The description of each field says which values it accepts and what it means.
    """
    declared: dict[str, Any] = {}
    models: list[type[StrictModel]] = [*RUNS.values(), Choice]
    for model in models:
        generated = model.model_json_schema(ref_template="#/$defs/{model}")
        declared |= {**generated.pop("$defs", {}), model.__name__: generated}
    summaries = {f"#/$defs/{name}": as_phrase(each["description"]) for name, each in declared.items()}
    for name, generated in declared.items():
        if generated["additionalProperties"]:  # a component, whose kinds are described one by one
            generated["description"] = COMPONENT
            del generated["properties"]["kind"]
        for key, field in generated["properties"].items():
            field.pop("title", None)
            meaning = field_descriptions()[name].get(key) or summaries.get(field.get("$ref"))
            field["description"] = ": ".join(filter(None, (describe_values(field), meaning)))
    return declared


@cache
def schema(name: str) -> dict[str, Any]:
    """Return the JSON Schema of a kind of file, such as ``study``, or a class of ``study.spec``, such as ``Trace``."""
    if name not in FILES:
        return {**definitions()[name], "$defs": definitions()}
    content = {
        "$schema": FileSchema.schema_dialect,
        **TypeAdapter(FILES[name]).json_schema(schema_generator=FileSchema),
    }
    for each in (content, *content.get("$defs", {}).values()):
        if docstring := each.get("description"):  # written like the descriptions of fields
            each["description"] = as_phrase(docstring)
    if name == "study":
        _add_run_fields(content["$defs"])
    return content


def _add_run_fields(models: dict[str, Any]) -> None:
    """Add the fields of runs to the definitions of a study's schema, relaxed in the same way as by ``Part``."""
    partial = {
        name: {**each, "required": [], "type": ["string", "object"] if each["additionalProperties"] else "object"}
        for name, each in definitions().items()
    }
    fields = {key: field for run in RUNS.values() for key, field in partial[run.__name__]["properties"].items()}
    setting = {key: field for key, field in fields.items() if key not in NO_SETTING}
    models["Setting"]["additionalProperties"] = False
    models["Setting"]["properties"] |= {**setting, "evaluation": {"type": "object"}}
    models |= partial
