"""A data set's images are normalised by given constants, which the studies take from the papers' released code."""

import numpy as np
import pytest
import torch

from outagefl.analysis.measurements.fidelity import REDUCED, FullExperiment
from outagefl.analysis.wording.differences import describe_differences
from outagefl.data import holdout, image_data
from outagefl.data.catalog import sources
from outagefl.errors import ConfigError, DataError
from outagefl.execution.cache.plan import Plan
from outagefl.simulation.training.batches import ImageLoader
from outagefl.study.config import load, read_yaml
from outagefl.study.expand import analysis_of, experiment_runs
from tests.unit.analysis.test_published_protocols import spec_of
from tests.unit.study.test_config import CONFIG, main_config

DIGITS = {"kind": "digits", "normalisation": {"mean": [0.5], "std": [0.25]}}
CIFAR10 = {"mean": [0.4914, 0.4822, 0.4465], "std": [0.2023, 0.1994, 0.2010]}


def prepared(folder, dataset):
    image_data.create({"dataset": dataset}, {}, folder)
    return image_data.load(folder)


@pytest.mark.parametrize("options", [{}, {"image_size": 4}])
def test_a_network_gets_the_images_normalised_by_the_constants(tmp_path, options):
    data = prepared(tmp_path / "data", DIGITS | options)
    images = ImageLoader(data, torch.device("cpu")).plain(data.x_train, np.arange(3))
    assert images[:, 0].numpy() == pytest.approx((data.x_train[:3, ..., 0] / 255 - 0.5) / 0.25, abs=1e-6)


def test_tuning_trials_have_the_same_constants(tmp_path):
    prepared(tmp_path / "data", DIGITS)
    holdout.create({"dataset": DIGITS, "holdout": 0.2}, {"dataset": tmp_path / "data"}, tmp_path / "held")
    held = image_data.load(tmp_path / "held")
    assert (held.mean, held.std) == ((0.5,), (0.25,))


def test_constants_for_other_channels_are_refused(tmp_path):
    with pytest.raises(DataError, match=r"dataset\.normalisation\.mean: \[0\.4914, .* each channel, 1 in all"):
        prepared(tmp_path / "data", {"kind": "digits", "normalisation": CIFAR10})
    assert not (tmp_path / "data").exists()


def test_constants_for_a_table_are_refused(tmp_path):
    part = np.zeros((4, 3), np.float32), np.arange(4) % 2
    constants = image_data.given_normalisation(DIGITS)
    with pytest.raises(DataError, match=r"dataset\.normalisation: does not apply to float32 samples"):
        image_data.save(tmp_path / "data", image_data.DataSplits("table", "ab", part, part), constants)


@pytest.mark.parametrize(
    ("constants", "named"),
    [
        ({"mean": [125.3], "std": [0.25]}, r"normalisation\.mean.*125\.3"),
        ({"mean": [0.5], "std": [0]}, r"normalisation\.std.*0"),
        ({"mean": [0.5]}, "std"),
        ({"mean": 0.5, "std": 0.25}, r"normalisation\.mean.*0\.5"),
        ({"mean": [0.5, 0.5, 0.5], "std": [0.25]}, "differ in length"),
    ],
)
def test_impossible_constants_are_refused_before_any_data_are_read(constants, named):
    study = read_yaml(CONFIG / "studies/fedswe.yaml")
    study["presets"]["task"]["svhn"]["dataset"] = {"kind": "svhn", "normalisation": constants}
    with pytest.raises(ConfigError, match=named):
        next(experiment_runs("fedswe", study, "dynamics"))


@pytest.mark.parametrize(
    ("study", "method", "task", "std"),
    [
        ("fedswe", "fedau", "cifar10", CIFAR10["std"]),
        ("fedswe", "fedau", "cifar10_long", CIFAR10["std"]),
        ("fedswe", "fedau", "svhn", [0.1980, 0.2010, 0.1970]),
        ("fedswe", "fedau", "cinic10", [0.2421, 0.2383, 0.2587]),
        ("dflaa", "swift", "cifar10", CIFAR10["std"]),
        ("dflaa", "swift", "cifar10_resnet", CIFAR10["std"]),
    ],
)
def test_only_the_released_protocol_has_the_authors_constants(study, method, task, std):
    released = spec_of(study, method, task=task, protocol="released")["dataset"]
    assert released["normalisation"]["std"] == pytest.approx(std, abs=5e-5)
    assert spec_of(study, method, task=task, protocol="paper")["dataset"] == {"kind": released["kind"]}


@pytest.mark.parametrize("protocol", ["paper", "released"])
def test_emnist_keeps_its_own_statistics_and_so_its_cache_keys(protocol):
    assert spec_of("dflaa", "swift", task="emnist", protocol=protocol)["dataset"] == {"kind": "emnist"}


def fidelity_of_table_2(**override):
    config = main_config(scale="paper", studies=["fedswe"], overrides={"fedswe": override})
    settings = load(config, CONFIG)["study_settings"]["fedswe"]
    runs = [run for run in experiment_runs("fedswe", settings, "dynamics") if (run.method, run.seed) == ("fedau", 3)]
    full = FullExperiment("fedswe", "dynamics", read_yaml(CONFIG / "studies/fedswe.yaml"))
    return full.fidelity(runs, {}, analysis_of("fedswe", settings, "dynamics")["tail"], "")


def test_runs_with_measured_statistics_say_so_and_may_still_compare_methods():
    assert "normalised" not in describe_differences(fidelity_of_table_2().differences)
    fidelity = fidelity_of_table_2(presets={"task": {"cifar10": {"dataset": "cifar10"}}})
    assert "normalised by their own mean and standard deviation instead of the authors'" in describe_differences(
        fidelity.differences
    )
    assert (fidelity.level, fidelity.full_settings, fidelity.stand_in) == (REDUCED, True, False)


def test_constants_for_other_channels_than_a_packaged_data_set_has_are_refused_when_planning(tmp_path, monkeypatch):
    monkeypatch.chdir(tmp_path)
    plan = Plan(sources(CONFIG / "sources.yaml", {}))
    spec = spec_of("fedswe", "fedau") | {"dataset": DIGITS | {"kind": "cifar10"}, "seed": 3}
    with pytest.raises(ConfigError, match=r"cifar10: dataset\.normalisation\.mean: \[0\.5\] .* 3 in all"):
        plan.add_run(spec)
