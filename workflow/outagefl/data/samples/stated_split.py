"""Finds the split that file names or a column state, so that it is kept or its loss is reported."""

import re
from collections import defaultdict
from collections.abc import Iterable, Sequence

from outagefl.data.images.folder_layout import ROLES
from outagefl.data.notes import Note, NoteKind, format_names

FLAG = re.compile(
    rf"split|partition|is[_ ]?({'|'.join(ROLES)})([_ ]\w+)?", re.IGNORECASE
)  # the name of a split's column


def split_of(name: str) -> str:
    """Return the last split in a name such as ``data/test-00000-of-00001.parquet``, or an empty string.

    The last one decides, because an outer folder may be called ``train_and_test``.
    """
    words = (word.lower().removesuffix("set") for word in reversed(re.findall("[A-Z]?[a-z]+|[A-Z]+(?![a-z])", name)))
    return next((ROLES[word] for word in words if word in ROLES), "")


def splits_of(names: Sequence[str]) -> list[str]:
    """Return ``split_of`` each name. Two names that differ only in train and test, such as mytrain, state one too."""
    known = set(names)

    def of_pair(name: str) -> str:
        twins = {"train": name.replace("train", "test"), "test": name.replace("test", "train")}
        return next((split for split, twin in twins.items() if twin != name and twin in known), "")

    return [split_of(name) or of_pair(name) for name in names]


def by_split(names: Iterable[str]) -> dict[str, list[str]]:
    """Group names by ``splits_of``."""
    names = list(names)
    groups = defaultdict(list)
    for name, split in zip(names, splits_of(names), strict=True):
        groups[split].append(name)
    return dict(groups)


def of_parquet_files(names: Iterable[str], folders_have_role: bool) -> list[str]:
    """Return the split that each path states, or only empty strings if they do not state a training or test part.

    A user or a class may be called ``dev`` or ``train``. Folders such as ``label=train`` therefore do not count, and
    neither do other folders if their names have a role as the column ``folder``.
    """
    paths = (name.split("/")[-1:] if folders_have_role else name.split("/") for name in names)
    splits = splits_of(["/".join(step for step in path if "=" not in step) for path in paths])
    return splits if len(set(splits)) > 1 and {"train", "test"}.intersection(splits) else [""] * len(splits)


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


def notes_on_flags(features: Iterable[str]) -> list[Note]:
    """Return a warning for each feature such as ``is_test``, for a source that is read without a split."""
    flags = filter(FLAG.fullmatch, features)
    cure = "write train or test in each row, and name it as dataset.split_column"
    return [Note(NoteKind.DATA_LOSS, f"the feature {name!r} seems to state a split. If so, {cure}") for name in flags]


def notes_on_column(name: str, values: Iterable[object]) -> list[Note]:
    """Return a warning if the name or the distinct values of a column that is not read are those of a split."""
    distinct = {str(value).lower() for value in values}
    splits = {ROLES.get(value) for value in distinct}
    text = f"the column {name!r} states a split, but is not read. To keep the split, name it as dataset.split_column"
    states_split = (len(splits) > 1 and None not in splits) or (FLAG.fullmatch(name) and 1 < len(distinct) <= 3)
    return [Note(NoteKind.DATA_LOSS, text)] if states_split else []
