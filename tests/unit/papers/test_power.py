"""The analysis of scale paper can say yes to true claims, and says no to false ones (benchmarks/power)."""

import numpy as np
import pandas as pd
import pytest
from statsmodels.stats.multitest import multipletests

from outagefl.analysis.claims import evidence
from outagefl.analysis.claims.judgement import InterimAnalysis, decide
from outagefl.analysis.claims.samples import Mean
from outagefl.execution.project import Project
from outagefl.execution.selection.chances import CHANCES
from outagefl.study.formats.claim import Claim
from outagefl.study.sequential import Design
from power import summary
from power.reproductions import PaperPlan, Simulation
from power.spreads import recorded_spread
from power.worlds import Truth


@pytest.mark.parametrize(("headline", "method"), [("Lead", "holm"), ("", "fdr_bh")])
def test_headline_claims_take_holms_correction_and_the_others_that_of_benjamini_and_hochberg(headline, method):
    claim = Claim(published=None, unit="points", headline=headline)
    samples = [Mean("", mean + np.array([-1, -0.5, 0, 0.5, 1])) for mean in (0.2, 1, 1.2, 1.4, 3)]
    analyses = [
        InterimAnalysis(evidence.assess_evidence(claim, [each], 0.5), Design.of(claim, [5])) for each in samples
    ]
    corrected = [each.corrected.p for each in decide([[analysis] for analysis in analyses])]
    assert corrected == pytest.approx(multipletests([each.p_values.p for each in analyses], method=method)[1])


def test_the_simulated_spread_is_that_of_the_recorded_pairs():
    spread = recorded_spread("fedswe")
    assert np.sqrt(2 * (spread.method**2 + spread.run**2)) == pytest.approx(0.46, abs=0.01)
    assert list(recorded_spread("dflaa").erratic) == ["soft_dsgd"]


@pytest.mark.slow
def test_the_plan_of_scale_paper_affirms_true_claims_and_no_reversed_ones_within_its_hours():
    plan = PaperPlan()
    assert plan.hours + plan.further_hours <= 62
    simulation = Simulation(plan, 10, 1, plan.further_hours)
    chances = summary.chances(simulation, list(simulation.reproduce(Truth.RIGHT)))
    assert all(
        chance >= 0.8 for key, chance in chances.items() if plan.claims[key].headline and plan.claims[key].published
    )
    stated = pd.read_csv(CHANCES).set_index(["study", "claim"])["chance"]
    assert set(stated.index) == set(chances), "write config/chances.csv again, as benchmarks/README.md says"
    assert np.mean([abs(stated[key] - chance) for key, chance in chances.items()]) < 0.08
    assert not next(simulation.reproduce(Truth.REVERSED)).affirmed


@pytest.mark.slow
def test_the_plan_names_a_claim_that_its_seeds_will_probably_not_decide(tmp_path, monkeypatch):
    monkeypatch.chdir(tmp_path)
    only = ["fedswe/F7-cinic10-late", "fedswe/F2-fedau"]
    [note] = Project.resolve({"scale": "paper", "studies": ["fedswe"], "only": only}).plan().notes
    assert "will probably leave 1 of the selected claims undecided" in note
    assert '"On CINIC-10 ' in note
    assert "(fedswe/F7-cinic10-late) was confirmed in 9% of simulated reproductions" in note
    assert "F2-fedau" not in note
