"""How fast outagefl trains clients, compared with two other libraries for federated learning, by hand.

    python benchmarks/peers.py

All train the same networks on the same images with plain SGD, and each in the fastest form that we found for it. The
first call installs the libraries into a folder of their own. README.md in this folder explains the table.
"""

# ruff: noqa: PLC0415 (a library is imported only by the process that trains with it)
from __future__ import annotations

import argparse
import os
import subprocess
import sys
from collections.abc import Callable
from concurrent.futures import ProcessPoolExecutor
from contextlib import ExitStack
from dataclasses import dataclass, replace
from functools import cache
from multiprocessing import get_context
from pathlib import Path
from types import SimpleNamespace
from typing import Any

import numpy as np
import torch
from numpy.linalg import norm
from numpy.typing import NDArray
from torch import Tensor, nn
from torch.nn import functional
from torch.utils.data import BatchSampler, DataLoader, RandomSampler, TensorDataset

sys.path.insert(0, str(Path(__file__).parents[1] / "workflow"))
from cases.inputs import CIFAR10, EMNIST, as_row, even_partition, random_data
from cases.transformer import Transformer
from harness import machine, seconds, table
from outagefl.data.image_data import PreparedData
from outagefl.simulation.training.batches import ImageLoader
from outagefl.simulation.training.devices import keep_freed_memory
from outagefl.simulation.training.initialisation import initial_model
from outagefl.simulation.training.local_trainer import LocalTrainer

FOLDER = Path(__file__).parents[1] / "results/benchmarks/peers"
# The libraries, and what they need beside outagefl's own packages, which they use as well.
PACKAGES = """
blazefl==3.0.0 tqdm==4.67.1
fedjax==0.0.17 jax==0.10.2 jaxlib==0.10.2 ml_dtypes==0.7.0 opt_einsum==3.4.0
optax==0.2.9 dm-haiku==0.0.17 jmp==0.0.4 absl-py==2.5.1 msgpack==1.2.4
"""
# One thread for NumPy and for JAX, and no progress bars
ENVIRONMENT = {"OPENBLAS_NUM_THREADS": "1", "NPROC": "1", "JAX_PLATFORMS": "cpu", "TQDM_DISABLE": "1"}
LEARNING_RATE, CPU = 0.01, torch.device("cpu")


class OwnModule(nn.Module):
    """The model ``cnn`` as tutorials write it: a class with layers for the weights, and functions for all else."""

    def __init__(self, sequential: nn.Module) -> None:
        super().__init__()
        for name, layer in sequential.named_children():
            if isinstance(layer, nn.Conv2d | nn.Linear):
                self.add_module(name, layer)

    def forward(self, x: Tensor) -> Tensor:
        """Return the logits."""
        *body, head = self.children()
        for layer in body:
            x = functional.max_pool2d(layer(x), 2) if isinstance(layer, nn.Conv2d) else layer(x.flatten(1))
            x = functional.relu(x)
        logits: Tensor = head(x)
        return logits


@dataclass(frozen=True)
class Case:
    """A network, and how much each client trains it.

    Attributes:
        images: Their shape (H, W, C) and the number of classes.
        kind: A ``model`` of outagefl, or ``transformer``. ``jax_networks`` has a function of this name.
        sizes: The model's options.
        batch_size: The number of images in a step.
        clients: The number of clients.
        steps: The number of steps of each client.
        dropout: The probability of dropout.
        is_own: Whether the model is written as a user's class.
    """

    images: tuple[tuple[int, int, int], int]
    kind: str
    sizes: dict[str, Any]
    batch_size: int
    clients: int
    steps: int = 10
    dropout: float = 0
    is_own: bool = False

    def network(self) -> nn.Module:
        """The network as all clients start."""
        if self.kind == "transformer":
            torch.manual_seed(0)
            return Transformer(*self.images, self.dropout)
        dropout = {"dropout": self.dropout} if self.dropout else {}
        module = initial_model({"kind": self.kind, **self.sizes, **dropout}, *self.images, 0)
        return OwnModule(module) if self.is_own else module


