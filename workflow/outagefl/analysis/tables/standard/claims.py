"""Format the claims with their verdicts, for the report and the command line."""

import math
from collections.abc import Collection
from typing import Any

import pandas as pd

from outagefl.analysis.claims import outcomes, verdicts
from outagefl.analysis.claims.verdicts import THEORY, ClaimResult
from outagefl.analysis.measurements.fidelity import REDUCED
from outagefl.analysis.measurements.numbers import DASH, NO_BREAK, p_value
from outagefl.analysis.wording.claims import calibration, describe_basis, format_level, notices
from outagefl.analysis.wording.outcomes import describe_outcome, divergence_limit, qualifier, why_undecided
from outagefl.analysis.wording.papers import in_order
from outagefl.study.formats.claim import ABOUT, AT_LEAST, AT_MOST, ERRATA, HEADLINE

BY_RUNS, BY_COMPUTATION = "by runs", "by computation"  # how a claim is decided
SIGNS = {AT_LEAST: "≥", AT_MOST: "≤", ABOUT: "≈"}
NUMBERS = {  # heading → the column that is shown there
    **{"published": "published", "ours": "ours", "interval": "low"},
    **{"p": "p", "p against": "p_against", "p size": "p_size", "seeds": "n"},
}
LEGEND = (
    "A confidence level above 95 % allows for a claim's interim analyses and comparisons. The p-values are "
    "also corrected for the number of claims, so the interval of an undecided result may exclude its bound."
)
# The columns that fit on a printed page. WIDTHS are shares of the line: first the claims' names, then these columns.
PRINTED = ("what is claimed", "outcome", "published", "ours", "interval", "seeds")
WIDTHS = (0.12, 0.27, 0.16, 0.12, 0.13, 0.13, 0.07)


def sort_claims(evaluated: pd.DataFrame) -> pd.DataFrame:
    """Sort the rows for display: decided claims, undecided claims, claims that were not run, then errata.

    Within each group, headline claims come first, and claims that are tested on runs come before claims of theory.
    """
    criteria = [  # the most important first; a row that meets one goes after those that do not
        evaluated["family"] == ERRATA,
        evaluated["verdict"] == verdicts.NOT_RUN,
        evaluated["verdict"].isin([verdicts.UNRESOLVED, verdicts.TOO_CLOSE, *verdicts.WITHHELD]),
        evaluated["family"] != HEADLINE,
        evaluated["says"] == verdicts.FINDING,
    ]
    sort_key = pd.Series(0, evaluated.index)
    for is_met in criteria:
        sort_key = 2 * sort_key + is_met
    if "hyperparameters" in evaluated:  # a claim's tuned row stays beside its untuned one
        claim = [evaluated[column].to_numpy() for column in ("study", "id", "protocol")]
        sort_key = sort_key.groupby(claim, dropna=False).transform("min")
    return evaluated.iloc[sort_key.argsort(kind="stable")]


def by_paper(evaluated: pd.DataFrame) -> pd.DataFrame:
    """Sort the rows by study, with the packaged papers in the order in which readers see them."""
    studies = in_order(evaluated["study"].unique())
    return evaluated.sort_values("study", key=lambda column: column.map(studies.index), kind="stable")


# Formatting one claim


def name(row: ClaimResult) -> str:
    """Return a claim's id, followed by its protocol if that is not the paper's, and by a mark if it was tuned."""
    return " ".join([row.id, *(f"({variant})" for variant in _variants(row))])


def _variants(row: ClaimResult) -> list[str]:
    """Return what distinguishes a row from the claim's untuned row under the paper's protocol."""
    variants = [] if row.protocol in ("", "paper") else [row.protocol]
    return [*variants, "tuned"] if row.is_tuned else variants


def qualified_verdict(row: ClaimResult) -> str:
    """Return the stored verdict with its limits, such as reduced runs, and with its reason if it is surprising."""
    return _with_short_limits(row.verdict, row)


def short_outcome(row: ClaimResult) -> str:
    """Return the outcome with its limits, in few enough words for a column of a terminal."""
    if outcomes.outcome(row) == outcomes.UNDECIDED:
        return _with_short_limits(outcomes.UNDECIDED, row)
    return describe_outcome(row, _verdict_limits(row))


def _with_short_limits(word: str, row: ClaimResult) -> str:
    limits = [why_undecided(row, is_narrow=True), _verdict_limits(row), divergence_limit(row)]
    if row.is_partial and row.fidelity == REDUCED:
        limits.append(f"{row.settings_run:.0f} of {row.settings_claimed:.0f} settings")
    return f"{word} ({', '.join(filter(None, limits))})" if any(limits) else word


def _verdict_limits(row: ClaimResult) -> str:
    """Say whether a verdict rests on a computation or on reduced runs. The text may be empty."""
    limits = ["theory"] if row.is_theory else []
    if row.fidelity == REDUCED:
        limits.append(REDUCED)
    return ", ".join(filter(None, limits))


