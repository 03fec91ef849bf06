"""Detects files in which releases up to 7d682b77 let a guess override what the format or the user had stated."""

import json
from collections.abc import Mapping, Sequence
from pathlib import Path
from typing import Any

import numpy as np

from outagefl.data import archives, readers
from outagefl.data.accounting import Account
from outagefl.data.images.arrays import keys_of
from outagefl.data.images.folder_layout import is_picture
from outagefl.data.samples import formats, hugging_face, hugging_face_files, labelled_images, split_folders
from outagefl.data.samples.columns import NUMBER, Columns
from outagefl.data.samples.hugging_face_columns import import_datasets
from outagefl.data.samples.label_files import as_records, candidates_among
from outagefl.data.samples.leaf import is_leaf
from outagefl.data.samples.options import Options
from outagefl.data.tables.table import Table, read_table, without_remarks
from outagefl.data.tables.unpacking import WORKBOOK_MEMBERS, unpacked
from outagefl.errors import OutageflError, faults_named


def misread(settings: Mapping[str, Any], source: Path) -> bool:
    """Return whether those releases read other samples from a source of ``own_data``. No image file is decoded."""
    options = Options(**{key: value for key, value in settings.items() if key not in ("kind", "release")})
    try:
        with faults_named(source):
            if source.is_dir() or formats.is_archive(source):
                return _misread_collection(source, list(filter(formats.is_visible, readers.names(source))), options)
            if hugging_face_files.has_nested_samples(source, options) or is_leaf(content := unpacked(source)):
                return False
            return _misread_columns(Columns(source, options, content))
    except (OutageflError, OSError, MemoryError):
        return False


def lost_records(source: Path) -> bool:
    """Return whether those releases skipped records of a trace or a table of devices as comments or totals."""
    if source.suffix.lower() in (".csv", ".tsv", ".xlsx"):  # these are read as before
        return False
    try:
        with faults_named(source):
            table = read_table(source, lambda _: 0)
            return table.rows.has_names and _lost_rows(table)
    except (OutageflError, OSError, MemoryError):
        return False


def _misread_collection(source: Path, names: Sequence[str], options: Options) -> bool:
    if source.is_dir() and hugging_face_files.is_saved(names):
        return _used_hidden_columns(source, names, options)
    if not WORKBOOK_MEMBERS.isdisjoint(names):
        return _misread_columns(Columns(source, options))
    pictures = list(filter(is_picture, names))
    tables = list(filter(formats.TABLE_NAME.search, names)) or (candidates_among(names) if pictures else [])
    tables = [options.label_file] if options.label_file else tables
    if not tables or (keys_of(names) and not (options.label_file or options.image_column)):
        return False
    if source.is_dir() and not pictures and tables[0].endswith(".parquet"):
        is_nested = hugging_face_files.has_nested_samples(source / tables[0], options)
        return not is_nested and _misread_columns(Columns(source, options))
    [(name, packed)] = readers.members(source, {tables[0]}.__contains__, archives.TABLE_BYTES)
    content = unpacked(source / name, packed)
    columns = Columns(source / name, options, as_records(content) if pictures else content)
    return _misread_columns(columns) or (bool(pictures) and _split_by_class(columns, pictures))


def _misread_columns(columns: Columns) -> bool:
    """Return whether rows were lost, one user was taken for two, or two classes for one."""
    table = columns.table
    if (table.rows.has_names or "text" in columns.roles) and _lost_rows(table):
        return True
    if (users := columns.users()) is not None and len(set(users)) < table.cells(columns.roles["user"]).text.nunique():
        return True
    labels, classes = columns.labels()
    if labels is None or labels.ndim > 1 or not (cells := table.cells(*columns.label_columns)).match(NUMBER).all():
        return False
    return cells.text.str.replace(",", ".").astype(float).nunique() < len(classes)


def _lost_rows(table: Table) -> bool:
    count = len(table.rows)
    return len(without_remarks(table.rows, table.names, Account("row", count), [], np.zeros(count, bool))) < count


def _split_by_class(columns: Columns, pictures: Sequence[str]) -> bool:
    if "split" in columns.roles:
        return False
    files = labelled_images.listed_files(columns, pictures)
    today = split_folders.parts_of(files, labelled_images.groups_of(columns))
    return _differ(split_folders.innermost_parts(files), today)


def _used_hidden_columns(source: Path, names: Sequence[str], options: Options) -> bool:
    states = (json.loads((source / name).read_bytes()) for name in names if Path(name).name == "state.json")
    if not any(state.get("_format_columns") for state in states):
        return False
    today = hugging_face_files.read_saved(source, options)
    loaded = import_datasets(source).load_from_disk(str(source), keep_in_memory=True)
    before = hugging_face.read(loaded.with_format(None), None, str(source), options)
    return _differ(before.values, today.values) or _differ(before.labels, today.labels)


def _differ(first: Any, second: Any) -> bool:
    return not np.array_equal(first, second)
