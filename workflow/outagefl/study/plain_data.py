"""Copy and recognise nested dictionaries and lists. Planning does both thousands of times."""

import pickle
from typing import TypeVar, cast

Content = TypeVar("Content")


def copy_nested(value: Content) -> Content:
    """Copy nested dictionaries and lists, which is several times as fast as ``deepcopy``."""
    if isinstance(value, dict):
        return cast("Content", {key: copy_nested(each) for key, each in value.items()})
    if isinstance(value, list):
        return cast("Content", [copy_nested(each) for each in value])
    return value


def memo_key(value: object) -> bytes | str:
    """Return a key for a cache in memory, faster than ``repr``. Equal values may get different keys."""
    try:
        return pickle.dumps(value)
    except (pickle.PicklingError, AttributeError, TypeError):  # not plain data, which validation will report
        return repr(value)