MLP: dict[str, list[int]] = {"channels": [], "hidden": [100]}
CNN = {"channels": [32, 32], "hidden": [256, 64]}
SFG = {"channels": [32, 64], "hidden": [512], "kernel": 5, "padding": 0}
RESIDUAL = {"channels": [64, 128, 128], "hidden": [256]}
CASES = {
    "MLP, batch 16": Case(EMNIST, "cnn", MLP, 16, clients=100),
    "MLP, batch 32": Case(EMNIST, "cnn", MLP, 32, clients=100),
    "CNN, batch 16": Case(CIFAR10, "cnn", CNN, 16, clients=8),
    "CNN, batch 128": Case(CIFAR10, "cnn", CNN, 128, clients=2),
    "SFG CNN, batch 32": Case(CIFAR10, "cnn", SFG, 32, clients=2),
    "own MLP, batch 32": Case(EMNIST, "cnn", MLP, 32, clients=100, is_own=True),
    "own CNN, batch 16": Case(CIFAR10, "cnn", CNN, 16, clients=8, is_own=True),
    "own SFG CNN, batch 32": Case(CIFAR10, "cnn", SFG, 32, clients=2, is_own=True),
    "BatchNorm CNN, batch 64": Case(CIFAR10, "residual_cnn", RESIDUAL, 64, clients=1, steps=3, dropout=0.2),
    "transformer, batch 32": Case(CIFAR10, "transformer", {}, 32, clients=2),
    "transformer with dropout, batch 32": Case(CIFAR10, "transformer", {}, 32, clients=2, dropout=0.1),
}


def images_and_labels(case: Case, data: PreparedData) -> list[tuple[Tensor, Tensor]]:
    """Every client's images (n, C, H, W), normalised, channels last in memory, and labels (n,)."""
    images = ImageLoader(data, CPU).plain(data.x_train, np.arange(len(data.x_train)))
    return list(zip(images.chunk(case.clients), torch.from_numpy(data.y_train).chunk(case.clients), strict=True))


# The first function trains all clients. The second one turns what this returns into models (clients, d), ordered as
# outagefl's rows.
Trainer = tuple[Callable[[], Any], Callable[[Any], Tensor]]


def outagefl_trainer(case: Case, data: PreparedData, epochs: int) -> Trainer:
    """Local training as in a run."""
    keep_freed_memory()
    module, clients = case.network(), np.arange(case.clients)
    options: dict[str, Any] = {"steps": case.steps, "batch_size": case.batch_size, "learning_rate": LEARNING_RATE}
    trainer = LocalTrainer(module, data, even_partition(data, case.clients), 0, CPU, **options)
    start = as_row(module)

    def train() -> Tensor:
        rows = start.repeat(case.clients, 1)
        trainer.train(list(rows), clients, 1, np.zeros_like(clients))
        return rows

    return train, lambda rows: rows


def blazefl_trainer(case: Case, data: PreparedData, epochs: int) -> Trainer:
    """The trainer of its FedAvg, with outagefl's network and memory setting. Each batch is read as a whole."""
    from blazefl.contrib import FedAvgBaseClientTrainer, FedAvgDownlinkPackage
    from blazefl.core import deserialize_model, serialize_model

    keep_freed_memory()
    module, datasets = case.network(), [TensorDataset(*client) for client in images_and_labels(case, data)]

    def get_dataloader(type_: str, cid: int, batch_size: int, generator: torch.Generator) -> DataLoader[Any]:
        batches = BatchSampler(RandomSampler(datasets[cid], generator=generator), batch_size, drop_last=False)
        return DataLoader(datasets[cid], sampler=batches, batch_size=None)

    selector = SimpleNamespace(select_model=lambda name: module)
    dataset = SimpleNamespace(get_dataloader=get_dataloader)
    options = "cpu", case.clients, epochs, case.batch_size, LEARNING_RATE, 0
    trainer = FedAvgBaseClientTrainer(selector, "", dataset, *options)
    start = FedAvgDownlinkPackage(serialize_model(module))

    def train() -> Any:
        trainer.local_process(start, list(range(case.clients)))
        return trainer.uplink_package()

    def row(package: Any) -> Tensor:
        deserialize_model(module, package.model_parameters)
        return as_row(module)

    return train, lambda packages: torch.stack([row(package) for package in packages])


