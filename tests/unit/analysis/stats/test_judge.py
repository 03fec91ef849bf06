"""``reproduce``, ``compare`` and ``rank`` say the same of the same runs, and the summary puts tuning first."""

import re

import numpy as np
import pandas as pd
import pytest
import yaml

from outagefl.analysis.claims.selection import TrainedExperiment
from outagefl.analysis.measurements import runs
from outagefl.analysis.measurements.fidelity import AS_PUBLISHED, Fidelity, FullExperiment, theory_check_fidelity
from outagefl.analysis.report.summary.finding import findings
from outagefl.analysis.report.summary.methods import read_methods
from outagefl.analysis.report.summary.studies import read_summaries
from outagefl.analysis.report.summary.terminal import format_summaries
from outagefl.analysis.stats import judge, ranking
from outagefl.analysis.steps.claims import evaluate
from outagefl.analysis.steps.comparisons import write_comparisons
from outagefl.analysis.tables import ranking as ranking_table
from outagefl.analysis.tables import wins
from outagefl.analysis.tables.engine.writers import write_csv
from outagefl.analysis.wording.advice import advise
from outagefl.analysis.wording.ranking import describe_ranking
from outagefl.conversion import as_model
from outagefl.interactive.compare import _results
from outagefl.study.formats.claim import Claim
from outagefl.study.settings import ExperimentAnalysis
from tests.support.synthetic_runs import server_spec, write_server_runs
from tests.support.tuned_runs import RATE, choice, write_experiment

NOISE = np.array([-1.0, 1.0, -0.5, 0.5])
BASE = 70 + np.arange(4.0)
FINE = choice((79.7, 80, 10))
COARSE = "none: tuning too coarse for equivalence"
SHOWN = {  # what readers see of each stored verdict ``none``
    f"{COARSE} (2.0)": "undecided: tuning too coarse for equivalence (2.0)",
    f"{COARSE} (0.4)": "undecided: tuning too coarse for equivalence (0.4)",
    "none: within tuning error (2.0)": "undecided: within tuning error (2.0)",
    "none: baseline not fully tuned": "not tested: baseline not fully tuned",
    "none: not enclosed (highest learning rate)": (
        "not tested: best value at the edge of the search (highest learning rate)"
    ),
    "none: server learning rate not tuned": "not tested: server learning rate not tuned",
    "none: nothing was tuned": "not tested: no equal tuning",
}
AT_EDGE = choice((70, 75, 80))


def reproduce(root, accuracies, choices=None, baseline="a"):
    """Write runs and their comparisons as ``reproduce`` does. Return their index, analysis settings and folder."""
    file = write_experiment(root, accuracies, choices)
    options = {"baseline": [baseline], "tail": 0.1, "equivalence_margin": 0.5, "figures": []}
    analysis = as_model(ExperimentAnalysis, options)
    output = {key: file.with_name(f"comparison.{key}") for key in ("tex", "html")}
    output["comparisons"] = file.with_name("comparisons.csv")
    write_comparisons(output, file, root, analysis=analysis, experiment="mine/main", title="Main")
    return runs.read_index(file), analysis, file.parent


@pytest.mark.parametrize(
    ("level", "behind", "choices", "expected", "mark"),
    [
        ("tuned", 5 + NOISE / 10, {}, "worse", "***"),
        ("tuned", 0.1 + NOISE / 10, {"a": FINE, "b": FINE}, "equivalent", ""),
        ("tuned", 0.1 + NOISE / 10, {"a": FINE}, f"{COARSE} (2.0)", ""),
        ("tuned", 0.1 + NOISE / 10, {"a": choice((79.56, 80, 10)), "b": FINE}, f"{COARSE} (0.4)", ""),
        ("tuned", 1 + 3 * NOISE, {}, "undecided", ""),
        ("tuned", 0 * NOISE, {}, "undecided", ""),
        ("tuned", 1 + NOISE / 10, {}, "none: within tuning error (2.0)", "†"),
        ("tuned", 5 + NOISE, {"a": AT_EDGE}, "none: baseline not fully tuned", "†"),
        ("tuned", 5 + NOISE, {"b": choice((70, 75, 80), [RATE])}, "none: not enclosed (highest learning rate)", "†"),
        ("tuned", 5 + NOISE, {"b": choice(keys=[RATE])}, "none: server learning rate not tuned", "†"),
        ("untuned", 5 + NOISE, {}, "none: nothing was tuned", "†"),
    ],
)
def test_all_three_give_the_same_runs_the_same_verdict(tmp_path, level, behind, choices, expected, mark):
    index, analysis, folder = reproduce(tmp_path, {level: {"a": BASE, "b": BASE - behind}}, choices)
    verdict, _, reason = expected.partition(": ")
    shown = SHOWN.get(expected, expected)
    word, _, why = shown.partition(": ")

    stored = pd.read_csv(folder / "comparisons.csv", keep_default_na=False).iloc[-1]
    assert (stored["verdict"], stored["reason"]) == (verdict, reason)
    assert stored["decision"] == ("worse" if mark else "unresolved" if verdict == "undecided" else "equivalent")
    difference, compared = _results(index, tmp_path, analysis).table.iloc[-1, -2:]
    assert (compared, difference.lstrip("−0123456789.")) == (shown, mark)
    page = (folder / "comparison.html").read_text()
    assert f">{difference}<" in page
    assert (f">{shown}<" if level == "tuned" else "A lead without equal tuning") in page

    summary = read_methods(folder, "Main")
    assert summary.overall[-1].differences[0].endswith(f"{word} (1)" if reason else verdict)
    assert not reason or summary.notes[0].lower().startswith(f"(1) {why}")

    write_csv(ranking_table.tabulate(index, tmp_path, tail=0.1, equivalence_margin=0.5).tidy, tmp_path / "ranking.csv")
    ranked = ranking.read_ranking(tmp_path / "ranking.csv")
    assert tuple(ranked.iloc[-1][["verdict", "reason"]]) == (verdict, reason)
    assert shown.startswith(ranking_table.for_readers(ranked)["verdict"].iloc[-1])
    assert ("is significantly ahead" in describe_ranking(ranked)[0]) == (verdict == "worse")
    assert ("Provisional" in advise(ranked)[0]) == (level == "untuned" or reason.endswith(("tuned", "rate)")))
    assert ("too coarse" in describe_ranking(ranked)[0]) == expected.startswith(COARSE)


