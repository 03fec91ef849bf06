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

Channel = Callable[[int, float, np.random.Generator], NDArray[np.bool_]]
Sum = Callable[[Sequence[Tensor], Tensor, int, Tensor], None]


def add_up(rows: Sequence[Tensor], shares: Tensor, chunk: int, out: Tensor) -> None:
    """Write the sum of k ``rows`` (d,), every chunk times its entry in ``shares`` (k, K), to ``out``."""
    first, *others = shares[:, :, None].expand(-1, -1, chunk).flatten(1)[:, : len(out)]
    torch.mul(rows[0], first, out=out)
    for row, share in zip(rows[1:], others, strict=True):
        out.addcmul_(row, share)


@dataclass(frozen=True)
class Message:
    """The newest message of an in-neighbour: the model sent, (d,), and which of its chunks ``arrived``, (K,).

    completeness: the share of chunks that arrived on the link. generated_at: when it was sent, virtual seconds.
    filler: where chunks are filled at the reception, the model that the receiver held then; None while it still does.
    """

    sent: Tensor
    arrived: NDArray[np.bool_]
    completeness: float
    generated_at: float
    filler: Tensor | None = None


@dataclass(frozen=True)
class Network:
    """The links between nodes, and how a message travels.

    targets: for every node, the nodes it sends to and each link's loss rate. ``channel(chunks, loss, rng)``: returns
    which chunks arrive. chunk: how many numbers a chunk has. length: how many numbers of a row are sent. fill_at: when
    missing chunks are filled from the receiver's model, at its ``aggregation`` (paper) or at the ``reception``
    (released code). add: what computes the sum in ``merge``.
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
    """ŵ_j = m ⊙ w_j + (1 − m) ⊙ w_i, (d,), equation (3); ``sent`` itself, not a copy, when all of it arrived.

    ``receiver``: w_i (d,). ``sent``: w_j (d,). ``arrived``: bool (K,); m repeats each flag over its chunk.
    """
    if arrived.all():
        return sent
    mask = torch.from_numpy(np.repeat(arrived, chunk)[: len(receiver)]).to(receiver.device)
    return torch.where(mask, sent, receiver)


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
    """(1 − Σ_j a_j) w_i + Σ_j a_j ŵ_j, (d,), equation (6).

    ``receiver``: w_i (d,). ``sent``: k rows w_j. ``arrived``: bool (k, K). ``weights``: a (k,).
    Missing chunks are filled on the way: each chunk sums up its share of every model, so no filled row is ever made.
    ``fillers``: for each message the model that fills it, unless that is w_i. The result is a new row or, where given,
    ``out``, which must be none of the merged rows.

    Raises RuleError for a rule that breaks its contract: weights of another shape, negative or not finite ones, or a
    sum of more than 1.
    """
    require_array("weights", weights, np.ndarray, (len(sent),))
    if not (weights >= 0).all() or not weights.sum() <= 1 + 1e-9:
        raise RuleError(
            "weights: expected non-negative numbers with a sum of at most 1, "
            f"found {weights.min():g} to {weights.max():g} with the sum {weights.sum():g}"
        )
    rows = list(sent)
    shares = list(weights[:, None] * arrived)
    for filler in {id(each): each for each in fillers if each is not None}.values():  # messages share them
        filled = np.array([each is filler for each in fillers])
        rows.append(filler)
        shares.append((weights[filled, None] * ~arrived[filled]).sum(axis=0))
    taken = np.array(shares).reshape(len(rows), arrived.shape[1])
    used = np.flatnonzero(taken.any(axis=1))
    rows = [receiver, *(rows[place] for place in used)]
    by_chunk = torch.from_numpy(np.vstack([1 - taken.sum(axis=0), taken[used]])).to(receiver)
    merged = receiver.new_empty(len(receiver)) if out is None else out
    add(rows, by_chunk, chunk, merged)
    return merged
