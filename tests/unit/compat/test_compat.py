"""Plug-ins, programs and configurations that were written for an earlier release."""

import pkgutil
import re
from importlib import import_module
from inspect import ismodule

import numpy as np
import pandas as pd
import pytest
import yaml

from outagefl import components, plugins
from outagefl.compat.aliases import MOVED, REPLACED
from outagefl.data import image_data
from outagefl.data.traces import custom
from outagefl.errors import ConfigError, DataError, InputError
from outagefl.execution.cache.fingerprint import closure
from outagefl.simulation.rules.gossip_view import GossipView
from outagefl.study.config import load
from outagefl.study.expand import analysis_of, experiment_runs
from outagefl.study.validation.checks import check
from tests.paths import CONFIG
from tests.unit.test_plugins import write

pytestmark = pytest.mark.usefixtures("no_plugins")

# The rule and its override as the README of 93484b3 has them.
HALF_LIFE = '''
"""A candidate counts half for every few rounds that it is behind the freshest one."""

import numpy as np

from outagefl.rules.gossip_view import GossipView


def scores(view: GossipView, *, rounds: float) -> np.ndarray:
    """Non-negative scores (N, N), receivers × candidates; each row is divided by its sum afterwards."""
    return 0.5 ** (view.gap(view.lag) / rounds)
'''
WITH_HALF_LIFE = (
    "sfg: {methods: {half_life: {rule: {kind: half_life, rounds: 2}}}, experiments: {outages: {methods+: [half_life]}}}"
)
PREPARE = """
import numpy as np
from outagefl.datasets import arrays

def prepare(source, folder, *, count):
    x = np.arange(count * 4, dtype=np.uint8).reshape(count, 2, 2, 1)
    y = np.arange(count) % 2
    arrays.save(folder, "tiles", train=(x, y), test=(x[:1], y[:1]), classes=["even", "odd"])
"""
SPEEDS = """
from outagefl.inputs import checks

def seconds(clients, rng, *, pace):
    checks.positive("speeds.pace", pace)
    return [pace] * clients
"""


def study(overrides):
    parsed = yaml.safe_load(overrides)
    (name,) = parsed
    config = {"scale": "quick", "device": "cpu", "studies": [name], "overrides": parsed}
    return load(config, CONFIG)["study_settings"][name]


@pytest.fixture
def plug_in(tmp_path):
    return lambda files: plugins.use([str(write(tmp_path / "my_rules", files))])


def test_the_rule_of_the_first_readme_is_planned_run_and_fingerprinted(plug_in):
    plug_in({"rules/gossip/half_life.py": HALF_LIFE})
    *_, run = experiment_runs("sfg", study(WITH_HALF_LIFE), "outages")
    scores, options = components.load("gossip rule", run.spec["rule"])
    view = GossipView(np.ones((2, 2), dtype=bool), np.array([0.0, 4.0]), np.zeros(2), np.zeros(2))
    assert scores(view, **options).tolist() == [[1, 0.25], [1, 0.25]]
    assert scores.__annotations__["view"] is GossipView
    module = components.module_name("gossip rule", "half_life")
    used = closure(["outagefl.simulation.rules.gossip", "outagefl.simulation.rules.gossip_view"])
    assert closure([module]).keys() == {module, *used}


@pytest.mark.parametrize(
    ("family", "folder"),
    [
        ("server rule", "rules/server"),
        ("events rule", "rules/inbox"),
        ("model", "models"),
        ("trace", "traces"),
        ("base", "inputs/base_probability"),
        *((name, f"inputs/{name}") for name in ("topology", "availability", "partition", "links", "channel")),
    ],
)
def test_every_family_is_found_in_its_old_folder_with_its_helpers(plug_in, family, folder):
    function = components.FAMILIES[family][1]
    source = f"from outagefl.{folder.replace('/', '.')}.own_help import VALUE\ndef {function}(): return VALUE"
    plug_in({f"{folder}/own.py": source, f"{folder}/own_help.py": "VALUE = 7"})
    components.check(family, {"kind": "own"}, "here")
    assert components.load(family, {"kind": "own"})[0]() == 7
    module = components.module_name(family, "own")
    assert f"{module}_help" in closure([module])