def fedjax_trainer(case: Case, data: PreparedData, epochs: int) -> Trainer:
    """Its loop over clients, with a compiled step. A client's state includes its running statistics and random key."""
    import jax

    jax.tree_map = jax.tree.map  # fedjax needs the old name
    import fedjax
    from optax import softmax_cross_entropy_with_integer_labels

    from cases import jax_networks

    def loss(parameters: Any, statistics: Any, batch: Any, key: Any) -> Any:
        network, drop = getattr(jax_networks, case.kind), jax_networks.dropout(case.dropout, key)
        logits, statistics = network(parameters | statistics, batch["x"], drop)
        return softmax_cross_entropy_with_integer_labels(logits, batch["y"]).mean(), statistics

    def step(state: Any, batch: Any) -> Any:
        parameters, statistics, key = state
        key, own = jax.random.split(key) if case.dropout else (None, None)
        gradient, statistics = jax.grad(loss, has_aux=True)(parameters, statistics, batch, own)
        return jax.tree.map(lambda x, slope: x - LEARNING_RATE * slope, parameters, gradient), statistics, key

    start = jax_networks.arrays_of(case.network())
    clients = [{"x": x.movedim(1, -1).numpy(), "y": y.int().numpy()} for x, y in images_and_labels(case, data)]
    datasets = [fedjax.ClientDataset(client) for client in clients]
    keys = [jax.random.key(client) if case.dropout else None for client in range(case.clients)]
    train_each = fedjax.for_each_client(lambda start, key: (*start, key), step)

    def train() -> Any:
        batches = [dataset.shuffle_repeat_batch(batch_size=case.batch_size, num_epochs=epochs) for dataset in datasets]
        states = train_each(start, list(zip(range(case.clients), batches, keys, strict=True)))
        return jax.block_until_ready([state for _, state in states])

    def row(state: Any) -> Tensor:
        arrays = [state[part][name] for part, names in enumerate(start) for name in names]
        return torch.from_numpy(np.concatenate([jax_networks.in_torch_layout(array).ravel() for array in arrays]))

    return train, lambda states: torch.stack([row(state) for state in states])


TRAINERS = {"outagefl": outagefl_trainer, "blazefl": blazefl_trainer, "fedjax": fedjax_trainer}


