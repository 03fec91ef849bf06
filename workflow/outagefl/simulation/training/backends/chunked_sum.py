"""The compiled form of the weighted sum with which the events engine merges messages."""

import ctypes
from collections.abc import Sequence

from torch import Tensor

from outagefl.errors import InputError
from outagefl.simulation.training.backends.buffers import address
from outagefl.simulation.training.kernels import machine_code
from outagefl.simulation.training.kernels.layouts import Chunked


def is_available() -> bool:
    """Whether the kernel compiles on this machine."""
    return machine_code.is_available("chunks")


def add_up(rows: Sequence[Tensor], shares: Tensor, chunk: int, out: Tensor) -> None:
    """As ``engines.messages.add_up``, for contiguous float32 on a CPU."""
    if chunk < 1:
        raise InputError(f"chunk: found {chunk}, expected 1 or more")
    length = len(out)
    chunks = -(-length // chunk)
    addresses = (ctypes.c_int64 * len(rows))(*(address("message", row, length) for row in rows))
    call = Chunked(
        count=len(rows),
        rows=ctypes.addressof(addresses),
        length=length,
        chunk=min(chunk, length),
        chunks=chunks,
        shares=address("shares", shares, len(rows), chunks),
        out=address("merged model", out, length),
    )
    machine_code.function("chunks", "add_up")(ctypes.byref(call))
