"""Explain the numbers and signs in a paper's table."""

import math
from collections.abc import Iterator, Sequence
from itertools import chain

from outagefl.analysis.measurements.cells import Cell, Cells
from outagefl.analysis.measurements.coverage import Setting
from outagefl.analysis.measurements.numbers import NEVER
from outagefl.analysis.measurements.runs import AREA, last_rounds
from outagefl.analysis.measurements.score import ACCURACY, Score
from outagefl.analysis.tables.engine.grid import levels_of
from outagefl.analysis.tables.engine.trained_part import Block
from outagefl.analysis.tables.engine.tuned import at_best_levels, is_tuned
from outagefl.analysis.tables.engine.values import FEWEST_SEEDS, Number, TableEntry
from outagefl.analysis.wording.coverage import count_levels, describe_pool
from outagefl.analysis.wording.settings import listing
from outagefl.analysis.wording.symbols import DIVERGED_NOTE, READ_NOTE
from outagefl.study.display import counted, label, symbol
from outagefl.study.expand import LAST_ROUND
from outagefl.study.formats.result_table import BY_CLIENT, PAIRED, QUARTILES, TableBlock, TableLayout

DERIVED = "Paper: the published value for exactly these settings, or one computed from the paper's rounded values."
MOST_MEANINGS = 2  # sentences of a caption on its kinds of values; further ones are a note
MEANINGS = {
    "gain_p10": "p10: the gain in the 10th percentile of the clients' scores, counted from the worst.",
    **dict.fromkeys(QUARTILES, "Quartiles rank the clients of a run by their share of rounds online."),
    "closing_age": "The age after the last event is the mean over all messages, in virtual seconds.",
    "cells": "Cells: the settings with a positive mean gain.",
    "steps": "Local steps are relative to the baseline's.",
}


def caption(blocks: Sequence[Block], cells: Cells, pools: Sequence[Sequence[Setting]] = ()) -> str:
    """Say in two or three sentences what our values are. ``pools`` are as in ``TrainedPart``."""
    entries = [entry for block in blocks for entry in block.entries]
    meanings = _meanings(blocks, cells)[:MOST_MEANINGS]
    if not any(entry.trained for entry in entries):
        return " ".join([*meanings, "There is no value of ours yet."])
    origin = f"Our values come from {_seeds(entries)}"
    if pooled := _pooled(blocks, pools):
        origin += f" and are averaged over {pooled}"
    numbers = _numbers(entries)
    signs = []
    if any(not math.isnan(number.sd) for number in numbers):
        signs.append("± is the standard deviation over seeds")
    if any(not math.isnan(number.low) for number in numbers):
        signs.append("brackets are 95 % intervals")
    last = f"{origin}; {', and '.join(signs)}." if signs else f"{origin}."
    return " ".join([*meanings, last])


def notes(
    layout: TableLayout, blocks: Sequence[Block], cells: Cells, *, is_marked: bool, has_gaps: bool, is_regrouped: bool
) -> Iterator[str]:
    """Yield the notes below a table.

    Args:
        layout: The table's layout in the study.
        blocks: What it shows.
        cells: Its cells.
        is_marked: Whether the table marks the best methods.
        has_gaps: Whether some of its fields are empty.
        is_regrouped: Whether its values pool other settings than the paper's table does.
    """
    entries = [entry for block in blocks for entry in block.entries]
    if further := [*_meanings(blocks, cells)[MOST_MEANINGS:], *_details(blocks, cells)]:
        yield " ".join(further)
    yield from _chosen(layout, cells)
    signs = list(_published(layout, entries, is_regrouped=is_regrouped))
    if has_gaps:
        signs.append("A dash stands where there is no value.")
    if signs:
        yield " ".join(signs)
    if is_marked:
        used = [cell for entry in entries for cell in entry.used]
        shown = {cell.method for cell in used or cells.cells}
        aided = [label(method) for method in cells.analysis.aided if method in shown]
        exceptions = f" except {', '.join(aided)}" if aided else ""
        yield f"Bold and underlined: the best and the second best of the methods shown{exceptions}."
    if _lacks_clients(layout, entries):
        yield "Percentiles and quartiles need the values of single clients, which some recorded runs do not keep."
    if any(entry.diverged for entry in entries):
        yield DIVERGED_NOTE


def _shown_layouts(blocks: Sequence[Block]) -> Iterator[TableBlock]:
    """Yield the layout of each block with only the metrics that it shows."""
    for block in blocks:
        shown = {value.name for entry in block.entries for value in entry.values}
        yield block.layout.model_copy(update={"metrics": [each for each in block.layout.metrics if each in shown]})


def _meanings(blocks: Sequence[Block], cells: Cells) -> list[str]:
    layouts = list(_shown_layouts(blocks))
    has_scores = any("test" in layout.metrics for layout in layouts)
    sentences = [each for layout in layouts for each in _metrics(layout, cells, has_scores=has_scores)]
    return list(dict.fromkeys(sentences))


