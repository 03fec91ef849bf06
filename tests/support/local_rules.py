"""Small server runs under rules that bring their own local training."""

import sys
from contextlib import contextmanager
from runpy import run_path

import numpy as np

from outagefl import components
from outagefl.simulation.engines import server
from outagefl.simulation.engines.common import NONE, Checkpoint
from outagefl.simulation.scenario.partitions import Partition
from outagefl.simulation.training.stacked import make_trainer
from tests.paths import REPOSITORY
from tests.unit.simulation.engines.test_events_engine import bright_or_dark
from tests.unit.simulation.engines.test_server_engine import SPEC

DATA = bright_or_dark()
CLIENTS, ROUNDS = 4, 6
PARTITION = Partition(tuple(np.split(np.arange(80), [9, 26, 50])), tuple(np.split(np.arange(40), [5, 15, 22])))
ONLINE = np.array([[1, 1, 0, 0], [0, 1, 1, 1], [1, 0, 1, 0], [1, 1, 1, 1], [0, 0, 0, 1], [1, 1, 1, 0]]) > 0
BASE = SPEC | {"engine": "server", "clients": CLIENTS, "rounds": ROUNDS, "model": {"kind": "mlp", "hidden": [8]}}
BASE |= {
    "training": {"steps": 4, "batch_size": 4, "learning_rate": 0.05},
    "evaluation": {"every": 2, "train_images": 30},
}
TIMED = {"devices": {"kind": "lognormal"}, "slot_minutes": 1, "slots": ROUNDS}


class Kept(Checkpoint):
    """Keeps the models that a run ends with."""

    def conclude(self, trainer, models, *, per_client):
        self.models, self.per_client = list(models), per_client


def example(name):
    """Return the definitions of a rule of the example study."""
    found = run_path(str(REPOSITORY / f"examples/local_training/simulation/rules/server/{name}.py"))
    return {name: value for name, value in found.items() if not name.startswith("__")}


@contextmanager
def rule_of(definitions):
    """Make these definitions the module of the server rule ``own``."""

    def own(view, memory): ...

    with components.defined("server rule", [own]):
        module = sys.modules[components.module_name("server rule", "own")]
        del module.step
        vars(module).update(definitions)
        yield


def trainer_of():
    return make_trainer(BASE, DATA, PARTITION, "cpu", "autograd")


def play(definitions, checkpoint=NONE, options=None, *, online=ONLINE, speeds=None, **changes):
    """Run the rule with these definitions, or a packaged one if they are None."""
    data, partition, device = (changes.pop(*each) for each in (("data", DATA), ("parts", PARTITION), ("device", "cpu")))
    own = {"rule": {"kind": "own", **(options or {})}} if definitions else {}
    spec = BASE | (TIMED if speeds is not None else {}) | own | changes
    with rule_of(definitions or {}):
        trainer = make_trainer(spec, data, partition, device)
        return server.run(spec, trainer, online, lambda *_: None, None, checkpoint, speeds)


def values(table, metric):
    return table.loc[(table["metric"] == metric) & (table["client"] == -1), "value"].tolist()
