"""Messages over lossy links: some chunks of a model arrive, the receiver fills in the others (DFL-AA paper, (3), (6)).

A message has the d numbers of a model's row, all finite, in K = ⌈d / chunk⌉ chunks of ``chunk`` numbers. The last chunk
may be shorter.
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

LONG = 1 << 15  # numbers from which a share for each of them costs a CPU more than twice as many calls do

Channel = Callable[[int, float, np.random.Generator], NDArray[np.bool_]]


@dataclass(frozen=True)
class Message:
    """The newest message of an in-neighbour: the model sent, (d,), and which of its chunks ``arrived``, (K,).

    completeness: the share of chunks that arrived on the link. generated_at: when it was sent, virtual seconds.
    """

    sent: Tensor
    arrived: NDArray[np.bool_]
    completeness: float
    generated_at: float


@dataclass(frozen=True)
class Network:
    """The links between nodes, and how a message travels.

    targets: for every node, the nodes it sends to and each link's loss rate. ``channel(chunks, loss, rng)``: returns
    which chunks arrive. chunk: how many numbers a chunk has. length: how many numbers of a row are sent. fill_at: when
    missing chunks are filled from the receiver's model, at its ``aggregation`` (paper) or at the ``reception``
    (released code).
    """

    targets: tuple[dict[int, float], ...]
    channel: Channel
    chunk: int
    length: int
    fill_at: str
    seed: int

    @property
    def chunks(self) -> int:
        """K, the number of chunks in a message."""
        return -(-self.length // self.chunk)

    @cached_property
    def lossy(self) -> bool:
        """Whether any link loses chunks."""
        return any(loss > 0 for links in self.targets for loss in links.values())


def fill(receiver: Tensor, sent: Tensor, arrived: NDArray[np.bool_], chunk: int) -> Tensor:
    """ŵ_j = m ⊙ w_j + (1 − m) ⊙ w_i, (d,), equation (3); ``sent`` itself, not a copy, when all of it arrived.

    ``receiver``: w_i (d,). ``sent``: w_j (d,). ``arrived``: bool (K,); m repeats each flag over its chunk.
    """
    if arrived.all():
        return sent
    if receiver.device.type != "cpu":
        mask = torch.from_numpy(np.repeat(arrived, chunk)[: len(receiver)]).to(receiver.device)
        return torch.where(mask, sent, receiver)
    # A CPU copies whole chunks several times as fast as it chooses number by number.
    filled = receiver.new_empty(len(receiver))
    last = (len(arrived) - 1) * chunk
    as_one = np.dtype((np.void, min(chunk, len(filled)) * filled.element_size()))
    target = filled.numpy()[:last].view(as_one)
    for source, taken in ((sent, arrived), (receiver, ~arrived)):
        np.copyto(target, source.contiguous().numpy()[:last].view(as_one), where=taken[:-1])
    filled[last:] = (sent if arrived[-1] else receiver)[last:]
    return filled


def merge(
    receiver: Tensor,
    sent: Sequence[Tensor],
    arrived: NDArray[np.bool_],
    weights: NDArray[np.float64],
    chunk: int,
    out: Tensor | None = None,
) -> Tensor:
    """(1 − Σ_j a_j) w_i + Σ_j a_j ŵ_j, (d,), equation (6).

    ``receiver``: w_i (d,). ``sent``: k rows w_j. ``arrived``: bool (k, K). ``weights``: a (k,).
    Missing chunks are filled on the way: each chunk sums up its share of every model, so no filled row is ever made.
    Messages that were filled when they came have all flags set. The result is a new row or, where given, ``out``, which
    must be none of the merged rows.

    Raises RuleError for a rule that breaks its contract: weights of another shape, negative or not finite ones, or a
    sum of more than 1.
    """
    require_array("weights", weights, np.ndarray, (len(sent),))
    if not (weights >= 0).all() or not weights.sum() <= 1 + 1e-9:
        raise RuleError(
            "weights: expected non-negative numbers with a sum of at most 1, "
            f"found {weights.min():g} to {weights.max():g} with the sum {weights.sum():g}"
        )
    taken = weights[:, None] * arrived
    by_chunk = torch.from_numpy(np.vstack([1 - taken.sum(axis=0), taken])).to(receiver)
    merged = receiver.new_empty(len(receiver)) if out is None else out
    used = taken.any(axis=1)
    if arrived[used].all():
        _weighted_sum([receiver, *sent], by_chunk[:, :1], used, merged)
    elif receiver.device.type == "cpu" and len(receiver) > LONG:
        last = (arrived.shape[1] - 1) * chunk
        *rows, target = (row[:last].view(-1, chunk) for row in (receiver, *sent, merged))
        _weighted_sum(rows, by_chunk[:, :-1, None], used, target)
        _weighted_sum([row[last:] for row in (receiver, *sent)], by_chunk[:, -1:], used, merged[last:])
    else:
        by_number = by_chunk[:, :, None].expand(-1, -1, chunk).flatten(1)[:, : len(receiver)]
        _weighted_sum([receiver, *sent], by_number, used, merged)
    return merged


def _weighted_sum(rows: Sequence[Tensor], shares: Tensor, used: NDArray[np.bool_], out: Tensor) -> None:
    """The sum of the first row and those others that are ``used``, each times its shares."""
    own, *others = shares
    torch.mul(rows[0], own, out=out)
    for row, share, counts in zip(rows[1:], others, used, strict=True):
        if counts:
            out.addcmul_(row, share)
