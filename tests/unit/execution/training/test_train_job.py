"""Training jobs: which runs are trained together, and what is left of them when one fails or the process is ended."""

from __future__ import annotations

import json
import os
import re
import signal
import subprocess
import sys
import time
from dataclasses import replace
from pathlib import Path
from types import SimpleNamespace
from typing import Any

import pandas as pd
import pytest

from outagefl import plugins
from outagefl.errors import DataError, RuleError, TrainingError
from outagefl.execution.cache import fingerprint
from outagefl.execution.cache.jobs import batching_key, runs_by_job
from outagefl.execution.cache.keys import INPUTS, PlannedRun, run_path
from outagefl.execution.cache.plan import Plan, make_input
from outagefl.execution.training import train_job
from outagefl.execution.training.interrupts import Interrupted
from outagefl.simulation.training import stacked
from outagefl.simulation.training.backends.stacked import Stacked
from outagefl.simulation.training.stacked import StackedTrainer

SPEC: dict[str, Any] = {
    "study": "sfg", "engine": "gossip", "seed": 0, "clients": 4, "rounds": 3, "order": "mix_then_train",
    "returning": "trains_and_mixes",
    "dataset": {"kind": "digits"},
    "partition": {"kind": "dirichlet", "alpha": 1.0, "test_images": 5},
    "topology": {"kind": "ring"},
    "availability": {"kind": "always"},
    "model": {"kind": "cnn", "channels": [2, 2], "hidden": [4]},
    "training": {"steps": 1, "batch_size": 4, "learning_rate": 0.1},
    "evaluation": {"every": 1},
    "rule": {"kind": "sfg", "gamma": 0.5},
}  # fmt: skip


def planned(root: Path, *changes: dict[str, Any]) -> dict[str, PlannedRun]:
    """Runs of the spec with changes, by path; their inputs are made."""
    runs = {}
    for change in changes:
        spec = {**SPEC, **change}
        inputs = {what: f"inputs/{what}-{spec['rounds']}{INPUTS[what].suffix}" for what in INPUTS if what in spec}
        for what, place in inputs.items():
            needs = {"dataset": root / inputs["dataset"]} if what == "partition" else {}
            if not (root / place).exists():
                make_input(what, spec, needs, root / place)
        run = PlannedRun(spec, inputs)
        runs[run_path(run)] = run
    return runs


def rule(gamma: float) -> dict[str, Any]:
    return {"rule": {"kind": "sfg", "gamma": gamma}}


DIVERGING = {"training": {**SPEC["training"], "learning_rate": 1e30}}


def metrics(root: Path, path: str) -> pd.DataFrame:
    return pd.read_parquet(root / path / "metrics.parquet")


@pytest.fixture
def _stacked(monkeypatch: pytest.MonkeyPatch) -> None:
    """The CPU works as a GPU would."""
    monkeypatch.setattr(stacked, "trainer_class", lambda *_: StackedTrainer)


@pytest.mark.usefixtures("_stacked")
def test_a_pack_leaves_each_run_its_own_record(tmp_path: Path) -> None:
    runs = planned(tmp_path, rule(0.5), rule(1.0), {"rounds": 2})
    train_job.train_together(runs, tmp_path, "cpu")
    alone = tmp_path / "alone"
    alone.mkdir()
    (alone / "inputs").symlink_to(tmp_path / "inputs")
    train_job.train_missing(runs, alone, "cpu")
    for path, run in runs.items():
        records = [json.loads((root / path / "run.json").read_text()) for root in (tmp_path, alone)]
        assert [record["packed_runs"] for record in records] == [3, 1]
        assert records[0]["spec"] == run.spec
        assert records[0]["seconds"] > 0
        pd.testing.assert_frame_equal(metrics(tmp_path, path), metrics(alone, path), rtol=1e-4)
    assert not list(tmp_path.rglob(".tmp-*"))
    assert not list((tmp_path / ".locks").iterdir())