@pytest.mark.parametrize(
    ("level", "lead", "choices", "of_claim", "of_pair"),
    [
        ("untuned", 5, {}, r"Not tested \(no equal tuning\)\. Without equal tuning, the lead is 5\.0", "not tested"),
        ("tuned", 5, {}, r"Holds\.", "better"),
        ("tuned", -5, {}, r"Does not hold\.", "worse"),
        ("tuned", 1, {}, r"Undecided \(within tuning error\)", "undecided"),
        ("tuned", -1, {}, r"Undecided \(within tuning error\)", "undecided"),
        ("tuned", 5, {"a": choice(keys=[RATE])}, "Not tested.*server learning rate not tuned.*add the", "not tested"),
    ],
)
def test_a_claim_in_own_settings_agrees_with_the_table(tmp_path, monkeypatch, level, lead, choices, of_claim, of_pair):
    monkeypatch.setattr(TrainedExperiment, "fidelity", lambda *_: Fidelity(AS_PUBLISHED, own_settings=True))
    index, *_ = reproduce(tmp_path, {level: {"a": BASE, "b": BASE + lead + NOISE / 10}}, choices)
    statistic = {"kind": "gain", "method": "b", "baseline": "a"}
    claim = Claim(None, "points", headline="Lead", role="lead", experiment="main", statistic=statistic)
    claims = evaluate(
        {"mine": {"C": claim}}, {"mine/main": TrainedExperiment(index, tmp_path, 0.1, 0.5)}, None, "quick"
    )
    assert re.match(of_claim, str(findings(claims)["mine"].statements[0]))
    pair = judge.judged_comparisons(index, tmp_path, 0.1, ["a"], 0.5).iloc[-1]
    assert judge.Verdict.of_row(pair).outcome == of_pair


@pytest.mark.parametrize(
    ("stated", "cited", "outcome"),
    [
        ({}, {}, "Not tested (no equal tuning)"),
        ({}, {"quote": "B beats A"}, "Holds"),
        ({}, {"published": 5}, "Holds"),
        ({"own_settings": False}, {}, "Holds"),
        ({"own_settings": True}, {"published": 5}, "Not tested (no equal tuning)"),
    ],
)
def test_an_untuned_lead_holds_only_at_the_settings_of_a_paper(tmp_path, monkeypatch, stated, cited, outcome):
    monkeypatch.setattr(
        TrainedExperiment, "fidelity", lambda self, *_: theory_check_fidelity({}, "", self.full.settings)
    )
    index, *_ = reproduce(tmp_path, {"untuned": {"a": BASE, "b": BASE + 5 + NOISE / 10}})
    claim = {"published": None, "unit": "points", "headline": "Lead", "role": "lead", "experiment": "main", **cited}
    claim["statistic"] = {"kind": "gain", "method": "b", "baseline": "a"}
    experiment = TrainedExperiment(index, tmp_path, 0.1, 0.5, full=FullExperiment("mine", "main", stated))
    claims = evaluate({"mine": {"C": claim}}, {"mine/main": experiment}, None, "quick")
    assert str(findings(claims)["mine"].statements[0]).startswith(outcome)


@pytest.mark.parametrize(("factor", "is_shown"), [("rule.k", False), ("links.loss", True)])
def test_means_over_the_variants_of_a_method_stand_only_in_csv_files(tmp_path, factor, is_shown):
    settings = [({factor: level}, server_spec("svhn")) for level in "01"]
    file = write_server_runs(tmp_path, {"a": [[0.5], [0.6]], "b": [[0.7], [0.9]]}, rounds=[20], settings=settings)
    options = {"baseline": ["a"], "tail": 0.1, "equivalence_margin": 0.5}
    output = {key: tmp_path / f"table.{key}" for key in ("tex", "html", "comparisons")}
    write_comparisons(output, file, tmp_path, analysis=options, experiment="mine/main", title="Main")
    assert ["all settings" in path.read_text() for path in output.values()] == [is_shown, is_shown, True]
    table = wins.tabulate(runs.read_index(file), tmp_path, **options)
    assert "all settings" in set(table.tidy["setting"])
    assert ("all settings" in table.shown.index) == is_shown


