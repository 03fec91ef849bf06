"""The flags that control how a trace, data, a network or device speeds are read when given without a study."""

import argparse
from collections.abc import Iterable
from typing import Any

from outagefl import components
from outagefl.errors import ConfigError
from outagefl.study.formats.json_schema import definitions
from outagefl.study.validation.checks import check
from outagefl.study.yaml_text import parse

EXAMPLES = {
    "trace": "unit=minutes",
    "images": "image_size=32",
    "data": "label_column=activity",
    "model": "hidden=128,64",
    "speeds": "upload_mbps=2",
}


def add_options(parser: argparse.ArgumentParser, flags: Iterable[str] = ("trace", "images")) -> None:
    """Declare ``--<flag>-option`` for each of the flags."""
    for flag in flags:
        what = f"an option for --{flag}, such as {EXAMPLES[flag]}; may be repeated"
        parser.add_argument(f"--{flag}-option", action="append", default=[], metavar="KEY=VALUE", help=what)


def trace_options(arguments: argparse.Namespace) -> dict[str, Any]:
    """Return the options of ``--trace``. They are validated later, when the kind of the trace is known."""
    return parse_options(arguments, "trace", "Trace")


def dataset(arguments: argparse.Namespace) -> dict[str, Any]:
    """Return the validated settings of the data set that ``--images`` gives."""
    return _dataset(arguments, "images", "own_images")


def own_data(arguments: argparse.Namespace) -> dict[str, Any]:
    """Return the validated settings of the data set that ``--data`` gives."""
    return _dataset(arguments, "data", "own_data")


def _dataset(arguments: argparse.Namespace, flag: str, kind: str) -> dict[str, Any]:
    settings = {"kind": kind, **parse_options(arguments, flag, "Dataset")}
    components.check("dataset", settings, f"--{flag}-option")
    check(settings, "Dataset", f"--{flag}-option")
    return settings


def parse_options(arguments: argparse.Namespace, flag: str, schema_name: str) -> dict[str, Any]:
    """Parse the values of ``--<flag>-option`` with the types of the schema named ``schema_name``.

    Strings need no quotes, and lists need no brackets. The options of a user's network are in no schema, so they are
    read as YAML.
    """
    options: dict[str, Any] = {}
    undeclared = "any" if flag == "model" else "string"
    for pair in vars(arguments).get(f"{flag}_option", []):
        key, equals, value = pair.partition("=")
        if not vars(arguments)[flag]:
            raise ConfigError(
                f"--{flag}-option: works only together with --{flag}; for a study, set these options in its file"
            )
        if not equals:
            raise ConfigError(f"--{flag}-option: {pair!r} is not of the form key=value, such as {EXAMPLES[flag]}")
        schema = definitions()[schema_name]["properties"].get(key, {})
        kind = "object" if "$ref" in schema else schema.get("type", undeclared)
        if kind == "array" and schema.get("items", {}).get("type") == "integer":
            options.setdefault(key, []).extend(parse(f"[{value.strip('[]')}]", f"--{flag}-option: {key}"))
        elif kind == "array" or (key == "label_column" and value.startswith("[")):
            options.setdefault(key, []).extend(each.strip() for each in value.strip("[]").split(","))
        else:
            options[key] = value if kind == "string" else parse(value, f"--{flag}-option: {key}")
    return options
