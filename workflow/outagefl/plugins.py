"""Plug-ins: folders outside the repository that have the same layout as this package.

For example, a gossip rule is ``<folder>/simulation/rules/gossip/<kind>.py``, and is imported as
``outagefl.simulation.rules.gossip.<kind>``. Its helper modules may be anywhere below the folder's ``simulation``,
``data`` and so on. The key ``plugins`` of the main configuration lists the folders, and the environment variable
OUTAGEFL_PLUGINS passes them to every process of the workflow. The folder layouts of earlier releases also work.

A plug-in's file replaces a packaged component of the same name. Otherwise every component that a release adds would
break the plug-ins that already use its name. ``is_replaceable`` has the limits.
"""

import ast
import builtins
import os
import sys
from collections.abc import Iterable, Iterator
from functools import cache, lru_cache
from importlib import import_module
from importlib.util import find_spec
from pathlib import Path

from outagefl import hooks
from outagefl.errors import ConfigError
from outagefl.own_modules import ignore_outdated_bytecode

VARIABLE = "OUTAGEFL_PLUGINS"
STUDY = "study.yaml"  # a folder with this file defines a study, and need not contain any module
PACKAGE = Path(__file__).parent
# Patterns for the folders with one file for each kind of component. Engines are left out: they cannot be replaced.
COMPONENT_FOLDERS = (
    "data/*",
    "simulation/backbones",
    "simulation/clocks",
    "simulation/cohorts",
    "simulation/models",
    "simulation/objectives",
    "simulation/rules/*",
    "simulation/scenario/*",
    "analysis/figures",
    "analysis/tables",
    "analysis/theory",
)

_edits = 0  # how often ``note_possible_edits`` has been called


def folders() -> list[Path]:
    """Return the active plug-in folders."""
    return [Path(folder) for folder in os.environ.get(VARIABLE, "").split(os.pathsep) if folder]


def state() -> str:
    """Return a text that changes when the active folders do, or when their files may have, as a key for caches."""
    active = os.environ.get(VARIABLE, "")
    return f"{active}{os.pathsep}{_edits}" if active else ""


def note_possible_edits() -> None:
    """Change the ``state`` and find the new files of the active plug-ins, which their user may have edited."""
    global _edits  # noqa: PLW0603
    _edits += 1
    for folder in filter(Path.is_dir, folders()):
        _extend_packages(folder)


def use(named: Iterable[str], base: Path = Path()) -> None:
    """Activate more plug-in folders, in this process and its child processes.

    Args:
        named: The paths of the folders.
        base: The folder against which relative paths are resolved.

    Raises:
        ConfigError: A folder does not exist, has a colon in its path, has neither a module nor a study, or has a module
            that another folder also has, or that the package has and that may not be replaced.
    """
    new = [(base / os.path.expanduser(folder)).resolve() for folder in named]
    for folder in new:
        if not folder.is_dir() or os.pathsep in str(folder):
            raise ConfigError(
                f"config: plugins: {folder}: expected an existing folder, without {os.pathsep!r} in its path"
            )
        if not modules(folder) and not (folder / STUDY).is_file():
            example = f"{folder}/simulation/rules/gossip/my_rule.py"
            raise ConfigError(f"config: plugins: {folder}: contains no plug-in; expected a file such as {example}")
    used = list(dict.fromkeys([*folders(), *new]))
    owners: dict[str, Path] = {}  # module → the folder that has it
    for folder in (PACKAGE, *used) if used else ():
        for module, file in files(folder).items():
            owner = owners.get(module, folder)
            if owner != folder and not (owner == PACKAGE and is_replaceable(PACKAGE / module)):
                raise ConfigError(
                    f"config: plugins: {file}: {owner} already has a module of this name; rename the file"
                )
            owners[module] = folder
    os.environ[VARIABLE] = os.pathsep.join(map(str, used))
    for folder in new:
        _extend_packages(folder)


@cache
def is_replaceable(file: Path) -> bool:
    """Return whether a user's code may take the place of a file of the package.

    The file must be in one of the ``COMPONENT_FOLDERS``, and no other module of the package may import it, because
    that module would then run the user's code.
    """
    homes = {folder for pattern in COMPONENT_FOLDERS for folder in PACKAGE.glob(pattern)}
    if file.parent not in homes or not file.is_file():
        return False
    name = _dotted_name(file)
    candidates = (each for each in PACKAGE.rglob("*.py") if file.stem.encode() in each.read_bytes())
    return not any(name in _imported_names(each) for each in candidates)


def _dotted_name(file: Path) -> str:
    return ".".join(file.relative_to(PACKAGE.parent).with_suffix("").parts)


def _imported_names(file: Path) -> Iterator[str]:
    """Yield every dotted name in the imports of a file of the package, whose imports are all absolute."""
    for node in ast.walk(parse_module(file)):
        if isinstance(node, ast.Import):
            yield from (alias.name for alias in node.names)
        elif isinstance(node, ast.ImportFrom):
            yield str(node.module)
            yield from (f"{node.module}.{alias.name}" for alias in node.names)


@cache
def replacements(roots: tuple[Path, ...]) -> dict[Path, Path]:
    """Map each file of the package that a plug-in among these folders replaces to the plug-in's file."""
    found = (files(root) for root in roots if root != PACKAGE and root.is_dir())
    theirs = {PACKAGE / module: file for each in found for module, file in each.items()}
    return {ours: file for ours, file in theirs.items() if ours.is_file() and is_replaceable(ours)}


