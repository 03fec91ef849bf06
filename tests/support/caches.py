"""A cache folder of a test's own."""

import shutil
from pathlib import Path

from platformdirs import user_cache_path


def own_cache(folder: Path) -> str:
    """Return a value for XDG_CACHE_HOME. The folder has only the compiled kernels, which take half a minute to make."""
    kernels = folder / "outagefl" / "kernels"
    kernels.mkdir(mode=0o700, parents=True)
    for file in user_cache_path("outagefl").glob("kernels/*.bin"):
        shutil.copy(file, kernels)
    return str(folder)
