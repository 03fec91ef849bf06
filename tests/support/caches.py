"""Fill the caches of tests that have a cache folder or an installation of their own."""

import shutil
from pathlib import Path

from platformdirs import user_cache_path

from tests.paths import REPOSITORY


def own_cache(folder: Path) -> str:
    """Return a value for XDG_CACHE_HOME. The folder has only the compiled kernels, which take half a minute to make."""
    kernels = folder / "outagefl" / "kernels"
    kernels.mkdir(mode=0o700, parents=True)
    for file in user_cache_path("outagefl").glob("kernels/*.bin"):
        shutil.copy(file, kernels)
    return str(folder)


def copy_digests(workflow: Path) -> None:
    """Give an installed ``workflow`` folder the digests of the code. The warm Python would compute them in each job."""
    for file in (REPOSITORY / "workflow").rglob("*.digest"):
        target = workflow / file.relative_to(REPOSITORY / "workflow")
        if target.parent.is_dir():
            shutil.copy(file, target)
