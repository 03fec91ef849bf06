"""Hold a part of a claim's settings against the published values of that part.

A paper's mean over many settings says little about one of them. SFG's mean gain of 4.0 points, for example, includes
cells with 1.4 and with 6.5.
"""

import math
from dataclasses import replace

import pandas as pd

from outagefl.analysis.claims import evidence
from outagefl.analysis.claims.selection import Experiment
from outagefl.analysis.claims.verdicts import ClaimResult
from outagefl.analysis.measurements import runs
from outagefl.analysis.measurements.measures import InsufficientDataError
from outagefl.analysis.measurements.published import published_for, read_published
from outagefl.analysis.stats.effects import DECIMALS
from outagefl.study.expand import ExperimentRun
from outagefl.study.formats.claim import EFFECT, WINS, Claim

OF_PART = "the published value is that of the settings that were run"
UNPUBLISHED = "the paper gives no value for the settings that were run"


def for_part(
    claim: Claim, result: ClaimResult, experiment: Experiment, rows: pd.DataFrame
) -> tuple[Claim, ClaimResult]:
    """Restate a pooled claim and its result for the settings that were run.

    Args:
        claim: The claim about all its settings.
        result: Its result so far.
        experiment: The experiment that tests it.
        rows: The rows of the experiment's index that the claim rests on, with all factors.

    Raises:
        InsufficientDataError: The paper claims nothing about this part.
    """
    no_effect = 1 if claim.ratio else 0
    published = _published_statistic(claim, experiment, rows)
    if claim.says in (EFFECT, WINS) and published <= no_effect:
        raise InsufficientDataError("the paper itself has no such effect in the settings that were run")
    note = f"{UNPUBLISHED}, so only the direction is tested"
    if claim.says == WINS:  # the means of cells do not say how many pairs were won
        claim, published = replace(claim, size_within=0), math.nan
    elif not math.isnan(published):
        claim, note = replace(claim, published=published), OF_PART
    elif claim.says == EFFECT:
        claim = replace(claim, published=None, within=no_effect)
    else:
        raise InsufficientDataError(UNPUBLISHED)
    return claim, replace(result, published=published, note="; ".join(filter(None, [note, result.note])))


def _published_statistic(claim: Claim, experiment: Experiment, rows: pd.DataFrame) -> float:
    """Apply a claim's statistic to the published scores of its cells. Return NaN if a cell has none."""
    if not experiment.published or not experiment.full:
        return math.nan
    facts = read_published(experiment.published)
    facts = facts[facts["metric"] == "test"]
    factors = runs.factors(rows)
    cells = rows.drop_duplicates([*factors, "method"])
    scores = []
    for row in cells.to_dict("records"):
        spec = runs.read_record(experiment.root / row["run"], "spec")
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
