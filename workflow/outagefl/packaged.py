"""Find the files that ship with outagefl. A user's file of the same name overrides a packaged one.

An unedited copy of a configuration file of the first release does not, because it is no longer valid.
"""

import os
from pathlib import Path

from outagefl import hooks
from outagefl.errors import ConfigError, unknown

ROOT = Path(__file__).resolve().parents[2]  # a checkout, or the folder of an installed wheel, which has the same layout
CONFIG = ROOT / "config"
BENCHMARK = "benchmark"  # the packaged study that is no paper
BENCHMARK_RECORD = "recorded/benchmark.tar.xz"  # of all recorded runs, only these come with the wheel
FOLDERS = ("config", "profiles", "report")


def find(path: Path | str, project: Path = Path()) -> Path:
    """Return the user's file at a path such as ``config/costs.yaml``, or else the packaged one.

    If neither exists, the path is returned unchanged. The path of the user's file is relative to ``project``.
    """
    path = Path(path)
    has_packaged = any(map(path.is_relative_to, (*FOLDERS, BENCHMARK_RECORD))) and (ROOT / path).exists()
    if not has_packaged:
        return path
    folder, *inside = path.parts
    is_old_copy = folder == CONFIG.name and is_superseded(project / folder, "/".join(inside))
    return ROOT / path if is_old_copy or not os.path.lexists(project / path) else path


def is_packaged(file: Path) -> bool:
    """Return whether a configuration file comes with outagefl, and is not the user's own."""
    return file.resolve().is_relative_to(CONFIG.resolve())


def is_superseded(folder: Path, name: str) -> bool:
    """Return whether the user's file ``folder / name`` is an unedited copy that gives way to the packaged file."""
    return bool(hooks.compatibility().superseded_release(folder, name))


def superseded_files(folder: Path) -> list[str]:
    """Return the names of all files in the user's configuration folder that give way to the packaged ones."""
    names = sorted(file.relative_to(CONFIG).as_posix() for file in CONFIG.rglob("*"))
    return [name for name in names if is_superseded(folder, name)]


def portable(path: str) -> str:
    """Return a packaged file's installation-independent name, such as ``report/page.css``. Leave other paths alone."""
    if path.startswith("results/"):  # a shortcut, since there are thousands of these paths
        return path
    absolute = Path(os.path.abspath(path))
    is_inside = any(absolute.is_relative_to(ROOT / folder) for folder in FOLDERS)
    return absolute.relative_to(ROOT).as_posix() if is_inside else path


def config_file(folder: Path, name: str) -> Path:
    """Return a file such as ``scales/quick.yaml`` from the user's ``folder``, or else the packaged one.

    Raises ConfigError if neither exists.
    """
    own = folder / name
    if is_superseded(folder, name):
        return CONFIG / name
    for file in (own, CONFIG / name):
        if os.path.lexists(file):
            return file
    valid = config_names(folder, os.path.dirname(name))
    raise ConfigError(f"{own}: no such file; {unknown('name', own.stem, valid)}")


def reserved_studies(folder: Path) -> list[str]:
    """Return the names that a study's own folder cannot have. One that is named like the benchmark replaces it."""
    return [name for name in config_names(folder, "studies") if name != BENCHMARK]


def config_names(folder: Path, kind: str) -> list[str]:
    """Return the names of all studies or all scales, both the user's and the packaged ones.

    Args:
        folder: The folder with the user's configuration files.
        kind: The subfolder to list, ``studies`` or ``scales``.
    """
    return sorted({file.stem for place in (folder, CONFIG) for file in (place / kind).glob("*.yaml")})
