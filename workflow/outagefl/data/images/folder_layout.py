"""Infers the part (training or test) and the class of every image from its path alone."""

import re
from collections import defaultdict
from collections.abc import Callable, Collection, Iterable, Sequence
from dataclasses import dataclass, replace
from itertools import filterfalse
from os.path import commonprefix
from pathlib import Path
from posixpath import basename, dirname
from unicodedata import normalize

import numpy as np
from numpy.typing import NDArray

from outagefl.data.accounting import Account, audit
from outagefl.data.images.decoding import READ, REFUSED
from outagefl.data.notes import Note, NoteKind, format_count, format_names, printable
from outagefl.errors import DataError, unknown

ROLES = {
    **dict.fromkeys(("train", "training"), "train"),
    **dict.fromkeys(("test", "testing"), "test"),
    **dict.fromkeys(("val", "valid", "validation", "dev", "eval", "evaluation"), "val"),
}
SYSTEM_NAMES = (  # names that operating systems and tools create; they count as hidden
    *("__MACOSX", "@eaDir", "$RECYCLE.BIN", "System Volume Information", "lost+found", "__pycache__"),
    *("Thumbs.db", "desktop.ini"),
)
DOCUMENTATION_PREFIXES = ("readme", "licence", "license", "copying", "citation")  # name prefixes of documentation
WORD = re.compile("[A-Z]?[a-z]+|[A-Z]+")
EXPECTED = "expected a folder for each class, as in train/<class>/1.png or <class>/1.png"

Folder = tuple[str, ...]
Tree = dict[Folder, list[str]]  # the names of the images directly in each folder


@dataclass(frozen=True)
class Part:
    """The images of the training part or the test part.

    Attributes:
        folder: The name of the part's folder, or a pattern such as ``train*``.
        class_of: Maps the name of each image file to its class.
        nested: How many images are in subfolders of their class folder.
    """

    folder: str
    class_of: dict[str, str]
    nested: int = 0

    @property
    def classes(self) -> list[str]:
        """The part's classes in alphabetical order."""
        return sorted(set(self.class_of.values()))

    def ordered(self, source: Path, classes: Sequence[str], owner: str) -> tuple[list[str], NDArray[np.int64]]:
        """Return the file names and their labels, sorted by class and then by the numbers in the names.

        Args:
            source: The folder or archive, for error messages.
            classes: The class names, in the order of their labels.
            owner: The name of the data set, for error messages.

        Raises:
            DataError: If the part does not have exactly these classes.
        """
        labels = {name: label for label, name in enumerate(classes)}
        present = set(self.classes)
        if others := sorted(present - labels.keys()):
            raise DataError(f"{source}: {self.folder}/: {unknown(f'class of {owner}', others[0], labels)}")
        if missing := [name for name in labels if name not in present]:
            raise DataError(f"{source}: {self.folder}/ lacks the classes {format_names(missing)}")
        names = sorted(self.class_of, key=lambda name: (labels[self.class_of[name]], _natural_sort_key(name), name))
        return names, np.array([labels[self.class_of[name]] for name in names], dtype=np.int64)


@dataclass(frozen=True)
class Layout:
    """How the images of a source divide into parts.

    Attributes:
        train: The training part.
        test: The test part, which may be empty.
        outside: The images that belong neither to these two nor to another recognised part.
        notes: What was assumed.
        images: The account of the image files.
    """

    train: Part
    test: Part
    outside: list[str]
    notes: list[Note]
    images: Account

    @property
    def omissions(self) -> list[Note]:
        """Notes on the images that are skipped."""
        return audit([self.images])


def is_picture(name: str) -> bool:
    """Return whether a file has the suffix of an image and its own name is not hidden."""
    return name.lower().endswith(READ + REFUSED) and not name.rpartition("/")[2].startswith(".")


def has_parts(names: Collection[str]) -> bool:
    """Return whether any image is in a class folder below a folder that is named like a part."""
    return any(is_picture(name) and any(map(_role, name.split("/")[:-2])) for name in names)


