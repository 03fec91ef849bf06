"""The commands as modules, which ``outagefl.__main__`` listed while it imported all of them."""

from importlib import import_module
from itertools import chain
from types import ModuleType

from outagefl.__main__ import NAMES_BY_GROUP

GROUPS = {
    title: tuple(import_module(f"outagefl.commands.{name.replace('-', '_')}") for name in names)
    for title, names in NAMES_BY_GROUP.items()
}
COMMANDS = tuple(chain.from_iterable(GROUPS.values()))


def name_of(command: ModuleType) -> str:
    """Return the name of a command as it is typed."""
    return command.__name__.rpartition(".")[2].replace("_", "-")
