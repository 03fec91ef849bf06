"""What a configuration will cost: the work of a run, recorded costs, and the command."""

from __future__ import annotations

import json
import re
import shutil
import sys
from pathlib import Path
from typing import Any

import numpy as np
import pytest
import yaml

from outagefl import components
from outagefl.__main__ import main
from outagefl.commands.common.arguments import load_config_and_plan
from outagefl.commands.estimate import duration
from outagefl.compat.costs import Costs
from outagefl.data.datasets import cifar10, cifar100, cinic10, emnist, femnist, svhn
from outagefl.errors import ConfigError
from outagefl.execution.costs import model_bytes, network, online_share, rough_seconds, unshared_seconds
from outagefl.execution.costs import run_workload as work
from outagefl.study.config import parse_pairs, read_yaml
from tests.paths import REPOSITORY
from tests.support.recorded_results import write

DIGITS = {"shape": [8, 8, 1], "classes": 10, "train": 1200, "test": 300}
MODEL = {"kind": "cnn", "channels": [], "hidden": [4]}
GOSSIP: dict[str, Any] = {
    "engine": "gossip",
    "clients": 12,
    "rounds": 40,
    "availability": {"kind": "markov", "mean_on": 5, "mean_off": 15},
    "partition": {"kind": "dirichlet", "alpha": 1, "test_images": 20},
    "model": MODEL,
    "training": {"steps": 3, "batch_size": 16, "learning_rate": 0.1},
    "evaluation": {"every": 4},
}
SERVER = {**GOSSIP, "engine": "server", "evaluation": {"every": 10, "last": 8, "last_every": 2, "train_images": 200}}
EVENTS = {
    **{key: value for key, value in GOSSIP.items() if key not in ("rounds", "availability")},
    "engine": "events",
    "horizon": 30,
    "speeds": {"kind": "classes", "intervals": [0.5, 1.0]},
    "training": {**GOSSIP["training"], "unit": "epochs", "order": "whole_epochs"},
    "evaluation": {"every": 6, "clock": "seconds"},
}


def test_the_work_of_a_run_by_hand() -> None:
    # a quarter of 12 clients train 3 batches in each of 40 rounds; 10 times each is measured on 20 images of its own
    assert work(GOSSIP, DIGITS) == (360, 2400)
    # one model is measured on 300 + 200 images, 4 times and 4 more in the last rounds
    assert work(SERVER, DIGITS) == (360, 8 * 500)
    everything = {**SERVER, "evaluation": {"every": 40, "train_images": None}}
    assert work(everything, DIGITS) == (360, 300 + 1200)
    # 6 nodes are active 60 times and 6 nodes 30 times, for 3 epochs of 7 batches; 5 times all see all test images
    assert work(EVENTS, DIGITS) == (12 * 45 * 3 * 7, 5 * 12 * 300)


@pytest.mark.parametrize(
    "availability",
    [
        {"kind": "always"},
        {"kind": "bernoulli", "probability": 0.3},
        {"kind": "markov", "mean_on": 8, "mean_off": 16},
        {"kind": "diurnal", "period": 48, "low": 0.05, "high": 0.62, "phase_spread": 0.25},
        {"kind": "smartphone", "drop_never_online": True},
    ],
    ids=lambda availability: availability["kind"],
)
def test_the_share_online_is_about_that_of_the_model(availability: dict[str, Any]) -> None:
    matrix, options = components.load("availability", availability)
    drawn = matrix(100, 400, np.random.default_rng(0), **options)
    assert drawn.mean() / 1.5 < online_share(availability) < 1.5 * drawn.mean()


def test_the_share_online_of_prescribed_probabilities_and_of_what_is_placed_on_a_graph() -> None:
    sine = {"kind": "sine", "base": {"kind": "common", "probability": 0.5}, "gamma": 0.2, "period": 20}
    assert online_share({"kind": "independent", "probability": sine}) == pytest.approx(0.4)
    turns = {"kind": "periodic", "base": {"kind": "label_mix", "labels": "drawn"}, "groups": 2, "window": 5}
    assert online_share({"kind": "independent", "probability": turns}) == 0.375 / 2
    assert online_share({"kind": "coupled", "of": GOSSIP["availability"], "coupling": 1}) == 0.25


def test_the_catalog_has_the_published_numbers_of_images() -> None:
    entries = read_yaml(REPOSITORY / "config" / "sources.yaml")
    for published in (cifar10.CIFAR10, cifar100.CIFAR100, cinic10.CINIC10, emnist.EMNIST, svhn.SVHN):
        name = "emnist" if "EMNIST" in published.name else published.name.lower().replace("-", "")
        images = {**entries[name]["images"], "shape": tuple(entries[name]["images"]["shape"])}
        expected = {"shape": published.shape, "classes": len(published.classes)}
        assert images == {**expected, "train": published.train, "test": published.test}
    images = entries["femnist"]["images"]
    assert (tuple(images["shape"]), images["classes"]) == (femnist.SHAPE, len(femnist.CLASSES))
    assert images["train"] + images["test"] == femnist.IMAGES


