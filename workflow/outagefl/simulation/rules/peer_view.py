"""What ``send_message`` and ``merge_messages`` of a gossip rule get, in both gossip engines."""

from collections.abc import Iterator, Mapping
from dataclasses import dataclass
from typing import Any

import torch
from torch import Tensor


@dataclass(frozen=True)
class PeerView:
    """One client when it sends or merges, for a network with d trainable parameters.

    Attributes:
        index: The client's number, counted from 0.
        round: The round or, in asynchronous gossip, the client's own activation, counted from 0.
        model: A copy of the client's parameters, (d,).
        state: What the client keeps. It is empty at first, and ``local_training`` has the same.
        memory: The rule's memory, which all clients share.
        neighbours: The clients that it is linked to in the graph, online or not.
        receivers: Those of them that its messages reach now.
        generator: A generator on the CPU, seeded by the run's seed, the function, the client and the round.
    """

    index: int
    round: int
    model: Tensor
    state: dict[str, Any]
    memory: dict[str, Any]
    neighbours: tuple[int, ...]
    receivers: tuple[int, ...]
    generator: torch.Generator


@dataclass(frozen=True)
class PeerMessage(Mapping[str, Tensor]):
    """A neighbour's message, a mapping of its content. An entry such as ``message["model"]`` is the receiver's copy.

    Attributes:
        sender: The client that sent it.
        weight: Its weight under the rule. The receiver's own model has what all messages leave of 1.
        content: The tensors by name. Numbers that did not arrive are the receiver's own in ``model``, and else 0.
        arrived: For each entry, a mask of the numbers that arrived.
        is_new: Whether the receiver sees it for the first time. An asynchronous inbox keeps its messages.
    """

    sender: int
    weight: float
    content: Mapping[str, Tensor]
    arrived: Mapping[str, Tensor]
    is_new: bool = True

    def __getitem__(self, name: str) -> Tensor:
        return self.content[name]

    def __contains__(self, name: object) -> bool:
        return name in self.content

    def __iter__(self) -> Iterator[str]:
        return iter(self.content)

    def __len__(self) -> int:
        return len(self.content)
