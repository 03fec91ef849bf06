"""Texts as windows of tokens, with one text for each user."""

from dataclasses import replace
from pathlib import Path
from pydoc_data.topics import topics

from transformers import AutoTokenizer

from outagefl.api import DataError, Images, Note, NoteKind, from_torch, join_notes


def read(source: Path | None, *, tokenizer: str, length: int = 32, windows: int = 20, test_windows: int = 2) -> Images:
    """Read the ``.txt`` files of a folder or, without one, the topics of Python's built-in help.

    Each text gives its first ``windows`` windows of ``length`` targets, and the last ``test_windows`` are for tests.
    Texts that are too short for that are left out.
    """
    texts = {file.stem: file.read_text(encoding="utf-8") for file in source.glob("*.txt")} if source else topics
    encoder = AutoTokenizer.from_pretrained(tokenizer)
    train, test, seen, short = [], [], set(), []
    for user, text in sorted(texts.items()):
        tokens = encoder(" ".join(text.split()), verbose=False)["input_ids"]
        cut = [tuple(tokens[start : start + length + 1]) for start in range(0, len(tokens) - length, length)]
        items = [(list(window), None, user) for window in cut if window not in seen][:windows]
        seen.update(cut)  # some topics repeat others
        if len(items) == windows:
            train += items[:-test_windows]
            test += items[-test_windows:]
        else:
            short.append(user)
    if not train:
        raise DataError(
            f"{source}: holds no .txt file of more than {windows * length} tokens; expected one for each user"
        )
    data = from_torch(train, test, name="texts", targets="tokens", vocabulary=len(encoder))
    notes = [Note(NoteKind.INFO, f"{len(short)} of {len(texts)} texts left out as too short")] if short else []
    return replace(data, note=join_notes([*data.notes, *notes]))
