"""Look for faults in a network that would not stop its training, but would spoil the result."""

import sys
from collections.abc import Iterator
from copy import deepcopy
from pathlib import Path

import torch
from torch import Tensor, nn
from torch.nn.parameter import is_lazy

from outagefl.data.global_random import seeded
from outagefl.data.notes import format_names
from outagefl.data.targets import NO_TARGET
from outagefl.errors import NetworkError
from outagefl.simulation.objective import Objective
from outagefl.simulation.training.network import first_outputs, is_unmodified, logits_of

PACKAGED = (str(Path(nn.__file__).parent), str(Path(__file__).parents[1]))  # the folders of layers that need no trial


def warnings_about(
    module: nn.Module, objective: Objective, samples: Tensor, targets: Tensor, outputs: Tensor, classes: int
) -> list[str]:
    """Return a phrase for each suspicious property of a network. The network stays unchanged.

    Args:
        module: The network, which has passed ``objective_check.checked_outputs``.
        objective: The run's objective.
        samples: A batch of training samples.
        targets: Their targets.
        outputs: The network's outputs for them in evaluation mode.
        classes: The number of classes or tokens.

    Raises:
        NetworkError: The network returns a tuple, and its logits are not the first entry.
    """
    warnings = []
    if objective.targets == "classes" and outputs.shape[1] > classes:
        warnings.append(f"the network has {outputs.shape[1]:,} outputs, but the data have only {classes:,} classes")
    if objective.targets in ("classes", "tokens") and _are_probabilities(outputs):
        warnings.append("the network returns probabilities, but the loss takes logits, so remove its last softmax")
    if objective.targets == "tokens" and _sees_its_targets(module, samples, targets, outputs):
        warnings.append("the network's output depends on later tokens, so it sees what it predicts; make it causal")
    if not all(map(_is_packaged, module.modules())):
        warnings += _in_training(module, samples, classes if objective.targets == "classes" else None)
    return warnings


def _are_probabilities(outputs: Tensor) -> bool:
    return outputs.shape[-1] > 1 and bool(outputs.min() >= 0) and bool((outputs.sum(dim=-1) - 1).abs().max() < 1e-3)


def _sees_its_targets(module: nn.Module, samples: Tensor, targets: Tensor, outputs: Tensor) -> bool:
    """Return whether the targets are the next inputs, and changing these changes the output at the first position."""
    has_target = targets[:, :-1] != NO_TARGET
    if not has_target.any() or (targets[:, :-1] != samples[:, 1:])[has_target].any():
        return False
    changed = torch.cat([samples[:, :1], samples[:, 1:].roll((1, 1), dims=(0, 1))], dim=1)
    return not torch.allclose(first_outputs(module, changed, 0)[:, 0].float(), outputs[:, 0], rtol=1e-3, atol=1e-4)


def _is_packaged(layer: nn.Module) -> bool:
    """Return whether a layer has no code of a user's. Our own layers and PyTorch's use all their parameters."""
    file = getattr(sys.modules.get(type(layer).__module__), "__file__", None)
    return file is not None and file.startswith(PACKAGED) and is_unmodified(layer)


def _in_training(module: nn.Module, samples: Tensor, classes: int | None) -> Iterator[str]:
    """Take one backward pass on a copy of the network, and yield a warning if it misses trainable parameters."""
    try:
        copy = deepcopy(module, {id(each): each for each in module.parameters() if not each.requires_grad}).train()
        copy.zero_grad()
        with seeded(0, samples.device), torch.enable_grad():
            returned = copy(samples.clone())
            logits_of(returned).float().sum().backward()
    except Exception:  # either the network cannot be copied, or training will report this error
        return
    if type(returned) is tuple and classes:
        _require_logits_first(returned, (len(samples), classes))
    trainable = {name: each for name, each in copy.named_parameters() if each.requires_grad and not is_lazy(each)}
    if missed := [name for name, each in trainable.items() if each.grad is None]:
        yield (
            f"{len(missed)} of {len(trainable)} trainable parameters got no gradient from the network's output in a "
            f"trial step ({format_names(missed, 4)}); if they are never used, remove or freeze them"
        )


def _require_logits_first(returned: tuple[object, ...], shape: tuple[int, int]) -> None:
    shapes = [tuple(each.shape) if isinstance(each, Tensor) else type(each).__name__ for each in returned]
    if shape in shapes[1:] and shapes[0] != shape:
        raise NetworkError(
            f"returns a tuple of {', '.join(map(str, shapes))}, whose first entry would be trained as the logits; "
            f"expected only the logits, of shape {shape}"
        )
