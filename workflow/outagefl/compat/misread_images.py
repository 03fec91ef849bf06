"""Detects local images and tables that earlier releases read incorrectly. Runs trained on them are stale."""

import zipfile
from collections.abc import Collection, Iterable, Mapping, Sequence
from importlib import import_module
from pathlib import Path, PurePosixPath
from typing import Any

import numpy as np
from numpy.typing import NDArray

from outagefl import components
from outagefl.data import archives, readers
from outagefl.data.image_sources import PARTS, Published, is_image
from outagefl.data.images import arrays, decoding, limits
from outagefl.data.images.folder_layout import is_picture, layout_of
from outagefl.data.images.masks import masks_among
from outagefl.data.samples import leaf, stated_split
from outagefl.data.samples.columns import Columns
from outagefl.data.samples.folder_classes import require_class_folders
from outagefl.data.samples.formats import TABLE_NAME
from outagefl.data.samples.options import Options
from outagefl.data.samples.table import row_number_columns
from outagefl.data.tables.unpacking import is_auxiliary_file
from outagefl.errors import DataError, OutageflError, faults_named

ORIENTED = (b"Exif", b"eXIf", b"exif", b"Orientation", b"adobe.xmp")  # a file without any has no orientation


def misread(kind: str, source: Path, settings: Mapping[str, Any] | None = None) -> bool:
    """Return whether those releases prepared other arrays, classes or standard deviations than today's reader.

    The answer is meaningless for a source that they refused. Files in a data set's official format count as read
    correctly.

    Args:
        kind: The kind of data set, such as ``cifar10``.
        source: The user's file or folder.
        settings: The options of the data set. Those that choose the classes or the features decide what is right.
    """
    try:
        with faults_named(source):
            if kind == "own_data":
                return settings is not None and _misread_table(source, settings)
            published = _published(kind)
            if published is None and kind != "own_images":
                return False
            names = readers.names(source)
            if kind == "own_images" and not (settings or {}).get("class_folder") and _has_rival_labels(source, names):
                return True
            if any(map(is_image, names)):
                masks = set() if published else masks_among(list(filter(is_picture, names)))
                return any(map(is_image, masks)) or _misread_folders(source, names)
            return published is not None and "x_train.npy" in names and _misread_arrays(source, published)
    except (OutageflError, OSError, MemoryError):
        return False


def _published(kind: str) -> Published | None:
    module = import_module(components.module_name("dataset", kind))
    return next((value for value in reversed(vars(module).values()) if isinstance(value, Published)), None)


def _has_rival_labels(source: Path, names: Sequence[str]) -> bool:
    """Return whether today's reader asks if the folders or a table hold the classes. Earlier ones took the folders."""
    try:
        masks = masks_among(list(filter(is_picture, names)))
        layout = layout_of(source, [name for name in names if name not in masks])
    except DataError:
        return False
    try:
        require_class_folders(source, names, layout.train.class_of | layout.test.class_of)
    except DataError:
        return True
    return False


def _lost_split(names: Sequence[str], options: Options) -> bool:
    """Return whether Parquet or LEAF files were joined and split at random, although their names state a split."""
    if any(map(is_picture, names)) or arrays.keys_of(names):
        return False
    visible = [name for name in names if not any(map(is_auxiliary_file, name.split("/")))]
    if tables := list(filter(TABLE_NAME.search, visible)):
        files = [name for name in tables if name.endswith(".parquet")]
        return not options.split_column and any(stated_split.of_parquet_files(files, options.gives_role_to("folder")))
    documents = list(filter(leaf.FILE_NAME.search, visible))
    is_unsplit = all(leaf.part_of(name) is None for name in documents)
    return is_unsplit and bool(stated_split.examples(documents))


def _misread_table(source: Path, settings: Mapping[str, Any]) -> bool:
    """Return whether a table had row numbers as features or values as its header, or a folder lost its split."""
    options = Options(**{key: value for key, value in settings.items() if key not in ("kind", "release")})
    if source.is_dir():
        return _lost_split(readers.names(source), options)
    if not source.is_file() or not TABLE_NAME.search(source.name):
        return False
    try:
        columns = Columns(source, options)
    except DataError:
        return True  # with a new key the table is read again, so that its refusal is shown
    return not options.text_column and bool(row_number_columns(columns))


def _misread_arrays(source: Path, published: Published) -> bool:
    images, labels = arrays.read_limited(source, "x_train", "y_train")
    variation = _Variation()
    return len(np.unique(labels)) < len(published.classes) or not any(map(variation.add, images))


def _misread_folders(source: Path, names: Collection[str]) -> bool:
    layout = layout_of(source, names, "outer")
    before = [PurePosixPath(name).parts[-3:] for name in _names_before(source, names) if is_image(name)]
    today = [
        (role, label, name.rpartition("/")[2])
        for role, part in zip(PARTS, (layout.train, layout.test), strict=True)
        for name, label in part.class_of.items()
    ]
    if sorted(before) != sorted(today):
        return True
    variation = _Variation()
    # The largest 16-bit value. Those releases took the high byte, which is correct only if the highest bit is in use.
    highest = -1
    wanted = layout.train.class_of | layout.test.class_of
    for name, content in readers.members(source, wanted.__contains__, limits.FILE_BYTES):
        if any(mark in content for mark in ORIENTED) and decoding.read_header(content, name).turned:
            return True
        is_deep = decoding.is_deep_png(content)
        may_vary = not variation.everywhere and name in layout.train.class_of
        if may_vary or (is_deep and highest < 2**15):
            file = decoding.read_header(content, name)
            pixels = file.pixels()[..., : file.channels]
            if is_deep:
                highest = max(highest, int(pixels.max()))
            if may_vary:
                variation.add(pixels >> 8 if is_deep else pixels)
    return 0 < highest < 2**15 or not variation.everywhere


def _names_before(source: Path, names: Iterable[str]) -> Iterable[str]:
    """List the files as those releases did: without following links to folders or decoding zip names again."""
    if source.is_dir():
        return [path.relative_to(source).as_posix() for path in source.rglob("*") if path.is_file()]
    with open(source, "rb") as stream:
        return zipfile.ZipFile(stream).namelist() if archives.is_zip(stream.read(archives.HEAD_BYTES)) else names


class _Variation:
    """Tracks whether every channel has had two different values.

    Those releases divided a constant channel by its standard deviation of 0.
    """

    def __init__(self) -> None:
        self.everywhere = False
        self._first: NDArray[Any] | None = None
        self._varies = np.zeros(1, dtype=bool)

    def add(self, image: NDArray[Any]) -> bool:
        pixels = np.atleast_3d(image)
        if self._first is None:
            self._first = pixels[0, 0]
        self._varies = self._varies | (pixels != self._first).any(axis=(0, 1))
        self.everywhere = bool(self._varies.all())
        return self.everywhere
