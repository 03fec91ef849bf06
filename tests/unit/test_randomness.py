"""A generator is that of its seed sequence, whichever way it is made."""

import numpy as np
from hypothesis import example, given
from hypothesis import strategies as st

from outagefl.randomness import generator, sequence

NUMBERS = st.integers(0, 2**32 - 1) | st.integers(0, 2**70)


@given(NUMBERS, st.text("abc"), st.lists(NUMBERS, max_size=3))
@example(0, "batches", [0, 2**32 - 1])
@example(2**32, "batches", [1, 2])
def test_a_generator_is_that_of_its_sequence(seed, purpose, ids):
    found = generator(seed, purpose, *ids)
    expected = np.random.default_rng(sequence(seed, purpose, *ids))
    assert found.bit_generator.state == expected.bit_generator.state
    assert found.spawn(1)[0].random() == expected.spawn(1)[0].random()
