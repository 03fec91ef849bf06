"""Test our readings of the three papers against numbers that the papers publish.

    python benchmarks/readings.py f3ast --cifar10 PATH
    python benchmarks/readings.py local_work --emnist PATH

Each test trains a few short runs that differ in one reading, and prints their test accuracies below the published
values. The paths are sources as ``local`` takes them. The seeds are pilot seeds, which decide no claim. The page
benchmarks/readings.md discusses the results.
"""

from __future__ import annotations

import argparse
import sys
import time
from collections.abc import Mapping
from contextlib import suppress
from dataclasses import dataclass, field
from pathlib import Path
from tempfile import TemporaryDirectory
from typing import Any

sys.path.insert(0, str(Path(__file__).parents[1] / "workflow"))

from outagefl.data.catalog import sources
from outagefl.errors import ConfigError, DataError
from outagefl.execution.cache.plan import Plan
from outagefl.execution.training.train_job import make_inputs
from outagefl.simulation.run import execute
from outagefl.study.config import load, merge
from outagefl.study.expand import experiment_runs
from outagefl.study.typed_run import typed_run

CONFIG = Path(__file__).parents[1] / "config"


@dataclass(frozen=True)
class Case:
    """A method of the study under one reading. ``setting`` replaces fields of the test's and the method's setting."""

    method: str
    setting: Mapping[str, Any] = field(default_factory=dict)
    seeds: tuple[int, ...] = (500,)


@dataclass(frozen=True)
class Test:
    """Runs to compare with a ``published`` value.

    A run ends early when it reaches the accuracy ``target``, in %.
    """

    study: str
    scale: str
    dataset: str
    published: str
    setting: Mapping[str, Any]
    cases: Mapping[str, Case]
    target: float = float("inf")


# Table 7 is about test accuracy, so evaluating all training images would only cost time.
TABLE_7 = {"protocol": "released", "evaluation": {"last": 0, "train_images": 100}}
THREE_SEEDS = (500, 501, 502)
TESTS = {
    "clipping": Test(
        "fedswe",
        "paper",
        "cifar10",
        "Table 7, rounds to 15, 30 and 45 %: FedAvg (active) 10, 20, 120; FedSWE (k = 0) 20, 60, 200",
        TABLE_7,
        {
            "FedAvg, every step clipped": Case("fedavg_active", {"protocol": "paper", "rounds": 130}),
            "FedAvg, the same without clipping": Case("fedavg_active", {"protocol": "only_clipping", "rounds": 40}),
            "FedAvg, as released": Case("fedavg_active", {"rounds": 130}),
            "FedSWE (k = 0), as released": Case("fedswe_k0", {"rounds": 160}),
        },
    ),
    "f3ast": Test(
        "fedswe",
        "paper",
        "cifar10",
        "Table 7, rounds to 15 and 30 %: F3AST 20, 40",
        {**TABLE_7, "rounds": 40},
        {
            f"F3AST, initial: {initial}": Case("f3ast", {"rule": {"initial": initial}})
            for initial in ("first_round", "one")
        },
        target=30,
    ),
    "unpublished_rates": Test(
        "fedswe",
        "workstation",
        "cifar10",
        "Table 2, with a far larger network: FedAvg (active) 62.1, gFedAvg 62.2, FedVARP 66.0",
        {"evaluation": {"last": 0}},
        {
            f"{method} at 0.05": Case(method, {"training": {"learning_rate": 0.05}})
            for method in ("fedavg_active", "gfedavg", "fedvarp")
        },
    ),
    "gfedavg": Test(
        "fedswe",
        "paper",
        "cifar10",
        "Table 2, after 2,000 rounds: gFedAvg 62.2",
        {**TABLE_7, "rounds": 400},
        {
            "the smallest rates of both grids": Case(
                "gfedavg", {"training": {"learning_rate": 0.0005}, "server_learning_rate": 0.5}
            ),
            "FedAvg's rate, every step clipped": Case(
                "gfedavg", {"protocol": "paper", "training": {"learning_rate": 0.05}}
            ),
        },
    ),
    "local_work": Test(
        "dflaa",
        "paper",
        "emnist",
        "Figure 4, 10 % loss, at 49 s: DFL-AA 44.9, SWIFT 36.7",
        {"protocol": "released", "horizon": 49},
        {
            "DFL-AA, three batches": Case("dflaa", seeds=THREE_SEEDS),
            "SWIFT, own weight 1/2": Case("swift", seeds=THREE_SEEDS),
            "SWIFT, uniform weights": Case("swift_adaptive", seeds=THREE_SEEDS),
            "DFL-AA, three epochs": Case("dflaa", {"training": {"unit": "epochs"}}),
        },
    ),
    "order": Test(
        "sfg",
        "quick",
        "digits",
        "a round begins with mixing (Algorithm 1); nothing is published for this small setting",
        {"evaluation": {"every": 30}},
        {
            f"{method}, {order}": Case(method, {"order": order}, THREE_SEEDS)
            for order in ("mix_then_train", "train_then_mix")
            for method in ("dfedavg", "aoi_received", "aoi_inclusive")
        },
    ),
}


