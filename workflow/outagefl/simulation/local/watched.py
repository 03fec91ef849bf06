"""Views and dictionaries that note what a rule reads from them, and otherwise behave like the plain ones."""

from collections import OrderedDict
from collections.abc import Iterator, Mapping
from typing import Any

from torch import Tensor

from outagefl.simulation.rules.peer_view import PeerMessage, PeerView


class WatchedEntries(dict[str, Tensor]):
    """Tensors by name. ``read`` holds the names of those that were taken out."""

    def __init__(self, entries: Mapping[str, Tensor]) -> None:
        super().__init__(entries)
        self.read: set[str] = set()

    def __getitem__(self, name: str) -> Tensor:
        self.read.add(name)
        return super().__getitem__(name)

    def __iter__(self) -> Iterator[str]:
        return super().__iter__()  # without this method, dict(entries) and **entries would bypass __getitem__

    def __reduce__(self) -> str | tuple[Any, ...]:
        return OrderedDict(self).__reduce__()  # which a checkpoint can hold

    def get(self, name: str, default: Any = None) -> Any:
        """Return an entry, or the default."""
        self.read.add(name)
        return super().get(name, default)

    def values(self) -> Any:
        """Return all tensors."""
        self.read.update(self)
        return super().values()

    def items(self) -> Any:
        """Return all names with their tensors."""
        self.read.update(self)
        return super().items()


class _WatchedAttributes:
    def __getattribute__(self, name: str) -> Any:
        object.__getattribute__(self, "__dict__").setdefault("_read", set()).add(name)
        return object.__getattribute__(self, name)


class WatchedPeer(_WatchedAttributes, PeerView):
    """A view for which ``attributes_read`` has an answer."""


class WatchedMessage(_WatchedAttributes, PeerMessage):
    """A message for which ``attributes_read`` has an answer. Its content and masks are ``WatchedEntries``."""

    content: WatchedEntries
    arrived: WatchedEntries


def attributes_read(watched: PeerView | PeerMessage) -> frozenset[str]:
    """Return the names of the attributes that have been read so far."""
    return frozenset(vars(watched).get("_read", ()))
