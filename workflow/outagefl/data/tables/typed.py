"""Tables whose cells have types: workbooks, Parquet, Feather, JSON records and NumPy arrays. All become text."""

import json
import re
from collections.abc import Iterator
from contextlib import suppress
from dataclasses import replace
from io import BytesIO
from pathlib import Path
from typing import Any
from zipfile import ZipFile

import numpy as np
import pandas as pd
import pyarrow as pa
from numpy.typing import NDArray
from pyarrow import feather, parquet

from outagefl.data.accounting import Account, audit
from outagefl.data.archives import ZIP, check_table_size
from outagefl.data.notes import Inference, NoteKind, format_names
from outagefl.data.recipes import unread_form
from outagefl.data.tables.delimited import SAMPLE, TOP, Score
from outagefl.data.tables.grid import TEXT, Grid, require_cells
from outagefl.data.tables.lines import are_alike
from outagefl.data.tables.parquet_folder import decoded, read_encoded, text_bytes
from outagefl.data.tables.unpacking import WORKBOOK_MEMBERS
from outagefl.errors import DataError, unknown

OLD_EXCEL = b"\xd0\xcf\x11\xe0"
JSON_START = rb'\s*((\[\s*)?\{\s*"|\[\s*\[)'


def of_binary(
    source: Path, content: bytes, sheet: str | None, score: Score, notes: list[str], section: str = "trace"
) -> Grid | None:
    """The cells of a file in a binary format; None for text. Messages name the options of this ``section``."""
    if content.startswith(b"PAR1"):
        file = parquet.ParquetFile(pa.BufferReader(content))
        require_cells(source, file.metadata.num_rows, file.metadata.num_rows * file.metadata.num_columns)
        encoded = read_encoded(pa.BufferReader(content))
        check_table_size(source, text_bytes(encoded))
        return of_arrow(decoded(encoded))
    if content.startswith(b"ARROW1"):
        table = feather.read_table(pa.BufferReader(content), use_threads=False)
        require_cells(source, table.num_rows, table.num_rows * table.num_columns)
        return of_arrow(table)
    if content.startswith(b"\x93NUMPY"):
        return _of_arrays(source, {"array": np.load(BytesIO(content))})
    if content.startswith(ZIP):
        with ZipFile(BytesIO(content)) as archive:
            if WORKBOOK_MEMBERS.isdisjoint(archive.namelist()):
                return _of_arrays(source, _arrays(source, content, notes))
            _require_extent(source, archive)
    if content.startswith((ZIP, OLD_EXCEL)):
        return _of_workbook(source, content, sheet, score, notes, section)
    return None


def of_json(source: Path, content: bytes, score: Score, notes: list[str], texts: str | None = None) -> Grid | None:
    """The cells of a list of records or rows, or of a record a line; None for a text that is no JSON.

    Records with a string under the key ``texts`` are the rows, whatever is nested beside it.
    """
    if not re.match(JSON_START, content[:4096]):
        _refuse_json_lists(source, content)
        if texts is None:  # a column of texts may hold JSON
            _refuse_lines_above_json(source, content)
        return None
    expected = "expected a list of JSON records, or a record a line"
    beginning = content[:SAMPLE]
    if is_by_lines := content.lstrip().startswith(b"{"):
        content = b"[" + re.sub(rb"\}(\s*\n\s*)\{", rb"},\1{", content) + b"]"
    try:
        records = json.loads(content)
    except json.JSONDecodeError as error:
        _refuse_json_lists(source, content)
        _refuse_json_above_table(source, beginning)
        raise DataError(f"{source}: line {error.lineno}: {error.msg}; {expected}") from None
    if isinstance(records[0], list):
        require_cells(source, len(records), sum(map(len, records)))
        return Grid.of_rows(enumerate(_texts(row).to_pylist() for row in records), "entry")
    named = score(list(records[0]))
    first = records[0]
    if not named or named == len(records) == 1:  # else values would be lost, such as the device beside each list
        records = _unwrapped(records, notes)
    if is_by_lines and records[0] is first and len(records) > 1:
        _refuse_record_of_settings(source, beginning, records, score)
    nested = [name for name, value in records[0].items() if isinstance(value, dict | list)]
    is_by_columns = len(nested) == len(records[0])
    has_text = isinstance(records[0].get(texts), str)
    if nested and not has_text and (score(list(records[0])) < 2 or (is_by_columns and len(records) > 1)):
        problem = f"JSON with nested values under {', '.join(nested):.100}; {expected}"
        lists = "pd.read_json(path, typ='series', convert_axes=False)"
        if not is_by_columns or len(records) > 1:
            lists = f"pd.read_json(path, lines={is_by_lines}).set_index({[n for n in records[0] if n not in nested]})"
            lists += f"[{nested[0]!r}]"
        explode = "table = lists.explode().apply(pd.Series).reset_index()  # then set table.columns"
        raise unread_form(source, problem, f"lists = {lists}", explode)
    if is_by_columns:
        records = pd.DataFrame(records[0], dtype=object).to_dict("records")  # by columns, as pandas writes it
    names = list({name: None for record in records for name in record})
    require_cells(source, len(records), len(records) * len(names))
    grid = Grid.of_columns(names, [_texts([record.get(name) for record in records]) for name in names])
    strings = [name for name in names if all(isinstance(record.get(name), str | None) for record in records)]
    grid = replace(grid, text_columns=strings)
    # What wraps the records may state their unit or meaning, as a title does.
    stated = [f"{key}: {value}" for key, value in first.items() if isinstance(value, str) and key not in names]
    return replace(grid, title=", ".join([*(key for key, _ in _lists_of_records(first) if key not in names), *stated]))


