"""Named randomness: every random draw has its own generator, keyed by seed, purpose and ids such as client and round.

Nothing in the package touches a global generator. Two methods of one seed therefore share partition, graph, outages,
initial model and batches, and no draw depends on the order in which others were made.
"""

import zlib

import numpy as np


def sequence(seed: int, purpose: str, *ids: int) -> np.random.SeedSequence:
    """The seed sequence of one purpose, e.g. ``sequence(seed, "batches", client, round)``."""
    return np.random.SeedSequence(seed, spawn_key=(zlib.crc32(purpose.encode()), *ids))


def generator(seed: int, purpose: str, *ids: int) -> np.random.Generator:
    """A fresh NumPy generator for one purpose; the same arguments always give the same draws."""
    # The 32-bit words that NumPy makes of such a sequence. It takes longer for that than a small network for a step.
    words = [seed, 0, 0, 0, zlib.crc32(purpose.encode()), *ids]
    if set(map(type, words)) == {int} and min(words) >= 0 and max(words) < 2**32:
        return np.random.Generator(np.random.PCG64(np.array(words, dtype=np.uint32)))
    return np.random.default_rng(sequence(seed, purpose, *ids))


def seed_of(rng: np.random.Generator) -> int:
    """Return the seed that ``generator`` was given, for a component that repeats the draws of another program."""
    seeds = rng.bit_generator.seed_seq
    assert isinstance(seeds, np.random.SeedSequence)
    return int(np.asarray(seeds.entropy).flat[0])
