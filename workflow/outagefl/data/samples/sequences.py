"""Gives sequences of tokens the targets of a language model. Tokens keep their numbers."""

from collections.abc import Sequence
from typing import Any

import numpy as np
from numpy.typing import NDArray

from outagefl.data.images import limits
from outagefl.data.notes import Note, NoteKind
from outagefl.data.targets import NO_TARGET
from outagefl.errors import DataError

MOST_PREDICTED = 1_000_000  # tokens of a vocabulary for which a network returns logits at every position


def padded(rows: Sequence[NDArray[Any]], where: object) -> NDArray[np.int32]:
    """Stack sequences of different lengths, with ``NO_TARGET`` after the end of each."""
    steps = max(map(len, rows))
    what = f"{len(rows):,} sequences padded to {steps:,} tokens"
    limits.check_bytes(where, what, 4 * len(rows) * steps, "cut the longest sequences")
    stacked = np.full((len(rows), steps), NO_TARGET, dtype=np.int32)
    for target, row in zip(stacked, rows, strict=True):
        target[: len(row)] = row
    return stacked


def with_next_tokens(
    tokens: NDArray[Any], given: NDArray[Any] | None, padding: int | None, where: object, notes: list[Note]
) -> tuple[NDArray[np.int32], NDArray[np.int64]]:
    """Return the inputs and the targets of sequences, both (n, steps).

    Padding is moved to the end of its sequence, where a causal network needs no attention mask for it.

    Args:
        tokens: The sequences, (n, steps). ``NO_TARGET`` marks padding.
        given: None to predict each token from those before it. Otherwise the target of each position, (n, steps), or of
            the last token, (n,). Targets that repeat the tokens, as Hugging Face's ``labels`` do, are shifted by one.
        padding: A token that marks padding, too.
        where: Names the source in messages.
        notes: The list to which conversions are appended.
    """
    padding = NO_TARGET if padding is None else padding
    is_padding = (tokens == NO_TARGET) | (tokens == padding)
    order = np.argsort(is_padding, axis=1, kind="stable")
    x = np.take_along_axis(np.where(is_padding, NO_TARGET, tokens), order, axis=1)
    if given is None:
        y = x
    elif given.ndim == 1:
        y = np.full(x.shape, NO_TARGET)
        y[np.arange(len(x)), (x != NO_TARGET).sum(axis=1) - 1] = given
    else:
        y = np.take_along_axis(given, order, axis=1)
    y = np.where((x == NO_TARGET) | (y == padding), NO_TARGET, y.astype(np.int64))
    if given is None or (given.ndim == 2 and ((y == x) | (y == NO_TARGET)).all()):
        x, y = x[:, :-1], y[:, 1:]
        notes.append(Note(NoteKind.INFO, "the target of each position is the next token"))
    elif given.ndim == 1:
        notes.append(Note(NoteKind.INFO, "only the last token of each sequence has a target"))
    elif _mostly_differ(y[:, :-1], x[:, 1:]):
        text = "the given targets are not the next tokens of their sequences; leave them out to predict the next tokens"
        notes.append(Note(NoteKind.DATA_LOSS, text))
    if (y == NO_TARGET).all():
        raise DataError(f"{where}: no token has a target; expected sequences of two or more tokens beside any padding")
    return np.maximum(x, 0).astype(np.int32), y


def _mostly_differ(first: NDArray[Any], second: NDArray[Any]) -> bool:
    counts = (first != NO_TARGET) & (second != NO_TARGET)
    return bool(2 * np.count_nonzero((first != second) & counts) > np.count_nonzero(counts))


def token_names(vocabulary: int, where: object) -> tuple[str, ...]:
    """Return the names of a language model's outputs. Raises DataError if there are too many."""
    if vocabulary > MOST_PREDICTED:
        raise DataError(f"{where}: a vocabulary of {vocabulary:,} tokens to predict (limit: {MOST_PREDICTED:,})")
    return tuple(map(str, range(vocabulary)))
