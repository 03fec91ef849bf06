"""The findings on the packaged papers follow the runs: their numbers, their wording and whether they appear at all."""

from dataclasses import replace

import pandas as pd
import pytest

from outagefl.analysis.claims.stored import read_claims
from outagefl.analysis.claims.verdicts import GROUNDS, Grounds
from outagefl.analysis.measurements.reproduced import ReproducedValue
from outagefl.analysis.report.shipped import CLAIMS, SCORES, shipped_folders
from outagefl.analysis.report.summary.papers import ScaleEvidence, paper_findings
from outagefl.analysis.wording.papers import ORDER, in_order
from outagefl.analysis.wording.reproduction import describe_reproduction
from outagefl.study.config import read_yaml
from outagefl.study.formats.findings import declared_findings
from tests.paths import CONFIG


@pytest.fixture(scope="module")
def scales():
    return [ScaleEvidence(read_claims(each / CLAIMS), pd.read_csv(each / SCORES)) for each in shipped_folders()]


def said(study, scales):
    return " ".join(map(str, paper_findings(study, scales))).replace("\u00a0", " ")


def with_claim(scales, name, **values):
    changed = []
    for scale in scales:
        claims = scale.claims.copy()
        claims.loc[claims["id"] == name, list(values)] = list(values.values())
        changed.append(replace(scale, claims=claims))
    return changed


def with_scores(scales, change):
    return [replace(scale, scores=change(scale.scores)) for scale in scales]


def test_every_declared_claim_exists_and_every_sentence_about_scores_finds_its_runs(scales):
    claims = read_yaml(CONFIG / "claims.yaml")
    assert set(declared_findings()) == set(ORDER)
    for study, declared in declared_findings().items():
        sentences = [sentence for each in declared for sentence in (*each.says, *each.details, *each.caveat)]
        assert {name for each in sentences for name in each.claims} <= set(claims[study])
        found = paper_findings(study, scales)
        assert 2 <= len(found) == len(declared) <= 3


def test_the_numbers_are_those_of_the_recorded_runs(scales):
    scores = scales[0].scores
    lead = scales[0].claims.query("id == 'D3-emnist-50'").iloc[0]
    soft = scores[(scores["method"] == "soft_dsgd") & scores["setting"].str.endswith("loss=0.1")]
    means = soft.groupby("experiment")["score"].mean()
    text = said("dflaa", scales)
    assert f"is {lead['ours']:.1f} points ahead of SWIFT on EMNIST ({100 * lead['level']:g} % interval" in text
    assert f"reaches {means['soft_dsgd']:.1f} % instead of {means['loss']:.1f} %" in text


def test_a_lead_that_turns_is_called_behind(scales):
    turned = with_claim(scales, "D3-emnist-50", ours=-2.0, low=-3.0, high=-1.0)
    assert "DFL-AA is 2.0 points behind SWIFT" in said("dflaa", turned)


def test_a_claim_that_gets_tested_replaces_the_sentence_that_it_is_not(scales):
    values = {"verdict": "reproduced", "ours": 11.0, "low": 10.0, "high": 12.0, "level": 0.95, "n": 5}
    text = said("dflaa", with_claim(scales, "D3-cifar10-50", **values))
    assert "On CIFAR-10 it is 11.0 points ahead of SWIFT" in text
    assert "not tested" not in text


def test_a_conclusion_goes_when_one_of_its_claims_no_longer_supports_it(scales):
    assert "We did not find the published lead" in said("fedswe", scales)
    values = {"verdict": "reproduced", "ours": 2.5, "low": 1.5, "high": 3.5, "level": 0.95, "n": 3}
    text = said("fedswe", with_claim(scales, "F2-staircase", **values))
    assert "We did not find" not in text
    assert "Whether FedSWE leads" not in text
    assert "its lead under the staircase is 2.5 points" in text


def test_a_lead_is_followed_by_the_divergence_that_lowers_it(scales):
    values = {"verdict": "unresolved", "ours": -17.0, "low": -99.0, "high": 65.0, "level": 0.95, "n": 3}
    values[GROUNDS] = Grounds(diverged="FedSWE (1)")
    text = said("fedswe", with_claim(scales, "F2-staircase", **values))
    assert "published 2.2). That includes diverged runs, which score at chance level." in text


def with_stationary_runs(scales, method, accuracies):
    """FedAU has 65 % with every seed, and an accuracy of 10 % belongs to a run that diverged."""
    cell = {"study": "fedswe", "experiment": "dynamics", "setting": "task=cifar10 availability=stationary"}
    own = pd.DataFrame({"method": method, "seed": [6, 4, 3], "score": accuracies[::-1], "published": 66.0})
    runs = pd.concat([own, own.assign(method="fedau", score=65.0, published=64.0)])
    runs = runs.assign(**cell, role="test", diverged=runs["score"] == 10)
    return with_scores(scales, lambda scores: pd.concat([scores[scores["setting"] != cell["setting"]], runs]))


