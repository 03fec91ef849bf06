"""Explain the numbers and signs in a paper's table."""

import math
from collections.abc import Iterator, Sequence

from outagefl.analysis.measurements.cells import Cells
from outagefl.analysis.measurements.numbers import DASH, NEVER
from outagefl.analysis.measurements.runs import AREA, last_rounds
from outagefl.analysis.measurements.score import ACCURACY, Score
from outagefl.analysis.tables.engine.grid import levels_of
from outagefl.analysis.tables.engine.pooling import describe_levels
from outagefl.analysis.tables.engine.tuned import at_best_levels, is_tuned
from outagefl.analysis.tables.engine.values import FEWEST_SEEDS, Number, TableEntry
from outagefl.analysis.wording.symbols import DIVERGED_NOTE, READ_NOTE
from outagefl.study.display import counted, label, symbol
from outagefl.study.expand import LAST_ROUND
from outagefl.study.formats.result_table import BY_CLIENT, QUARTILES, TableBlock, TableLayout

PARTIAL = "*"  # follows a value that comes from only some of its cells
MEANINGS = {
    "gain_p10": "p10: the gain in the 10th percentile of the clients' scores, counted from the worst.",
    **dict.fromkeys(QUARTILES, "Quartiles rank the clients of a run by their share of rounds online."),
    "closing_age": "The age after the last event is the mean over all messages, in virtual seconds.",
    "cells": "Cells: the settings with a positive mean gain.",
    "steps": "Local steps are relative to the baseline's.",
}


def caption(layout: TableLayout, entries: Sequence[TableEntry], cells: Cells, *, is_marked: bool) -> str:
    """Return the sentences that follow a table's title.

    Args:
        layout: The table's layout.
        entries: Its entries.
        cells: Its cells.
        is_marked: Whether the table marks the best methods.
    """
    parts = [*explanations(layout.blocks, entries, cells), *_chosen(layout, cells), *_published(layout, entries)]
    if is_marked:
        shown = {cell.method for cell in cells.cells}
        aided = [label(method) for method in cells.analysis.aided if method in shown]
        exceptions = f" except {', '.join(aided)}" if aided else ""
        parts.append(f"Bold and underlined: the best and the second best of the methods{exceptions}.")
    parts += gaps(entries)
    if any(entry.diverged for entry in entries):
        parts.append(DIVERGED_NOTE)
    return " ".join(parts)


def explanations(blocks: Sequence[TableBlock], entries: Sequence[TableEntry], cells: Cells) -> Iterator[str]:
    """Yield the sentences that say what our values are, in a table or in panels of bars."""
    yield from dict.fromkeys(sentence for block in blocks for sentence in _metrics(block, cells))
    factors = [symbol(name) for block in blocks for name in block.mean_over]
    if pooled := ", ".join(dict.fromkeys(factors)):
        is_uniform = all(block.mean_over == blocks[0].mean_over and not block.groups for block in blocks)
        yield f"{'Values' if is_uniform else 'Unless a heading narrows them, values'} pool all levels of: {pooled}."
    yield _seeds(entries)


def gaps(entries: Sequence[TableEntry]) -> Iterator[str]:
    """Yield the sentences on values that lack some of their runs."""
    values = [value for entry in entries for value in entry.values]
    shares = [f"{entry.trained} of {entry.cells}" for entry in entries if entry.is_partial]
    if shares:
        counts = " or ".join(dict.fromkeys(shares))
        if any(entry.left_out for entry in entries):
            yield f"{PARTIAL}: this value pools only the {counts} combinations that all partly trained methods share."
        else:
            yield f"{PARTIAL}: only {counts} combinations behind this value are trained."
        if not all(entry.is_comparable for entry in entries):
            yield "Some of these methods share no combination, so their values cannot be compared."
    elif any(value.is_partial for value in values):
        yield f"{PARTIAL}: only some of the combinations behind this value have it."
    if any(value.is_partial and value.published for value in values):
        yield (
            "The published value beside it is computed from the paper's rounded values for the same combinations, "
            "and is left out if the paper does not give them."
        )
    pooled = [level for entry in entries for level in entry.pooled]
    if levels := describe_levels(pooled):
        yield f"The values with {PARTIAL} come from these of the pooled levels: {levels}."
    of_clients = [value.ours for value in values if value.name in BY_CLIENT and isinstance(value.ours, Number)]
    if of_clients and all(math.isnan(number.mean) for number in of_clients):
        yield "Percentiles and quartiles need the values of single clients, which recorded runs do not keep."


