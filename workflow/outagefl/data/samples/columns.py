"""Reads a table of samples, and the columns that all such tables share: the label, the user and the split."""

import re
from collections import Counter
from collections.abc import Sequence
from dataclasses import replace
from pathlib import Path
from typing import Any

import numpy as np
from numpy.typing import NDArray
from pyarrow import parquet

from outagefl.data.accounting import Account, audit
from outagefl.data.images.folder_layout import ROLES
from outagefl.data.notes import Note, NoteKind, format_names, inferred_options
from outagefl.data.samples import stated_split
from outagefl.data.samples.header import first_row_is_values
from outagefl.data.samples.options import Options
from outagefl.data.samples.samples import FOR_NUMBERS, PARTS, TEST, TRAIN, encode_classes, require_finite
from outagefl.data.tables import parquet_folder
from outagefl.data.tables.cells import Cells, numbers, plain
from outagefl.data.tables.table import read_table
from outagefl.errors import DataError, unknown

COLUMN_ROLES = ("user", "split", "text", "image")  # each has an option <role>_column, as the label has
# Narrower than the missing numbers of ``Cells.missing``, because "none" and "-" are plausible names of classes.
NO_NAME = ("", "NA", "N/A", "n/a", "NaN", "nan", "NULL", "null", "<NA>", "\\N")
MOST_COLUMNS = 100_000
FEW_ROWS = 10  # in fewer rows, values may all differ or count upwards by chance
NUMBER = r"[-+]?(?:(?:\d+[.,]?\d*|[.,]\d+)(?:[eE][-+]?\d+)?|[iI]nf)"


