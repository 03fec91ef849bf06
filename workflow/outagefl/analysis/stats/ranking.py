"""Rank the methods of one setting by final score, and find those that are not significantly behind the best."""

import math
from collections.abc import Iterator, Mapping, Sequence
from pathlib import Path
from typing import Any

import numpy as np
import pandas as pd

from outagefl import components
from outagefl.analysis.measurements import runs
from outagefl.analysis.measurements.score import ACCURACY, Score
from outagefl.analysis.measurements.searches import key_name, searches, value_name
from outagefl.analysis.measurements.spending import spending_by_method
from outagefl.analysis.stats import judge
from outagefl.analysis.stats.comparisons import EQUIVALENT, UNRESOLVED, WORSE, decide, decision_label
from outagefl.analysis.stats.effects import ALPHA, p_above, p_between, p_nonzero, t_interval
from outagefl.analysis.stats.seeds_needed import fewest_seeds, simultaneous_level
from outagefl.analysis.wording.scores import unequal_conditions
from outagefl.simulation.metric_info import SCORE
from outagefl.simulation.scores import merit
from outagefl.study import tuning
from outagefl.study.always_online import ALWAYS_ONLINE
from outagefl.study.display import counted, label
from outagefl.study.margins import DEFAULT_MARGIN

TARGET = 0.9  # the default target, as a share of the best final accuracy
BYTES = 4  # per model parameter
TEXTS = ("setting", "method", "label", "tuned", "edge", "left_out")  # the columns that hold no numbers
LATER_TEXTS = ("untuned", "dataset", "training", "decision", "verdict", "reason", "tuning_flaw")  # not in all releases
CONDITIONS = "conditions"  # the column that says what only some engines of a ranking are subject to

STEEP = 2.0  # a late gain above this many points is mentioned even if it is not significant
WIDEST = 100  # points; a wider interval covers more than the range of accuracies, and is not shown
NOT_INFORMATIVE = "not informative"


def threshold(points: float, rows: pd.DataFrame) -> float:
    """Convert a threshold in points to the unit of a ranking's score, by its ratio to the default margin."""
    return points if score_of(rows).is_percent else points * float(rows["margin"].iloc[0]) / DEFAULT_MARGIN


def score_of(rows: pd.DataFrame) -> Score:
    """Return the score of a ranking or of the cost of outages. Its values are in the column ``accuracy``."""
    return Score.of_table(rows, "accuracy")


def against_best(scores: pd.DataFrame, margin: float = 0.0, score: Score = ACCURACY) -> pd.DataFrame:
    """Compare every method with the one that has the best mean score.

    The best method is picked from the same data, so the t intervals and the tests are Bonferroni-corrected for all
    pairs of methods. They then hold simultaneously at 95 %, whichever method comes first.

    Args:
        scores: One row per seed and one column per method.
        margin: The largest difference that counts as none.
        score: What the scores are.

    Returns:
        One row per method, the best first. The columns are the paired gain over the best, its interval (low,
            high), tied (whether the method is not significantly behind), the decision of the tests, the mean score
            (accuracy), n and ``Score.columns``.
    """
    means = best_first(scores.mean(), score)
    margin /= score.size  # the tests take values that differ by less than 1e-9 for tied
    pairs = math.comb(len(means), 2)
    rows = {}
    for method in means.index:
        differences = (score.sign * scores[method] - score.sign * scores[means.index[0]]).to_numpy() / score.size
        is_best = method == means.index[0]
        low, high = (0.0, 0.0) if is_best else t_interval(differences, simultaneous_level(len(means)))
        p, p_equivalence = p_nonzero(differences), p_between(differences, -margin, margin)
        decision = "" if is_best else decide(differences.mean(), pairs * p, pairs * p_equivalence)
        rows[method] = {
            "difference": differences.mean() * score.size,
            "low": low * score.size,
            "high": high * score.size,
        }
        rows[method] |= {"tied": decision != WORSE, "decision": decision}
    return pd.DataFrame.from_dict(rows, orient="index").assign(accuracy=means, n=len(scores), **score.columns)


def best_first(means: pd.Series, score: Score) -> pd.Series:
    """Sort mean scores from best to worst. Tied ones keep their order."""
    return means.sort_values(
        ascending=False, kind="stable", key=lambda values: values.map(lambda each: merit(each, score))
    )


def is_informative(low: Any, high: Any, score: Score = ACCURACY) -> Any:
    """Return whether the interval of a gain is narrow enough to be shown. The ends are numbers or columns."""
    return high - low <= (WIDEST if score.is_share else math.inf)


