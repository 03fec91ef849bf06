"""The summary that ends ``outagefl reproduce``: outcomes, findings, ranked methods and recorded evidence."""

import re
from dataclasses import replace
from textwrap import indent

import numpy as np
import pandas as pd
import pytest
import yaml

from outagefl.analysis.claims import outcomes
from outagefl.analysis.claims.verdicts import VERDICTS, ClaimResult, to_table
from outagefl.analysis.measurements import runs
from outagefl.analysis.report.cards import Card
from outagefl.analysis.report.summary.finding import findings
from outagefl.analysis.report.summary.studies import read_summaries
from outagefl.analysis.report.summary.terminal import format_summaries
from outagefl.analysis.stats.comparisons import comparisons
from outagefl.analysis.stats.reasons import Cause
from outagefl.analysis.tables.engine.writers import write_csv
from outagefl.analysis.tables.standard import claims as verdict_table
from outagefl.analysis.wording.claims import capitalised, format_number
from outagefl.commands.claims import format_claims
from outagefl.commands.results import show_results
from outagefl.errors import DataError
from outagefl.study.config import read_yaml
from outagefl.study.formats.claim import AT_LEAST, AT_MOST
from tests.paths import CONFIG, REPOSITORY
from tests.support.headlines import results

LEAD = ClaimResult(
    **{"id": "C", "study": "mine", "family": "headline", "role": "lead", "headline": "gain", "text": "Mine wins"},
    **{"verdict": "reproduced", "ours": 2, "low": 1, "high": 3, "published": 2.5, "unit": "points", "n": 5},
    **{"ran": "digits; 5 clients", "fidelity": "as published", "calibration": "passed", "experiment": "main"},
)
EXCLUDES = "the interval excludes {}, but the corrected p-value is not significant"


def plain(text):
    return str(text).replace("\u00a0", " ")


def finding(*claims):
    return findings(to_table(claims))["mine"]


def listed(*claims):
    """The outcome of each claim, by id, as ``outagefl claims`` lists it."""
    rows = [re.split(" {2,}", line) for line in format_claims(to_table(claims), 200).splitlines()]
    return {row[0]: row[1] for row in rows if len(row) > 1 and row[0] != "claim"}


def store(folder, studies, claims=None, settings=("only",), tuned=False, baselines="a"):
    """Write results in which method ``b`` is two points ahead of the baseline ``a``, and ``c`` one point behind."""
    for study, content in studies.items():
        for experiment in content["experiments"]:
            scores = pd.DataFrame(
                {
                    "setting": setting,
                    "method": method,
                    "seed": seed,
                    "value": 80 + place + gain * (1 + (seed - 1) / 100) + seed,
                }
                for place, setting in enumerate(settings)
                for method, gain in (("a", 0), ("b", 2), ("c", -1))
                for seed in range(3)
            )
            table = comparisons(scores, list(baselines), 0.5)
            table = table.assign(
                verdict=table["decision"] if tuned else "none", reason="" if tuned else Cause.NOT_TUNED.value
            )
            write_csv(table, folder / study / experiment / "comparisons.csv")
            index = scores[["method", "seed"]].assign(study=study, experiment=experiment, run="runs/none", checksum="")
            write_csv(
                index.assign(hyperparameters="tuned") if tuned else index, folder / study / experiment / "runs.csv"
            )
    (folder / "config.yaml").write_text(yaml.safe_dump({"study_settings": studies}, sort_keys=False))
    write_csv(to_table([]) if claims is None else claims, folder / "claims.csv")
    (folder / "report.html").touch()
    return folder


def mine(**more):
    return {"mine": {"title": "My study", "experiments": {"main": {"title": "Three rules"}}} | more}


def demonstration(folder, **changes):
    """The results of a demonstration of the three packaged papers."""
    claims = results(dict.fromkeys(("S3", "F2-fedau", "D3-order"), ("demonstration", -7.5, 1)), 3, "demonstration")
    studies = {
        name: {"title": read_yaml(CONFIG / "studies" / f"{name}.yaml")["title"], "experiments": {"main": {}}} | changes
        for name in ("sfg", "fedswe", "dflaa")
    }
    return store(folder, studies, claims)


