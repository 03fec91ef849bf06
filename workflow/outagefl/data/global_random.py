"""Seed the global generators, from which layers and transforms draw, for the length of one piece of work."""

import random
from collections.abc import Iterator
from contextlib import contextmanager
from contextvars import ContextVar

import numpy as np
import torch

# True while other threads work too. Seeding the generators, which all threads share, would then disturb them.
are_shared = ContextVar("are_shared", default=False)


@contextmanager
def seeded(seed: int, device: torch.device) -> Iterator[None]:
    """Seed the global generators of PyTorch, NumPy and Python, and restore their states afterwards.

    Args:
        seed: A whole number of up to 64 bits.
        device: PyTorch's generator of this device is seeded as well as that of the CPU.
    """
    if are_shared.get():
        yield
        return
    generators = [torch.default_generator]
    if device.type == "cuda":
        generators.append(torch.cuda.default_generators[torch.cuda.current_device()])
    torch_states = [generator.get_state() for generator in generators]
    python_state, numpy_state = random.getstate(), np.random.get_state()  # noqa: NPY002
    for generator in generators:
        generator.manual_seed(seed)
    random.seed(seed)
    # A user's layer may draw from NumPy's global generator, which takes a seed of more than 32 bits only in two parts.
    np.random.seed(seed if seed < 2**32 else divmod(seed, 2**32))  # noqa: NPY002
    try:
        yield
    finally:
        for generator, state in zip(generators, torch_states, strict=True):
            generator.set_state(state)
        random.setstate(python_state)
        np.random.set_state(numpy_state)  # noqa: NPY002


def current_state() -> tuple[object, ...]:
    """Return a value that changes whenever something draws from a global generator of the CPU."""
    _, keys, *position = np.random.get_state()  # noqa: NPY002
    return torch.get_rng_state().numpy().tobytes(), random.getstate(), np.asarray(keys).tobytes(), *position
