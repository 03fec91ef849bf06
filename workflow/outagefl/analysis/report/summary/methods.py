"""The methods of one experiment, ranked by final score, from its stored comparisons."""

from collections.abc import Hashable, Iterator, Mapping, Sequence
from contextlib import suppress
from dataclasses import dataclass, field, replace
from pathlib import Path
from typing import Any

import pandas as pd

from outagefl.analysis.measurements import runs
from outagefl.analysis.measurements.numbers import NO_BREAK
from outagefl.analysis.measurements.score import ACCURACY, Score
from outagefl.analysis.report.summary.tuning_effect import Lead, tuning_effect
from outagefl.analysis.stats import judge
from outagefl.analysis.stats.comparisons import ALL, BETTER, SIGNIFICANT, UNRESOLVED
from outagefl.analysis.stats.ranking import best_first
from outagefl.analysis.stats.reasons import Cause, Reason, from_code
from outagefl.analysis.stats.variants import variant_factors, variant_means
from outagefl.analysis.wording.scores import describe_scoring, unequal_conditions
from outagefl.analysis.wording.spending import NOTE, spending_columns
from outagefl.analysis.wording.verdicts import explain_reason, remedy
from outagefl.errors import DataError
from outagefl.study import tuning
from outagefl.study.display import counted, labels
from outagefl.study.typed_run import Spec

MOST_SETTINGS = 4  # with more, the table shows the means over all settings
MOST_BASELINES = 3  # more would not fit a line
_COLUMNS = ("baseline", "setting", "method", "mean", "difference", "low", "high")  # written by all releases
_TEXTS = ("baseline", "setting", "method", "decision", "verdict", "reason", "tuning_flaw")
MOST_WARNINGS = 3  # the largest leads that tuning takes away are named, and the others counted


@dataclass(frozen=True)
class MethodLine:
    """A method's line of the table, as text. It has a difference and its verdict for each baseline."""

    method: str
    accuracy: str
    differences: tuple[str, ...]
    spent: tuple[str, ...] = ()  # the local steps and the traffic, if they were recorded

    @property
    def cells(self) -> tuple[str, ...]:
        """The texts of all columns."""
        return (self.method, self.accuracy, *self.spent, *self.differences)


@dataclass(frozen=True)
class RankedMethods:
    """An experiment's methods, the best first.

    Attributes:
        title: The experiment's title with its number of seeds.
        headings: The headings of the columns of a ``MethodLine``.
        settings: The rows of each setting that is shown.
        overall: The rows of the means over all settings. If methods were tuned, they are the tuned ones. Each
            variant of a method has a row of its own.
        averaged: The number of settings that ``overall`` is the mean of.
        notes: The caveats of the table, as sentences. The numbered ones give the reasons for its verdicts.
        warnings: The leads that equal tuning takes away, as sentences that precede the table.
        score: What the methods are ranked by.
        scoring: Which model was scored on which samples. Empty if the runs are no longer there.
    """

    title: str
    headings: tuple[str, ...]
    settings: dict[str, list[MethodLine]]
    overall: list[MethodLine]
    averaged: int
    notes: list[str]
    warnings: list[str] = field(default_factory=list)
    score: Score = ACCURACY
    scoring: str = ""

    @property
    def heading(self) -> str:
        """The line above the table."""
        return "; ".join(filter(None, [self.title, self.scoring]))

    @property
    def names_settings(self) -> bool:
        """Whether the table must say which setting its rows belong to."""
        return len(self.settings) > 1 or any(setting.startswith(ALL) for setting in self.settings)


def has_comparisons(folder: Path) -> bool:
    """Return whether an experiment's folder has the files that ``read_methods`` needs."""
    return (folder / "runs.csv").is_file() and (folder / "comparisons.csv").is_file()