def test_every_verdict_has_one_of_five_outcomes_as_the_manual_says():
    page = (REPOSITORY / "docs/reference/claims.md").read_text()
    assert len(outcomes.OUTCOMES) == 5
    for verdict in VERDICTS:
        [row] = [
            line
            for line in page.splitlines()
            if line.startswith(f"| {outcomes.outcome(replace(LEAD, verdict=verdict))} |")
        ]
        assert f"`{verdict}`" in row


@pytest.mark.parametrize(
    ("changes", "label"),
    [
        ({}, "Holds."),
        ({"settings_run": 4, "settings_claimed": 8}, "Holds (run in 4 of 8 settings)."),
        (
            {"verdict": "unresolved", "seeds_needed": 6},
            f"Undecided ({EXCLUDES.format(0)}; one more seed might decide).",
        ),
        ({"verdict": "direction holds, size open"}, "Holds (size uncertain)."),
        ({"verdict": "direction only"}, "Holds but smaller."),
        ({"verdict": "negligible"}, "Holds but smaller (too small to matter)."),
        ({"verdict": "not reproduced"}, "Does not hold."),
        (
            {"verdict": "too close to call here", "seeds_needed": 61},
            f"Undecided ({EXCLUDES.format(0)}; about 56 more seeds might decide).",
        ),
    ],
)
def test_a_judged_claim_has_its_outcome_and_both_values(changes, label):
    [statement] = finding(replace(LEAD, **changes)).statements
    assert plain(statement) == f"{label} The gain is 2.0 points [1.0, 3.0]; the paper has 2.5."


@pytest.mark.parametrize(
    ("changes", "label"),
    [
        ({"verdict": "uncalibrated"}, "Not tested (baselines miss their published values). "),
        ({"calibration": "not recorded"}, "Not tested (stored by an earlier release). "),
        ({"verdict": "demonstration", "fidelity": "demonstration"}, ""),
    ],
)
def test_a_claim_that_is_only_measured_is_not_compared_with_the_paper(changes, label):
    found = finding(replace(LEAD, **changes))
    assert [plain(each) for each in found.statements] == [f"{label}The gain is 2.0 points [1.0, 3.0]."]
    assert not found.counts


@pytest.mark.parametrize(
    ("changes", "caveat"),
    [
        ({}, "From 5 seeds on digits; the checked baselines match the paper."),
        ({"fidelity": "demonstration", "n": 1}, "A demonstration (1 seed on digits), not a test."),
        (
            {"fidelity": "reduced", "data": "JPEG", "differences": "JPEG; precision tf32 instead of float32"},
            "From 5 seeds on digits; the checked baselines match the paper.",
        ),
        (
            {"fidelity": "reduced", "data": "JPEG", "differences": "JPEG", "calibration": "", "stand_in": True},
            "From 5 seeds on stand-in digits.",
        ),
        (
            {
                "fidelity": "reduced",
                "data": "grey; JPEG",
                "differences": "JPEG; grey",
                "calibration": "",
                "stand_in": True,
            },
            "From 5 seeds on stand-in digits.",
        ),
        ({"data": "features: a", "differences": "features: a", "calibration": ""}, "From 5 seeds on digits."),
        (
            {"fidelity": "reduced", "data": "3 duplicates", "differences": "network", "calibration": ""},
            "From 5 seeds on digits, in a reduced setting.",
        ),
        (
            {"own_settings": True, "calibration": "no published values"},
            "From 5 seeds on digits, in a setting of our own; the study lists no published baselines.",
        ),
        (
            {"calibration": "no published values"},
            "From 5 seeds on digits; the study lists no published baselines. The methods were not tuned, so set "
            "`own_settings: true` unless their settings are a paper's.",
        ),
        (
            {"fidelity": "reduced", "differences": "1 of the claim's 24 settings", "calibration": ""},
            "From 5 seeds on digits.",
        ),
        ({"own_settings": True, "published": np.nan, "calibration": "no published values"}, "From 5 seeds on digits."),
    ],
)
def test_the_caveat_says_what_a_result_rests_on(changes, caveat):
    assert finding(replace(LEAD, **changes)).caveat == caveat