def numbers(row: ClaimResult, unit: str) -> dict[str, str]:
    """Format the numbers of a claim.

    Args:
        row: The result of the claim.
        unit: The unit to append to the published value and to ours. It may be empty.

    Returns:
        The texts by the headings in ``NUMBERS``.
    """
    sign = SIGNS[row.says] + NO_BREAK if row.says in SIGNS else ""
    ends = f"[{number(row.low)}, {number(row.high)}]"
    if not math.isnan(row.level):
        ends += f" at{NO_BREAK}{format_level(row.level)}"
    return {
        "published": sign + number(row.published, unit),
        "ours": number(row.ours, unit),
        "interval": DASH if pd.isna(row.low) else ends,
        "p": p_value(row.p),
        "p against": p_value(row.p_against),
        "p size": p_value(row.p_size),
        "seeds": f"{row.n:.0f}" if row.n else DASH,
    }


def number(value: float, unit: str = "") -> str:
    """Format a value with three significant digits, a typographic minus and the unit. NaN becomes a dash."""
    if math.isnan(value):
        return DASH
    if abs(value) >= 100:
        text = f"{value:,.0f}".replace("inf", "∞")
    else:
        text = f"{value:.3g}" if abs(value) < 1e-3 else f"{value:#.3g}".rstrip(".")
    return text.replace("-", "−") + (NO_BREAK + unit if unit else "")


def remarks(row: ClaimResult) -> str:
    """Join a claim's protocol, the description of its runs and all its notes."""
    protocol = f"protocol: {row.protocol}" if row.protocol else ""
    return "; ".join(filter(None, [protocol, row.ran, row.data, row.diverged, row.note]))


# Formatting all claims


def page_rows(evaluated: pd.DataFrame, places: Collection[str]) -> list[dict[Any, Any]]:
    """Prepare the claims as rows of the report's page.

    Args:
        evaluated: The table of results from ``verdicts.to_table``.
        places: The anchors of the experiments and theory checks that the page shows.

    Returns:
        One dictionary per claim, with the fields of ``ClaimResult`` and these keys:

        name: The claim's name for display.
        anchor: The anchor of the row.
        outcome: One of ``outcomes.OUTCOMES``.
        rank: The position of the outcome among these.
        is_run: Whether the claim was measured or computed at this scale.
        kind: Whether runs or a computation decide the claim.
        limits: The qualifier and the limits of the outcome.
        remarks: The result of ``remarks``.
        calibration_note: The outcome of the calibration as a sentence.
        group: The anchor of the claim's experiment, or of its study's theory section.
        place: The anchor of its experiment or theory check. Empty if the page does not show it.
        numbers: Maps a heading to its text and to the number to sort by, which is empty if there is none.
    """
    rows = []
    for row in verdicts.from_table(sort_claims(by_paper(evaluated))):
        group = f"{row.study}/{'theory' if row.is_theory else row.experiment}"
        place = f"{group}/{row.experiment.removeprefix(THEORY)}" if row.is_theory else group
        shown = {
            "name": name(row),
            "anchor": "-".join([row.study, row.id, *_variants(row)]),
            "outcome": outcomes.outcome(row),
            "rank": outcomes.OUTCOMES.index(outcomes.outcome(row)),
            "is_run": row.verdict != verdicts.NOT_RUN,
            "kind": BY_COMPUTATION if row.is_theory else BY_RUNS,
            "limits": ", ".join(filter(None, [qualifier(row), _verdict_limits(row)])),
            "remarks": remarks(row),
            "calibration_note": calibration(row),
            "group": group,
            "place": place if place in places else "",
            "numbers": _sortable_numbers(row),
        }
        rows.append(vars(row) | shown)
    return rows


def _sortable_numbers(row: ClaimResult) -> dict[str, tuple[str, float | str]]:
    sortable = {}
    for heading, text in numbers(row, unit="").items():
        sortable[heading] = (text, "" if text == DASH else getattr(row, NUMBERS[heading]))
    return sortable


def claims_table(evaluated: pd.DataFrame) -> pd.DataFrame:
    """Format all claims as a table of texts, for ``claims.html`` and ``claims.tex``."""
    results = verdicts.from_table(sort_claims(by_paper(evaluated)))
    columns = ["study", "what is claimed", "outcome", "fidelity", *NUMBERS]
    rows = []
    for row in results:
        claimed = f"{row.text} ({row.source}; unit: {row.unit})"
        values = numbers(row, unit="").values()
        outcome = describe_outcome(row, _verdict_limits(row))
        rows.append([row.study, claimed, outcome, row.fidelity or DASH, *values])
    return pd.DataFrame(rows, index=[name(row) for row in results], columns=columns)


def caption(evaluated: pd.DataFrame) -> str:
    """Write the caption of ``claims_table``, with the legend, the caveats and what was run."""
    if evaluated.empty:
        return "These studies make no claims."
    what = f"Published claims beside our values at scale {evaluated['scale'].iloc[0]}."
    studies = {
        str(study): describe_basis(verdicts.from_table(rows)) for study, rows in evaluated.groupby("study", sort=False)
    }
    ran = [f"Runs of {study}: {facts}." for study, facts in studies.items() if facts]
    return " ".join([what, LEGEND, *notices(evaluated), *ran, "claims.csv names every difference from the papers."])
