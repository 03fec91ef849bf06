"""Judge a claim without a baseline whose training collapses, instead of withholding the verdict.

Nobody names the baseline: its runs and the published values decide. ``docs/explanation/verdicts.md`` has the rule.
"""

from collections.abc import Sequence
from dataclasses import replace

import pandas as pd

from outagefl.analysis.claims import reasons, selection
from outagefl.analysis.claims.calibration_check import PublishedComparison
from outagefl.analysis.claims.selection import TrainedExperiment
from outagefl.analysis.claims.verdicts import ClaimResult
from outagefl.analysis.measurements import runs
from outagefl.analysis.measurements.published import published_for, read_published
from outagefl.study import tuning
from outagefl.study.display import label
from outagefl.study.expand import ExperimentRun
from outagefl.study.formats.claim import Claim

COLLAPSED = 0.5  # the share of its published score below which a baseline has collapsed


def has_collapsed(comparisons: Sequence[PublishedComparison]) -> bool:
    """Return whether a method has published test scores, and stays below ``COLLAPSED`` of each of them.

    Such a share has a meaning only for a score in % of which more is better.
    """
    finals = [each for each in comparisons if each.metric == "test"]
    return bool(finals) and all(
        each.score.is_percent and each.score.higher_is_better and each.ours < COLLAPSED * each.published
        for each in finals
    )


def without_collapsed(
    claim: Claim,
    result: ClaimResult,
    experiment: TrainedExperiment,
    index: pd.DataFrame,
    of_study: Sequence[PublishedComparison],
) -> tuple[Claim, ClaimResult]:
    """Restate a claim without its collapsed baselines, and name them in its result. Both stay if that is not allowed.

    Args:
        claim: The claim.
        result: Its result so far.
        experiment: The experiment that tests it.
        index: That experiment's runs under one protocol and one level of tuning.
        of_study: The comparisons of all experiments of the study.
    """
    baselines = _baselines(claim, experiment)
    test_scores = [each for each in of_study if each.metric == "test"]
    finals = {}
    for name in baselines:
        finals[name] = [each for each in test_scores if each.method == name]
    collapsed = [name for name in baselines if has_collapsed(finals[name])]
    rest = claim.without(collapsed)
    if not collapsed or 2 * len(collapsed) >= len(baselines) or set(collapsed) & set(rest.methods):
        return claim, result
    compared, missing = selection.find_runs(rest, index)
    if missing or not _rank_last(collapsed, claim, experiment, index):
        return claim, result
    rows = selection.with_all_factors(compared, experiment, result.protocol, result.hyperparameters)
    published = _published_scores(experiment, rows).reindex(columns=baselines)
    left_out = []
    for name in collapsed:
        own = published.dropna(subset=[name])
        others = own.drop(columns=collapsed)
        leads_over_others = others.rsub(own[name], axis="index").mean()
        if len(own) and not (leads_over_others <= experiment.margin).any():
            return claim, result.with_reasons(reasons.StrongestBaselineCollapses(label(name)))
        shown = finals[name][0]
        standing = _standing(own[name], others)
        left_out.append(
            reasons.CollapsedBaseline(label(name), shown.setting, shown.ours, shown.published, shown.score, standing)
        )
    grounds = replace(result.grounds, left_out=tuple(map(label, collapsed)))
    return rest, result.with_grounds(grounds).with_reasons(*left_out)


def as_judged(claim: Claim, result: ClaimResult) -> Claim:
    """Return a claim without the baselines that its result has left out. The study's styles must be in use."""
    return claim.without([name for name in claim.methods if label(name) in result.grounds.left_out])


def experiment_showing_collapse(claim: Claim, experiment: TrainedExperiment) -> str:
    """Return the "study/experiment" that would show the collapse of a claim's missing methods. Empty if none does."""
    absent = set(claim.methods) - set(experiment.index["method"])
    if absent and (full := experiment.full):
        for name, each in full.settings["experiments"].items():
            if claim.experiment in each.get("shows_collapse_in", ()) and absent <= set(each["methods"]):
                return f"{full.study}/{name}"
    return ""


def _baselines(claim: Claim, experiment: TrainedExperiment) -> list[str]:
    """Return those of a claim's methods that the study lists as baselines or, without a list, that it does not test."""
    if listed := experiment.calibration.baselines:
        return [name for name in claim.methods if name in listed]
    return [name for name in claim.methods if name not in claim.subjects]


def _standing(own: pd.Series, others: pd.DataFrame) -> reasons.PublishedStanding | None:
    """Rank a baseline by its published scores and those of the others, by setting. None if it has no scores."""
    if own.empty:
        return None
    is_best = own > others.max(axis="columns")
    return reasons.PublishedStanding(float(own.mean()), int(is_best.sum()), len(own))


def _rank_last(methods: Sequence[str], claim: Claim, experiment: TrainedExperiment, index: pd.DataFrame) -> bool:
    """Return whether these methods are behind all others of a claim, wherever the experiment has trained them."""
    rows = index[index["method"].isin(claim.methods)]
    scores = runs.scores(rows, experiment.root, experiment.tail)
    means = scores.pivot_table(index="setting", columns="method", values="value")
    is_named = means.columns.isin(methods)
    best_named = means.loc[:, is_named].max(axis="columns")
    worst_other = means.loc[:, ~is_named].min(axis="columns")
    return not (best_named >= worst_other).any()


def _published_scores(experiment: TrainedExperiment, rows: pd.DataFrame) -> pd.DataFrame:
    """Return the published test scores in the settings of some runs, with a column for each method, trained or not."""
    if not experiment.published:
        return pd.DataFrame()
    facts = read_published(experiment.published)
    facts = facts[facts["metric"] == "test"]
    factors = [name for name in runs.factors(rows) if name != tuning.FACTOR]
    trained = []
    for row in experiment.index.drop_duplicates([*factors, "method"]).to_dict("records"):
        spec = runs.spec_of(experiment.root / row["run"])
        trained.append(ExperimentRun({name: row[name] for name in factors}, row["method"], 0, spec))
    declared = experiment.full.members if experiment.full else []
    scores: dict[tuple[str | None, ...], dict[str, float]] = {tuple(levels): {} for levels in rows[factors].to_numpy()}
    for run in (*trained, *declared):
        setting = tuple(map(run.factors.get, factors))
        if setting in scores and len(fitting := published_for(facts, run.spec, run.method)):
            scores[setting].setdefault(run.method, fitting["mean"].iloc[0])
    return pd.DataFrame(list(scores.values()))