SECTION = {
    **{"device": "a CPU", "torch": "2.11", "date": "2026-01-01", "job_s": 2},
    "networks": [{**network(GOSSIP, DIGITS), "parameters": 1000, "step_ms": 10, "image_ms": 0.5, "memory_mb": 600}],
}


def test_the_cost_of_a_run_comes_from_the_first_file_that_has_the_device(tmp_path: Path) -> None:
    ours, theirs = tmp_path / "ours.yaml", tmp_path / "theirs.yaml"
    theirs.write_text(yaml.safe_dump({"cpu": SECTION, "cuda": {**SECTION, "job_s": 3}}))
    ours.write_text(yaml.safe_dump({"cpu": {**SECTION, "job_s": 1}}))
    costs = Costs("cpu", (tmp_path / "none.yaml", ours, theirs))
    assert costs.section["job_s"] == 1
    assert Costs("cuda", (ours, theirs)).section["job_s"] == 3
    assert costs.run(GOSSIP, DIGITS)["seconds"] == pytest.approx(360 * 0.01 + 2400 * 0.0005)
    assert 600 < costs.run(GOSSIP, DIGITS)["memory_mb"] < 601
    with pytest.raises(ConfigError, match=r"no recorded costs on cpu.*`outagefl costs`"):
        Costs("cpu", (tmp_path / "none.yaml",))


@pytest.mark.parametrize(("size", "models"), [(2, 2 * 3 + 10), (12, 12 * 3)])
def test_a_client_outside_the_cohort_takes_the_memory_of_one_model(size: int, models: int) -> None:
    spec = {**SERVER, "cohort": {"kind": "uniform", "size": size}}
    assert model_bytes(spec, SECTION["networks"][0]) == models * 1000 * 4


def test_a_network_without_recorded_cost_is_named(tmp_path: Path) -> None:
    file = tmp_path / "costs.yaml"
    file.write_text(yaml.safe_dump({"cpu": SECTION}))
    other = {**GOSSIP, "model": {"kind": "cnn", "channels": [], "hidden": [5]}}
    with pytest.raises(
        ConfigError, match=r"costs\.yaml: no recorded cost .* hidden \[5\]\) on images of 8×8×1 .*outagefl costs"
    ):
        Costs("cpu", (file,)).run(other, DIGITS)


def test_damaged_costs_are_refused(tmp_path: Path) -> None:
    file = tmp_path / "costs.yaml"
    file.write_text(yaml.safe_dump({"cpu": {**SECTION, "job_s": -1}}))
    with pytest.raises(ConfigError, match=r"costs\.yaml: cpu\.job_s"):
        Costs("cpu", (file,))


@pytest.fixture
def folder(tmp_path: Path, monkeypatch: pytest.MonkeyPatch) -> Path:
    """A copy of the configuration, to be estimated in."""
    shutil.copytree(REPOSITORY / "config", tmp_path / "config")
    monkeypatch.chdir(tmp_path)
    return tmp_path


def command(monkeypatch: pytest.MonkeyPatch, *arguments: str) -> None:
    monkeypatch.setattr(sys, "argv", ["outagefl", "estimate", *arguments])
    main()


ONE = "overrides={dflaa: {experiments: {loss: {seeds: 2}, audit: null, ablation: null}}}"


@pytest.mark.slow
@pytest.mark.parametrize(("study", "is_faster"), [("sfg", True), ("dflaa", False)])
def test_more_cores_than_jobs_shorten_the_wall_time_unless_the_engine_is_serial(
    folder: Path, monkeypatch: pytest.MonkeyPatch, capsys: Any, study: str, is_faster: bool
) -> None:
    def wall_time(cores: int) -> str:
        command(monkeypatch, "--cores", str(cores), "--config", "scale=quick", f"studies=[{study}]", "device=cpu")
        return re.findall(r"Wall time .*: about (.*), within", capsys.readouterr().out)[0]

    assert (wall_time(32) != wall_time(512)) == is_faster