def test_the_main_result_hides_no_other():
    tuned = replace(LEAD, hyperparameters="tuned", verdict="unresolved", low=-1)
    ablation = replace(LEAD, id="A", role="reason", headline="ablation", verdict="not reproduced")
    other = ClaimResult(id="O", study="mine", family="other", verdict="not reproduced", n=5)
    found = finding(replace(LEAD, hyperparameters="untuned"), tuned, ablation, other)
    assert [plain(each).partition(" is ")[0] for each in found.statements] == [
        "With equal tuning, the runs no longer show the lead. The estimate goes from 2.0 to 2.0 points.",
        "Undecided. With equal tuning, the gain",
        "Holds. Without equal tuning, the gain",
        "The explanation does not hold. Ablation",
    ]
    assert found.tally == "Of 4 claims tested by training, 1 holds, 2 do not hold, 1 is undecided."
    assert listed(LEAD, ablation, other) == {"C": "holds", "A": "does not hold", "O": "does not hold"}
    agreeing = replace(ablation, verdict="reproduced")
    assert len(finding(LEAD, agreeing).statements) == 1
    assert listed(LEAD, agreeing)["A"] == "holds"


def test_a_card_states_each_refuted_headline_claim_once():
    ablation = replace(LEAD, id="A", role="reason", headline="ablation", verdict="not reproduced")
    side = replace(ablation, id="S", role="", headline="side effect")
    [statement] = Card.refutations(finding(LEAD, ablation, side))
    assert str(statement).startswith("Does not hold. Side effect is")


def test_an_ablation_that_holds_does_not_hide_one_that_fails():
    holding = replace(LEAD, id="A", role="reason", headline="first ablation")
    failing = replace(holding, id="B", headline="second ablation", verdict="not reproduced")
    found = finding(LEAD, holding, failing)
    shown = [plain(each).partition(" is ")[0] for each in found.statements]
    assert shown == ["Holds. The gain", "The explanation does not hold. Second ablation"]
    assert listed(LEAD, holding, failing) == {"C": "holds", "A": "holds", "B": "does not hold"}


@pytest.mark.parametrize(
    ("both", "tuned", "first"),
    [
        ({}, {}, "Holds."),
        ({}, {"verdict": "tuning incomplete"}, "Holds."),
        ({}, {"verdict": "negligible", "ours": 0.2, "low": 0.1, "high": 0.3}, "Equal tuning removes the lead."),
        ({}, {"verdict": "not reproduced", "ours": -2, "low": -3, "high": -1}, "Equal tuning reverses the lead."),
        ({"verdict": "uncalibrated"}, {"ours": 0, "low": -1, "high": 1}, "Equal tuning removes the lead."),
        ({"verdict": "unresolved", "low": -1}, {"ours": -0.1}, "Undecided."),
        (
            {"unit": "×"},
            {"verdict": "tuning incomplete", "ours": 0.7, "low": 0.6, "high": 0.8},
            "Equal tuning reverses the lead.",
        ),
        (
            {"says": AT_MOST, "published": 4},
            {"verdict": "not reproduced", "ours": 6, "low": 5, "high": 7},
            "With equal tuning, the runs no longer support the claim.",
        ),
    ],
)
def test_a_lead_that_tuning_takes_away_is_not_the_first_statement(both, tuned, first):
    untuned = replace(LEAD, hyperparameters="untuned", **both)
    assert finding(untuned, replace(untuned, hyperparameters="tuned", **tuned)).statements[0].label == first


@pytest.mark.parametrize(
    ("changes", "bound"),
    [
        ({}, "0"),
        ({"low": -1}, None),
        ({"low": np.nan, "high": np.nan}, None),
        ({"low": -3, "high": -1, "within": 0.5}, "0"),
        ({"low": -0.1, "high": 0.3, "within": 0.5}, "0.5"),
        ({"unit": "×", "low": 0.9}, None),
        ({"unit": "×", "low": 1.1}, "1"),
        ({"says": "wins", "low": 55, "high": 90}, "50"),
        ({"says": AT_LEAST, "within": 0.5}, None),
        ({"says": AT_MOST, "published": 3, "within": 0.5}, "3.5"),
        ({"says": AT_MOST, "published": 0}, "0"),
        ({"says": "about", "within": 2}, "0.5 and 4.5"),
    ],
)
def test_an_undecided_claim_whose_interval_excludes_the_bound_has_its_reason(changes, bound):
    result = replace(LEAD, verdict="unresolved", **{"says": "effect"} | changes)
    expected = f"undecided ({EXCLUDES.format(bound)})" if bound else "undecided"
    assert verdict_table.claims_table(to_table([result]))["outcome"].item() == expected
    assert ("after correction" in verdict_table.qualified_verdict(result)) == bool(bound)


