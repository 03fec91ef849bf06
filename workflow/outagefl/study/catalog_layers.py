"""Merge the files named ``sources.yaml`` into one catalog.

Layers, from the weakest to the strongest:

1. the packaged ``config/sources.yaml``
2. the ``sources.yaml`` of each plug-in folder, which includes the folders of studies
3. the user's ``config/sources.yaml``

A layer adds entries, and replaces whole entries of the same name.
"""

import os
from collections.abc import Iterable
from pathlib import Path
from typing import Any

from outagefl import packaged
from outagefl.errors import ConfigError
from outagefl.study.validation.checks import check
from outagefl.study.yaml_text import read_yaml

SOURCES = "sources.yaml"

Entries = dict[str, dict[str, Any]]


def read_catalog(file: Path, plugin_folders: Iterable[Path | str]) -> Entries:
    """Read and validate all layers of the catalog, and return its entries by name.

    Args:
        file: The user's ``sources.yaml``, or the packaged one if the user has none.
        plugin_folders: The folders of plug-ins and studies. They need not have a ``sources.yaml``.

    Raises:
        ConfigError: A file is invalid, or two plug-ins have different entries of the same name.
    """
    own = changed_entries(file)
    added: Entries = {}
    origins: dict[str, Path] = {}
    for plugin_file in (Path(os.path.expanduser(folder), SOURCES) for folder in plugin_folders):
        for name, entry in (read_entries(plugin_file) if os.path.lexists(plugin_file) else {}).items():
            origin = origins.setdefault(name, plugin_file)
            if added.setdefault(name, entry) != entry and name not in own:
                raise ConfigError(f"{plugin_file}: {name}: {origin} has another source of this name; expected one")
    return read_entries(packaged.CONFIG / SOURCES) | added | own


def changed_entries(file: Path) -> Entries:
    """Return the entries of the user's file that differ from the packaged ones.

    The file may be a full copy of the packaged one, whose unchanged entries must not override those of plug-ins.
    """
    shipped = packaged.CONFIG / SOURCES
    if file.resolve() == shipped:
        return {}
    defaults = read_entries(shipped)
    changed = {}
    for name, entry in read_entries(file).items():
        default = defaults.get(name, {})
        before_digests = {key: value for key, value in default.items() if key != "content"}  # as in earlier releases
        if entry not in (default, before_digests):
            changed[name] = entry
    return changed


def read_entries(file: Path) -> Entries:
    """Read and validate one ``sources.yaml``, which may be empty."""
    entries = read_yaml(file, may_be_empty=True)
    check(entries, "sources", str(file))
    return entries
