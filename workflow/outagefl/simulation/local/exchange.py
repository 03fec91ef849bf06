"""Send and merge one client's messages under a gossip rule that does more than average whole models.

A message travels as a packet: the rule's tensors by name, followed by the network's buffers. A rule never sees the
buffers, which are averaged with its weights. Private parameters are left out of the entry ``model``, and merging never
changes them.
"""

from collections.abc import Callable, Iterator, Mapping, Sequence
from contextlib import contextmanager
from dataclasses import dataclass
from typing import Any, cast

import numpy as np
import torch
from numpy.typing import NDArray
from torch import Tensor

from outagefl.data.global_random import seeded
from outagefl.errors import RuleError, TrainingError, unknown
from outagefl.simulation.local.message_check import MERGES_A_CHANGE, MessageCheck, is_change
from outagefl.simulation.local.message_forms import MODEL, by_receiver, merged_model, with_tensors
from outagefl.simulation.local.returned import copied_state, named_tensors, not_finite, tensors_in
from outagefl.simulation.local.watched import WatchedEntries, WatchedMessage, WatchedPeer
from outagefl.simulation.rules.peer_view import PeerMessage, PeerView
from outagefl.simulation.rules.rule_hooks import PeerHooks, declared_bytes
from outagefl.simulation.training.devices import torch_seed
from outagefl.simulation.training.local_trainer import LocalTrainer
from outagefl.simulation.training.network import FlatNetwork, parts

BUFFERS = "(buffers)"
CHECKED_MERGES = 2  # of each client. Once a change has replaced a model, the two look alike.

Packet = dict[str, Tensor]


@dataclass(frozen=True)
class Turn:
    """A client that sends and merges: its number, its round from 0, its row, and the clients that it reaches."""

    client: int
    number: int
    row: Tensor
    receivers: tuple[int, ...]


@dataclass(frozen=True)
class Delivery:
    """A packet at its receiver.

    Attributes:
        sender: The client that sent it.
        weight: Its weight under the rule.
        packet: What was sent.
        arrived: Whether each of its numbers arrived, one tensor after the other, or None if all did.
        filler: The row that stands in for the lost parts of a model, if it is not the receiver's current one.
        is_new: Whether the receiver has not merged it before.
    """

    sender: int
    weight: float
    packet: Packet
    arrived: NDArray[np.bool_] | None = None
    filler: Tensor | None = None
    is_new: bool = True


