"""Studies that were never run, whose truth is known: how often a claim of each kind gets which verdict."""

import zlib
from collections.abc import Callable, Collection, Iterator, Mapping, Sequence
from dataclasses import dataclass
from itertools import product
from typing import Any

import numpy as np
import pandas as pd

from outagefl.analysis.claims import evidence
from outagefl.analysis.claims.judgement import InterimAnalysis, decide
from outagefl.analysis.claims.verdicts import DIRECTION_ONLY, LARGER, NEGLIGIBLE, REPRODUCED, SIZE_OPEN
from outagefl.study.formats.claim import Claim
from outagefl.study.sequential import Design

LEVELS = ("1", "2", "3", "4", "5")
PLACES = ("here", "there")
MARGIN = 0.5  # points
SIZED = (REPRODUCED, LARGER, DIRECTION_ONLY, NEGLIGIBLE)  # verdicts that say how large an effect is
AFFIRMED = (*SIZED, SIZE_OPEN)  # verdicts that say that there is one
Truth = Callable[[str, int, str], float]  # method, level, place → the value that runs scatter around

GAIN: dict[str, Any] = {"kind": "gain", "method": "a", "baseline": "b"}
BEST_OF_TEN: dict[str, Any] = {"kind": "best_gain", "method": list("acdefghijk"), "baseline": "b"}
ALONG: dict[str, Any] = {"method": "a", "factor": "level"}
POINTS: dict[str, Any] = {"published": 2.0, "unit": "points"}
LEVEL: dict[str, Any] = {"statistic": {"kind": "value", "method": "a"}, "published": 80.0, "unit": "%", "within": 2.0}


def gains(a: float = 0, c: float = 0, d: float = 0) -> Truth:
    """By how much methods exceed ``b``, everywhere."""
    return lambda method, level, place: 80 + {"a": a, "c": c, "d": d}.get(method, 0)


def all_gain(points: float) -> Truth:
    """Every method exceeds ``b`` by as much."""
    return lambda method, level, place: 80 + (method != "b") * points


def along(*values: float) -> Truth:
    """By how much ``a`` exceeds all others at each level."""
    return lambda method, level, place: 80 + (values[level - 1] if method == "a" else 0)


def at(here: float, there: float) -> Truth:
    """By how much ``a`` exceeds all others in each place."""
    return lambda method, level, place: 80 + (method == "a") * {"here": here, "there": there}[place]


# Claim, and what is true: as published; nothing of it, in the way that is hardest to tell from it; the other way round.
KINDS: dict[str, tuple[dict[str, Any], Truth, Truth, Truth]] = {
    "gain": ({"statistic": GAIN, **POINTS}, gains(2), gains(0), gains(-2)),
    "gain, everywhere": ({"statistic": GAIN, **POINTS, "each": ["place"]}, at(2, 2), at(9, 0), at(9, -2)),
    "gain of any": (
        {"statistic": {**GAIN, "method": ["a", "c", "d"]}, **POINTS, "any": True},
        gains(2),
        gains(0),
        gains(-2, -2, -2),
    ),
    "best gain of ten": ({"statistic": BEST_OF_TEN, **POINTS}, gains(2), gains(0), all_gain(-2)),
    "direction alone": ({"statistic": GAIN, "published": None, "unit": "points"}, gains(2), gains(0), gains(-2)),
    "ratio": (
        {"statistic": GAIN, "published": 1.03, "unit": "×", "ratio": True},
        gains(2.4),
        gains(0),
        gains(-2.4),
    ),
    "ordering": (
        {"statistic": {"kind": "ordering", "order": ["a", "b", ["c", "d"]]}, **POINTS},
        gains(2, -2, -2),
        gains(0, -9, -9),
        gains(-2, 2, 2),
    ),
    "change": (
        {"statistic": {"kind": "change", **ALONG, "base": 1, "level": 5}, **POINTS},
        along(0, 0, 0, 0, 2),
        along(0, 0, 0, 0, 0),
        along(2, 0, 0, 0, 0),
    ),
    "change of a gain": (
        {"statistic": {"kind": "change", **ALONG, "baseline": "b", "base": 1, "level": 5}, **POINTS},
        along(0, 0, 0, 0, 2),
        along(0, 0, 0, 0, 0),
        along(2, 0, 0, 0, 0),
    ),
    "trend": (
        {"statistic": {"kind": "trend", **ALONG}, "published": 1.0, "unit": "points"},
        along(0, 1, 2, 3, 4),
        along(0, 0, 0, 0, 0),
        along(4, 3, 2, 1, 0),
    ),
    "every step": (
        {"statistic": {"kind": "steps", **ALONG}, **POINTS},
        along(0, 2, 4, 6, 8),
        along(0, 9, 9, 18, 27),
        along(8, 6, 4, 2, 0),
    ),
    "peak": (
        {"statistic": {"kind": "peak", **ALONG, "at": 3}, **POINTS},
        along(0, 1, 2, 1, 0),
        along(0, 1, 9, 9, 9),
        along(2, 1, 0, 1, 2),
    ),
    "wins": (
        {"statistic": GAIN, "says": "wins", "published": 90.0, "unit": "%"},
        gains(2),
        gains(0),
        gains(-2),
    ),
    "at least": ({**LEVEL, "says": "at least"}, gains(2), gains(-2), gains(-6)),
    "at most": ({**LEVEL, "says": "at most"}, gains(-2), gains(2), gains(6)),
    "about": ({**LEVEL, "says": "about"}, gains(0), gains(2), gains(6)),
    "parity": (
        {"statistic": GAIN, "says": "about", "published": 0.0, "unit": "points", "within": 2.0},
        gains(0),
        gains(2),
        gains(6),
    ),
}


