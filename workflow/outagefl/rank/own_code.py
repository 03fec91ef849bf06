"""Turn the Python files that are given to ``outagefl rank`` into plug-ins."""

import ast
from collections.abc import Sequence
from pathlib import Path

from outagefl import components, plugins
from outagefl.errors import ConfigError
from outagefl.execution.cache.keys import short_hash
from outagefl.execution.project import SNAPSHOTS
from outagefl.files import replacing


def use_rule(file: Path, engine: str) -> str:
    """Activate the rule in a file under the file's name, and return the folder of the plug-in."""
    family = f"{engine} rule"
    _require_module(file, "--rule", "my_rule.py")
    if not components.is_free_name(family, file.stem):
        raise ConfigError(f"--rule {file}: the {family} {file.stem!r} exists already; expected another name")
    code = file.read_text(encoding="utf-8")
    folder = SNAPSHOTS / f"rule-{short_hash([engine, file.name, code])}"
    _activate(file, "--rule", family, file.stem, folder)
    return str(folder)


def engines_of_rule(file: Path, engines: Sequence[str]) -> Sequence[str]:
    """Return those of the engines that call the most functions of a rule's file. Local training suits them all."""
    _require_module(file, "--rule", "my_rule.py")
    functions = {node.name for node in plugins.parse_module(file).body if isinstance(node, ast.FunctionDef)}
    called = {engine: len(functions.intersection(components.HOOKS[f"{engine} rule"])) for engine in engines}
    return [engine for engine in engines if called[engine] == max(called.values())]


def use_network(file: Path) -> tuple[str, str]:
    """Activate the network in a file, and return its kind and the folder of the plug-in.

    The kind is the file's name, with the prefix ``own_`` if another network has that name, as for ``cnn.py``.
    """
    _require_module(file, "--model", "my_network.py")
    kind = f"own_{file.stem}" if file.stem in components.signatures("model") else file.stem
    folder = SNAPSHOTS / f"model-{short_hash([kind, file.read_text(encoding='utf-8')])}"
    _activate(file, "--model", "model", kind, folder)
    return kind, str(folder)


def _require_module(file: Path, flag: str, example: str) -> None:
    if not file.is_file() or file.suffix != ".py" or not file.stem.isidentifier():
        raise ConfigError(f"{flag} {file}: expected an existing Python file with a name such as {example}")
    plugins.check_names(file, plugins.parse_module(file))


def _activate(file: Path, flag: str, family: str, kind: str, folder: Path) -> None:
    """Copy a file into a plug-in's folder, so that later edits do not affect jobs that are waiting."""
    place, function, _ = components.FAMILIES[family]
    with replacing(folder / place / f"{kind}.py") as new:
        new.write_text(file.read_text(encoding="utf-8"), encoding="utf-8")
    plugins.use([str(folder)])
    if kind not in components.signatures(family):
        raise ConfigError(f"{flag} {file}: no {family}; expected a function {function!r}")
