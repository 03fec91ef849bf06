"""Notice when a gossip rule loses numbers or messages without knowing it, or takes a change for a model.

The checks only look at what the rule reads, sends and keeps. They call none of its functions, and change no number.
"""

from collections.abc import Callable, Mapping, Sequence
from dataclasses import dataclass
from typing import Any

import torch
from torch import Tensor
from torch.nn.functional import cosine_similarity

from outagefl.simulation.local.message_forms import MODEL
from outagefl.simulation.local.returned import tensors_in
from outagefl.simulation.local.watched import WatchedMessage, attributes_read
from outagefl.simulation.rules.peer_view import PeerView

FAR_CLOSER = 0.25  # the ratio of two distances below which the smaller one tells what a tensor is
GUIDE = "docs/how_to/own_gossip.md"
TOTALS = f"if the rule needs every message, send running totals ({GUIDE})"

MERGES_A_CHANGE = (
    "merge_messages seems to return a change, which then replaces the model; expected the new parameters, such as "
    "peer.model + change"
)
SENDS_A_CHANGE = (
    "send_message seems to return a change, which is then averaged like a model; send the parameters, or add a "
    "function merge_messages that applies the change"
)
LOST_NUMBERS = (
    "merge_messages uses numbers that were lost on a link, without reading their mask in message.arrived. They are 0, "
    "or the receiver's own in the entry 'model'; leave them out, or skip incomplete messages"
)
REPLACED = (
    "merge_messages never gets some messages, since the sender's next one replaces them in an asynchronous inbox; "
    + TOTALS
)
DROPPED = (
    "send_message never reads peer.receivers, so neighbours that are offline or whose link is down miss messages "
    f"unnoticed; {TOTALS}, or count only peer.receivers"
)
REPEATED = (
    "merge_messages uses some messages again, since they stay in an asynchronous inbox; if each should count once, "
    "skip those for which message.is_new is False"
)

Link = tuple[int, int]  # the sender and the receiver


def is_change(returned: Tensor, own: Tensor, average: Tensor, others: Sequence[Tensor]) -> bool:
    """Return whether a merge has returned something far closer to a change than to any of the models.

    Args:
        returned: What ``merge_messages`` has returned.
        own: The client's parameters before.
        average: The mean of all models under the rule's weights.
        others: The models that it has received.
    """
    step = average - own
    to_change = min((returned - step).norm(), (returned + step).norm())
    if cosine_similarity(returned, own, dim=0) < 0.9:
        to_change = min(to_change, returned.norm())
    elif to_change > FAR_CLOSER * step.norm():  # a small share of the model, as push-sum may keep
        return False
    to_model = min((returned - model).norm() for model in (own, average, *others))
    return bool(to_change < FAR_CLOSER * to_model)


@dataclass(frozen=True)
class Sent:
    """What is known of a message on its way.

    Attributes:
        entries: The rule's tensors.
        is_increment: Whether it seems to hand over something that the sender's next message will not repeat.
        has_false_model: Whether its entry ``model`` holds something else, such as a change.
    """

    entries: Mapping[str, Tensor]
    is_increment: bool
    has_false_model: bool


