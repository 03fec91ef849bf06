"""Gives the columns of a Hugging Face data set their roles, and converts them to samples and targets."""

from collections.abc import Iterator
from importlib import import_module
from types import ModuleType
from typing import Any

import numpy as np
import pyarrow as pa
from numpy.typing import NDArray

from outagefl.data.accounting import Account, audit
from outagefl.data.images import limits
from outagefl.data.images.folder_layout import ROLES
from outagefl.data.notes import Note, format_names
from outagefl.data.samples import stated_split
from outagefl.data.samples.options import Options
from outagefl.data.samples.samples import PARTS, Place, Samples, encode_classes, encode_numbers, require_finite
from outagefl.data.samples.table import numbers_rows
from outagefl.data.samples.torch_dataset import stack_samples
from outagefl.data.targets import NO_TARGET
from outagefl.errors import DataError, unknown

TOKENS, MASK = "input_ids", "attention_mask"  # the columns that tokenizers write
LABELS = ("label", "labels")
TEXTS = (pa.string(), pa.large_string())
ROLE_OPTIONS = ("label_column", "user_column", "split_column", "ignore_columns")


def import_datasets(where: object) -> ModuleType:
    """Import the optional library ``datasets``. Raises DataError that says how to install it."""
    try:
        return import_module("datasets")
    except ImportError as error:
        raise DataError(
            f"{where}: reading these data needs Hugging Face's library datasets ({error}); install it with "
            "`pip install datasets`, or install outagefl with its extra huggingface"
        ) from None


def is_image(kind: pa.DataType) -> bool:
    """Return whether a column has the type in which ``datasets`` stores images."""
    return bool(pa.types.is_struct(kind)) and {field.name for field in kind} == {"bytes", "path"}


def element_type(kind: pa.DataType) -> pa.DataType | None:
    """Return the type of the numbers in a column of lists or arrays, or None for any other column."""
    element = getattr(kind, "storage_type", kind)
    is_list = pa.types.is_nested(element)
    while pa.types.is_nested(element) and hasattr(element, "value_type"):
        element = element.value_type
    return element if is_list and _is_number(element) else None


