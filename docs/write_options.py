"""Write docs/reference/options.md and the schemas for editors and catalogs, all from the declarations in the code.

Call it as ``make options`` after a change of a model in ``study/`` or of a component's options.
"""

import inspect
import json
import re
from collections.abc import Callable, Iterable, Iterator, Mapping, Sequence
from importlib import import_module
from pathlib import Path
from typing import Any

import yaml

from outagefl import components
from outagefl.study import trace_defaults
from outagefl.study.formats.descriptions import describe_values
from outagefl.study.formats.json_schema import definitions, schema
from outagefl.study.formats.schema_generator import FileSchema
from outagefl.study.formats.study import COMPONENT, TAIL
from outagefl.study.formats.tune import Range
from outagefl.study.spec import RUNS, TableReader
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
    "backbone": "Backbone",
    "objective": "Objective",
    **{"model": "Model", "gossip rule": "Rule", "server rule": "Rule", "events rule": "Rule"},
}
TABLE_OPTIONS = TableReader.__optional_keys__
OPTION_COLUMNS = ("option", "value", "meaning")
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
    COMPONENT: "component",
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
    lines += _file_section("Calibration", study["$defs"]["Calibration"])
    layouts = {"A named result": "NamedResult", "A table's layout": "TableLayout", "A figure's layout": "FigureLayout"}
    for title, name in layouts.items():
        lines += _file_section(title, study["$defs"][name])
    lines += _file_section("An unpublished value", study["$defs"]["Choose"])
    lines += _file_section("Equal tuning", study["$defs"]["Tune"])
    lines += _file_section("A range in a search space", Range.model_json_schema(schema_generator=FileSchema))
    lines += _claim_sections()
    lines += _run_sections()
    groups = {"Training": "Training", "A number chosen by runs": "Choice", "A device's window": "DeviceWindow"}
    for title, name in groups.items():
        lines += [f"## {title}\n", f"{declared[name]['description']}\n", *_field_table(declared[name]["properties"])]
    for family in FAMILIES:
        lines += [f"## Kinds of {family}\n", *_kind_table(family), *_option_table(family)]
    of_tables = {name: field for name, field in declared["Dataset"]["properties"].items() if name in TABLE_OPTIONS}
    lines += ["## Table options\n", *_table(OPTION_COLUMNS, (_option_row(*each) for each in of_tables.items()))]
    return "\n".join(lines).rstrip() + "\n"


def _claim_sections() -> Iterator[str]:
    """Yield a section on the keys of a claim that describe themselves, and one each on statistics and measures."""
    fields = schema("claims")["$defs"]["Claim"]["properties"]
    rows = [(f"`{name}`", field["description"]) for name, field in fields.items() if "description" in field]
    others = "`, `".join(name for name, field in fields.items() if "description" not in field)
    yield from ("## A claim\n", *_table(("key", "value"), rows))
    yield f"[Claims](claims.md#keys-of-a-claim) explains the other keys: `{others}`.\n"
    for family in ("statistic", "measure"):
        yield from (f"## Kinds of {family}\n", *_kind_table(family))


def _run_sections() -> Iterator[str]:
    """Yield a section on the fields that all engines share, and one on each engine's own fields."""
    declared = definitions()
    by_engine = {engine: declared[run.__name__]["properties"] for engine, run in RUNS.items()}
    differing = ("rounds", "topology", "availability", "evaluated")  # in whether they are required, or in their values
    shared = {
        name: field
        for name, field in by_engine["gossip"].items()
        if all(name in own for own in by_engine.values()) and name not in differing
    }
    elsewhere = ("study", "engine", "seed", "training", "evaluation")
    common = {name: field for name, field in shared.items() if name not in elsewhere}
    yield from ("## Every run\n", *_field_table(common))
    for engine, fields in by_engine.items():
        yield f"## Runs of the engine `{engine}`\n\n{declared[RUNS[engine].__name__]['description']}\n"
        for name, field in common.items():
            if fields[name].get("default") != field.get("default"):
                yield f"Here the default of `{name}` is `{_as_yaml(fields[name]['default'])}`.\n"
        evaluation = declared[fields["evaluation"]["$ref"].rpartition("/")[2]]["properties"]
        own = {name: field for name, field in fields.items() if name not in shared}
        yield from _field_table(own | {f"evaluation.{name}": field for name, field in evaluation.items()})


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


def _as_yaml(value: object) -> str:
    """Return a value as a user would write it on one line of a YAML file."""
    return yaml.safe_dump([value], default_flow_style=True).strip()[1:-1]


