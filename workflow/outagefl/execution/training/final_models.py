"""Save what a run's setting ``keep`` asks for: its final models, and their predictions on the test set."""

import json
from collections.abc import Collection, Sequence
from pathlib import Path
from typing import Any

import numpy as np
import torch
from numpy.typing import NDArray
from torch import Tensor, nn
from torch.nn.modules.batchnorm import _BatchNorm

from outagefl.files import checksum
from outagefl.simulation.training.local_trainer import LocalTrainer

MODEL = "model.pt"  # the state_dict of the global model
CLIENT_MODELS = "client_models.pt"  # a list with the state_dict of each client
CLIENT_USERS = "client_users.json"  # a list with the name of each client's user, if each client is one user
PREDICTIONS = "predictions.npz"
GLOBAL = -1  # stands in place of a client's number, as in the table of metrics

StateDict = dict[str, Tensor]
Predictions = dict[str, NDArray[Any]]  # the arrays client, sample, target, output and any user, by prediction


class FinalModels:
    """Collects a run's models when its engine ends, and writes them with the run's other files."""

    def __init__(self, keep: Collection[str]) -> None:
        """Start with nothing, which is also what a run that diverges keeps."""
        self._keep = keep
        self._models: dict[str, StateDict | list[StateDict]] = {}
        self._predictions: Predictions = {}
        self._users: list[str] = []

    def collect(self, trainer: LocalTrainer, rows: Sequence[Tensor], per_client: bool) -> None:
        """Take what is to be kept from the row of the global model, or from those of all clients."""
        if self._keep:
            self._users = _users_of_clients(trainer)
        if "model" in self._keep:
            states = state_dicts(trainer, rows)
            self._models = {CLIENT_MODELS: states} if per_client else {MODEL: states[0]}
        if "predictions" in self._keep:
            clients = range(len(rows)) if per_client else [GLOBAL]
            parts = [_predictions(trainer, row, client) for client, row in zip(clients, rows, strict=True)]
            self._predictions = {name: np.concatenate([part[name] for part in parts]) for name in parts[0]}

    def write(self, folder: Path) -> dict[str, str]:
        """Write the files into a run's folder, and return their checksums by name."""
        for name, content in self._models.items():
            torch.save(content, folder / name)
        if self._predictions:
            np.savez_compressed(folder / PREDICTIONS, allow_pickle=False, **self._predictions)
        if self._users:
            (folder / CLIENT_USERS).write_text(json.dumps(self._users) + "\n", encoding="utf-8")
        written = (folder / name for name in (MODEL, CLIENT_MODELS, CLIENT_USERS, PREDICTIONS))
        return {file.name: checksum(file) for file in written if file.exists()}


def read_models(folder: Path) -> StateDict | list[StateDict] | None:
    """Return a run's global model, or the list of its clients' models, or None if it has kept none."""
    files = [folder / name for name in (MODEL, CLIENT_MODELS) if (folder / name).exists()]
    return torch.load(files[0], weights_only=True) if files else None


def read_predictions(folder: Path) -> Predictions | None:
    """Return a run's predictions, or None if it has kept none."""
    if not (folder / PREDICTIONS).exists():
        return None
    with np.load(folder / PREDICTIONS) as arrays:
        return dict(arrays)


def read_users(folder: Path) -> list[str]:
    """Return the name of each client's user, or an empty list if the run has kept none."""
    file = folder / CLIENT_USERS
    return list(json.loads(file.read_bytes())) if file.exists() else []


def _users_of_clients(trainer: LocalTrainer) -> list[str]:
    """Return the user of each client's training samples, or an empty list unless each client has exactly one."""
    if not (users := trainer.data.writers):
        return []
    owners = [np.unique(users.train[samples]) for samples in trainer.partition.train]
    if any(len(each) != 1 for each in owners):
        return []
    return [users.names[each[0]] for each in owners]


def state_dicts(trainer: LocalTrainer, rows: Sequence[Tensor]) -> list[StateDict]:
    """Return the network's whole state for each row, on the CPU. All share one copy of the frozen parameters."""
    network = trainer.network
    frozen = {id(each): each.detach().cpu() for each in network.module.parameters() if not each.requires_grad}

    def copied(value: Any) -> Any:
        if not isinstance(value, Tensor):  # a layer's extra state
            return value
        if id(value) in frozen:
            return frozen[id(value)]
        return value.detach().cpu().clone(memory_format=torch.contiguous_format)

    states = []
    for row in rows:
        network.load(row)
        state = {name: copied(value) for name, value in network.module.state_dict(keep_vars=True).items()}
        states.append(_unused_counts(network.module) | state)
    return states


def _unused_counts(module: nn.Module) -> StateDict:
    """Return BatchNorm's counts of batches, which training drops where the layer does not read them."""
    return {
        f"{name}.num_batches_tracked".removeprefix("."): torch.tensor(0)
        for name, layer in module.named_modules(remove_duplicate=False)
        if isinstance(layer, _BatchNorm) and layer.track_running_stats
    }


def _predictions(trainer: LocalTrainer, row: Tensor, client: int) -> Predictions:
    """Apply a model to its client's own test samples, or to the whole test set if there are no such parts."""
    own_tests, targets = trainer.partition.test, trainer.data.y_test
    samples = own_tests[client] if client != GLOBAL and any(map(len, own_tests)) else np.arange(len(targets))
    outputs = trainer.predict(row, samples if len(samples) else np.zeros(1, dtype=np.int64))[: len(samples)]
    users = trainer.data.writers
    return {
        "client": np.full(len(samples), client),
        "sample": samples,
        "target": np.asarray(targets[samples]),
        "output": outputs.numpy(),
        **({"user": np.array([users.names[each] for each in users.test[samples]], dtype=str)} if users else {}),
    }
