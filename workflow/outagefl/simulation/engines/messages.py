"""Messages over lossy links. The receiver fills lost chunks from its own model (DFL-AA paper, equations 3 and 6).

A message holds the d numbers of a model, which must be finite. It travels in K = ⌈d / chunk⌉ chunks of ``chunk``
numbers each. The last chunk may be shorter.
"""

from collections.abc import Callable, Sequence
from dataclasses import dataclass
from functools import cached_property

import numpy as np
import torch
from numpy.typing import NDArray
from torch import Tensor

from outagefl.errors import RuleError
from outagefl.simulation.rules.checks import require_array

Channel = Callable[[int, float, np.random.Generator], NDArray[np.bool_]]
Sum = Callable[[Sequence[Tensor], Tensor, int, Tensor], None]


def add_up(rows: Sequence[Tensor], shares: Tensor, chunk: int, out: Tensor) -> None:
    """Write the weighted sum of k ``rows`` (d,) to ``out``. ``shares`` (k, K) has a weight for each row and chunk."""
    first, *others = shares[:, :, None].expand(-1, -1, chunk).flatten(1)[:, : len(out)]
    torch.mul(rows[0], first, out=out)
    for row, share in zip(rows[1:], others, strict=True):
        out.addcmul_(row, share)


@dataclass(frozen=True)
class Message:
    """The newest message from one in-neighbour.

    Attributes:
        sent: The model that was sent, (d,).
        arrived: Whether each chunk arrived, (K,).
        completeness: The share of chunks that arrived.
        generated_at: The time at which the message was sent.
        filler: With ``fill_at: reception``, the model that the receiver held when the message arrived. It is None until
            the receiver's model changes.
        packet: What was sent in place of the model, if the rule changes its messages (``local.exchange``).
    """

    sent: Tensor
    arrived: NDArray[np.bool_]
    completeness: float
    generated_at: float
    filler: Tensor | None = None
    packet: dict[str, Tensor] | None = None


@dataclass(frozen=True)
class Network:
    """The links between nodes, and how messages travel over them.

    Attributes:
        targets: For each node, the loss rate of the link to each of its out-neighbours.
        channel: Returns which chunks arrive, given their number, the loss rate and a generator.
        chunk: How many numbers a chunk holds.
        length: How many of a model's numbers are sent.
        fill_at: When missing chunks are filled from the receiver's model: at ``aggregation``, as in the paper, or at
            ``reception``, as in the released code.
        seed: The run's seed.
        add: The function with which ``merge`` computes its weighted sum.
    """

    targets: tuple[dict[int, float], ...]
    channel: Channel
    chunk: int
    length: int
    fill_at: str
    seed: int
    add: Sum = add_up

    @property
    def chunks(self) -> int:
        """K, the number of chunks in a message."""
        return -(-self.length // self.chunk)

    @cached_property
    def lossy(self) -> bool:
        """Whether any link loses chunks."""
        return any(loss > 0 for links in self.targets for loss in links.values())


def fill(receiver: Tensor, sent: Tensor, arrived: NDArray[np.bool_], chunk: int) -> Tensor:
    """Return the filled model ŵ_j = m ⊙ w_j + (1 − m) ⊙ w_i of equation (3), where m marks the numbers that arrived.

    Args:
        receiver: The receiver's model w_i, (d,).
        sent: The sender's model w_j, (d,). If all chunks arrived, it is returned without a copy.
        arrived: Whether each chunk arrived, (K,).
        chunk: How many numbers a chunk holds.
    """
    if arrived.all():
        return sent
    mask = torch.from_numpy(np.repeat(arrived, min(chunk, len(receiver)))[: len(receiver)]).to(receiver.device)
    return torch.where(mask, sent, receiver)


def check_weights(weights: NDArray[np.float64], messages: int) -> None:
    """Raise RuleError unless each message has a weight that is not negative, and they sum to at most 1."""
    require_array("weights", weights, np.ndarray, (messages,))
    if not (weights >= 0).all() or not weights.sum() <= 1 + 1e-9:
        raise RuleError(
            "weights: expected non-negative numbers with a sum of at most 1, "
            f"found {weights.min():g} to {weights.max():g} with the sum {weights.sum():g}"
        )


def merge(
    receiver: Tensor,
    sent: Sequence[Tensor],
    arrived: NDArray[np.bool_],
    weights: NDArray[np.float64],
    chunk: int,
    out: Tensor | None = None,
    fillers: Sequence[Tensor | None] = (),
    add: Sum = add_up,
) -> Tensor:
    """Return the merged model (1 − Σ_j a_j) w_i + Σ_j a_j ŵ_j of equation (6), (d,).

    The filled models ŵ_j are never built. Instead, the weight of a missing chunk goes to the model that fills it.

    Args:
        receiver: The receiver's model w_i, (d,).
        sent: The models w_j of k messages.
        arrived: Whether each chunk of each message arrived, (k, K).
        weights: The rule's weights a_j, (k,).
        chunk: How many numbers a chunk holds.
        out: Receives the result, and must not be one of the merged models. By default a new tensor is returned.
        fillers: For each message, the model that fills its missing chunks, or None for w_i.
        add: Computes the weighted sum, like ``add_up``.

    Raises:
        RuleError: The weights have the wrong shape, are negative or not finite, or sum to more than 1.
    """
    check_weights(weights, len(sent))
    rows = list(sent)
    shares = list(weights[:, None] * arrived)
    for filler in {id(each): each for each in fillers if each is not None}.values():  # messages may share a filler
        filled = np.array([each is filler for each in fillers])
        rows.append(filler)
        shares.append((weights[filled, None] * ~arrived[filled]).sum(axis=0))
    taken = np.array(shares).reshape(len(rows), arrived.shape[1])
    used = np.flatnonzero(taken.any(axis=1))
    rows = [receiver, *(rows[place] for place in used)]
    by_chunk = torch.from_numpy(np.vstack([1 - taken.sum(axis=0), taken[used]])).to(receiver)
    merged = receiver.new_empty(len(receiver)) if out is None else out
    add(rows, by_chunk, min(chunk, len(receiver)), merged)  # a chunk may be far larger, to lose whole messages
    return merged
