"""A study with a cohort, devices and clocks, from its folder to its report."""

import os
import subprocess

import pandas as pd
import pytest

from tests.paths import REPOSITORY
from tests.support.fleet_study import CLAIMS, STUDY
from tests.workflow import warm


@pytest.mark.slow
def test_a_study_of_clocks_gets_its_table_figures_and_claims(tmp_path):
    folder = tmp_path / "phones"
    folder.mkdir()
    (folder / "study.yaml").write_text(STUDY, encoding="utf-8")
    (folder / "claims.yaml").write_text(CLAIMS, encoding="utf-8")
    environment = {**os.environ, "PYTHONPATH": str(REPOSITORY / "workflow")}
    command = [warm.python(), "-m", "outagefl", "reproduce", str(folder)]
    done = subprocess.run(command, cwd=tmp_path, env=environment, capture_output=True, text=True, check=False)
    assert done.returncode == 0, done.stdout + done.stderr

    results = tmp_path / "results/quick"
    table = pd.read_csv(results / "phones/clocks/tables/fleet.csv", index_col=["measure", "method"])
    assert len(table) == 10 * 3
    assert table.loc[("total_time", "deadline"), "value"] <= 24 * 50 < table.loc[("total_time", "wait"), "value"]
    claims = pd.read_csv(results / "claims.csv", index_col="id")
    assert claims.loc["T1", "ours"] > 1
    assert claims.loc["T2", "ours"] == pytest.approx(table.loc[("wasted_share", "deadline"), "difference"])
    page = (results / "report.html").read_text(encoding="utf-8")
    for text in (
        "cohorts of 6; deadline 50 s; buffer of 2",
        "interpolated at common times",
        "Accuracy by client",
        "wasted work",
    ):
        assert text in page
