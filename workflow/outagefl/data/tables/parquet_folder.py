"""One table as a folder of Parquet files, as Spark and ``DataFrame.to_parquet(partition_cols=…)`` write it.

``pyarrow.dataset`` would drop the columns that its first file lacks, and take the device ``007`` for the number 7.
"""

from pathlib import Path
from urllib.parse import unquote

import pyarrow as pa
import pyarrow.compute as pc
from pyarrow import parquet

from outagefl.data.archives import check_table_size
from outagefl.data.symlinks import in_folder
from outagefl.data.tables.grid import require_cells
from outagefl.data.tables.unpacking import is_auxiliary_file
from outagefl.errors import DataError, faults_named

NO_VALUE = "__HIVE_DEFAULT_PARTITION__"


def read(source: Path) -> pa.Table:
    """The rows of all files. A folder such as ``device=a`` gives those below it a column.

    Folders with plain names become the column ``folder``, since they may tell devices apart.
    """
    if (source / "_delta_log").exists():
        raise DataError(
            f"{source}: is a Delta table, whose files also contain deleted rows; export it as plain Parquet"
        )
    names = files(source)
    check_table_size(source, sum((source / name).stat().st_size for name in names))
    rows = texts = 0
    parts: list[pa.Table] = []
    for name in names:
        with faults_named(source / name), parquet.ParquetFile(source / name) as file:
            rows += file.metadata.num_rows
            require_cells(source, rows, rows * file.metadata.num_columns)
            texts += text_bytes(source / name)
            check_table_size(source, texts)
            parts.append(_with_keys(file.read(use_threads=False), name))
        if set(parts[-1].column_names) != set(parts[0].column_names):
            found, expected = (",".join(part.column_names) for part in (parts[-1], parts[0]))
            raise DataError(f"{source / name}: has the columns {found!r}; expected {expected!r}, as in {names[0]}")
    if not parts:
        raise DataError(f"{source}: holds no table; expected Parquet files whose names begin with neither . nor _")
    return pa.concat_tables(parts, promote_options="permissive")


def files(source: Path) -> list[str]:
    """Return the names of the files that hold the table, in the order of their rows."""
    return [name for name in in_folder(source).names if not any(map(_is_no_part, name.split("/")))]


def text_bytes(file: Path | pa.BufferReader) -> int:
    """Return the size of a Parquet file's texts without expanding them. A file stores a repeated text only once."""
    columns = [column.path for column in parquet.ParquetFile(file).schema if column.physical_type == "BYTE_ARRAY"]
    total = 0
    with parquet.ParquetFile(file, read_dictionary=columns) as encoded:
        for column in encoded.read(columns, use_threads=False).columns:
            for chunk in column.chunks if pa.types.is_dictionary(column.type) else ():
                total += pc.sum(pc.binary_length(chunk.dictionary).take(chunk.indices)).as_py() or 0
    return total


def _is_no_part(name: str) -> bool:
    return "=" not in name and (name.startswith("_") or is_auxiliary_file(name))


def _with_keys(table: pa.Table, name: str) -> pa.Table:
    folders = name.split("/")[:-1]
    if plain := "/".join(folder for folder in folders if "=" not in folder):
        folders.append(f"folder={plain}")
    for folder in folders:
        key, equals, value = map(unquote, folder.partition("="))
        if equals and key not in table.column_names:
            table = table.append_column(key, pa.repeat("" if value == NO_VALUE else value, table.num_rows))
    return table