class Reader:
    """The roles of a data set's columns, which are found from the options and else from their types and usual names."""

    def __init__(self, rows: Any, where: str, options: Options) -> None:
        self._where, self._options, self._features = where, options, rows.features
        self._types: dict[str, pa.DataType] = {field.name: field.type for field in rows.features.arrow_schema}
        named = [options.user_column, options.split_column, options.text_column, options.image_column]
        taken = [*options.label_columns, *filter(None, named), *(options.ignore_columns or ())]
        for name in taken:
            if name not in self._types:
                raise DataError(f"{where}: {unknown('column', name, self._types)}")
            if taken.count(name) > 1:
                raise DataError(f"{where}: the column {name!r} is named twice; expected one role for a column")
        self._free = [name for name in self._types if name not in taken]
        self._account = Account("column", len(self._types))
        self._account.use("named by an option", len(taken))
        self._user = options.user_column or self._take("user")
        self._skip_hidden(rows.format)
        self._labels = options.label_columns or self._usual_labels()
        if len(self._labels) > 1 and options.targets != "numbers":
            raise DataError(f"{where}: label_column: {format_names(self._labels)}; expected one column")
        self._sample = options.image_column or options.text_column or self._take(TOKENS) or self._only_sample()

    def lacks_labels(self, rows: Any) -> bool:
        """Return whether a split has no labels, or hides them behind −1 as many benchmarks do."""
        if any(name not in rows.features for name in self._labels):
            return self._options.targets != "tokens"
        is_named = self._labels and hasattr(self._features[self._labels[0]], "names")
        return bool(is_named) and rows.unique(self._labels[0]) in ([-1], [None])

    def samples(self, rows: Any, place: Place) -> Samples:
        """Convert the rows. ``place`` names a row in messages."""
        options, notes = self._options, list[Note]()
        labels: NDArray[Any] | None = None
        names: list[str] = []
        vocabulary = 0
        if self._sample is None:
            values = self._numeric_features(rows, place)
        elif self._is_text(self._sample):
            options.allow_only(self._where, "a column of texts", *ROLE_OPTIONS, "text_column", "length")
            values = self._column(rows, self._sample, place).astype(object)
        else:
            values, labels, vocabulary, notes = self._arrays(rows, self._sample, place)
        if self._sample is not None:
            notes += stated_split.signs("column", [name for name in self._free if self._states_split(rows, name)])
            self._skip(self._free, f"beside {self._sample} that are not read")
        if options.targets != "tokens":
            labels, names = self._targets(rows, place)
        users = self._names(rows, self._user, place) if self._user else None
        parts = self._parts(rows, options.split_column, place) if options.split_column else None
        features = self._free
        self._account.use("features", len(features))
        notes += audit([self._account])
        roles = {"label_column": self._labels[0] if len(self._labels) == 1 else self._labels, "user_column": self._user}
        taken = {key: value for key, value in roles.items() if value}
        return Samples(values, labels, names, users, parts, notes, bool(features), vocabulary, features, taken)

    def _take(self, *names: str) -> str | None:
        """Return the first of these columns that has no role yet, and give it one."""
        found = next((name for name in names if name in self._free), None)
        self._free = [name for name in self._free if name != found]
        self._account.use("found by name or type", found is not None)
        return found

    def _skip(self, names: list[str], reason: str) -> None:
        self._account.skip(reason, names)
        self._free = [name for name in self._free if name not in names]

    def _skip_hidden(self, form: dict[str, Any]) -> None:
        """Leave out the columns that ``with_format`` hides. Padding stays marked, and the only label stays in use."""
        if form["output_all_columns"]:
            return
        kept = {*form["columns"], *([MASK] if self._options.targets == "tokens" else [])}
        if not self._options.label_columns and kept.isdisjoint(LABELS):
            kept.update([name for name in LABELS if name in self._free][:1])
        self._skip([name for name in self._free if name not in kept], "that the data set's format hides")

    def _states_split(self, rows: Any, name: str) -> bool:
        is_plain = _is_number(self._types[name]) or self._types[name] in TEXTS
        return is_plain and stated_split.is_split_column(name, _values(rows, name).unique())

    def _numbers_rows(self, rows: Any, name: str) -> bool:
        if name.startswith("__index_level_"):  # the index of a data frame
            return True
        return pa.types.is_integer(self._types[name]) and numbers_rows(name, _values(rows, name).to_numpy())

    def _usual_labels(self) -> list[str]:
        if self._options.targets == "tokens":
            has_targets = "labels" in self._free and element_type(self._types["labels"])
            return [found] if has_targets and (found := self._take("labels")) else []
        named = [name for name in self._free if hasattr(self._features[name], "names")]
        if found := self._take(*LABELS, *(named if len(named) == 1 else ())):
            return [found]
        raise DataError(
            f"{self._where}: has no column 'label'; set label_column to the one with the {self._options.targets} "
            f"(columns: {format_names(list(self._types), 20)})"
        )

    def _only_sample(self) -> str | None:
        """Return the column of images or lists, or None if all columns are plain."""
        found = [name for name in self._free if is_image(self._types[name]) or element_type(self._types[name])]
        if len(found) > 1:
            raise DataError(
                f"{self._where}: the columns {format_names(found)} could hold the samples; name one as image_column or "
                "text_column, or list the others in ignore_columns"
            )
        return self._take(*found)

    def _is_text(self, name: str) -> bool:
        return self._types[name] in TEXTS and name == self._options.text_column

    def _column(self, rows: Any, name: str, place: Place) -> NDArray[Any]:
        column = _values(rows, name)
        if column.null_count:
            row = int(column.is_null().to_numpy().argmax())
            raise DataError(f"{place(row)}: {name} is missing; expected a value in every row")
        if not element_type(self._types[name]):
            return np.asarray(column.to_numpy())
        try:
            return np.array(column.to_pylist(), dtype=np.float64)
        except ValueError:
            raise DataError(f"{self._where}: {name}: lists of different lengths; expected one length") from None

    def _names(self, rows: Any, name: str, place: Place) -> NDArray[Any]:
        values = self._column(rows, name, place)
        if values.ndim > 1 or pa.types.is_nested(self._types[name]):
            raise DataError(f"{self._where}: {name}: {self._types[name]}; expected one name or number in each row")
        return values

    def _parts(self, rows: Any, name: str, place: Place) -> NDArray[np.int64]:
        roles = [ROLES.get(str(value).lower(), "") for value in self._names(rows, name, place)]
        if "" in roles:
            raise DataError(f"{place(roles.index(''))}: {name} names no split; expected train, test or validation")
        return np.array(list(map(PARTS.index, roles)))

    def _targets(self, rows: Any, place: Place) -> tuple[NDArray[Any], list[str]]:
        where = f"{self._where}: {format_names(self._labels)}"
        if self._options.targets == "numbers":
            columns = np.column_stack([self._column(rows, name, place) for name in self._labels])
            numbers, names = encode_numbers(columns, where, place)
            return numbers, self._labels if len(names) == len(self._labels) else names
        labels = self._names(rows, self._labels[0], place)
        if not (names := list(getattr(self._features[self._labels[0]], "names", ()))):
            return encode_classes(labels, where, place)
        for row in np.flatnonzero((labels < 0) | (labels >= len(names)))[:1].tolist():
            raise DataError(f"{place(row)}: the label is {labels[row]}; expected 0 to {len(names) - 1}")
        return labels.astype(np.int64), names

    def _numeric_features(self, rows: Any, place: Place) -> NDArray[np.float64]:
        self._options.allow_only(self._where, "columns of numeric features", *ROLE_OPTIONS, "standardise")
        counters = [name for name in self._free if self._numbers_rows(rows, name)]
        self._skip(counters, "that only number the rows and are not features")
        others = [name for name in self._free if not _is_number(self._types[name])]
        for name in others:
            if self._states_split(rows, name):
                raise DataError(f"{self._where}: a column seems to state a split, so set split_column to {name}")
        if others or not self._free:
            found = f"the column {others[0]!r} is {self._types[others[0]]}" if others else "no column holds samples"
            raise DataError(
                f"{self._where}: {found}; expected images, lists of numbers or numeric features. Tokenise texts or "
                "name them as text_column, and list other columns in ignore_columns"
            )
        values = np.column_stack([self._column(rows, name, place).astype(np.float64) for name in self._free])
        require_finite(values, place)
        return values

    def _arrays(self, rows: Any, name: str, place: Place) -> tuple[NDArray[Any], NDArray[Any] | None, int, list[Note]]:
        """Return the images or lists of a column, any given next tokens, the vocabulary, and notes."""
        options, element = self._options, element_type(self._types[name])
        predicts_tokens = options.targets == "tokens"
        dtype: type[np.generic] | None = None
        if is_image(self._types[name]):
            options.allow_only(self._where, "a column of images", *ROLE_OPTIONS, "image_column", "image_size")
            if options.image_size:
                limits.check_image_size(self._where, options.image_size, options.image_size)
            rows = rows.cast_column(
                name, import_datasets(self._where).Image(getattr(self._features[name], "mode", None))
            )
        elif element is None:
            raise DataError(f"{self._where}: {name}: {self._types[name]}; expected images, texts or lists of numbers")
        elif not pa.types.is_integer(element) or options.integers == "features":
            options.allow_only(self._where, "lists of features", *ROLE_OPTIONS, "integers", "standardise")
            dtype = np.float32
        elif name in (TOKENS, options.text_column) or predicts_tokens or options.integers or options.vocabulary:
            applicable = ["text_column", "integers", "vocabulary", *(["padding"] if predicts_tokens else [])]
            options.allow_only(self._where, f"tokens with {options.targets} as targets", *ROLE_OPTIONS, *applicable)
        else:
            raise DataError(
                f"{self._where}: {name}: lists of integers could be tokens or numeric features; set integers to tokens "
                "or features"
            )
        label = self._labels[0] if predicts_tokens and self._labels else None
        mask = self._take(MASK) if predicts_tokens else None

        def items() -> Iterator[tuple[Any, Any]]:
            for row in rows.select_columns(list(filter(None, (name, label, mask)))):
                sample = np.asarray(row[name], dtype) if dtype else row[name]
                yield np.where(row[mask], sample, NO_TARGET) if mask else sample, row[label] if label else None

        return stack_samples(items(), len(rows), place, self._where, options)


def _values(rows: Any, name: str) -> pa.ChunkedArray:
    return rows.with_format("arrow", columns=[name])[:][name]


def _is_number(kind: pa.DataType) -> bool:
    return bool(pa.types.is_integer(kind) or pa.types.is_floating(kind) or pa.types.is_boolean(kind))
