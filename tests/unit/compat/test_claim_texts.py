"""The texts that claims and findings offered at 3a0e9c69 are still there under their old names."""

import math
from dataclasses import replace
from pkgutil import resolve_name

from outagefl.analysis.claims.verdicts import ClaimResult, to_table
from tests.unit.analysis.claims.test_evaluation import experiment
from tests.unit.analysis.test_summary import LEAD, plain


def old(name):
    return resolve_name(f"outagefl.analysis.{name}")


def test_a_finding_has_its_details():
    lead = replace(LEAD, verdict="direction holds, size open", size_low=3, size_high=5)
    ablation = replace(LEAD, id="A", role="reason", headline="ablation")
    theory = ClaimResult(id="T", study="mine", text="It converges", verdict="not reproduced")
    finding = old("summary.finding.findings")(to_table([lead, ablation, theory]))["mine"]
    assert isinstance(finding, old("summary.finding.Finding"))
    assert "between 3.0 and 5.0" in finding.details["Size"]
    assert finding.details["Ablation"].startswith("The explanation holds. Ablation")
    assert finding.details["Claims that do not hold"] == "T (theory): It converges."


def test_a_comparison_describes_itself():
    comparison = old("claims.calibration.Comparison")("ring", "a", "test", math.nan, 67.3, 68.1, True, 3, (), False, "")
    assert plain(comparison.describe()) == "a (ring) 68.1 %, published 67.3 %"


def test_an_experiment_has_its_facts(tmp_path):
    runs = experiment(tmp_path, {"a": 0}, seeds=1, note="JPEG")
    assert runs.facts(runs.index).items() >= {"ran": "digits; 4 clients; 20 rounds", "data": "JPEG"}.items()