def read_methods(folder: Path, title: str, *, has_paper_claim: bool = False) -> RankedMethods:
    """Rank the methods of the experiment in ``results/<scale>/<study>/<experiment>`` against its baselines.

    Args:
        folder: The experiment's folder.
        title: Its title.
        has_paper_claim: Whether the outcome of a paper's claim on these runs stands beside the table. Untuned runs
            then show only their scores, so that one question does not get two answers.

    Raises:
        DataError: The comparisons or the index of runs are missing or damaged.
    """
    index = runs.read_index(folder / "runs.csv")
    table = runs.read_table(folder / "comparisons.csv", "a table of comparisons", _COLUMNS, texts=_TEXTS)
    if table.empty:
        raise DataError(f"{folder / 'comparisons.csv'}: has no rows; delete it and start the workflow again")
    score = Score.of_table(table, "mean")
    all_baselines = table["baseline"].unique()
    baselines = all_baselines[:MOST_BASELINES]
    table = _with_verdicts(table[table["baseline"].isin(baselines)], index)
    names = labels(table["method"].unique())
    settings = list(table["setting"].unique())
    single = [setting for setting in settings if not setting.startswith(ALL)]
    pooled = [setting for setting in settings if setting.startswith(ALL)] or single
    tuned = [setting for setting in pooled if setting.endswith(f" {tuning.TUNED}")]
    shown = single if len(single) <= MOST_SETTINGS else pooled
    pairs = table[table["setting"].isin(shown) & (table["method"] != table["baseline"])]
    reasons = list(dict.fromkeys(filter(None, pairs["reason"])))
    spent = spending_columns(table)
    rows = {
        str(setting): _ranked_rows(own, spent, names, reasons, score)
        for setting, own in table.groupby("setting", sort=False)
    }
    specs = _readable_specs(index, folder.parents[2])
    notes = [unequal_conditions(specs), "" if spent.empty else NOTE]
    notes = [*filter(None, notes), *_divergence(index, folder.parents[2], score)]
    ranked = RankedMethods(
        f"{title}, {counted(str(index['seed'].nunique()), 'seeds')}",
        ("method", score.heading, *spent.columns),
        {setting: rows[setting] for setting in shown},
        rows[(tuned or pooled)[-1]],
        len(single) // len(pooled),
        notes,
        score=score,
        scoring=describe_scoring(specs),
    )
    if variant_factors(index):
        ranked = _by_variant(ranked, variant_means(index, table, names))
        if shown != single:
            heading = f"{ALL}, {tuning.TUNED}" if tuned else ALL
            return replace(ranked, headings=ranked.headings[:2], settings={heading: ranked.overall})
    if has_paper_claim and tuning.FACTOR not in index:
        return replace(ranked, settings={name: [replace(row, differences=()) for row in rows[name]] for name in shown})
    notes = [*_notes_on_differences(table[table["setting"].isin(shown)], names, reasons, score), *notes]
    if len(all_baselines) > MOST_BASELINES:
        notes.append(f"{len(baselines)} of {len(all_baselines)} baselines are shown; comparisons.csv has all.")
    gain = "points" if score.is_percent and score.higher_is_better else score.with_gain_unit("gain")
    gains = [f"{gain} over {names[name]} [95{NO_BREAK}%{NO_BREAK}CI]" for name in baselines]
    warnings = _lost_leads(table, index, names, score)
    return replace(ranked, headings=(*ranked.headings, *gains), notes=notes, warnings=warnings)


def _by_variant(ranked: RankedMethods, means: pd.DataFrame) -> RankedMethods:
    """Replace the overall ranking with that of ``variant_means``."""
    if means.empty:  # the comparisons were stored with other labels, so only their first setting is ranked
        setting, first = next(iter(ranked.settings.items()))
        return replace(
            ranked, overall=[MethodLine(f"{row.method} ({setting})", row.accuracy, ()) for row in first], averaged=1
        )
    ordered = best_first(means["mean"], ranked.score)
    overall = [MethodLine(str(name), ranked.score.number(mean, 1), ()) for name, mean in ordered.items()]
    return replace(ranked, overall=overall, averaged=int(means["count"].max()))


def _notes_on_differences(
    rows: pd.DataFrame, names: Mapping[str, str], reasons: Sequence[str], score: Score
) -> Iterator[str]:
    for number, reason in enumerate(filter(None, map(from_code, reasons)), 1):
        yield f"({number}) {explain_reason(reason, score)}"
    yield from _incomplete_tuning(rows, names)
    if score.gain_note:
        yield score.gain_note.strip()
    decisions = set(rows["decision"])
    if UNRESOLVED in decisions and decisions.isdisjoint(SIGNIFICANT):
        yield "No difference is significant in this table, after correction for multiple comparisons."