def test_the_command_tells_what_is_missing(folder: Path, monkeypatch: pytest.MonkeyPatch, capsys: Any) -> None:
    command(monkeypatch, "--cores", "2", "--config", "scale=quick", "studies=[dflaa]", "device=cpu", ONE)
    text = capsys.readouterr().out
    study, total = (line.split() for line in text.splitlines() if line.startswith(("dflaa ", "all ")))
    assert study[:3] == ["dflaa", "16", "1"]  # runs and jobs
    assert study[1:] == total[1:]
    assert "(" not in "".join(total)
    assert "on 2 cores" in text
    assert "Downloads" not in text
    assert "Everything" not in text
    assert "`--device cuda` estimates GPU hours" in text
    assert "modelled" not in text
    assert not (folder / "results").exists()
    _, plan = load_config_and_plan({"scale": "quick", "studies": ["dflaa"], **parse_pairs([ONE])})
    for name in ("metrics.parquet", "run.json"):
        write(f"results/{next(iter(plan.runs))}/{name}", "")
    command(monkeypatch, "--config", "scale=quick", "studies=[dflaa]", "device=cpu", ONE)
    tables = capsys.readouterr().out.split("Everything, including what is finished:")
    assert [next(line.split()[1] for line in table.splitlines() if line.startswith("all ")) for table in tables] == [
        "15",
        "16",
    ]


def test_rounds_in_a_checkpoint_are_not_missing(folder: Path, monkeypatch: pytest.MonkeyPatch, capsys: Any) -> None:
    _, plan = load_config_and_plan({"scale": "full_cpu", "studies": ["fedswe"]})
    for path in plan.runs:
        write(f"results/.checkpoints/{path.removeprefix('runs/')}.pt", 'digest\n{"round": 1500}\n')
    command(monkeypatch, "--json", "--config", "scale=full_cpu", "studies=[fedswe]", "device=cpu")
    estimate = json.loads(capsys.readouterr().out)
    missing, everything = (estimate[part]["fedswe"]["seconds"]["cpu"] for part in ("missing", "everything"))
    assert missing / everything == pytest.approx(500 / 2000, rel=0.01)


@pytest.mark.slow
def test_gpu_hours_are_modelled_without_a_gpu(folder: Path, monkeypatch: pytest.MonkeyPatch, capsys: Any) -> None:
    flags = ("--device", "cuda", "--config", "scale=quick", "studies=[dflaa]", ONE)
    command(monkeypatch, *flags)
    text = capsys.readouterr().out
    assert "modelled GPU time" in text
    assert "modelled for an NVIDIA H200, not measured. No real GPU has confirmed the model" in text
    assert "as on a cluster" in text
    assert "Times were measured" not in text
    command(monkeypatch, "--json", *flags)
    estimate = json.loads(capsys.readouterr().out)
    modelled, study = estimate["modelled"], estimate["missing"]["dflaa"]
    assert (modelled["gpu"], modelled["confirmed"], modelled["runs"]) == ("H200", False, 16)
    assert study["seconds"]["cpu"] is None
    _, plan = load_config_and_plan({"scale": "quick", "studies": ["dflaa"], **parse_pairs([ONE])})
    starts = study["jobs"] * Costs("cpu").section["job_s"]
    assert study["seconds"]["cuda"] == pytest.approx(sum(rough_seconds(plan, on_gpu=True).values()) + starts / 6)
    alone = sum(unshared_seconds(plan, "cuda").values()) + starts
    assert modelled["seconds_with_one_job_per_gpu"] == pytest.approx({"missing": alone, "everything": alone})
    assert not (folder / "results").exists()

    write("results/costs.yaml", yaml.safe_dump({"cuda": {**Costs("cpu").section, "device": "a GPU"}}))
    command(monkeypatch, *flags)
    text = capsys.readouterr().out
    assert "Times were measured on a GPU" in text
    assert "modelled" not in text


def test_downloads_are_told_with_their_sizes(folder: Path, monkeypatch: pytest.MonkeyPatch, capsys: Any) -> None:
    command(monkeypatch, "--config", "scale=laptop", "studies=[dflaa]", "overrides={dflaa: {seeds: 2}}")
    assert re.search(r"Downloads.*upper bound.*: emnist 562 MB\.", capsys.readouterr().out)


@pytest.mark.parametrize(
    ("arguments", "message"),
    [
        (["--config", "studies=[dflab]"], "did you mean 'dflaa'"),
        (["--config", "studies=[dflaa]", ONE, "scale"], "'scale' is not of the form key=value"),
        (["--config", "scale=[quick"], "scale: not valid YAML"),
        (["--cores", "0"], "--cores 0: expected all or a number above 0"),
    ],
)
def test_a_mistake_is_one_line(
    folder: Path, monkeypatch: pytest.MonkeyPatch, arguments: list[str], message: str
) -> None:
    with pytest.raises(SystemExit) as stopped:
        command(monkeypatch, *arguments)
    assert re.search(message, str(stopped.value))
    assert str(stopped.value).startswith("outagefl: ")
    assert "\n" not in str(stopped.value)


def test_durations_in_words() -> None:
    seconds = [0.04, 59, 61, 5399, 5400, 71 * 3600, 72 * 3600, 4e7]
    expected = ["0.04 s", "59 s", "1 min", "90 min", "1.5 h", "71 h", "3 days", "463 days"]
    assert list(map(duration, seconds)) == expected