class TargetReachedError(Exception):
    """Ends a run whose remaining rounds the test does not need."""


def specs(test: Test, case: Case) -> list[dict[str, Any]]:
    """The resolved runs of a case, one for each seed."""
    experiment = {
        "title": "Readings",
        "methods": [case.method],
        "seeds": list(case.seeds),
        "setting": dict(test.setting),
        "method_settings": {case.method: dict(case.setting)},
        "analysis": {"baseline": case.method},
    }
    overrides = {test.study: {"experiments": {"readings": experiment}}}
    config = load({"scale": test.scale, "studies": [test.study], "device": "cpu", "overrides": overrides}, CONFIG)
    runs = experiment_runs(test.study, config["study_settings"][test.study], "readings")
    # Scale paper asks for the precision of a GPU's tensor cores. The figures in readings.md have our own draws,
    # and images that are normalised by their own statistics.
    plain = {"training": {"precision": "float32"}, "partition": {"draws": None}, "dataset": {"normalisation": None}}
    return [merge(run.spec, plain) for run in runs]


def train(label: str, spec: Mapping[str, Any], files: Mapping[str, Path], target: float) -> None:
    """Train one run, and print its accuracy at every evaluation as it comes."""

    def report(number: int, accuracy: float) -> None:
        step = "evaluation" if spec["engine"] == "events" else "round"
        print(f"  {step} {number}: {100 * accuracy:.2f} %", flush=True)
        if 100 * accuracy >= target:
            raise TargetReachedError

    print(f"{label}, seed {spec['seed']}", flush=True)
    start = time.process_time()
    with suppress(TargetReachedError):
        metrics = execute(typed_run(spec), files, "cpu", report)
        if metrics.loc[metrics["metric"] == "diverged", "value"].any():
            print("  diverged")
    print(f"  {time.process_time() - start:.0f} CPU seconds", flush=True)


def run(test: Test, source: Path | None) -> None:
    """Prepare the inputs of a test in a temporary folder, then train its runs one after the other."""
    plan = Plan(sources(CONFIG / "sources.yaml", {test.dataset: str(source)} if source else {}))
    runs = [(label, plan.add_run(spec)) for label, case in test.cases.items() for spec in specs(test, case)]
    with TemporaryDirectory() as folder:
        root = Path(folder)
        make_inputs(plan, root, "cpu", {"dataset": source} if source else {})
        print(f"Published: {test.published}")
        for label, path in runs:
            planned = plan.runs[path]
            files = {name: root / file for name, file in planned.inputs.items()}
            train(label, planned.spec, files, test.target)


def main() -> None:
    """Parse the command line and run the test that it names."""
    parser = argparse.ArgumentParser(description=__doc__, formatter_class=argparse.RawDescriptionHelpFormatter)
    parser.add_argument("test", choices=TESTS)
    parser.add_argument("--cifar10", type=Path, help="the source of CIFAR-10")
    parser.add_argument("--emnist", type=Path, help="the source of EMNIST")
    arguments = parser.parse_args()
    test = TESTS[arguments.test]
    source = getattr(arguments, test.dataset, None)
    if source is None and test.dataset != "digits":
        parser.error(f"the test {arguments.test} needs --{test.dataset}")
    try:
        run(test, source)
    except (ConfigError, DataError) as error:
        parser.error(str(error))


if __name__ == "__main__":
    main()
