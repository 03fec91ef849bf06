"""Hold a part of a claim's settings against the published values of that part.

A paper's mean over many settings says little about one of them. SFG's mean gain of 4.0 points, for example, includes
cells with 1.4 and with 6.5.
"""

import math
from dataclasses import replace

import pandas as pd

from outagefl.analysis.claims import evidence, reasons
from outagefl.analysis.claims.selection import TrainedExperiment
from outagefl.analysis.claims.verdicts import ClaimResult
from outagefl.analysis.measurements import runs
from outagefl.analysis.measurements.published import published_for, read_published
from outagefl.analysis.stats.effects import DECIMALS
from outagefl.study.expand import ExperimentRun
from outagefl.study.formats.claim import EFFECT, WINS, Claim


def for_part(
    claim: Claim, result: ClaimResult, experiment: TrainedExperiment, rows: pd.DataFrame
) -> tuple[Claim, ClaimResult]:
    """Restate a pooled claim and its result for the settings that were run.

    Args:
        claim: The claim about all its settings.
        result: Its result so far.
        experiment: The experiment that tests it.
        rows: The rows of the experiment's index that the claim rests on, with all factors.

    Raises:
        UntestableError: The paper claims nothing about this part.
    """
    no_effect = 1 if claim.ratio else 0
    published = _published_statistic(claim, experiment, rows)
    if claim.says in (EFFECT, WINS) and published <= no_effect:
        raise reasons.UntestableError(reasons.NoPublishedEffectInPart())
    if claim.says == WINS:  # the means of cells do not say how many pairs were won
        restated = replace(claim, size_within=0)
        published = math.nan
    elif not math.isnan(published):
        restated = replace(claim, published=published)
    elif claim.says == EFFECT:
        restated = replace(claim, published=None, within=no_effect)
    else:
        raise reasons.UntestableError(reasons.NoPublishedValueForPart())
    reason = reasons.DirectionOnlyForPart() if math.isnan(published) else reasons.PublishedValueOfPart()
    return restated, replace(result, published=published).with_reasons(reason)


def _published_statistic(claim: Claim, experiment: TrainedExperiment, rows: pd.DataFrame) -> float:
    """Apply a claim's statistic to the published scores of its cells. Return NaN if a cell has none."""
    if not experiment.published or not experiment.full:
        return math.nan
    facts = read_published(experiment.published)
    facts = facts[facts["metric"] == "test"]
    factors = runs.factors(rows)
    cells = rows.drop_duplicates([*factors, "method"])
    scores = []
    for row in cells.to_dict("records"):
        spec = runs.spec_of(experiment.root / row["run"])
        ours = ExperimentRun({name: row[name] for name in factors}, row["method"], row["seed"], spec)
        papers = (experiment.full.counterpart(ours) or ours).spec
        fitting = published_for(facts, papers, ours.method)
        if fitting.empty or papers["dataset"]["kind"] != spec["dataset"]["kind"]:
            return math.nan
        scores.append(fitting["mean"].iloc[0])
    values = cells[[*factors, "method"]].assign(seed=0, value=scores)
    of_means = replace(claim, says=EFFECT)
    compared = evidence.comparisons(of_means, evidence.contrasts(of_means, values, experiment.sign(claim)))
    extreme = max if claim.any else min
    return round(evidence.in_unit(claim, extreme(each.value for each in compared)), DECIMALS)
