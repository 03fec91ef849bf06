"""The study that ``outagefl new`` writes does not mistake a larger learning rate for a better method."""

import pandas as pd
import pytest
import yaml

from outagefl.analysis.claims import outcomes
from outagefl.analysis.claims.selection import TrainedExperiment
from outagefl.analysis.claims.verdicts import from_table
from outagefl.analysis.measurements.fidelity import FullExperiment
from outagefl.analysis.stats.judge import judged_comparisons
from outagefl.analysis.steps.claims import evaluate
from outagefl.commands.new import files_of
from outagefl.execution.project import Project
from outagefl.execution.training.train_job import make_inputs, train_missing
from outagefl.files import checksum
from outagefl.study.config import read_study


@pytest.mark.slow
def test_the_baseline_at_twice_its_rate_neither_holds_nor_is_better(tmp_path, monkeypatch, no_plugins):
    monkeypatch.chdir(tmp_path)
    files = files_of("mine", "gossip")
    study = yaml.safe_load(files["study.yaml"])
    rate = study["setting"]["training"]["learning_rate"]
    study["methods"]["mine"] = {"rule": "dfedavg", "training": {"learning_rate": 2 * rate}}
    study["experiments"]["main"]["tune"]["keep_untuned"] = True
    (folder := tmp_path / "mine").mkdir()
    (folder / "study.yaml").write_text(yaml.safe_dump(study, sort_keys=False))

    plan = Project.resolve({"studies": ["./mine"]}).plan()
    make_inputs(plan, tmp_path, "cpu", {})
    train_missing(plan.runs, tmp_path, "cpu")
    planned = plan.experiments["mine/main"]
    index = pd.DataFrame(planned.rows(planned.members)).astype({"seed": int})
    index["checksum"] = [checksum(tmp_path / run / "metrics.parquet") for run in index["run"]]

    full = FullExperiment("mine", "main", read_study(folder / "study.yaml"))
    experiments = {"mine/main": TrainedExperiment(index, tmp_path, 0.1, 0.5, full=full)}
    untuned, tuned = from_table(evaluate({"mine": yaml.safe_load(files["claims.yaml"])}, experiments, None, "quick"))
    assert untuned.ours > 1
    assert outcomes.describe_outcome(untuned) == "not tested (no equal tuning)"
    assert outcomes.outcome(tuned) == "undecided"
    assert "tuned" not in tuned.differences
    pairs = judged_comparisons(index, tmp_path, 0.1, ["baseline"], 0.5).query("method == 'mine'")
    assert list(pairs["verdict"]) == ["none", "undecided"]