def other_files(names: Iterable[str]) -> list[str]:
    """Return the files that are not images, not hidden, and not documentation such as a README."""
    others = (name for name in names if not is_picture(name) and not any(map(_is_hidden, name.split("/"))))
    return [name for name in others if not name.rpartition("/")[2].lower().startswith(DOCUMENTATION_PREFIXES)]


def skip_other_files(files: Account, names: Collection[str], reason: str, is_data: Callable[[str], object]) -> None:
    """Enter the files of a source that have no role. Those for which ``is_data`` is true get a warning."""
    pictures = [name for name in names if is_picture(name) and not any(map(_is_hidden, name.split("/")))]
    others = sorted([*other_files(names), *pictures])
    files.skip("that are hidden or are documentation", len(names) - len(others), None)
    files.skip("that look like data, but are not read", list(filter(is_data, others)), NoteKind.DATA_LOSS)
    files.skip(f"{reason} that are not read", list(filterfalse(is_data, others)))


def without_images(layout: Layout, folders: Iterable[str], names: Collection[str], pictures: Iterable[str]) -> set[str]:
    """Return the folders that are siblings of class folders but contain no image.

    Args:
        layout: The layout of the source.
        folders: The folders that the source lists.
        names: All files of the source.
        pictures: The image files among them.
    """
    classes = {(dirname(name), label) for part in (layout.train, layout.test) for name, label in part.class_of.items()}
    parents = {
        dirname(each) for folder, label in classes for each in _with_parents([folder]) if basename(each) == label
    }
    lacking = _with_parents([*folders, *map(dirname, names)]) - _with_parents(map(dirname, pictures))
    return {each for each in lacking if dirname(each) in parents and not _is_hidden(basename(each))}


def _with_parents(folders: Iterable[str]) -> set[str]:
    paths = [folder.split("/") for folder in set(folders)]
    return {"/".join(path[: depth + 1]) for path in paths for depth in range(len(path))} - {"", "."}


def layout_of(
    source: Path, names: Collection[str], class_folder: str | None = None, also: Iterable[str] = ()
) -> Layout:
    """Assign the images of a source to parts and classes.

    Args:
        source: The folder or archive, for error messages.
        names: All files of the source. Those with the suffix of an image are used.
        class_folder: Whether the ``outer`` or the ``inner`` of nested folders names the class, or None to infer it.
        also: Further files that are images although they lack such a suffix.

    Raises:
        DataError: If the layout is ambiguous or has no class folders.
    """
    pictures = [*filter(is_picture, names), *also]
    tree, hidden = _split_hidden(pictures)
    trees = _group_by_part_folder(tree) or _group_by_affix(tree)
    first = (
        _folder_for_role(source, trees, "train")
        or _folder_for_role(source, trees, "val")
        or _folder_for_role(source, trees, "test")
    )
    train = _assign_classes(source, first, trees.pop(first, tree), class_folder)
    if all(name.lower() in ROLES for name in train.classes) and first != "train":
        found = format_names(sorted(_names(tree) or hidden), 2)
        raise DataError(f"{source}: its images are not in class folders ({found}); {EXPECTED}")
    notes = _assumption_notes(train, "train") if first else []
    test = Part("test", {})
    for role in ("test", "val"):
        if not test.class_of and (folder := _folder_for_role(source, trees, role)):
            part = _assign_classes(source, folder, trees.pop(folder), class_folder)
            part, spelling_notes = _match_class_spelling(train, part)
            # A single unknown class, as in test/unlabelled/, is not a test part.
            if len(part.classes) > 1 or set(part.classes) <= set(train.classes):
                test = part
                notes += _assumption_notes(test, "test") + spelling_notes
    used = train.class_of | test.class_of
    if nested := train.nested + test.nested:
        notes.append(Note(NoteKind.INFO, f"{format_count(nested)} in subfolders of their class"))
    unused = {folder: _names(each) for folder, each in sorted(trees.items())}
    outside = sorted(set(_names(tree)).difference(used, *unused.values()))
    images = Account("image", len(pictures))
    images.use("samples", len(used))
    for folder, skipped in unused.items():
        images.skip(f"in {folder}/ that are not read", len(skipped))
    images.skip("outside the class folders that are not read", outside, NoteKind.DATA_LOSS)
    images.skip("in hidden folders that are not read", hidden)
    return Layout(train, test, outside, notes, images)