class Exchange:
    """Calls a rule's ``send_message`` and ``merge_messages``, and stands in for the one that it lacks.

    Args:
        hooks: The rule's functions.
        trainer: The run's trainer, for its network and seed.
        memory: The rule's memory.
        states: The state of each client that has one.
        neighbours: The clients that each one is linked to.
        sends_buffers: Whether packets hold the network's buffers.
    """

    def __init__(
        self,
        hooks: PeerHooks,
        trainer: LocalTrainer,
        memory: dict[str, Any],
        states: dict[int, dict[str, Any]],
        neighbours: Sequence[Sequence[int]],
        *,
        sends_buffers: bool = True,
    ) -> None:
        self.hooks = hooks
        self._seed, self._memory, self._states, self._neighbours = trainer.seed, memory, states, neighbours
        self._width = width = len(trainer.network.trained)
        self._is_shared = shared_numbers(trainer.network, hooks.private_parameters)
        self._is_shared[width:] &= sends_buffers
        # The places in a row that each of these entries of a packet covers.
        self._places = {MODEL: _places(self._is_shared, 0, width), BUFFERS: _places(self._is_shared, width, None)}
        self._warnings = trainer.warnings
        self._merges = [0] * len(neighbours)  # how often each client's merge of some messages was checked
        self._check = None  # whole models, which a rule without send_message sends, survive any loss
        if hooks.send_message:
            self._check = MessageCheck(self._warn, len(neighbours), has_merge=bool(hooks.merge_messages))

    def send(self, turn: Turn) -> dict[int, Packet]:
        """Return a client's packet for each receiver that gets one. Raise RuleError for an unusable message."""
        if not turn.receivers:
            return {}
        if self.hooks.send_message is None:
            entries = self._entries(turn.row[: self._width], turn)
            return dict.fromkeys(turn.receivers, self._packet(entries, turn))
        with self._peer("send_message", turn) as peer:
            messages = self._messages(self.hooks.send_message(peer), turn)
            assert self._check is not None
            self._check.sent(peer, turn.row[: self._width], messages)
        distinct = {id(message): message for message in messages.values()}
        packets = {key: self._packet(message, turn) for key, message in distinct.items()}
        return {receiver: packets[id(message)] for receiver, message in messages.items()}

    def size(self, packet: Packet) -> int:
        """Return the bytes that a packet counts as."""
        if self.hooks.upload_bytes is None:
            return sum(each.nbytes for each in packet.values())
        return declared_bytes(self.hooks.upload_bytes, self._width) + packet[BUFFERS].nbytes

    def merge(self, turn: Turn, deliveries: Sequence[Delivery]) -> Tensor:
        """Return a client's row after it has merged what was delivered.

        Raises:
            RuleError: The rule has returned or kept something unusable.
            TrainingError: The models have overflowed.
        """
        merged = turn.row * (1 - sum(each.weight for each in deliveries))
        messages = []
        for delivery in deliveries:
            row, message = self._unpack(delivery, turn.row)
            merged.add_(row, alpha=delivery.weight)
            messages.append(message)
        if self.hooks.merge_messages is not None:
            merged[: self._width] = self._own_merge(turn, deliveries, messages, merged[: self._width])
        return torch.where(self._is_shared, merged, turn.row)

    def _own_merge(
        self, turn: Turn, deliveries: Sequence[Delivery], messages: list[PeerMessage], average: Tensor
    ) -> Tensor:
        """Return the parameters that the rule makes of the messages, whose weighted ``average`` the engine has."""
        assert self.hooks.merge_messages is not None
        losses = list(map(_incomplete_entries, deliveries)) if self._check else []
        with self._peer("merge_messages", turn) as peer:
            model = merged_model(self.hooks.merge_messages(peer, [*messages]), self._width)
            inputs = [values for each in deliveries for values in each.packet.values()]
            _require_finite(model, [turn.row, *inputs], turn)
            if self._check:
                self._check.merged(peer, cast("list[WatchedMessage]", messages), losses)
        if self._merges[turn.client] < CHECKED_MERGES:
            self._merges[turn.client] += bool(deliveries)
            shared = self._places[MODEL]
            others = [each.packet[MODEL].to(average) for each in deliveries if MODEL in each.packet]
            if is_change(model.to(average)[shared], turn.row[shared], average[shared], others):
                self._warn(MERGES_A_CHANGE)
        return model

    def _warn(self, warning: str) -> None:
        """Add a warning to the run's record, from which every command shows it once."""
        if warning not in self._warnings:
            self._warnings.append(warning)

    def _messages(self, returned: object, turn: Turn) -> dict[int, Packet]:
        """Return a copy of the rule's tensors for each receiver that gets a message."""
        addressed = by_receiver(returned, turn.receivers, self._neighbours[turn.client])
        if addressed is None:
            return dict.fromkeys(turn.receivers, self._entries(returned, turn))
        return {receiver: self._entries(message, turn) for receiver, message in addressed.items()}

    def _entries(self, returned: object, turn: Turn) -> Packet:
        returned = with_tensors(returned)
        packet = named_tensors(returned, MODEL, turn.row[: self._width], "peer.model")
        given = returned.values() if isinstance(returned, Mapping) else [returned]
        if self.hooks.upload_bytes is None and any(cast("Tensor", each).layout != torch.strided for each in given):
            raise RuleError(
                "a sparse tensor would count as a dense one; expected its indices and values as two entries"
            )
        if MODEL in packet:
            _require_finite(packet[MODEL], [turn.row], turn)
        elif self.hooks.merge_messages is None:
            raise RuleError(f"expected the entry {MODEL!r}, since the rule has no merge_messages, found {[*packet]}")
        return packet

    def _packet(self, entries: Packet, turn: Turn) -> Packet:
        shared = {MODEL: entries[MODEL][self._places[MODEL]]} if MODEL in entries else {}
        return entries | shared | {BUFFERS: turn.row[self._places[BUFFERS]].clone()}

    def _unpack(self, delivery: Delivery, own: Tensor) -> tuple[Tensor, PeerMessage]:
        """Return the sender's row as far as the receiver knows it, and the message that the rule gets."""
        packet, row = delivery.packet, own.clone()
        filler = own if delivery.filler is None else delivery.filler
        flat = np.ones(numbers_of(packet), dtype=bool) if delivery.arrived is None else delivery.arrived
        masks = dict(zip(packet, parts(torch.from_numpy(flat).to(own.device), packet.values()), strict=True))
        content = {}
        for name, values in packet.items():
            if name not in self._places:
                content[name] = values.masked_fill(~masks[name], 0)
            elif len(values):
                row[self._places[name]] = torch.where(masks[name], values.to(own), filler[self._places[name]])
        if MODEL in packet:
            content[MODEL] = row[: self._width]
            of_shared, masks[MODEL] = masks[MODEL], torch.zeros_like(content[MODEL], dtype=torch.bool)
            masks[MODEL][self._places[MODEL]] = of_shared
        del masks[BUFFERS]
        if self._check:
            watched = WatchedEntries(content), WatchedEntries(masks)
            return row, WatchedMessage(delivery.sender, delivery.weight, *watched, delivery.is_new)
        return row, PeerMessage(delivery.sender, delivery.weight, content, masks, delivery.is_new)

    @contextmanager
    def _peer(self, function: str, turn: Turn) -> Iterator[PeerView]:
        """Yield the view for one of the rule's functions, and name the function and client in its errors."""
        client = turn.client
        own_seed, global_seed = (torch_seed(self._seed, function, client, turn.number, which) for which in (0, 1))
        view = WatchedPeer if self._check else PeerView
        state = self._states.get(client, {})
        peer = view(
            index=client,
            round=turn.number,
            model=turn.row[: self._width].clone(),
            state=state,
            memory=self._memory,
            neighbours=tuple(self._neighbours[client]),
            receivers=turn.receivers,
            generator=torch.Generator().manual_seed(own_seed),
        )
        owned = tensors_in(state)
        try:
            with seeded(global_seed, turn.row.device):
                yield peer
            self._states[client] = copied_state(peer.state, owned=owned)
        except RuleError as error:
            raise RuleError(f"{function} of client {client}: {error}") from None


