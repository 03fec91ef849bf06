"""Look up a dotted key in a spec."""

from collections.abc import Mapping
from typing import Any


def get_dotted(spec: Any, key: str, default: Any = None) -> Any:
    """Return the value of a dotted key such as ``partition.alpha``, or ``default`` if the spec has no such key."""
    for name in key.split("."):
        if not isinstance(spec, Mapping) or name not in spec:
            return default
        spec = spec[name]
    return spec


def without_option(spec: Mapping[str, Any], key: str) -> dict[str, Any]:
    """Return a spec without one option of a component, such as ``partition.draws``. The spec need not have it."""
    field, option = key.split(".")
    if not isinstance(spec.get(field), Mapping):
        return dict(spec)
    return {**spec, field: {name: value for name, value in spec[field].items() if name != option}}
