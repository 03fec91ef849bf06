"""The sentence of each of ``claims.reasons``, and the text columns of ``claims.csv`` that are made from them.

No code reads these sentences back, so they can be reworded freely. Phrases that claims share with the verdicts on pairs
of methods are in ``wording.verdicts``.
"""

import math
from collections.abc import Iterable
from dataclasses import replace

from outagefl.analysis.claims import reasons
from outagefl.analysis.claims.verdicts import ClaimResult
from outagefl.analysis.stats.reasons import Cause
from outagefl.analysis.wording.calibration import describe_baselines, describe_scores
from outagefl.analysis.wording.differences import describe_differences
from outagefl.analysis.wording.settings import listing
from outagefl.analysis.wording.verdicts import COMPLETE_SPACE, REASONS


def with_sentences(result: ClaimResult) -> ClaimResult:
    """Fill the text columns of a result from its grounds. The study's styles must be in use."""
    grounds = result.grounds
    return replace(
        result,
        note="; ".join(filter(None, map(sentence, grounds.reasons))),
        differences=describe_differences(grounds.differences),
        baselines=describe_baselines(grounds.calibration) if grounds.calibration else "",
        diverged=describe_divergence(grounds.diverged),
        left_out=", ".join(grounds.left_out),
    )


def sentence(reason: reasons.ClaimReason) -> str:  # noqa: PLR0912, PLR0915 (a branch for each reason)
    """Put a reason into words, without a capital or a full stop."""
    match reason:
        # Undecided
        case reasons.WithinTuningError(error, score):
            text = f"{REASONS[Cause.TUNING_ERROR]} ({score.number(error, 1)})"
        case reasons.NotSignificantAfterCorrection(bounds):
            excluded = " and ".join(f"{bound:.4g}".replace("-", "−") for bound in bounds)
            text = f"the interval excludes {excluded}, but the corrected p-value is not significant"
        # Withheld
        case reasons.NotTuned():
            text = REASONS[Cause.NOT_TUNED]
        case reasons.IncompleteTuning(flaws):
            text = f"tuning is incomplete for {describe_flaws(flaws)}, so {COMPLETE_SPACE}"
        case reasons.OpenSearches(flaws):
            text = f"best trial on the edge of the search: {describe_flaws(flaws)}, so allow more trials or give ranges"
        # Not run
        case reasons.MissingRuns():
            text = _missing_runs(reason)
        case reasons.NeedsScale(scale):
            text = f"needs the full setting, scale {scale}"
        case reasons.NeedsFullSetting(differences):
            text = f"needs the full setting, but has {describe_differences(differences)}"
        case reasons.TooLittleData(message):
            text = message
        case reasons.NoPublishedEffectInPart():
            text = "the paper itself has no such effect in the settings that were run"
        case reasons.NoPublishedValueForPart():
            text = "the paper gives no value for the settings that were run"
        # Limited
        case reasons.PublishedValueOfPart():
            text = "the published value is that of the settings that were run"
        case reasons.DirectionOnlyForPart():
            text = "the paper gives no value for the settings that were run, so only the direction is tested"
        case reasons.CollapsedBaseline():
            text = _collapsed_baseline(reason)
        case reasons.StrongestBaselineCollapses(method):
            text = f"{method} collapses, but the paper has no other baseline as strong in these settings"
        # The comparison and its test
        case reasons.ShownComparison(name, count, is_best):
            which = "best" if is_best else "worst"
            text = f"{which} of {count} comparisons, whose intervals are widened to hold together: {name}"
        case reasons.DecidingComparison(name, value, low, high):
            interval = "" if math.isnan(low) else f" [{low:.3g}, {high:.3g}]"
            text = f"the deciding p-value is that of {name}: {value:.3g}{interval}"
        case reasons.BestCandidate(name, count):
            text = f"best of {count} methods: {name}"
        case reasons.OneSeed():
            text = "one seed: no interval and no test"
        case reasons.TargetNotReached(undecided, seeds):
            neither = f", of which {undecided} of {seeds} favour neither side" if undecided else ""
            text = f"some runs never get there: the median is shown, and the sign test counts seeds{neither}"
        case reasons.NoSpread():
            text = "the same for every seed: the sign test counts seeds"
        case reasons.CountedWins():
            text = _counted_wins(reason)
        # What others say
        case reasons.Misprint(place):
            text = f"the paper has it right elsewhere: {place}"
        case reasons.GivenNote():
            text = reason.text
        case _:
            raise NotImplementedError(f"wording.reasons has no sentence for {reason!r}")
    return text


def beside_outcome(reason: reasons.Undecided, *, is_narrow: bool = False) -> str:
    """Word a reason for the brackets after "undecided": its sentence, unless it has a shorter form here.

    Args:
        reason: Why the claim is undecided.
        is_narrow: Whether the text must fit a column of a terminal.
    """
    if isinstance(reason, reasons.WithinTuningError):
        return REASONS[Cause.TUNING_ERROR]
    if isinstance(reason, reasons.NotSignificantAfterCorrection) and is_narrow:
        return REASONS[Cause.CORRECTED]
    return sentence(reason)


def describe_gap(gap: reasons.Gap) -> str:
    """Say what an experiment's runs lack, in words that can follow "has"."""
    match gap:
        case reasons.MissingMethod(name):
            text = f"no runs of {name}"
        case reasons.MissingFactor(factor):
            text = f"no runs that vary {factor}"
        case reasons.MissingLevel(factor, level):
            text = f"no runs with {factor} {level}"
        case reasons.NoClaimedLevel(factor, levels):
            text = f"no runs with {factor} {listing(levels, 'or')}"
        case reasons.SingleLevel(factor):
            text = f"runs with only one level of {factor}"
        case reasons.NoCompleteSetting():
            text = "no setting with all the runs that the claim compares"
        case _:
            raise NotImplementedError(f"wording.reasons has no phrase for {gap!r}")
    return text


def describe_flaws(flaws: Iterable[reasons.MethodFlaw]) -> str:
    """List methods, each with the flaw of its tuning in brackets."""
    return ", ".join(f"{each.method} ({each.flaw})" for each in flaws)


def describe_divergence(methods: str) -> str:
    """Say that training diverged, given the result of ``runs.divergence_note``. Empty if it did not."""
    return f"training diverged: {methods}" if methods else ""


def _missing_runs(reason: reasons.MissingRuns) -> str:
    text = f"at this scale, the experiment {reason.experiment} has {describe_gap(reason.gap)}"
    if reason.collapse_experiment:
        text += f", which can be left out only if the experiment {reason.collapse_experiment} shows that it collapses"
    return text


def _collapsed_baseline(reason: reasons.CollapsedBaseline) -> str:
    scores = describe_scores(reason.ours, reason.published, reason.score)
    text = f"left out because it collapses: {reason.method} ({reason.setting}) {scores}"
    if standing := reason.standing:
        text += (
            f"; in the settings that were run, the paper gives it {reason.score.amount(standing.mean, 1)} on average, "
            f"and ranks it above the other baselines in {standing.best_in} of {standing.settings}"
        )
    return text


def _counted_wins(counts: reasons.CountedWins) -> str:
    text = f"{counts.won} of {counts.pairs} pairs"
    if counts.equal:
        text += f", {counts.equal} equal"
    text += f"; by seed {counts.seeds_won} won, {counts.seeds_lost} lost"
    if counts.smallest_p is not None:
        text += f": too few to decide, no p-value of a sign test over them is below {counts.smallest_p:g}"
    return text