def test_incomplete_tuning_has_its_remedy_even_if_the_note_names_no_method():
    [statement] = finding(replace(LEAD, verdict="tuning incomplete")).statements
    assert re.match(
        r"Not tested \(tuning incomplete\)\. The gain is .*3\.0\]\. The best trial .*more trials", plain(statement)
    )


def test_a_failed_claim_of_the_theory_is_marked_since_the_tally_leaves_it_out():
    theory = ClaimResult(id="T", study="mine", family="other", says="finding", verdict="not reproduced", n=0)
    found = finding(LEAD, replace(LEAD, id="O", role=""), theory)
    assert found.tally == "Of 2 claims tested by training, 2 hold."
    assert listed(LEAD, theory)["T"] == "does not hold (theory)"


def test_the_tally_says_how_many_claims_ran_in_some_of_their_settings():
    found = finding(LEAD, replace(LEAD, id="O", role="", settings_run=1, settings_claimed=2))
    assert (
        found.tally
        == "Of 2 claims tested by training, 2 hold. We ran 1 of these claims in only part of the paper's settings."
    )


@pytest.mark.parametrize(
    ("changes", "start"),
    [
        ({}, "There is no gain: −0.20 points"),
        ({"high": -0.1}, "The gain is reversed: −0.20 points"),
        ({"high": 3}, "The gain is −0.20 points"),  # another of its comparisons fails
        ({"comparison": "A against B (packet loss = 0.1)"}, "At packet loss 0.1, there is no gain"),
        ({"comparison": "A against B (k = 0)"}, "For A against B (k = 0), there is no gain"),
        ({"headline": "What FedAvg loses"}, "What FedAvg loses is −0.20 points"),
    ],
)
def test_a_failed_lead_is_a_sentence_that_says_no_more_than_its_interval(changes, start):
    failed = replace(LEAD, verdict="not reproduced", ours=-0.2, low=-1, high=0.3, within=0.5)
    assert plain(finding(replace(failed, **changes)).statements[0].measured).startswith(start)


def test_no_second_outcome_or_interval_stands_beside_the_claim_of_a_paper(tmp_path):
    text = format_summaries(read_summaries(store(tmp_path, mine(), to_table([LEAD]))))
    assert text.count("[") == 1
    assert "not tested" not in text
    assert re.search(r"b +83\.0\n", text)


@pytest.mark.parametrize("levels", [2, 5])
def test_the_variants_of_a_method_are_not_averaged(tmp_path, levels):
    index = pd.DataFrame(
        {"rule.k": k, "method": method, "seed": seed, "run": f"runs/{method}-{gain}-{seed}", "value": 50 + gain + seed}
        for k in range(levels)
        for method, gain in (("a", 0), ("b", 1 + 5 * k))
        for seed in range(3)
    )
    folder = store(tmp_path, mine()) / "mine/main"
    write_csv(comparisons(index.assign(setting=runs.setting(index)), ["a"], 0.5), folder / "comparisons.csv")
    write_csv(index.drop(columns="value").assign(study="mine", experiment="main", checksum=""), folder / "runs.csv")
    [study] = read_summaries(tmp_path)
    expected = [("b (k = 1)", "57.0"), ("b (k = 0)", "52.0"), ("a", "51.0")]
    assert [row.cells for row in study.methods.overall[-3:]] == expected
    assert study.methods.averaged == 1
    assert "57.0" in format_summaries([study])


def test_an_uncertain_size_is_said_in_the_summary(tmp_path):
    uncertain = replace(LEAD, verdict="direction holds, size open", size_low=3, size_high=5)
    text = format_summaries(read_summaries(store(tmp_path, mine(), to_table([uncertain]))))
    assert "Holds (size uncertain). The gain is 2.0 points" in plain(text)