def test_a_data_set_may_define_prepare(plug_in, tmp_path):
    plug_in({"datasets/tiles.py": PREPARE})
    assert components.signatures("dataset")["tiles"] == {"count": True}
    image_data.create({"dataset": {"kind": "tiles", "count": 3}}, {}, tmp_path / "made")
    data = image_data.load(tmp_path / "made")
    assert data.x_train.ravel().tolist() == list(range(12))
    assert data.classes == ("even", "odd")
    assert {"outagefl.data.image_data", "outagefl.compat.readers"} <= closure(["outagefl.data.datasets.tiles"]).keys()


def test_speeds_and_communities_get_their_old_arguments(plug_in):
    degrees = "def membership(graph, rng): return [degree for _, degree in graph.degree]"
    plug_in({"inputs/speeds/even.py": SPEEDS, "inputs/communities/by_degree.py": degrees})
    seconds, _ = components.load("speeds", {"kind": "even"})
    assert seconds(2, None, pace=3) == [3, 3]
    with pytest.raises(InputError, match="pace: 0 is not a finite number above 0"):
        seconds(2, None, pace=0)
    membership, _ = components.load("communities", {"kind": "by_degree"})
    assert membership(np.array([[1, 2], [0, 1]]), 3, None) == [1, 2, 1]


def test_a_module_in_both_layouts_is_refused(plug_in):
    with pytest.raises(ConfigError, match="are the same module"):
        plug_in({"rules/gossip/own.py": HALF_LIFE, "simulation/rules/gossip/own.py": HALF_LIFE})


@pytest.mark.parametrize("source", ["from outagefl.rules.gossip_view import read_age", "lambda view: view.trains"])
def test_a_plug_in_that_needs_what_was_corrected_is_told_the_successor(plug_in, source):
    plug_in({"rules/gossip/own.py": source})
    with pytest.raises(ConfigError, match=r"own\.py: .* was removed; its successor is \S+\.age"):
        closure(["outagefl.simulation.rules.gossip.own"])


def test_every_moved_name_leads_to_todays():
    for old, new in MOVED.items():
        found = pkgutil.resolve_name(f"outagefl.{old}")
        today = pkgutil.resolve_name(f"outagefl.{new}")
        if found is not today:  # a stand-in. A package's own attributes grow whenever one of its modules is imported
            public = {name for name, value in vars(today).items() if name[0] != "_" and not ismodule(value)}
            assert public <= set(found.__all__), old


def test_constants_that_the_library_no_longer_uses_have_their_released_values():
    symbols, names = (pkgutil.resolve_name(f"outagefl.analysis.writers.{name}") for name in ("SYMBOLS", "NAMES"))
    assert dict(zip(symbols, names.split(), strict=True))["Σ"] == "Sigma"
    assert pkgutil.resolve_name("outagefl.analysis.report.sections.NUMBERS") == ("expected", "computed", "low", "high")


def test_every_removed_name_has_a_successor_that_exists():
    for old, new in REPLACED.items():
        module, _, name = old.rpartition(".")
        with pytest.raises(ImportError, match=re.escape(f"its successor is outagefl.{new}")):
            getattr(__import__(f"outagefl.{module}", fromlist=[name]), name)
        assert pkgutil.resolve_name(f"outagefl.{new.removesuffix('.age')}")


def test_helpers_of_claims_still_take_mappings():
    claims, analysed = import_module("outagefl.study.claims"), import_module("outagefl.analysis.claims")
    statistic = {"kind": "change", "method": "a", "factor": "loss", "base": 0, "level": [1, 2]}
    claim = {"statistic": statistic, "where": {"task": "digits"}}
    assert claims.named_methods(statistic) == ["a"]
    assert claims.restrictions(claim) == claims.required_levels(claim) == {"task": ["digits"], "loss": ["0", "1", "2"]}
    assert claims.measured(claim) == {"kind": "final", "metric": "accuracy"}
    index = pd.DataFrame({"method": "a", "protocol": ["paper", "only_fill", "released"]})
    assert [name for name, _ in analysed.by_protocol(index, "")] == ["paper", "released"]
    assert analysed.select_runs(claim, index)[1] == "no runs that vary task"


