"""The helpers of earlier releases, called as their components and programs called them."""

import gzip
import io
import pickle
import tarfile
from pathlib import Path
from pkgutil import resolve_name

import numpy as np
import pandas as pd
import pytest
import torch
from outagefl.analysis.runs import read_index
from scipy.io import savemat

from outagefl import components, hooks, plugins
from outagefl.api import literal
from outagefl.errors import DataError
from outagefl.execution.cache.fingerprint import closure
from tests.paths import TEST_DATA
from tests.support.tuned_runs import RATE, write_experiment

pytestmark = pytest.mark.usefixtures("no_plugins")

OPTIONS = {"tail": 0.1, "equivalence_margin": 0.5, "score": "accuracy", "level": "k", "levels": ["k", "j"]}
OPTIONS |= {"target": 20, "targets": {}, "chance": 10}
ARRAY = np.arange(6, dtype=np.uint8).reshape(2, 3)


def old(name):
    return resolve_name(f"outagefl.{name}")


@pytest.fixture
def first_release(tmp_path, no_plugins):
    """The folder with the results of 93484b3. Its figures, tables and theory checks are active as a plug-in."""
    for name, folder in (("93484b3", "project"), ("components", "plug_in")):
        with tarfile.open(TEST_DATA / "stored" / f"{name}.tar.xz") as archive:
            archive.extractall(tmp_path / folder, filter="data")
    plugins.use([str(tmp_path / "plug_in")])
    return tmp_path / "project" / "results"


def output(root, experiment, family, kind):
    """Run an old figure or table on a stored experiment, to which factors with one level each are added."""
    index = read_index(root / "quick" / experiment / "runs.csv").assign(k="1", j="2", protocol="paper")
    baseline, control = index["method"].unique()
    given = OPTIONS | {"baseline": [baseline], "control": control}
    options = {key: given[key] for key in components.signatures(family)[f"old_{kind}"] if key in given}
    function, options = hooks.compatibility().load_output(family, {"kind": f"old_{kind}", **options})
    return function(index, root, **options)


@pytest.mark.slow
def test_the_figures_of_the_first_release_draw_as_plug_ins(first_release):
    kinds = {
        "sfg/outages": "accuracy_over_rounds audit effective_lag fresh_candidates gain_by_level gain_by_two_factors",
        "fedswe/dynamics": "accuracy_by_level consensus_error rounds_by_level",
        "dflaa/loss": "accuracy_over_time consensus_over_time",
    }
    for experiment, names in kinds.items():
        for kind in names.split():
            assert output(first_release, experiment, "figure", kind).axes[0].has_data(), kind


@pytest.mark.slow
def test_the_tables_of_the_first_release_give_their_stored_numbers_as_plug_ins(first_release):
    stored = pd.read_csv(first_release / "quick/dflaa/loss/tables/accuracy_loss_auc.csv")
    table = output(first_release, "dflaa/loss", "table", "accuracy_loss_auc").tidy
    assert table["mean"].tolist() == pytest.approx(stored["mean"].tolist())
    difference = pd.read_csv(first_release / "quick/sfg/outages/comparisons.csv")["difference"].dropna().iloc[0]
    assert output(first_release, "sfg/outages", "table", "audit").tidy["mean"].iloc[0] == pytest.approx(-difference)
    for kind in ("accuracy_table", "memory", "rounds_to_target", "wins"):
        assert len(output(first_release, "fedswe/dynamics", "table", kind).shown), kind


@pytest.mark.slow
@pytest.mark.usefixtures("first_release")
def test_the_theory_checks_of_the_first_release_load_as_plug_ins():
    kinds = [kind for kind in components.signatures("theory check") if kind.startswith("old_")]
    assert len(kinds) == 13
    for kind in kinds:
        assert closure([components.module_name("theory check", kind)])
        assert components.load("theory check", {"kind": kind})


def saved(save, *arguments):
    stream = io.BytesIO()
    save(stream, *arguments)
    return stream.getvalue()


@pytest.mark.parametrize(
    ("reader", "content"),
    [
        ("sources.idx.load", b"\0\0\x08\x02\0\0\0\x02\0\0\0\x03" + ARRAY.tobytes()),
        ("sources.npy.load", saved(np.save, ARRAY)),
        ("sources.unpickle.load", pickle.dumps(ARRAY, 4)),
    ],
    ids=["idx", "npy", "pickle"],
)
def test_an_old_reader_returns_the_array_and_names_a_truncated_file(reader, content):
    assert np.array_equal(old(reader)(content, "here"), ARRAY)
    with pytest.raises(DataError, match="here"):
        old(reader)(content[:-2], "here")


