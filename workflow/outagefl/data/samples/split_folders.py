"""Tells the folders that split labelled images from those of a class or user called train, test tube or dev."""

import re
from collections import Counter, defaultdict
from collections.abc import Container, Iterator, Sequence

import numpy as np
from numpy.typing import NDArray

from outagefl.data.images.folder_layout import ROLES, normalise_name
from outagefl.data.samples.samples import PARTS, TRAIN

Folder = tuple[str, ...]
Groups = Sequence[Sequence[str]]  # the label of each file, and its user if it has one


def parts_of(files: Sequence[str], groups: Groups) -> NDArray[np.int64] | None:
    """Return each image's part if folders such as ``train_images/`` and ``test/`` split all images, or else None.

    A folder states no split if it is named after the label or user of all its images. Nor does it if it lies beside
    ordinary folders, and either holds one label or user, or has a namesake elsewhere.
    """
    shared = _shared_values(files, groups)
    with_ordinary = {folder[:-1] for folder in shared if not _role(folder[-1])}
    names = Counter(folder[-1] for folder in shared)
    of_groups = {
        folder
        for folder, values in shared.items()
        if folder[:-1] in with_ordinary and (values or names[folder[-1]] > 1)
    }
    return innermost_parts(_without(files, of_groups | _named(shared)))


def innermost_parts(files: Sequence[str]) -> NDArray[np.int64] | None:
    """Like ``parts_of``, but every folder counts. The innermost decides, as an outer one may be ``train_and_test``."""
    roles = [_role(name.rpartition("/")[0]) for name in files]
    is_split = all(roles) and PARTS[TRAIN] in roles and len(set(roles)) > 1
    return np.array(list(map(PARTS.index, roles))) if is_split else None


def without_named_folders(files: Sequence[str], groups: Groups) -> list[str]:
    """Return the paths without the folders that are named after the label or user of all their images."""
    return _without(files, _named(_shared_values(files, groups)))


def _named(shared: dict[Folder, set[str]]) -> set[Folder]:
    named = {folder for folder, values in shared.items() if normalise_name(folder[-1]) in values}
    return named - {(*folder, folder[-1]) for folder in named}  # only one of train/train/ is the class


def _shared_values(files: Sequence[str], groups: Groups) -> dict[Folder, set[str]]:
    """Return for each folder the label and the user that all images below it have in common, if any."""
    found: dict[Folder, set[tuple[str, ...]]] = defaultdict(set)
    for name, *values in zip(files, *groups, strict=True):
        for folder in _folders(name):
            found[folder].add(tuple(values))
    return {
        folder: {normalise_name(column[0]) for column in zip(*rows, strict=True) if len(set(column)) == 1}
        for folder, rows in found.items()
    }


def _folders(name: str) -> Iterator[Folder]:
    steps = tuple(name.split("/"))
    return (steps[:end] for end in range(1, len(steps)))


def _without(files: Sequence[str], folders: Container[Folder]) -> list[str]:
    return [
        "/".join([*(each[-1] for each in _folders(name) if each not in folders), name.rpartition("/")[2]])
        for name in files
    ]


def _role(path: str) -> str:
    return next((ROLES[word] for word in reversed(re.split(r"[^a-z]+", path.lower())) if word in ROLES), "")
