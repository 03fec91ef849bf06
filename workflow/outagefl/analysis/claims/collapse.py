"""Judge a claim without a baseline whose training collapses, instead of withholding the verdict.

Nobody names the baseline: its runs and the published values decide. ``docs/explanation/verdicts.md`` has the rule.
"""

from collections.abc import Sequence
from dataclasses import replace

import pandas as pd

from outagefl.analysis.claims import selection
from outagefl.analysis.claims.calibration import Comparison
from outagefl.analysis.claims.selection import Experiment
from outagefl.analysis.claims.verdicts import ClaimResult
from outagefl.analysis.measurements import runs
from outagefl.analysis.measurements.published import published_for, read_published
from outagefl.study import tuning
from outagefl.study.display import label
from outagefl.study.expand import ExperimentRun
from outagefl.study.formats.claim import Claim

COLLAPSED = 0.5  # the share of its published score below which a baseline has collapsed


def has_collapsed(comparisons: Sequence[Comparison]) -> bool:
    """Return whether a method has published test scores, and stays below ``COLLAPSED`` of each of them.

    Such a share has a meaning only for a score in % of which more is better.
    """
    finals = [each for each in comparisons if each.metric == "test"]
    return bool(finals) and all(
        each.score.is_percent and each.score.higher_is_better and each.ours < COLLAPSED * each.published
        for each in finals
    )


def without_collapsed(
    claim: Claim, result: ClaimResult, experiment: Experiment, index: pd.DataFrame, of_study: Sequence[Comparison]
) -> tuple[Claim, ClaimResult]:
    """Restate a claim without its collapsed baselines, and name them in its result. Both stay if that is not allowed.

    Args:
        claim: The claim.
        result: Its result so far.
        experiment: The experiment that tests it.
        index: That experiment's runs under one protocol and one level of tuning.
        of_study: The comparisons of all experiments of the study.
    """
    listed = experiment.calibration.baselines
    baselines = [name for name in claim.methods if (name in listed if listed else name not in claim.subjects)]
    finals = {name: [each for each in of_study if (each.method, each.metric) == (name, "test")] for name in baselines}
    collapsed = [name for name in baselines if has_collapsed(finals[name])]
    rest = claim.without(collapsed)
    if not collapsed or 2 * len(collapsed) >= len(baselines) or set(collapsed) & set(rest.methods):
        return claim, result
    compared, missing = selection.select_runs(rest, index)
    if missing or not _rank_last(collapsed, claim, experiment, index):
        return claim, result
    rows = selection.with_all_factors(compared, experiment, result.protocol, result.hyperparameters)
    published = _published_scores(experiment, rows).reindex(columns=baselines)
    notes = []
    for name in collapsed:
        note = f"left out because it collapses: {finals[name][0].describe()}"
        own = published.dropna(subset=[name])
        if len(own):
            others = own.drop(columns=collapsed)
            if not (others.rsub(own[name], axis="index").mean() <= experiment.margin).any():
                note = f"{label(name)} collapses, but the paper has no other baseline as strong in these settings"
                return claim, replace(result, note="; ".join(filter(None, [note, result.note])))
            note += (
                f"; in the settings that were run, the paper gives it {experiment.score.amount(own[name].mean(), 1)} "
                f"on average, and ranks it above the other baselines in "
                f"{(own[name] > others.max(axis='columns')).sum()} of {len(own)}"
            )
        notes.append(note)
    left_out = ", ".join(map(label, collapsed))
    return rest, replace(result, left_out=left_out, note="; ".join(filter(None, [*notes, result.note])))


def as_judged(claim: Claim, result: ClaimResult) -> Claim:
    """Return a claim without the baselines that its result has left out. The study's styles must be in use."""
    return claim.without([name for name in claim.methods if f", {label(name)}, " in f", {result.left_out}, "])


def remedy(claim: Claim, experiment: Experiment) -> str:
    """Return the end of a note on missing methods, if the study has an experiment that shows their collapse."""
    absent = set(claim.methods) - set(experiment.index["method"])
    if absent and (full := experiment.full):
        for name, each in full.settings["experiments"].items():
            if claim.experiment in each.get("shows_collapse_in", ()) and absent <= set(each["methods"]):
                return f", and can be left out only if the experiment {full.study}/{name} shows that it collapses"
    return ""


def _rank_last(methods: Sequence[str], claim: Claim, experiment: Experiment, index: pd.DataFrame) -> bool:
    """Return whether these methods are behind all others of a claim, wherever the experiment has trained them."""
    rows = index[index["method"].isin(claim.methods)]
    scores = runs.scores(rows, experiment.root, experiment.tail)
    means = scores.pivot_table(index="setting", columns="method", values="value")
    is_named = means.columns.isin(methods)
    return not (means.loc[:, is_named].max(axis="columns") >= means.loc[:, ~is_named].min(axis="columns")).any()


def _published_scores(experiment: Experiment, rows: pd.DataFrame) -> pd.DataFrame:
    """Return the published test scores in the settings of some runs, with a column for each method, trained or not."""
    if not experiment.published:
        return pd.DataFrame()
    facts = read_published(experiment.published)
    facts = facts[facts["metric"] == "test"]
    factors = [name for name in runs.factors(rows) if name != tuning.FACTOR]
    trained = [
        ExperimentRun(
            {name: row[name] for name in factors},
            row["method"],
            0,
            runs.read_record(experiment.root / row["run"], "spec"),
        )
        for row in experiment.index.drop_duplicates([*factors, "method"]).to_dict("records")
    ]
    scores: dict[tuple[str | None, ...], dict[str, float]] = {tuple(levels): {} for levels in rows[factors].to_numpy()}
    for run in (*trained, *(experiment.full.members if experiment.full else ())):
        setting = tuple(map(run.factors.get, factors))
        if setting in scores and len(fitting := published_for(facts, run.spec, run.method)):
            scores[setting].setdefault(run.method, fitting["mean"].iloc[0])
    return pd.DataFrame(list(scores.values()))
