"""Test the published claims against our runs.

``judge_claims`` drives the steps that the docstring of ``analysis.claims`` lists. It first analyses every claim
on its own, and then judges the claims of each family together, because their p-values are corrected together.
"""

from collections.abc import Iterator, Mapping, Sequence
from dataclasses import dataclass, replace
from typing import Any, NamedTuple

import numpy as np
import pandas as pd

from outagefl import components
from outagefl.analysis.claims import (
    calibration,
    collapse,
    equal_tuning,
    evidence,
    own_cells,
    reasons,
    selection,
    verdicts,
)
from outagefl.analysis.claims.calibration_check import PublishedComparison
from outagefl.analysis.claims.judgement import InterimAnalysis, Judgement, decide
from outagefl.analysis.claims.samples import Sample
from outagefl.analysis.claims.selection import TrainedExperiment
from outagefl.analysis.claims.verdicts import ClaimResult, Grounds
from outagefl.analysis.measurements.fidelity import AS_PUBLISHED, DEMONSTRATION, REDUCED, Fidelity
from outagefl.analysis.measurements.measures import InsufficientDataError
from outagefl.analysis.measurements.searches import searches
from outagefl.analysis.stats import censoring
from outagefl.analysis.stats.contrasts import Contrasts
from outagefl.analysis.stats.effects import ALPHA
from outagefl.errors import ConfigError
from outagefl.study.display import label
from outagefl.study.folders import FULL_SCALE
from outagefl.study.formats.claim import Claim
from outagefl.study.sequential import Design
from outagefl.study.styles import use_styles

CLOSE_FROM = 10  # seeds; with fewer, an undecided claim indicates a small sample, not a small effect


@dataclass(frozen=True)
class _AnalysedClaim:
    """A claim that has been analysed but not yet judged. ``runs`` holds the runs of each of its ``analyses``."""

    claim: Claim
    result: ClaimResult
    experiment: TrainedExperiment
    analyses: Sequence[InterimAnalysis]
    runs: Sequence[pd.DataFrame]


class _Family(NamedTuple):
    """What the claims share whose p-values are corrected together.

    Withheld verdicts assert nothing, so they form their own family and cost the other claims no power. Tuned results
    also form their own, so that adding tuning leaves the untuned verdicts unchanged.
    """

    study: str
    name: str
    is_withheld: bool
    is_tuned: bool


Comparisons = Mapping[str, Sequence[PublishedComparison]]  # by "study/experiment"


def compare_with_published(experiments: Mapping[str, TrainedExperiment]) -> Comparisons:
    """Compare the runs of each "study/experiment" with the published values."""
    comparisons = {}
    for name, experiment in experiments.items():
        with use_styles(experiment.styles):
            comparisons[name] = calibration.compare(experiment)
    return comparisons


def judge_claims(
    claims: Mapping[str, Mapping[str, Claim | Mapping[str, Any]]],
    experiments: Mapping[str, TrainedExperiment],
    findings: pd.DataFrame | None,
    scale: str,
    titles: Mapping[str, str] | None = None,
    checks: Mapping[str, Fidelity] | None = None,
    comparisons: Comparisons | None = None,
) -> list[ClaimResult]:
    """Judge all claims.

    Args:
        claims: Maps a study to its claims by id.
        experiments: Maps "study/experiment" to its runs at this scale.
        findings: The findings of all theory checks, from ``theory.result.tabulate``. None if there are no checks.
        scale: The name of the scale.
        titles: Maps a study to its title. The default is the study's name.
        checks: Maps "study/check" to the fidelity of that theory check.
        comparisons: The result of ``compare_with_published``, if the caller has it already.

    Returns:
        One result per claim, protocol and tuning, in the registry's order. It has its grounds, but no sentences.

    Raises:
        ConfigError: If a claim names a finding that its theory check does not have.
    """
    comparisons = compare_with_published(experiments) if comparisons is None else comparisons
    titles = titles or {}
    checks = checks or {}
    entries: list[ClaimResult | _AnalysedClaim] = []
    for study, of_study in claims.items():
        typed = {name: given if isinstance(given, Claim) else Claim(**given) for name, given in of_study.items()}
        for name, claim in typed.items():
            result = _initial_result(claim, name, study, titles.get(study, study), scale)
            if claim.finding:
                fidelity = checks.get(f"{study}/{claim.finding['check']}", Fidelity())
                entries.append(_judge_by_theory(claim, result, findings, fidelity))
            else:
                if experiment := experiments.get(f"{study}/{claim.experiment}"):
                    experiment = equal_tuning.with_origin_of_settings(experiment, typed.values())
                with use_styles(experiment.styles if experiment else {}):  # studies may label one name differently
                    entries += _under_each_protocol(claim, result, experiment, comparisons)
    return _judge_by_family(entries)


