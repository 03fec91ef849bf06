"""Where the time of a run at SFG's setting goes: ``python benchmarks/whole_run.py [--rounds 20] [--offline 0.8]``.

The run has the paper's network, flips, weight decay, graph, bursty outages and evaluations, on random images.
"""

import argparse
import sys
import time
from collections import defaultdict
from collections.abc import Iterator
from contextlib import contextmanager
from pathlib import Path
from typing import Any
from unittest.mock import patch

import numpy as np
import torch

sys.path.insert(0, str(Path(__file__).parents[1] / "workflow"))
from cases.inputs import CIFAR10, even_partition, random_data
from harness import machine, seconds, table
from long_runs import published
from outagefl import components
from outagefl.conversion import as_model
from outagefl.simulation.engines import gossip
from outagefl.simulation.training.backends.dense_layers import DenseLayers
from outagefl.simulation.training.devices import keep_freed_memory
from outagefl.simulation.training.stacked import make_trainer
from outagefl.study.spec import GossipRun


@contextmanager
def timed(owner: object, name: str, spent: dict[str, float]) -> Iterator[None]:
    """Add the CPU time of each call of a function or method to ``spent``."""
    function = getattr(owner, name)

    def call(*arguments: Any) -> None:
        began = time.process_time()
        function(*arguments)
        spent[name] += time.process_time() - began

    with patch.object(owner, name, call):
        yield


def main() -> None:
    """Train one run on one thread, and print each part's time relative to that of the training steps."""
    parser = argparse.ArgumentParser(description=__doc__, formatter_class=argparse.RawDescriptionHelpFormatter)
    parser.add_argument("--rounds", type=int, default=20, help="every tenth is evaluated")
    parser.add_argument("--offline", choices=["0.6", "0.8"], default="0.8", help="the share of rounds offline")
    arguments = parser.parse_args()
    torch.set_num_threads(1)
    keep_freed_memory()
    setting = published("sfg", "main", "sfg_cut", task="cifar10", availability=f"bursty_{arguments.offline}")
    spec = as_model(GossipRun, setting | {"rounds": arguments.rounds})
    data = random_data(*CIFAR10, 425 * spec.clients, 300 * spec.clients)
    trainer = make_trainer(spec, data, even_partition(data, spec.clients), "cpu")

    def draw(family: str, *sizes: int) -> Any:
        function, options = components.load(family, setting[family])
        return function(*sizes, np.random.default_rng(0), **options)

    edges, online = draw("topology", spec.clients), draw("availability", spec.rounds, spec.clients)
    spent: dict[str, float] = defaultdict(float)
    with timed(DenseLayers, "train", spent), timed(gossip, "mix", spent), timed(gossip, "evaluate", spent):
        whole = seconds(lambda: gossip.run(spec, trainer, edges, online, lambda *_: None))
    spent |= {"all else": whole - sum(spent.values()), "whole run": whole}
    rows = [[name, f"{each:.1f}", f"{each / spent['train']:.3f}"] for name, each in spent.items()]
    print(", ".join(f"{key} {value}" for key, value in machine().items()))
    print(table([["part", "CPU seconds", "relative to the steps"], *rows]))


if __name__ == "__main__":
    main()
