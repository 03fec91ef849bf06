"""Turn a ranking into advice: the recommended rule, its risk, and what to try next."""

import math
from collections.abc import Iterator
from pathlib import Path

import pandas as pd

from outagefl.analysis.measurements.score import ACCURACY
from outagefl.analysis.stats import outage_cost, ranking, seeds_needed
from outagefl.analysis.stats.advice import Recommendation, recommend, runs_without_updates
from outagefl.analysis.wording.outage_cost import describe_cost
from outagefl.analysis.wording.ranking import join_labels
from outagefl.data.input_summary import format_duration
from outagefl.data.trace import DAY
from outagefl.study.display import counted

# With these, `outagefl rank` has the benchmark's task.
BENCHMARK_FLAGS = "--dataset fashion_mnist --clients 100 --model mlp"
AMPLE_SEEDS = 10  # as in the benchmark; with fewer, ties may come from the seeds and not from the task
NOTABLE_LOST = 1  # % of the selected clients
NOTABLE_COST = 2  # points; outages that surely cost more than this get advice of their own


def read_advice(tables: Path, *, has_cost: bool) -> list[str]:
    """Return the advice for an experiment, from the folder of its tables.

    Args:
        tables: The folder with ``ranking.csv``.
        has_cost: Whether the experiment has the table ``outage_cost``. A file alone may be left from an earlier call.
    """
    costs = outage_cost.read_outage_cost(tables / "outage_cost.csv") if has_cost else None
    return advise(ranking.read_ranking(tables / "ranking.csv"), costs)


def describe_ties(tidy: pd.DataFrame) -> list[str]:
    """Return a warning for each setting in which half of the other rules, or more, cannot be told from the best."""
    settings = tidy[tidy["left_out"] == ""].groupby("setting", sort=False)
    warnings = []
    for name, rows in settings:
        best, others = rows.iloc[0], rows.iloc[1:]
        tied = others[others["tied"].astype(bool)]
        if tied.empty or 2 * len(tied) < len(others):
            continue
        which = f"{len(tied)} of the {len(others)} other rules are" if len(tied) > 1 else f"{join_labels(tied)} is"
        seeds = counted(str(int(best["n"])), "seeds")
        text = (
            f"This task does not separate the rules with {seeds}: {which} not significantly behind the best, "
            f"{best['label']}."
        )
        if best["n"] < AMPLE_SEEDS:
            text += f" Try --seeds {AMPLE_SEEDS} first."
        if best.get("dataset") == "digits":
            text += f" The digits are easy. To rank the rules on the benchmark's harder task, add {BENCHMARK_FLAGS}."
        warnings.append(f"{name}: {text}" if settings.ngroups > 1 else text)
    return warnings


def advise(tidy: pd.DataFrame, costs: pd.DataFrame | None = None) -> list[str]:
    """Return three paragraphs for each setting: the cost of outages if known, the recommendation, and the next steps.

    Args:
        tidy: The table ``ranking``.
        costs: The table ``outage_cost``.
    """
    settings = tidy[tidy["left_out"] == ""].groupby("setting", sort=False)
    lines = []
    for name, rows in settings:
        choice = recommend(rows)
        own_costs = None if costs is None else costs[costs["setting"] == name]
        paragraphs = [" ".join(_recommendation(choice, rows))]
        if own_costs is not None:
            method = choice.rule["method"] if choice.is_supported else None
            paragraphs.append(describe_cost(own_costs, method))
        if choice.rule.get("lost", 0) >= NOTABLE_LOST:
            paragraphs.append(
                f"A round had {choice.rule['updates']:.1f} updates on average. Of the selected clients, "
                f"{choice.rule['lost']:.0f} % were late or went offline."
            )
        if steps := list(_next_steps(choice, rows, own_costs)):
            paragraphs.append(" ".join(["What to try next:", *steps]))
        lines += [f"{name}: {text}" for text in paragraphs] if settings.ngroups > 1 else paragraphs
    return lines


