"""The ranges that tuning searches unless it is told otherwise: the step sizes, and the main option of each rule."""

from collections.abc import Collection, Mapping
from typing import Any

from outagefl import components, packaged
from outagefl.study.formats.tune import Tune
from outagefl.study.typed_run import Spec
from outagefl.study.validation.declarations import declared_constant
from outagefl.study.yaml_text import read_yaml

FILE = "config/rank/search.yaml"
SERVER_RATE = "server_learning_rate"
SPREAD = 4  # the initial range of a plug-in's option extends by this factor below and above its value

Ranges = dict[str, Any]  # dotted key → a range or a list of values, as in a study's file


def read_ranges() -> dict[str, Any]:
    """Return each engine's part of the file."""
    return read_yaml(packaged.find(FILE))


def with_standard_ranges(tune: Tune, specs: Mapping[str, Spec], factors: Collection[str]) -> Tune:
    """Add the standard ranges to each method's search. The experiment's own ranges and its factors take precedence."""
    by_engine = read_ranges()
    given = tune.model_dump(exclude_unset=True)
    spaces = given.get("method_spaces", {})
    for method, spec in specs.items():
        of_engine = by_engine[spec["engine"]]
        standard = of_engine["space"] | ranges_of_rule(spec["rule"], spec["engine"], of_engine)
        free = {key: values for key, values in standard.items() if key not in (*factors, *tune.space)}
        spaces[method] = free | spaces.get(method, {})
    return Tune.model_validate(given | {"method_spaces": spaces})


def ranges_of_rule(rule: Any, engine: str, of_engine: Mapping[str, Any]) -> Ranges:
    """Return the range of a rule's main option, and that of the server learning rate if the rule needs its own.

    An option that the value 0 disables is not searched.

    Args:
        rule: The rule's settings.
        engine: Its engine.
        of_engine: That engine's part of the file.
    """
    if not isinstance(rule, Mapping) or "kind" not in rule:
        return {}
    # A plug-in may have the name of one of our rules, but other options.
    is_packaged = components.is_packaged(f"{engine} rule", str(rule["kind"]))
    listed = of_engine["options"].get(rule["kind"]) if is_packaged else None
    options = listed or _declared_option(rule, engine)
    ranges = {f"rule.{option}": values for option, values in options.items() if rule.get(option) != 0}
    server_rates = of_engine.get("server_rates", {})
    if is_packaged and rule["kind"] in server_rates:
        ranges[SERVER_RATE] = server_rates[rule["kind"]]
    return ranges


def _declared_option(rule: Mapping[str, Any], engine: str) -> Ranges:
    """Return a range for the first non-negative numeric option in a rule's ``OPTION_SCHEMA``."""
    for option, declared in declared_constant(f"{engine} rule", rule["kind"], "OPTION_SCHEMA", {}).items():
        forms = declared.get("anyOf", [declared])
        schema = forms[0]
        is_number = all(form.get("type") in ("number", "integer") for form in forms)
        minimum = schema.get("minimum", schema.get("exclusiveMinimum", -1))
        if not is_number or minimum < 0:
            continue
        maximum = schema.get("maximum", schema.get("exclusiveMaximum"))
        low, high = _first_range(rule.get(option), minimum, maximum)
        if schema["type"] == "integer":
            low, high = int(low) + 1, int(high)
        if low < high:
            return {option: {"low": low, "high": high}}
    return {}


def _first_range(value: object, minimum: float, maximum: float | None) -> tuple[float, float]:
    """Return most of the interval that an option admits or, if that has no end, a range around its value."""
    if maximum is not None:
        width = maximum - minimum
        return minimum + 0.1 * width, minimum + 0.9 * width
    middle = value if isinstance(value, int | float) and value > minimum else minimum + 1
    return minimum + (middle - minimum) / SPREAD, middle * SPREAD
