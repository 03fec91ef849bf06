"""How the width of a ranking's simultaneous intervals depends on the number of seeds."""

import math

import numpy as np

from outagefl.analysis.stats.effects import ALPHA, t_half_width

MOST_SEEDS = 1000  # the most that a study may have
WIDEST = 2  # seeds are too few if an interval extends further than this many standard deviations to each side


def simultaneous_level(methods: int) -> float:
    """Return the confidence level at which the intervals of all pairs of methods hold together (Bonferroni)."""
    return 1 - ALPHA / max(1, math.comb(methods, 2))


def half_width(seeds: int, methods: int) -> float:
    """Return the half-width of an interval, in standard deviations of the paired differences."""
    return float(t_half_width(1, seeds, simultaneous_level(methods)))


def seeds_for(deviations: float, methods: int) -> int | None:
    """Return the fewest seeds whose half-width is at most so many standard deviations, or None beyond MOST_SEEDS."""
    seeds = np.arange(2, MOST_SEEDS + 1)
    enough = seeds[t_half_width(1, seeds, simultaneous_level(methods)) <= deviations]
    return int(enough[0]) if len(enough) else None


def fewest_seeds(methods: int) -> int:
    """Return the fewest seeds with which a ranking of so many methods is worth its training."""
    return seeds_for(WIDEST, methods) or MOST_SEEDS
