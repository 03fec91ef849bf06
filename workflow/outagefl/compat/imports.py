"""Imports by old names. Each gives the very object that today's name gives, so no module is executed twice."""

import pkgutil
from collections.abc import Callable, Mapping
from importlib import import_module
from importlib.machinery import ModuleSpec
from importlib.util import find_spec
from types import ModuleType
from typing import Any

from outagefl.compat.aliases import GUIDE, MOVED, REPLACED

PREFIX = "outagefl."


def current(name: str) -> str:
    """Today's form of a dotted name; ImportError, naming the successor, for one that has none."""
    if old := _entry(name, REPLACED):
        raise ImportError(f"{PREFIX}{old} was removed; its successor is {PREFIX}{REPLACED[old]} ({GUIDE})")
    if old := _entry(name, MOVED):
        return PREFIX + MOVED[old] + name.removeprefix(PREFIX + old)
    return name


def reached(name: str) -> set[str]:
    """Today's names of all that an import gives access to: the parts of an old module may lie in several now."""
    today = current(name)
    if today == name:
        return {name}
    inside = name.removeprefix(PREFIX).removesuffix(".*")
    return {today, *(PREFIX + new for old, new in MOVED.items() if old.rpartition(".")[0] == inside)}


def _entry(name: str, table: Mapping[str, str]) -> str:
    """The longest key of a table that a dotted name begins with; empty if there is none."""
    key = name.removeprefix(PREFIX) if name.startswith(PREFIX) else ""
    while key and key not in table:
        key = key.rpartition(".")[0]
    return key


def old_names(module: str) -> Callable[[str], Any]:
    """The ``__getattr__`` of a module from which names have moved away."""

    def look_up(name: str) -> Any:
        old = f"{module}.{name}"
        if name.startswith("__") or current(old) == old:
            raise AttributeError(f"module {module!r} has no attribute {name!r}")
        return import_module(old) if _is_module(current(old)) else pkgutil.resolve_name(current(old))

    return look_up


def _is_module(name: str) -> bool:
    try:
        return find_spec(name) is not None
    except ModuleNotFoundError:
        return False


class OldModules:
    """A finder and loader, for the end of ``sys.meta_path``, of the modules that have moved."""

    def find_spec(self, name: str, _path: object = None, _target: object = None, /) -> ModuleSpec | None:
        """The spec of a stand-in for an old module; None for any other name."""
        if current(name) == name or not _is_module(current(name)):
            return None
        return ModuleSpec(name, self, is_package=True)  # type: ignore[arg-type]  # importlib.abc is slow to import

    def create_module(self, _spec: ModuleSpec) -> None:
        """Leave it to Python."""

    def exec_module(self, module: ModuleType) -> None:
        """Make the stand-in pass every name on."""
        today = import_module(current(module.__name__))
        public = [name for name in vars(today) if not name.startswith("_")]
        vars(module).update(__getattr__=old_names(module.__name__), __all__=public, __file__=None)
