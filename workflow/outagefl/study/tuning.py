"""Tuning with an equal budget: turn an experiment's search space into the trials of each method.

A tuned run lists its trials under ``tuning`` in its spec. The trials are trained first, and the run takes the values of
the best one (``simulation.scores.best_trial``). If the space has ranges, ``tuning`` holds only the first trial and the
values that each key may take, and ``simulation.range_search`` selects further trials from the results.
"""

import hashlib
import math
from collections.abc import Mapping
from functools import cache
from itertools import combinations, product
from typing import Any

import numpy as np

from outagefl import components
from outagefl.errors import ConfigError, require_known
from outagefl.study.formats.tune import Range, Tune
from outagefl.study.lookup import get_dotted
from outagefl.study.ranges import range_axis
from outagefl.study.resolve import TUNING, UNSCORED, check_spec, chosen_option, dotted_keys, with_value
from outagefl.study.typed_run import Spec as Spec  # noqa: PLC0414 (programs import it from here)
from outagefl.study.validation import limits

FACTOR = "hyperparameters"  # a column in the index of an experiment with ``tune``
UNTUNED = "untuned"
TUNED = "tuned"
SHOWN = {"tables": "tuned_values", "figures": "sensitivity"}  # added to every tuned experiment
# Methods are compared in pairs of runs that share these keys, so they cannot be tuned.
SHARED = (
    *("study", "engine", "seed", "clients", "rounds", "horizon", "evaluation"),
    *("dataset", "partition", "topology", "links", "speeds", "channel", "availability"),
    *("devices", "slots", "slot_minutes", "round_seconds", "offline"),
)

# The ranges of the step sizes that ``outagefl.compare(tune=True)`` searches, in runs that have them.
STEP_SIZES = {"training.learning_rate": {"low": 0.01, "high": 1}, "server_learning_rate": {"low": 0.5, "high": 4}}

Space = dict[str, Any]  # dotted key → a list of values, or a Range


def searched_keys(tune: Tune) -> list[str]:
    """The dotted keys that any method searches."""
    return sorted(set(tune.space).union(*tune.method_spaces.values()))


def tuned_keys(spec: Mapping[str, Any]) -> list[str]:
    """The dotted keys whose values a run takes from its best trial."""
    return list(spec[TUNING]["trials"][0]) if TUNING in spec else []


def tuned_specs(tune: Tune, specs: Mapping[str, Spec], tail: float, where: str) -> dict[str, Spec]:
    """Add the tuning trials to the spec of each method in one setting, and return the specs by method.

    Args:
        tune: The experiment's tuning settings.
        specs: The untuned spec of each method.
        tail: The final part of a run over which a trial's score is averaged.
        where: The location in the configuration, for error messages.

    Raises:
        ConfigError: A key cannot be tuned, a value is invalid for a run, or a grid has too few points.
    """
    _check_keys(tune, specs, where)
    spaces = {method: _method_space(tune, method, spec) for method, spec in specs.items()}
    if tune.has_ranges:
        searches = {name: _range_search(tune, specs[name], spaces[name], f"{where}, method {name}") for name in specs}
    else:
        count = _budget(tune, spaces, where)
        searches = {name: {"trials": _grid_trials(specs[name], spaces[name], count)} for name in specs}
    tuned = {}
    for method, spec in specs.items():
        search = searches[method] | {"seeds": sorted(tune.seeds), "holdout": tune.holdout, "tail": tail}
        unscored = 0 if tune.curves else _unscored_rounds(spec, tail)
        if unscored:
            search[UNSCORED] = unscored
        tuned[method] = {**with_value(spec, search["trials"][0]), TUNING: search}
        check_spec({**tuned[method], "seed": 0}, f"{where}, method {method}")
    return tuned


def _unscored_rounds(spec: Spec, tail: float) -> int:
    """Return the number of rounds before the ``tail``. A run that is measured in seconds has none."""
    rounds = spec.get("rounds") or 0
    scored = tail if tail > 1 else tail * rounds
    return max(0, math.floor(rounds - scored))


def _grid_trials(spec: Spec, space: Space, count: int) -> list[dict[str, Any]]:
    points = subsample_grid(tuple(map(len, space.values())), count, _untuned_point(spec, space))
    return [{key: space[key][index] for key, index in zip(space, point, strict=True)} for point in points]


def _range_search(tune: Tune, spec: Spec, space: Space, where: str) -> dict[str, Any]:
    """The first trial, the axes and the budget of one method in a search with ranges."""
    if not space:
        raise ConfigError(
            f"{where}: has none of the keys {', '.join(searched_keys(tune))} (expected: a key that every method has, "
            "such as training.learning_rate, or keys of its own under method_spaces)"
        )
    axes = {}
    for key, values in space.items():
        own = get_dotted(spec, key)
        if isinstance(values, Range):
            axes[key] = range_axis(key, values, spec, own, f"{where}: {key}")
        else:
            axes[key] = _list_axis(values, own)
    first = {key: axis["values"][axis["start"]] for key, axis in axes.items()}
    _check_reachable(with_value(spec, first), axes, where)
    return {"trials": [first], "axes": axes, "budget": tune.budget, "tolerance": tune.tolerance}


