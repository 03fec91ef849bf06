"""Write docs/reference/options.md and the schemas for editors and catalogs, all from the declarations in the code.

Call it as ``make options`` after a change of a model in ``study/`` or of a component's options.
"""

import inspect
import json
import re
from collections.abc import Callable, Iterator, Mapping
from importlib import import_module
from pathlib import Path
from typing import Any

import yaml

from outagefl import components
from outagefl.study.formats.descriptions import describe_values
from outagefl.study.formats.json_schema import definitions, schema
from outagefl.study.formats.schema_generator import FileSchema
from outagefl.study.formats.study import TAIL
from outagefl.study.formats.tune import Range
from outagefl.study.spec import RUNS
from outagefl.study.validation.options import option_schemas

PAGE = Path("docs/reference/options.md")
EDITORS = Path("config/study.schema.json")
CATALOG = Path("workflow/schemas/config.schema.yaml")  # where the Snakemake workflow catalog looks
# Component families, and the class in ``study.spec`` that declares their options.
FAMILIES = {
    **{
        name: name.capitalize() for name in ("dataset", "partition", "topology", "availability", "trace", "communities")
    },
    **{"probability": "Probabilities", "base": "Base", "links": "Links", "speeds": "Speeds", "channel": "Channel"},
    **{"cohort": "Cohort", "devices": "Devices", "device_table": "DeviceTable", "clock": "Clock"},
    "objective": "Objective",
    **{"model": "Model", "gossip rule": "Rule", "server rule": "Rule", "events rule": "Rule"},
}
HEAD = """# All options

This page lists every key of the configuration, of scales, of studies and of their runs. `make options` generates it
from the declarations in the code. [Add a study](../how_to/add_a_study.md) has a complete example.

A study's `setting` holds the fields of its runs, except for the `rule`, which each method sets.

- A *component*, such as a graph or a rule, is a mapping with a `kind` and options, or just a name: either a kind, or a
  short name that the study defines under `named`. Options in [brackets] are optional, and have the defaults shown.
- A *count* is a whole number, 1 or more. A range such as "0 to 1" or "> 0" allows any number within it.
"""
# Descriptions of values that recur throughout the page, and their short forms. HEAD explains the new terms.
SHORT_FORMS = {
    "a name, or a mapping with a kind and its options": "component",
    "a list of whole numbers, 1 or more": "list of counts",
    "a whole number, 1 or more": "count",
    "a whole number, 0 or more": "integer ≥ 0",
    "true or false": "Boolean",
}
NUMBER = r"(\d+(?:\.\d+)?)"
RANGES = {
    rf"a number above {NUMBER} and at most {NUMBER}": r"\1 < x ≤ \2",
    rf"a number above {NUMBER} and below {NUMBER}": r"\1 < x < \2",
    rf"a number, {NUMBER} or more and below {NUMBER}": r"\1 ≤ x < \2",
    rf"a number from {NUMBER} to {NUMBER}": r"\1 to \2",
    rf"a number, {NUMBER} or more": r"≥ \1",
    rf"a number above {NUMBER}": r"> \1",
}


def editors() -> str:
    """Return the JSON Schema of a study. It lists the kinds of components as examples, which editors suggest."""
    content = json.loads(json.dumps(schema("study")))
    for family, name in FAMILIES.items():
        kind = content["$defs"][name]["properties"].setdefault("kind", {"type": "string", "examples": []})
        kind["examples"] += components.signatures(family)
    return json.dumps(content, indent=1, ensure_ascii=False) + "\n"


def catalog() -> str:
    """Return the JSON Schema of the main configuration as YAML."""
    content = yaml.safe_dump(schema("config"), sort_keys=False, allow_unicode=True, width=120)
    return f"# Written by `make options` from outagefl.study.formats.files.Config, for catalogs and editors.\n{content}"


def page() -> str:
    """Return the Markdown page that lists all options."""
    declared = definitions()
    study = schema("study")
    lines = [HEAD, *_file_section("The configuration", _with_packaged_defaults(schema("config")))]
    lines += [*_file_section("A scale", schema("scale"))]
    lines += _file_section("A study", study)
    for title, name in {"A method": "Method", "An experiment": "Experiment", "An analysis": "StudyAnalysis"}.items():
        lines += _file_section(title, study["$defs"][name])
    lines += [f"By default the `baseline` is the study's first method, and `tail` is {TAIL}.\n"]
    layouts = {"A named result": "NamedResult", "A table's layout": "TableLayout", "A figure's layout": "FigureLayout"}
    for title, name in layouts.items():
        lines += _file_section(title, study["$defs"][name])
    lines += _file_section("An unpublished value", study["$defs"]["Choose"])
    lines += _file_section("Equal tuning", study["$defs"]["Tune"])
    lines += _file_section("A range in a search space", Range.model_json_schema(schema_generator=FileSchema))
    shared = set.intersection(*(set(declared[run.__name__]["properties"]) for run in RUNS.values()))
    common = shared - {"study", "engine", "seed", "training", "evaluation"}
    lines += ["## Every run\n", *_field_table(declared["GossipRun"], common)]
    for engine, run in RUNS.items():
        own = declared[run.__name__]
        evaluation = declared[own["properties"]["evaluation"]["$ref"].rpartition("/")[2]]
        lines += [f"## Runs of the engine `{engine}`\n", f"{own['description']}\n"]
        lines += [
            *_field_table(own, own["properties"].keys() - shared),
            "Within `evaluation`:\n",
            *_field_table(evaluation),
        ]
    lines += ["## Training\n", f"{declared['Training']['description']}\n", *_field_table(declared["Training"])]
    lines += [
        "## A number chosen by runs\n",
        f"{declared['Choice']['description']}\n",
        *_field_table(declared["Choice"]),
    ]
    for family, name in FAMILIES.items():
        lines += [f"## Kinds of {family}\n", *_kind_table(family)]
        used = {option for kind in components.signatures(family) for option in components.options_of(family, kind)}
        fields = dict(declared[name]["properties"])
        for kind in components.signatures(family):
            fields |= option_schemas(family, kind)
        lines += _field_table({"properties": fields}, used)
    return "\n".join(lines).rstrip() + "\n"