@dataclass(frozen=True)
class World:
    """A claim and the truth. ``sizes``: the verdicts on its size that are right; none if its direction is wrong."""

    claim: Mapping[str, Any]
    truth: Truth
    sizes: Collection[str]

    @classmethod
    def untrue(cls, kind: str) -> "World":
        """A claim of one of the ``KINDS`` of which nothing is true."""
        claim, _, null, _ = KINDS[kind]
        return cls(claim, null, ())


FOUR: dict[str, Any] = {"statistic": GAIN, "published": 4.0, "unit": "points"}
# An effect at the very end of the published range counts as outside it: no wrong size is harder to tell.
SIZES = {
    "true 4, published 4": World(FOUR, gains(4), [REPRODUCED]),
    "true 3.1, published 4": World(FOUR, gains(3.1), [REPRODUCED]),
    "true 3, published 4": World(FOUR, gains(3), [DIRECTION_ONLY]),
    "true 2, published 4": World(FOUR, gains(2), [DIRECTION_ONLY]),
    "true 5, published 4": World(FOUR, gains(5), [LARGER]),
    "true 0.25, none published": World(FOUR | {"published": None}, gains(0.25), [NEGLIGIBLE]),
    "best of ten, all 3, published 4": World(FOUR | {"statistic": BEST_OF_TEN}, all_gain(3), [DIRECTION_ONLY]),
}
UNTRUE = [World.untrue(kind) for kind in ("direction alone", "at least", "at most", "parity")]
FAMILIES = {
    "4 claims, all untrue": UNTRUE,
    "4 claims, all true 3, published 4": [SIZES["true 3, published 4"]] * 4,
    "4 claims, mixed": [UNTRUE[3], *(SIZES[f"true {true}, published 4"] for true in (3, 3.1, 4))],
    "14 claims, mixed": [*UNTRUE * 2, *list(SIZES.values())[:6]],
}


@dataclass(frozen=True)
class Rates:
    """Shares of studies with any wrong verdict at any analysis; shares of claims, and their seeds, at the end."""

    wrong_direction: float
    wrong_size: float
    affirmed: float
    reproduced: float
    seeds: float


def values(truth: Truth, methods: Sequence[str], seeds: int, rng: np.random.Generator) -> pd.DataFrame:
    """Runs of every method, level and place with ``seeds`` seeds; a seed makes some methods better than others.

    Scatter, in points: 2 of a seed, common to its runs; 1 of a method in a seed, whatever the setting; 0.7 of a run.
    """
    cells = list(product(methods, LEVELS, PLACES))
    common = rng.normal(0, 2, (1, seeds))
    own = {method: rng.normal(0, 1, seeds) for method in methods}
    rows = [truth(method, int(level), place) + own[method] for method, level, place in cells]
    found = np.stack(rows) + common + rng.normal(0, 0.7, (len(cells), seeds))
    frame = pd.DataFrame(cells, columns=["method", "level", "place"])
    frame = frame.loc[frame.index.repeat(seeds)].reset_index(drop=True)
    return frame.assign(seed=np.tile(np.arange(seeds), len(cells)), value=found.ravel())


def analyses(world: World, looks: Sequence[int], studies: int, place: int) -> Iterator[list[InterimAnalysis]]:
    """What each of so many ``studies`` says of the claim at a ``place`` of its family, at each of its ``looks``."""
    claim = Claim(**world.claim)
    most = max(looks)
    rng = np.random.default_rng([place, zlib.crc32(repr(world.claim).encode())])
    every = list(evidence.contrasts(claim, values(world.truth, claim.methods, most * studies, rng)))
    for _, named in every:
        named.update({name: each.sort_index(level="seed", kind="stable") for name, each in named.items()})

    def analysis(study: int, seeds: int) -> InterimAnalysis:
        parts = []
        for levels, named in every:
            part = type(named)()
            for name, contrast in named.items():
                per_seed = len(contrast) // (most * studies)
                part[name] = contrast.iloc[study * most * per_seed : (study * most + seeds) * per_seed]
            parts.append((levels, part))
        return InterimAnalysis(
            evidence.assess_evidence(claim, evidence.comparisons(claim, parts), MARGIN), Design(tuple(looks))
        )

    for study in range(studies):
        yield [analysis(study, seeds) for seeds in looks]


def simulate(worlds: Sequence[World], looks: Sequence[int], studies: int) -> Rates:
    """How so many ``studies`` judge a family with a claim of each world."""
    outcomes = []
    for family in zip(*(analyses(world, looks, studies, place) for place, world in enumerate(worlds)), strict=True):
        stages = [decide([each[: stage + 1] for each in family]) for stage in range(len(looks))]
        given = [(each.verdict, world.sizes) for stage in stages for each, world in zip(stage, worlds, strict=True)]
        outcome = (
            any(verdict in AFFIRMED for verdict, sizes in given if not sizes),
            any(verdict in SIZED and verdict not in sizes for verdict, sizes in given if sizes),
            np.mean([each.verdict in AFFIRMED for each in stages[-1]]),
            np.mean([each.verdict == REPRODUCED for each in stages[-1]]),
            np.mean([each.decisive.n for each in stages[-1]]),
        )
        outcomes.append(outcome)
    return Rates(*np.array(outcomes, dtype=float).mean(axis=0))
