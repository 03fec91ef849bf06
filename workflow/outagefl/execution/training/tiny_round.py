"""Build the probes with which ``check``, ``estimate`` and ``doctor`` try a run before it trains.

The smallest is one round of one step on a few samples, on the CPU with the real engine.
"""

from collections.abc import Callable, Sequence
from dataclasses import dataclass, replace
from itertools import combinations, permutations
from pathlib import Path
from typing import Any

import numpy as np
import pandas as pd
import torch
from numpy.typing import NDArray

from outagefl import components
from outagefl.data.image_data import PreparedData
from outagefl.simulation.engines.common import NONE, Checkpoint
from outagefl.simulation.run import execute
from outagefl.simulation.scenario.partitions import Partition
from outagefl.simulation.training.local_trainer import LocalTrainer
from outagefl.study.resolve import FLEET, candidate_specs
from outagefl.study.slots import availability_rows
from outagefl.study.typed_run import Spec, typed_run
from outagefl.study.validation.declarations import is_directed
from outagefl.study.validation.hook_conflicts import hooks_in

SAMPLES = 4  # of a client, at most
OFFLINE_EVERY = 3  # every third client is offline
COHORT = 3
SELECTIONS = 6
ACTIVE_EVERY = 2  # seconds, so that each node is active once for each second or round of a shrunk run
KEEPING_STATE = {components.LOCAL_TRAINING, "send_message", "merge_messages"}
LOSS_RATE = 0.1  # of every link
EVALUATIONS = {
    "gossip": {"every": 1},
    "server": {"every": 1, "last": 0, "last_every": 1, "train_images": SAMPLES},
    "events": {"every": 1, "clock": "seconds"},
}


@dataclass(frozen=True)
class TinyData:
    """A few samples of a data set, and how many of them the clients hold.

    Attributes:
        data: The samples.
        smallest: The number of training samples of the first client. The others hold all of them.
        has_tests: Whether clients have test samples of their own.
    """

    data: PreparedData
    smallest: int = SAMPLES
    has_tests: bool = True

    def partition(self, clients: int) -> Partition:
        """Return the partition for so many clients."""
        train, test = np.arange(len(self.data.y_train)), np.arange(len(self.data.y_test) if self.has_tests else 0)
        return Partition((train[: self.smallest], *[train] * (clients - 1)), (test,) * clients)


def few_samples(data: PreparedData) -> PreparedData:
    """Return a data set with samples from all over this one, which is often sorted by class."""
    train, test = (np.linspace(0, len(y) - 1, SAMPLES).astype(np.int64) for y in (data.y_train, data.y_test))
    x_train, y_train, x_test, y_test = data.x_train[train], data.y_train[train], data.x_test[test], data.y_test[test]
    return replace(data, x_train=x_train, y_train=y_train, x_test=x_test, y_test=y_test, writers=None)


def random_images(shape: tuple[int, ...], classes: int, count: int = SAMPLES) -> PreparedData:
    """Return a data set of random 8-bit images (height, width, channels), which serve for training and tests."""
    x = np.random.default_rng(0).integers(256, size=(count, *shape), dtype=np.uint8)
    y = np.arange(count) % classes
    return PreparedData(x, y, x, y, tuple(map(str, range(classes))), (0.5,) * shape[2], (0.3,) * shape[2], "")


def probe_spec(spec: Spec) -> Spec:
    """Return a spec that can run at once: tuned values are those of the first trial, and nothing is downloaded."""
    spec = candidate_specs(spec)[0]
    if _needs_download(spec["model"]):  # random weights cannot be frozen
        return spec | {"model": spec["model"] | {"weights": None, "frozen_body": False}}
    return spec