def _judge_by_family(entries: Sequence[ClaimResult | _AnalysedClaim]) -> list[ClaimResult]:
    """Replace each analysed claim by its result. Entries that are results already stay as they are."""
    results: dict[int, ClaimResult] = {}
    families: dict[_Family, dict[int, _AnalysedClaim]] = {}
    for position, entry in enumerate(entries):
        if isinstance(entry, ClaimResult):
            results[position] = entry
        else:
            result = entry.result
            key = _Family(result.study, result.family, result.verdict in verdicts.WITHHELD, result.is_tuned)
            families.setdefault(key, {})[position] = entry
    for family in families.values():
        judgements = decide([analysed.analyses for analysed in family.values()])
        for (position, analysed), judgement in zip(family.items(), judgements, strict=True):
            with use_styles(analysed.experiment.styles):
                results[position] = _with_verdict(analysed, judgement)
    return [results[position] for position in sorted(results)]


def _initial_result(claim: Claim, name: str, study: str, title: str, scale: str) -> ClaimResult:
    """Create a claim's result with what is known before anything is measured."""
    published = np.nan if claim.published is None else claim.published
    within = np.nan if claim.within is None else claim.within
    notes = (reasons.GivenNote(claim.note),) if claim.note else ()
    return ClaimResult(
        id=name,
        study=study,
        paper=title,
        family=claim.family,
        headline=claim.headline,
        role=claim.role,
        text=claim.text,
        source=claim.source,
        says=verdicts.FINDING if claim.finding else claim.says,
        published=published,
        unit=claim.unit,
        within=within,
        scale=scale,
        experiment=verdicts.THEORY + claim.finding["check"] if claim.finding else claim.experiment,
        typed_grounds=Grounds(notes),
    )


def _with_fidelity(result: ClaimResult, fidelity: Fidelity) -> ClaimResult:
    settings_run, settings_claimed = fidelity.coverage or (np.nan, np.nan)
    return replace(
        result,
        fidelity=fidelity.level,
        settings_run=settings_run,
        settings_claimed=settings_claimed,
        own_settings=fidelity.own_settings,
        stand_in=fidelity.stand_in,
        typed_grounds=replace(result.grounds, differences=fidelity.differences),
    )


def _judge_by_theory(
    claim: Claim, result: ClaimResult, findings: pd.DataFrame | None, fidelity: Fidelity
) -> ClaimResult:
    """Judge a claim by a theory check: all findings whose statement begins with the claim's text must hold.

    The row shows the first finding that fails, or the first finding if all hold.
    """
    if findings is None:
        return result
    check = claim.finding["check"]
    of_check = findings[(findings["study"] == result.study) & (findings["check"] == check)]
    if of_check.empty:
        return result
    prefix = claim.finding["statement"]
    statements = of_check[of_check["statement"].str.startswith(prefix)]
    if statements.empty:
        raise ConfigError(
            f"claims: {result.study}.{result.id}.finding.statement: no statement of {check} begins with {prefix!r}; "
            f"expected the beginning of {', '.join(map(repr, of_check['statement']))}"
        )
    first = statements.sort_values("holds", kind="stable").iloc[0]  # "no" before "yes"
    expected = first["expected"] if claim.published is None else claim.published
    is_near = claim.within is None or abs(first["computed"] - expected) <= claim.within
    if fidelity.level == DEMONSTRATION:
        verdict = verdicts.DEMONSTRATION
    elif is_near and (statements["holds"] == "yes").all():
        verdict = verdicts.REPRODUCED
    else:
        verdict = verdicts.MISPRINT if claim.misprint else verdicts.NOT_REPRODUCED
    result = replace(result, verdict=verdict, ours=first["computed"], low=first["low"], high=first["high"])
    result = _with_fidelity(result, fidelity)
    if pd.notna(first["note"]) and first["note"]:
        result = result.with_reasons(reasons.GivenNote(first["note"]))
    if claim.misprint:
        result = result.with_reasons(reasons.Misprint(claim.misprint))
    return result


def _under_each_protocol(
    claim: Claim, result: ClaimResult, experiment: TrainedExperiment | None, comparisons: Comparisons
) -> Iterator[ClaimResult | _AnalysedClaim]:
    """Yield, per protocol and tuning, the analysed claim or a result that says why it was not run.

    There is always at least one entry.
    """
    if claim.scale not in ("", result.scale) and not _has_full_schedule(claim, experiment):
        yield result.with_reasons(reasons.NeedsScale(claim.scale))
    elif experiment is None:
        yield result
    else:
        for protocol, index in selection.by_protocol(claim, experiment):
            for hyperparameters, runs in selection.by_tuning(index):
                variant = replace(result, protocol=protocol, hyperparameters=hyperparameters)
                of_study = _of_study(result.study, comparisons)
                judged, variant = collapse.without_collapsed(claim, variant, experiment, runs, of_study)
                try:
                    yield _analyse(judged, variant, experiment, runs, comparisons)
                except reasons.UntestableError as error:
                    yield variant.with_reasons(error.reason)
                except InsufficientDataError as error:
                    yield variant.with_reasons(reasons.TooLittleData(str(error)))