def format_interval(low: float, high: float, score: Score = ACCURACY) -> str:
    """Format the interval of a gain, within the possible range, or say that it is not informative."""
    if not is_informative(low, high, score):
        return NOT_INFORMATIVE
    low, high = np.clip([low, high], *score.possible_gain)
    return f"[{score.signed(low)}, {score.signed(high)}]"


def default_target(best_accuracy: float, score: Score = ACCURACY) -> float:
    """Return the score whose first round is reported if the user names none: a tenth worse than the best final one."""
    if not score.is_share:
        return float(f"{best_accuracy - score.sign * (1 - TARGET) * abs(best_accuracy):.3g}")
    if score.higher_is_better:
        return math.floor(TARGET * best_accuracy)
    return 100 - math.floor(TARGET * (100 - best_accuracy))


def late_gain(curve: pd.DataFrame, tail: float, score: Score = ACCURACY) -> float:
    """Measure how much a run still improves: the gain of its final score over that in the preceding window of rounds.

    Args:
        curve: The run's score, from ``runs.curve``.
        tail: The length of both windows, as a share of all rounds or, above 1, as a number of rounds.
        score: What the curve shows.

    Returns:
        The gain, or NaN if no round before the last window was evaluated.
    """
    last = curve["round"].max()
    length = tail if tail > 1 else max(1, tail * last)
    before = curve[curve["round"] <= last - length]
    if before.empty:
        return math.nan
    window = before[before["round"] > before["round"].max() - length]
    return score.sign * runs.last_value(curve, tail) - score.sign * float(window["value"].mean())


def rank(index: pd.DataFrame, root: Path, tail: float, margin: float, target: float | None) -> pd.DataFrame:
    """Rank the methods of one setting. The reference method that is always online does not compete.

    Args:
        index: The runs of the setting.
        root: The folder that the runs' paths are relative to.
        tail: The share of last rounds over which a score is averaged or, above 1, their number.
        margin: The largest difference that counts as none, between methods and as a late gain.
        target: The score whose first round is reported. None means ``default_target``.

    Returns:
        One row per method, with the columns that ``docs/how_to/rank.md`` lists.
    """
    index = index[index["method"] != ALWAYS_ONLINE]
    scores = runs.scores(index, root, tail).pivot_table("value", "seed", "method", sort=False)
    score = runs.score_of(index, root)
    diverged = index["run"].map(lambda run: runs.diverged(Path(root) / run)).groupby(index["method"]).sum()
    if not score.counts_hits:  # a diverged method may tie with the worst other one, and must then follow it
        scores = scores[diverged[scores.columns].sort_values(kind="stable").index]
    table = against_best(scores, margin, score)
    tunings = judge.tuning_by_method(index, root)
    if target is None:
        target = default_target(table["accuracy"].iloc[0], score)
    curves = runs.mean_accuracy(index, root)
    is_tuned = tuning.FACTOR in index and (index[tuning.FACTOR] == tuning.TUNED).all()
    search_of = {search.method: search for search in searches(index, root)} if is_tuned else {}
    spent = spending_by_method(index, root)
    conditions = unequal_conditions(runs.cell_specs(index, root))
    rows = []
    for method in table.index:
        folders = [Path(root) / run for run in index["run"][index["method"] == method]]
        gains = np.array([late_gain(runs.curve(folder, SCORE), tail, score) for folder in folders])
        chosen = search_of[method].chosen if search_of else {}
        spec = runs.read_record(folders[0], "spec")
        options = _options(spec)
        additions = components.common_settings(f"{spec['engine']} rule", spec["rule"])
        untuned = [key for key in options if key not in additions and f"rule.{key}" not in chosen] if search_of else []
        rows.append(
            {
                "label": label(method),
                "target": target,
                "rounds": runs.first_round(curves[curves["method"] == method], target, score),
                "server_bytes": _peak_bytes(folders[0], "server_memory"),
                "client_bytes": _peak_bytes(folders[0], "client_memory"),
                "late_gain": gains.mean(),
                "rising": bool(gains.mean() > margin and p_above(gains / score.size, 0) < ALPHA),
                "diverged": diverged[method],
                "tuned": ", ".join(f"{key_name(key)} {value_name(value)}" for key, value in chosen.items()),
                "edge": search_of[method].edges if search_of else "",
                "enclosed": not search_of[method].edges if search_of else None,
                "trials": search_of[method].spent if search_of else math.nan,
                "budget": (search_of[method].budget or len(search_of[method].trials)) if search_of else math.nan,
                "untuned": ", ".join(map(key_name, untuned)),
                "options": len(options),
                "changes_training": _changes_training(spec),
                "duration": _duration(folders) if spec.get("devices") else math.nan,
                **(_participation(folders) if runs.has_metric(folders[0], "updates") else {}),
                "training": _describe_training(spec["training"]) if "training" in spec else "",
                "dataset": spec["dataset"]["kind"],
                "margin": margin,
                **spent[method],
                **({CONDITIONS: conditions} if conditions else {}),
            }
        )
    ranked = table.join(pd.DataFrame(rows, index=table.index)).reset_index(names="method")
    return _judged(ranked, [tunings[method] for method in table.index], margin)


