"""The statistics of claims. A statistic defines which runs a claim compares.

``config/claims.yaml`` may name every public function here as the ``kind`` of a statistic. A statistic takes one value
per run and returns contrasts by name, each with one number per seed and setting. ``stats.effects`` describes both
formats. There are several contrasts if a claim asserts several things at once. The claim asserts that each contrast is
above zero and, if a number is published, by how much.

An option has the same meaning in all statistics. ``method`` is a method or a list of methods, and ``baseline`` is a
method. ``factor`` is a factor of the experiment, and ``base``, ``level`` and ``at`` are levels of that factor.
"""

from collections.abc import Callable, Sequence
from itertools import pairwise, product
from typing import TypeAlias

import numpy as np
import pandas as pd

from outagefl.analysis.measurements.measures import InsufficientDataError
from outagefl.analysis.stats import effects
from outagefl.analysis.stats.effects import Contrast
from outagefl.study.display import labels

Contrasts: TypeAlias = dict[str, Contrast]  # by name
Names: TypeAlias = str | Sequence[str]


class Candidates(Contrasts):
    """Contrasts of which a claim concerns only the largest. The test needs all, to correct for the selection."""


def value(values: pd.DataFrame, *, method: Names) -> Contrasts:
    """The values of each method, without any comparison."""
    return _values_or_gains(values, method, None)


def gain(values: pd.DataFrame, *, method: Names, baseline: str) -> Contrasts:
    """The paired difference between each method and the baseline."""
    return _values_or_gains(values, method, baseline)


def best_gain(values: pd.DataFrame, *, method: Sequence[str], baseline: str) -> Contrasts:
    """The paired difference between the best of the methods and the baseline."""
    return Candidates(_values_or_gains(values, method, baseline))


def ordering(values: pd.DataFrame, *, order: Sequence[Names]) -> Contrasts:
    """The lead of every method over each method of the next group in a claimed order.

    Args:
        values: One value per run.
        order: Methods or groups of methods, from the largest value to the smallest. There is no order within a group.
    """
    printed = labels(name for group in order for name in _as_list(group))
    return {
        f"{printed[one]} against {printed[other]}": effects.gain(values, one, other)
        for ahead, behind in pairwise(map(_as_list, order))
        for one, other in product(ahead, behind)
    }


def above_midpoint(values: pd.DataFrame, *, method: Names, order: Sequence[Names]) -> Contrasts:
    """The lead of each method over the mean of the methods in ``order``, such as an upper bound and a baseline."""
    ends = [name for group in order for name in _as_list(group)]
    printed = labels([*_as_list(method), *ends])
    midpoint = " and ".join(printed[name] for name in ends)
    return {
        f"{printed[name]} against the mean of {midpoint}": pd.concat(
            [effects.gain(values, name, end) for end in ends], axis="columns"
        ).mean(axis="columns", skipna=False)
        for name in _as_list(method)
    }


def change(
    values: pd.DataFrame,
    *,
    method: Names,
    factor: str,
    base: object,
    level: object | Sequence[object],
    baseline: str | None = None,
) -> Contrasts:
    """The difference in each method's values between two levels of a factor.

    Args:
        values: One value per run.
        method: The method or methods.
        factor: The factor.
        base: The level whose values are subtracted.
        level: The level to compare with ``base``, or a list of such levels.
        baseline: If given, the method's gain over this baseline is compared instead of its values.
    """
    levels = [str(each) for each in (level if isinstance(level, list) else [level])]
    pairs = [(each, str(base)) for each in levels]
    return _between_levels(_values_or_gains(values, method, baseline), factor, lambda _: pairs)


