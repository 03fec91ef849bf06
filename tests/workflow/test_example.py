"""The example from its folder to its archive, in a project that has nothing else."""

import os
import shutil
import subprocess
import zipfile
from pathlib import Path

import pandas as pd
import pytest

from tests.workflow import warm

REPOSITORY = Path(__file__).parents[2]
MEASURE = """from outagefl.analysis import runs

def evaluations(folder, tail):
    return len(runs.curve(folder, "accuracy"))
"""
STATISTIC = """from outagefl.analysis.stats.contrasts import value

def tripled(values, *, method):
    return value(values.assign(value=3 * values["value"]), method=method)
"""
CLAIM = """OWN: {source: here, text: Counted., experiment: participation, published: null, unit: evaluations,
  measure: {kind: evaluations}, statistic: {kind: tripled, method: stale}}
"""


@pytest.mark.slow
def test_a_folder_gets_its_report_and_its_archive(tmp_path):
    folder = shutil.copytree(REPOSITORY / "examples/fedstale", tmp_path / "fedstale")
    (folder / "scales/quick.yaml").write_text("setting: {rounds: 10}\nseeds: 2\n")
    (folder / "analysis").mkdir()
    (folder / "analysis/my_measures.py").write_text(MEASURE)
    (folder / "analysis/my_contrasts.py").write_text(STATISTIC)
    with (folder / "claims.yaml").open("a") as file:
        file.write(CLAIM)
    rule = folder / "simulation/rules/server/fedstale.py"
    sees_sizes = "    assert view.sizes.shape == (20,) and view.sizes.sum() == 1438\n    stale = memory"
    rule.write_text(rule.read_text(encoding="utf-8").replace("    stale = memory", sees_sizes), encoding="utf-8")
    environment = {**os.environ, "PYTHONPATH": str(REPOSITORY / "workflow")}
    for name in ("reproduce", "archive"):
        command = [warm.python(), "-m", "outagefl", name, str(folder)]
        done = subprocess.run(command, cwd=tmp_path, env=environment, capture_output=True, text=True, check=False)
        assert done.returncode == 0, done.stdout + done.stderr

    claims = pd.read_csv(tmp_path / "results/quick/claims.csv", index_col="id")
    assert claims["verdict"].to_dict() == dict.fromkeys(["ST1", "ST2", "OWN"], "demonstration")
    assert claims["differences"].str.contains("the example's own").all()
    assert claims.loc["OWN", "ours"] == 6
    assert "FedStale (β = 0.5) against" in claims.loc["ST1", "comparison"]
    page = (tmp_path / "results/quick/report.html").read_text(encoding="utf-8")
    assert "FedVARP (β = 1)" in page
    assert "neither confirm nor refute" in page
    with zipfile.ZipFile(tmp_path / "results/outagefl-quick.zip") as archive:
        assert {"plugins/fedstale/study.yaml", "plugins/fedstale/scales/quick.yaml"} <= set(archive.namelist())
