"""Finds the split that file names or a column state, so that it is kept or its loss is reported."""

import re
from collections import defaultdict
from collections.abc import Iterable
from pathlib import Path

from outagefl.data.images.folder_layout import ROLES
from outagefl.data.notes import Note, NoteKind, format_names
from outagefl.errors import DataError


def split_of(name: str) -> str:
    """Return the last split in a name such as ``data/test-00000-of-00001.parquet``, or an empty string.

    The last one decides, because an outer folder may be called ``train_and_test``.
    """
    words = (word.lower().removesuffix("set") for word in reversed(re.findall("[A-Z]?[a-z]+|[A-Z]+", name)))
    return next((ROLES[word] for word in words if word in ROLES), "")


def by_split(names: Iterable[str]) -> dict[str, list[str]]:
    """Group names by ``split_of``."""
    groups = defaultdict(list)
    for name in names:
        groups[split_of(name)].append(name)
    return dict(groups)


def require_complete(source: Path, names: Iterable[str]) -> None:
    """Raise DataError if some of the files are named after a split and others are not."""
    groups = by_split(names)
    if (unnamed := groups.pop("", [])) and groups:
        split, (example, *_) = min(groups.items())
        raise DataError(
            f"{source}: {example} is named after the split {split}, but {format_names(unnamed, 3)} after none; "
            "expected train, test or validation in the names of all files or of none, so rename or remove some"
        )


def examples(names: Iterable[str]) -> str:
    """Return two names that state a training part and a held-out part, or an empty string if there are none."""
    groups = by_split(names)
    held_out = groups.get("test") or groups.get("val")
    return format_names([min(groups["train"]), min(held_out)]) if held_out and "train" in groups else ""


def notes_if_lost(names: Iterable[str], cure: str) -> list[Note]:
    """Return a warning if names state a split, for a source that is read without one."""
    found = examples(names)
    text = f"names such as {found} state a split, but the test part is drawn at random. To keep the split, {cure}"
    return [Note(NoteKind.DATA_LOSS, text)] if found else []


def notes_on_column(name: str, values: Iterable[object]) -> list[Note]:
    """Return a warning if the distinct values of a column that is not read are the names of several splits."""
    splits = {ROLES.get(str(value).lower()) for value in values}
    text = f"the column {name!r} states a split, but is not read. To keep the split, name it as dataset.split_column"
    return [Note(NoteKind.DATA_LOSS, text)] if len(splits) > 1 and None not in splits else []
