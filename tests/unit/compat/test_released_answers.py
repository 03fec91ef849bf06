"""The answers of release 0.2.0 in words, made from tables of claims where the truth is known."""

import re

import pandas as pd
import pytest
from outagefl.analysis.claims.verdict_table import read_claims as read_claims_table

from outagefl.compat.answers import format_answers, papers
from outagefl.study.config import read_claims
from tests.paths import CONFIG
from tests.support.headlines import MIXED, results


def answers(outcomes, **more):
    """Study → the sentences that answer whether it holds and whether its idea helps, and the conditions."""
    return {
        paper.study: [
            *(" ".join(answer[1:3]).replace("\u00a0", " ") for answer in (paper.lead, paper.reason)),
            paper.tested,
        ]
        for paper in papers(results(outcomes, **more))
    }


GAIN = "Gain of SFG-Cut over DFedAvg"


@pytest.mark.parametrize(
    ("verdict", "fidelity", "word"),
    [
        ("reproduced", "as published", "Yes"),
        ("direction only", "as published", "Yes, smaller"),
        ("direction holds, size open", "as published", "The direction holds, the size is open"),
        ("not reproduced", "as published", "No"),
        ("not reproduced", "reduced", "In reduced runs, no"),
        ("reproduced", "reduced", "In reduced runs, yes"),
    ],
)
def test_a_paper_is_answered_by_the_verdicts_of_its_lead_and_its_reason(verdict, fidelity, word):
    outcomes = {"S3": (verdict, 3.0, 0.5), "S-receiver": (verdict, -2.0, 0.5)}
    lead, reason, tested = answers(outcomes, fidelity=fidelity)["sfg"]
    ablation = read_claims(CONFIG / "claims.yaml")["sfg"]["S-receiver"]["headline"]
    assert lead.startswith(f"{word}. {GAIN}")
    assert re.search(r": 3\.0 points\D+95 %\D+2\.5 to 3\.5\D+published 4\.0\.$", lead)
    assert reason.startswith(f"{word}. {ablation}")
    assert re.search(r": −2\.0 points\D+95 %\D+−2\.5 to −1\.5\D+published 2\.1\.$", reason)
    assert tested.split("; ") == ["EMNIST", "100 clients", "100 rounds", "10 seeds", "12.0 CPU-minutes"]


def test_a_demonstration_says_neither_yes_nor_no():
    outcomes = {name: ("demonstration", *numbers) for name, (_, *numbers) in MIXED.items()}
    table = results(outcomes, fidelity="demonstration")
    text = format_answers(table)
    assert "does not judge the paper" in " ".join(text.split())
    assert "−2.0" in text
    assert not re.search(r"\b(yes|no|holds?|help|reproduced|published)\b", text, re.IGNORECASE)


def test_stored_verdicts_without_a_fidelity_are_no_answers(tmp_path):
    results(MIXED).drop(columns="fidelity").to_csv(tmp_path / "claims.csv")
    told = format_answers(read_claims_table(tmp_path / "claims.csv"))
    assert f"Measured. {GAIN}: 3.0" in told
    assert "Does it hold?" not in told


def test_what_was_not_run_answers_nothing():
    found = answers({})
    assert list(found) == ["sfg", "fedswe", "dflaa"]
    for lead, reason, tested in found.values():
        assert lead.startswith("Not run at this scale. ")
        assert reason.startswith("Not run at this scale. ")
        assert tested == "–"


def test_of_two_leading_claims_the_first_that_was_run_answers():
    order = ("reproduced", 1.2, 0.5)
    assert answers({"D3-order": order})["dflaa"][0].startswith("Yes. Smallest lead")
    both = answers({"D3-order": order, "D3-emnist-50": ("not reproduced", -1.0, 0.5)}, seeds=1)["dflaa"]
    assert both[0].startswith("No. Lead over SWIFT")
    assert both[2].endswith("; 1 seed; 12.0 CPU-minutes")


def test_runs_under_the_protocol_of_the_released_code_answer_nothing():
    table = results({"D3-emnist-50": ("reproduced", 6.0, 1.0)})
    released = table.assign(protocol="released", verdict="not reproduced")
    assert list(papers(pd.concat([released, table]))) == list(papers(table))


def test_an_answer_that_rests_on_diverged_runs_says_so():
    table = results(MIXED).astype({"diverged": object})
    table.loc[table["id"] == "S3", "diverged"] = "training diverged: DFedAvg (2)"
    assert next(papers(table)).lead.word == "Yes, smaller, but training diverged: DFedAvg (2)."


def test_a_close_call_says_how_many_seeds_it_would_take():
    table = results({"S3": ("too close to call here", 0.3, 0.5)})
    table.loc[table["id"] == "S3", "seeds_needed"] = 61.0
    assert re.match(r"Too close\D+61 seeds", next(papers(table)).lead.word)


def test_a_terminal_shows_the_same_answers():
    lines = format_answers(results(MIXED)).splitlines()
    assert lines[0].startswith("SFG: ")
    assert lines[1].split(maxsplit=3)[:3] == ["Does", "it", "hold?"]
    assert lines[2].endswith("4.0.")
    assert lines.count("") == 2