def test_a_pooled_comparison_needs_complete_tuning_in_every_setting(tmp_path):
    parts = []
    for name, choices in (("x", {}), ("y", {"b": AT_EDGE})):
        file = write_experiment(tmp_path / name, {"tuned": {"a": BASE, "b": BASE + 5 + NOISE}}, choices)
        part = runs.read_index(file)
        parts.append(part.assign(place=name, run=f"{name}/" + part["run"]))
    judged = judge.judged_comparisons(pd.concat(parts, ignore_index=True), tmp_path, 0.1, ["a"], 0.5)
    verdicts = judged.query("method == 'b'").set_index("setting")["verdict"]
    assert verdicts.to_dict() == {"x": "better", "y": "none", "all settings, tuned": "none"}


def test_an_undecided_difference_whose_interval_excludes_zero_has_its_reason(tmp_path):
    methods = {"a": BASE, "b": BASE + 1.6 + NOISE, "c": BASE + 3 * NOISE}
    index, analysis, folder = reproduce(tmp_path, {"tuned": methods})
    expected = "undecided: not significant after correction"
    assert list(_results(index, tmp_path, analysis).table.iloc[1:, -1]) == [expected, "undecided"]
    assert expected in (folder / "comparison.tex").read_text().replace("\\\\", " ")
    summary = read_methods(folder, "Main")
    assert summary.overall[0].differences == ("+1.60 [+0.15,\u00a0+3.05] undecided (1)",)
    assert re.match(r"\(1\) Not significant after correction.*the interval is not", summary.notes[0])
    ranked = ranking_table.tabulate(index, tmp_path, tail=0.1, equivalence_margin=0.5).tidy
    assert (ranked.loc[ranked["verdict"] == "undecided", "high"] > 0).all()  # its intervals are corrected too


@pytest.mark.parametrize(("level", "reason"), [("tuned", "outagefl report"), ("untuned", "No equal tuning")])
def test_stored_comparisons_without_verdicts_open_and_declare_no_winner(tmp_path, level, reason):
    *_, folder = reproduce(tmp_path, {level: {"a": BASE, "b": BASE + 5 + NOISE}})
    file = folder / "comparisons.csv"
    write_csv(pd.read_csv(file).drop(columns=["verdict", "reason", "tuning_flaw"]), file)
    summary = read_methods(folder, "Main")
    assert summary.overall[0].differences[0].endswith("not tested (1)")
    assert reason in summary.notes[0]


def focus(root, *, has_claim):
    """Summarise a lead of 13.9 points that becomes −0.9 with tuning, which is incomplete for a third method."""
    means = {
        "untuned": {"focus": 35.2, "scaffold": 21.3, "fedau": 20.5},
        "tuned": {"focus": 41.0, "scaffold": 41.9, "fedau": 37.4},
    }
    accuracies = {
        level: {method: mean + (0.9 * NOISE if method == "focus" else 0 * NOISE) for method, mean in own.items()}
        for level, own in means.items()
    }
    index, _, folder = reproduce(root, accuracies, {"fedau": AT_EDGE}, baseline="scaffold")
    study = {"title": "FOCUS", "experiments": {"main": {}}}
    (root / "quick/config.yaml").write_text(yaml.safe_dump({"study_settings": {"mine": study}}))
    if has_claim:
        claim = Claim(
            **{"text": "FOCUS leads", "source": "made up", "headline": "lead", "role": "lead", "experiment": "main"},
            **{"says": "effect", "published": None, "unit": "points"},
            statistic={"kind": "ordering", "order": ["focus", ["scaffold", "fedau"]]},
        )
        claims = evaluate(
            {"mine": {"C": claim}}, {"mine/main": TrainedExperiment(index, root, 0.1, 0.5)}, None, "quick"
        )
        write_csv(claims, root / "quick/claims.csv")
    return " ".join(format_summaries(read_summaries(folder.parents[1])).split())


def test_the_summary_says_first_that_tuning_removes_the_lead_and_how_to_complete_the_tuning(tmp_path):
    assert re.search(
        r"This run Equal tuning removes the lead\. The estimate goes from 13\.9 to −0\.90 points\. "
        r"Not tested \(tuning incomplete\)\. With equal tuning, the lead is −0\.90 points \[.*?\]\. "
        r"The best trial of FedAU \(highest learning rate.*?\) lies on the edge of the search, so allow more trials.*"
        r"Holds\. Without equal tuning, the lead is 13\.9 points",
        focus(tmp_path, has_claim=True),
    )


def test_a_study_without_claims_says_so_above_its_table(tmp_path):
    text = focus(tmp_path, has_claim=False)
    assert text.startswith("FOCUS Equal tuning removes the lead of focus over SCAFFOLD: +13.90 points become −0.90.")
    assert "Tuning is incomplete for FedAU, so allow more trials" in text