def _match_class_spelling(train: Part, part: Part) -> tuple[Part, list[Note]]:
    """Respell the classes of ``part`` as in ``train`` where only case, Unicode form or separators differ.

    Returns the part, and a note if any class was renamed.
    """
    lacking = defaultdict(list)
    for name in set(train.classes).difference(part.classes):
        lacking[normalise_name(name)].append(name)
    others = sorted(set(part.classes).difference(train.classes))
    new = {name: fitting[0] for name in others if len(fitting := lacking[normalise_name(name)]) == 1}
    if not new:
        return part, []
    note = f"classes of {part.folder}/ converted to the spelling of {train.folder}/"
    class_of = {image: new.get(name, name) for image, name in part.class_of.items()}
    return replace(part, class_of=class_of), [Note(NoteKind.INFO, f"{note} ({format_names(new, 3)})")]


def normalise_name(name: str) -> str:
    """Return one spelling for names that differ only in case, Unicode form or word separators."""
    return " ".join(re.sub(r"_|(?<=\w)-(?=\w)", " ", normalize("NFKD", normalize("NFKD", name).casefold())).split())


def _assumption_notes(part: Part, role: str) -> list[Note]:
    """Return notes on a part whose folder has an unusual name, or that is spread over several folders."""
    what = f"the {'training' if role == 'train' else role} part"
    notes = []
    if _role(part.folder) != role:
        notes.append(Note(NoteKind.STAND_IN, f"{part.folder}/ used as {what}"))
    elif part.folder.lower() not in ROLES:
        notes.append(Note(NoteKind.INFO, f"{part.folder}/ holds {what}"))
    places = {f"/{name}".partition(f"/{part.folder}/")[0][1:] or "." for name in part.class_of}
    if len(places) > 1 and "*" not in part.folder:
        text = f"{part.folder}/ holds {what} in {len(places):,} places ({format_names(sorted(places), 2)})"
        notes.append(Note(NoteKind.INFO, text))
    return notes


def _split_hidden(names: Iterable[str]) -> tuple[Tree, list[str]]:
    """Return the visible images by folder, and the images in hidden folders.

    A hidden folder that contains all images does not hide them.
    """
    tree: Tree = defaultdict(list)
    for name in names:
        tree[tuple(part for part in printable(name).split("/")[:-1] if part not in ("", "."))].append(name)
    shared_depth = len(commonprefix(list(tree)))  # noqa: RUF071 (compares tuples, so whole folder names)
    hidden = {folder: tree.pop(folder) for folder in list(tree) if any(map(_is_hidden, folder[shared_depth:]))}
    return tree, _names(hidden)


def _is_hidden(name: str) -> bool:
    return (name.startswith(".") and name not in (".", "..")) or name in SYSTEM_NAMES


def _names(tree: Tree) -> list[str]:
    return [name for names in tree.values() for name in names]


def _role(folder: str) -> str | None:
    """Return the part (train, test or val) that a name such as ``Train``, ``seg_test`` or ``valset`` means, if any."""
    words = [word.lower().removesuffix("set") for word in WORD.findall(folder)]
    roles = {ROLES[word] for word in words if word in ROLES}
    return roles.pop() if len(roles) == 1 else None


