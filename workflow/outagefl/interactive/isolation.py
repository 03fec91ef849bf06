"""Let each call of ``compare`` read the user's files as they are now, and leave the process as the call found it.

The library is written for processes that live for one command: plug-ins stay active, and what was read from a file is
remembered. A notebook lives longer, and its user edits files between two calls.
"""

import ast
import importlib
import os
import sys
from collections.abc import Iterable, Iterator, Mapping
from contextlib import ExitStack, contextmanager, suppress
from pathlib import Path
from types import ModuleType
from typing import Any

import numpy as np
import psutil

from outagefl import plugins
from outagefl.errors import ConfigError
from outagefl.own_modules import ignore_outdated_bytecode, is_own_path

LIBRARY = "outagefl."
# The caches of these modules and functions hold nothing of the user's, and are slow to fill. All others are cleared.
LASTING_CACHES = (
    "outagefl.analysis.figures.engine.figure_text.",
    "outagefl.conversion.",
    "outagefl.execution.cache.revisions.corrections",
    "outagefl.execution.cache.revisions.table",
    "outagefl.execution.gpu.",
    "outagefl.execution.provenance.",
    "outagefl.plugins._parse",  # by the text of the file
    "outagefl.plugins.api_exports",
    "outagefl.plugins.is_replaceable",
    "outagefl.simulation.training.kernels.",  # these also keep the machine code in memory
    "outagefl.study.formats.",
    "outagefl.study.validation.model_errors.",
    "outagefl.study.yaml_text._load",  # by the text of the file
)
CLOCK_TOLERANCE = 2.0  # seconds by which the reported start of a process may be too late


@contextmanager
def isolated() -> Iterator[None]:
    """Within the context, plug-ins are read anew. Afterwards, undo what they and the call have done to the process."""
    with ExitStack() as stack:
        stack.callback(_forget_files)
        stack.callback(_restore_environment, dict(os.environ))
        with suppress(FileNotFoundError):  # the working directory has been deleted
            stack.callback(os.chdir, os.getcwd())
        stack.enter_context(np.errstate())
        stack.enter_context(_imports_restored())
        _forget_files()
        ignore_outdated_bytecode()
        _unload(name for name, module in _imported().items() if _is_plugin(name, module))
        yield


def unload_edited_helpers() -> None:
    """Have the user's modules that the active plug-ins import loaded again, if one of them may have been edited.

    These are the modules outside the plug-ins' folders, which the caller may have imported before.
    """
    helpers = _imported_helpers()
    start = psutil.Process().create_time() - CLOCK_TOLERANCE
    if any(file.stat().st_ctime > start for file in helpers.values()):
        _unload(helpers)


def _imported_helpers() -> dict[str, Path]:
    """Return the files of the user's imported modules that plug-ins import, directly or not, by the modules' names."""
    own_files = {name: Path(_file_of(module)) for name, module in _own_modules().items() if _file_of(module)}
    waiting = [file for folder in filter(Path.is_dir, plugins.folders()) for file in plugins.files(folder).values()]
    helpers: dict[str, Path] = {}
    while waiting:
        packages = set(_packages_imported_by(waiting.pop()))
        for name, file in own_files.items():
            if _package_of(name) in packages and name not in helpers and file.is_file():
                helpers[name] = file
                waiting.append(file)
    return helpers


def _packages_imported_by(file: Path) -> Iterator[str]:
    with suppress(ConfigError):  # a syntax error is reported when the file is needed
        for node in ast.walk(plugins.parse_module(file)):
            if isinstance(node, ast.Import):
                yield from (_package_of(alias.name) for alias in node.names)
            elif isinstance(node, ast.ImportFrom) and not node.level:
                yield _package_of(str(node.module))


