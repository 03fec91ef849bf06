"""The cost model's memory for pairs of clients. benchmarks/pairs.py compares it with measured peaks."""

import pytest

from outagefl.execution.costs import RunCost, model_bytes, pair_bytes
from outagefl.study.typed_run import typed_run
from tests.recorded import EVERY_RUN

SAMPLES = {"shape": [8, 8, 1], "classes": 10, "train": 1000, "test": 100}
NETWORK = {"parameters": 10, "step_ms": 1, "image_ms": 1, "memory_mb": 800}


def spec(engine, topology="ring", **changes):
    run = next(each for each in EVERY_RUN.values() if each["engine"] == engine) | {"clients": 10_000}
    return run if engine == "server" else run | {"topology": {"kind": topology}, **changes}


@pytest.mark.parametrize(
    ("run", "gigabytes"),
    [
        (spec("gossip", rule={"kind": "dfedavg"}), 2.7),
        (spec("gossip", rule={"kind": "dfedavg", "ipw": True}), 3.5),
        (spec("gossip", rule={"kind": "oracle_gls", "rate": 1}), 4.3),
        (spec("gossip", "complete", rule={"kind": "dfedavg"}), 12.3),
        (spec("events", "complete"), 48),
        (spec("events") | {"topology": {"kind": "nearest_neighbours", "neighbours": 6}}, 2.4),
        (spec("events"), 0),
        (spec("server"), 0),
    ],
)
def test_the_memory_of_a_job_counts_the_pairs_of_clients(run, gigabytes):
    assert pair_bytes(run) == pytest.approx(gigabytes * 1e9)
    assert RunCost.of(typed_run(run), SAMPLES, NETWORK).memory_mb == pytest.approx(800 + 1000 * gigabytes, abs=5)


def test_a_rule_that_merges_may_keep_a_model_for_every_pair_of_a_complete_graph():
    run = spec("gossip", "complete", rule={"kind": "model_memory"})
    assert model_bytes(run, NETWORK) == 10_000 * 10_001 * 10 * 4
