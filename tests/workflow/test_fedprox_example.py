"""The FedProx example at a tiny size, from its folder to its claims."""

import os
import shutil
import subprocess

import pandas as pd
import pytest

from tests.paths import REPOSITORY
from tests.workflow import warm


@pytest.mark.slow
def test_the_fedprox_example_measures_all_its_claims_and_pairs_its_methods(tmp_path):
    folder = shutil.copytree(REPOSITORY / "examples/fedprox", tmp_path / "fedprox")
    (folder / "scales").mkdir()
    (folder / "scales/quick.yaml").write_text("setting: {rounds: 6, training: {steps: 3}}\nseeds: 2\n")
    environment = {**os.environ, "PYTHONPATH": str(REPOSITORY / "workflow")}
    command = [warm.python(), "-m", "outagefl", "reproduce", str(folder)]
    done = subprocess.run(command, cwd=tmp_path, env=environment, capture_output=True, text=True, check=False)
    assert done.returncode == 0, done.stdout + done.stderr

    results = tmp_path / "results"
    claims = pd.read_csv(results / "quick/claims.csv", index_col="id")
    assert claims["verdict"].to_dict() == {f"PX{number}": "demonstration" for number in range(1, 6)}
    assert claims["ours"].notna().all()

    runs = pd.read_csv(results / "quick/fedprox/stragglers/runs.csv").query("seed == 100")
    folders = runs.set_index(["clock.share", "method"])["run"]

    def curve(share, method, metric):
        metrics = pd.read_parquet(results / folders[share, method] / "metrics.parquet")
        return metrics.loc[metrics["metric"] == metric, "value"].tolist()

    # Without stragglers, FedProx with μ = 0 is FedAvg.
    assert curve(0, "fedavg", "loss") == curve(0, "fedprox_mu0", "loss") != curve(0, "fedprox_mu1", "loss")
    assert curve(0.9, "fedavg", "updates") == [1] * 6
    assert curve(0.9, "fedprox_mu1", "updates") == [10] * 6
