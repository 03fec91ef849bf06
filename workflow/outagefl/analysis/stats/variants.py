"""Keep a method's variants apart. A mean over the values of its own options would describe none of them."""

from collections.abc import Mapping

import pandas as pd

from outagefl.analysis.measurements import runs
from outagefl.analysis.stats.comparisons import ALL
from outagefl.study import tuning
from outagefl.study.formats.claim import PROTOCOL

_OF_METHODS = ("rule", "backbone", "training", "server_learning_rate", PROTOCOL)


def variant_factors(index: pd.DataFrame) -> list[str]:
    """Return the factors that vary the methods themselves, as opposed to the conditions in which they train."""
    return [name for name in runs.factors(index) if name.partition(".")[0] in _OF_METHODS and index[name].nunique() > 1]


def without_pooled_variants(comparisons: pd.DataFrame, index: pd.DataFrame) -> pd.DataFrame:
    """Return the comparisons for readers: without the rows over all settings, if these average over variants."""
    return comparisons[~comparisons["setting"].str.startswith(ALL)] if variant_factors(index) else comparisons


def variant_means(index: pd.DataFrame, comparisons: pd.DataFrame, names: Mapping[str, str]) -> pd.DataFrame:
    """Average the score of each variant over the other factors. If methods were tuned, only the tuned runs count.

    Args:
        index: The runs of an experiment that has ``variant_factors``.
        comparisons: Its stored comparisons.
        names: The label of each method.

    Returns:
        The ``mean`` and the ``count`` of its settings, by the label of the variant.
    """
    cells = index.assign(setting=runs.setting(index), variant=runs.level_names(index, variant_factors(index)))
    if tuning.FACTOR in cells and (is_tuned := cells[tuning.FACTOR] == tuning.TUNED).any():
        cells = cells[is_tuned]
    # A method that the factors do not affect has the same runs at all their levels.
    is_shared = cells.duplicated(["method", "run"], keep=False).groupby(cells["method"]).transform("all")
    cells = cells.drop_duplicates(["method", "run"])
    is_plain = is_shared[cells.index] & (cells.groupby("method")["variant"].transform("nunique") == 1)
    labels = cells["method"].map(names)
    cells = cells.assign(label=labels.where(is_plain, labels + " (" + cells["variant"] + ")"))
    keys = ["setting", "method"]
    means = cells[[*keys, "label"]].merge(comparisons[[*keys, "mean"]], on=keys).drop_duplicates(keys)
    return means.groupby("label", sort=False)["mean"].agg(["mean", "count"])