def trainer(library: str, case: Case, epochs: int) -> Trainer:
    """The trainer of a case whose clients have as many images as make its steps in so many epochs."""
    data = random_data(*case.images, case.clients * case.batch_size * case.steps // epochs, case.clients)
    return TRAINERS[library](case, data, epochs)


@cache
def timed_trainer(library: str, name: str) -> Trainer:
    """The trainer that a process keeps for all turns."""
    return trainer(library, CASES[name], 1)


def step_seconds(library: str, name: str) -> float:
    """CPU time of a client's step."""
    train, _ = timed_trainer(library, name)
    return seconds(train) / CASES[name].clients / CASES[name].steps


def against_sequential(name: str, turns: int) -> str:
    """Return outagefl's time for a user's class relative to the same network as a ``Sequential``."""
    if not CASES[name].is_own:
        return "–"
    ratios = [
        step_seconds("outagefl", name) / step_seconds("outagefl", name.removeprefix("own ")) for _ in range(turns)
    ]
    return f"{np.median(ratios):.2f}"


def learned(library: str, name: str) -> list[NDArray[np.float32]]:
    """What training adds to the parameters, and to the running statistics, where no random draw matters.

    Every batch has all of a client's images, and there is no dropout.
    """
    case = replace(CASES[name], dropout=0)
    train, rows = trainer(library, case, case.steps)
    module = case.network()
    changes = (rows(train()) - as_row(module)).numpy()
    return np.split(changes, [sum(parameter.numel() for parameter in module.parameters())], axis=1)


def compare(name: str, turns: int) -> list[str]:
    """A row of the table. Each library has a process of its own, and while one works the others sleep."""
    with ExitStack() as stack:
        processes = {}
        for library in TRAINERS:
            process = ProcessPoolExecutor(1, get_context("spawn"), torch.set_num_threads, (1,))
            processes[library] = stack.enter_context(process)

        def each(work: Callable[[str, str], Any]) -> list[Any]:
            return [process.submit(work, library, name).result() for library, process in processes.items()]

        ours, *theirs = each(learned)
        # Rounding differs, and where ReLU and pooling cut can depend on it.
        pairs = [pair for other in theirs for pair in zip(other, ours, strict=True)]
        if not all(norm(found - expected) <= 0.01 * norm(expected) for found, expected in pairs):
            raise AssertionError(f"{name}: the libraries do not learn the same")
        each(step_seconds)  # compiles
        times = 1000 * np.array([each(step_seconds) for _ in range(turns)])
        as_class = processes["outagefl"].submit(against_sequential, name, turns).result()
    cells = [f"{np.median(times[:, 0]):.2f}"]
    for other in times.T[1:]:
        ratios = other / times[:, 0]
        cells += [f"{np.median(other):.2f}", f"{np.median(ratios):.2f} ({ratios.min():.2f} to {ratios.max():.2f})"]
    return [name, *cells, as_class]


def install(folder: Path) -> None:
    """Install the libraries into the folder, unless they are there. outagefl's own environment stays as it is."""
    done = folder / "installed.txt"
    if done.exists() and done.read_text(encoding="utf-8") == PACKAGES:
        return
    print(f"Installing blazefl and fedjax into {folder}: 400 MB.", file=sys.stderr, flush=True)
    pip = [sys.executable, "-m", "pip", "install", "--quiet", "--upgrade", "--no-deps", "--no-compile"]
    subprocess.run([*pip, "--ignore-requires-python", "--target", str(folder), *PACKAGES.split()], check=True)
    # blazefl asks for Python 3.14, which knows functions with type parameters and reads annotations late.
    for module in folder.glob("blazefl/**/*.py"):
        source = module.read_text(encoding="utf-8").replace("[T](", "(")
        module.write_text(f"from __future__ import annotations\n{source}", encoding="utf-8")
    done.write_text(PACKAGES, encoding="utf-8")


def main() -> None:
    """Parse the command line, install, measure, print a table."""
    parser = argparse.ArgumentParser(description=__doc__, formatter_class=argparse.RawDescriptionHelpFormatter)
    parser.add_argument("--case", action="append", choices=CASES, help="only this one; may be repeated")
    parser.add_argument("--turns", type=int, default=9, help="how often each library is timed")
    parser.add_argument("--folder", type=Path, default=FOLDER, help="where to install the libraries")
    arguments = parser.parse_args()
    install(arguments.folder)
    sys.path.append(str(arguments.folder.resolve()))  # the libraries' processes start with this path
    os.environ |= ENVIRONMENT
    heading = ["case", "outagefl, ms a step", "blazefl, ms", "blazefl / outagefl", "fedjax, ms", "fedjax / outagefl"]
    heading.append("class / Sequential")
    print(", ".join(f"{key} {value}" for key, value in machine().items()), flush=True)
    print(table([heading, *(compare(name, arguments.turns) for name in arguments.case or CASES)]))


if __name__ == "__main__":
    main()