def replaced_component_notes() -> Iterator[str]:
    """Yield a warning for each packaged component that an active plug-in replaces."""
    for ours, theirs in replacements(tuple(folders())).items():
        yield f"{theirs} replaces the packaged {ours.stem!r} in every study; rename the file to use both"


def modules(folder: Path) -> list[str]:
    """Return a plug-in's modules, as the paths that they would have within the package."""
    return sorted(files(folder))


def files(folder: Path) -> dict[str, Path]:
    """Map each of a plug-in's ``modules`` to its file.

    Only folders that the package has, or had in an earlier release, are searched. Raises ConfigError for a module that
    exists in both its old and its current location.
    """
    old_folders = hooks.compatibility().plugin_folders
    inside = [each for each in folder.iterdir() if (PACKAGE / each.name).is_dir() or each.name in old_folders]
    found: dict[str, Path] = {}
    for file in sorted(file for each in inside for file in each.rglob("*.py")):
        path = file.relative_to(folder)
        if old := next((str(parent) for parent in path.parents if str(parent) in old_folders), None):
            path = old_folders[old] / path.relative_to(old)
        if path.name == "__init__.py" and (PACKAGE / path).exists():
            continue
        if (other := found.setdefault(str(path), file)) != file:
            raise ConfigError(f"config: plugins: {file} and {other} are the same module; expected one of them")
    return found


def places(folder: Path, path: str) -> list[Path]:
    """Return the locations in a plug-in that correspond to a path in the package, in current and earlier layouts.

    Args:
        folder: The plug-in's folder, or the package itself.
        path: A path relative to the package, such as ``simulation/rules``.
    """
    if folder == PACKAGE:
        return [folder / path]
    old_folders = hooks.compatibility().plugin_folders
    earlier = [old + path.removeprefix(new) for old, new in old_folders.items() if f"{path}/".startswith(f"{new}/")]
    return [folder / each for each in (path, *earlier)]


def parse_module(path: Path) -> ast.Module:
    """Return the syntax tree of a module. Raise ConfigError, naming the file, if it cannot be read or parsed.

    Callers share the tree and must not change it.
    """
    try:
        return _parse(path.read_text(encoding="utf-8"))
    except (OSError, ValueError, SyntaxError) as error:
        raise ConfigError(f"{path}: not readable as Python ({error})") from None


@lru_cache(512)  # a component is read for its signature, its constants and its names
def _parse(source: str) -> ast.Module:
    return ast.parse(source)


@cache
def api_exports() -> dict[str, str]:
    """Return each name that ``outagefl.api`` exports with its dotted origin, without importing any of them."""
    imports = [node for node in ast.walk(parse_module(PACKAGE / "api.py")) if isinstance(node, ast.ImportFrom)]
    return {alias.asname: f"{node.module}.{alias.name}" for node in imports for alias in node.names if alias.asname}


def check_names(path: Path, tree: ast.Module) -> None:
    """Raise ConfigError if a module imports a missing package or uses an undefined name. Nothing is executed.

    Args:
        path: The module's file, for error messages.
        tree: Its syntax tree.
    """
    origins = [alias.name for node in tree.body if isinstance(node, ast.Import) for alias in node.names]
    origins += [str(node.module) for node in tree.body if isinstance(node, ast.ImportFrom) and not node.level]
    if missing := [name for name in origins if not find_spec(name.partition(".")[0])]:
        raise ConfigError(f"{path}: imports {missing[0]!r}, which is not installed")
    nodes = list(ast.walk(tree))
    for node in nodes:
        if isinstance(node, ast.Attribute) and isinstance(node.value, ast.Name):
            hooks.compatibility().check_attribute(f"{node.value.id}.{node.attr}", path)
    loaded = {node.id for node in nodes if isinstance(node, ast.Name) and isinstance(node.ctx, ast.Load)}
    bound = {node.id for node in nodes if isinstance(node, ast.Name) and not isinstance(node.ctx, ast.Load)}
    # The fields in which functions, imports, arguments and patterns bind names.
    fields = ("name", "asname", "arg", "rest")
    bound |= {str(getattr(node, field, "")).partition(".")[0] for node in nodes for field in fields}
    unbound = {name for name in loaded - bound - {*dir(builtins)} if name[:2] != "__"}
    if unbound and "*" not in bound:
        raise ConfigError(f"{path}: uses {min(unbound)!r}, which it neither defines nor imports")


def _extend_packages(folder: Path) -> None:
    """Add a plug-in's folders to the import paths of the matching packages of the library."""
    ignore_outdated_bytecode()
    for package in (file.parent for file in PACKAGE.glob("*/**/__init__.py")):
        for place in filter(Path.is_dir, places(folder, str(package.relative_to(PACKAGE)))):
            path = import_module(".".join(package.relative_to(PACKAGE.parent).parts)).__path__
            if str(place) not in path:
                path.append(str(place))
    for ours, theirs in replacements((folder,)).items():
        _import_instead(ours, theirs)


def _import_instead(ours: Path, theirs: Path) -> None:
    """Make imports of a packaged module load a plug-in's file, even if the packaged module was imported before."""
    name = _dotted_name(ours)
    package = import_module(name.rpartition(".")[0])
    package.__path__.remove(str(theirs.parent))
    package.__path__.insert(0, str(theirs.parent))
    if name in sys.modules and sys.modules[name].__file__ == str(ours):
        del sys.modules[name]
        vars(package).pop(ours.stem, None)


for _folder in filter(Path.is_dir, folders()):  # the plug-ins inherited from the parent process
    _extend_packages(_folder)
