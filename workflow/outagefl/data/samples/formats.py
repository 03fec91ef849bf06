"""Recognises the format of a user's source, and passes it to the reader of that format."""

import re
from collections.abc import Iterator, Sequence
from pathlib import Path

from outagefl.data import archives, readers
from outagefl.data.accounting import Account, audit
from outagefl.data.images.arrays import SAVE_PARTS, keys_of
from outagefl.data.images.folder_layout import SYSTEM_NAMES, is_picture, skip_other_files
from outagefl.data.images.packed import advice_on_archives
from outagefl.data.notes import format_names, notes_added_to_errors
from outagefl.data.recipes import unread_folder, unread_form
from outagefl.data.samples import arrays, hugging_face_files, labelled_images, leaf, stated_split, table
from outagefl.data.samples.label_files import candidates_among
from outagefl.data.samples.options import Options
from outagefl.data.samples.samples import Samples
from outagefl.data.tables import parquet_folder
from outagefl.data.tables.unpacking import WORKBOOK_MEMBERS, is_auxiliary_file, unpacked
from outagefl.errors import DataError, unknown

TABLE_NAME = re.compile(r"\.(csv|tsv|parquet|feather|xlsx?|ods|jsonl)(\.(gz|bz2|xz|zst|lz4))?$", re.IGNORECASE)
EXPECTED = "expected a table, arrays x and y, LEAF's JSON, or images beside a table of labels"
PLUG_IN = (
    "To read another form, adapt these lines, save them as data/datasets/mine.py in your study's folder, and set "
    "dataset: mine and --local mine=PATH:",
    "from outagefl.api import from_torch",
    "def read(source):",
    "    x, y = ...  # load the samples and their labels from the path source",
    "    return from_torch(list(zip(x, y)))",
)


def read_samples(source: Path, options: Options) -> Samples:
    """Read a file, folder or archive in a format of docs/how_to/own_data.md. Raises DataError for any other."""
    if not source.is_dir() and not is_archive(source):
        if hugging_face_files.has_nested_samples(source, options):
            return hugging_face_files.read_parquet(source, [""], options)
        return _read_file(source, unpacked(source), options)
    listing = readers.listing(source)
    if not WORKBOOK_MEMBERS.isdisjoint(listing.names):
        return table.read(source, options)
    with notes_added_to_errors([*listing.notes, *advice_on_archives(listing.names)]):
        if source.is_dir() and hugging_face_files.is_saved(listing.names):
            samples = hugging_face_files.read_saved(source, options)
            used: Sequence[str] = list(filter(hugging_face_files.SAVED.search, listing.names))
        else:
            samples, used = _read_collection(source, list(filter(is_visible, listing.names)), options)
    files = Account("file", len(listing.names))
    files.use("data", len(used))
    is_chosen = options.label_file or any(map(leaf.FILE_NAME.search, used))  # LEAF leaves copies beside its parts
    others = set(listing.names) - set(used)
    skip_other_files(files, others, "beside the data", lambda name: not is_chosen and _is_data(name))
    cure = SAVE_PARTS if keys_of(used) else f"add it to the data, and {stated_split.USE_COLUMN}"
    signs = stated_split.signs("file", stated_split.lists_among(others), cure)
    samples.notes.extend([*audit([files]), *listing.notes, *signs])
    return samples


def _read_file(file: Path, content: bytes, options: Options) -> Samples:
    if leaf.is_leaf(content):
        return leaf.read(file, [("", content)], options)
    if content.startswith(b"\x93NUMPY"):
        raise DataError(f"{file}: is a single array; expected an .npz file, or the folder that holds x.npy and y.npy")
    return table.read(file, options, content)


