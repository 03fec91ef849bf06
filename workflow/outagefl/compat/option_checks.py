"""``outagefl.inputs.checks`` of 93484b3, with which plug-ins check their options."""

from collections.abc import Collection
from math import inf, isfinite
from typing import TypeGuard

from outagefl.errors import InputError, unknown


def number(key: str, value: object, low: float, high: float = inf) -> None:
    """Raise InputError unless the value is a finite number from ``low`` to ``high``."""
    if not (_is_finite(value) and low <= value <= high):
        raise InputError(f"{key}: {value!r} is not a number {_limits(low, high)}")


def positive(key: str, value: object, high: float = inf) -> None:
    """Raise InputError unless the value is a finite number above 0 and at most ``high``."""
    if not (_is_finite(value) and 0 < value <= high):
        limit = "" if high == inf else f" up to {high}"
        raise InputError(f"{key}: {value!r} is not a finite number above 0{limit}")


def whole(key: str, value: object, low: int, high: float = inf) -> None:
    """Raise InputError unless the value is a whole number from ``low`` to ``high``."""
    if not (type(value) is int and low <= value <= high):
        raise InputError(f"{key}: {value!r} is not a whole number {_limits(low, high)}")


def choice(key: str, value: object, valid: Collection[str]) -> None:
    """Raise InputError unless the value is a ``valid`` name."""
    if value not in list(valid):
        raise InputError(f"{key}: {unknown('value', value, valid)}")


def _is_finite(value: object) -> TypeGuard[float]:
    return isinstance(value, int | float) and not isinstance(value, bool) and isfinite(value)


def _limits(low: float, high: float) -> str:
    return f"of at least {low}" if high == inf else f"from {low} to {high}"