@pytest.mark.usefixtures("_stacked")
def test_runs_that_exist_are_not_trained_again(tmp_path: Path) -> None:
    runs = planned(tmp_path, rule(0.5), rule(1.0), rule(0.2))
    done, damaged, missing = runs
    train_job.train(done, runs[done], tmp_path, "cpu")
    (tmp_path / damaged).mkdir()
    before = (tmp_path / done / "run.json").read_bytes()
    train_job.train_together(runs, tmp_path, "cpu")
    assert (tmp_path / done / "run.json").read_bytes() == before
    for path in (damaged, missing):
        assert json.loads((tmp_path / path / "run.json").read_text())["packed_runs"] == 2


RULE = """
import numpy as np

def scores(view, *, returned):
    if returned == "nothing":
        raise ValueError("no idea")
    if returned == "an exit":
        raise SystemExit
    return np.ones((4, 4) if returned == "scores" else (4, 1))
"""


def own_rule(returned: str) -> dict[str, Any]:
    return {"rule": {"kind": "own_rule", "returned": returned}}


@pytest.fixture
def own_rule_file(tmp_path: Path, no_plugins: None) -> Path:
    """A plug-in's rule that works, returns a wrong shape or raises."""
    file = tmp_path / "mine" / "simulation" / "rules" / "gossip" / "own_rule.py"
    file.parent.mkdir(parents=True)
    file.write_text(RULE)
    plugins.use([str(tmp_path / "mine")])
    return file


def test_a_rule_that_leaves_the_process_fails_like_any_other(tmp_path: Path, own_rule_file: Path) -> None:
    runs = planned(tmp_path, own_rule("an exit"), rule(1.0))
    with pytest.raises(TrainingError, match="1 of 2 runs failed, 1 finished") as raised:
        train_job.train_missing(runs, tmp_path, "cpu")
    assert str(raised.value).endswith(f"    SystemExit ({own_rule_file}, line 8)")


@pytest.mark.usefixtures("_stacked")
def test_a_run_that_fails_takes_no_other_of_its_pack_with_it(tmp_path: Path, own_rule_file: Path) -> None:
    runs = planned(tmp_path, own_rule("a column"), DIVERGING, own_rule("nothing"), rule(1.0))
    wrong_shape, diverges, raises, works = runs
    failures = train_job.train_together(runs, tmp_path, "cpu")
    assert {path: type(error) for path, error in failures.items()} == {wrong_shape: RuleError, raises: ValueError}
    assert str(failures[wrong_shape]).startswith(f"gossip rule 'own_rule' ({own_rule_file}): scores: expected ")
    assert len(metrics(tmp_path, works))
    assert (metrics(tmp_path, diverges)["metric"] == "diverged").any()
    assert not any((tmp_path / path).exists() for path in failures)


@pytest.mark.usefixtures("_stacked")
def test_runs_that_fail_together_are_trained_alone(tmp_path: Path, monkeypatch: pytest.MonkeyPatch) -> None:
    train = Stacked._train_sorted

    def too_many(trainer: Stacked, tasks: Any) -> Any:
        if len(tasks) > SPEC["clients"]:
            raise ValueError("one of them is to blame")
        return train(trainer, tasks)

    monkeypatch.setattr(Stacked, "_train_sorted", too_many)
    monkeypatch.setattr(train_job, "resolve", lambda _: stacked.torch.device("cuda"))
    monkeypatch.setattr(train_job, "device_name", str)
    runs = planned(tmp_path, rule(0.5), rule(1.0))
    train_job.train_missing(runs, tmp_path, "cpu")
    assert [json.loads((tmp_path / path / "run.json").read_text())["packed_runs"] for path in runs] == [1, 1]


def test_a_run_that_was_killed_does_not_keep_others_waiting(tmp_path: Path, monkeypatch: pytest.MonkeyPatch) -> None:
    begun: list[str] = []
    monkeypatch.setattr(train_job, "train", lambda path, *_: begun.append(path))
    runs = planned(tmp_path, rule(0.5), rule(1.0), rule(0.2))
    first, *others = runs
    (tmp_path / ".locks").mkdir()
    (tmp_path / ".locks" / f"{Path(first).name}.lock").touch()
    train_job.train_missing(runs, tmp_path, "cpu")
    assert begun == [*others, first]


