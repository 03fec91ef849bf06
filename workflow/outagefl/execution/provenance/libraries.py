"""Find the installed libraries that a user's own code imports, so that a run can record their versions."""

import ast
import sys
from collections.abc import Iterable, Iterator, Mapping
from functools import cache
from importlib.metadata import packages_distributions, version

from outagefl.execution.cache.fingerprint import source_of
from outagefl.plugins import PACKAGE, parse_module

ALWAYS_RECORDED = {"outagefl", "torch", "torchvision", "numpy"}


def imported_libraries(modules: Iterable[str]) -> dict[str, str]:
    """Return the version of each distribution that the plug-ins among these modules import, by its name."""
    files = [file for file in map(source_of, modules) if file and PACKAGE not in file.parents]
    imported = {name.partition(".")[0] for file in files for name in _imports(parse_module(file))}
    others = sorted(imported - ALWAYS_RECORDED - sys.stdlib_module_names)
    return {name: version(name) for package in others for name in _distributions().get(package, ())}


def _imports(tree: ast.AST) -> Iterator[str]:
    for node in ast.walk(tree):
        match node:
            case ast.Import(names=names):
                yield from (alias.name for alias in names)
            case ast.ImportFrom(module=str(module), level=0):
                yield module


@cache
def _distributions() -> Mapping[str, list[str]]:
    """Return the distributions that provide each top-level package. This reads the metadata of all, so it is slow."""
    return packages_distributions()