def steps(
    values: pd.DataFrame,
    *,
    method: Names,
    factor: str,
    level: Sequence[object] | None = None,
    baseline: str | None = None,
    falling: bool = False,
) -> Contrasts:
    """The change in each method's values from each level of a factor to the next, to test for monotonicity.

    Args:
        values: One value per run.
        method: The method or methods.
        factor: The factor.
        level: The levels, in the claimed order. The default is all levels, ascending if they are numbers.
        baseline: If given, the method's gain over this baseline is compared instead of its values.
        falling: Whether the values are claimed to fall instead of rise.
    """

    def neighbours(curve: Contrast) -> list[tuple[str, str]]:
        order = [str(each) for each in level] if level else _levels(curve, factor)
        if len(order) < 2:
            raise InsufficientDataError(f"a step needs two levels of {factor}")
        return [(low, high) if falling else (high, low) for low, high in pairwise(order)]

    return _between_levels(_values_or_gains(values, method, baseline), factor, neighbours)


def trend(
    values: pd.DataFrame, *, method: Names, factor: str, baseline: str | None = None, falling: bool = False
) -> Contrasts:
    """The least-squares slope of each method's values over the levels of a factor.

    Args:
        values: One value per run.
        method: The method or methods.
        factor: The factor. Its levels are treated as equally spaced, so the slope is the change per level.
        baseline: If given, the slope is that of the method's gain over this baseline.
        falling: Whether the values are claimed to fall instead of rise.
    """
    return {name: _slope(curve, factor, falling) for name, curve in _values_or_gains(values, method, baseline).items()}


def peak(values: pd.DataFrame, *, method: Names, factor: str, at: object) -> Contrasts:
    """The lead of each method's values at one level of a factor over those at every non-adjacent level.

    Args:
        values: One value per run.
        method: The method or methods.
        factor: The factor.
        at: The level of the claimed peak. Its neighbours are left out, because a peak "around" a level says nothing
            about them.
    """

    def distant_pairs(curve: Contrast) -> list[tuple[str, str]]:
        order = _levels(curve, factor)
        peak_position = order.index(str(at))
        distant = [level for position, level in enumerate(order) if abs(position - peak_position) > 1]
        if not distant:
            raise InsufficientDataError(f"a peak needs a level of {factor} that is not next to {at}")
        return [(str(at), level) for level in distant]

    return _between_levels(_values_or_gains(values, method, None), factor, distant_pairs)


def _as_list(names: Names) -> list[str]:
    """Return one name or several names as a list."""
    return [names] if isinstance(names, str) else list(names)


def _values_or_gains(values: pd.DataFrame, method: Names, baseline: str | None) -> Contrasts:
    """Return the values of each method or, with a ``baseline``, its gains over that baseline, by display name."""
    names = _as_list(method)
    printed = labels(names if baseline is None else {*names, baseline})
    if baseline is None:
        return {printed[name]: effects.method_values(values, name) for name in names}
    return {f"{printed[name]} against {printed[baseline]}": effects.gain(values, name, baseline) for name in names}


def _levels(contrast: Contrast, factor: str) -> list[str]:
    """Return a factor's levels: ascending if all are numbers, otherwise in the order of the index of runs."""
    levels = list(dict.fromkeys(contrast.index.get_level_values(factor)))
    try:
        return sorted(levels, key=float)
    except ValueError:
        return levels


def _between_levels(
    curves: Contrasts, factor: str, pairs: Callable[[Contrast], Sequence[tuple[str, str]]]
) -> Contrasts:
    """Subtract each contrast at one level of a factor from the same contrast at another level.

    ``pairs`` returns the pairs of levels for a contrast, and the second level of each pair is subtracted.
    """
    return {
        f"{name}, {one} − {other}": effects.difference(
            curve.xs(one, level=factor), curve.xs(other, level=factor), (f"{factor} {one}", f"{factor} {other}")
        )
        for name, curve in curves.items()
        for one, other in pairs(curve)
    }


def _slope(curve: Contrast, factor: str, falling: bool) -> Contrast:
    parts = [curve.xs(level, level=factor) for level in _levels(curve, factor)]
    positions = np.arange(len(parts)) - (len(parts) - 1) / 2
    weights = (-positions if falling else positions) / (positions**2).sum()
    slope: Contrast = sum(weight * part for weight, part in zip(weights, parts, strict=True))
    return slope