def _refuse_json_above_table(source: Path, beginning: bytes) -> None:
    """Raise DataError for JSON objects, such as a recording's settings, above a table of another form."""
    text = beginning.decode(errors="ignore").strip()
    rest = text
    with suppress(json.JSONDecodeError):
        while rest.startswith("{"):
            _, end = json.JSONDecoder().raw_decode(rest)
            rest = rest[end:].lstrip()
    above = text.removesuffix(rest)
    is_below = "\n" in above[len(above.rstrip()) :]
    is_text_table = "\n" in rest and not re.search(r"^\W*\{", rest, re.MULTILINE)  # else a record is damaged
    if is_below and (is_text_table or rest.startswith("[")):
        count = len(above.strip().splitlines())
        raise _stray_lines(source, text, count, "is JSON that is not part of the table below")


def _refuse_record_of_settings(source: Path, beginning: bytes, records: list[dict[str, Any]], score: Score) -> None:
    """Raise DataError if the first record is unlike the second, which names the wanted columns."""
    first, second = records[:2]
    if score(list(second)) > 1 and first.keys().isdisjoint(second):
        raise _stray_lines(source, beginning.decode(errors="ignore"), 1, "has none of the keys of the next record")


def _refuse_lines_above_json(source: Path, content: bytes) -> None:
    """Raise DataError for a title or comments above JSON records, which would be cut at their commas."""
    text = content[:SAMPLE].decode(errors="ignore").lstrip()
    lines = text.splitlines()[:TOP]
    starts = [place for place, line in enumerate(lines) if line.lstrip().startswith(("{", "["))]
    if not starts or not starts[0]:
        return
    rest = "\n".join(lines[starts[0] :]).strip()
    is_json = re.match(JSON_START, rest.encode()) and re.search(r'"\s*:', rest)
    has_only_json = all(re.match(r'\s*([][{}"]|$)', line) for line in rest.splitlines())
    ends_as_json = content.rstrip().endswith((b"}", b"]"))
    if is_json and has_only_json and ends_as_json:
        raise _stray_lines(source, text, starts[0], "is not part of the JSON records below")


def _stray_lines(source: Path, text: str, count: int, reason: str) -> DataError:
    """Return the error for the first ``count`` lines of a text, which are not part of its table."""
    first = text.strip().splitlines()[0]
    which = "the first line" if count == 1 else f"the text in the first {count} lines"
    return DataError(
        f"{source}: {which} ({first[:60]!r}) {reason}; expected the file to begin with the table, so remove it"
    )


