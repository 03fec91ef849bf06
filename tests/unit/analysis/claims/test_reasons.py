"""Reasons are fields: each has a sentence, survives the files, and decides alike however its sentence is worded."""

import json
import math
from dataclasses import dataclass, replace

import pytest

from outagefl.analysis.claims import outcomes, reasons, verdicts
from outagefl.analysis.claims.evaluation import judge_claims
from outagefl.analysis.claims.stored import read_claims
from outagefl.analysis.claims.verdicts import COLUMNS, ClaimResult, Grounds, from_table, to_table
from outagefl.analysis.measurements import differences
from outagefl.analysis.measurements.fidelity import AS_PUBLISHED, DEMONSTRATION, REDUCED
from outagefl.analysis.measurements.score import ACCURACY, Score
from outagefl.analysis.report.summary.finding import findings
from outagefl.analysis.steps.claims import write_verdicts
from outagefl.analysis.tables.engine.writers import write_csv
from outagefl.analysis.wording.claims import describe_fidelity, describe_incomplete_tuning
from outagefl.analysis.wording.outcomes import describe_outcome
from outagefl.analysis.wording.reasons import sentence, with_sentences
from outagefl.errors import DataError
from tests.unit.analysis.claims.test_evaluation import experiment, gain

FLAWS = (reasons.MethodFlaw("A (new)", "highest learning rate, lowest momentum"), reasons.MethodFlaw("B", "lowest k"))
NETWORK = differences.ChangedSetting(REDUCED, "model", differences.ComponentValue("dense", (("hidden", "[9]"),)), None)
ROUNDING = differences.ChangedSetting(AS_PUBLISHED, "training.precision", "tf32", "float32")
LEFT_OPEN = differences.UnpublishedValue(AS_PUBLISHED, "training.learning_rate", "0.2")
PART = differences.PartOfSettings(REDUCED, 1, 24)
STAND_IN = differences.DataNote(REDUCED, "JPEG", is_stand_in=True)
OWN = differences.OwnSettings(AS_PUBLISHED)
DIFFERENCES = (
    *(NETWORK, ROUNDING, LEFT_OPEN, PART, STAND_IN, OWN),
    differences.TunedSetting(REDUCED, "rule.k"),
    differences.OtherCandidates(DEMONSTRATION, "rule.k"),
    differences.OtherNormalisation(REDUCED, we_have_constants=False, paper_has_constants=True),
    differences.OtherScoringWindow(REDUCED, 20, 0.1),
    differences.NoFullSetting(DEMONSTRATION, "A"),
    differences.DeclaredDemonstration(DEMONSTRATION, "a toy"),
    differences.StoredDifference(REDUCED, "another network", is_of_setting=True),
)
GAPS = (
    *(reasons.MissingMethod("a"), reasons.MissingFactor("task"), reasons.MissingLevel("task", "svhn")),
    *(reasons.NoClaimedLevel("task", ("svhn", "mnist")), reasons.SingleLevel("task"), reasons.NoCompleteSetting()),
)
REASONS = (
    reasons.WithinTuningError(0.02, Score("rmse", "m", False, 2)),
    reasons.NotSignificantAfterCorrection((0.0, 4.5)),
    *(reasons.NotTuned(), reasons.IncompleteTuning(FLAWS), reasons.OpenSearches(FLAWS)),
    *(reasons.MissingRuns(gap, "main", "mine/collapse") for gap in GAPS),
    *(reasons.NeedsScale("paper"), reasons.NeedsFullSetting((NETWORK,)), reasons.TooLittleData("too short")),
    *(reasons.NoPublishedEffectInPart(), reasons.NoPublishedValueForPart()),
    *(reasons.PublishedValueOfPart(), reasons.DirectionOnlyForPart(), reasons.StrongestBaselineCollapses("A")),
    reasons.CollapsedBaseline("A", "svhn", 10.0, 62.2, ACCURACY, reasons.PublishedStanding(60.0, 1, 2)),
    *(reasons.ShownComparison("A", 2, is_best=True), reasons.DecidingComparison("B", math.inf, -math.inf, 3.0)),
    *(reasons.BestCandidate("A", 3), reasons.OneSeed(), reasons.TargetNotReached(1, 5), reasons.NoSpread()),
    *(reasons.CountedWins(9, 7, 1, 2, 1, 0.25), reasons.Misprint("(5)"), reasons.GivenNote("=1+1; née")),
)
LEAD = ClaimResult(
    **{"id": "C", "study": "mine", "family": "headline", "role": "lead", "headline": "gain", "unit": "points"},
    **{"verdict": "reproduced", "ours": 2, "low": 1, "high": 3, "published": 2.5, "n": 5, "fidelity": REDUCED},
    **{"ran": "digits, MNIST; 5 clients", "data": "JPEG", "typed_grounds": Grounds(data_sets=("digits", "MNIST"))},
)


