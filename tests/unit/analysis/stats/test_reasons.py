"""The reason for a missing verdict is a field, so its stored code and its words for readers are independent."""

import pandas as pd
import pytest

from outagefl.analysis.stats.judge import NONE, Verdict
from outagefl.analysis.stats.reasons import Cause, Reason, from_code, has_cause, to_code
from outagefl.analysis.wording import verdicts

STORED = {
    "": None,
    "nothing was tuned": Reason(Cause.NOT_TUNED),
    "not enclosed (highest learning rate, lowest k)": Reason(Cause.NOT_ENCLOSED, "highest learning rate, lowest k"),
    "learning rate and server learning rate not tuned": Reason(
        Cause.STEP_SIZE_FIXED, "learning rate and server learning rate"
    ),
    "baseline not fully tuned": Reason(Cause.BASELINE_NOT_TUNED),
    "within tuning error (2.0)": Reason(Cause.TUNING_ERROR, "2.0"),
    "tuning too coarse for equivalence (0.4)": Reason(Cause.TOO_COARSE, "0.4"),
    "not significant after correction": Reason(Cause.CORRECTED),
    "a code of a later release": Reason(Cause.UNKNOWN, "a code of a later release"),
}


@pytest.mark.parametrize("code", STORED)
def test_the_codes_of_released_files_are_read_and_written_unchanged(code):
    assert from_code(code) == STORED[code]
    assert to_code(STORED[code]) == code


def test_stored_reasons_are_selected_by_their_cause():
    codes = pd.Series(list(STORED))
    assert list(codes[has_cause(codes, Cause.TUNING_ERROR)]) == ["within tuning error (2.0)"]


def test_every_cause_has_words():
    assert verdicts.REASONS.keys() == set(Cause)


def test_other_words_change_neither_the_outcome_nor_the_stored_code(monkeypatch):
    monkeypatch.setitem(verdicts.REASONS, Cause.TUNING_ERROR, "finer tuning may reverse it")
    verdict = Verdict(NONE, Reason(Cause.TUNING_ERROR, "2.0"))
    assert verdicts.describe_verdict(verdict) == "undecided: finer tuning may reverse it (2.0)"
    assert Verdict.of_row(verdict.columns) == verdict
    assert verdict.columns["reason"] == "within tuning error (2.0)"