def _with_packaged_defaults(declared: Mapping[str, Any]) -> dict[str, Any]:
    """Return the configuration's schema, in which the required keys have their values from config/config.yaml."""
    packaged = yaml.safe_load(Path("config/config.yaml").read_text(encoding="utf-8"))
    defaults = {name: declared["properties"][name] | {"default": packaged[name]} for name in declared["required"]}
    return {"properties": declared["properties"] | defaults}


def _shorten(description: str) -> str:
    """Replace the long descriptions of common values by their short forms."""
    for phrase, short in SHORT_FORMS.items():
        description = description.replace(phrase, short)
    for pattern, short in RANGES.items():
        description = re.sub(pattern, short, description)
    return description


def _file_section(title: str, declared: Mapping[str, Any]) -> Iterator[str]:
    """Yield a section with a table of the keys of one mapping in a file."""
    yield f"## {title}\n\n| key | default | value |\n|---|---|---|"
    for name, field in declared["properties"].items():
        default = f"`{json.dumps(field['default'])}`" if "default" in field else ""
        if name in declared.get("required", ()):
            default = "required"
        yield f"| `{name}` | {default} | {_shorten(field['description'])} |"
    yield ""


def _field_table(declared: Mapping[str, Any], names: set[str] | None = None) -> Iterator[str]:
    """Yield a table of the fields with these names, or of all fields."""
    fields = {name: field for name, field in declared["properties"].items() if names is None or name in names}
    if not fields:
        return
    yield "| key | value | meaning |\n|---|---|---|"
    for name, field in fields.items():
        values = describe_values(field)
        meaning = field["description"].removeprefix(f"{values}: ")
        default = f", default {json.dumps(field['default'])}" if "default" in field else ""
        yield f"| `{name}` | {_shorten(values) or 'text'}{default} | {meaning} |"
    yield ""


def _kind_table(family: str) -> Iterator[str]:
    """Yield a table of a family's kinds, each with the first line of its docstring and its options."""
    common = components.COMMON_OPTIONS.get(family, ())
    if common:
        first = components.options_of(family, next(iter(components.signatures(family))))
        yield f"Every kind also takes {_option_list({option: first[option] for option in common}, {})}.\n"
    kinds = list(components.signatures(family))
    if family == "dataset":  # another page has a table of the published ones
        plain = [kind for kind in kinds if components.options_of(family, kind).keys() <= set(common)]
        yield f"These [published data sets](data.md#data-sets) have no other option: `{'`, `'.join(plain)}`.\n"
        kinds = [kind for kind in kinds if kind not in plain]
    yield "| kind | what it is | options |\n|---|---|---|"
    for kind in kinds:
        options = components.options_of(family, kind)
        module = import_module(components.module_name(family, kind))
        _, function, _ = components.FAMILIES[family]
        has_own_module = function and not components.is_fallback(family, kind)  # others are functions of one module
        docstring = (module if has_own_module else getattr(module, kind)).__doc__
        summary = (docstring or "").split("\n")[0]
        own = {option: required for option, required in options.items() if option not in common}
        defaults = _defaults(getattr(module, str(function) if has_own_module else kind))
        yield f"| `{kind}` | {summary} | {_option_list(own, defaults)} |"
    yield ""


def _defaults(function: Callable[..., Any]) -> dict[str, str]:
    """Return the default of each parameter as it is written in YAML. None, which leaves an option unset, is omitted."""
    parameters = inspect.signature(function).parameters.values()
    return {each.name: json.dumps(each.default) for each in parameters if each.default not in (each.empty, None)}


def _option_list(options: Mapping[str, bool], defaults: Mapping[str, str]) -> str:
    """List the required options, and then the optional ones in brackets, with their defaults."""
    required = [f"`{option}`" for option, is_required in options.items() if is_required]
    optional = ", ".join(
        f"`{option}: {defaults[option]}`" if option in defaults else f"`{option}`"
        for option, is_required in options.items()
        if not is_required
    )
    return ", ".join([*required, f"[{optional}]"] if optional else required)


if __name__ == "__main__":
    PAGE.write_text(page(), encoding="utf-8")
    EDITORS.write_text(editors(), encoding="utf-8")
    CATALOG.write_text(catalog(), encoding="utf-8")