def _recommendation(choice: Recommendation, rows: pd.DataFrame) -> Iterator[str]:
    rule, best, seeds = choice.rule, choice.best, int(choice.best["n"])
    score = ranking.score_of(rows)
    loss, leads = score.gain_amount(choice.loss, 1), f"has the {score.highest} mean {score.label}"
    reached = score.amount(rule["accuracy"], 1)
    if idle := runs_without_updates(rows):
        scores = "accuracies" if score == ACCURACY else "scores"
        yield (
            f"No recommendation: in {counted(str(idle), 'runs')} no update ever arrived, so the {scores} say little "
            "about the rules. Use more --clients or --rounds, a longer --deadline or a longer --interval."
        )
        return
    if not choice.is_supported:
        yield f"No recommendation: {counted(str(seeds), 'seeds')} are not enough to tell which rule to use."
        if not choice.is_best and ranking.is_informative(rule["low"], rule["high"], score):
            yield (
                f"{rule['label']} is the simplest rule that is not significantly behind {best['label']}, but its "
                f"interval allows a loss of {loss}."
            )
        else:
            yield f"{best['label']} {leads}, but the intervals are too wide to rely on that."
        return
    heading = (
        "Provisional recommendation" if (ranking.with_verdicts(rows)["tuning_flaw"] != "").any() else "Recommendation"
    )
    yield f"{heading}: use {rule['label']}" + (f", with {rule['tuned']}." if rule["tuned"] else ".")
    if rule.get("fixed"):
        yield f"Its other options are {rule['fixed']}."
    if rule["tuned"] and rule.get("training"):
        yield f"These values were tuned for {rule['training']}; tune them again for another task."
    if not choice.is_best and math.isnan(rule["low"]):
        yield (
            f"It is simpler than the best, {best['label']}, and trails it by {loss} with each of "
            f"the {seeds} seeds. Such ties give no interval, so other seeds may show a larger loss."
        )
    elif not choice.is_best:
        yield (
            f"It is the simplest rule that, with {seeds} seeds, is not significantly behind the best, {best['label']} "
            f"({reached} against {score.amount(best['accuracy'], 1)}). That does not prove them equal: the "
            f"interval allows a loss of up to {loss}."
        )
    elif rows["low"].isna().any():
        yield (
            f"It {leads}, {reached}. Its difference from "
            f"{join_labels(rows[rows['low'].isna()])} is the same for every seed, which gives no interval."
        )
    elif choice.loss > 0:
        yield (
            f"It {leads}, {reached}, and no simpler rule is tied with it. The "
            f"intervals allow another rule to be up to {loss} better."
        )
    else:
        yield f"It reaches {reached}, and no other rule is better within the intervals."


def _next_steps(choice: Recommendation, rows: pd.DataFrame, costs: pd.DataFrame | None) -> Iterator[str]:
    rule, best = choice.rule, choice.best
    score = ranking.score_of(rows)
    yield from _more_seeds(choice)
    if len(incomplete := ranking.incompletely_tuned(rows)):
        yield f"Tune {join_labels(incomplete)} with more trials or a wider search space (--changes)."
    if rule["rising"] or best["rising"]:
        whose = rule if rule["rising"] else best
        yield f"Train longer (--rounds), since the {score.label} of {whose['label']} is still {score.rising}."
    if rule.get("duration", DAY) < DAY:
        yield (
            f"The runs last {format_duration(rule['duration'])} of simulated time, so they miss the trace's daily "
            "cycle. Check the ranking with more --rounds, or space the rounds with --interval SECONDS."
        )
    notable = ranking.threshold(NOTABLE_COST, rows)
    if costs is not None and (costs.loc[costs["method"] == best["method"], "cost_low"] > notable).any():
        yield "No ranked rule makes up for the outages, so try to have more clients in a round (--clients)."
    if rule.get("dataset") == "digits":
        yield "These runs classify 8×8 digits, so confirm the choice on your task with --data and --model."


def _more_seeds(choice: Recommendation) -> Iterator[str]:
    """Say how many seeds would settle the comparison with the best, if the present spread and difference persist."""
    rule, seeds = choice.rule, int(choice.rule["n"])
    fewest = seeds_needed.fewest_seeds(choice.methods)
    if seeds < fewest:  # so few seeds do not estimate the spread either
        yield f"Run again with --seeds {fewest} or more; finished runs are reused."
    elif choice.is_best:
        if not choice.is_supported:
            yield f"Run again with --seeds {2 * seeds}, and only the leading rules (--methods)."
    elif math.isnan(rule["low"]):
        if not choice.is_supported:
            yield f"Run again with --seeds {2 * seeds}, since the difference is the same for every seed so far."
    elif choice.loss > (margin := rule.get("margin", 0)):
        deviation = (rule["high"] - rule["low"]) / 2 / seeds_needed.half_width(seeds, choice.methods)
        # The comparison is settled when the interval excludes either 0 or all losses above the margin.
        gap = max(-rule["difference"], margin + rule["difference"])
        pair = f"{rule['method']},{choice.best['method']}"
        needed = seeds_needed.seeds_for(gap / deviation, 2) if deviation > 0 else None
        if needed is None:
            yield f"To be safe, use {choice.best['label']}: no affordable number of seeds would rule out its lead."
        else:
            # The pair was picked from these seeds, so at least as many fresh ones must enter the comparison.
            how = f"compare the two alone: --methods {pair}" if choice.methods > 2 else "run again with"
            yield f"If a loss against {choice.best['label']} matters, {how} --seeds {max(needed, 2 * seeds)}."
