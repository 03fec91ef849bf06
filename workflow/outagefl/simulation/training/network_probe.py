"""Look for faults in a network that would not stop its training, but would spoil the result."""

import sys
from collections.abc import Iterator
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
from outagefl.simulation.training.network_copy import WeightViewError, copy_network
from outagefl.simulation.training.own_functions.conventions import OwnFunction

RETURNS_PROBABILITIES = (
    "the network returns probabilities, but the loss takes logits, so remove its last softmax or sigmoid"
)
PACKAGED = (str(Path(nn.__file__).parent), str(Path(__file__).parents[1]))  # layers from these folders need no check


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
    has_own_loss = isinstance(objective.loss, OwnFunction)  # its trial shows whether it takes logits
    if objective.targets in ("classes", "tokens") and not has_own_loss and are_probabilities(module, outputs):
        warnings.append(RETURNS_PROBABILITIES)
    predicts_tokens = not targets.is_floating_point() and outputs.shape[:2] == targets.shape == samples.shape
    if predicts_tokens and _sees_its_targets(module, samples, targets, outputs):
        warnings.append("the network's output depends on later tokens, so it sees what it predicts; make it causal")
    if not all(map(_is_packaged, module.modules())):
        warnings += _on_a_copy(module, samples, classes if objective.targets == "classes" else None)
    return warnings


def are_probabilities(module: nn.Module, outputs: Tensor) -> bool:
    """Return whether a network's outputs come from a softmax, or from a last layer that is a sigmoid."""
    if outputs.min() < 0 or outputs.max() > 1:
        return False
    *_, last = module.modules()
    return isinstance(last, nn.Sigmoid) or bool((outputs.sum(dim=-1) - 1).abs().max() < 1e-3)


def _sees_its_targets(module: nn.Module, samples: Tensor, targets: Tensor, outputs: Tensor) -> bool:
    """Return whether the targets are the next inputs, and changing these changes the output at the first position."""
    has_target = targets[:, :-1] != NO_TARGET
    if not has_target.any() or (targets[:, :-1] != samples[:, 1:])[has_target].any():
        return False
    changed = torch.cat([samples[:, :1], samples[:, 1:].roll((1, 1), dims=(0, 1))], dim=1)
    return not torch.allclose(first_outputs(module, changed, 0)[:, 0].float(), outputs[:, 0], rtol=1e-3, atol=1e-4)


def _is_packaged(layer: nn.Module) -> bool:
    """Return whether a layer is an unmodified one of ours or of PyTorch's, which use all their parameters."""
    file = getattr(sys.modules.get(type(layer).__module__), "__file__", None)
    return file is not None and file.startswith(PACKAGED) and is_unmodified(layer)


def _on_a_copy(module: nn.Module, samples: Tensor, classes: int | None) -> Iterator[str]:
    """Try a copy of the network, and yield a warning if it mixes samples or leaves parameters without a gradient."""
    try:
        copy = copy_network(module, {id(each): each for each in module.parameters() if not each.requires_grad})
        is_mixing = _mixes_samples(copy, samples)
        copy.train().zero_grad()
        with seeded(0, samples.device), torch.enable_grad():
            returned = copy(samples.clone())
            logits_of(returned).float().sum().backward()
    except WeightViewError as error:
        yield f"{error}, since a view keeps the initial values here"
        return
    except Exception:  # either the network cannot be copied, or training will report this error
        return
    if is_mixing:
        yield "a sample's output depends on the order of its batch, as with a recurrent layer without batch_first=True"
    if type(returned) is tuple and classes:
        _require_logits_first(returned, (len(samples), classes))
    trainable = {name: each for name, each in copy.named_parameters() if each.requires_grad and not is_lazy(each)}
    if missed := [name for name, each in trainable.items() if each.grad is None]:
        yield (
            f"{len(missed)} of {len(trainable)} trainable parameters got no gradient from the network's output in a "
            f"test step ({format_names(missed, 4)}); if they are never used, remove or freeze them"
        )


def _mixes_samples(module: nn.Module, samples: Tensor) -> bool:
    """Return whether reversing a batch changes the outputs of a network that draws no random numbers in evaluation."""
    first, again = (first_outputs(module, samples.clone(), seed) for seed in (0, 1))
    in_reverse = first_outputs(module, samples.flip(0), 0).flip(0)
    return torch.equal(first, again) and bool((first - in_reverse).abs().max() > 0.01 * first.abs().max())


def _require_logits_first(returned: tuple[object, ...], shape: tuple[int, int]) -> None:
    shapes = [tuple(each.shape) if isinstance(each, Tensor) else type(each).__name__ for each in returned]
    if shape in shapes[1:] and shapes[0] != shape:
        raise NetworkError(
            f"returns a tuple of {', '.join(map(str, shapes))}, whose first entry would be trained as the logits; "
            f"expected only the logits, of shape {shape}"
        )