def _group_by_part_folder(tree: Tree) -> dict[str, Tree]:
    """Group the images by the folders that are named like parts. A class may also be called ``train``."""
    parts: dict[str, Tree] = defaultdict(lambda: defaultdict(list))
    class_first = all(len(folder) > 1 and folder[-1].lower() in ROLES and not _role(folder[-2]) for folder in tree)
    for folder, names in tree.items():
        if class_first:
            parts[folder[-1]][folder[:-1]] += names
        elif places := [(name.lower() in ROLES, place) for place, name in enumerate(folder[:-1]) if _role(name)]:
            _, place = max(places)
            parts[folder[place]][folder[place + 1 :]] += names
    return parts


def _group_by_affix(tree: Tree) -> dict[str, Tree]:
    """Group the images into parts such as ``train*``, where one folder name gives both part and class.

    Examples are ``train_cat``, ``cat-test`` and ``trainA``.
    """
    parts: dict[str, Tree] = defaultdict(lambda: defaultdict(list))
    others = 0
    for folder in filter(None, tree):
        name = folder[-1]
        word = next((word for word in WORD.finditer(name) if word[0].lower() in ROLES), None)
        if word and (label := (name[: word.start()] + name[word.end() :]).strip("-_. ")):
            pattern = f"*{word[0]}" if word.start() else f"{word[0]}*"
            parts[pattern][(label,)] += tree[folder]
        else:
            others += 1
    classes: dict[bool, set[str]] = defaultdict(set)
    for pattern, part in parts.items():
        classes[_role(pattern) == "train"].update(normalise_name(folder[0]) for folder in part)
    # Most classes must occur in both parts, so that one class such as train_track is not taken for a part.
    return parts if len(classes[True] & classes[False]) > others else {}


def _folder_for_role(source: Path, folders: Iterable[str], role: str) -> str:
    """Return the folder with the plainest name for a part, or an empty string. Raises DataError for a tie."""
    fitting = sorted(folder for folder in folders if _role(folder) == role)
    if role in fitting:
        return role
    plainest = [folder for folder in fitting if folder.lower() in ROLES] or fitting
    if len(plainest) > 1:
        raise DataError(f"{source}: each of {format_names(plainest)} could be the part {role}; name one of them {role}")
    return plainest[0] if plainest else ""


def _assign_classes(source: Path, name: str, tree: Tree, class_folder: str | None) -> Part:
    """Determine the class of each image in a part's folder. Raises DataError if nested folders make it ambiguous."""
    tree = {folder: names for folder, names in tree.items() if folder}
    # Skip a folder that wraps all classes.
    while len({folder[0] for folder in tree}) == 1 and any(folder[1:] for folder in tree):
        tree = {folder[1:]: names for folder, names in tree.items() if folder[1:]}
    nested = {(folder[0], folder[-1]) for folder in tree if folder[1:]}
    inner = sorted({last for _, last in nested})
    if class_folder is None and 1 < len(inner) < len(nested) and all(folder[1:] for folder in tree):
        outer = sorted({first for first, _ in nested})
        raise DataError(
            f"{source}: the classes could be the outer folders ({format_names(outer, 3)}) or the inner ones "
            f"({format_names(inner, 3)}); set dataset.class_folder to outer or inner"
        )
    repeats = sorted(f"{first}/{last}" for first, last in nested if (last,) in tree and (first,) not in tree)
    if class_folder is None and repeats:
        raise DataError(
            f"{source}: class folders occur again in a folder beside them ({format_names(repeats, 3)}); "
            "remove it if it is "
            "a copy, or set dataset.class_folder to inner to join them, or to outer if it is a class"
        )
    level = -1 if class_folder == "inner" else 0
    class_of = {image: folder[level] for folder, images in tree.items() for image in images}
    return Part(name or ".", class_of, sum(len(tree[folder]) for folder in tree if folder[level] != folder[-1]))


def _natural_sort_key(name: str) -> list[str | tuple[int, str]]:
    """Return a sort key that puts ``2.png`` before ``10.png``: text alternates with numbers as (length, digits)."""
    parts = enumerate(re.split("0*([0-9]+)", name))
    return [(len(part), part) if place % 2 else part for place, part in parts]
