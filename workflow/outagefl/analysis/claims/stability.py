"""Compute how each headline effect depends on the length of training, from the curves of the existing runs.

No step size depends on a run's length, so the first part of a run equals a shorter run. Tuned hyperparameters keep the
values that were chosen for the full length. The result is descriptive and tests no hypothesis.
"""

from collections.abc import Iterator, Mapping
from pathlib import Path
from typing import Any

import pandas as pd

from outagefl.analysis.claims import collapse, evidence, selection, verdicts
from outagefl.analysis.claims.selection import TrainedExperiment
from outagefl.analysis.claims.stored import read_claims
from outagefl.analysis.claims.verdicts import ClaimResult
from outagefl.analysis.measurements.runs import curve, factors, read_table, with_diverged_last
from outagefl.analysis.stats.effects import ALPHA
from outagefl.simulation.scores import final
from outagefl.study.formats.claim import HEADLINE, Claim
from outagefl.study.styles import use_styles

PERCENTS = range(10, 101, 10)  # of a run's length
OF_CLAIM = ("study", "id", "headline", "unit", "scale", "protocol", "hyperparameters", "fidelity", "ran", "data", "n")
MEASURED = ("percent", "ours", "low", "high", "level", "comparison")
COLUMNS = [*OF_CLAIM, *MEASURED]


def by_length(
    evaluated: pd.DataFrame, claims: Mapping[str, Mapping[str, Any]], experiments: Mapping[str, TrainedExperiment]
) -> pd.DataFrame:
    """Compute the effect of each measured headline claim about a final value, at each length in ``PERCENTS``.

    If a claim has several comparisons, a row shows the one that is least favourable to it, with an interval that is
    Bonferroni-corrected for their number.

    Args:
        evaluated: The table of results from ``verdicts.to_table``.
        claims: Maps a study to its claims by id.
        experiments: Maps "study/experiment" to its runs.
    """
    rows = []
    for result in verdicts.from_table(_measured_headlines(evaluated)):
        claim = Claim(**claims[result.study][result.id])
        if claim.measure["kind"] != "final":
            continue
        experiment = experiments[f"{result.study}/{claim.experiment}"]
        facts = {key: getattr(result, key) for key in OF_CLAIM}
        with use_styles(experiment.styles):
            claim = collapse.as_judged(claim, result)
            runs = _runs_of(claim, result, experiment)
            rows += [facts | effect for effect in _effects_by_length(claim, experiment, runs)]
    return pd.DataFrame(rows, columns=COLUMNS)


def read_stability(folder: Path) -> pd.DataFrame:
    """Read ``stability.csv`` from the folder of a scale's results.

    Earlier releases did not write that file. For their results, the effects at full length are taken from
    ``claims.csv``.
    """
    if (folder / "stability.csv").is_file():
        table = read_table(folder / "stability.csv", "a table of effects by length", COLUMNS, texts=verdicts.TEXTS)
    else:
        table = _measured_headlines(read_claims(folder / "claims.csv")).assign(percent=100)[COLUMNS]
    texts = ["protocol", "hyperparameters", "fidelity", "ran", "data", "comparison"]
    return table.assign(**{name: table[name].astype("string").fillna("") for name in texts})


def _measured_headlines(evaluated: pd.DataFrame) -> pd.DataFrame:
    return evaluated[(evaluated["family"] == HEADLINE) & (evaluated["n"] > 0)]


def _runs_of(claim: Claim, result: ClaimResult, experiment: TrainedExperiment) -> pd.DataFrame:
    """Return the runs of the interim analysis at which a claim stopped."""
    of_protocol = dict(selection.by_protocol(claim, experiment))[result.protocol]
    of_tuning = dict(selection.by_tuning(of_protocol))[result.hyperparameters]
    runs, _ = selection.find_runs(claim, of_tuning)
    seeds = sorted(set(runs["seed"]))[: int(result.n)]
    return runs[runs["seed"].isin(seeds)]


def _effects_by_length(claim: Claim, experiment: TrainedExperiment, runs: pd.DataFrame) -> Iterator[dict[str, Any]]:
    """Yield the claim's effect at each length, skipping lengths at which some run has no new evaluation."""
    claim = experiment.with_margin(claim)
    frames = [curve(experiment.root / run, claim.measure["metric"]) for run in runs["run"]]
    curves = [(frame["round"].to_numpy(), frame["value"].to_numpy()) for frame in frames]
    previous_counts = [0] * len(curves)
    for percent in PERCENTS:
        counts = [int((100 * rounds <= percent * rounds.max()).sum()) for rounds, _ in curves]
        if any(now == then for now, then in zip(counts, previous_counts, strict=True)):
            continue
        previous_counts = counts
        scores = [
            final(rounds[:count], values[:count], experiment.tail)
            for (rounds, values), count in zip(curves, counts, strict=True)
        ]
        if percent == 100 and selection.measures_score(claim.measure):
            scores = with_diverged_last(scores, runs, experiment.root)
        scored = runs[[*factors(runs), "method", "seed"]].assign(value=scores)
        compared = evidence.comparisons(claim, evidence.contrasts(claim, scored, experiment.sign(claim)))
        shown = evidence.assess_evidence(claim, compared, experiment.margin).extreme
        low, high = shown.interval(1 - ALPHA / len(compared))
        yield {
            "percent": percent,
            "ours": evidence.in_unit(claim, shown.value),
            "low": evidence.in_unit(claim, low),
            "high": evidence.in_unit(claim, high),
            "level": 1 - ALPHA,
            "comparison": shown.name if len(compared) > 1 else "",
        }
