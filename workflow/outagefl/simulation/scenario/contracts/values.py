"""What all contracts share: reading a component's value as an array, and naming the component in errors."""

import reprlib
from collections.abc import Iterable, Iterator, Mapping, Set, ValuesView
from contextlib import contextmanager, suppress
from typing import Any

import numpy as np
from numpy.typing import NDArray

from outagefl.errors import InputError


@contextmanager
def made_by(part: str, settings: Mapping[str, Any] | None) -> Iterator[None]:
    """Begin the message of a broken contract with the part of the scenario and the kind of its component."""
    try:
        yield
    except InputError as error:
        cause = str(error).removeprefix(f"{part}: ")
        name = f"{part} {settings['kind']!r}" if settings else part
        raise InputError(f"{name}: {cause}") from None


def numbers(value: Any, expected: str) -> NDArray[Any]:
    """Return an array, tensor, table or nested sequence of numbers or Booleans as an array.

    Raises:
        InputError: The value is anything else. The message says that ``expected`` was expected.
    """
    if np.ma.is_masked(value):
        raise InputError(f"expected {expected}, found an array with masked entries")
    with suppress(TypeError, ValueError, RuntimeError):  # such as rows of different lengths
        array = np.asarray(_plain(value))
        if array.dtype == object:  # as in a table whose columns have different types
            array = np.asarray(array.tolist())
        if array.dtype.kind in "biuf":
            return array
        if array.dtype.kind == "U":
            require_no_strings(np.asarray(value, dtype=object).flat, expected)
    raise InputError(f"expected {expected}, found {described(value)}")


def require_no_strings(entries: Iterable[Any], expected: str) -> None:
    """Raise InputError for a string among what should be numbers, such as the keys of a JSON file."""
    for entry in entries:
        if isinstance(entry, str):
            found = reprlib.repr(str(entry))
            raise InputError(f"expected {expected}, found the string {found}; convert strings to numbers")


def _plain(value: Any) -> Any:
    """Convert those containers that NumPy does not read as arrays."""
    if hasattr(value, "detach"):  # a tensor
        return value.detach().cpu().to_dense().numpy()
    if hasattr(value, "toarray"):  # a sparse matrix
        return value.toarray()
    return list(value) if isinstance(value, Iterator | ValuesView) else value


def listed(collection: Any) -> Any:
    """Return a set as a sorted list, and any other value as it is. Only use this where the order has no meaning."""
    if isinstance(collection, Set):
        with suppress(TypeError):
            return sorted(collection)
    return collection


def whole_numbers(array: NDArray[Any], meaning: str) -> NDArray[np.int64]:
    """Return an array as integers. Raises InputError if it holds Booleans, a fraction or NaN."""
    if array.dtype == bool and array.size:
        raise InputError(f"expected whole numbers as {meaning}, found Booleans of shape {array.shape}")
    if array.dtype.kind == "f":
        is_whole = (array == np.round(array)) & (np.abs(array) < np.iinfo(np.int64).max)
        if not is_whole.all():
            raise InputError(f"expected whole numbers as {meaning}, found {array[~is_whole][0]}")
    return array.astype(np.int64, copy=False)


def described(value: Any) -> str:
    """Describe a value in a few words, for an error message."""
    if value is None:
        return "None; does the function return its result?"
    return f"{type(value).__name__} {' '.join(reprlib.repr(value).split())}"