def with_differences(*found, **changes):
    return replace(LEAD, **changes).with_grounds(replace(LEAD.grounds, differences=found))


CASES = {
    "within tuning error": LEAD.undecided_because(reasons.WithinTuningError(2.5, ACCURACY)),
    "missing step size": replace(LEAD, verdict="tuning incomplete").with_reasons(reasons.IncompleteTuning(FLAWS)),
    "open search": replace(LEAD, verdict="uncalibrated").with_reasons(reasons.OneSeed(), reasons.OpenSearches(FLAWS)),
    "harmless differences": with_differences(PART, STAND_IN, ROUNDING, LEFT_OPEN),
    "part without a verdict": with_differences(PART, verdict="uncalibrated"),
    "reduced": with_differences(NETWORK, OWN, own_settings=True),
}


def shown(file):
    """All that readers see of the only claim in a file, and that depends on its reasons."""
    table = read_claims(file)
    [result] = from_table(table)
    caveat = findings(table)["mine"].caveat
    return describe_outcome(result), describe_incomplete_tuning(result), describe_fidelity(result), caveat


def stored(result, folder):
    write_verdicts(to_table([result]), folder / "claims.csv")
    return folder / "claims.csv"


def concrete_classes(module, base):
    own = [each for each in vars(module).values() if isinstance(each, type) and issubclass(each, base)]
    return set(own) - {base, reasons.Undecided}


def test_the_examples_cover_every_reason_and_difference():
    assert set(map(type, REASONS)) == concrete_classes(reasons, reasons.ClaimReason)
    assert set(map(type, GAPS)) == concrete_classes(reasons, reasons.Gap)
    assert set(map(type, DIFFERENCES)) == concrete_classes(differences, differences.Difference)


def test_all_grounds_have_sentences_and_survive_the_files(tmp_path):
    written = with_sentences(LEAD.with_grounds(Grounds(REASONS, DIFFERENCES, ("digits",), ("A, new",), "A (2)")))
    [read] = from_table(read_claims(stored(written, tmp_path)))
    assert read.typed_grounds == written.grounds
    assert with_sentences(read).note == written.note
    assert (tmp_path / "claims.csv").read_text().splitlines()[0].split(",") == COLUMNS
    json.loads((tmp_path / "claims.json").read_text(), parse_constant=pytest.fail)  # any JSON parser can read it


def test_an_untested_claim_says_which_runs_are_missing():
    sentences = [sentence(reasons.MissingRuns(gap, "main")) for gap in GAPS]
    assert sentences == [
        "at this scale, the experiment main has no runs of a",
        "at this scale, the experiment main has no runs that vary task",
        "at this scale, the experiment main has no runs with task svhn",
        "at this scale, the experiment main has no runs with task svhn or mnist",
        "at this scale, the experiment main has runs with only one level of task",
        "at this scale, the experiment main has no setting with all the runs that the claim compares",
    ]


