"""Digests of the code that a result depends on.

For a run that is code in ``simulation/`` and ``data/``, and ``randomness.py`` (``tests/unit/test_architecture.py``
checks that). For a table or a figure it is whatever its script imports.

A module's digest is a hash of its syntax tree without docstrings, so comments, formatting and the version of Python do
not change it. The modules that a script or a run uses are found by following the imports in the syntax tree; nothing is
executed. Components are loaded by name (``components.py``), so no import shows them and the caller must list them.
"""

import ast
import hashlib
import json
import os
import sys
from collections.abc import Iterable, Mapping
from contextlib import suppress
from functools import cache
from importlib.util import cache_from_source, resolve_name
from itertools import accumulate
from pathlib import Path
from typing import TypedDict

from outagefl import hooks
from outagefl.errors import ConfigError, DataError, unknown
from outagefl.files import write_json
from outagefl.plugins import PACKAGE, api_exports, check_names, folders, parse_module, places, replacements

SCRIPTS = PACKAGE.parent / "scripts"
OWN_SOURCE = Path(__file__).read_bytes()  # part of every cached digest, which an edit of this file must invalidate
API = "outagefl.api"
SCRIPT = "script:"  # the prefix that distinguishes scripts from modules
# No number depends on these modules, so editing them recomputes nothing. They move bytes, find functions, word errors
# or declare a run's fields. The defaults of these fields are part of its spec, or enter its key through ``defaults``.
HELPERS = (
    "api",
    "compat",
    "compat.aliases",
    "compat.calls",
    "compat.imports",
    "compat.moved_modules",
    "compat.support",
    "components",
    "conversion",
    "errors",
    "files",
    "hooks",
    "module_names",
    "own_modules",
    "plugins",
    "spelling",
    "study",
    "study.lookup",
    "study.spec",
    "study.typed_run",
    "study.validation",
    "study.validation.declarations",
)
IGNORED = frozenset({"outagefl", *(f"outagefl.{name}" for name in HELPERS)})


class Code(TypedDict):
    """The code that a step runs: its modules and scripts, and one digest of these and of everything they import."""

    modules: list[str]
    scripts: list[str]
    digest: str


def _is_docstring(node: object) -> bool:
    """Return whether a node is a string on a line of its own, below a ``def`` or anywhere else."""
    return isinstance(node, ast.Expr) and isinstance(node.value, ast.Constant) and isinstance(node.value.value, str)


def _serialise(node: object) -> str:
    """Serialise a syntax tree. Empty fields are left out, because newer versions of Python have more of them."""
    if isinstance(node, ast.JoinedStr):  # Python 3.12.1 adds empty texts to nested formats
        node = ast.JoinedStr([each for each in node.values if getattr(each, "value", None) != ""])
    if isinstance(node, ast.AST):
        fields = ((name, value) for name, value in ast.iter_fields(node) if value is not None and value != [])
        return f"{type(node).__name__}({', '.join(f'{name}={_serialise(value)}' for name, value in fields)})"
    if isinstance(node, list):
        return f"[{', '.join(_serialise(each) for each in node if not _is_docstring(each))}]"
    return repr(node)


@cache
def _file_of(module: str, roots: tuple[Path, ...]) -> Path | None:
    """Return the file of a module of the package or of a plug-in, or None for any other name, such as a function's."""
    package, *names = module.split(".")
    if package != PACKAGE.name:
        return None
    for stem in (stem for root in roots for stem in places(root, "/".join(names))):
        for name in (f"{stem}/__init__.py", f"{stem}.py"):
            if os.path.isfile(name):  # every job tries thousands of names, for which pathlib is slow
                file = Path(name)
                return replacements(roots).get(file, file)
    return None


@cache
def _read(path: Path) -> tuple[str, frozenset[str]]:
    """Return a file's digest and the names that it imports anywhere in its code. Relative names begin with dots."""
    if PACKAGE in path.parents or SCRIPTS in path.parents:
        return _remembered(path)
    tree = parse_module(path)
    check_names(path, tree)
    return _digest_and_imports(tree)


def _remembered(path: Path) -> tuple[str, frozenset[str]]:
    """Cache the result of ``_read`` beside the byte code. Parsing the library would take a fifth of a short job."""
    memo = Path(cache_from_source(str(path))).with_suffix(".digest")
    source = path.read_bytes()
    key = hashlib.sha256(OWN_SOURCE + source).hexdigest()
    with suppress(OSError, ValueError, LookupError, TypeError):
        digest, names = json.loads(memo.read_bytes())[key]
        return digest, frozenset(names)
    digest, names = _digest_and_imports(parse_module(path))
    if not sys.dont_write_bytecode and path.read_bytes() == source:
        with suppress(OSError):  # an installation may be read-only
            write_json(memo, {key: [digest, sorted(names)]})
    return digest, names