def _judged(rows: pd.DataFrame, tunings: Sequence[judge.Tuning], margin: float) -> pd.DataFrame:
    """Add the verdict on each method of one setting against the first, and the flaw of its tuning."""
    score = score_of(rows)
    verdicts = [
        judge.judge(row, own, tunings[0], margin, score)
        for row, own in zip(rows.to_dict("records"), tunings, strict=True)
    ]
    return rows.join(pd.DataFrame(verdicts, rows.index)).assign(tuning_flaw=[own.flaw for own in tunings])


def with_verdicts(rows: pd.DataFrame) -> pd.DataFrame:
    """Return the rows of one setting with verdicts. Earlier releases stored only ties and edges to judge by."""
    if "verdict" in rows:
        return rows
    decisions = ["", *(UNRESOLVED if is_tied else WORSE for is_tied in rows["tied"].iloc[1:])]
    flaws = rows["edge"].map(judge.not_enclosed).where(rows["tuned"] != "", judge.NOT_TUNED)
    return _judged(rows.assign(decision=decisions), list(map(judge.Tuning, flaws)), 0.0)


def incompletely_tuned(rows: pd.DataFrame) -> pd.DataFrame:
    """Return those rows of one setting whose methods were tuned, but not well enough for a verdict."""
    judged = with_verdicts(rows)
    return judged[~judged["tuning_flaw"].isin(["", judge.NOT_TUNED])]


def _options(spec: Mapping[str, Any]) -> list[str]:
    """Return the options of a run's rule, including those left at their defaults, but not those that null disables."""
    rule = spec["rule"]
    declared = components.signatures(f"{spec['engine']} rule").get(rule["kind"], {})
    if spec["engine"] == "gossip" and components.is_packaged("gossip rule", rule["kind"]):
        # Their optional arguments and ``staleness`` select another rule of the paper, and are no hyperparameters.
        return [key for key in rule if key not in ("kind", "staleness")]
    return [key for key in {**declared, **rule} if key != "kind" and rule.get(key, "default") is not None]


def _changes_training(spec: Mapping[str, Any]) -> bool:
    """Return whether a run's rule or backbone changes how clients train. False if its plug-in is no longer there."""
    family, kind = f"{spec['engine']} rule", spec["rule"]["kind"]
    if spec.get("backbone") or components.common_settings(family, spec["rule"]).get("catch_up"):
        return True
    return any(components.defines(family, kind, name) for name in ("gradient_term", components.LOCAL_TRAINING))


def _participation(folders: list[Path]) -> dict[str, float]:
    """Return the updates in a round, the % of selected clients that were lost, and the runs without any update."""
    updates, selected = (
        float(np.mean([runs.curve(folder, metric)["value"].mean() for folder in folders]))
        for metric in ("updates", "selected")
    )
    lost = 100 * (1 - updates / selected) if selected else math.nan
    return {"updates": updates, "lost": lost, "without_updates": sum(map(runs.has_no_update, folders))}


def _describe_training(training: Mapping[str, Any]) -> str:
    """Describe the local training that a tuned learning rate belongs to."""
    unit = "epochs" if training.get("unit") == "epochs" else "steps"
    decay = (
        ", and a rate that is divided by √(t/10 + 1) in round t" if training.get("schedule") == "inverse_sqrt" else ""
    )
    return f"{training['steps']} local {unit} with batches of {training['batch_size']}{decay}"


def _duration(folders: list[Path]) -> float:
    return float(np.mean([runs.curve(folder, SCORE)["time"].max() for folder in folders]))


def _peak_bytes(folder: Path, metric: str) -> float:
    return BYTES * float(runs.curve(folder, metric)["value"].max()) if runs.has_metric(folder, metric) else math.nan


def read_ranking(file: Path) -> pd.DataFrame:
    """Read the CSV file of the table ``ranking``."""
    texts = (*TEXTS, *LATER_TEXTS)
    return runs.read_table(file, "a ranking", TEXTS, texts=texts).fillna(dict.fromkeys(texts, ""))


