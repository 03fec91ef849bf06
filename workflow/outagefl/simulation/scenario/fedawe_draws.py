"""The random draws of FedAWE's released code, so that a seed gives the same partition and availability as there.

That code takes everything from one stream of NumPy's legacy generator, in this order:

1. each client's label mix,
2. one uniform number for each class, which sets the class's contribution to the probability of being online,
3. whether each client is online, round by round.

Here these are three inputs that are made one after the other, so each input's file keeps the state of the stream for
the next. NumPy guarantees that this generator's numbers never change.
"""

import numpy as np
from numpy.typing import NDArray

from outagefl.errors import InputError

State = NDArray[np.uint32]  # the Mersenne Twister's words, followed by its position among them

LARGEST_SEED = 2**32 - 1


def new_stream(seed: int) -> np.random.RandomState:
    """Return the stream of a seed at its beginning. Raises InputError for a seed that the generator cannot take."""
    if seed > LARGEST_SEED:
        raise InputError(f"seed: {seed} with partition.draws: fedawe (expected: at most {LARGEST_SEED})")
    return np.random.RandomState(seed)


def state_of(stream: np.random.RandomState) -> State:
    """Return the state from which ``resumed`` continues a stream."""
    twister = stream.get_state(legacy=False)["state"]
    return np.append(twister["key"], twister["pos"]).astype(np.uint32)


def resumed(state: State) -> np.random.RandomState:
    """Return a stream that continues from a stored state."""
    stream = np.random.RandomState(0)
    stream.set_state({"bit_generator": "MT19937", "state": {"key": state[:-1], "pos": int(state[-1])}})
    return stream


def class_numbers(after_mixes: State, classes: int) -> tuple[NDArray[np.float64], State]:
    """Draw each class's number from U(0, 1), and return these with the state of the stream after them."""
    stream = resumed(after_mixes)
    numbers = stream.random_sample(classes)
    return numbers, state_of(stream)


def online(after_classes: State, probabilities: NDArray[np.float64]) -> NDArray[np.bool_]:
    """Draw whether each client is online in each round, given the probabilities (rounds, clients)."""
    return np.asarray(resumed(after_classes).binomial(1, probabilities.clip(0, 1)), dtype=bool)