class MessageCheck:
    """Follows the messages of a rule with a ``send_message``, and warns of losses that it does not provide for.

    Most messages are snapshots of a model, which the next one makes up for. A missed message therefore gets a warning
    only if it was an increment, and if the receiver does not keep a copy of the next, as it does of running totals.

    Args:
        warn: Receives each warning, possibly several times. Its first word is the function concerned.
        clients: The number of clients.
        has_merge: Whether the rule has a ``merge_messages``.
    """

    def __init__(self, warn: Callable[[str], None], clients: int, *, has_merge: bool) -> None:
        self._warn = warn
        self._clients = clients
        self._has_merge = has_merge
        self._latest: dict[Link, Sent] = {}
        self._unread: set[Link] = set()
        self._gaps: dict[Link, str] = {}  # the warning about a message that the receiver has missed
        self._senders_of_changes: set[int] = set()

    def sent(self, peer: PeerView, model: Tensor, messages: Mapping[int, Mapping[str, Tensor]]) -> None:
        """Take note of a call of ``send_message``, given the sender's parameters and each receiver's message."""
        read = attributes_read(peer)
        distinct = {id(entries): entries for entries in messages.values()}
        described = {key: _described(entries, model, read) for key, entries in distinct.items()}
        if not self._has_merge:
            if any(each.has_false_model for each in described.values()):
                self._senders_of_changes.add(peer.index)
            if 2 * len(self._senders_of_changes) > self._clients:  # fewer may be meant as faulty clients
                self._warn(SENDS_A_CHANGE)
            return
        for receiver, entries in messages.items():
            link = peer.index, receiver
            if link in self._unread and (self._latest[link].is_increment or not entries):
                self._gaps[link] = REPLACED
            self._latest[link] = described[id(entries)]
            if entries:
                self._unread.add(link)
        if "receivers" not in read and any(each.is_increment for each in described.values()):
            for neighbour in set(peer.neighbours).difference(peer.receivers):
                self._gaps[peer.index, neighbour] = DROPPED

    def merged(self, peer: PeerView, messages: Sequence[WatchedMessage], losses: Sequence[set[str]]) -> None:
        """Warn after a call of ``merge_messages``. ``losses`` names each message's entries that lack numbers."""
        knows_receivers = "receivers" in attributes_read(peer)
        for message, lost in zip(messages, losses, strict=True):
            link = message.sender, peer.index
            self._unread.discard(link)
            sent = self._latest.get(link)
            if sent is None:  # it was sent before the run was resumed
                continue
            if lost:
                if message.weight and _ignores_losses(message, lost, sent, len(peer.model)):
                    self._warn(LOST_NUMBERS)
            elif message.content.read or not sent.entries:
                warning = self._gaps.pop(link, "")
                if sent.is_increment and "is_new" not in attributes_read(message) and not message.is_new:
                    warning = REPEATED
                is_provided_for = warning == DROPPED and knows_receivers
                if warning and not is_provided_for and not _is_kept(sent.entries, [peer.state, peer.memory]):
                    self._warn(warning)


def _described(entries: Mapping[str, Tensor], model: Tensor, read: frozenset[str]) -> Sent:
    """Describe a message by the sender's parameters, and the attributes of its view that the rule has ``read``."""
    has_model = any(_is_copy(each, model) for each in entries.values())
    has_weight = any(each.numel() == 1 and each.is_floating_point() for each in entries.values())
    shares_a_weight = has_weight and not read.isdisjoint({"receivers", "neighbours"})  # as push-sum does
    remembers = not read.isdisjoint({"state", "memory"})
    is_increment = bool(entries) and remembers and (shares_a_weight or not has_model)
    return Sent(entries, is_increment, MODEL in entries and _is_far_smaller(entries[MODEL], model))


def _is_copy(entry: Tensor, model: Tensor) -> bool:
    """Return whether a tensor is the model, apart from rounding, sparsification or the scale of whole numbers."""
    if entry.shape != model.shape:
        return False
    values = entry.to(model)
    if not entry.is_floating_point():
        return bool(cosine_similarity(values, model, dim=0) > 0.7)
    error = (values - model) * (values != 0)
    return values.equal(model) or bool(error.norm() < FAR_CLOSER * values.norm())


def _is_far_smaller(entry: Tensor, model: Tensor) -> bool:
    """Return whether the numbers that a tensor has, apart from its zeros, are far closer to 0 than to the model's."""
    values = entry.to(model)
    if not values.any():
        return bool(model.any())
    error = (values - model) * (values != 0)
    return bool(values.norm() < FAR_CLOSER * error.norm())


def _ignores_losses(message: WatchedMessage, lost: set[str], sent: Sent, width: int) -> bool:
    """Return whether a rule has read lost numbers that nothing stands in for, and not their mask."""
    unchecked = (lost & message.content.read) - message.arrived.read
    if not sent.has_false_model:
        unchecked.discard(MODEL)  # the receiver's own numbers are a fair substitute
    if not message.arrived.read:
        return bool(unchecked)
    # A rule that reads other masks may mean 0 as no change of a parameter. But 0 is no scale, weight or index.
    has_any_number = any(mask.any() for mask in message.arrived.values())
    return has_any_number and any(sent.entries[name].numel() != width for name in unchecked)


def _is_kept(entries: Mapping[str, Tensor], stores: list[dict[str, Any]]) -> bool:
    """Return whether the largest tensor of a message is among the receiver's tensors, or is a part of one."""
    if not entries:
        return False
    largest = max(entries.values(), key=torch.numel).flatten()
    size = len(largest)
    if not size:
        return True
    for tensor in tensors_in(stores):
        if tensor.numel() % size == 0:
            rows = tensor.to_dense().reshape(-1, size).to(largest)
            if (rows == largest).all(dim=1).any():
                return True
    return False
