"""The setting ``keep``: final models that load into the user's module, and their predictions."""

import json
import pickle
from importlib.metadata import version

import numpy as np
import pandas as pd
import pytest
import torch
from torch import nn

import outagefl
from outagefl import plugins
from outagefl.data import image_data
from outagefl.errors import ConfigError
from outagefl.execution.cache import retrain_reasons
from outagefl.execution.cache.plan import Plan
from outagefl.execution.training import train_job
from outagefl.files import checksum
from outagefl.study.resolve import validation_specs
from tests.unit.execution.training.test_train_job import SPEC, planned

RANDOM = torch.Generator().manual_seed(0)
Y = torch.arange(300) % 3
X = torch.eye(3)[Y] + 0.5 * torch.randn(300, 3, generator=RANDOM)
DATA = (X[:210], Y[:210]), (X[210:], Y[210:])
BOTH = ["model", "predictions"]
STUDIES = {
    "sfg": {"rounds": 2, "methods": ["dfedavg"]},
    "fedswe": {"rounds": 4, "methods": ["fedavg_active"]},
    "dflaa": {"horizon": 2, "methods": ["dflaa"]},
}


def network():
    """It has frozen weights, running statistics, and one layer in two places."""
    shared = nn.Linear(4, 4)
    frozen = nn.Linear(3, 4).requires_grad_(False)
    return nn.Sequential(frozen, nn.BatchNorm1d(4), shared, nn.Tanh(), shared, nn.Linear(4, 3))


def compare(study, **arguments):
    given = {"seeds": 1, "clients": 6, "cores": 1, "model": network(), "dataset": DATA}
    return outagefl.compare(study=study, **given | STUDIES[study] | arguments)


@pytest.mark.parametrize("study", STUDIES)
def test_the_kept_models_give_the_kept_predictions_and_the_recorded_accuracy(study):
    result = compare(study, keep=BOTH)
    key = (STUDIES[study]["methods"][0], 100)
    states, predictions = result.models[key], result.predictions[key]
    by_client = {-1: states} if study == "fedswe" else dict(enumerate(states))
    assert set(predictions["client"]) == set(by_client)
    for client, state in by_client.items():
        module = network().eval()
        assert set(state) == set(module.state_dict())
        module.load_state_dict(state)
        own = {name: values[predictions["client"] == client] for name, values in predictions.items()}
        np.testing.assert_allclose(module(DATA[1][0][own["sample"]]).detach(), own["output"], atol=1e-5)
        np.testing.assert_array_equal(own["target"], DATA[1][1][own["sample"]])
        recorded = result.metrics.query(f"metric == 'accuracy' and client == {client}")["value"].iloc[-1]
        assert (own["output"].argmax(axis=1) == own["target"]).mean() == pytest.approx(recorded)


def test_a_result_keeps_only_what_was_asked_for_and_still_unpacks_into_three():
    result = pickle.loads(pickle.dumps(compare("fedswe", keep="predictions")))
    metrics, _, _ = result
    assert metrics is result.metrics
    assert not result.models
    assert list(result.predictions) == [("fedavg_active", 100)]


def test_an_unknown_name_is_refused():
    with pytest.raises(ConfigError, match=r"keep.*weights.*model.*predictions"):
        compare("fedswe", keep=["weights"])


def test_asking_later_says_that_this_trains_again_and_gives_the_same_metrics(tmp_path):
    before = planned(tmp_path, {})
    train_job.train_missing(before, tmp_path, "cpu")
    after = planned(tmp_path, {"keep": ["model"]})
    assert retrain_reasons.notes(Plan(runs=after), tmp_path) == [
        "1 stored run is trained again (none is deleted): keep was [] and is now [model]"
    ]
    train_job.train_missing(after, tmp_path, "cpu")
    old, new = (tmp_path / path for path in (*before, *after))
    assert checksum(old / "metrics.parquet") == checksum(new / "metrics.parquet")
    record = json.loads((new / "run.json").read_text(encoding="utf-8"))
    assert record["kept"] == {"client_models.pt": checksum(new / "client_models.pt")}


def test_tuning_trials_keep_nothing():
    tuned = SPEC | {"rule": {"kind": "sfg", "gamma": {"kind": "best_mean", "candidates": [0.1, 0.5], "seeds": [9]}}}
    assert validation_specs(tuned | {"keep": BOTH}) == validation_specs(tuned)


def test_a_run_records_the_libraries_that_its_network_imports(tmp_path, monkeypatch):
    file = tmp_path / "plugin/simulation/models/with_libraries.py"
    file.parent.mkdir(parents=True)
    file.write_text(
        "import math\nimport yaml\nfrom torch import nn\n\n\ndef build(shape, classes):\n"
        "    from jinja2.utils import concat\n\n"
        "    return nn.Sequential(nn.Flatten(), nn.Linear(math.prod(shape), classes))\n",
        encoding="utf-8",
    )
    monkeypatch.setenv(plugins.VARIABLE, "")
    plugins.use([str(tmp_path / "plugin")])
    runs = planned(tmp_path, {"model": {"kind": "with_libraries"}})
    train_job.train_missing(runs, tmp_path, "cpu")
    packages = json.loads((tmp_path / next(iter(runs)) / "run.json").read_text(encoding="utf-8"))["packages"]
    assert (packages["PyYAML"], packages["Jinja2"]) == (version("PyYAML"), version("Jinja2"))
    assert "torch" in packages


def test_a_prepared_table_states_how_new_rows_are_standardised(tmp_path):
    table = pd.DataFrame(X.numpy() * 50 + 7, columns=["a", "b", "c"]).assign(
        label=Y.numpy(), part=["train"] * 210 + ["test"] * 90
    )
    table.to_csv(tmp_path / "table.csv", index=False)
    settings = {"dataset": {"kind": "own_data", "split_column": "part"}}
    image_data.create(settings, {"source": tmp_path / "table.csv"}, tmp_path / "prepared")
    info = json.loads((tmp_path / "prepared/info.json").read_text(encoding="utf-8"))
    prepared = (table[info["features"]][210:] - info["feature_mean"]) / info["feature_std"]
    np.testing.assert_allclose(prepared, np.load(tmp_path / "prepared/x_test.npy"), atol=1e-5)


def test_each_kept_model_and_prediction_names_its_user():
    names = np.array(list("fedcba"))[np.arange(300) // 3 % 6]
    data = (*DATA[0], names[:210]), (*DATA[1], names[210:])
    result = compare("sfg", keep=BOTH, dataset=data, partition="by_user")
    users, predictions = result.users["dfedavg", 100], result.predictions["dfedavg", 100]
    assert sorted(users) == list("abcdef") != users
    expected = names[210:][predictions["sample"]].tolist()
    assert predictions["user"].tolist() == [users[client] for client in predictions["client"]] == expected
