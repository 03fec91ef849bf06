"""The scripts behind the figures of docs/results/fedswe.md measure what the page says."""

from types import SimpleNamespace

import numpy as np
import pandas as pd
import pytest

from fedswe_availability import recorded
from fedswe_first_rounds import summarise
from fedswe_readings import observe
from outagefl.simulation.engines import server
from outagefl.simulation.rules.server import fedswe
from outagefl.simulation.scenario.partitions import Partition
from outagefl.simulation.training.stacked import make_trainer
from tests.paths import REPOSITORY
from tests.unit.simulation.engines import test_server_engine
from tests.unit.simulation.engines.test_server_engine import CLIENTS, ROUNDS, SPEC, play

data = test_server_engine.data  # the fixture
AVAILABLE = np.random.default_rng(1).random((ROUNDS, CLIENTS)) < 0.6
EVERY_ROUND = {"every": 1, "last": 0, "last_every": 1, "train_images": 30}


def observed(images, clip):
    """What the script reports of a whole tiny run."""
    options = {"k": CLIENTS, "innovation_clip": clip}
    spec = SPEC | {"rule": {"kind": "fedswe", **options}}
    partition = Partition(tuple(np.arange(80).reshape(CLIENTS, -1)), (np.arange(0),) * CLIENTS)
    trainer = make_trainer(spec, images, partition, "cpu")
    model = trainer.network.trained.clone()
    state = server.start(model, fedswe.memory(CLIENTS, model, **options), CLIENTS, ROUNDS)
    run = SimpleNamespace(spec=spec | {"availability": {"probability": {"period": ROUNDS}}})
    return pd.DataFrame(observe(run, state, trainer, AVAILABLE)).set_index("round")


def trained(images, clip, evaluated="global"):
    rule = {"kind": "fedswe", "k": CLIENTS, "innovation_clip": clip}
    return play(images, AVAILABLE, rule=rule, evaluated=evaluated, evaluation=EVERY_ROUND)


@pytest.mark.parametrize("evaluated", ["global", "client_mean"])
def test_the_accuracies_are_those_of_the_engine(data, evaluated):
    expected = 100 * trained(data, 0.5, evaluated)["accuracy"]
    assert observed(data, 0.5)[evaluated].tolist() == pytest.approx(expected.tolist())


def test_the_norm_is_the_one_that_the_rule_clips(data):
    largest = observed(data, np.inf)["norm"].max()
    unclipped = trained(data, None)["loss"]
    assert trained(data, 1.01 * largest)["loss"].equals(unclipped)
    assert not trained(data, 0.99 * largest)["loss"].equals(unclipped)


def test_first_rounds_ignore_the_peaks_in_the_middle_of_a_period():
    rounds = np.arange(10, 2001, 10)
    level = np.minimum(rounds / 8, 60)
    curve = pd.DataFrame({"round": rounds, "value": level + 3 * (rounds % 20 == 10)})
    assert list(summarise(curve).values()) == [3, 120, 240, 360, 480, np.inf]


def test_the_table_of_availability_by_seed_has_the_recorded_values():
    page = (REPOSITORY / "docs/results/fedswe.md").read_text(encoding="utf-8")
    for seed, row in recorded().iterrows():
        km, k0 = (
            f"{score:.1f} ({score - row.fedau:+.1f})".replace("-", "−") for score in (row.fedswe_km, row.fedswe_k0)
        )
        assert f"| {seed} | {row.available:.0f} | {row.fedau:.1f} | {km} | {k0} |" in page


def test_both_leads_are_larger_in_the_seeds_with_more_available_clients():
    scores = recorded().sort_values("available")
    assert list(scores.index) == [102, 100, 101]
    for method in ("fedswe_km", "fedswe_k0"):
        assert (scores[method] - scores["fedau"]).is_monotonic_increasing