class Columns:
    """A table with a row for each sample, and the role of each of its columns.

    Attributes:
        table: The table.
        roles: The index of the column for each of the ``COLUMN_ROLES`` that the table has.
        label_columns: The indices of the columns with the targets. Only numbers may have several, and tokens have none.
        others: The indices of the columns that have no role and are not ignored.
        notes: What was assumed or skipped so far.
    """

    def __init__(self, source: Path, options: Options, content: bytes | None = None) -> None:
        """Read the table and assign the roles. Raises DataError if a column is missing or has two roles.

        Args:
            source: The file, or a folder of Parquet files.
            options: The options of the data set.
            content: The unpacked content of the file, if it has been read already.
        """
        self._options = options
        given = {role: plain(name) for role in COLUMN_ROLES if (name := getattr(options, f"{role}_column"))}
        targets = list(map(plain, options.label_columns))
        if len(targets) > (most := {"classes": 1, "tokens": 0}.get(options.targets, len(targets))):
            expected = f"one column of classes; {FOR_NUMBERS}" if most else "none, since the next tokens are predicted"
            raise DataError(f"{source}: dataset.label_column: {format_names(targets)}; expected {expected}")
        ignored = list(map(plain, options.ignore_columns or ()))
        wanted = {"label", *targets, *given.values()}
        self.table = read_table(
            source,
            lambda row: len(wanted.intersection(row)),
            encoding=options.encoding,
            sheet=None if options.sheet is None else str(options.sheet),
            content=content,
            section="dataset",
            texts=given.get("text"),
        )
        self.notes = [Note(NoteKind.INFO, text) for text in self.table.notes]
        self.notes += [Note(NoteKind.DATA_LOSS, text) for text in self.table.warnings]
        sheets = stated_split.named_like_splits(self.table.rows.other_sheets)
        self.notes += stated_split.signs("sheet", sheets, f"join the sheets, and {stated_split.USE_COLUMN}")
        self._check_header([*wanted, *ignored], given.get("text"))
        names = self.table.names
        self._account = Account("column", len(names))
        self._ignored = list(dict.fromkeys(ignored))
        self._account.skip("that are ignored", self._ignored, None)
        # A column called label or user has this role, unless an option says otherwise.
        free = set(names) - self._check_options(targets, given, ignored)
        if "user" in free:
            given.setdefault("user", "user")
        if "label" in free and options.targets != "tokens":
            targets = targets or ["label"]
        if not targets and options.targets != "tokens":
            raise DataError(
                f"{source}: has no column 'label'; set dataset.label_column to the one with the {options.targets} "
                f"(columns: {format_names([name for name in names if name], 20)})"
            )
        self.roles = {role: names.index(name) for role, name in given.items()}
        self.label_columns = list(map(names.index, targets))
        unavailable = {*targets, *given.values(), *ignored, ""}
        self.others = [column for column, name in enumerate(names) if name not in unavailable]
        self._skip_unnamed()
        self._stated_parts: NDArray[np.int64] | None = None
        if source.is_dir():
            self._use_file_names(source)
        if "user" in self.roles and not options.user_column:
            self._require_repeated_users()

    def labels(self) -> tuple[NDArray[Any] | None, list[str]]:
        """Return each row's targets and their names, as ``Samples`` holds them."""
        if self._options.targets == "tokens":
            return None, []
        if self._options.targets == "numbers":
            values = np.stack([self._numbers(column) for column in self.label_columns], axis=1)
            return values.astype(np.float32), [self.table.names[column] for column in self.label_columns]
        cells = self._names("label", self.label_columns[0])
        labels = cells.text.to_numpy(object)
        if cells.match(NUMBER).all():  # 1 and 1.0 are one class, and 10 comes after 9
            values = cells.text.str.replace(",", ".").to_numpy(np.float64)
            are_codes = (values != np.rint(values)).any() or len(np.unique(values)) < cells.text.nunique()
            labels = labels if are_codes and self._holds_strings(self.label_columns[0]) else values
        where = f"{self.table.source}: {self.table.label(self.label_columns[0])}"
        if labels.dtype == np.float64 and (others := self._other_one_hot_columns(labels)):
            text = (
                f"the label and the columns {format_names(others)} mark one class in each row, but only the label's is "
                "told from the rest; for all classes, merge these columns into one with the name of each row's class"
            )
            self.notes.append(Note(NoteKind.DATA_LOSS, text))
        indices, classes = encode_classes(labels, where, cells.place)
        stated = self.table.rows.class_names.get(self.table.names[self.label_columns[0]])
        if stated and labels.dtype == np.float64:
            expected = f"expected 0 to {len(stated) - 1}, so remove rows without a label"
            cells.refuse((labels < 0) | (labels >= len(stated)), f"has no class in the file's metadata; {expected}")
            classes = [stated[int(number)] for number in classes]
            if absent := sorted(set(stated) - set(classes)):
                text = f"classes without samples are left out, and the others numbered from 0: {format_names(absent)}"
                self.notes.append(Note(NoteKind.DATA_LOSS, text))
        return indices, classes

    def _numbers(self, column: int) -> NDArray[np.float64]:
        cells = self.table.cells(column)
        cells.refuse(cells.missing(), "is a missing value; expected a number to predict in every row")
        conversions: list[str] = []
        values = numbers(cells, self._options.decimal, self.table.decimal, conversions, section="dataset")
        require_finite(values, cells.place)
        self.notes += [Note(NoteKind.INFO, text) for text in conversions[:1]]
        return values

    def _other_one_hot_columns(self, labels: NDArray[np.float64]) -> list[str]:
        """Return the names of the other columns, if together with the label they are a one-hot code of 3 or more."""
        if not np.isin(labels, (0, 1)).all():
            return []
        bit = r"[01](\.0*)?"
        first = self.table.rows.row(0)
        columns = [each for each in self.others if each < len(first) and re.fullmatch(bit, first[each])]
        marks = labels.copy()
        for column in columns:
            cells = self.table.cells(column)
            marks += cells.match(r"1(\.0*)?")
            if not cells.match(bit).all() or marks.max() > 1:
                return []
        return [self.table.names[column] for column in columns] if len(columns) > 1 and marks.all() else []

    def users(self) -> NDArray[Any] | None:
        """Return the name of each row's user, or None if the table has no user column."""
        if "user" not in self.roles:
            return None
        names = self._names("user", self.roles["user"]).text
        if not self._holds_strings(self.roles["user"]):  # 7 and 7.0 are one user
            whole = names.str.replace(r"^(-?\d+)[.,]0{1,2}$", r"\1", regex=True)
            names = whole if whole.nunique() < names.nunique() else names
        return names.to_numpy(object)

    def _holds_strings(self, column: int) -> bool:
        """Return whether the format states that a column's values are strings, even those like NA or 1.10."""
        return self.table.names[column] in self.table.rows.text_columns

    def parts(self, by_path: NDArray[np.int64] | None = None) -> NDArray[np.int64] | None:
        """Return each row's index into ``samples.PARTS``, or None if neither a column nor paths state it.

        ``by_path`` is the split that the paths of the rows' images state. A column that the user has named wins.
        """
        by_path = self._stated_parts if by_path is None else by_path
        if "split" not in self.roles:
            return by_path
        cells = self.table.cells(self.roles["split"])
        parts = cells.text.str.lower().map({word: PARTS.index(role) for word, role in ROLES.items()})
        cells.refuse(parts.isna(), "is not the name of a split; expected train, test or validation")
        if moved := np.count_nonzero((parts == TRAIN) & (by_path == TEST)):
            text = f"samples whose path says test, but which dataset.split_column assigns to training: {moved:,}"
            self.notes.append(Note(NoteKind.DATA_LOSS, text))
        return np.asarray(parts, dtype=np.int64)

    def ignore(self, columns: Sequence[int], reason: str, kind: NoteKind | None = NoteKind.INFO) -> None:
        """Leave out some of the ``others``, as ``ignore_columns`` would. ``Account.skip`` explains the arguments."""
        names = [self.table.names[column] for column in columns]
        self.others = [column for column in self.others if column not in columns]
        self._ignored += names
        self._account.skip(reason, names, kind)

    def skip_others(self, reason: str) -> None:
        """Leave out all columns without a role. ``reason`` is a phrase such as ``beside the text``."""
        splits = [self.table.names[column] for column in self.others if self._states_split(column)]
        self.notes += stated_split.signs("column", splits)
        self._account.skip(f"{reason} that are not read", [self.table.names[column] for column in self.others])
        self.others = []

    def _states_split(self, column: int) -> bool:
        """Return whether a column seems to assign the rows to training and tests."""
        return stated_split.is_split_column(self.table.names[column], self.table.cells(column).text.unique())

    def all_notes(self) -> list[Note]:
        """Return the ``notes``, and those on skipped columns. The ``others`` that remain count as features."""
        used = Counter({"targets": len(self.label_columns), "features": len(self.others)}) + Counter(list(self.roles))
        return self.notes + audit([replace(self._account, used=used)])

    def options(self) -> dict[str, Any]:
        """Return the options that state the role of each column, and how the file was decoded."""
        labels = [self.table.names[column] for column in self.label_columns]
        options = {
            "label_column": labels[0] if len(labels) == 1 else labels,
            **{f"{role}_column": self.table.names[column] for role, column in self.roles.items()},
            "ignore_columns": self._ignored,
            **inferred_options(self.table.notes),
        }
        return {key: value for key, value in options.items() if value}

    def _use_file_names(self, folder: Path) -> None:
        """Take the split of a folder of Parquet files from their paths, unless a column states it."""
        files = parquet_folder.files(folder)
        splits = stated_split.of_parquet_files(files, self._options.gives_role_to("folder"))
        if all(splits):
            sizes = [parquet.read_metadata(folder / name).num_rows for name in files]
            self._stated_parts = np.repeat(list(map(PARTS.index, splits)), sizes)[self.table.rows.number]
        if any(splits) and "split" not in self.roles:
            if self._stated_parts is None:
                named, unnamed = (files[splits.index(split)] for split in (max(splits), ""))
                raise DataError(
                    f"{folder}: {named} is named after a split, but {unnamed} is not; expected train, test or "
                    "validation in the names of all files or of none"
                )
            self.notes.append(Note(NoteKind.INFO, "the split is taken from the names of the files"))
            self._skip_unlabelled_test_rows(self._stated_parts)
        # The table has a column for the names of folders. It says nothing more if each split has one folder.
        places = {(split, name.rpartition("/")[0]) for split, name in zip(splits, files, strict=True)}
        if len(places) == len(set(splits)) and "folder" not in parquet.read_schema(folder / files[0]).names:
            for column in [column for column in self.others if self.table.names[column] == "folder"]:
                if not self.table.cells(column).match(NUMBER).all():
                    self.ignore([column], "with the names of the folders", None)

    def _skip_unlabelled_test_rows(self, parts: NDArray[np.int64]) -> None:
        """Leave out a test part that hides its labels behind −1, as many benchmarks do."""
        if not self.label_columns:
            return
        cells = self.table.cells(self.label_columns[0])
        is_hidden = np.asarray(cells.match(r"-1(\.0*)?") | (cells.text == ""))
        if is_hidden[parts == TEST].all() and not is_hidden[parts == TRAIN].any():
            rows = Account("row", len(parts))
            rows.use("samples", np.count_nonzero(parts != TEST))
            rows.skip(
                "of the test files that are not read, as their labels are all -1 or missing", (parts == TEST).sum()
            )
            self.notes += audit([rows])
            self.table = replace(self.table, rows=self.table.rows[parts != TEST])
            self._stated_parts = parts[parts != TEST]

    def _names(self, role: str, column: int) -> Cells:
        cells = self.table.cells(column)
        missing = ("",) if self._holds_strings(column) else NO_NAME
        cells.refuse(cells.text.isin(missing), f"is a missing value; expected a {role} in every row")
        return cells

    def _require_repeated_users(self) -> None:
        """Raise DataError if the column that was taken for the users by its name only numbers the rows."""
        cells = self.table.cells(self.roles["user"]).text
        if len(cells) >= FEW_ROWS and cells.is_unique:
            raise DataError(
                f"{self.table.source}: the column 'user' has a new value in every row, like a row number; list it in "
                "dataset.ignore_columns, and name any column of real users as dataset.user_column; if each user has "
                "one sample, set dataset.user_column to user"
            )

    def _check_header(self, named: Sequence[str], texts: str | None) -> None:
        table = self.table
        if not any(table.names):
            raise DataError(f"{table.source}: has no header; expected a first row with the names of the columns")
        if not len(table.rows):
            raise DataError(f"{table.source}: has no row below its header; expected a row for each sample")
        if len(table.names) > MOST_COLUMNS:
            raise DataError(
                f"{table.source}: {len(table.names):,} columns (limit: {MOST_COLUMNS:,}); expected a row for each "
                "sample, or arrays in an .npz file for so many features"
            )
        if (table.rows.width > len(table.names)).all() and (table.rows.filled(len(table.names)) == 1).all():
            raise DataError(
                f"{table.source}: the header is one cell short, with {len(table.names)} names for the "
                f"{len(table.names) + 1} fields of each row; add the missing name, or begin the header with a "
                "separator if the rows begin with row names"
            )
        has_only_texts = self._options.targets == "tokens" and texts in table.names  # a text may equal the name
        if not has_only_texts and first_row_is_values(table, named):
            raise DataError(
                f"{table.source}: has no header, since its first row ({format_names(table.names, 5):.100}) looks like "
                "the rows below it; add a first row with the names of the columns, and name the class column label"
            )
        for name, count in Counter(filter(None, table.names)).items():
            if count > 1:
                raise DataError(f"{table.source}: {count} columns are called {name!r}; expected different names")
        table.require_width(max(column for column, name in enumerate(table.names) if name))

    def _check_options(self, targets: Sequence[str], given: dict[str, str], ignored: Sequence[str]) -> set[str]:
        """Check that the options name existing columns, each only once, and return these names."""
        names = set(filter(None, self.table.names))
        named = [("label_column", name) for name in targets]
        named += [(f"{role}_column", name) for role, name in given.items()]
        named += [("ignore_columns", name) for name in ignored]
        option_of: dict[str, str] = {}
        for option, name in named:
            where = f"{self.table.source}: dataset.{option}"
            if name not in names:
                raise DataError(f"{where}: {unknown('column', name, names, list_valid=len(names) <= 30)}")
            if option_of.setdefault(name, option) != option:
                raise DataError(f"{where}: {name!r} is also dataset.{option_of[name]}; expected one role for a column")
        return set(option_of)

    def _skip_unnamed(self) -> None:
        """Skip the index that pandas and R write, which would give away the labels of a table sorted by class."""
        names = self.table.names
        if names[0] in ("", "Unnamed: 0") and 0 not in (*self.roles.values(), *self.label_columns):
            self.others = [column for column in self.others if column]
            if names[0] not in self._ignored:
                self._account.skip("without a name that are skipped as an index", ["the first"])
        for column in range(1, len(names)):
            if not names[column]:
                cells = self.table.cells(column)
                cells.refuse(cells.text != "", "is in a column without a name; expected a name in the header")
                self._account.skip("that are empty", 1, None)
