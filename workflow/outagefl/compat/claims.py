"""Helpers of a1b42fe that take a claim as a mapping. Today's take a ``Claim``, or are its properties."""

from collections.abc import Iterator, Mapping
from pathlib import Path
from typing import Any

import pandas as pd

from outagefl.analysis.claims import evidence, selection
from outagefl.analysis.stats.effects import Contrast
from outagefl.compat import claim_texts
from outagefl.study.formats.claim import EFFECT, WINS, Claim

Row = dict[str, Any]

ACCURACY = {"kind": "final", "metric": "accuracy"}
P_VALUES = ("p", "p_against")
SIZED = (EFFECT, WINS)


def _typed(claim: Mapping[str, Any]) -> Claim:
    return Claim(**{"published": None, "unit": "", **claim})


def measured(claim: Mapping[str, Any]) -> dict[str, Any]:
    """``Claim.measure``."""
    return dict(claim.get("measure", ACCURACY))


def named_methods(statistic: Mapping[str, Any]) -> list[str]:
    """``Claim.methods``."""
    return _typed({"statistic": statistic}).methods


def named_factors(claim: Mapping[str, Any]) -> list[str]:
    """``Claim.factors``."""
    return _typed(claim).factors


def required_levels(claim: Mapping[str, Any]) -> dict[str, list[str]]:
    """``Claim.required_levels``."""
    return _typed(claim).required_levels


def restrictions(claim: Mapping[str, Any]) -> dict[str, list[str]]:
    """``Claim.restrictions``."""
    return _typed(claim).restrictions


def by_protocol(index: pd.DataFrame, protocol: str) -> Iterator[tuple[str, pd.DataFrame]]:
    """``claim_runs.by_protocol`` for a claim that names no protocol."""
    experiment = selection.TrainedExperiment(index, Path(), tail=1, margin=0, protocol=protocol)
    return selection.by_protocol(_typed({"statistic": {"kind": "value"}}), experiment)


def select_runs(claim: Mapping[str, Any], index: pd.DataFrame) -> tuple[pd.DataFrame, str]:
    """``claim_runs.select_runs``."""
    return claim_texts.select_runs(_typed(claim), index)


def contrasts(claim: Mapping[str, Any], values: pd.DataFrame) -> dict[str, Contrast]:
    """``evidence.contrasts``, with those of all levels in one mapping."""
    by_level = evidence.contrasts(_typed(claim), values)
    return {name + levels: contrast for levels, named in by_level for name, contrast in named.items()}
