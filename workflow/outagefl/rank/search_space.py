"""The search space of ``outagefl rank``: the step sizes and each rule's main option, unless the user says otherwise."""

from collections.abc import Mapping
from typing import Any

from outagefl import components
from outagefl.simulation.rules.gossip_view import GAMMA
from outagefl.study.config import merge
from outagefl.study.engines import engine_of
from outagefl.study.validation.declarations import declared_constant

EXPERIMENT = "rules"
RATE = "training.learning_rate"
SERVER_RATE = "server_learning_rate"
# If the user's changes list values and give no range, the search is a fixed grid. This is its default.
GRID = [0.01, 0.03, 0.1, 0.3, 1, 3, 10, 30]
SPREAD = 4  # the initial range of a plug-in's option extends by this factor below and above its value


def with_search(study: Mapping[str, Any], defaults: Mapping[str, Any], methods: Mapping[str, Any]) -> dict[str, Any]:
    """Return the study with its experiment's ``tune`` merged over the default search space.

    Args:
        study: The study with the user's changes.
        defaults: The key ``search`` of ``config/rank``. ``space`` has the ranges that all rules share, and ``options``
            has the range of the main option of each kind of rule. ``server_rates`` has the range of the server learning
            rate for the kinds of rules that need another one than that in ``space``.
        methods: The methods that are ranked, by name.
    """
    experiment = study.get("experiments", {}).get(EXPERIMENT)
    if not isinstance(experiment, Mapping) or not isinstance(experiment.get("tune"), Mapping):
        return dict(study)
    tune = experiment["tune"]
    given = [
        values
        for space in (tune.get("space", {}), *tune.get("method_spaces", {}).values())
        for values in space.values()
    ]
    if any(isinstance(values, list) for values in given) and not any(isinstance(each, Mapping) for each in given):
        base: dict[str, Any] = {"space": {RATE: GRID}}
    else:
        factors = experiment.get("factors", {})
        taken = {*factors, *tune.get("space", {})}
        base = {"space": {key: each for key, each in defaults["space"].items() if key not in factors}}
        for name in experiment.get("methods", methods):
            method = methods.get(name, {})
            rule, engine = method.get("rule"), engine_of(study, method)
            option = _main_option(rule, engine, defaults["options"])
            if _is_packaged(rule, engine) and (rate := defaults.get("server_rates", {}).get(rule["kind"])):
                option[SERVER_RATE] = rate
            if space := {key: each for key, each in option.items() if key not in taken}:
                base.setdefault("method_spaces", {})[name] = space
    return {**study, "experiments": {**study["experiments"], EXPERIMENT: {**experiment, "tune": merge(base, tune)}}}


def _main_option(rule: Any, engine: str, options: Mapping[str, Any]) -> dict[str, Any]:
    """Return the range of a rule's main option by dotted key. Empty if there is none, or the value 0 disables it."""
    if not isinstance(rule, Mapping) or "kind" not in rule:
        return {}
    ranges = (_is_packaged(rule, engine) and options.get(rule["kind"])) or _declared_option(rule, engine)
    return {f"rule.{option}": each for option, each in ranges.items() if rule.get(option) != 0}


def _is_packaged(rule: Any, engine: str) -> bool:
    """Return whether a rule is one of ours, and not a plug-in that may have the same name but other options."""
    return isinstance(rule, Mapping) and components.is_packaged(f"{engine} rule", str(rule.get("kind")))


def _declared_option(rule: Mapping[str, Any], engine: str) -> dict[str, Any]:
    """Return a range for the first non-negative numeric option in a plug-in's ``OPTION_SCHEMA``."""
    for option, declared in declared_constant(f"{engine} rule", rule["kind"], "OPTION_SCHEMA", {}).items():
        schema = declared["anyOf"][0] if declared == GAMMA else declared
        minimum = schema.get("minimum", schema.get("exclusiveMinimum", -1))
        if schema.get("type") not in ("number", "integer") or minimum < 0:
            continue
        maximum = schema.get("maximum", schema.get("exclusiveMaximum"))
        if maximum is not None:
            low, high = (minimum + share * (maximum - minimum) for share in (0.1, 0.9))
        else:
            middle = (
                rule[option] if isinstance(rule.get(option), int | float) and rule[option] > minimum else minimum + 1
            )
            low, high = minimum + (middle - minimum) / SPREAD, middle * SPREAD
        if schema["type"] == "integer":
            low, high = int(low) + 1, int(high)
        if low < high:
            return {option: {"low": low, "high": high}}
    return {}