def _of_study(study: str, comparisons: Comparisons) -> list[PublishedComparison]:
    own = [name for name in comparisons if name.startswith(f"{study}/")]
    return [each for name in own for each in comparisons[name]]


def _has_full_schedule(claim: Claim, experiment: TrainedExperiment | None) -> bool:
    """Return whether the runs of another scale may judge a claim about the full setting.

    ``_analyse`` later reports any reduction that still rules them out.
    """
    if claim.scale != FULL_SCALE or experiment is None or experiment.full is None:
        return False
    runs, missing = selection.find_runs(claim, experiment.index)
    if missing:
        return False
    by_protocol = selection.by_protocol(claim, replace(experiment, index=runs))
    return all(experiment.fidelity(claim, part, name).level in (AS_PUBLISHED, REDUCED) for name, part in by_protocol)


def _admits(claim: Claim, fidelity: Fidelity) -> bool:
    """Return whether reduced runs may judge a claim about the full setting.

    Stand-in data shift the accuracy of all runs. That could change the answer about a method's own value, but it
    largely cancels in a comparison of runs on the same data.
    """
    return fidelity.full_settings and claim.statistic["kind"] != "value"


def _analyse(
    claim: Claim, result: ClaimResult, experiment: TrainedExperiment, index: pd.DataFrame, comparisons: Comparisons
) -> _AnalysedClaim:
    """Test a claim at each interim analysis whose runs are complete.

    Raises:
        UntestableError: If the runs cannot test the claim.
        InsufficientDataError: If they are too few or too short for its measure or statistic.
    """
    runs, gap = selection.find_runs(claim, index)
    if gap:
        remedy = collapse.experiment_showing_collapse(claim, experiment)
        raise reasons.UntestableError(reasons.MissingRuns(gap, claim.experiment, remedy))
    fidelity = experiment.fidelity(claim, runs, result.protocol)
    if claim.scale == FULL_SCALE and fidelity.level == REDUCED and not _admits(claim, fidelity):
        raise reasons.UntestableError(reasons.NeedsFullSetting(fidelity.differences))
    result = _with_fidelity(result, fidelity)
    if claim.pooled and fidelity.coverage:
        rows = selection.with_all_factors(runs, experiment, result.protocol, result.hyperparameters)
        claim, result = own_cells.for_part(claim, result, experiment, rows)
    result = _check_preconditions(claim, result, experiment, runs, comparisons)
    claim = experiment.with_margin(claim)
    design = Design.of(claim, experiment.looks or [index["seed"].nunique()])
    parts = [runs[runs["seed"].isin(seeds)] for seeds in design.complete(runs["seed"].tolist())]
    analyses = []
    for part in parts:
        compared = evidence.comparisons(claim, _contrasts(claim, experiment, part))
        assessed = evidence.assess_evidence(claim, compared, experiment.margin)
        if result.verdict in verdicts.WITHHELD:  # the published size belongs to another experiment
            assessed = replace(assessed, size=None)
        analyses.append(InterimAnalysis(assessed, design))
    return _AnalysedClaim(claim, result, experiment, analyses, parts)


def _contrasts(claim: Claim, experiment: TrainedExperiment, runs: pd.DataFrame) -> list[tuple[str, Contrasts]]:
    """Measure the runs and return ``evidence.contrasts``, with NaN where a run ended too early to decide its pair."""
    values = experiment.values(runs, claim.measure)
    by_level = list(evidence.contrasts(claim, values, experiment.sign(claim)))
    kind = claim.measure["kind"]
    if (spent := censoring.SPENT.get(kind)) and not components.added_by("measure", kind):
        bounds = censoring.lower_bounds(values, experiment.values(runs, {"kind": spent}))
        for (_, named), (_, of_bounds) in zip(by_level, evidence.contrasts(claim, bounds), strict=True):
            named.update({name: censoring.without_undecided(named[name], of_bounds[name]) for name in named})
    return by_level


