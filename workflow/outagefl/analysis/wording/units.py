"""Choose the unit in which a time or an amount of data is easy to read."""

from collections.abc import Mapping

TIME_UNITS = {"s": 1.0, "min": 60.0, "h": 3600.0, "days": 86400.0}  # in seconds
BYTE_UNITS = {"kB": 1e-3, "MB": 1.0, "GB": 1e3, "TB": 1e6}  # in megabytes


def readable_unit(value: float, units: Mapping[str, float]) -> tuple[str, float]:
    """Return the name and size of the largest unit of which the value is at least 3, or else of the smallest unit.

    Args:
        value: The value to be shown.
        units: The size of each unit by its name, ascending.
    """
    fitting = [(name, size) for name, size in units.items() if value >= 3 * size]
    return fitting[-1] if fitting else next(iter(units.items()))
