"""The contracts of the parts that are one array: loss rates, arrived chunks, availability, probabilities and speeds."""

from collections.abc import Callable, Mapping
from typing import Any

import numpy as np
from numpy.typing import NDArray

from outagefl import components
from outagefl.errors import InputError
from outagefl.simulation.scenario.contracts.labels import named_columns, require_labels_in_order
from outagefl.simulation.scenario.contracts.values import made_by, numbers

Floats = NDArray[np.float64]
Mask = NDArray[np.bool_]

ROUNDING = 1e-9  # by this much a computed probability may lie outside 0 to 1
DEVICE_COLUMNS = "samples per second, and Mbit/s of download and of upload"
SPEED_NAMES = ("samples_per_second", "download_mbps", "upload_mbps")


def as_losses(value: Any, edges: int) -> Floats:
    """Return a loss rate from 0 to 1 for each edge, (edges,). A single number applies to all."""
    expected = f"a loss rate for each of the {edges} edges, of which an undirected one counts once"
    rates = _one_for_each(value, edges, expected)
    if rates.dtype == bool and edges:
        raise InputError(
            "expected loss rates from 0 to 1, found Booleans, which may mark the links that work or those that fail; "
            "return np.where(mask, 0.0, 1.0) if True means that a link works, else np.where(mask, 1.0, 0.0)"
        )
    return as_shares(rates, "edge", "loss rate")


def as_base(value: Any, clients: int) -> Floats:
    """Return a probability for each client, (clients,). A single number applies to all."""
    expected = f"a probability for each of the {clients} clients"
    return as_shares(_one_for_each(value, clients, expected), "client", "probability")


def as_probability(value: Any, rounds: int, clients: int) -> Floats:
    """Return a probability for each round and client, (rounds, clients)."""
    table = _table(value, (rounds, clients), "probabilities with a row for each round and a column for each client")
    return as_shares(table, "client", "probability")


def as_availability(value: Any, rounds: int, clients: int) -> Mask:
    """Return who is online, (rounds, clients), given as Booleans or as 0 and 1."""
    table = _table(value, (rounds, clients), "Booleans with a row for each round and a column for each client")
    return _as_mask(table, "whether a client is online")


def as_speeds(value: Any, clients: int) -> Floats:
    """Return the seconds between each node's activations, (clients,), which are finite and above 0."""
    return _as_positive(_one_for_each(value, clients, f"an interval for each of the {clients} clients"), "interval")


def as_devices(value: Any, clients: int) -> Floats:
    """Return the three speeds of each client, (clients, 3), which are finite and above 0. Named columns go by name."""
    expected = f"a row for each client with its {DEVICE_COLUMNS}"
    columns = named_columns(value)
    if not columns:
        return _as_positive(_table(value, (clients, 3), expected), "speeds")
    if not columns.keys() >= set(SPEED_NAMES):
        raise InputError(
            f"expected the columns {', '.join(SPEED_NAMES)}, found {', '.join(columns)}; rename them, or return an "
            "array with the columns in that order"
        )
    speeds = [
        _one_for_each(columns[name], clients, f"{name} for each of the {clients} clients") for name in SPEED_NAMES
    ]
    return _as_positive(np.column_stack(speeds), "speeds")


def as_arrived(value: Any, chunks: int) -> Mask:
    """Return which chunks of a message arrive, (chunks,). A single Boolean applies to the whole message."""
    flags = _one_for_each(value, chunks, f"a Boolean for each of the {chunks} chunks")
    return _as_mask(flags, "whether a chunk arrives")


def load_channel(settings: Mapping[str, Any]) -> Callable[[int, float, np.random.Generator], Mask]:
    """Return a channel under its contract. Its values are not stored, but drawn for each message."""
    draw, options = components.load("channel", settings)

    def received(chunks: int, loss: float, rng: np.random.Generator) -> Mask:
        value = draw(chunks, loss, rng, **options)
        if type(value) is np.ndarray and value.dtype == bool and value.shape == (chunks,):  # runs send millions
            return value
        with made_by("channel", settings):
            return as_arrived(value, chunks)

    return received


def as_shares(array: NDArray[Any], owner: str, meaning: str) -> Floats:
    """Return numbers from 0 to 1 as float64. An error calls the last axis ``owner``, and a number ``meaning``."""
    shares = array.astype(np.float64, copy=False)
    is_share = (shares >= -ROUNDING) & (shares <= 1 + ROUNDING)
    if is_share.all():
        return shares.clip(0, 1)
    first = np.argwhere(~is_share)[0]
    found = shares[tuple(first)]
    advice = "; if these are percentages, divide them by 100" if 1 < found <= 100 else ""
    raise InputError(f"{owner} {first[-1]} has the {meaning} {found:.10g}, expected a number from 0 to 1{advice}")


def _one_for_each(value: Any, count: int, expected: str) -> NDArray[Any]:
    """Return a single value, a row or a column as an array (count,)."""
    require_labels_in_order(value)
    array = numbers(value, expected)
    if array.ndim == 0:
        return np.full(count, array)
    if array.shape not in ((count,), (count, 1), (1, count)):
        raise InputError(f"expected {expected}, found the shape {array.shape}")
    return array.reshape(count)


def _table(value: Any, shape: tuple[int, int], expected: str) -> NDArray[Any]:
    """Return an array of this shape. A transposed one is refused, since it could not be noticed if it were square."""
    require_labels_in_order(value)
    array = numbers(value, expected)
    if array.shape != shape:
        advice = "; transpose it" if array.shape == shape[::-1] else ""
        raise InputError(f"expected {expected}, {shape}, found the shape {array.shape}{advice}")
    return array


def _as_mask(array: NDArray[Any], meaning: str) -> Mask:
    if array.dtype == bool:
        return array
    others = array[(array != 0) & (array != 1)]
    if len(others):
        advice = "; to draw from probabilities p, return rng.random(p.shape) < p" if 0 < others[0] < 1 else ""
        raise InputError(f"expected {meaning}, as a Boolean or as 0 or 1, found {others[0]:g}{advice}")
    return array.astype(bool)


def _as_positive(array: NDArray[Any], meaning: str) -> Floats:
    is_positive = np.isfinite(array) & (array > 0)
    if not is_positive.all():
        client = np.argwhere(~is_positive)[0, 0]
        raise InputError(f"client {client} has the {meaning} {array[client].tolist()}, expected finite numbers above 0")
    return array.astype(np.float64, copy=False)