def _with_verdicts(table: pd.DataFrame, index: pd.DataFrame) -> pd.DataFrame:
    """Fill in the texts. Earlier releases stored no verdicts, and nothing about tuning from which to derive them."""
    filled = table.assign(**{column: table[column].fillna("") if column in table else "" for column in _TEXTS})
    if "verdict" in table:
        return filled
    cause = Cause.NOT_CHECKED if tuning.FACTOR in index else Cause.NOT_TUNED
    return filled.assign(**judge.Verdict(judge.NONE, Reason(cause)).columns)


def _ranked_rows(
    comparisons: pd.DataFrame, spent: pd.DataFrame, names: dict[str, str], reasons: Sequence[str], score: Score
) -> list[MethodLine]:
    ranked = comparisons.loc[best_first(comparisons["mean"], score).index]
    return [
        MethodLine(
            names[str(method)],
            score.number(own["mean"].iloc[0], 1),
            tuple(_difference(each, reasons, score) for each in own.sort_index().to_dict("records")),
            tuple(spent.loc[own.index[0]]),
        )
        for method, own in ranked.groupby("method", sort=False)
    ]


def _difference(comparison: Mapping[Hashable, Any], reasons: Sequence[str], score: Score) -> str:
    """Format a difference with its verdict, and with the number of the note that gives its reason."""
    if comparison["method"] == comparison["baseline"]:
        return "baseline"
    parts = [score.signed(comparison["difference"])]
    if score.possible_gain[0] < comparison["low"] <= comparison["high"] < score.possible_gain[1]:
        parts.append(f"[{score.signed(comparison['low'])},{NO_BREAK}{score.signed(comparison['high'])}]")
    parts.append(judge.Verdict.of_row(comparison).outcome)
    if comparison["reason"] in reasons:
        parts.append(f"({reasons.index(comparison['reason']) + 1})")
    return " ".join(parts)


def _incomplete_tuning(rows: pd.DataFrame, names: Mapping[str, str]) -> Iterator[str]:
    """Name the methods whose tuning allows no verdict, and the remedy."""
    incomplete = judge.incompletely_tuned(rows)
    by_remedy: dict[str, dict[str, None]] = {}
    for method, code in zip(incomplete["method"], incomplete["tuning_flaw"], strict=True):
        if flaw := from_code(code):
            by_remedy.setdefault(remedy(flaw), {})[method] = None
    for advice, methods in by_remedy.items():
        yield f"Tuning is incomplete for {', '.join(names[name] for name in methods)}, so {advice}."


def _lost_leads(table: pd.DataFrame, index: pd.DataFrame, names: Mapping[str, str], score: Score) -> list[str]:
    """Name the leads over baselines that equal tuning takes away, in the only setting or over all settings."""
    if tuning.FACTOR not in index or index[tuning.FACTOR].nunique() < 2:
        return []
    leads = {}
    for level, own in runs.setting(index).groupby(index[tuning.FACTOR]):
        setting = own.iloc[0] if own.nunique() == 1 else f"{ALL}, {level!s}"
        leads[level] = {
            (row["method"], row["baseline"]): Lead(row["difference"], row["high"], row["decision"] == BETTER)
            for row in table[table["setting"] == setting].to_dict("records")
        }
    sentences = []
    for (method, baseline), before in sorted(leads[tuning.UNTUNED].items(), key=_by_size):
        after = leads[tuning.TUNED][method, baseline]
        if effect := tuning_effect(before, after):
            becomes = "points become" if score.is_percent else f"{score.unit} becomes".lstrip()
            change = f"{score.signed(before.value)} {becomes} {score.signed(after.value)}"
            sentences.append(f"{effect} of {names[method]} over {names[baseline]}: {change}.")
    if more := sentences[MOST_WARNINGS:]:
        return [*sentences[:MOST_WARNINGS], f"Tuning takes away {len(more)} more of the leads."]
    return sentences


def _by_size(entry: tuple[Any, Lead]) -> float:
    return -entry[1].value if entry[1].is_shown else 0.0


def _readable_specs(index: pd.DataFrame, root: Path) -> list[Spec]:
    with suppress(DataError):  # the comparisons can be shown without their runs
        return runs.cell_specs(index, root)
    return []


def _divergence(index: pd.DataFrame, root: Path, score: Score) -> list[str]:
    with suppress(DataError, OSError):  # a kept report has no runs beside it
        if diverged := runs.divergence_note(index, root):
            return [f"Runs that diverged, and are scored at {score.diverged_level} from then on: {diverged}."]
    return []
