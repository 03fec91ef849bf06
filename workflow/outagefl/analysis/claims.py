"""Hold the published claims against our runs.

``claim_runs`` selects and measures the runs of a claim, and ``fidelity`` says how far they are from the paper's.
``evidence`` pairs and tests them, and ``judgement`` gives the verdicts of a family together.
"""

from collections.abc import Iterator, Mapping, Sequence
from dataclasses import dataclass, replace
from typing import TYPE_CHECKING, Any

import numpy as np
import pandas as pd

from outagefl.analysis import claim_runs, evidence, verdicts
from outagefl.analysis.claim_runs import Experiment
from outagefl.analysis.effects import ALPHA
from outagefl.analysis.fidelity import AS_PUBLISHED, DEMONSTRATION, REDUCED, Fidelity
from outagefl.analysis.judgement import Analysis, Judgement, decide
from outagefl.analysis.measures import TooLittleError
from outagefl.analysis.verdicts import COLUMNS, ClaimResult
from outagefl.compat.imports import old_names
from outagefl.errors import ConfigError
from outagefl.study.claim import Claim
from outagefl.study.folders import FULL_SCALE
from outagefl.study.sequential import Design
from outagefl.study.styles import styled

__all__ = ["COLUMNS", "Claim", "ClaimResult", "Experiment", "evaluate"]

CLOSE_FROM = 10  # seeds; with fewer, an open claim tells of a small sample, not of a small effect


@dataclass(frozen=True)
class _Tested:
    """A claim that waits for the others of its family. ``runs``: those of each of its analyses."""

    claim: Claim
    result: ClaimResult
    experiment: Experiment
    analyses: Sequence[Analysis]
    runs: Sequence[pd.DataFrame]


def evaluate(
    claims: Mapping[str, Mapping[str, Claim | Mapping[str, Any]]],
    experiments: Mapping[str, Experiment],
    findings: pd.DataFrame | None,
    scale: str,
    titles: Mapping[str, str] | None = None,
    checks: Mapping[str, Fidelity] | None = None,
) -> pd.DataFrame:
    """One row per claim, protocol and tuning, in the registry's order, with the fields of ``ClaimResult``.

    ``claims``: study → id → claim; ``experiments``: "study/experiment" → its runs at this scale; ``findings``: those
    of all theory checks, as ``theory.result.tabulate`` has them, None for none; ``titles``: study → title, where it is
    not the study's name; ``checks``: "study/check" → its fidelity. Raises ConfigError for a finding that no check has.
    """
    entries: list[ClaimResult | _Tested] = []
    for study, of_study in claims.items():
        for name, given in of_study.items():
            claim = given if isinstance(given, Claim) else Claim(**given)
            result = _not_run(claim, name, study, (titles or {}).get(study, study), scale)
            if claim.finding:
                fidelity = (checks or {}).get(f"{study}/{claim.finding['check']}", Fidelity())
                entries.append(_computed(claim, result, findings, fidelity))
            else:
                experiment = experiments.get(f"{study}/{claim.experiment}")
                with styled(experiment.styles if experiment else {}):  # studies may label one name differently
                    entries += _under_each_protocol(claim, result, experiment)
    results: dict[int, ClaimResult] = {}
    families: dict[tuple[str, str, bool, bool], dict[int, _Tested]] = {}
    for place, entry in enumerate(entries):
        if isinstance(entry, ClaimResult):
            results[place] = entry
        else:  # demonstrations affirm nothing, so they cost the other claims no power; nor does tuning
            result = entry.result
            key = (result.study, result.family, result.fidelity == DEMONSTRATION, result.is_tuned)
            families.setdefault(key, {})[place] = entry
    for family in families.values():
        judgements = decide([tested.analyses for tested in family.values()])
        for (place, tested), judgement in zip(family.items(), judgements, strict=True):
            with styled(tested.experiment.styles):
                results[place] = _judged(tested, judgement)
    return verdicts.to_table(results[place] for place in sorted(results))


def _not_run(claim: Claim, name: str, study: str, title: str, scale: str) -> ClaimResult:
    """What is known of a claim before anything is measured."""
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
        published=np.nan if claim.published is None else claim.published,
        unit=claim.unit,
        within=np.nan if claim.within is None else claim.within,
        scale=scale,
        experiment=verdicts.THEORY + claim.finding["check"] if claim.finding else claim.experiment,
        note=claim.note,
    )


def _noted(result: ClaimResult, *notes: str) -> ClaimResult:
    return replace(result, note="; ".join(filter(None, [*notes, result.note])))