def numbers_of(packet: Packet) -> int:
    """Return how many numbers a packet holds."""
    return sum(each.numel() for each in packet.values())


def _incomplete_entries(delivery: Delivery) -> set[str]:
    """Return the names of the rule's entries of which some numbers were lost."""
    if delivery.arrived is None or delivery.arrived.all():
        return set()
    masks = parts(torch.from_numpy(delivery.arrived), delivery.packet.values())
    return {name for name, mask in zip(delivery.packet, masks, strict=True) if not mask.all()} - {BUFFERS}


def shared_numbers(network: FlatNetwork, private_parameters: Callable[..., Any] | None) -> Tensor:
    """Return a mask of the numbers in a row that are not private. A wholly private layer also keeps its buffers.

    Raises:
        RuleError: The rule names none of the network's parameters, or something else.
    """
    is_shared = torch.ones_like(network.state, dtype=torch.bool)
    if private_parameters is None:
        return is_shared
    views = network.views(is_shared)
    names = [*views][: len(network.parameters)]
    private = private_parameters([*names])
    if not isinstance(private, list | tuple | set) or not private:
        raise RuleError(f"private_parameters: expected a list with some of {', '.join(names)}, found {private!r}")
    for name in private:
        if name not in names:
            raise RuleError(f"private_parameters: {unknown('parameter', name, names)}")
    layer_of = {name: name.rpartition(".")[0] for name in views}
    layers = {layer_of[name] for name in private} - {layer_of[name] for name in names if name not in private}
    for name, view in views.items():
        view.fill_(name not in private and layer_of[name] not in layers)
    return is_shared


def _places(is_shared: Tensor, start: int, stop: int | None) -> Tensor | slice:
    """Return the shared places in a part of a row, as a slice if all are shared, which is much faster."""
    part = is_shared[start:stop].cpu()
    if part.all():
        return slice(start, stop)
    places = start + part.nonzero().flatten()
    return places.to(is_shared.device)


def _require_finite(model: Tensor, inputs: Sequence[Tensor], turn: Turn) -> None:
    """Raise an error for a model that is not finite. It is the rule's fault unless its inputs have overflowed."""
    if model.sum().isfinite() or not (fault := not_finite({MODEL: model})):
        return
    if model.isinf().any() or any(each.float().square().sum().isinf() for each in inputs):
        raise TrainingError(f"client {turn.client}: the model has overflowed in round {turn.number + 1}")
    raise RuleError(fault)