def test_the_old_readers_of_archives_and_matlab_files(tmp_path):
    np.savez(tmp_path / "a.npz", x=ARRAY, y=ARRAY.T)
    assert np.array_equal(old("sources.npy.archived")(tmp_path / "a.npz", ["y"])["y"], ARRAY.T)
    assert dict(old("sources.archive.files")(tmp_path / "a.npz", ["x.npy"])) == {"x.npy": saved(np.save, ARRAY)}
    assert old("sources.plain.read")(tmp_path / "a.npz", 2) == b"PK"
    assert np.array_equal(old("sources.mat.load")(saved(savemat, {"X": ARRAY}), "here", ["X"])["X"], ARRAY)
    assert old("sources.archive.gunzip")(gzip.compress(b"text"), "here") == b"text"
    with pytest.raises(DataError, match="here: unpacks to more than"):
        old("sources.archive.gunzip")(gzip.compress(bytes(17 << 20)), "here")
    with pytest.raises(DataError, match="absent"):
        old("sources.plain.read")(tmp_path / "absent")


def test_the_old_helpers_of_traces_partitions_and_tables():
    assert old("traces.slots.begun")(1, 61).tolist() == [0, 60]
    assert old("traces.slots.all_of")(np.array([1, -1, -1]), np.array([1, 0, 1])).tolist() == [1, 0, -1]
    parts, mixes = old("inputs.label_skew.split_by_mix")(np.arange(12) % 2, 2, 3, np.random.default_rng(0), alpha=1)
    assert sorted(np.concatenate(parts)) == list(range(12))
    assert mixes.shape == (3, 2)
    assert old("analysis.layout.spread")(1, sd=2, digits=0) == old("analysis.layout.spread")(1, half=2, digits=0)
    assert old("analysis.first_round.first_round")(np.array([5, 10]), np.array([20, 40]), 30) == 10


@pytest.mark.parametrize(
    ("name", "arguments", "keywords", "successor"),
    [
        ("commands.progress.job_seconds", ({}, None, None, 2), {}, "job_seconds"),
        ("execution.jobs.plan_jobs", (None, Path(), 4), {"results": {}}, "pending"),
        ("execution.jobs.plan_jobs", (None, Path(), 4, {"report": []}), {}, "pending"),
        ("analysis.verdicts.decide", ([],), {}, "judgement.decide"),
        *(
            (f"analysis.answers.{name}", ({},), {}, "ClaimResult")
            for name in ("answer", "conditions", "measured", "word")
        ),
    ],
)
def test_a_call_that_has_no_equivalent_names_its_successor(name, arguments, keywords, successor):
    with pytest.raises(TypeError, match=f"its successor is .*{successor}"):
        old(name)(*arguments, **keywords)


def test_literal_escapes_a_name_without_wrapping_it_if_no_width_is_given():
    assert literal("a $long$ name " * 20) == r"a \$long\$ name " * 20


def test_a_flat_network_still_backpropagates():
    network = old("simulation.training.network.FlatNetwork")(torch.nn.Linear(2, 1))
    for _ in range(2):  # gradients do not add up
        assert network.backpropagate(3 * network.module.weight.sum()) == [1]
        assert network.gradient.tolist() == [3, 3, 0]


def test_buffers_still_load_from_and_store_to_an_attached_row():
    module = torch.nn.Module()
    module.register_buffer("seen", torch.zeros(2))
    buffers, row = old("simulation.training.buffers.Buffers")(module, None), torch.ones(2)
    buffers.attach([row])
    row += 1
    buffers.load()
    module.seen += 1
    buffers.store()
    assert row.tolist() == [3, 3]


def test_the_summary_of_compare_still_judges_plain_comparisons(tmp_path):
    index = read_index(write_experiment(tmp_path, {"tuned": {"a": [70, 71, 72, 73], "b": [80, 81.1, 82, 83.2]}}, {}))
    table = old("analysis.stats.comparisons.comparisons")(old("analysis.runs.scores")(index, tmp_path, 0.1), ["a"], 0.5)
    found = old("analysis.stats.searches.searches")(index, tmp_path)
    summary = old("analysis.interactive.table.comparison_summary")
    assert summary(table, found, [RATE], 0.5).iloc[-1, -1] == "better"
    assert summary(table, [], [RATE], margin=0.5).iloc[-1, -1] == "not tested: no equal tuning"
