"""Turn a row into an ordinary module that a rule may change freely, and such a module back into a row."""

from collections.abc import Iterator
from contextlib import contextmanager

import torch
from torch import Tensor, nn
from torch.nn.modules.batchnorm import _BatchNorm

from outagefl.errors import NetworkError, RuleError
from outagefl.simulation.local.guarded_tensors import GuardedTensors
from outagefl.simulation.training.network import FlatNetwork, flattened
from outagefl.simulation.training.network_copy import copy_network


@contextmanager
def module_with(row: Tensor, network: FlatNetwork) -> Iterator[nn.Module]:
    """Yield a new copy of the network that holds a row, in training mode and without gradients.

    Hooks, flags and attributes that a rule sets on a copy cannot reach the next client. Only the values of frozen
    parameters are shared, because they may be large.

    Raises:
        NetworkError: The network cannot be copied.
        RuleError: The block has unfrozen a shared parameter.
    """
    network.load(row)
    frozen = _frozen_parameters(network)
    shared = {name: nn.Parameter(each.data, False) for name, each in frozen.items() if type(each) is nn.Parameter}
    try:
        module = copy_network(network.module, {id(frozen[name]): each for name, each in shared.items()})
    except (RuntimeError, TypeError) as error:
        if "out of memory" in str(error):
            raise
        reason = " ".join(str(error).split())
        raise NetworkError(
            f"cannot be copied ({reason:.120}); a rule with local_training needs a module that copy.deepcopy accepts"
        ) from error
    for layer in module.modules():
        if isinstance(layer, nn.RNNBase):
            layer.flatten_parameters()  # cuDNN needs the weights in one block of memory
        if isinstance(layer, _BatchNorm) and layer.track_running_stats and layer.num_batches_tracked is None:
            # ``FlatNetwork`` has dropped this count, but another object of the network expects it in a state_dict.
            layer.num_batches_tracked = row.new_zeros((), dtype=torch.int64)
            layer.register_load_state_dict_pre_hook(_default_count)
    yield module.train()
    for name, parameter in shared.items():
        if parameter.requires_grad or parameter.grad is not None:
            raise RuleError(
                f"the parameter {name} was unfrozen, but all clients share the parameters that the network freezes; "
                "expected it to stay frozen, or a network that is built with it trainable"
            )


def guard_frozen_parameters(network: FlatNetwork) -> GuardedTensors:
    """Take the checksums of the parameters that all copies share, except for embeddings that renormalise themselves."""
    embeddings = [layer for layer in network.module.modules() if isinstance(layer, nn.Embedding | nn.EmbeddingBag)]
    renormalised = {layer.weight for layer in embeddings if layer.max_norm is not None}
    guarded = GuardedTensors(
        {name: each for name, each in _frozen_parameters(network).items() if each not in renormalised},
        "the frozen parameter {} was changed, but all clients share it; expected changes only to trainable ones",
    )
    guarded.remember_all()
    return guarded


def _frozen_parameters(network: FlatNetwork) -> dict[str, nn.Parameter]:
    return {name: each for name, each in network.module.named_parameters() if not each.requires_grad}


def _default_count(_layer: nn.Module, state: dict[str, Tensor], prefix: str, *_: object) -> None:
    """Complete a state_dict without BatchNorm's count, as clients have them in the checkpoints of earlier releases."""
    state.setdefault(f"{prefix}num_batches_tracked", torch.tensor(0))


def row_of(module: nn.Module, network: FlatNetwork) -> Tensor:
    """Return the row of a module that has the network's layers, or wraps one. Raise RuleError if it lacks a tensor."""
    tensors, expected = _tensors_of(module), network.views(network.state)
    if not expected.keys() <= tensors.keys():
        wrapped = [inner for inner in map(_tensors_of, module.modules()) if expected.keys() <= inner.keys()]
        tensors = wrapped[0] if len(wrapped) == 1 else tensors
    for name, like in expected.items():
        if name not in tensors or tensors[name].shape != like.shape:
            found = f"shape {tuple(tensors[name].shape)}" if name in tensors else "none"
            raise RuleError(f"module: expected the network's tensor {name} of shape {tuple(like.shape)}, found {found}")
    return flattened(tensors[name] for name in expected)


def _tensors_of(module: nn.Module) -> dict[str, Tensor]:
    return dict(module.named_parameters(remove_duplicate=False)) | dict(module.named_buffers(remove_duplicate=False))
