"""Decides whether the folders of images are their classes, or whether a table may hold the classes instead.

A download often comes in folders such as ``part_1/`` and ``part_2/``, with the labels in a table beside them.
"""

import re
import shlex
from collections.abc import Collection, Mapping, Sequence
from pathlib import Path

from outagefl.data.images.folder_layout import ROLES, is_picture
from outagefl.data.images.name_index import index_images
from outagefl.data.notes import Note, NoteKind, format_names
from outagefl.data.samples import label_files
from outagefl.data.samples.column_names import LABEL_WORDS, suggests, words_of
from outagefl.data.samples.label_files import LabelFile
from outagefl.errors import DataError

STORAGE_WORDS = {
    *("part", "pt", "batch", "chunk", "shard", "fold", "split", "set", "subset", "vol", "volume", "disk", "half"),
    *("image", "img", "photo", "picture", "pic", "file", "data", "dataset", "folder", "dir"),
    *("download", "upload", "export", "archive", "zip", "copy"),
}
COUNTING_WORDS = {"one", "two", "three", "four", "five", "first", "second", "third", "ii", "iii", "iv", "of", "more"}
CONFIRM = "if the folders are the classes, set dataset.class_folder to outer (--images-option class_folder=outer)"


def require_class_folders(source: Path, names: Sequence[str], class_of: Mapping[str, str]) -> list[Note]:
    """Check that nothing but the folders could give the images their classes.

    Args:
        source: The folder or archive.
        names: All files in it.
        class_of: The name of the folder that would be the class of each image.

    Returns:
        A warning if there is only weak evidence against the folders.

    Raises:
        DataError: If a table may hold the classes. The message says how to choose either reading.
    """
    classes = sorted(set(class_of.values()))
    folders = f"the folders ({format_names(classes, 3)})"
    is_series = _is_series(classes)
    is_download = is_series and any(suggests(name, STORAGE_WORDS) for name in classes)
    tables = label_files.candidates_among(names)
    found = _label_files(source, names, tables, look_nearby=is_series)
    warnings = []
    for file in found:
        # A column that merely repeats the names of download folders does not make them classes.
        deciding = file.named_like_labels or ([] if is_download else list(file.columns))
        folder_of = [class_of.get(image) for image in file.images]
        if any(_agree(folder_of, file.columns[name], exactly=is_series) for name in deciding):
            return []
        question = (
            f"the classes could be {folders} or the labels in {_shown(source, file)}; {_advice(source, file, found)}"
        )
        if is_series or file.named_like_labels or not file.has_header:
            raise DataError(f"{source}: {question}; {CONFIRM}")
        warnings.append(f"{question}; the folders were taken, and dataset.class_folder: outer confirms them")
    if is_download:
        text = f"{folders} are named like the parts of a download, not like classes"
        advice = "own_data (--data) reads a table with a header, a column of file names and a column label"
        if tables:
            raise DataError(f"{source}: {text}; if {format_names(tables, 3)} has the labels, {advice}; {CONFIRM}")
        warnings.append(f"{text}; {advice}; {CONFIRM}")
    if tables and not found:
        warnings += [
            f"{folders} were taken as the classes, but {name} has a row and another label for each image; to use it, "
            f"give it a column of the images' file names, and read the folder with own_data (--data); {CONFIRM}"
            for name in label_files.with_other_labels(source, tables, len(class_of), classes)
        ]
    return [Note(NoteKind.DATA_LOSS, text) for text in warnings[:1]]


def advice_on_labels(source: Path, names: Sequence[str]) -> str | None:
    """Return where the labels of a source's images seem to be and how to read them, or None if no table lists them."""
    found = _label_files(source, names, label_files.candidates_among(names), look_nearby=True)
    if not found:
        return None
    advice = _advice(source, found[0], found)
    return f"the labels seem to be in {_shown(source, found[0])}, which own_images does not read; {advice}"


def _label_files(source: Path, names: Sequence[str], tables: Sequence[str], *, look_nearby: bool) -> list[LabelFile]:
    """Return the tables that list the images, with the likeliest table of labels first."""
    if not tables and not look_nearby:
        return []
    index = index_images(filter(is_picture, names))
    found = list(label_files.inside(source, tables, index))
    if not found and look_nearby:
        found = list(label_files.nearby(source, index))
    return sorted(found, key=lambda file: (not file.named_like_labels, -len(file.images), file.name))


def _is_series(classes: Collection[str]) -> bool:
    """Return whether names differ only in how they are counted, as do ``00`` and ``0f``, or ``set_a`` and ``set_b``."""
    if all(re.fullmatch(r"[0-9a-f]{1,2}", name) for name in classes):
        return True
    remainders = {
        frozenset(
            word
            for word in words_of(name) - COUNTING_WORDS - ROLES.keys()
            if len(word) > 1 and not suggests(word, STORAGE_WORDS)
        )
        for name in classes
    }
    return len(remainders) == 1 and not any(suggests(word, LABEL_WORDS) for word in remainders.pop())


def _agree(folders: Sequence[str | None], labels: Sequence[str], *, exactly: bool) -> bool:
    """Return whether folders and labels group the images alike. Unless ``exactly``, one may subdivide the other."""
    pairs = {(folder, label) for folder, label in zip(folders, labels, strict=True) if folder is not None and label}
    counts = len({folder for folder, _ in pairs}), len({label for _, label in pairs})
    return counts[0] > 1 and len(pairs) == (min(counts) if exactly else max(counts))


def _shown(source: Path, file: LabelFile) -> str:
    return file.name if file.folder == source else str(file.folder / file.name)


def _advice(source: Path, file: LabelFile, found: Sequence[LabelFile]) -> str:
    """Say how ``own_data`` reads the images with ``file``, which is one of the tables ``found``."""
    columns = file.named_like_labels or list(file.columns)
    options = {"label_file": file.name}
    steps = []
    if file.folder != source and not source.is_dir():
        steps.append(f"unpack the images into {file.folder}")
    listed = set(file.images)
    if rest := [each.name for each in found if columns[0] in each.columns and listed.isdisjoint(each.images)]:
        steps.append(f"add the rows of {format_names(rest, 3)} to it")
    if file.has_header:
        options |= {"label_column": columns[0] if len(columns) == 1 else "COLUMN", **file.options}
    else:
        steps.append("give it a header in which the column of the classes is called label")
    flags = [word for key, value in options.items() for word in ("--data-option", f"{key}={value}")]
    command = shlex.join(["outagefl", "check", "--data", str(file.folder), *flags])
    choice = f", where COLUMN is one of {format_names(columns)}" if options.get("label_column") == "COLUMN" else ""
    return f"for the table, {' and '.join([*steps, 'use the data set own_data'])}, as in `{command}`{choice}"