@pytest.mark.parametrize(("method", "k"), [("fedswe_k0", 0), ("fedswe_km", 100)])
def test_the_seeds_that_did_not_diverge_are_quoted_beside_the_mean_of_all(scales, method, k):
    text = said("fedswe", with_stationary_runs(scales, method, [68, 10, 64.5]))
    assert "1 of 3 seeds diverged" in text
    assert "3.0 and −0.50 points (published 2.0)" in text
    assert f"k = {k} is 17.5 points behind FedAU. That includes diverged runs" in text


@pytest.mark.parametrize(
    ("accuracies", "lead", "says_diverged"),
    [([68, 67, 66], "2.0 points ahead of", False), ([10, 10, 10], "55.0 points behind", True)],
)
def test_single_seeds_are_not_quoted_if_none_or_all_diverged(scales, accuracies, lead, says_diverged):
    text = said("fedswe", with_stationary_runs(scales, "fedswe_k0", accuracies))
    assert f"FedSWE (k = 0) is {lead} FedAU" in text
    assert "With the others" not in text
    assert ("includes diverged runs" in text) == says_diverged


@pytest.mark.parametrize(("method", "sentences"), [("limited_merge", 1), ("dfedavg", 2), ("always_on", 0)])
def test_only_the_scores_that_include_a_diverged_run_say_so(scales, method, sentences):
    """Limited merging is compared with SFG-Cut, and DFedAvg with its published values on two data sets."""

    def with_divergence(scores):
        return scores.assign(diverged=(scores["method"] == method) & (scores["seed"] == 100))

    assert said("sfg", with_scores(scales, with_divergence)).count("includes diverged runs") == sentences


def test_settings_are_called_favourable_only_while_they_are(scales):
    assert "some of its best" in said("sfg", with_claim(scales, "S3", published=6.0))
    ordinary = said("sfg", with_claim(scales, "S3", published=4.1))
    assert "For these settings, the paper reports a gain of 4.1." in ordinary


def test_a_tie_ends_when_the_scores_part(scales):
    def lowered(scores):
        return scores.assign(score=scores["score"] - 3 * (scores["method"] == "limited_merge"))

    assert "ties SFG-Cut" in said("sfg", scales)
    text = said("sfg", with_scores(scales, lowered))
    assert "ties" not in text
    assert "points ahead of limited merging" in text


def test_training_without_outages_is_not_counted_among_the_rules_under_outages(scales):
    def with_far_reference(scores):
        reference = scores[scores["method"] == "dfedavg"].assign(method="always_on", score=99.0)
        return pd.concat([scores, reference])

    text = said("sfg", with_scores(scales, with_far_reference))
    assert "our 7 rules with a published accuracy lie within 0.3 points" in text


def test_a_finding_without_runs_is_left_out(scales):
    without = with_scores(scales, lambda scores: scores[scores["experiment"] != "cyclic_start_seeds"])
    assert "cyclic" in said("fedswe", scales)
    assert "cyclic" not in said("fedswe", without)


def test_a_scale_that_judges_no_claim_is_not_quoted(scales):
    demonstration = replace(scales[0], claims=scales[0].claims.assign(fidelity="demonstration"))
    assert paper_findings("sfg", [demonstration]) == []


def test_only_the_packaged_papers_change_places():
    assert in_order(["mine", "fedswe", "other", "dflaa", "sfg"]) == ["mine", "sfg", "other", "dflaa", "fedswe"]


def test_the_picture_is_put_into_words_without_single_seeds():
    def value(method, difference, seeds=3):
        scores = dict.fromkeys(range(seeds), 60 + difference)
        return ReproducedValue("mine", "digits", method, method, method == "base", 60, scores, False, False)

    values = [value("base", 0.21), value("a", -2), value("b", -3), value("c", 5, seeds=1)]
    sentences = [each.replace("\u00a0", " ") for each in describe_reproduction(values, {"mine": "Mine"})]
    assert "method lie 2.0 to 3.0 points below the published ones" in sentences[0]
    assert "baselines within 0.3 points of theirs" in sentences[0]
    assert "(Mine on digits), all 3 lie within 3.0 points" in sentences[1]
    assert "single seed" in sentences[2]


@pytest.mark.parametrize(("verdict", "ours"), [("not reproduced", 3.0), ("reproduced", 0.25)])
def test_the_staircase_results_are_called_unfit_only_if_their_claim_fails(scales, verdict, ours):
    values = {"verdict": verdict, "ours": ours, "low": ours - 0.5, "high": ours + 0.5, "level": 0.95, "n": 3}
    text = said("fedswe", with_claim(scales, "F2-all-staircase", **values))
    assert f"the staircase costs FedAvg (all) {ours} points" in text
    assert ("does not fit" in text) == (verdict == "not reproduced")
