"""The answers in words, made from tables of claims where the truth is known."""

import re
from textwrap import indent

import numpy as np
import pandas as pd
import pytest

from outagefl.analysis.claims.answers import capitalised, format_answers, format_number, papers
from outagefl.analysis.claims.evaluation import COLUMNS
from outagefl.analysis.claims.verdict_figure import draw
from outagefl.analysis.claims.verdict_table import read_claims as read_claims_table
from outagefl.analysis.claims.verdicts import FINDING, NOT_RUN, VERDICTS
from outagefl.analysis.drawing import save
from outagefl.study.config import read_claims, read_yaml
from tests.paths import CONFIG
from tests.support.drawing import assert_nothing_is_cut_off_or_overlaps
from tests.support.recorded_results import REPOSITORY

pytestmark = pytest.mark.usefixtures("theme")

RAN = {"sfg": "EMNIST; 100 clients; 100 rounds", "fedswe": "EMNIST; 100 clients; 150 rounds"}
RAN |= {"dflaa": "EMNIST; 20 clients; 120 seconds; 3 batches at a time"}


def results(outcomes, seeds=10, fidelity="as published"):
    """The table of all headline claims. ``outcomes``: id → verdict, our value and half the width of its interval.

    A claim without an outcome was not run.
    """
    rows = []
    for study, claims in read_claims(CONFIG / "claims.yaml").items():
        title = read_yaml(CONFIG / "studies" / f"{study}.yaml")["title"]
        for name, claim in claims.items():
            if "headline" in claim:
                verdict, ours, half = outcomes.get(name, (NOT_RUN, np.nan, np.nan))
                row = {key: value for key, value in claim.items() if key in COLUMNS}
                row |= {"id": name, "study": study, "paper": title, "family": "headline", "protocol": "paper"}
                row |= {"says": claim.get("says", FINDING if "finding" in claim else "effect"), "verdict": verdict}
                row |= {"ours": ours, "low": ours - half, "high": ours + half, "scale": "laptop"}
                row |= {
                    "n": 0 if verdict == NOT_RUN or "finding" in claim else seeds,
                    "ran": RAN[study],
                    "minutes": 30.0,
                    "cpu_minutes": 12.0,
                    "level": 0.95,
                    "fidelity": "" if verdict == NOT_RUN else fidelity,
                }
                rows.append(row)
    return pd.DataFrame(rows).reindex(columns=COLUMNS).astype({"published": float})


MIXED = {
    "S3": ("direction only", 3.0, 0.65),
    "S3-wins": ("reproduced", 100.0, 15.0),
    "S3-self": ("reproduced", 1.4, 0.8),
    "S4-behind": ("direction only", 1.0, 0.6),
    "S5": ("reproduced", 19.2, 0.9),
    "F2-km": ("not reproduced", -2.04, 1.3),
    "F3": ("direction only", 4.1, 2.0),
    "FP-order": ("not reproduced", -3.3, 1.1),
    "FP-interpolation": ("unresolved", 1.8, 2.1),
    "D3-order": ("unresolved", 0.19, 0.9),
    "D3-emnist-50": ("reproduced", 6.6, 1.9),
    "D3-local-fill": ("not reproduced", -1.3, 0.7),
    "D3-ipw": ("negligible", 0.04, 0.03),
}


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
    outcomes = {"S3": (verdict, 3.0, 0.5), "S3-self": (verdict, -2.0, 0.5)}
    lead, reason, tested = answers(outcomes, fidelity=fidelity)["sfg"]
    ablation = read_claims(CONFIG / "claims.yaml")["sfg"]["S3-self"]["headline"]
    assert lead.startswith(f"{word}. {GAIN}")
    assert re.search(r": 3\.0 points\D+95 %\D+2\.5 to 3\.5\D+published 4\.0\.$", lead)
    assert reason.startswith(f"{word}. {ablation}")
    assert re.search(r": −2\.0 points\D+95 %\D+−2\.5 to −1\.5\W*$", reason)
    assert tested.split("; ") == ["EMNIST", "100 clients", "100 rounds", "10 seeds", "12.0 CPU-minutes"]


