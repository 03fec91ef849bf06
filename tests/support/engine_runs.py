"""Tiny runs of every engine on the digits, from validation to metrics, with rules that a test defines."""

import sys
import tempfile
from contextlib import contextmanager
from functools import cache
from pathlib import Path

from outagefl import components
from outagefl.execution.training.scratch_inputs import ScratchInputs
from outagefl.simulation.engines.common import NONE
from outagefl.simulation.run import execute, read_input
from outagefl.study.resolve import check_spec
from tests.recorded import new_plan

CLIENTS, ROUNDS = 5, 6
PARAMETERS = 64 * 6 + 6 + 6 * 10 + 10
_SHARED = {
    "study": "tiny",
    "seed": 3,
    "clients": CLIENTS,
    "rounds": ROUNDS,
    "dataset": {"kind": "digits"},
    "partition": {"kind": "dirichlet", "alpha": 1.0, "test_images": 20},
    "availability": {"kind": "bernoulli", "probability": 0.7},
    "model": {"kind": "cnn", "channels": [], "hidden": [6]},
    "init": "kaiming",
    "training": {"steps": 2, "batch_size": 8, "learning_rate": 0.1},
    "evaluated": "clients",
}
_OWN = {
    "gossip": {
        "rule": {"kind": "dfedavg"},
        "topology": {"kind": "ring"},
        "order": "mix_then_train",
        "returning": "trains_and_mixes",
        "evaluation": {"every": 3, "costs": True},
    },
    "events": {
        "rule": {"kind": "soft_dsgd", "over": "in_neighbours"},
        "topology": {"kind": "ring"},
        "round_seconds": 1.0,
        "speeds": {"kind": "classes", "intervals": [1.0]},
        "links": {"kind": "homogeneous", "loss": 0.2},
        "channel": {"kind": "bernoulli"},
        "chunk": 50,
        "fill_at": "aggregation",
        "exchange": "all",
        "evaluation": {"every": 3, "costs": True, "clock": "seconds"},
    },
    "server": {
        "rule": {"kind": "fedavg_active"},
        "server_learning_rate": 1.0,
        "head_init": "kaiming",
        "evaluation": {"every": 3, "costs": True, "train_images": 20},
    },
}


def spec_of(engine, changes=None):
    """Return an engine's spec with these dotted keys changed. None removes a field."""
    spec = {"engine": engine, **_SHARED, **_OWN[engine]}
    for key, value in (changes or {}).items():
        field, _, option = key.partition(".")
        spec[field] = spec[field] | {option: value} if option else value
    return {key: value for key, value in spec.items() if value is not None}


@cache
def _scratch():
    folder = tempfile.TemporaryDirectory()
    return new_plan(), ScratchInputs(Path(folder.name, "none"), Path(folder.name)), folder


def inputs_of(spec):
    plan, scratch, _ = _scratch()
    paths = plan.runs[plan.add_run(spec)].inputs
    return {what: read_input(what, scratch.file(plan, path)) for what, path in paths.items()}


@contextmanager
def own_rule(engine, definitions):
    """Make these definitions the module of the engine's rule ``own``."""

    def own(): ...

    family = f"{engine} rule"
    with components.defined(family, [own]):
        module = sys.modules[components.module_name(family, "own")]
        delattr(module, components.FAMILIES[family][1])
        vars(module).update(definitions)
        yield


def play(engine, changes=None, hooks=None, checkpoint=NONE, backend="autograd", **inputs):
    """Validate and execute a run. The ``hooks`` replace its rule, and the ``inputs`` those that its seed gives."""
    spec = spec_of(engine, changes) | ({"rule": {"kind": "own"}} if hooks else {})
    with own_rule(engine, hooks or {}):
        check_spec(spec, "run")
        loaded = inputs_of(spec) | inputs
        files = dict.fromkeys(loaded, Path())
        return execute(spec, files, "cpu", lambda *_: None, lambda what, _: loaded[what], checkpoint, backend)
