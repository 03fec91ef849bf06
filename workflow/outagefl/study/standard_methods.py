"""The methods of ``config/rank/methods.yaml``, which ``outagefl rank``, the benchmark and any other study can take."""

from collections.abc import Mapping
from typing import Any

from outagefl import packaged
from outagefl.errors import ConfigError, require_known
from outagefl.study.engines import ENGINE
from outagefl.study.yaml_text import read_yaml

FILE = "config/rank/methods.yaml"
KEY = "standard_methods"  # in a study


def standard_methods() -> dict[str, dict[str, Any]]:
    """Return the declaration of each standard method by name, with its engine."""
    by_engine = read_yaml(packaged.find(FILE))
    return {name: {ENGINE: engine, **each} for engine, listed in by_engine.items() for name, each in listed.items()}


def named_methods(study: Mapping[str, Any], where: str) -> dict[str, dict[str, Any]]:
    """Return the standard methods that a study names, in its order. Those of its own engine do not state one.

    Raises:
        ConfigError: The study's key is no list of their names.
    """
    names = study[KEY]
    if not isinstance(names, list) or not all(isinstance(name, str) for name in names):
        raise ConfigError(f"{where}: {KEY}: {names!r} (expected: a list of names of methods in {FILE})")
    known = standard_methods()
    require_known("method", names, known, f"{where}: {KEY}")
    methods = {name: known[name] for name in names}
    for method in methods.values():
        if method[ENGINE] == study.get(ENGINE):
            del method[ENGINE]
    return methods
