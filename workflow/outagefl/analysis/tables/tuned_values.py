"""Table: the values that tuning chose for each method, and how much the choice matters."""

import math
from collections.abc import Iterator
from pathlib import Path
from statistics import median

import pandas as pd

from outagefl.analysis.measurements.numbers import DASH
from outagefl.analysis.measurements.searches import Search, key_name, searches, value_name
from outagefl.analysis.tables.engine.layout import wide
from outagefl.analysis.tables.engine.writers import Table
from outagefl.study.display import counted, label


def tabulate(index: pd.DataFrame, root: Path) -> Table:
    """Chosen values, and the validation score of the best, median and worst trial, by setting and method.

    Tidy, a row for each key of each trial: setting, method, trial, key, value, mean, n (seeds), chosen, edge
    (why the chosen value is not enclosed), and of the whole search trials, budget and enclosed.
    """
    found = searches(index, root)
    tidy = pd.DataFrame(row for search in found for row in _tidy_rows(search))
    keys = list(tidy["key"].unique())
    cells = pd.DataFrame(
        {"setting": search.setting, "method": search.method, "column": column, "text": text}
        for search in found
        for column, text in _cells(search, keys).items()
    )
    return Table(
        tidy, wide(cells, ["setting", "method"], ["column"], "text"), _caption(found), notes=list(_notes(found))
    )


def _cells(search: Search, keys: list[str]) -> dict[str, str]:
    means = [trial["mean"] for trial in search.ranked()]
    return {
        **{key_name(key): value_name(search.chosen[key]) if key in search.chosen else DASH for key in keys},
        "best trial": search.score.number(means[0], 2),
        "median trial": search.score.number(median(means), 2),
        "worst trial": search.score.number(means[-1], 2),
        "trials": search.used,
        "at the edge": search.edges or "no",
    }


def _tidy_rows(search: Search) -> Iterator[dict[str, object]]:
    """Yield a row for each key of each trial."""
    for number, trial in enumerate(search.trials, 1):
        is_chosen = trial["value"] == search.chosen
        for key, value in trial["value"].items():
            yield {
                "setting": search.setting,
                "method": search.method,
                "trial": number,
                "key": key,
                "value": value_name(value),
                "mean": trial["mean"],
                "n": len(trial["scores"]),
                "chosen": is_chosen,
                "edge": search.edge(key) if is_chosen else "",
                "trials": search.spent,
                "budget": search.budget or len(search.trials),
                "enclosed": not search.edges,
                **search.score.columns,
            }


def _caption(found: list[Search]) -> str:
    trials = found[0].trials
    seeds = counted(str(len(trials[0]["scores"])), "seeds")
    text = f"chosen values, and {found[0].score.heading} on held-out training samples."
    if budget := found[0].budget:
        return (
            f"{text} Each method had a budget of {budget} trials of {seeds}, and stopped early once its best trial had "
            "worse ones on all sides."
        )
    return f"{text} Each method had {counted(str(len(trials)), 'trials')} of {seeds}."


def _notes(found: list[Search]) -> Iterator[str]:
    at_edge = ", ".join(dict.fromkeys(label(search.method) for search in found if search.edges))
    if found[0].budget:
        if infeasible := sum(search.infeasible for search in found):
            yield f"In {counted(str(infeasible), 'trials')} no round could end, which counted as the worst result."
        if at_edge:
            yield (
                f"Warning: the best values of {at_edge} lie at the edge of the search. Allow more trials, or "
                "widen the ranges."
            )
        return
    trials = len(found[0].trials)
    grids = {label(search.method): math.prod(len(search.tried(key)) for key in search.chosen) for search in found}
    thin = [f"{name} ({trials} of {size})" for name, size in grids.items() if size > trials]
    if thin:
        yield f"Only some combinations of these values were tried for {', '.join(thin)}; more trials may do better."
    if at_edge:
        yield f"Warning: a best value lies at the edge of the grid for {at_edge}. Widen the grid, or give a range."