def _check_preconditions(
    claim: Claim, result: ClaimResult, experiment: TrainedExperiment, runs: pd.DataFrame, comparisons: Comparisons
) -> ClaimResult:
    """Add the calibration to a result, and withhold its verdict if the runs cannot judge the paper."""
    if result.fidelity == DEMONSTRATION:
        return replace(result, verdict=verdicts.DEMONSTRATION)
    rows = selection.with_all_factors(runs, experiment, result.protocol, result.hyperparameters)
    own = comparisons[f"{result.study}/{claim.experiment}"]
    check = calibration.calibrate(claim, experiment, rows, own, _of_study(result.study, comparisons))
    result = replace(result, calibration=check.status, typed_grounds=replace(result.grounds, calibration=check))
    open_searches = _open_searches(rows, experiment) if result.is_tuned else ()
    if open_searches:
        result = result.with_reasons(reasons.OpenSearches(open_searches))
    if check.status == verdicts.MISSED:
        return replace(result, verdict=verdicts.UNCALIBRATED)
    return replace(result, verdict=verdicts.TUNING_INCOMPLETE) if open_searches else result


def _open_searches(rows: pd.DataFrame, experiment: TrainedExperiment) -> tuple[reasons.MethodFlaw, ...]:
    """Return the methods whose best trial lies on the edge of a search, each with these edges."""
    found = searches(rows, experiment.root)
    flaws = [reasons.MethodFlaw(label(search.method), search.edges) for search in found if search.edges]
    return tuple(dict.fromkeys(flaws))


def _with_verdict(analysed: _AnalysedClaim, judgement: Judgement) -> ClaimResult:
    """Complete a result with the measured values and, unless it is withheld, with the verdict."""
    claim = analysed.claim
    result = _with_measurements(analysed, judgement)
    if result.verdict in verdicts.WITHHELD:
        return result
    verdict = judgement.verdict
    is_last = np.isnan(result.next_seeds) and not np.isnan(judgement.corrected.p)
    if verdict == verdicts.UNRESOLVED and claim.headline and is_last and result.n >= CLOSE_FROM:
        verdict = verdicts.TOO_CLOSE
    if size := evidence.bounds(claim, analysed.experiment.margin).size:
        result = replace(result, size_low=evidence.in_unit(claim, size[0]), size_high=evidence.in_unit(claim, size[1]))
    # A run at chance level dominates the effect and the spread, so no number of seeds follows from them.
    seeds_needed = np.nan if result.grounds.diverged else judgement.seeds_needed()
    result = replace(result, verdict=verdict, seeds_needed=seeds_needed, **judgement.corrected._asdict())
    return equal_tuning.limit_verdict(claim, result, analysed.experiment, analysed.runs[0])


def _with_measurements(analysed: _AnalysedClaim, judgement: Judgement) -> ClaimResult:
    """Fill in the numbers of the interim analysis at which a claim stopped.

    If the claim has several comparisons, the row shows the one that its size refers to, such as the lead over the best
    baseline. If a different comparison determines the deciding p-value, a reason gives that one too.
    """
    claim = analysed.claim
    analysis = judgement.analysis
    count = analysis.evidence.comparisons
    shown = analysis.evidence.extreme
    alpha = analysis.design.share(ALPHA)
    level = 1 - alpha / count  # Bonferroni, so that the intervals of all comparisons hold simultaneously
    low, high = shown.interval(level)
    next_seeds = analysis.design.after(shown.n) if judgement.is_open else None
    result = replace(
        analysed.result,
        ours=evidence.in_unit(claim, shown.value),
        low=evidence.in_unit(claim, low),
        high=evidence.in_unit(claim, high),
        n=shown.n,
        level=1 - alpha,
        within=evidence.equivalence_margin(claim, analysed.experiment.margin),
        comparison=shown.name if count > 1 else "",
        next_seeds=next_seeds or np.nan,
    )
    runs = analysed.runs[analysed.analyses.index(analysis)]
    result = _with_run_facts(result, analysed.experiment.run_facts(runs))
    remarks: list[reasons.ClaimReason] = []
    if count > 1:
        remarks.append(reasons.ShownComparison(shown.name, count, is_best=claim.any))
    if judgement.decisive is not shown and result.verdict not in verdicts.WITHHELD:
        remarks.append(_deciding_comparison(claim, judgement.decisive, level))
    return result.with_reasons(*remarks, *shown.remarks)


def _with_run_facts(result: ClaimResult, facts: selection.RunFacts) -> ClaimResult:
    grounds = replace(result.grounds, data_sets=facts.data_sets, diverged=facts.diverged)
    result = replace(result, ran=facts.ran, data=facts.data, minutes=facts.minutes, cpu_minutes=facts.cpu_minutes)
    return result.with_grounds(grounds)


def _deciding_comparison(claim: Claim, decisive: Sample, level: float) -> reasons.DecidingComparison:
    value, low, high = (evidence.in_unit(claim, each) for each in (decisive.value, *decisive.interval(level)))
    return reasons.DecidingComparison(decisive.name, value, low, high)