def _refuse_json_lists(source: Path, content: bytes) -> None:
    """Raise DataError for a JSON list on each line, which would be cut at its commas like a CSV file."""
    with suppress(ValueError):
        if all(isinstance(json.loads(line), list) for line in content[:SAMPLE].strip().splitlines()[:2] or [b""]):
            problem = "has a JSON list on each line, a form that is not read; expected a table or JSON records"
            raise unread_form(source, problem, "table = pd.read_json(path, lines=True)  # then set table.columns")


def _unwrapped(objects: list[dict[str, Any]], notes: list[str]) -> list[dict[str, Any]]:
    """The records within objects, as pandas wraps them and web services their pages; else the objects."""
    first = objects[0]
    if {"columns", "data"} <= first.keys() <= {"columns", "data", "index"} and first["data"]:
        return [dict(zip(page["columns"], row, strict=True)) for page in objects for row in page["data"]]
    if not dict(_lists_of_records(first)):
        return objects
    pages = [dict(_lists_of_records(page)) for page in objects]
    keys = {key for page in pages for key in page}
    if len(keys) > 1:
        return objects
    notes.append(f"only the records under {min(keys)!r} are read")
    if lists := [key for key, value in first.items() if isinstance(value, list) and value and key not in keys]:
        notes.append(f"lists beside the records that are not read: {format_names(lists)}")
    return [record for page in pages for records in page.values() for record in records]


def _lists_of_records(wrapper: dict[str, Any], above: str = "") -> Iterator[tuple[str, list[dict[str, Any]]]]:
    for key, value in wrapper.items():
        if isinstance(value, list) and value and isinstance(value[0], dict):
            yield above + key, value
        elif isinstance(value, dict) and key != "schema":  # in which pandas lists the columns
            yield from _lists_of_records(value, f"{above}{key}.")


def _of_workbook(source: Path, content: bytes, sheet: str | None, score: Score, notes: list[str], section: str) -> Grid:
    """The sheet that is asked for, or the only one that holds such a table."""
    grids = {}
    with pd.ExcelFile(BytesIO(content), engine="calamine") as book:
        if sheet is not None and sheet not in book.sheet_names:
            raise DataError(f"{source}: {section}.sheet: {unknown('sheet', sheet, book.sheet_names)}")
        for name in book.sheet_names if sheet is None else [sheet]:
            rows = pd.read_excel(book, name, header=None, dtype=object, na_filter=False).to_numpy(copy=True)
            if len(rows):
                _fill_merged(rows, book.book, str(name))
                grid = Grid.of_rows(enumerate((list(map(str, row)) for row in rows), 1), "row")
                others = [str(each) for each in book.sheet_names if each != name]
                grids[str(name)] = replace(grid, title=str(name), other_sheets=others)
    if sheet in grids and (unread := grids[sheet].other_sheets):
        notes.append(f"sheets beside {sheet} that are not read: {format_names(unread)}")
    if len(grids) < 2:
        return next(iter(grids.values()), Grid.of_rows([]))
    scores = {name: max(score(grid.row(row)) for row in range(len(grid[:TOP]))) for name, grid in grids.items()}
    fitting = [name for name in scores if scores[name] >= min(2, max(scores.values()))]
    if len(fitting) > 1:
        raise DataError(f"{source}: has the sheets {', '.join(fitting)}; set {section}.sheet to the one to read")
    [chosen] = fitting
    notes.append(Inference(f"of the sheets {', '.join(grids)}, only {chosen} is read ({section}.sheet)", sheet=chosen))
    others = [name for name in grids if name != chosen]
    alike = [name for name in others if are_alike(grids[name].row(-1), grids[chosen].row(-1))]
    sheets = Account("sheet", len(grids))
    sheets.use("table")
    sheets.skip("with something else", len(others) - len(alike), kind=None)
    advice = f"Add their rows to {chosen}, or set {section}.sheet: {chosen} to leave them out"
    sheets.skip("that seem to continue the table, but are not read", alike, NoteKind.DATA_LOSS, advice)
    notes += audit([sheets])
    return grids[chosen]


def _fill_merged(rows: NDArray[Any], book: Any, sheet: str) -> None:
    """A cell that is merged over several rows holds for each."""
    for (top, left), (bottom, _) in book.get_sheet_by_name(sheet).merged_cell_ranges or ():
        if top < rows.shape[0] and left < rows.shape[1]:
            rows[top : bottom + 1, left] = rows[top, left]