def _table(columns: Sequence[str], rows: Iterable[Sequence[str]]) -> Iterator[str]:
    yield f"| {' | '.join(columns)} |\n{'|---' * len(columns)}|"
    yield from (f"| {' | '.join(row)} |" for row in rows)
    yield ""


def _file_section(title: str, declared: Mapping[str, Any]) -> Iterator[str]:
    """Yield a section with a table of the keys of one mapping in a file."""
    rows = []
    for name, field in declared["properties"].items():
        default = f"`{_as_yaml(field['default'])}`" if "default" in field else ""
        if name in declared.get("required", ()):
            default = "required"
        # Error messages need these beginnings, but here the default or the meaning already shows the type.
        rows.append((f"`{name}`", default, re.sub("^(true or false|a number): ", "", field["description"])))
    yield from (f"## {title}\n", *_table(("key", "default", "value"), rows))


def _option_row(name: str, field: Mapping[str, Any]) -> tuple[str, str, str]:
    """Return a key, its values and its meaning. The word "component" links to the kinds that the key takes."""
    values = describe_values(field)
    short = _shorten(values) or "text"
    if name in FAMILIES:
        short = short.replace("component", f"[component](#kinds-of-{name})")
    return f"`{name}`", short, field["description"].removeprefix(f"{values}: ")


def _field_table(fields: Mapping[str, Any]) -> Iterator[str]:
    """Yield a table of fields of a run. Those without a default are required."""
    rows = []
    for name, field in fields.items():
        key, values, meaning = _option_row(name, field)
        default = f"`{_as_yaml(field['default'])}`" if "default" in field else "required"
        rows.append((key, default, values.removesuffix(", or null") if default == "`null`" else values, meaning))
    yield from _table(("key", "default", "value", "meaning"), rows)


def _option_table(family: str) -> Iterator[str]:
    """Yield a table of a family's options. An option gets several rows if its kinds declare it differently."""
    of_family = definitions()[FAMILIES[family]]["properties"]
    kinds_by_row: dict[tuple[str, str, str], list[str]] = {}
    for kind in components.signatures(family):
        fields = of_family | option_schemas(family, kind)
        for name in components.options_of(family, kind):
            if name not in TABLE_OPTIONS:
                kinds_by_row.setdefault(_option_row(name, fields[name]), []).append(kind)
    keys = [key for key, _, _ in kinds_by_row]
    rows = [
        (f"{key} of `{'`, `'.join(kinds)}`" if keys.count(key) > 1 else key, values, meaning)
        for (key, values, meaning), kinds in sorted(kinds_by_row.items(), key=lambda entry: keys.index(entry[0][0]))
    ]
    yield from _table(OPTION_COLUMNS, rows)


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
    rows = []
    for kind in kinds:
        options = components.options_of(family, kind)
        module = import_module(components.module_name(family, kind))
        _, function, _ = components.FAMILIES[family]
        has_own_module = function and not components.is_fallback(family, kind)  # others are functions of one module
        docstring = (module if has_own_module else getattr(module, kind)).__doc__
        summary = (docstring or "").split("\n")[0]
        filled_in = trace_defaults.DEFAULTS.get((family, kind), {})
        defaults = _defaults(components.load(family, {"kind": kind})[0]) | filled_in
        own = {
            option: is_required and option not in filled_in
            for option, is_required in options.items()
            if option not in (*common, *TABLE_OPTIONS)
        }
        of_tables = " and the [table options](#table-options)" if options.keys() >= TABLE_OPTIONS else ""
        rows.append((f"`{kind}`", summary, _option_list(own, defaults) + of_tables))
    yield from _table(("kind", "what it is", "options"), rows)


def _defaults(function: Callable[..., Any]) -> dict[str, object]:
    """Return the default of each parameter. None, which leaves an option unset, is omitted."""
    parameters = inspect.signature(function).parameters.values()
    return {each.name: each.default for each in parameters if each.default not in (each.empty, None)}


def _option_list(options: Mapping[str, bool], defaults: Mapping[str, object]) -> str:
    """List the required options, and then the optional ones in brackets, with their defaults."""
    required = [f"`{option}`" for option, is_required in options.items() if is_required]
    optional = ", ".join(
        f"`{option}: {_as_yaml(defaults[option])}`" if option in defaults else f"`{option}`"
        for option, is_required in options.items()
        if not is_required
    )
    return ", ".join([*required, f"[{optional}]"] if optional else required)


if __name__ == "__main__":
    PAGE.write_text(page(), encoding="utf-8")
    EDITORS.write_text(editors(), encoding="utf-8")
    CATALOG.write_text(catalog(), encoding="utf-8")