def baseline_name(layout: TableBlock) -> str:
    """Name what a block compares with."""
    return label(layout.baseline) if isinstance(layout.baseline, str) else "its row's baseline"


def area_note(score: Score) -> str:
    """Explain the column of the area under the curve."""
    unit = " · ".join(filter(None, [score.unit, "virtual seconds"]))
    return f"{AREA}: the area under the curve of the test {score.label} ({unit})."


def _metrics(layout: TableBlock, cells: Cells) -> Iterator[str]:
    """Yield a sentence for each kind of value in the table."""
    metrics = set(layout.metrics)
    tail, score = last_rounds(cells.analysis.tail), cells.score
    is_final = cells.analysis.tail <= LAST_ROUND
    when = f"after the {tail}" if is_final else f"over the {tail}"
    averaged = when if is_final else f"averaged {when}"
    if layout.best_of:
        yield f"Best: with the {score.highest} mean test {score.label} {when}."
    if layout.tuned:
        yield (
            f"Where the {' and the '.join(map(symbol, layout.tuned))} varies, each method has its best level for each "
            "data set, chosen on the scored runs. A run counts once all levels are trained."
        )
    if metrics & {"train", "test"}:
        values = "Accuracies are in %" if score == ACCURACY else f"Values are the {score.heading}"
        yield f"{values}, {averaged}."
    if "loss" in metrics:
        yield f"Loss: the test loss, {averaged}."
    if AREA in metrics:
        yield area_note(score)
    if "age" in metrics:
        units = {"virtual seconds" if cell.spec["engine"] == "events" else "rounds" for cell in cells.cells}
        unit = " or ".join(sorted(units))
        yield f"Mean age: the age of information in {unit}, averaged over clients and over the {tail}."
    if "rounds" in metrics:
        easy = "at most" if score.higher_is_better else "at least"
        yield (
            f"Each number is the first round at which the test {score.label}, averaged over seeds, reaches the target "
            f"(0: the target is {easy} chance level; {NEVER}: it is never reached)."
        )
    if isinstance(layout.baseline, dict):
        names = ", ".join(map(label, layout.baseline.values()))
        yield f"{layout.title or 'Comparisons'}: each row has its own baseline ({names}), paired by setting and seed."
    elif layout.baseline:
        yield (
            f"Each run is paired with the run of {label(layout.baseline)} that has the same setting and seed, and both "
            f"are scored by their {score.label} {when}.{score.gain_note}"
        )
    if layout.interval:
        yield (
            "Our intervals are 95 % t-intervals whose unit is the seed, with its gains averaged over the settings. "
            f"They need {FEWEST_SEEDS} seeds."
        )
    yield from (MEANINGS[metric] for metric in layout.metrics if metric in MEANINGS)


def _chosen(layout: TableLayout, cells: Cells) -> Iterator[str]:
    """Yield a sentence for each data set that names the methods' best levels of the tuned factors."""
    for factors in dict.fromkeys(tuple(block.tuned) for block in layout.blocks):
        by_data_set: dict[str, list[str]] = {}
        for cell in at_best_levels(cells, factors):
            if cell.runs and is_tuned(cell, factors):
                levels = " and ".join(map(label, levels_of(cell, factors), factors))
                by_data_set.setdefault(cell.spec["dataset"]["kind"], []).append(f"{levels} for {label(cell.method)}")
        for name, choices in by_data_set.items():
            yield f"Our best on {label(name, 'dataset')}: {', '.join(dict.fromkeys(choices))}."


def _seeds(entries: Sequence[TableEntry]) -> str:
    counts = sorted({entry.seeds for entry in entries if entry.trained})
    if not counts:
        return "None of its runs is trained yet."
    seeds = counted(str(counts[0]), "seeds") if len(counts) == 1 else f"{counts[0]} to {counts[-1]} seeds"
    return f"Our values come from {seeds}."


def _published(layout: TableLayout, entries: Sequence[TableEntry]) -> Iterator[str]:
    values = [value for entry in entries for value in entry.values]
    sides = [side for value in values for side in (value.ours, value.published)]
    numbers = [side for side in sides if isinstance(side, Number)]
    if any(not math.isnan(number.sd) for number in numbers):
        yield "± is the standard deviation over seeds."
    published = {value.name for value in values if value.published is not None}
    if published - set(layout.best_of):
        has_gaps = any(value.published in (None, Number()) and value.name in published for value in values)
        yield f"Paper: the published value ({DASH}: none is known)." if has_gaps else "Paper: the published value."
    if any(number.read_from for number in numbers):
        yield READ_NOTE
    if published & set(layout.best_of):
        yield "The paper's best levels are those that this study uses in its other experiments."
