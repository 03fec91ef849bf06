"""Locate the files of studies: in ``config/``, in the package, or in a study's own folder.

A study's own folder is a plug-in with a ``study.yaml``, and the folder's name is the study's name. It may also hold
``claims.yaml`` and ``scales/<scale>.yaml``, which apply to this study only, and a ``sources.yaml`` with further data
sources (``catalog_layers``).
"""

import os
import re
from collections.abc import Mapping
from dataclasses import dataclass
from pathlib import Path
from typing import Any, Self

from anyascii import anyascii

from outagefl import packaged
from outagefl.errors import ConfigError, unknown
from outagefl.plugins import STUDY
from outagefl.study.validation.coercion import coerce

FULL_SCALE = "paper"
REHEARSAL = "-rehearsal"  # after the name of a scale: its runs, shortened to a few rounds
RESERVED = ("describe", "more_seeds")  # folder names in results/<scale> that a study must not take


def is_study(folder: str | Path) -> bool:
    """Return whether a path is a study's folder, that is, whether it contains a ``study.yaml``."""
    return os.path.isfile(os.path.join(os.path.expanduser(folder), STUDY))


def name_of(folder: str | Path) -> str:
    """Return the name of the study in a folder, which is used in paths and keys: ``My Study`` gives ``my_study``.

    Raises:
        ConfigError: The folder's name has no letter or digit, or is reserved.
    """
    written = name = Path(os.path.expanduser(folder)).resolve().name
    if not re.fullmatch("[a-z][a-z0-9_-]*", name):
        name = re.sub("[^a-z0-9-]+", "_", anyascii(written).lower()).strip("_-")
    if not name or name in RESERVED:
        raise ConfigError(
            f"{folder}: {written!r} cannot name a study; expected a folder's name with a letter or digit, "
            f"other than {' and '.join(RESERVED)}"
        )
    return name if name[0].isalpha() else f"study_{name}"


def replace_paths_by_names(config: Mapping[str, Any]) -> dict[str, Any]:
    """Return the main configuration with each path in ``studies`` replaced by its name and added to ``plugins``."""
    config = coerce(config, "config")
    studies = config.get("studies")
    plugins = config.get("plugins", [])
    if not isinstance(studies, list) or not isinstance(plugins, list):  # validation reports that
        return dict(config)
    paths = [each for each in studies if isinstance(each, str) and ("/" in each or each in (".", ".."))]
    if not paths:
        return dict(config)
    for path in paths:
        if not is_study(path):
            raise ConfigError(f"config: studies: {path!r}: expected a folder with a {STUDY}, as `outagefl new` writes")
    folders = [folder for folder in dict.fromkeys(map(os.path.normpath, paths)) if folder not in plugins]
    names = [name_of(each) if each in paths else each for each in studies]
    return {**config, "studies": names, "plugins": [*plugins, *folders]}


@dataclass(frozen=True)
class StudyLocator:
    """Finds the files of studies and scales.

    Attributes:
        config: The user's ``config/`` folder.
        folders: The studies that have a folder of their own, by name.
    """

    config: Path
    folders: Mapping[str, Path]

    @classmethod
    def of(cls, main: Mapping[str, Any], config: Path) -> Self:
        """Return the locator for a main configuration; raise ConfigError if two studies have the same name."""
        folders: dict[str, Path] = {}
        for given in filter(is_study, main.get("plugins", [])):
            name = name_of(given)
            folder = Path(os.path.expanduser(given))
            first = folders.setdefault(name, folder)
            if name in packaged.reserved_studies(config) or not first.samefile(folder):
                raise ConfigError(f"{folder}: there is another study {name!r}; expected a folder of another name")
        return cls(config, folders)

    @property
    def studies(self) -> list[str]:
        """The names of the studies."""
        return list(dict.fromkeys([*packaged.config_names(self.config, "studies"), *self.folders]))

    @property
    def scales(self) -> list[str]:
        """The names of the scales."""
        own = [file.stem for folder in self.folders.values() for file in folder.glob("scales/*.yaml")]
        return sorted({*packaged.config_names(self.config, "scales"), *own})

    def study(self, name: str) -> Path:
        """Return the file of a study. Raise ConfigError if there is no such study."""
        if name in self.folders:
            return self.folders[name] / STUDY
        if name not in self.studies and (self.folders or is_study(name)):
            hint = f"; the folder of this name is ./{name}" if is_study(name) else ""
            raise ConfigError(f"config: studies: {unknown('study', name, self.studies)}{hint}")
        return packaged.config_file(self.config, f"studies/{name}.yaml")

    def scale(self, name: str) -> Path:
        """Return the file of a scale. Raise ConfigError if there is no such scale.

        For a scale that only the folders of studies define, this is the file of the full scale.
        """
        name = name.removesuffix(REHEARSAL)
        if self.folders and name not in packaged.config_names(self.config, "scales"):
            if name not in self.scales:
                raise ConfigError(f"config: scale: {unknown('name', name, self.scales)}")
            name = FULL_SCALE
        return packaged.config_file(self.config, f"scales/{name}.yaml")

    def own_scale(self, study: str, scale: str) -> Path | None:
        """Return the file of a scale in a study's own folder, or None if there is no such file."""
        return self.own(study, f"scales/{scale.removesuffix(REHEARSAL)}.yaml")

    def own(self, study: str, name: str) -> Path | None:
        """Return a file such as ``claims.yaml`` from a study's own folder, or None if there is no such file."""
        folder = self.folders.get(study)
        return folder / name if folder and os.path.lexists(folder / name) else None
