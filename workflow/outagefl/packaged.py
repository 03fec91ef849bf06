"""The files that come with outagefl. A user's file of the same name takes the place of a packaged one."""

import os
from pathlib import Path

from outagefl.errors import ConfigError, unknown

ROOT = Path(__file__).resolve().parents[2]  # a checkout, or the folder of an installed wheel, which has the same layout
CONFIG = ROOT / "config"
FOLDERS = ("config", "profiles", "report")


def find(path: Path | str) -> Path:
    """The user's file at a path such as ``config/costs.yaml``, else the packaged one; without either, the path."""
    path = Path(path)
    is_packaged = any(map(path.is_relative_to, FOLDERS)) and (ROOT / path).exists()
    return ROOT / path if is_packaged and not os.path.lexists(path) else path


def portable(path: str) -> str:
    """The name of a packaged file in every installation, such as ``report/page.css``; any other path as it is."""
    if path.startswith("results/"):  # there are thousands
        return path
    whole = Path(os.path.abspath(path))
    is_packaged = any(whole.is_relative_to(ROOT / folder) for folder in FOLDERS)
    return whole.relative_to(ROOT).as_posix() if is_packaged else path


def config_file(folder: Path, name: str) -> Path:
    """A file such as ``scales/quick.yaml`` in the user's ``folder``, else the packaged one; ConfigError for neither."""
    own = folder / name
    for file in (own, CONFIG / name):
        if os.path.lexists(file):
            return file
    valid = config_names(folder, os.path.dirname(name))
    raise ConfigError(f"{own}: no such file; {unknown('name', own.stem, valid)}")


def config_names(folder: Path, kind: str) -> list[str]:
    """The names of all ``studies`` or ``scales``: those in the user's ``folder`` and the packaged ones."""
    return sorted({file.stem for place in (folder, CONFIG) for file in (place / kind).glob("*.yaml")})