def test_of_several_main_claims_the_first_with_a_verdict_leads():
    claims = [
        replace(LEAD, id=verdict, verdict=verdict)
        for verdict in ("not run at this scale", "uncalibrated", "unresolved")
    ]
    assert finding(*claims).lead.id == "unresolved"
    assert finding(*claims[:2]).lead.id == "uncalibrated"


def test_a_result_from_diverged_runs_says_so():
    [statement] = finding(replace(LEAD, diverged="training diverged: A (2)")).statements
    assert plain(statement).endswith(", but training diverged: A (2).")
    assert plain(statement).count("diverged") == 1


def test_numbers_and_symbols_keep_their_meaning():
    assert [format_number(value) for value in (0.019, 1234, -2.04, 0, np.inf)] == ["0.019", "1,234", "−2.0", "0.0", "∞"]
    assert [capitalised(text) for text in ("β is small", "gain")] == ["β is small", "Gain"]


def test_a_study_without_claims_ends_with_its_ranked_methods(tmp_path, capsys):
    show_results(store(tmp_path, mine(styles={"a": {"label": "Base"}})))
    lines = [re.split(" {2,}", line.strip()) for line in plain(capsys.readouterr().out).strip().splitlines()]
    assert lines[:7] == [
        ["My study"],
        [""],
        ["Three rules, 3 seeds"],
        ["method", "accuracy (%)", "points over Base [95 % CI]"],
        ["b", "83.0", "+2.00 [+1.95, +2.05] not tested (1)"],
        ["Base", "81.0", "baseline"],
        ["c", "80.0", "−1.00 [−1.02, −0.98] not tested (1)"],
    ]
    assert "(1) No equal tuning" in lines[7][0]
    assert lines[-1][0].startswith(f"{tmp_path / 'report.html'}: ")


def test_every_baseline_gets_a_column(tmp_path):
    [study] = read_summaries(store(tmp_path, mine(), baselines="ca"))
    assert [heading.split()[2] for heading in study.methods.headings[2:]] == ["c", "a"]
    rows = [[cell.split()[0] for cell in row.cells] for row in study.methods.overall]
    assert rows == [
        ["b", "83.0", "+3.00", "+2.00"],
        ["a", "81.0", "+1.00", "baseline"],
        ["c", "80.0", "baseline", "−1.00"],
    ]


def test_baselines_that_do_not_fit_are_mentioned(tmp_path, monkeypatch):
    monkeypatch.setattr("outagefl.analysis.report.summary.methods.MOST_BASELINES", 2)
    [study] = read_summaries(store(tmp_path, mine(), baselines="cab"))
    assert len(study.methods.headings[2:]) == 2
    assert "2 of 3 baselines are shown; comparisons.csv has all." in study.methods.notes


def test_a_table_without_a_significant_difference_says_so(tmp_path):
    file = store(tmp_path, mine(), tuned=True) / "mine/main/comparisons.csv"
    assert "No difference is significant" not in format_summaries(read_summaries(tmp_path))
    file.write_text(re.sub("(?:better|worse)(,.*,)(?:better|worse)", r"unresolved\1undecided", file.read_text()))
    text = format_summaries(read_summaries(tmp_path))
    assert "] undecided" in text
    assert "No difference is significant" in text


def test_few_settings_are_ranked_one_by_one_and_many_by_their_mean(tmp_path):
    [few] = read_summaries(store(tmp_path / "few", mine(), settings=["x", "y"], tuned=True))
    assert [rows[0].accuracy for rows in few.methods.settings.values()] == ["83.0", "84.0"]
    assert few.methods.overall[0].accuracy == "83.5"
    assert few.methods.notes == []
    [many] = read_summaries(store(tmp_path / "many", mine(), settings=list("vwxyz")))
    assert "all settings:" in format_summaries([many])
    assert list(many.methods.settings) == ["all settings"]


def test_the_main_experiment_is_that_of_the_main_claim_and_a_skipped_one_is_never_shown(tmp_path):
    studies = mine(experiments={"old": {"skip": True}, "first": {}, "main": {}})
    [without] = read_summaries(store(tmp_path, studies))
    [with_claim] = read_summaries(store(tmp_path, studies, to_table([LEAD])))
    assert (without.experiment, with_claim.experiment) == ("first", "main")
    assert "also has the experiment first." in format_summaries([with_claim])


