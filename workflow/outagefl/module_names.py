"""The top-level names of a component's module, and which of them it uses itself."""

import ast
from dataclasses import dataclass
from functools import cache
from pathlib import Path
from types import ModuleType

from outagefl.plugins import parse_module


@dataclass(frozen=True)
class ModuleNames:
    """The names of one module.

    Attributes:
        defined: Those that it defines, assigns or imports.
        unused: The public ones among them that it never reads.
        called: Those that it calls.
        values: Those that are evidently no functions, and that it never reads.
    """

    defined: frozenset[str] = frozenset()
    unused: frozenset[str] = frozenset()
    called: frozenset[str] = frozenset()
    values: frozenset[str] = frozenset()


@cache
def names_in(file: Path) -> ModuleNames:
    """Read the names of a file without importing it."""
    tree = parse_module(file)
    defined, read, called = set(), set(), set()
    for statement in tree.body:
        match statement:
            case ast.FunctionDef(name) | ast.Assign([ast.Name(name)]) | ast.AnnAssign(ast.Name(name)):
                defined.add(name)
            case ast.ImportFrom():
                defined |= {alias.asname or alias.name for alias in statement.names}
    for node in ast.walk(tree):
        match node:
            case ast.Name(name, ast.Load()):
                read.add(name)
            case ast.Call(ast.Name(name)):
                called.add(name)
    unused = {name for name in defined - read if not name.startswith("_")}
    literals = ast.Constant | ast.List | ast.Tuple | ast.Set | ast.Dict
    assignments = [each for each in tree.body if isinstance(each, ast.Assign) and isinstance(each.value, literals)]
    values = unused.intersection(ast.unparse(each.targets[0]) for each in assignments)
    return ModuleNames(frozenset(defined), frozenset(unused), frozenset(called), frozenset(values))


def names_of(module: ModuleType) -> ModuleNames:
    """Return the names of a module without a file. All its functions and constants count as unused."""
    public = {name: value for name, value in vars(module).items() if not name.startswith("_")}
    unused = {name for name, value in public.items() if callable(value) or name.isupper()}
    values = {name for name, value in public.items() if not callable(value)}
    return ModuleNames(frozenset(public), frozenset(unused), values=frozenset(values))
