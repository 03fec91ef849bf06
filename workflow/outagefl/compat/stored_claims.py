"""Recover what earlier releases stored in ``claims.csv`` only as sentences.

The phrases here are those of the stored files. They must not follow a rewording in ``analysis.wording``.
"""

import math
import re
from collections.abc import Iterator

import pandas as pd

from outagefl.analysis.claims import reasons, verdicts
from outagefl.analysis.claims.verdicts import ClaimResult, Grounds
from outagefl.analysis.measurements.differences import Difference, OwnSettings, PartOfSettings, StoredDifference
from outagefl.analysis.measurements.fidelity import AS_PUBLISHED, NOT_RECORDED, REDUCED
from outagefl.analysis.measurements.score import ACCURACY
from outagefl.data.notes import marks_stand_in, phrases

_COVERAGE = re.compile(r"(\d+) of the claim's (\d+) settings")
_OWN_SETTINGS = "the source gives no settings, so the full ones are our own"
_PRECISION = "precision "
_LEFT_OPEN = "which the paper leaves open"
_TUNING_ERROR = "within tuning error"
_INCOMPLETE_TUNING = re.compile(r"tuning is incomplete for (.*?), so add the missing step size to the search space")
_OPEN_SEARCHES = re.compile(r"best trial on the edge of the search: (.*?), so ")
_METHOD_FLAW = re.compile(r"(.+?) \((.*?)\)(?:, |$)")


def with_all_columns(table: pd.DataFrame) -> pd.DataFrame:
    """Add the columns that an earlier release did not write, as far as the others tell their values."""
    table = table.copy()
    if "fidelity" not in table:
        table["fidelity"] = [NOT_RECORDED if seeds else "" for seeds in table["n"]]
    if "calibration" not in table:
        had_verdict = (table["n"] > 0) & (table["verdict"] != verdicts.DEMONSTRATION)
        table["calibration"] = [NOT_RECORDED if each else "" for each in had_verdict]
    if "own_settings" not in table and "differences" in table:
        differences = table["differences"].fillna("").astype(str)
        coverage = differences.str.extract(_COVERAGE.pattern).astype(float)
        table["settings_run"] = coverage[0]
        table["settings_claimed"] = coverage[1]
        table["own_settings"] = differences.str.endswith(_OWN_SETTINGS)
    if "stand_in" not in table:
        texts = table.reindex(columns=["fidelity", "data", "differences"]).astype("string").fillna("")
        table["stand_in"] = [_was_stand_in(*row) for row in texts.itertuples(index=False)]
    return table


def _was_stand_in(level: str, data: str, differences: str) -> bool:
    """Infer whether the data of a row were a stand-in, for releases that stored the notes without their kinds."""
    return level != AS_PUBLISHED and any(marks_stand_in(note) and note in differences for note in phrases(data))


def grounds_from_sentences(result: ClaimResult) -> Grounds:
    """Recover those grounds of a result on which its outcome and its summary depend."""
    return Grounds(
        reasons=tuple(_reasons(result.note)),
        differences=tuple(_differences(result)),
        data_sets=tuple(phrases(result.ran)[:1]),
        left_out=tuple(filter(None, result.left_out.split(", "))),
    )


def _reasons(note: str) -> Iterator[reasons.ClaimReason]:
    if note.startswith(_TUNING_ERROR):
        yield reasons.WithinTuningError(math.nan, ACCURACY)  # the size is shown only in the stored note itself
    if found := _INCOMPLETE_TUNING.search(note):
        yield reasons.IncompleteTuning(_flaws(found[1]))
    if found := _OPEN_SEARCHES.search(note):
        yield reasons.OpenSearches(_flaws(found[1]))


def _flaws(text: str) -> tuple[reasons.MethodFlaw, ...]:
    return tuple(reasons.MethodFlaw(method, flaw) for method, flaw in _METHOD_FLAW.findall(text))


def _differences(result: ClaimResult) -> Iterator[Difference]:
    texts = phrases(result.differences)
    notes_on_data = phrases(result.data)
    for position, text in enumerate(texts, start=1):
        if result.own_settings and position == len(texts):  # that caveat was always listed last
            yield OwnSettings(AS_PUBLISHED)
        elif coverage := _COVERAGE.fullmatch(text):
            yield PartOfSettings(REDUCED, int(coverage[1]), int(coverage[2]))
        else:
            is_harmless = text in notes_on_data or text.startswith(_PRECISION) or text.endswith(_LEFT_OPEN)
            yield StoredDifference(result.fidelity, text, is_of_setting=not is_harmless)
