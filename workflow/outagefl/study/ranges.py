"""Turn a range in a search space into an axis: the list of values that the search may try for one key.

An axis extends far beyond the initial range, up to the hard limits set by the key's declaration or by the range's
``min`` and ``max``. It is written into the spec of a tuned run, in the form of ``simulation.range_search.Axis``.
"""

import math
import sys
from collections.abc import Mapping
from dataclasses import dataclass
from typing import Any

from outagefl.errors import ConfigError
from outagefl.study.formats.descriptions import describe_values
from outagefl.study.formats.json_schema import definitions
from outagefl.study.formats.tune import Range
from outagefl.study.resolve import COMPONENTS
from outagefl.study.spec import RUNS
from outagefl.study.validation import limits
from outagefl.study.validation.options import option_schemas

LOG_STEP = 2.0  # the default factor between neighbouring values
LINEAR_STEPS = 4  # by default, a linear range is divided into this many steps
LOG_REACH = 20_000  # the factor by which a logarithmic axis extends beyond each end of its initial range
MOST_STEPS = 40  # the maximum number of steps beyond each end of the initial range, on either scale
HALVINGS = 3  # an excluded limit, such as a momentum of 1, is approached by halving the distance this often
# Larger values of these keys take more time or memory and often score better, so their ranges need a max.
COSTLY = ("training.steps", "training.batch_size")


@dataclass(frozen=True)
class _Limit:
    """One end of the values that a key admits. Infinite where there is no limit."""

    value: float
    included: bool


def range_axis(key: str, given: Range, spec: Mapping[str, Any], own: Any, where: str) -> dict[str, Any]:
    """Build the axis of a key that has a range.

    Args:
        key: The dotted key.
        given: Its range.
        spec: The method's untuned spec.
        own: The key's value in that spec, or None. If it is within the range, the search starts there.
        where: The location of the range in the configuration, for error messages.

    Raises:
        ConfigError: The key is not numeric, or the range contains values that the key does not allow.
    """
    declared = _declaration(key, given, spec, where)
    is_integer = given.integer or declared.get("type") == "integer"
    _check_range(key, given, declared, where, is_integer=is_integer)
    lower = _limit(given.min, declared.get("minimum"), declared.get("exclusiveMinimum"), -math.inf)
    upper = _limit(given.max, declared.get("maximum"), declared.get("exclusiveMaximum"), math.inf)
    if is_integer:
        lower = _integer_limit(lower, inward=1)
        upper = _integer_limit(upper, inward=-1)

    has_own = type(own) in (int, float) and given.low <= own <= given.high
    anchor = own if has_own else given.low
    lattice = _lattice(given, anchor, where, is_integer=is_integer)
    inside = [value for value in lattice if lower.value < value < upper.value] or [given.low]
    below = _values_at_limit(lower, inside[0], is_reached=lattice[0] <= lower.value)
    above = _values_at_limit(upper, inside[-1], is_reached=lattice[-1] >= upper.value)
    if given.is_logarithmic and lower == _Limit(0, included=True):
        below = [0]  # a logarithmic axis never reaches 0, but 0 usually disables an option and is worth a trial
    values = sorted({round(value) if is_integer else float(value) for value in (*below, *inside, *above)})

    low = _nearest_index(values, given.low)
    high = _nearest_index(values, given.high)
    start = _nearest_index(values, own) if has_own else (low + high) // 2
    limited = [bool(below), bool(above)]
    return {"values": values, "start": start, "low": low, "high": high, "limits": limited, "kind": "range"}


def _declaration(key: str, given: Range, spec: Mapping[str, Any], where: str) -> dict[str, Any]:
    """The JSON schema of the numbers that a key admits. It is empty for an option that declares nothing."""
    field, _, option = key.partition(".")
    if not option:
        declared = definitions()[RUNS[spec["engine"]].__name__]["properties"]
    elif field == "training":
        declared = definitions()["Training"]["properties"]
    elif field == "model":
        declared = definitions()["Model"]["properties"] | option_schemas("model", spec["model"]["kind"])
    elif field == "rule":
        declared = option_schemas(f"{spec['engine']} rule", spec["rule"]["kind"])
    elif field == "backbone":
        declared = option_schemas(field, spec[field]["kind"])
    else:
        return _declaration_in_component(key, given, spec, where)
    return _numbers(key, declared.get(option or field, {}), where)


