"""Reproduce federated-learning papers about unreliable clients and links.

The folders follow the path of the data: ``study`` → ``data`` → ``simulation`` → ``execution`` → ``analysis`` →
``commands``. This file imports none of them, because Python executes it before every one. Plug-ins and scripts import
from ``outagefl.api``.
"""

import atexit
import gc
import os
import sys
from importlib import import_module
from typing import Any

from outagefl import hooks
from outagefl.compat.imports import OldModules
from outagefl.compat.support import EarlierReleases

__version__ = "0.4.0"

# On a GPU torch would compile a kernel for batches of one image, which needs a C compiler. It reads this when imported.
os.environ.setdefault("TORCH_DISABLE_NATIVE_JIT", "1")

# A Snakemake script lives for seconds. Looking for garbage among its imports, and again at its end, would take a third.
if ".snakemake/scripts/" in "".join(sys.argv[:1]):
    gc.set_threshold(200_000)
    atexit.register(gc.freeze)

hooks.install(EarlierReleases())
sys.meta_path.insert(0, OldModules())


def __getattr__(name: str) -> Any:
    """``outagefl.compare``, imported when it is first used."""
    if name == "compare":
        return import_module("outagefl.interactive.compare").compare
    raise AttributeError(f"module 'outagefl' has no attribute {name!r}")
