"""Undo what plug-ins do to a process, so that no test depends on the tests that ran before it."""

import os
import sys
from contextlib import contextmanager

from outagefl import plugins


def library_modules():
    return {name: sys.modules[name] for name in list(sys.modules) if name.startswith("outagefl.")}


def import_paths(modules):
    return {name: list(module.__path__) for name, module in modules.items() if "__path__" in vars(module)}


def is_packaged(path):
    return str(path).startswith(str(plugins.PACKAGE))


@contextmanager
def plugins_restored():
    """Afterwards, restore the active folders, the import paths and the modules that plug-ins have replaced."""
    folders = os.environ.get(plugins.VARIABLE)
    modules = library_modules()
    paths = import_paths(modules)
    try:
        yield
    finally:
        os.environ.pop(plugins.VARIABLE, None)
        if folders is not None:
            os.environ[plugins.VARIABLE] = folders
        if (current := import_paths(library_modules())) != paths:
            for name, places in current.items():
                sys.modules[name].__path__ = paths.get(name, list(filter(is_packaged, places)))
            restore_modules(modules)


def restore_modules(before):
    for name, module in library_modules().items():
        if before.get(name) is not module and not is_packaged(module.__file__):
            package, _, member = name.rpartition(".")
            del sys.modules[name]
            if package in sys.modules:
                vars(sys.modules[package]).pop(member, None)
    # Other tests hold the replaced modules and patch them, so a second import would not do.
    for name, module in before.items():
        if sys.modules.get(name) is not module:
            package, _, member = name.rpartition(".")
            sys.modules[name] = module
            setattr(sys.modules[package], member, module)