def _needs_download(model: Spec) -> bool:
    """Return whether a network has published weights that torchvision has not downloaded yet."""
    if model["kind"] != "torchvision" or not model.get("weights"):
        return False
    from torchvision import models  # noqa: PLC0415 (torchvision takes a second to import)

    if model["name"] not in models.list_models(models):
        return False
    weights = models.get_model_weights(model["name"]).__members__.get(model["weights"])
    return weights is not None and not Path(torch.hub.get_dir(), "checkpoints", Path(weights.url).name).exists()


def shrunk(spec: Spec, clients: int) -> Spec:
    """Return a spec with one round of one step, one evaluation, and so many clients. It must not be a tuned spec.

    A run with a cohort gets several rounds, because its selection depends on the earlier ones. A rule whose
    clients have a state gets two, so that a client meets the state that it has kept.
    """
    training = spec["training"] | {"steps": 1, "batch_size": min(spec["training"]["batch_size"], SAMPLES)}
    rounds = 2 if hooks_in(spec) & KEEPING_STATE else 1
    duration = {"horizon" if "horizon" in spec else "rounds": rounds}
    if "round_seconds" in spec:
        duration["round_seconds"] = ACTIVE_EVERY
    small = {key: value for key, value in spec.items() if key not in FLEET}
    if cohort := spec.get("cohort"):  # a selection may be a plug-in; devices and clocks are checked at their real size
        small["cohort"] = cohort | {"size": min(cohort["size"], COHORT, clients)}
        duration = {"rounds": SELECTIONS}
    return small | duration | {"clients": clients, "training": training, "evaluation": EVALUATIONS[spec["engine"]]}


class WarningCollector(Checkpoint):
    """Keeps the warnings about a round's network."""

    warnings: Sequence[str] = ()

    def warn(self, warnings: Sequence[str]) -> None:
        """Keep the warnings."""
        self.warnings = warnings


def run_tiny_round(
    spec: Spec,
    tiny: TinyData,
    *,
    has_probability: bool,
    edges: NDArray[np.int64] | None = None,
    checkpoint: Checkpoint = NONE,
    on_trainer: Callable[[LocalTrainer], None] = lambda _: None,
) -> pd.DataFrame:
    """Execute a shrunk run and return its metrics.

    Autograd trains, because the compiled back end would take longer to compile than the round takes.

    Args:
        spec: The result of ``shrunk``.
        tiny: The samples.
        has_probability: Whether the real run knows each client's probability of being online.
        edges: The graph, if the engine has one. The default is a complete graph.
        checkpoint: Receives the warnings about the network.
        on_trainer: Receives the trainer.
    """
    clients = spec["clients"]
    inputs: dict[str, Any] = {"dataset": tiny.data, "partition": tiny.partition(clients)}
    if "topology" in spec:
        pairs = permutations if is_directed(spec["topology"]["kind"]) else combinations
        complete = pairs(range(clients), 2)
        inputs["topology"] = np.array([*complete], dtype=np.int64).reshape(-1, 2) if edges is None else edges
    if "availability" in spec:
        inputs["availability"] = np.tile(np.arange(1, clients + 1) % OFFLINE_EVERY > 0, (availability_rows(spec), 1))
    if "cohort" in spec:
        # At first only the later half is online, so that no place among the candidates is a candidate's number.
        inputs["availability"] = np.array([np.roll(np.arange(clients) >= clients // 2, k) for k in range(SELECTIONS)])
    if has_probability:
        inputs["probability"] = np.full((len(inputs["availability"]), clients), 1 - 1 / OFFLINE_EVERY)
    if "links" in spec:
        inputs["links"] = np.full(len(inputs["topology"]), LOSS_RATE)
    if "speeds" in spec:
        inputs["speeds"] = np.full(clients, float(ACTIVE_EVERY))
    files = dict.fromkeys(inputs, Path())
    return execute(
        typed_run(spec),
        files,
        "cpu",
        lambda *_: None,
        lambda what, _: inputs[what],
        checkpoint,
        "autograd",
        on_trainer,
        has_real_samples=False,
    )
