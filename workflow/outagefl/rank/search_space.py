"""The search space of ``outagefl rank``: the step sizes and each rule's main option, unless the user says otherwise."""

from collections.abc import Mapping
from typing import Any

from outagefl.study.config import merge
from outagefl.study.engines import engine_of
from outagefl.study.standard_ranges import ranges_of_rule

EXPERIMENT = "rules"
RATE = "training.learning_rate"
# If the user's changes list values and give no range, the search is a fixed grid. This is its default.
GRID = [0.01, 0.03, 0.1, 0.3, 1, 3, 10, 30]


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
    spaces = [tune.get("space", {}), *tune.get("method_spaces", {}).values()]
    given = [values for space in spaces for values in space.values()]
    has_list = any(isinstance(values, list) for values in given)
    has_range = any(isinstance(values, Mapping) for values in given)
    if has_list and not has_range:
        base: dict[str, Any] = {"space": {RATE: GRID}}
    else:
        factors = experiment.get("factors", {})
        taken = {*factors, *tune.get("space", {})}
        base = {"space": {key: each for key, each in defaults["space"].items() if key not in factors}}
        for name in experiment.get("methods", methods):
            method = methods.get(name, {})
            ranges = ranges_of_rule(method.get("rule"), engine_of(study, method), defaults)
            if space := {key: each for key, each in ranges.items() if key not in taken}:
                base.setdefault("method_spaces", {})[name] = space
    return {**study, "experiments": {**study["experiments"], EXPERIMENT: {**experiment, "tune": merge(base, tune)}}}