@pytest.mark.parametrize(
    ("template", "old", "new"),
    [
        ("sfg: {analysis: {figures: [%s]}}", "accuracy_over_rounds", "accuracy_over_time"),
        ("sfg: {analysis: {figures+: [%s]}}", "accuracy_over_rounds", "accuracy_over_time"),
        ("fedswe: {experiments: {periodic: {analysis: {figures: [%s]}}}}", "consensus_error", "consensus_over_time"),
        ("sfg: {experiments: {%s}}", "close_comparisons: {skip: true}", ""),
        ("dflaa: {experiments: {%s}}", "reception_rate: {skip: true}", ""),
        ("sfg: {methods: {aoi_received: {rule: {%s}}}}", "age_reading: before_training", ""),
    ],
)
def test_an_old_name_gives_the_same_study_as_the_new(template, old, new):
    assert study(template % old) == study(template % new)


def test_the_old_table_model_and_protocol_mean_what_they_did():
    settings = study("sfg: {setting: {model: cnn_digits}, analysis: {tables: [accuracy_loss_auc]}}")
    assert analysis_of("sfg", settings, "outages")["metrics"] == ["test", "loss", "AUC"]
    assert settings["analysis"]["tables"] == ["accuracy_table"]
    run = next(experiment_runs("sfg", settings, "outages"))
    assert run.spec["model"] == {"kind": "cnn", "channels": [16, 32], "hidden": [64]}
    settings = study(
        "dflaa: {experiments: {epochs: {factors: {protocol: [only_batches]}, setting: {training: {unit: epochs}}}}}"
    )
    assert next(experiment_runs("dflaa", settings, "epochs")).spec["training"]["unit"] == "batches"


@pytest.mark.parametrize(
    ("overrides", "successor"),
    [
        ("sfg: {experiments: {close_comparisons: {skip: false}}}", "the experiment 'outages'"),
        ("sfg: {methods: {aoi_received: {rule: {age_reading: after_training}}}}", "the age before training"),
        ("sfg: {theory: {own: {kind: aggregation_error}}}", "the theory check 'aggregation_bound'"),
        ("fedswe: {theory: {mixing_norm: {clients: 5}}}", "the theory check 'mixing'"),
        ("fedswe: {analysis: {tables: [memory]}}", "the theory check 'memory'"),
        ("dflaa: {analysis: {figures: [audit]}}", "the table 'audit'"),
    ],
)
def test_what_was_withdrawn_names_its_successor(overrides, successor):
    with pytest.raises(ConfigError, match=f"overrides: .* was removed; its successor is {successor}"):
        study(overrides)


def test_a_file_of_an_old_format_is_named_as_such():
    with pytest.raises(ConfigError, match=r"format of release 0\.1\.0: delete it"):
        check({"cpu": {"run_s": 1}}, "costs", "results/costs.yaml")


INTERVALS = {"device": ["phone-1", "phone-1", "phone-2"], "start": [0, 86400, 3600], "end": [14400, 93600, 7200]}


def test_a_trace_as_npz_equals_the_same_as_csv(tmp_path):
    np.savez(tmp_path / "trace.npz", **INTERVALS)
    pd.DataFrame(INTERVALS).to_csv(tmp_path / "trace.csv", index=False)
    npz, csv = (custom.read(tmp_path / name, slot_minutes=10, days=2).state for name in ("trace.npz", "trace.csv"))
    assert npz.sum(axis=0).tolist() == [36, 6]
    assert np.array_equal(npz, csv)


@pytest.mark.parametrize(
    ("change", "message"),
    [
        ({"end": [1, 2]}, "of one length"),
        ({"start": ["a", "b", "c"]}, "entry 0: start: 'a' is not a finite number"),
        ({"start": [0, np.nan, 0]}, "entry 1: start: 'nan' is not a time"),
        ({"start": [0, 0, 8000]}, "entry 2: start 8000, end 7200"),
        ({"device": ["a", " ", "b"]}, "entry 1: device: the name is missing"),
        ({"device": [None] * 3}, "device: expected an array of text or numbers"),
    ],
)
def test_an_unfit_npz_is_refused(tmp_path, change, message):
    np.savez(tmp_path / "trace.npz", **INTERVALS | change)
    with pytest.raises(DataError, match=message):
        custom.read(tmp_path / "trace.npz", slot_minutes=10, days=2)