def _declaration_in_component(key: str, given: Range, spec: Mapping[str, Any], where: str) -> dict[str, Any]:
    """The same for an option of a cohort, a clock or an objective."""
    field, _, option = key.partition(".")
    declared = definitions().get(field.capitalize(), {}).get("properties", {})
    if field in COMPONENTS:
        declared = declared | option_schemas(field, spec[field]["kind"])
    numbers = _numbers(key, declared.get(option, {}), where)
    # Axes enter cache keys. Those of these ranges are cached without the declared limits, so they must stay without.
    if numbers["type"] != "integer" or given.integer:
        return {"type": "number"}
    return {**numbers, "maximum": spec["clients"]} if key == "cohort.size" else numbers


def _numbers(key: str, schema: Mapping[str, Any], where: str) -> dict[str, Any]:
    """The numeric form in a key's schema. Raises ConfigError if it has none."""
    for form in schema.get("anyOf", [schema]):
        types = form.get("type", "number")
        for name in ("number", "integer"):
            if name in (types if isinstance(types, list) else [types]) and "enum" not in form:
                return {**form, "type": name}
    raise ConfigError(
        f"{where}: a range (expected: a list of values, since {key} takes {describe_values(schema) or 'text'})"
    )


def _check_range(key: str, given: Range, declared: Mapping[str, Any], where: str, *, is_integer: bool) -> None:
    """Raise ConfigError for a number in the range that the key does not admit."""
    for name, value in given.model_dump(include={"low", "high", "min", "max"}, exclude_none=True).items():
        is_admitted = (
            declared.get("minimum", -math.inf) <= value <= declared.get("maximum", math.inf)
            and declared.get("exclusiveMinimum", -math.inf) < value < declared.get("exclusiveMaximum", math.inf)
            and (not is_integer or float(value).is_integer())
        )
        if not is_admitted:
            expected = describe_values({**declared, "type": "integer" if is_integer else "number"})
            raise ConfigError(f"{where}.{name}: {value:g} (expected: {expected})")
    if given.max is None and (key in COSTLY or (key.startswith("model.") and is_integer)):
        raise ConfigError(f"{where}: has no max (expected: a max, since larger values take more time or memory)")


def _limit(given: float | None, included: float | None, excluded: float | None, absent: float) -> _Limit:
    if given is not None:
        return _Limit(given, included=True)
    if included is not None:
        return _Limit(included, included=True)
    return _Limit(absent if excluded is None else excluded, included=False)


def _integer_limit(limit: _Limit, inward: int) -> _Limit:
    """Return the outermost integer within a limit. ``inward`` is 1 for a lower limit and −1 for an upper one."""
    if math.isinf(limit.value):
        return limit
    value = inward * math.ceil(inward * limit.value)
    return _Limit(value + inward if value == limit.value and not limit.included else value, included=True)


def _lattice(given: Range, anchor: float, where: str, *, is_integer: bool) -> list[float]:
    """Evenly spaced values on the range's scale that pass through ``anchor``, regardless of limits."""
    if given.is_logarithmic:
        step = math.log(given.step or LOG_STEP)
        below, above = (abs(math.log(end) - math.log(anchor)) / step for end in (given.low, given.high))
        beyond = min(MOST_STEPS, math.ceil(math.log(LOG_REACH) / step))
    else:
        step = given.step or (given.high - given.low) / LINEAR_STEPS
        step = max(1, round(step)) if is_integer else step
        below, above = (abs(end - anchor) / step for end in (given.low, given.high))
        beyond = MOST_STEPS
    limits.RANGE_STEPS.require(round(min(below + above, sys.float_info.max)), where)

    values = []
    for index in range(-round(below) - beyond, round(above) + beyond + 1):
        # Rounding keeps values readable, and the same on machines whose exp() differs in the last bit.
        if given.is_logarithmic:
            value = float(f"{anchor * math.exp(index * step):.6g}")
        else:
            value = float(f"{round(anchor / step + index, 9) * step:.8g}")
        values.append(value if index else anchor)
    if is_integer:
        return sorted({max(round(value), 1) if given.is_logarithmic else round(value) for value in values})
    return values


def _values_at_limit(limit: _Limit, last: float, *, is_reached: bool) -> list[float]:
    """Return the values between an axis's ``last`` regular value and a limit. Empty if the limit is not reached."""
    if not is_reached:
        return []
    if limit.included:
        return [limit.value]
    return [float(f"{limit.value + (last - limit.value) / 2**count:.8g}") for count in range(1, HALVINGS + 1)]


def _nearest_index(values: list[float], wanted: float) -> int:
    return min(range(len(values)), key=lambda index: abs(values[index] - wanted))
