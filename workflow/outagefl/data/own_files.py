"""The one entry to the readers of users' files for the layers above ``data``.

The readers are the packages ``images``, ``samples``, ``tables`` and ``trace_tables``. They guess the layouts in which
people save data, and nothing else in the library depends on how they do that. The workflow reaches them as components,
such as ``own_data`` and ``custom``. What other code needs of them is listed here.

Each name is imported on first use, because some readers load PyTorch.
"""

import pkgutil
from typing import TYPE_CHECKING

__all__ = ["from_hugging_face", "from_torch", "is_hugging_face", "summarise", "unpacked"]

if TYPE_CHECKING:
    from outagefl.data.samples.hugging_face import from_hugging_face, is_hugging_face
    from outagefl.data.samples.summary import summarise
    from outagefl.data.samples.torch_dataset import from_torch
    from outagefl.data.tables.unpacking import unpacked
else:
    _MODULES = {
        "from_hugging_face": "samples.hugging_face",
        "from_torch": "samples.torch_dataset",
        "is_hugging_face": "samples.hugging_face",
        "summarise": "samples.summary",
        "unpacked": "tables.unpacking",
    }

    def __getattr__(name: str) -> object:
        if name not in _MODULES:
            raise AttributeError(f"module {__name__!r} has no attribute {name!r}")
        return pkgutil.resolve_name(f"outagefl.data.{_MODULES[name]}:{name}")
