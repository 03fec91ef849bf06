"""A study that has no claims yet, as every new one."""

import re

import pandas as pd

from tests.workflow.conftest import outagefl


def test_a_study_without_claims_ends_with_a_report_of_its_experiments(finished):
    (finished.root / "config" / "claims.yaml").write_text("sfg: {}\n")
    for command in ("reproduce", "results", "verify", "claims"):
        done = outagefl(finished, command, "--config", "scale=tiny")
        assert done.returncode == 0, done.stdout + done.stderr
        if command in ("reproduce", "results"):
            assert re.search(r"method +accuracy \(%\) +points over DFedAvg", done.stdout)
            assert re.search(r"\n +SFG-Cut +\d+\.\d +[+−0]", done.stdout)
    assert done.stdout == "These studies make no claims.\n"
    assert pd.read_csv(finished.root / "results/tiny/claims.csv").empty
    page = (finished.root / "results/tiny/report.html").read_text()
    summary = page.split('id="summary-')[1].split("<section")[0]
    assert "<img" in summary
    assert 'class="methods"' in summary
    assert "Methods compared" in page
    assert "All claims" not in page