def test_the_evaluation_gives_reasons_and_no_sentences(tmp_path):
    claims = {"Absent": gain(where={"task": "svhn"}), "Each": gain(each=["availability"], note="mine")}
    absent, each = judge_claims({"sfg": claims}, {"sfg/outages": experiment(tmp_path)}, None, "quick")
    assert absent.grounds.reasons == (reasons.MissingRuns(reasons.MissingFactor("task"), "outages"),)
    assert each.reason(reasons.ShownComparison).count == 2
    assert each.grounds.reasons[-1] == reasons.GivenNote("mine")
    assert absent.note == each.note == ""


@pytest.mark.parametrize("case", CASES)
def test_rewording_the_stored_sentences_changes_no_outcome(tmp_path, case):
    worded = with_sentences(CASES[case])
    reworded = replace(worded, note="in other words", differences="told differently", ran="5 clients on digits")
    assert shown(stored(reworded, tmp_path / "new")) == shown(stored(worded, tmp_path / "old"))


def test_a_note_that_reads_like_a_reason_is_none(tmp_path):
    noted = replace(LEAD, verdict=verdicts.UNRESOLVED, low=-1).with_reasons(reasons.GivenNote("within tuning error"))
    [read] = from_table(read_claims(stored(with_sentences(noted), tmp_path)))
    assert outcomes.undecided_reason(read) is None


# The sentences of CASES, as release 0.4.0 stored them.
FLAW_TEXT = "A (new) (highest learning rate, lowest momentum), B (lowest k)"
OLD_TEXTS = {
    "within tuning error": {"note": "within tuning error (2.5)"},
    "missing step size": {
        "note": f"tuning is incomplete for {FLAW_TEXT}, so add the missing step size to the search space"
    },
    "open search": {
        "note": "one seed: no interval and no test; "
        f"best trial on the edge of the search: {FLAW_TEXT}, so allow more trials or give ranges"
    },
    "harmless differences": {
        "differences": "1 of the claim's 24 settings; JPEG; precision tf32 instead of float32; "
        "learning rate 0.2, which the paper leaves open"
    },
    "part without a verdict": {"differences": "1 of the claim's 24 settings"},
    "reduced": {
        "differences": "network dense (hidden [9]) instead of none; "
        "the source gives no settings, so the full ones are our own"
    },
}


@pytest.mark.parametrize("case", CASES)
def test_a_table_of_an_earlier_release_gives_the_same_outcomes(tmp_path, case):
    write_csv(to_table([replace(CASES[case], **OLD_TEXTS[case])])[COLUMNS], tmp_path / "claims.csv")
    outcome, tuning, _, caveat = shown(stored(with_sentences(CASES[case]), tmp_path / "today"))
    old_outcome, old_tuning, _, old_caveat = shown(tmp_path / "claims.csv")
    assert (old_outcome, old_tuning, old_caveat) == (outcome, tuning, caveat)


def test_the_reasons_of_a_table_that_an_earlier_release_has_replaced_are_ignored(tmp_path):
    file = stored(with_sentences(CASES["within tuning error"]), tmp_path)
    write_csv(to_table([replace(LEAD, verdict=verdicts.TOO_CLOSE, low=-1)])[COLUMNS], file)
    assert shown(file)[0] == "undecided"


@pytest.mark.parametrize("content", ["", "[1]", '[{"digest": "", "grounds": {"kind": "Unknown"}}]'])
def test_damaged_reasons_are_named(tmp_path, content):
    file = stored(LEAD, tmp_path)
    (tmp_path / "claims.json").write_text(content)
    with pytest.raises(DataError, match=r"claims\.json: not the reasons for a table of claims"):
        read_claims(file)


def test_a_new_reason_for_undecided_needs_only_its_class_and_its_sentence(monkeypatch):
    @dataclass(frozen=True)
    class Unstable(reasons.Undecided):
        """The effect changes its sign during training."""

    result = LEAD.undecided_because(Unstable())
    with pytest.raises(NotImplementedError, match=r"wording\.reasons has no sentence for .*Unstable"):
        describe_outcome(result)
    monkeypatch.setattr("outagefl.analysis.wording.reasons.sentence", lambda _: "the sign changes")
    assert describe_outcome(result) == "undecided (the sign changes)"
