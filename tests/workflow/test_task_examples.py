"""The examples of regression and of a language model at a tiny size, from their folders to their reports."""

import os
import shutil
import subprocess

import numpy as np
import pandas as pd
import pytest

from tests.paths import REPOSITORY
from tests.workflow import warm

pytestmark = pytest.mark.slow


def reproduced(tmp_path, example, scale, *flags):
    """Run an example with the overrides in ``scale``, and return its report and the metrics of its first run."""
    folder = shutil.copytree(REPOSITORY / "examples" / example, tmp_path / example)
    (folder / "scales").mkdir()
    (folder / "scales/quick.yaml").write_text(scale)
    environment = {**os.environ, "PYTHONPATH": str(REPOSITORY / "workflow")}
    command = [warm.python(), "-m", "outagefl", "reproduce", str(folder), *flags]
    done = subprocess.run(command, cwd=tmp_path, env=environment, capture_output=True, text=True, check=False)
    assert done.returncode == 0, done.stdout + done.stderr
    results = tmp_path / "results"
    run = pd.read_csv(results / "quick" / example / "main/runs.csv")["run"][0]
    metrics = pd.read_parquet(results / run / "metrics.parquet").query("client == -1")
    curves = metrics.pivot_table("value", "round", "metric", observed=True)
    return (results / "quick/report.html").read_text(encoding="utf-8"), curves


def test_forecasting_is_tuned_and_reported_by_its_error(tmp_path):
    online = np.random.default_rng(0).random((241, 723)) < 0.5  # in place of the download
    np.save(tmp_path / "phones.npy", online.astype(float))
    scale = """
    setting: {clients: 8, rounds: 8, evaluation: {every: 2}}
    seeds: 2
    experiments: {main: {tune: {space: {training.learning_rate: [0.01, 0.03], server_learning_rate: [1]}, trials: 2}}}
    """
    report, curves = reproduced(tmp_path, "forecasting", scale, "--local", "flash_matrix=phones.npy")
    errors = curves["rmse"].dropna()
    assert errors.iloc[-1] < errors.iloc[0]
    assert "births per woman" in report


def test_the_language_model_is_reported_by_its_perplexity(tmp_path):
    transformers = pytest.importorskip("transformers")
    pytest.importorskip("peft")
    try:
        transformers.AutoTokenizer.from_pretrained("distilbert/distilgpt2")
        transformers.utils.cached_file("distilbert/distilgpt2", "model.safetensors")
    except OSError as error:
        pytest.skip(f"DistilGPT-2 cannot be downloaded: {error}")
    (tmp_path / "texts").mkdir()
    (tmp_path / "texts/ann.txt").write_text("The phone was charging at night, and so it could train the model. " * 3)
    scale = """
    setting:
      dataset: {kind: texts, tokenizer: distilbert/distilgpt2, length: 8, windows: 4, test_windows: 1}
      clients: 1
      rounds: 2
      availability: always
      evaluation: {every: 1, train_images: 1}
    seeds: 1
    experiments: {main: {methods: [fedavg]}}
    """
    report, curves = reproduced(tmp_path, "language_model", scale, "--local", "texts=texts")
    scores = curves[["perplexity", "loss"]].dropna()
    np.testing.assert_allclose(scores["perplexity"], np.exp(scores["loss"]), rtol=1e-4)
    assert scores["perplexity"].iloc[-1] < scores["perplexity"].iloc[0] < 5000  # guessing gives 50,257
    assert "perplexity" in report.lower()