def _digest_and_imports(tree: ast.Module) -> tuple[str, frozenset[str]]:
    names = set()
    for node in ast.walk(tree):
        if isinstance(node, ast.Import):
            names |= {alias.name for alias in node.names}
        elif isinstance(node, ast.ImportFrom):
            origin = "." * node.level + (f"{node.module}." if node.module else "")
            names |= {f"{origin}{alias.name}" for alias in node.names}
    return hashlib.sha256(_serialise(tree).encode()).hexdigest(), frozenset(names | _api_attributes(tree))


def _api_attributes(tree: ast.Module) -> set[str]:
    """Return the names that a module reads as attributes of ``outagefl.api``, such as ``api.GossipView``."""
    spellings = set()
    for node in ast.walk(tree):
        if isinstance(node, ast.Import | ast.ImportFrom):
            origin = f"{node.module}." if isinstance(node, ast.ImportFrom) else ""
            spellings |= {alias.asname or alias.name for alias in node.names if origin + alias.name == API}
    if not spellings:
        return set()
    attributes = [node for node in ast.walk(tree) if isinstance(node, ast.Attribute)]
    return {f"{API}.{node.attr}" for node in attributes if ast.unparse(node.value) in spellings}


def with_parents(module: str) -> set[str]:
    """Return a dotted name and the names of all packages above it."""
    return set(accumulate(module.split("."), "{}.{}".format))


def closure(modules: Iterable[str], scripts: Iterable[str | Path] = ()) -> dict[str, str]:
    """Return the digests of some modules and scripts, and of every module of ours that they import, directly or not.

    Args:
        modules: Dotted names. The result lists modules under such names.
        scripts: Files in ``workflow/scripts``. The result lists them as ``script:<file name>``.
    """
    return _closure(tuple(modules), tuple(scripts), (PACKAGE, *folders()))


@cache
def _closure(modules: tuple[str, ...], scripts: tuple[str | Path, ...], roots: tuple[Path, ...]) -> dict[str, str]:
    digests: dict[str, str] = {}
    waiting = {parent for module in modules for parent in with_parents(module)}
    for script in scripts:
        digests[f"{SCRIPT}{Path(script).name}"], names = _read(SCRIPTS / script)
        waiting |= {parent for name in names for parent in with_parents(name)}
    while waiting:
        module = waiting.pop()
        path = _file_of(module, roots)
        if path is not None and module not in digests and module not in IGNORED:
            digests[module] = _read(path)[0]
            waiting |= _imports(module, roots) - digests.keys()
    return dict(sorted(digests.items()))


def source_of(module: str) -> Path | None:
    """Return the file of a module of the package or of a plug-in."""
    return _file_of(module, (PACKAGE, *folders()))


def imported_packages(path: Path) -> set[str]:
    """Return the top-level packages that a file imports anywhere in its code."""
    return {name.partition(".")[0] for name in _read(path)[1] if not name.startswith(".")}


def imports(module: str) -> frozenset[str]:
    """Return the modules of ours that a module imports directly, and the packages above them."""
    return _imports(module, (PACKAGE, *folders()))


@cache
def _imports(module: str, roots: tuple[Path, ...]) -> frozenset[str]:
    path = _file_of(module, roots)
    if path is None:
        return frozenset()
    package = module if path.name == "__init__.py" else module.rpartition(".")[0]
    try:
        absolute = {each for name in _read(path)[1] for each in _origins(resolve_name(name, package))}
    except ImportError as error:
        raise ConfigError(f"{path}: {error}") from None
    ours = [name for name in absolute if name.startswith(f"{PACKAGE.name}.")]
    for name in ours:
        if not _file_of(name, roots) and not _file_of(name.rpartition(".")[0], roots):
            raise ConfigError(f"{path}: imports {name!r}, which does not exist")
    names = {each for name in ours for each in with_parents(name)} - IGNORED
    return frozenset(name for name in names if _file_of(name, roots))


def _origins(name: str) -> set[str]:
    """Return today's dotted names for an imported name, which may be an old one or be exported by ``outagefl.api``."""
    if name == f"{API}.*":
        return set(api_exports().values())
    if name.startswith(f"{API}."):
        exported = name.removeprefix(f"{API}.")
        if exported not in api_exports():
            raise ImportError(f"{API}: {unknown('name', exported, api_exports(), list_valid=False)}")
        return {api_exports()[exported]}
    return hooks.compatibility().current_names(name)


def step_code(modules: Iterable[str] = (), scripts: Iterable[str] = ()) -> Code:
    """Describe the code of a step, given its modules and scripts as ``closure`` takes them."""
    modules, scripts = sorted(modules), sorted(scripts)
    return {"modules": modules, "scripts": scripts, "digest": digest_of(closure(modules, scripts))}


def digest_of(digests: Mapping[str, str]) -> str:
    """Combine the digests of several modules into one."""
    return hashlib.sha256(repr(dict(digests)).encode()).hexdigest()


def planned_digests(code: Code) -> dict[str, str]:
    """Return the digest of each module and script of a step; raise DataError if they changed after it was planned."""
    digests = closure(code["modules"], code["scripts"])
    if digest_of(digests) != code["digest"]:
        raise DataError("the code has changed since this job was planned; start Snakemake again")
    return digests
