"""Explain what the user can do about a GPU that is out of memory."""

import re

from outagefl.simulation.training.shortage import EXHAUSTED, found_no_algorithm, is_out_of_memory

__all__ = ["EXHAUSTED", "describe_shortage", "is_out_of_memory"]

AMOUNT = r"([\d.]+) (bytes|KiB|MiB|GiB)"
GIB = {"bytes": 2.0**-30, "KiB": 2.0**-20, "MiB": 2.0**-10, "GiB": 1.0}


def describe_shortage(error: BaseException) -> str:
    """Explain an out-of-memory error of a run that was not batched with others.

    The message says how much memory the run needs at least, how much it had, and what to change. The numbers come from
    torch's message.
    """
    held = _gibibytes("{} is allocated by PyTorch", error)
    asked = _gibibytes("Tried to allocate {}", error)
    total = _gibibytes("total capacity of {}", error)
    allowed = _gibibytes("{} allowed", error)
    larger = "use a GPU with more free memory"
    if not asked or not total:
        cause = str(error).partition("\n")[0]
        if found_no_algorithm(error):
            return (
                f"perhaps not enough memory on the GPU ({cause}); set a smaller jobs_per_gpu, or {larger}. "
                "Otherwise cuDNN does not support a layer, or LD_LIBRARY_PATH holds another cuDNN"
            )
        return f"not enough memory on the GPU ({cause}); set a smaller jobs_per_gpu, or {larger}"
    needs = f"not enough memory on the GPU: the run needs more than {held + asked:.2f} GiB"
    if allowed and held + asked < total:
        return f"{needs}, and its job may use {allowed:.2f} of {total:.2f} GiB; set a smaller jobs_per_gpu"
    return f"{needs}, and the GPU has {total:.2f} GiB for all its processes; {larger}"


def _gibibytes(phrase: str, error: BaseException) -> float:
    """Return the amount in GiB that the error's message has at the ``{}`` of ``phrase``, or 0 without that phrase."""
    found = re.search(phrase.format(AMOUNT), str(error))
    return float(found[1]) * GIB[found[2]] if found else 0.0