def test_a_job_trains_all_it_can_then_names_what_failed_and_tries_only_that_again(
    tmp_path: Path, caplog: pytest.LogCaptureFixture, own_rule_file: Path
) -> None:
    runs = planned(tmp_path, own_rule("nothing"), {"seed": 1, **own_rule("nothing")}, own_rule("a column"), rule(1.0))
    one, other, wrong_shape, works = runs
    runs[one] = replace(runs[one], method="my_method")
    with pytest.raises(TrainingError) as raised:
        train_job.train_missing(runs, tmp_path, "cpu")
    first, *lines = str(raised.value).splitlines()
    assert first.startswith("3 of 4 runs failed")
    assert lines[:3] == [
        f"study sfg, method my_method, seed 0 ({tmp_path / one})",
        f"study sfg, method own_rule, seed 1 ({tmp_path / other})",
        f"    ValueError: no idea ({own_rule_file}, line 6)",
    ]
    assert str(tmp_path / wrong_shape) in lines[3]
    assert re.search(r"scores: expected ndarray.*\(4, 4\).*found ndarray.*\(4, 1\)$", lines[4])
    assert 'raise ValueError("no idea")' in caplog.text  # where it was raised is in the log
    before = (tmp_path / works / "run.json").stat().st_mtime_ns
    with pytest.raises(TrainingError, match="3 of 4 runs failed"):
        train_job.train_missing(runs, tmp_path, "cpu")
    assert (tmp_path / works / "run.json").stat().st_mtime_ns == before


@pytest.mark.parametrize("error", [Interrupted("by SIGTERM"), OSError(28, "No space left on device")], ids=repr)
def test_what_every_run_would_meet_stops_the_job_at_once(
    tmp_path: Path, monkeypatch: pytest.MonkeyPatch, error: Exception
) -> None:
    begun: list[str] = []

    def train(path: str, *_: object) -> None:
        begun.append(path)
        raise ValueError("its own fault") if len(begun) == 1 else error

    monkeypatch.setattr(train_job, "train", train)
    runs = planned(tmp_path, rule(0.5), rule(1.0), rule(0.2))
    with pytest.raises(type(error), match=str(error.args[-1])):
        train_job.train_missing(runs, tmp_path, "cpu")
    assert begun == list(runs)[:2]


def test_other_code_gives_no_old_names(tmp_path: Path) -> None:
    runs = planned(tmp_path, rule(0.5))
    with pytest.raises(DataError, match="the code has changed"):
        train_job.train_together({"runs/sfg/older": next(iter(runs.values()))}, tmp_path, "cpu")


def test_on_a_cpu_runs_are_trained_one_after_the_other(tmp_path: Path, monkeypatch: pytest.MonkeyPatch) -> None:
    packs: list[int] = []
    monkeypatch.setattr(train_job, "train_together", lambda runs, *_: packs.append(len(runs)) or {})
    runs = planned(tmp_path, rule(0.5), rule(1.0), {"training": {**SPEC["training"], "steps": 2}})
    train_job.train_missing(runs, tmp_path, "cpu")
    assert packs == [1, 1, 1]
    monkeypatch.setattr(train_job, "resolve", lambda _: stacked.torch.device("cuda"))
    train_job.train_missing(runs, tmp_path, "cuda")
    assert packs[3:] == [2, 1]


def test_a_setting_is_all_but_method_seed_and_learning_rate() -> None:
    same = [{"seed": 3}, rule(1.0), {"rounds": 9}, DIVERGING]
    others: list[dict[str, Any]] = [
        {"model": {"kind": "cnn", "channels": [2], "hidden": [4]}},
        {"dataset": {"kind": "cifar10"}},
        {"training": {**SPEC["training"], "precision": "bf16"}},
    ]
    assert {batching_key({**SPEC, **change}) for change in same} == {batching_key(SPEC)}
    assert len({batching_key({**SPEC, **change}) for change in [{}, *others]}) == 4