def _read_collection(source: Path, names: Sequence[str], options: Options) -> tuple[Samples, Sequence[str]]:
    """Return the samples of a folder or archive, and the files that their reader accounts for."""
    pictures = list(filter(is_picture, names))
    tables = list(filter(TABLE_NAME.search, names))
    documents = [name for name in filter(leaf.FILE_NAME.search, names) if not is_auxiliary_file(Path(name).name)]
    if keys_of(names) and not (options.label_file or options.image_column):
        return arrays.read(source, names, options), [f"{key}.npy" for key in keys_of(names)]
    # Lists in JSON or plain text count as tables of labels only if there is no other table.
    label_tables = tables or candidates_among(names)
    if pictures and (options.label_file or tables or (label_tables and not _holds_leaf(source, documents))):
        [(name, content)] = _contents(source, [_label_file(source, names, label_tables, options.label_file)])
        return labelled_images.read(source, pictures, name, content, options), [name, *pictures]
    if source.is_dir() and tables and all(name.endswith(".parquet") for name in tables):
        hugging_face_files.require_same_classes(source, tables)
        if hugging_face_files.has_nested_samples(source / tables[0], options):
            return hugging_face_files.read_parquet(source, tables, options), tables
        return table.read(source, options), parquet_folder.files(source)
    if len(tables) > 1:
        raise _several_tables(source, sorted(tables))
    if tables:
        [(name, content)] = _contents(source, tables)
        return _read_file(source / name, content, options), tables
    if documents:
        documents = list(_split_files(documents))
        return leaf.read(source, _contents(source, documents), options), documents
    if pictures:
        raise DataError(
            f"{source}: holds images but no table of labels; expected the folder that holds both, "
            "or class folders with the data set own_images"
        )
    problem = f"{source}: holds {format_names(sorted(names), 3) or 'no files'}; {EXPECTED}"
    raise DataError("\n    ".join([f"{problem}. {PLUG_IN[0]}", *PLUG_IN[1:]]) if names else problem)


def _several_tables(source: Path, tables: Sequence[str]) -> DataError:
    """Return the error for several tables, with a program that joins them and keeps the split of their names."""
    problem = f"holds the tables {format_names(tables, 3)}; expected one, so give its path, or join them"
    splits = {name: stated_split.split_of(name) for name in tables}
    if not all(splits.values()):
        return unread_folder(source, f"{problem} and name any dataset.split_column or dataset.user_column")
    suffix = Path(tables[0]).suffix
    read = {".tsv": "table", ".parquet": "parquet", ".feather": "feather", ".xlsx": "excel"}.get(suffix, "csv")
    return unread_form(
        source,
        f"{problem} and set dataset.split_column to split",
        f"splits = {splits!r}" + ("" if source.is_dir() else "  # unpack the archive, and set path to its folder"),
        f"table = pd.concat(pd.read_{read}(f'{{path}}/{{name}}').assign(split=splits[name]) for name in splits)",
    )


def _is_data(name: str) -> bool:
    return bool(TABLE_NAME.search(name) or name.endswith((".npy", ".npz")) or stated_split.split_of(Path(name).name))


def _holds_leaf(source: Path, documents: Sequence[str]) -> bool:
    return any(leaf.is_leaf(content) for _, content in _contents(source, documents))


def _split_files(documents: Sequence[str]) -> Sequence[str]:
    """Return only the files in ``train/`` and ``test/`` if both exist, since LEAF leaves unsplit copies beside them."""
    train, test = ([name for name in documents if part in name.split("/")] for part in ("train", "test"))
    return [*train, *test] if train and test else documents


def _label_file(source: Path, names: Sequence[str], tables: Sequence[str], chosen: str | None) -> str:
    if chosen is None and len(tables) > 1:
        found = format_names(sorted(tables), 5)
        raise DataError(f"{source}: holds the tables {found}; set dataset.label_file to the one with the labels")
    if chosen is not None and chosen not in names:
        raise DataError(f"{source}: dataset.label_file: {unknown('file', chosen, tables)}")
    return chosen or tables[0]


def _contents(source: Path, names: Sequence[str]) -> Iterator[tuple[str, bytes]]:
    """Yield the name and the unpacked content of each of these files, one at a time."""
    for name, content in readers.members(source, set(names).__contains__, archives.TABLE_BYTES):
        yield name, unpacked(source / name, content)


def is_archive(file: Path) -> bool:
    """Return whether a file is a zip file or a tar file, as opposed to a single file that may be compressed."""
    with file.open("rb") as stream:
        head = stream.read(archives.HEAD_BYTES)
        if decompress := archives.decompressor(head):
            stream.seek(0)
            with decompress(stream) as inner:
                return archives.is_tar(inner.read(archives.HEAD_BYTES))
    return archives.is_zip(head) or archives.is_tar(head)


def is_visible(name: str) -> bool:
    """Return whether a path has no hidden part, and none that an operating system has made."""
    return not any(step in SYSTEM_NAMES or (step.startswith(".") and step != ".") for step in name.split("/"))