def _require_extent(source: Path, workbook: ZipFile) -> None:
    """One stray cell far from the others makes a sheet take memory for all cells between them."""
    for name in workbook.namelist():
        with workbook.open(name) as stream:
            extent = re.search(rb'<dimension ref="\w+:([A-Z]+)(\d+)"', stream.read(4096))
        if extent:
            columns = sum((letter - ord("A") + 1) * 26**place for place, letter in enumerate(reversed(extent[1])))
            require_cells(source, int(extent[2]), int(extent[2]) * columns)


def of_arrow(table: pa.Table) -> Grid:
    """The index of a data frame comes first, as in a CSV file."""
    index = (table.schema.pandas_metadata or {}).get("index_columns", [])
    for level in index:
        if isinstance(level, dict) and level["name"]:  # a range, which is not stored as a column
            table = table.add_column(0, level["name"], [np.arange(level["start"], level["stop"], level["step"])])
    order = sorted(range(table.num_columns), key=lambda column: table.field(column).name not in index)
    table = table.select(order)
    names = [re.sub(r"__index_level_\d+__", "", name) for name in table.column_names]
    grid = Grid.of_columns(names, [_as_text(column.combine_chunks()) for column in table.columns])
    kinds = (kind.value_type if pa.types.is_dictionary(kind) else kind for kind in table.schema.types)
    strings = [name for name, kind in zip(names, kinds, strict=True) if kind in (pa.string(), TEXT)]
    return replace(grid, class_names=class_names(table.schema), text_columns=strings)


def class_names(schema: pa.Schema) -> dict[str, list[str]]:
    """Return the class names that Hugging Face's library datasets has stored for each column."""
    try:
        features = json.loads(schema.metadata[b"huggingface"])["info"]["features"]
        return {column: list(map(str, each["names"])) for column, each in features.items() if "names" in each}
    except (ValueError, KeyError, TypeError):  # another program wrote the file
        return {}


def _as_text(column: pa.Array) -> pa.Array:
    if pa.types.is_floating(column.type):
        column = column.cast(pa.float64())  # the shortest text of a float32 is another number
    if pa.types.is_duration(column.type):
        return pa.array(column.cast(TEXT).to_pandas() + column.type.unit, TEXT)
    try:
        return column.cast(TEXT)
    except pa.ArrowException:  # lists, or bytes that are no text
        return _texts(column.to_pylist())


def _texts(values: list[Any]) -> pa.Array:
    return pa.array(["" if value is None else str(value) for value in values], TEXT)


def _arrays(source: Path, content: bytes, notes: list[str]) -> dict[str, Any]:
    """The arrays of an ``.npz``. Those beside a complete set of intervals need not be columns."""
    arrays = {}
    with np.load(BytesIO(content)) as archive:
        intervals = {"device", "start", "end"}
        optional = set(archive) - intervals if intervals <= set(archive) else set()
        for name in archive:
            try:
                arrays[name] = archive[name]
            except ValueError as error:
                if name not in optional:
                    raise DataError(f"{source}: {name}: expected an array of text or numbers ({error})") from None
    for name in sorted(optional):
        if name not in arrays or arrays[name].shape != arrays["device"].shape:
            arrays.pop(name, None)
            notes.append(f"the array {name!r} is no column, and is not read")
    return arrays


def _of_arrays(source: Path, arrays: dict[str, Any]) -> Grid:
    first = next(iter(arrays.values()))
    require_cells(source, len(np.atleast_1d(first)), sum(array.size for array in arrays.values()))
    if len(arrays) == 1 and first.ndim == 2:
        return Grid.of_rows(enumerate(list(map(str, row.tolist())) for row in first), "row")
    for name, array in arrays.items():
        if array.shape != (first.size,):
            expected = "one matrix, or one-dimensional arrays of one length"
            raise DataError(f"{source}: {name} is {array.dtype} {array.shape}; expected {expected}")
    columns = [array.astype(str) if array.dtype.kind in "SMm" else array for array in arrays.values()]
    return Grid.of_columns(list(arrays), [_texts(column.tolist()) for column in columns])
