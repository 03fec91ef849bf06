"""Reads image files whose labels are in a table beside them. A column of the table names each image."""

from collections.abc import Sequence
from pathlib import Path

from outagefl.data.accounting import Account, audit
from outagefl.data.images import limits, stacking
from outagefl.data.images.depth import window_of
from outagefl.data.images.name_index import Index, images_named, index_images
from outagefl.data.notes import Note, NoteKind, format_names
from outagefl.data.samples import split_folders, stated_split
from outagefl.data.samples.columns import Columns
from outagefl.data.samples.label_files import as_records
from outagefl.data.samples.options import OF_IMAGE_FILES, OF_IMAGES, OF_TABLES, Options
from outagefl.data.samples.samples import Samples
from outagefl.errors import DataError

INSPECTED = 100  # how many cells of a column are looked up to find the column of file names


def read(source: Path, pictures: Sequence[str], table: str, content: bytes, options: Options) -> Samples:
    """Read the images that a table lists. Raises DataError that names the row of a missing or ambiguous image.

    Args:
        source: The folder or archive.
        pictures: The names of the image files in it.
        table: The name of the table in it.
        content: The unpacked content of the table.
        options: The options of the data set.
    """
    options.allow_only(source, "images with a table of labels", *OF_TABLES, *OF_IMAGES, *OF_IMAGE_FILES)
    columns = Columns(source / table, options, as_records(content))
    labels, classes = columns.labels()
    users = columns.users()
    files = listed_files(columns, pictures)
    groups = groups_of(columns)
    parts = columns.parts(split_folders.parts_of(files, groups))
    columns.skip_others("beside the images")
    account = Account("image", len(pictures))
    account.use("samples", len(files))
    account.skip(f"missing from {table} that are not read", sorted(set(pictures) - set(files)), NoteKind.DATA_LOSS)
    notes = columns.all_notes() + audit([account])
    if parts is None:
        notes += stated_split.signs("name", stated_split.examples(split_folders.without_named_folders(files, groups)))
    elif "split" not in columns.roles:
        notes.append(Note(NoteKind.INFO, "training and test part taken from the names of the folders"))
    window = window_of(source, options.pixel_min, options.pixel_max)
    decoding = stacking.Decoding(options.alpha_channel, options.channel_axis, window)
    with limits.within_memory(source):
        shape, resized = stacking.common_shape(source, files, options.image_size, decoding)
        images, conversions = stacking.stack_images(source, files, shape, decoding=decoding)
    return Samples(images, labels, classes, users, parts, [*notes, *conversions, *resized], options=columns.options())


def listed_files(columns: Columns, pictures: Sequence[str]) -> list[str]:
    """Return the image file of each row, and give the column that names them its role."""
    index = index_images(pictures)
    if "image" not in columns.roles:
        columns.roles["image"] = _find_column(columns, index, pictures[0])
        columns.others.remove(columns.roles["image"])
    return _files(columns, index)


def groups_of(columns: Columns) -> list[list[str]]:
    """Return the cells of the columns by which images may be sorted into folders: the label and any user."""
    user = [columns.roles["user"]] if "user" in columns.roles else []
    return [columns.table.cells(column).text.tolist() for column in (*columns.label_columns[:1], *user)]


def _find_column(columns: Columns, index: Index, example: str) -> int:
    """Return the only column without a role that names images."""
    table = columns.table
    fitting = [
        column
        for column in columns.others
        if any(images_named(cell, index) for cell in table.cells(column).sample(INSPECTED).text)
    ]
    if not fitting:
        raise DataError(
            f"{table.source}: no column names the images beside it, such as {example}; expected their file names or "
            "stems, or the path of the table itself if its rows are the samples"
        )
    if len(fitting) > 1:
        names = format_names([table.names[column] for column in fitting])
        raise DataError(f"{table.source}: the columns {names} could name the images; set dataset.image_column")
    return fitting[0]


def _files(columns: Columns, index: Index) -> list[str]:
    """Return the image file of each row."""
    cells = columns.table.cells(columns.roles["image"])
    row_of: dict[str, int] = {}
    for row, cell in enumerate(cells.text.tolist()):
        found = images_named(cell, index)
        if not found:
            raise DataError(
                f"{cells.place(row)}: {cell!r} is not among the images; expected a file's name or stem, "
                "so add the image or remove its row"
            )
        if len(found) > 1:
            raise DataError(
                f"{cells.place(row)}: {cell!r} fits {format_names(sorted(found), 3)}; "
                "expected one image, so add the folder or the suffix"
            )
        if row_of.setdefault(found[0], row) != row:
            rows = columns.table.rows
            earlier = f"{rows.counts} {rows.number[row_of[found[0]]]}"
            raise DataError(f"{cells.place(row)}: {cell!r} is also in {earlier}; expected one row for each image")
    return list(row_of)
