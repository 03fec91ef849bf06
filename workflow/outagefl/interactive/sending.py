"""Save the user's functions, classes and objects so that another process gets them as they are now."""

import marshal
import sys
from pathlib import Path
from types import CodeType, ModuleType
from typing import Any

import cloudpickle
from torch import nn

from outagefl.own_modules import is_own_path
from outagefl.simulation.training.network_copy import Attachments, attach


class _Pickler(cloudpickle.Pickler):  # type: ignore[misc]
    """Keeps what cloudpickle drops: the hooks of parameters, and the file names of functions, which messages show."""

    def reducer_override(self, value: object) -> Any:
        if isinstance(value, CodeType):
            return marshal.loads, (marshal.dumps(value),)
        if isinstance(value, nn.Parameter) and Attachments.of(value).has_hooks:
            # As a state, the hooks are restored after the parameter, to which they may refer.
            return type(value), (value.data,), Attachments.of(value), None, None, attach
        return super().reducer_override(value)


def save(content: object, file: Path) -> None:
    """Pickle an object together with the user's code that it refers to. Errors of pickling are passed on.

    cloudpickle copies what a script or a notebook defines, but only names what other modules define. The user's own
    modules are copied too, because importing them again would lose changed variables and might read an edited file.
    """
    copied = cloudpickle.list_registry_pickle_by_value()
    own = [module for name, module in list(sys.modules.items()) if name not in copied and _is_own(name, module)]
    for module in own:
        cloudpickle.register_pickle_by_value(module)
    try:
        with open(file, "wb") as stream:
            _Pickler(stream).dump(content)
    finally:
        for module in own:
            cloudpickle.unregister_pickle_by_value(module)


def _is_own(name: str, module: object) -> bool:
    """Return whether a module is a Python file that belongs neither to outagefl, to Python nor to a library."""
    if not isinstance(module, ModuleType) or name.partition(".")[0] == "outagefl":
        return False
    attributes = object.__getattribute__(module, "__dict__")  # a lazy module would be loaded by the usual access
    file = attributes.get("__file__")
    if not isinstance(file, str) or not file.endswith(".py") or attributes.get("__name__") != name:
        return False
    return Path(file).is_absolute() and is_own_path(file)