def _check_reachable(spec: Spec, axes: Mapping[str, Any], where: str) -> None:
    """Reject invalid values now, and not hours later when the search reaches them.

    Every listed value and both ends of each range are checked. Two keys can conflict, as Adam does with a momentum, so
    the ends of all axes are also checked in pairs.
    """
    singles = []
    ends = []
    for key, axis in axes.items():
        values = axis["values"]
        outer = values if axis["kind"] == "names" else [values[0], values[-1]]
        singles += [{key: value} for value in (outer if axis["kind"] == "range" else values)]
        ends.append([{key: value} for value in outer])
    pairs = [one | other for first, second in combinations(ends, 2) for one, other in product(first, second)]
    for trial in (*singles, *pairs):
        try:
            check_spec({**with_value(spec, trial), "seed": 0}, where)
        except ConfigError as error:
            reached = [f"{key}: {value}" for key, value in trial.items() if axes[key]["kind"] == "range"]
            if not reached:
                raise
            advice = f"the search may reach {' and '.join(reached)}, which a min or a max in the range can prevent"
            raise ConfigError(f"{error}; {advice}") from None


def _list_axis(values: list[Any], own: Any) -> dict[str, Any]:
    """The axis of a key whose values are listed. The search never leaves them. As in a grid, 0 counts as a limit."""
    return {
        "values": values,
        "start": values.index(own) if own in values else (len(values) - 1) // 2,
        "low": 0,
        "high": len(values) - 1,
        "limits": [values[0] == 0, values[-1] == 0],
        "kind": "list" if are_numbers(values) else "names",
    }


def _check_keys(tune: Tune, specs: Mapping[str, Spec], where: str) -> None:
    for key in searched_keys(tune):
        if not _is_tunable(key):
            raise ConfigError(
                f"{where}: {key} cannot be tuned, since paired runs share their scenario and keep their kinds "
                "(expected: a hyperparameter, such as training.learning_rate or an option of a rule)"
            )
    require_known("method", tune.method_spaces, specs, f"{where}.method_spaces")
    valid = {method: _tunable_keys(spec) for method, spec in specs.items()}
    require_known("key", tune.space, set().union(*valid.values()), f"{where}.space")
    for method, space in tune.method_spaces.items():
        require_known("key", space, valid[method], f"{where}.method_spaces.{method}")


def _tunable_keys(spec: Spec) -> set[str]:
    """Return the dotted keys that a run can tune, including options that are left at their defaults."""
    keys = set(dotted_keys(spec))
    for field, family in {"rule": f"{spec['engine']} rule", "model": "model", "backbone": "backbone"}.items():
        if field in spec:
            keys |= {f"{field}.{option}" for option in components.signatures(family)[spec[field]["kind"]]}
    return set(filter(_is_tunable, keys))


def _is_tunable(key: str) -> bool:
    field, *path = key.split(".")
    return (
        field not in SHARED
        and key not in ("rule", "model", "training", "backbone")
        and path != ["kind"]
        and len(path) < 2
    )


def _method_space(tune: Tune, method: str, spec: Spec) -> Space:
    """Return the part of the search space that applies to a method. ``best_mean`` candidates add a dimension."""
    space = tune.space | tune.method_spaces.get(method, {})
    if option := chosen_option(spec):
        space.setdefault(f"rule.{option}", spec["rule"][option]["candidates"])
    own = {key: space[key] for key in sorted(space.keys() & _tunable_keys(spec))}
    return {key: values if isinstance(values, Range) else sorted_values(values) for key, values in own.items()}


def are_numbers(values: list[Any]) -> bool:
    """Return whether all values are numbers, and so can be ordered along an axis."""
    return all(type(value) in (int, float) for value in values)


def sorted_values(values: list[Any]) -> list[Any]:
    """Sort values into a canonical order, so that the order in the study's file does not matter."""
    return sorted(values) if are_numbers(values) else sorted(values, key=str)


def _budget(tune: Tune, spaces: Mapping[str, Space], where: str) -> int:
    """Return the number of trials, which is the same for every method."""
    sizes = {method: math.prod(map(len, space.values())) for method, space in spaces.items()}
    count = tune.trials or max(2, min(sizes.values()))
    for method, size in sizes.items():
        limits.GRID.require(size, f"{where}: the grid of {method}")
        if size < count:
            raise ConfigError(
                f"{where}: the grid of {method} has size {size}, and every method gets {count} trials (expected: "
                f"{count} to {limits.GRID.most:,} combinations of values of the keys that apply to the method; add "
                "values under method_spaces, or change trials)"
            )
    limits.TRIALS.require(count, f"{where}.trials", "without this key, the whole grid")
    return count


def _untuned_point(spec: Spec, space: Space) -> tuple[int, ...] | None:
    """Return the grid position of the study's untuned values, or None if they are not on the grid.

    A sparse search includes this point, because otherwise tuning could make a method worse.
    """
    point = []
    for key, values in space.items():
        value = get_dotted(spec, key)
        if value not in values:
            return None
        point.append(values.index(value))
    return tuple(point)


@cache
def subsample_grid(shape: tuple[int, ...], count: int, first: tuple[int, ...] | None = None) -> list[tuple[int, ...]]:
    """Select points of a grid deterministically, using the values of each axis about equally often.

    Args:
        shape: The number of values on each axis.
        count: The number of points to select.
        first: A point that must be selected, if any.

    Returns:
        The selected points in sorted order, each with one index per axis.
    """
    # The points enter cache keys, so shuffle with a hash, which is the same in every version of Python and NumPy.
    points = sorted(product(*map(range, shape)), key=lambda point: hashlib.sha256(repr(point).encode()).digest())
    points.sort(key=lambda point: point != first)
    axes = np.array(points).T.copy()
    uses = np.zeros(len(points))  # how often each point's values have been taken
    taken = []
    for _ in range(count):
        rarest = int(uses.argmin())
        uses += (axes == axes[:, [rarest]]).sum(axis=0)
        uses[rarest] = np.inf
        taken.append(points[rarest])
    return sorted(taken)