def describe_ranking(tidy: pd.DataFrame) -> list[str]:
    """Summarise a ranking for readers, with one short paragraph per finding.

    Args:
        tidy: The table ``ranking``, as ``read_ranking`` returns it.
    """
    is_ranked = tidy["left_out"] == ""
    settings = tidy[is_ranked].groupby("setting", sort=False)
    lines = []
    for name, rows in settings:
        findings = [_describe_leader(with_verdicts(rows)), *_warnings(rows)]
        lines += [f"{name}: {' '.join(findings)}"] if settings.ngroups > 1 else findings
    lines += conditions_of(tidy)
    return lines + [f"Left out: {row['label']} {row['left_out']}." for _, row in tidy[~is_ranked].iterrows()]


def conditions_of(tidy: pd.DataFrame) -> list[str]:
    """Return the distinct notes on what only some engines of a ranking are subject to."""
    return list(tidy[CONDITIONS].dropna().unique()) if CONDITIONS in tidy else []


def _describe_leader(rows: pd.DataFrame) -> str:
    best = rows.iloc[0]
    others = rows.iloc[1:]
    tuned = " after equal tuning" if best["tuned"] else ""
    score = score_of(rows)
    text = f"{best['label']} has the {score.highest} mean {score.label}{tuned}, {score.amount(best['accuracy'], 1)}."
    if best["tuning_flaw"] == judge.NOT_TUNED:
        return f"No winner is declared, because {judge.NOT_TUNED}. {text}"
    if len(incomplete := incompletely_tuned(rows)):
        whose = join_labels(incomplete)
        text = f"No winner is declared, because tuning may not have found the best values for {whose}. {text}"
    if len(tied := others[others["verdict"] == decision_label(UNRESOLVED)]):
        text += f" With {counted(str(int(best['n'])), 'seeds')}, it is not significantly ahead of {join_labels(tied)}."
    if len(equivalent := others[others["verdict"] == EQUIVALENT]):
        text += f" It is equivalent to {join_labels(equivalent)}."
    if len(alike := others[others["reason"].str.startswith(judge.TOO_COARSE)]):
        text += f" It scores like {join_labels(alike)}, but the tuning is too coarse to call them equivalent."
    if len(close := others[others["reason"].str.startswith(judge.TUNING_ERROR)]):
        text += f" Its lead over {join_labels(close)} is significant, but within the tuning error."
    if len(behind := others[others["verdict"] == WORSE]):
        whom = "every other rule" if len(behind) == len(others) else join_labels(behind)
        text += f" It is significantly ahead of {whom}."
    return text


def _warnings(rows: pd.DataFrame) -> Iterator[str]:
    score = score_of(rows)
    if score.is_share and "low" in rows and len(vague := rows[rows["high"] - rows["low"] > WIDEST]):
        whose = "any rule" if len(vague) == len(rows) - 1 else join_labels(vague)
        seeds = int(rows["n"].iloc[0])
        enough = fewest_seeds(len(rows)) if seeds < fewest_seeds(len(rows)) else 2 * seeds
        yield (
            f"No interval is shown for {whose}: an interval more than {WIDEST} points wide is {NOT_INFORMATIVE}. Use "
            f"{enough} seeds or more."
        )
    rising = rows[rows["rising"].astype(bool)]
    if len(rising):
        whose = "every rule" if len(rising) == len(rows) else join_labels(rising)
        yield f"{score.title} is still {score.rising} for {whose}, so more rounds may change the order."
    if len(doubtful := rows[(rows["late_gain"] > threshold(STEEP, rows)) & ~rows["rising"].astype(bool)]):
        yield f"{score.title} may still be {score.rising} for {join_labels(doubtful)}; the seeds are too few to tell."
    for edge, at_edge in rows[rows["edge"] != ""].groupby("edge", sort=False):
        advice = "more trials or a wider search may do better"
        yield f"The best trial of {join_labels(at_edge)} lies at the edge of the search ({edge}), so {advice}."
    incomplete = incompletely_tuned(rows)
    for flaw, fixed in incomplete[incomplete["edge"] == ""].groupby("tuning_flaw", sort=False):
        yield f"Tuning is incomplete for {join_labels(fixed)} ({flaw}), so {judge.COMPLETE_SPACE}."
    if "untuned" in rows and len(partly_tuned := rows[rows["untuned"] != ""]):
        named = partly_tuned.assign(label=partly_tuned["label"] + " [" + partly_tuned["untuned"] + "]")
        yield f"Options were left untuned in {join_labels(named)}, so a low rank does not show that the rule is worse."
    if len(diverged := rows[rows["diverged"] > 0]):
        yield f"Some runs of {join_labels(diverged)} diverged and are scored at {score.diverged_level}."


def join_labels(rows: pd.DataFrame) -> str:
    """List the labels of some rows of a ranking, as in ``A, B and C``."""
    *others, last = rows["label"]
    return f"{', '.join(others)} and {last}" if others else str(last)
