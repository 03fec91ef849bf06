"""Imports by old names. Each gives the very object that today's name gives, so no module is executed twice."""

import pkgutil
from collections.abc import Callable, Mapping, Sequence
from functools import wraps
from importlib import import_module
from importlib.machinery import ModuleSpec, PathFinder, SourceFileLoader
from importlib.util import find_spec
from types import ModuleType
from typing import Any

from outagefl.compat import calls
from outagefl.compat.aliases import (
    CHANGED_CALLS,
    GUIDE,
    METHOD_HOMES,
    MOVED,
    RENAMED_MEMBERS,
    REPLACED,
    RESTORED,
    RESTORED_METHODS,
)

PREFIX = "outagefl."
_ALL = MOVED | REPLACED
_WITH_OLD_NAMES = {name.rpartition(".")[0] for name in (*_ALL, *CHANGED_CALLS)} | {*RENAMED_MEMBERS, *RESTORED_METHODS}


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
    # The result enters the cache keys of plug-ins, which must not change when a module gets one of its names back.
    parts = [old for old in MOVED.keys() - RESTORED.keys() if old.rpartition(".")[0] == inside]
    return {today, *(PREFIX + MOVED[old] for old in parts)}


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
    """An import finder that makes old names importable, without any code in the modules that had them.

    A module that has moved is replaced by a stand-in that forwards every name. A module that still exists, but from
    which names have moved away, is loaded as usual and then gets a ``__getattr__`` for these names.
    """

    def find_spec(self, name: str, path: Sequence[str] | None = None, _target: object = None, /) -> ModuleSpec | None:
        """Return the spec of a module that has old names, or None to leave a module to Python's own finders."""
        if not name.startswith(PREFIX):
            return None
        if name.removeprefix(PREFIX) not in _WITH_OLD_NAMES and not _entry(name, _ALL):
            return None
        spec = PathFinder.find_spec(name, path)
        # Git leaves the folder of a moved package behind if it holds byte code. Such a folder has no origin.
        if spec and (spec.origin or current(name) == name):
            if type(spec.loader) is SourceFileLoader:
                spec.loader = _LoaderWithOldModules(name, spec.loader.path)
            return spec
        if current(name) == name or not _is_module(current(name)):
            return None
        return ModuleSpec(name, self, is_package=True)  # type: ignore[arg-type]  # importlib.abc is slow to import

    def create_module(self, _spec: ModuleSpec) -> None:
        """Let Python create the stand-in as an ordinary module."""

    def exec_module(self, module: ModuleType) -> None:
        """Make a stand-in forward every name to today's module."""
        today = import_module(current(module.__name__))
        public = [name for name in vars(today) if not name.startswith("_")]
        if not hasattr(today, "__path__"):  # `import *` of a package does not import its modules
            inside = module.__name__.removeprefix(PREFIX)
            public += [old.rpartition(".")[2] for old in MOVED if old.rpartition(".")[0] == inside]
        vars(module).update(__getattr__=old_names(module.__name__), __all__=public, __file__=None)


class _LoaderWithOldModules(SourceFileLoader):
    """Executes a module's source file, and then adds what serves its old names and old calls."""

    def exec_module(self, module: ModuleType) -> None:
        super().exec_module(module)
        vars(module).setdefault("__getattr__", old_names(module.__name__))
        for old, new in RENAMED_MEMBERS.get(module.__name__.removeprefix(PREFIX), {}).items():
            class_name, _, name = old.rpartition(".")
            owner = getattr(module, class_name) if class_name else module
            if new in vars(owner):  # a plug-in that replaces a packaged component may have only the old name
                setattr(owner, name, vars(owner)[new])
        for method in RESTORED_METHODS.get(module.__name__.removeprefix(PREFIX), ()):
            class_name, _, name = method.partition(".")
            setattr(getattr(module, class_name), name, _RestoredMethod(METHOD_HOMES.get(method, "methods"), name))
        for function, adapter in CHANGED_CALLS.items():
            inside, _, name = function.rpartition(".")
            if PREFIX + inside == module.__name__:
                setattr(module, name, _adapted(getattr(module, name), getattr(calls, adapter)))


class _RestoredMethod:
    """A method from ``compat``, imported on first use so that runs load no code outside their cache keys."""

    def __init__(self, home: str, name: str) -> None:
        self._home = home
        self._name = name

    def __get__(self, instance: object, owner: type | None = None) -> Any:
        return pkgutil.resolve_name(f"{PREFIX}compat.{self._home}:{self._name}").__get__(instance, owner)


def _adapted(function: Callable[..., Any], adapter: Callable[..., Any]) -> Callable[..., Any]:
    """Return a function with the same name and signature, whose calls go through an adapter of ``compat.calls``."""

    @wraps(function)
    def call(*arguments: Any, **keywords: Any) -> Any:
        return adapter(function, *arguments, **keywords)

    return call
