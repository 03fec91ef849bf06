"""Tell the user's modules from those of libraries, and import them as their files are now."""

import os
import sys
import sysconfig
from collections.abc import Sequence
from contextlib import suppress
from importlib.machinery import PathFinder
from importlib.util import cache_from_source
from pathlib import Path

INSTALLATION_FOLDERS = frozenset({"site-packages", "dist-packages"})
_LIBRARIES = (f"{Path(__file__).parent}{os.sep}", f"{sysconfig.get_path('stdlib')}{os.sep}")


def is_own_path(path: str) -> bool:
    """Return whether a file or folder belongs neither to outagefl, to Python nor to an installed library."""
    is_installed = not INSTALLATION_FOLDERS.isdisjoint(path.split(os.sep))
    return not is_installed and not f"{path}{os.sep}".startswith(_LIBRARIES)


def ignore_outdated_bytecode() -> None:
    """From now on, compile a module of the user again if its file has changed since its bytecode was written.

    Python compares only the size and the whole seconds of the modification time, so it misses a quick edit of a digit.
    """
    if _BytecodeCheck not in sys.meta_path:
        sys.meta_path.insert(0, _BytecodeCheck)


class _BytecodeCheck:
    """An import finder that deletes outdated bytecode, and leaves the import itself to the other finders."""

    @staticmethod
    def find_spec(name: str, path: Sequence[str] | None = None, _target: object = None, /) -> None:
        folders = sys.path if path is None else path
        own_folders = [folder for folder in folders if is_own_path(str(folder))]
        spec = PathFinder.find_spec(name, own_folders)
        if spec is None or spec.origin is None or not spec.origin.endswith(".py"):
            return
        bytecode = cache_from_source(spec.origin)
        with suppress(OSError):  # there is none, or the folder is read-only
            if os.stat(bytecode).st_mtime_ns <= os.stat(spec.origin).st_ctime_ns:
                os.unlink(bytecode)
