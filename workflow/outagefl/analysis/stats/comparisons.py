"""Compare every method of an experiment with each baseline, in each setting and pooled over all settings.

The ``decision`` of the tests is not yet a verdict on the methods: ``judge`` also asks how they were tuned.
"""

import math
from collections.abc import Sequence
from dataclasses import replace

import numpy as np
import pandas as pd

from outagefl.analysis.measurements.score import ACCURACY, Score
from outagefl.analysis.stats import effects
from outagefl.study import tuning

ALL = "all settings"
BETTER = "better"
WORSE = "worse"
EQUIVALENT = "equivalent"
UNRESOLVED = "unresolved"
SIGNIFICANT = (BETTER, WORSE)  # the results of ``decide`` that report a significant difference
TESTS = ["p_t", "p_wilcoxon", "p_sign", "p_equivalence"]
COMPARED = ["n", "wins", "losses", "difference", "low", "high", "effect", *TESTS]  # what ``compare`` returns
IN_UNIT = ("mean", "mean_low", "mean_high", "difference", "low", "high", "sd")  # the columns in the unit of the score


def comparisons(scores: pd.DataFrame, baselines: Sequence[str], margin: float, score: Score = ACCURACY) -> pd.DataFrame:
    """Compare every method with each baseline.

    The Holm correction is applied per family of tests. For each baseline, one family holds all other methods in all
    single settings, and another holds all other methods pooled over the settings. Baselines do not share families,
    because beating each baseline is a separate question.

    Args:
        scores: The result of ``runs.scores``.
        baselines: The names of the methods to compare with.
        margin: The equivalence margin, that is the largest difference that counts as none, in the scores' unit.
        score: What the scores are. A positive difference means that the method is better than the baseline.

    Returns:
        For each baseline, one row per setting and method, followed by one pooled row per method if there are several
            settings. The columns are baseline, setting, method, the mean score with its 95 % t interval over seeds
            (mean, mean_low, mean_high), the results of ``compare`` (missing for the baseline itself), each p-value
            after the Holm correction (``…_holm``), the decision, the standard deviation of the score over seeds (sd),
            and ``Score.columns``.

    Raises:
        DataError: If a run has no partner with the same seed and setting.
    """
    # The tests take values that differ by less than 1e-9 for tied, so they get values as large as percentages.
    size, score = score.size, replace(score, shift=0)
    scores, margin = scores.assign(value=scores["value"] / size), margin / size
    families = []
    for baseline in baselines:
        pairs = effects.pair(scores, baseline, score)
        families.append(_family(baseline, scores, pairs, margin, score))
        for name, settings in pools(scores).items():
            pooled_scores = scores[scores["setting"].isin(settings)].assign(setting=name)
            pooled_pairs = pairs[pairs["setting"].isin(settings)].assign(setting=name)
            families.append(_family(baseline, pooled_scores, pooled_pairs, margin, score))
    table = pd.concat(families, ignore_index=True)
    return table.assign(**{column: table[column] * size for column in IN_UNIT}, **score.columns)


def pools(scores: pd.DataFrame) -> dict[str, set[str]]:
    """Return the groups of settings that are also compared as a whole. Tuned and untuned runs are pooled apart."""
    groups = {ALL: set(scores["setting"])}
    if tuning.FACTOR in scores:
        levels = scores.groupby(tuning.FACTOR, sort=False)
        groups = {f"{ALL}, {level!s}": set(rows["setting"]) for level, rows in levels}
    return {name: settings for name, settings in groups.items() if len(settings) > 1}


def _family(baseline: str, scores: pd.DataFrame, pairs: pd.DataFrame, margin: float, score: Score) -> pd.DataFrame:
    """Compute the rows of one family of tests, which are Holm-corrected together."""
    by_seed = scores.groupby(["setting", "method", "seed"], sort=False)["value"].mean().reset_index()
    means = effects.over_seeds(by_seed, possible=score.possible).drop(columns="n")
    means = means.rename(columns={"low": "mean_low", "high": "mean_high"})
    means.insert(0, "baseline", baseline)
    rows = [
        {"setting": setting, "method": method, **compare(gains, margin, score)}
        for (setting, method), gains in pairs.groupby(["setting", "method"], sort=False)
    ]
    compared = pd.DataFrame(rows, columns=["setting", "method", *COMPARED])
    table = means.merge(compared, how="left", on=["setting", "method"])
    table = table.astype(dict.fromkeys(("n", "wins", "losses"), "Int64"))
    table = table.assign(**{f"{test}_holm": effects.holm(table[test]) for test in TESTS})
    tests = zip(table["difference"], table["p_t_holm"], table["p_equivalence_holm"], strict=True)
    deviations = by_seed.groupby(["setting", "method"])["value"].std().rename("sd")
    return table.assign(decision=[decide(*test) for test in tests]).join(deviations, on=["setting", "method"])


def compare(pairs: pd.DataFrame, margin: float, score: Score = ACCURACY) -> dict[str, float]:
    """Compare one method with the baseline, over the pairs of one or several settings.

    The settings of one seed are not independent, so everything except the counts of pairs is computed over seeds.

    Args:
        pairs: The paired differences, with the columns seed and value.
        margin: The equivalence margin.
        score: The score, to whose range the interval is clipped.

    Returns:
        n, wins, losses: The numbers of pairs. A tie is neither a win nor a loss.
        difference, low, high: The mean difference and its 95 % t interval.
        p_t, p_sign: The p-values of the paired t-test and of the exact sign test.
        p_equivalence: The p-value of the equivalence test (TOST) for a difference within ± ``margin``.
        effect, p_wilcoxon: Cohen's d_z and the p-value of Wilcoxon's signed-rank test. Both assume independent pairs,
            so they are NaN if a seed has several.
    """
    gains, means = pairs["value"], effects.seed_means(pairs["value"], pairs["seed"])
    low, high = np.clip(effects.t_interval(means), *score.possible_gain)
    independent = len(means) == len(gains)
    return {
        "n": len(gains),
        "wins": (gains > 0).sum(),
        "losses": (gains < 0).sum(),
        "difference": means.mean(),
        "low": low,
        "high": high,
        "effect": effects.effect_size(means) if independent else np.nan,
        "p_t": effects.p_nonzero(means),
        "p_wilcoxon": effects.signed_rank_test(means) if independent else np.nan,
        "p_sign": effects.sign_test(*effects.count_wins_and_losses(gains, pairs["seed"])),
        "p_equivalence": effects.p_between(means, -margin, margin),
    }


def decide(difference: float, p: float, p_equivalence: float) -> str:
    """Classify a difference as better, worse, equivalent or unresolved. Significance takes precedence.

    Args:
        difference: The mean difference from the baseline. It is NaN for the baseline itself, whose decision is empty.
        p: The corrected p-value for a nonzero difference.
        p_equivalence: The corrected p-value of the equivalence test.
    """
    if math.isnan(difference):
        return ""
    if p < effects.ALPHA:
        return BETTER if difference > 0 else WORSE
    return EQUIVALENT if p_equivalence < effects.ALPHA else UNRESOLVED


def decision_label(decision: str) -> str:
    """Return a result of ``decide`` in the word that readers know from the outcomes of claims."""
    return "undecided" if decision == UNRESOLVED else decision