@contextmanager
def _imports_restored() -> Iterator[None]:
    """Afterwards, restore the import paths and the user's modules. Libraries that were imported stay."""
    modules, search_path = _imported(), list(sys.path)
    finders = list(sys.meta_path)
    package_paths = {name: list(path) for name, path in _package_paths().items()}
    try:
        yield
    finally:
        current = _imported()
        of_plugins = [name for name, module in current.items() if _is_plugin(name, module)]
        _unload(name for name in (*of_plugins, *_own_modules()) if current[name] is not modules.get(name))
        _put_back(modules)
        for name, path in _package_paths().items():
            path[:] = package_paths.get(name, filter(_is_packaged, list(path)))
        of_libraries = [folder for folder in sys.path if folder not in search_path and not is_own_path(str(folder))]
        sys.path[:] = search_path + of_libraries
        sys.meta_path[:] = [each for each in sys.meta_path if each in finders or not _is_ours(each)]


def _is_ours(finder: object) -> bool:
    return str(getattr(finder, "__module__", "")).startswith(LIBRARY)


def _imported() -> dict[str, ModuleType]:
    return {name: module for name, module in sys.modules.copy().items() if isinstance(module, ModuleType)}


def _attributes(module: ModuleType) -> dict[str, Any]:
    attributes: dict[str, Any] = object.__getattribute__(module, "__dict__")  # ``vars`` would load a lazy module
    return attributes


def _file_of(module: ModuleType) -> str:
    return str(_attributes(module).get("__file__") or "")


def _package_of(name: str) -> str:
    return name.partition(".")[0]


def _is_packaged(path: str) -> bool:
    return path.startswith(f"{plugins.PACKAGE}{os.sep}")


def _is_plugin(name: str, module: ModuleType) -> bool:
    """Return whether a module was imported under the library's name, but not from one of the library's files."""
    if not name.startswith(LIBRARY):
        return False
    return _attributes(module).get("__spec__") is not None and not _is_packaged(_file_of(module))


def _own_modules() -> dict[str, ModuleType]:
    """Return the user's modules outside plug-ins, except packages with compiled parts, which cannot be loaded twice."""
    modules = _imported()
    own: set[str] = set()
    excluded = {"outagefl", "__main__"}
    for name, module in modules.items():
        if file := _file_of(module):
            is_own_source = file.endswith(".py") and is_own_path(file)
            (own if is_own_source else excluded).add(_package_of(name))
    packages = own - excluded
    return {name: module for name, module in modules.items() if _package_of(name) in packages}


def _package_paths() -> dict[str, list[str]]:
    """Return the import path of each package of the library, which plug-ins extend."""
    packaged = {name: module for name, module in _imported().items() if _is_packaged(_file_of(module))}
    return {name: module.__path__ for name, module in packaged.items() if "__path__" in vars(module)}  # type: ignore[misc]


def _unload(names: Iterable[str]) -> None:
    """Make Python forget modules, also as attributes of the packages that stay."""
    unloaded = {name: sys.modules.pop(name) for name in list(names)}
    for name, module in unloaded.items():
        package, _, member = name.rpartition(".")
        if package in sys.modules and _attributes(sys.modules[package]).get(member) is module:
            delattr(sys.modules[package], member)


def _put_back(modules: Mapping[str, ModuleType]) -> None:
    """Register again those of the modules that have been unloaded."""
    missing = {name: module for name, module in modules.items() if name not in sys.modules}
    sys.modules.update(missing)
    for name, module in missing.items():
        package, _, member = name.rpartition(".")
        if package in sys.modules:
            _attributes(sys.modules[package]).setdefault(member, module)


def _restore_environment(variables: Mapping[str, str]) -> None:
    for name in os.environ.keys() - variables.keys():
        del os.environ[name]
    os.environ.update(variables)


def _forget_files() -> None:
    """Clear what Python and the library remember of files, and of the warnings that they have given."""
    importlib.invalidate_caches()
    for name, module in _imported().items():
        if not name.startswith(LIBRARY):
            continue
        for member, value in vars(module).copy().items():
            is_cache = hasattr(type(value), "cache_clear")
            if is_cache and not _is_lasting(value, f"{name}.{member}"):
                value.cache_clear()
    plugins.note_possible_edits()


def _is_lasting(function: Any, name: str) -> bool:
    """Return whether a cached function is in ``LASTING_CACHES`` under this name, or under the one that defines it."""
    origin = f"{getattr(function, '__module__', '')}.{getattr(function, '__name__', '')}"
    return name.startswith(LASTING_CACHES) or origin.startswith(LASTING_CACHES)
