"""In our own comparisons, a published rule has what its authors gave it, and its search reaches their values."""

from collections.abc import Iterator, Mapping
from pathlib import Path
from typing import Any

import pytest
import yaml

from outagefl.__main__ import command_line
from outagefl.analysis.wording.advice import BENCHMARK_FLAGS
from outagefl.commands.common.launch import prepare
from outagefl.commands.rank import project_of
from outagefl.study.config import read_study
from outagefl.study.expand import experiment_runs
from tests.paths import REPOSITORY

FEDSWE_CLIP = 0.5  # util/util.py in the released code of FedAWE
FEDAVGM_MOMENTA = {0, 0.7, 0.9, 0.97, 0.99, 0.997}  # the grid of Hsu et al. (2019)

Specs = dict[str, Mapping[str, Any]]  # by method


@pytest.fixture(autouse=True)
def _empty_folder(tmp_path: Path, monkeypatch: pytest.MonkeyPatch, no_plugins: None) -> None:
    monkeypatch.chdir(tmp_path)


def specs_of_rank(*flags: str) -> Specs:
    Path("my.csv").write_text("device,start,end\na,0,864000\nb,0,432000\n")
    arguments = command_line().parse_args(["rank", "--trace", "my.csv", "--seeds", "2", *flags])
    experiment = project_of(arguments).plan().experiments["fleet/rules"]
    return {member.method: member.spec for _, member in experiment.members}


def specs_of_one_fleet() -> Specs:
    words = ["reproduce", "--study", str(REPOSITORY / "examples/one_fleet"), "--offline"]
    launch = prepare(command_line(words).parse_args(words))
    experiment = launch.project.plan().experiments["one_fleet/main"]
    return {member.method: member.spec for _, member in experiment.members}


def specs_of_benchmark() -> Specs:
    settings = read_study(REPOSITORY / "config/studies/benchmark.yaml")
    runs = experiment_runs("benchmark", settings, "fleets")
    return {run.method: run.spec for run in runs if run.factors["fleet"] == "random_phones"}


def fedswe_rules(settings: Any) -> Iterator[Mapping[str, Any]]:
    """Yield each rule of the kind fedswe, at any depth of a YAML file."""
    if isinstance(settings, Mapping):
        if settings.get("kind") == "fedswe":
            yield settings
        for value in settings.values():
            yield from fedswe_rules(value)


def test_every_packaged_method_of_fedswe_is_clipped() -> None:
    """The study's protocol ``paper`` is an audit. It turns the clipping off with a preset, and not in a method."""
    files = [*REPOSITORY.glob("config/*/*.yaml"), *REPOSITORY.glob("examples/**/*.yaml")]
    clips = {}
    for file in files:
        rules = fedswe_rules(yaml.safe_load(file.read_bytes()))
        if found := {rule.get("innovation_clip") for rule in rules}:
            clips[file.relative_to(REPOSITORY).as_posix()] = found
    assert clips.keys() >= {"config/rank/methods.yaml", "config/studies/fedswe.yaml"}
    assert clips == {file: {FEDSWE_CLIP} for file in clips}


@pytest.mark.parametrize(
    ("comparison", "methods"),
    [
        (specs_of_rank, ["fedswe_k0", "fedswe_km"]),
        (specs_of_one_fleet, ["fedswe_km"]),
        (specs_of_benchmark, ["fedswe_k0", "fedswe_km"]),
    ],
)
def test_clipped_fedswe_scans_high_server_rates_with_the_budget_of_the_others(comparison, methods) -> None:
    specs = comparison()
    assert len({spec["tuning"]["budget"] for spec in specs.values()}) == 1
    for method in methods:
        assert specs[method]["rule"]["innovation_clip"] == FEDSWE_CLIP
        assert specs[method]["evaluated"] == "client_mean"  # the model that the released code scores
        rates = specs[method]["tuning"]["axes"]["server_learning_rate"]
        assert rates["values"][rates["low"]] <= 1
        assert rates["values"][rates["high"]] >= 32


def test_rank_with_the_advised_flags_has_the_task_methods_and_searches_of_the_benchmark() -> None:
    of_benchmark = specs_of_benchmark()
    of_rank = specs_of_rank("--engines", "server,gossip,events", *BENCHMARK_FLAGS.split())
    assert of_benchmark.keys() - of_rank.keys() == {"fedavg_drop"}  # it needs lossy links
    for method in of_benchmark.keys() - {"fedavg_drop", "dflaa"}:  # tau is in seconds, and the rounds differ in length
        for key in ("dataset", "clients", "partition", "model", "training", "evaluated", "rule"):
            assert of_rank[method][key] == of_benchmark[method][key], (method, key)
        assert of_rank[method]["tuning"]["axes"] == of_benchmark[method]["tuning"]["axes"], method


def test_one_fleet_searches_what_the_benchmark_does() -> None:
    of_benchmark = specs_of_benchmark()
    for method, spec in specs_of_one_fleet().items():
        axes, expected = (each["tuning"]["axes"] for each in (spec, of_benchmark[method]))
        assert axes.keys() == expected.keys()
        assert all(axes[key] == expected[key] for key in axes.keys() - {"rule.k"})  # k starts at the number of clients


def test_a_ranking_without_fedswe_scores_the_global_model_and_so_keeps_its_cached_runs() -> None:
    specs = specs_of_rank("--methods", "fedavg_active,fedau")
    assert {spec.get("evaluated", "global") for spec in specs.values()} == {"global"}


def test_rank_weights_fedprox_by_samples_and_tries_the_published_momenta_of_fedavgm() -> None:
    specs = specs_of_rank()
    assert specs["fedprox"]["rule"]["weighted"]
    assert set(specs["fedavgm"]["tuning"]["axes"]["rule.momentum"]["values"]) >= FEDAVGM_MOMENTA