def test_damaged_comparisons_are_named(tmp_path):
    (store(tmp_path, mine()) / "mine/main/comparisons.csv").write_text("method\na\n")
    with pytest.raises(DataError, match=r"comparisons\.csv: not a table of comparisons"):
        read_summaries(tmp_path)


@pytest.mark.parametrize(
    ("environment", "command"),
    [({}, "outagefl reproduce --scale paper"), ({"MAKELEVEL": "1"}, "make reproduce SCALE=paper")],
)
def test_a_demonstration_of_the_papers_ends_on_one_screen(tmp_path, capsys, monkeypatch, environment, command):
    monkeypatch.delenv("MAKELEVEL", raising=False)
    for name, value in {"COLUMNS": "120", **environment}.items():
        monkeypatch.setenv(name, value)
    show_results(demonstration(tmp_path))
    output = plain(capsys.readouterr().out).strip()
    assert len(output.splitlines()) <= 35
    assert command in output.splitlines()[-1]
    for paragraph in output.split("\n\n")[:3]:
        headings = re.findall(r"^  (\w[\w ]*?) {2,}", paragraph, re.MULTILINE)
        assert headings == ["Idea", "Recorded", "This run", "Accuracy"]
        recorded, fresh = paragraph.split("This run")
        assert "−7.5" not in paragraph
        assert re.search(r"points .*\([\d.]+ % interval: ", " ".join(recorded.split()))
        assert fresh.lstrip().startswith("A demonstration (")
        assert not re.search("holds|published", fresh, re.IGNORECASE)
        assert "b 83.0, a 81.0, c 80.0 %" in fresh


def test_each_recorded_finding_begins_a_line_and_the_papers_have_their_order(tmp_path):
    text = plain(format_summaries(read_summaries(demonstration(tmp_path)), 400))
    (line,) = (line for line in text.splitlines() if "Soft-DSGD discards" in line)
    assert line.lstrip().startswith("The released code has a defect")
    assert [paragraph.partition(":")[0] for paragraph in text.split("\n\n")[:3]] == ["SFG", "DFL-AA", "FedSWE"]


def test_an_interval_says_its_level():
    [statement] = finding(replace(LEAD, level=0.975)).statements
    assert "2.0 points [97.5 % CI: 1.0, 3.0]" in plain(statement)
    assert plain(verdict_table.numbers(replace(LEAD, level=0.998), "")["interval"]) == "[1.00, 3.00] at 99.8 %"


def test_a_narrow_terminal_gets_narrow_lines(tmp_path):
    assert max(map(len, format_summaries(read_summaries(demonstration(tmp_path)), 60).splitlines())) <= 60


def test_a_study_with_another_title_gets_no_recorded_evidence(tmp_path):
    text = format_summaries(read_summaries(demonstration(tmp_path, title="Mine")))
    assert "Recorded" not in text
    assert "−7.5" in text  # a user's demonstration has no other result to show


def test_the_tutorial_shows_the_summary_as_it_is_printed(tmp_path):
    first_lines = plain(format_summaries(read_summaries(demonstration(tmp_path)))).partition("  This run")[0]
    assert indent(first_lines, "    ") in (REPOSITORY / "docs/tutorials/first_run.md").read_text()


@pytest.mark.parametrize(("trained", "ending"), [("main", ""), ("side", ", in another experiment: Rings, 3 seeds")])
def test_a_brief_ranking_says_when_it_is_not_from_the_experiment_of_the_claim(tmp_path, trained, ending):
    [study] = read_summaries(store(tmp_path, mine(experiments={trained: {"title": "Rings"}}), to_table([LEAD])))
    assert f"80.0 %{ending}\n" in plain(format_summaries([replace(study, is_brief=True)]))


def test_stored_runs_are_not_called_this_run(tmp_path):
    text = format_summaries(read_summaries(store(tmp_path, mine(), to_table([LEAD]))), is_stored=True)
    assert "\n  These runs Holds" in text
    assert "This run" not in text