def test_a_demonstration_says_neither_yes_nor_no():
    outcomes = {name: ("demonstration", *numbers) for name, (_, *numbers) in MIXED.items()}
    table = results(outcomes, fidelity="demonstration")
    figure = draw(table)
    drawn = " ".join([figure.get_suptitle(), *(text.get_text() for axes in figure.axes for text in axes.texts)])
    for text in (format_answers(table), drawn):
        assert "does not judge the paper" in " ".join(text.split())
        assert "−2.0" in text
        assert not re.search(r"\b(yes|no|holds?|help|reproduced|published)\b", text, re.IGNORECASE)


def test_stored_verdicts_without_a_fidelity_are_no_answers(tmp_path):
    results(MIXED).drop(columns="fidelity").to_csv(tmp_path / "claims.csv")
    told = format_answers(read_claims_table(tmp_path / "claims.csv"))
    assert f"Measured. {GAIN}: 3.0" in told
    assert "Does it hold?" not in told


def test_numbers_and_symbols_keep_their_meaning():
    assert [format_number(value) for value in (0.019, 1234, -2.04, 0, np.inf)] == ["0.019", "1,234", "−2.0", "0.0", "∞"]
    assert [capitalised(text) for text in ("β is small", "gain")] == ["β is small", "Gain"]


def test_what_was_not_run_answers_nothing():
    found = answers({})
    assert list(found) == ["sfg", "fedswe", "dflaa"]
    for lead, reason, tested in found.values():
        assert lead.startswith("Not run at this scale. ")
        assert reason.startswith("Not run at this scale. ")
        assert tested == "–"


def test_of_two_leading_claims_the_first_that_was_run_answers():
    order = ("reproduced", 1.2, 0.5)
    assert answers({"D3-order": order})["dflaa"][0].startswith("Yes. Least lead")
    both = answers({"D3-order": order, "D3-emnist-50": ("not reproduced", -1.0, 0.5)}, seeds=1)["dflaa"]
    assert both[0].startswith("No. Lead over SWIFT")
    assert both[2].endswith("; 1 seed; 12.0 CPU-minutes")


def test_runs_under_the_protocol_of_the_released_code_answer_nothing():
    table = results({"D3-emnist-50": ("reproduced", 6.0, 1.0)})
    released = table.assign(protocol="released", verdict="not reproduced")
    assert list(papers(pd.concat([released, table]))) == list(papers(table))
    assert len(draw(pd.concat([released, table])).axes) == 1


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


@pytest.mark.slow
def test_the_figure_names_the_headline_claims_in_words(tmp_path):
    figure = draw(results(MIXED))
    assert_nothing_is_cut_off_or_overlaps(figure)
    texts = [text.get_text() for axes in figure.axes for text in axes.texts]
    assert texts[:3] == [RAN["sfg"], GAIN, "Yes, smaller: 3.0\u00a0points, published 4.0"]
    assert len(texts) == 2 * len(MIXED) + len(RAN)
    assert not [text for text in texts if any(name in text.split() for name in MIXED)]
    save(figure, tmp_path / "claims.pdf", tmp_path / "claims.png")


@pytest.mark.slow
@pytest.mark.parametrize("verdict", [verdict for verdict in VERDICTS if verdict not in (NOT_RUN, "misprint")])
def test_the_figure_of_one_claim_with_an_endless_interval(verdict):
    assert_nothing_is_cut_off_or_overlaps(draw(results({"S3": (verdict, 3.0, np.inf)})))


def test_the_figure_of_claims_that_were_all_not_run():
    [text] = draw(results({})).texts
    assert text.get_text() == "No headline claim was run."


def test_the_manual_shows_the_answers_of_quick():
    """``quick.csv`` has the headline claims of a whole run."""
    answers = format_answers(read_claims_table(REPOSITORY / "tests" / "data" / "quick.csv"))
    assert indent(answers, "    ") in (REPOSITORY / "docs/reference/outputs.md").read_text()