def _computed(claim: Claim, result: ClaimResult, findings: pd.DataFrame | None, fidelity: Fidelity) -> ClaimResult:
    """The outcome of a theory check: all its statements that begin as the claim says must hold.

    Shown is the first that does not, or the first of all.
    """
    if findings is None:
        return result
    check = claim.finding["check"]
    of_check = findings[(findings["study"] == result.study) & (findings["check"] == check)]
    if of_check.empty:
        return result
    start = claim.finding["statement"]
    statements = of_check[of_check["statement"].str.startswith(start)]
    if statements.empty:
        raise ConfigError(
            f"claims: {result.study}.{result.id}.finding.statement: no statement of {check} begins with {start!r}; "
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
    result = replace(result, fidelity=fidelity.level, differences=fidelity.differences)
    elsewhere = f"the paper has it right elsewhere: {claim.misprint}" if claim.misprint else ""
    return _noted(result, elsewhere, first["note"] if pd.notna(first["note"]) else "")


def _under_each_protocol(
    claim: Claim, result: ClaimResult, experiment: Experiment | None
) -> Iterator[ClaimResult | _Tested]:
    """A claim's analyses, or why it has none. There is always at least one entry."""
    if claim.scale not in ("", result.scale) and not _has_full_schedule(claim, experiment):
        yield _noted(result, f"needs the full setting, scale {claim.scale}")
    elif experiment is None:
        yield result
    else:
        for protocol, index in claim_runs.by_protocol(claim, experiment):
            for hyperparameters, runs in claim_runs.by_tuning(index):
                variant = replace(result, protocol=protocol, hyperparameters=hyperparameters)
                try:
                    yield _tested(claim, variant, experiment, runs)
                except TooLittleError as gap:
                    yield _noted(variant, str(gap))


def _has_full_schedule(claim: Claim, experiment: Experiment | None) -> bool:
    """Whether another scale's runs may judge a claim about the full setting; ``_tested`` names what they still lack."""
    if claim.scale != FULL_SCALE or experiment is None or experiment.full is None:
        return False
    runs, gap = claim_runs.select_runs(claim, experiment.index)
    if gap:
        return False
    by_protocol = claim_runs.by_protocol(claim, replace(experiment, index=runs))
    return all(experiment.fidelity(claim, part, name).level in (AS_PUBLISHED, REDUCED) for name, part in by_protocol)


def _tested(claim: Claim, result: ClaimResult, experiment: Experiment, index: pd.DataFrame) -> _Tested:
    """Analyse a claim wherever its design has all runs; TooLittleError if the runs cannot test it."""
    runs, gap = claim_runs.select_runs(claim, index)
    if gap:
        raise TooLittleError(f"{gap} of {claim.experiment} here")
    fidelity = experiment.fidelity(claim, runs, result.protocol)
    if claim.scale == FULL_SCALE and fidelity.level == REDUCED:
        raise TooLittleError(f"needs the full setting, but has {fidelity.differences}")
    design = Design.of(claim, experiment.looks or [index["seed"].nunique()])
    parts = [runs[runs["seed"].isin(seeds)] for seeds in design.complete(runs["seed"].tolist())]
    analyses = []
    for part in parts:
        compared = evidence.comparisons(claim, evidence.contrasts(claim, experiment.values(part, claim.measure)))
        weighed = evidence.weigh(claim, compared, experiment.margin)
        if fidelity.level == DEMONSTRATION:  # the published size belongs to another experiment
            weighed = replace(weighed, size=None)
        analyses.append(Analysis(weighed, design))
    result = replace(result, fidelity=fidelity.level, differences=fidelity.differences)
    return _Tested(claim, result, experiment, analyses, parts)


def _judged(tested: _Tested, judgement: Judgement) -> ClaimResult:
    """What was measured and, unless the runs are a demonstration, what follows for the paper."""
    claim = tested.claim
    result = _measured(tested, judgement)
    if result.fidelity == DEMONSTRATION:
        return replace(result, verdict=verdicts.DEMONSTRATION)
    verdict = judgement.verdict
    is_last = np.isnan(result.next_seeds) and not np.isnan(judgement.corrected.p)
    if verdict == verdicts.UNRESOLVED and claim.headline and is_last and result.n >= CLOSE_FROM:
        verdict = verdicts.TOO_CLOSE
    if size := evidence.bounds(claim, tested.experiment.margin).size:
        result = replace(result, size_low=evidence.in_unit(claim, size[0]), size_high=evidence.in_unit(claim, size[1]))
    return replace(result, verdict=verdict, seeds_needed=judgement.seeds_needed(), **judgement.corrected._asdict())


def _measured(tested: _Tested, judgement: Judgement) -> ClaimResult:
    """The numbers of the analysis at which a claim stopped."""
    claim = tested.claim
    analysis = judgement.analysis
    count = analysis.evidence.comparisons
    shown = analysis.evidence.extreme if tested.result.fidelity == DEMONSTRATION else judgement.decisive
    alpha = analysis.design.share(ALPHA)
    low, high = shown.interval(1 - alpha / count)  # one of as many that hold at once
    following = analysis.design.after(shown.n) if judgement.is_open else None
    result = replace(
        tested.result,
        ours=evidence.in_unit(claim, shown.value),
        low=evidence.in_unit(claim, low),
        high=evidence.in_unit(claim, high),
        n=shown.n,
        level=1 - alpha,
        within=evidence.counts_as_none(claim, tested.experiment.margin),
        comparison=shown.name if count > 1 else "",
        next_seeds=following or np.nan,
        **tested.experiment.facts(tested.runs[tested.analyses.index(analysis)]),
    )
    which = "best" if claim.any else "worst"
    if shown is not analysis.evidence.extreme:
        which = "decisive one"
    return _noted(result, f"{which} of {count} comparisons: {shown.name}" if count > 1 else "", shown.note)


if not TYPE_CHECKING:  # or any misspelt name would pass
    __getattr__ = old_names(__name__)
