"""At scale paper, a seed of FedSWE's Table 2 has the partition and availability that FedAWE's released code draws."""

from functools import cache
from pathlib import Path

import numpy as np
import pytest

from outagefl.data import image_data
from outagefl.data.datasets import cifar10
from outagefl.errors import InputError
from outagefl.simulation.scenario import inputs
from outagefl.study.config import load
from outagefl.study.expand import experiment_runs
from tests.unit.study.test_config import CONFIG, main_config

RECORDINGS = Path(__file__).parents[1] / "data" / "oracles" / "fedawe_scenarios"
SEEDS = (3, 4, 6)
SORTED_LABELS = np.repeat(np.arange(10), 5000)  # only which images a client gets depends on the order of the labels
SVHN_CLASS_SIZES = [4948, 13861, 10585, 8497, 7458, 6882, 5727, 5595, 5045, 4659]


@cache
def table_2():
    settings = load(main_config(scale="paper", studies=["fedswe"]), CONFIG)["study_settings"]["fedswe"]
    runs = experiment_runs("fedswe", settings, "dynamics")
    return {(*run.factors.values(), run.seed): run.spec for run in runs if run.method == "fedau"}


def recording(seed):
    return np.load(RECORDINGS / f"seed_{seed}.npz")


def draw(spec, labels, folder):
    """Make a run's inputs as the workflow does, through their files."""
    part = np.zeros((len(labels), 1, 1, 1), np.uint8), labels
    image_data.save(folder / "data", image_data.DataSplits("labels", list("0123456789"), part, part))
    partition, probability, online = (folder / f"{name}.npz" for name in ("partition", "probability", "online"))
    inputs.create_partition(spec, {"dataset": folder / "data"}, partition)
    inputs.create_probability({**spec, **spec["availability"]}, {"partition": partition}, probability)
    inputs.create_availability(spec, {"probability": probability}, online)
    return inputs.load_partition(partition), inputs.load_array(probability), inputs.load_array(online)


@pytest.mark.parametrize("dynamics", ["stationary", "staircase", "sine"])
@pytest.mark.parametrize("seed", SEEDS)
def test_the_clients_sizes_probabilities_and_availability_are_the_recorded_ones(tmp_path, seed, dynamics):
    partition, probabilities, online = draw(table_2()["cifar10", dynamics, seed], SORTED_LABELS, tmp_path)
    recorded = recording(seed)
    assert list(map(len, partition.train)) == np.bincount(recorded["owner"]).tolist()
    assert probabilities.max(axis=0) == pytest.approx(recorded["p"], abs=1e-12)
    assert np.array_equal(online, np.unpackbits(recorded[dynamics], axis=1)[:, :100])


def test_each_image_of_the_official_cifar10_goes_to_the_recorded_client(tmp_path, shared):
    labels = cifar10.read(shared / "data" / "cifar10_batches.tar.xz").train[1]
    for seed in SEEDS:
        partition, _, _ = draw(table_2()["cifar10", "stationary", seed], labels, tmp_path)
        owner = recording(seed)["owner"]
        for client, images in enumerate(partition.train):
            assert np.array_equal(images, np.flatnonzero(owner == client))


@pytest.mark.parametrize(("task", "sizes"), [("svhn", SVHN_CLASS_SIZES), ("cinic10", [9000] * 10)])
def test_the_other_data_sets_are_divided_by_the_same_shares(tmp_path, task, sizes):
    of_cifar10, _, _ = draw(table_2()["cifar10", "sine", 3], SORTED_LABELS, tmp_path)
    partition, _, _ = draw(table_2()[task, "sine", 3], np.repeat(np.arange(10), sizes), tmp_path)
    assert np.array_equal(partition.stream, of_cifar10.stream)
    assert partition.held / sizes == pytest.approx(of_cifar10.held / 5000, abs=1 / 5000 + 1 / min(sizes))
    assert np.array_equal(np.sort(np.concatenate(partition.train)), np.arange(sum(sizes)))


def test_a_shorter_run_has_the_beginning_of_the_availability(tmp_path):
    _, _, online = draw(table_2()["cifar10", "staircase", 3] | {"rounds": 50}, SORTED_LABELS, tmp_path)
    assert np.array_equal(online, np.unpackbits(recording(3)["staircase"], axis=1)[:50, :100])


@pytest.mark.parametrize("options", [{"alpha": 0.001}, {"class_groups": 2}])
def test_settings_that_the_released_code_cannot_run_leave_no_client_without_images(tmp_path, options):
    spec = table_2()["cifar10", "sine", 3]
    spec = spec | {"partition": spec["partition"] | options, "rounds": 20}
    partition, probabilities, _ = draw(spec, np.repeat(np.arange(10), 30), tmp_path)
    assert min(map(len, partition.train)) >= 1
    assert np.isfinite(probabilities).all()


def test_a_seed_that_the_generator_cannot_take_is_refused(tmp_path):
    with pytest.raises(InputError, match=r"seed: 4294967296 with partition\.draws: fedawe"):
        draw(table_2()["cifar10", "sine", 3] | {"seed": 2**32}, SORTED_LABELS, tmp_path)
