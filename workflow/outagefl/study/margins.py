"""Keep a margin of equivalence in percentage points from being applied to a score with another unit.

Only an objective's code knows its unit. So this module restricts the margin to scores in % wherever a study may have
another unit, and ``analysis.steps.checks.scores`` asks for a new one if the unit is indeed not %.
"""

from collections.abc import Iterator, Mapping
from typing import Any

MARGIN = "equivalence_margin"
PERCENT_MARGIN = "percent_margin"
DEFAULT_MARGIN = 0.5  # percentage points
IN_PERCENT = {  # the scores of the packaged objectives that are in %; None is an objective's default score
    "classification": (None, "accuracy", "error_rate", "macro_f1", "auc"),
    "next_token": ("accuracy",),
}


def margin_of(analysis: Mapping[str, Any]) -> float:
    """Return the margin of an analysis. Planning refuses to fall back on points for a score that is not in %."""
    margin: float = analysis.get(MARGIN, analysis.get(PERCENT_MARGIN, DEFAULT_MARGIN))
    return margin


def is_in_percent(objective: Any) -> bool:
    """Return whether an objective, given as a kind or a mapping, is known to have a score in %."""
    if not isinstance(objective, Mapping):
        objective = {"kind": objective or "classification"}
    return objective.get("score") in IN_PERCENT.get(str(objective.get("kind")), ())


def named_objectives(content: Any) -> Iterator[Any]:
    """Yield the objectives in a study's settings, presets and factors. A dotted option yields an empty mapping."""
    for key, value in content.items() if isinstance(content, Mapping) else ():
        if key == "objective":
            yield from value if isinstance(value, list) else [value]
        elif str(key).startswith("objective."):
            yield {}
        else:
            yield from named_objectives(value)


def has_only_percent(study: Mapping[str, Any]) -> bool:
    """Return whether all scores of a study are known to be in %."""
    return all(map(is_in_percent, named_objectives(study)))


def without_stale_margin(before: Mapping[str, Any], after: dict[str, Any], layer: Mapping[str, Any]) -> dict[str, Any]:
    """Return a study after a layer. If that may change the unit, the inherited margin holds only for scores in %.

    Args:
        before: The study without the layer.
        after: The study with the layer.
        layer: The layer, such as an override. If it has a margin of its own, that is kept.
    """
    own, analysis = layer.get("analysis"), after.get("analysis")
    if not isinstance(analysis, Mapping) or (isinstance(own, Mapping) and MARGIN in own):
        return after
    others = {key: value for key, value in analysis.items() if key != MARGIN}
    if isinstance(own, Mapping) and PERCENT_MARGIN in own and has_only_percent(before):
        return after | {"analysis": others}
    if not has_only_percent(before) or has_only_percent(after):
        return after
    if margin_of(others) != margin_of(analysis):
        others[PERCENT_MARGIN] = margin_of(analysis)
    return after | {"analysis": others}
