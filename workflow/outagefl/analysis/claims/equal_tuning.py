"""Hold a comparison in a study's own settings to the same standard of tuning as ``stats.judge``.

A paper's claim is about the paper's hyperparameters, so it needs no tuning. Where the study has picked them itself, a
method may lead only because it takes larger steps.
"""

from collections.abc import Iterable
from dataclasses import replace

import pandas as pd

from outagefl.analysis.claims import reasons, selection, verdicts
from outagefl.analysis.claims.judgement import PValues
from outagefl.analysis.claims.verdicts import ClaimResult
from outagefl.analysis.stats import judge
from outagefl.analysis.stats.reasons import to_code
from outagefl.study.display import label
from outagefl.study.formats.claim import EFFECT, Claim

_COSTS = ("total_time", "total_bytes", "wasted_share")  # measures that do not depend on the step sizes
_OF_TESTS = (*PValues._fields, "size_low", "size_high", "seeds_needed")


def with_origin_of_settings(
    experiment: selection.TrainedExperiment, claims: Iterable[Claim]
) -> selection.TrainedExperiment:
    """Fill in ``own_settings`` if the study does not state it: the settings are its own unless it cites a paper.

    Args:
        experiment: One of the study's experiments.
        claims: All claims of the study.
    """
    full = experiment.full
    cites_paper = experiment.published or any(claim.quote or claim.published is not None for claim in claims)
    if full is None or cites_paper or "own_settings" in full.settings:
        return experiment
    return replace(experiment, full=replace(full, settings={**full.settings, "own_settings": True}))


def limit_verdict(
    claim: Claim, result: ClaimResult, experiment: selection.TrainedExperiment, runs: pd.DataFrame
) -> ClaimResult:
    """Take back a verdict that the tuning of the claim's runs cannot support, and attach the reason."""
    compares_methods = "baseline" in claim.statistic or "order" in claim.statistic
    if not result.own_settings or not compares_methods or claim.measure["kind"] in _COSTS:
        return result
    if not result.is_tuned:
        return _withheld(result, reasons.NotTuned())
    rows = selection.with_all_factors(runs, experiment, result.protocol, result.hyperparameters)
    tunings = judge.tuning_by_method(rows, experiment.root)
    flaws = [reasons.MethodFlaw(label(method), to_code(each.flaw)) for method, each in tunings.items() if each.flaw]
    if flaws:
        return _withheld(result, reasons.IncompleteTuning(tuple(flaws)))
    is_lead = claim.says == EFFECT and not claim.ratio
    if is_lead and selection.has_score_unit(claim.measure, experiment.score.name):
        error = max(each.error for each in tunings.values())
        if _could_overturn(error, result):
            return result.undecided_because(reasons.WithinTuningError(max(error, result.within), experiment.score))
    return result


def _withheld(result: ClaimResult, reason: reasons.ClaimReason) -> ClaimResult:
    untested = {name: getattr(ClaimResult, name) for name in _OF_TESTS}
    return replace(result, verdict=verdicts.TUNING_INCOMPLETE, **untested).with_reasons(reason)


def _could_overturn(error: float, result: ClaimResult) -> bool:
    """Return whether the verdict on a lead could be wrong if a method falls short of its optimum by ``error``."""
    if result.verdict in (verdicts.UNRESOLVED, verdicts.TOO_CLOSE):
        return False
    if result.verdict == verdicts.NOT_REPRODUCED:
        return result.ours + error > result.within
    return result.ours <= max(error, result.within)