def _details(blocks: Sequence[Block], cells: Cells) -> list[str]:
    sentences = [each for layout in _shown_layouts(blocks) for each in _metric_details(layout, cells)]
    return list(dict.fromkeys(sentences))


def _pooled(blocks: Sequence[Block], pools: Sequence[Sequence[Setting]]) -> str:
    """Say over what the values are averaged. Empty if each comes from a single setting."""
    widest_first = sorted((block.layout.mean_over for block in blocks), key=len, reverse=True)
    factors = list(dict.fromkeys(chain(*widest_first)))
    cells = [cell for block in blocks for entry in block.entries for cell in entry.used]
    levels = {factor: {levels_of(cell, [factor]) for cell in cells} for factor in factors}
    counts = {factor: len(levels[factor]) for factor in factors}
    is_single = all(len(pool) == 1 for pool in pools) if pools else max(counts.values(), default=1) == 1
    if is_single:
        return ""
    if len(pools) > 1:
        pooled = "the settings named above their rows"
    elif pools and len(pools[0]) < math.prod(counts.values()):
        pooled = describe_pool(pools[0])
    else:
        pooled = listing(count_levels(factor, count) for factor, count in counts.items() if count > 1)
    is_narrowed = any(_narrows(block.layout, factors, cells) for block in blocks)
    return f"{pooled}, unless a heading names fewer" if is_narrowed else pooled


def _narrows(layout: TableBlock, factors: Sequence[str], cells: Sequence[Cell]) -> bool:
    """Return whether the headings of a block name levels of the pooled factors, or groups of them."""
    levels = {level for cell in cells for level in levels_of(cell, factors)}
    groups = [members for groups in layout.groups.values() for members in groups.values()]
    return not set(factors).isdisjoint(layout.columns) or any(map(levels.intersection, groups))


def _numbers(entries: Sequence[TableEntry]) -> list[Number]:
    sides = [side for entry in entries for value in entry.values for side in (value.ours, value.published)]
    return [side for side in sides if isinstance(side, Number)]


def _lacks_clients(layout: TableLayout, entries: Sequence[TableEntry]) -> bool:
    """Return whether the layout has metrics of single clients, and a trained method has no value for them."""
    if not any(metric in BY_CLIENT for block in layout.blocks for metric in block.metrics):
        return False
    values = [value for entry in entries for value in entry.values if value.name in BY_CLIENT]
    numbers = [value.ours.mean for value in values if isinstance(value.ours, Number)]
    is_unknown = all(map(math.isnan, numbers)) or any(value.is_partial for value in values)
    return is_unknown and any(cell.runs for entry in entries for cell in entry.used)


def baseline_name(layout: TableBlock) -> str:
    """Name what a block compares with."""
    return label(layout.baseline) if isinstance(layout.baseline, str) else "its row's baseline"


def area_note(score: Score) -> str:
    """Explain the column of the area under the curve."""
    unit = " · ".join(filter(None, [score.unit, "virtual seconds"]))
    return f"{AREA}: the area under the curve of the test {score.label} ({unit})."


def _metrics(layout: TableBlock, cells: Cells, *, has_scores: bool) -> Iterator[str]:
    """Yield a sentence for each kind of value in a block. ``has_scores``: whether the table shows test scores."""
    metrics = set(layout.metrics)
    tail, score = last_rounds(cells.analysis.tail), cells.score
    is_final = cells.analysis.tail <= LAST_ROUND
    when = f"after the {tail}" if is_final else f"over the {tail}"
    averaged = when if is_final else f"averaged {when}"
    if layout.best_of:
        yield f"Best: with the {score.highest} mean test {score.label} {when}."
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
    elif layout.baseline and metrics & set(PAIRED):
        scored = "" if has_scores else f", by their test {score.label} {when}"
        yield f"Each run is compared with the run of {label(layout.baseline)} that has its setting and seed{scored}."


def _metric_details(layout: TableBlock, cells: Cells) -> Iterator[str]:
    """Yield what else a reader must know about the values."""
    if layout.tuned:
        yield (
            f"Where the {' and the '.join(map(symbol, layout.tuned))} varies, each method has its best level for each "
            "data set, chosen on the scored runs. A run counts once all levels are trained."
        )
    if layout.baseline and cells.score.gain_note:
        yield cells.score.gain_note.strip()
    if layout.interval:
        yield f"Our intervals are 95 % t-intervals whose unit is the seed. They need {FEWEST_SEEDS} seeds."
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
    return counted(str(counts[0]), "seeds") if len(counts) == 1 else f"{counts[0]} to {counts[-1]} seeds"


def _published(layout: TableLayout, entries: Sequence[TableEntry], *, is_regrouped: bool) -> Iterator[str]:
    values = [value for entry in entries for value in entry.values]
    published = {value.name for value in values if value.published is not None}
    if published - set(layout.best_of):
        yield DERIVED if is_regrouped else "Paper: the published value."
    if any(number.read_from for number in _numbers(entries)):
        yield READ_NOTE
    if published & set(layout.best_of):
        yield "The paper's best levels are those that this study uses in its other experiments."