def test_jobs_hold_runs_of_one_setting_where_they_can() -> None:
    wide = {"model": {"kind": "cnn", "channels": [4], "hidden": [4]}}
    specs = [{**SPEC, **model, "seed": seed} for seed in range(4) for model in ({}, wide)]
    plan = Plan(runs={f"runs/{number}": PlannedRun(spec, {"dataset": "d"}) for number, spec in enumerate(specs)})
    found = runs_by_job(plan, plan.runs, 3)
    assert [[int(path[5:]) for path in paths] for paths in found] == [[0, 2, 4], [6, 1, 3], [5, 7]]


SCRIPT = """
import signal, sys
from pathlib import Path
from outagefl.execution.training import train_job
from outagefl.execution.cache.plan import PlannedRun
signal.signal(signal.SIGINT, signal.default_int_handler)  # a shell's background jobs ignore it
from outagefl.simulation.training import stacked
import json
stacked.trainer_class = lambda *_: stacked.StackedTrainer
root = Path(sys.argv[1])
runs = {path: PlannedRun(**run) for path, run in json.loads((root / "job").read_text()).items()}
train_job.train_together(runs, root, "cpu")
"""


@pytest.mark.slow
@pytest.mark.parametrize("sent", [signal.SIGINT, signal.SIGTERM], ids=lambda sent: sent.name)
def test_a_process_that_is_ended_keeps_what_was_finished(tmp_path: Path, sent: signal.Signals) -> None:
    """A pack of a short and an endless run: ended in the middle of the latter."""
    runs = planned(tmp_path, {"rounds": 2}, {"rounds": 20_000})
    short, endless = runs
    (tmp_path / "job").write_text(json.dumps({path: vars(run) for path, run in runs.items()}))
    environment = {**os.environ, "PYTHONPATH": str(fingerprint.PACKAGE.parent)}
    with subprocess.Popen(
        [sys.executable, "-c", SCRIPT, str(tmp_path)], env=environment, stderr=subprocess.PIPE
    ) as work:
        end = time.monotonic() + 300
        while not (tmp_path / short).exists():
            if work.poll() is not None or time.monotonic() > end:
                work.kill()  # the endless run would go on
                pytest.fail(work.stderr.read().decode())
            time.sleep(0.05)
        work.send_signal(sent)
        assert work.wait(timeout=300) != 0
    assert len(metrics(tmp_path, short))
    assert not (tmp_path / endless).exists()
    again = planned(tmp_path, {"rounds": 2})
    train_job.train_missing(again, tmp_path, "cpu")  # no lock is left


def test_a_run_records_its_back_end_and_has_one_address_under_all(tmp_path: Path) -> None:
    for asked, recorded in {"auto": "compiled", "autograd": "autograd"}.items():
        runs = planned(tmp_path / asked, {})
        train_job.train_missing(runs, tmp_path / asked, "cpu", backend=asked)
        [path] = runs
        assert json.loads((tmp_path / asked / path / "run.json").read_text())["backend"] == recorded
    pd.testing.assert_frame_equal(metrics(tmp_path / "auto", path), metrics(tmp_path / "autograd", path), rtol=1e-5)


@pytest.mark.parametrize(("system", "counted"), [("linux", 300 << 10), ("darwin", 300 << 20)])
def test_peak_memory_is_in_megabytes(monkeypatch: pytest.MonkeyPatch, system: str, counted: int) -> None:
    monkeypatch.setattr(train_job, "sys", SimpleNamespace(platform=system))
    monkeypatch.setattr(train_job.resource, "getrusage", lambda _: SimpleNamespace(ru_maxrss=counted))
    assert train_job.peak_memory_mb() == 300


def test_runs_without_stacks_share_no_time(tmp_path: Path) -> None:
    runs = planned(tmp_path, rule(0.5), rule(1.0))
    train_job.train_together(runs, tmp_path, "cpu", backend="autograd")
    assert [json.loads((tmp_path / path / "run.json").read_text())["packed_runs"] for path in runs] == [1, 1]
