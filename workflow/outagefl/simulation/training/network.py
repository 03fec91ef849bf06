"""A network whose state is one flat row, so that all clients' models are the rows of one matrix X ∈ R^{N×d}.

A row holds everything that training changes: the trainable parameters in the order of ``Module.parameters()``, and then
the buffers that change, such as BatchNorm's running statistics. Frozen parameters and constant buffers stay in the
module. All clients share them, so they cost no memory per client, and no rule or optimiser can alter them.
"""

from collections.abc import Iterable
from functools import cached_property
from typing import Any

import torch
from torch import Tensor, nn
from torch.nn.modules.batchnorm import _BatchNorm
from torch.nn.parameter import is_lazy

from outagefl.data.global_random import seeded
from outagefl.errors import NetworkError
from outagefl.simulation.training.buffers import Buffers
from outagefl.simulation.training.shortage import is_out_of_memory

# The packages whose layers are known to accept images in channels-last layout, in which convolutions are faster.
CHANNELS_LAST = ("torch.nn.modules.", "torchvision.models.resnet", "outagefl.simulation.models.residual_cnn")


def logits_of(output: Any) -> Any:
    """Return the logits in a network's output: a tensor, its attribute ``logits``, or a tuple's first entry."""
    if isinstance(output, Tensor):
        return output
    return output[0] if type(output) is tuple else getattr(output, "logits", output)


def takes_channels_last(module: nn.Module) -> bool:
    """Return whether images may reach a network in channels-last layout. A user's ``forward`` may call ``view``."""
    return all(type(layer).__module__.startswith(CHANNELS_LAST) and is_unmodified(layer) for layer in module.modules())


def is_unmodified(layer: nn.Module) -> bool:
    """Return whether a layer does only what its class does: it has no hooks and no ``forward`` of its own."""
    hooks = (layer._forward_hooks, layer._forward_pre_hooks, layer._backward_hooks, layer._backward_pre_hooks)
    on_gradients = [each._backward_hooks or each._post_accumulate_grad_hooks for each in layer.parameters(False)]
    return not any(hooks) and not any(on_gradients) and "forward" not in vars(layer)


def first_outputs(module: nn.Module, samples: Tensor, seed: int) -> Any:
    """Convert a network to float32, create the weights of its lazy layers, and return its outputs for a batch.

    Args:
        module: The network, on the device of the samples.
        samples: A batch of training samples.
        seed: Seeds the weights of lazy layers.

    Raises:
        NetworkError: The network cannot take the samples, or has nothing to train.
    """
    if any(each.is_complex() and each.requires_grad for each in module.parameters()):
        raise NetworkError("has complex parameters; expected real ones, which torch.view_as_complex can convert")
    if other_type(module):
        module.float()
    try:
        with seeded(seed, samples.device), torch.no_grad():
            outputs = logits_of(module.eval()(samples))
    except (RuntimeError, IndexError, TypeError, ValueError, AssertionError) as error:
        if is_out_of_memory(error):
            raise
        reason = f"{type(error).__name__}: {' '.join(str(error).split())}"
        raise NetworkError(f"cannot take {describe_batch(samples)}: {reason}") from error
    module.train()
    if not any(each.requires_grad and not is_lazy(each) for each in module.parameters()):
        raise NetworkError("has no parameter to train; expected at least one with requires_grad")
    return outputs


def other_type(module: nn.Module) -> str:
    """Return the name of a floating-point type other than float32 that a parameter has, or an empty string."""
    types = {each.dtype for each in module.parameters() if each.is_floating_point()} - {torch.float32}
    return min(map(str, types), default="")


def describe_batch(samples: Tensor) -> str:
    """Describe a batch's type and shape for error messages."""
    return f"a batch of {str(samples.dtype).removeprefix('torch.')} samples of shape {tuple(samples.shape)}"


def layers_met(module: nn.Module, image: Tensor) -> list[tuple[nn.Module, torch.Size, int]]:
    """Return each layer that a batch passes, with the shape of its input and the size of its output per sample."""
    met: list[tuple[nn.Module, torch.Size, int]] = []

    def note(layer: nn.Module, inputs: tuple[Any, ...], output: Any) -> None:
        if inputs and isinstance(inputs[0], Tensor) and isinstance(output, Tensor):
            met.append((layer, inputs[0].shape[1:], output.numel() // len(image)))

    hookable = [layer for layer in module.modules() if not isinstance(layer, torch.jit.ScriptModule)]
    hooks = [layer.register_forward_hook(note) for layer in hookable]
    training = module.training
    try:
        with seeded(0, image.device), torch.no_grad():
            module.eval()(image.clone())
    finally:
        module.train(training)
        for hook in hooks:
            hook.remove()
    return met


class FlatNetwork:
    """An ordinary network, and the copies between its tensors and a client's row.

    No tensor of the network is a view of a row. GPU libraries expect each to be aligned as PyTorch allocates it, and
    a client's results must not depend on where its row lies in memory.

    Attributes:
        module: The network.
        parameters: Its trainable parameters.
        state: The row that the network was built with, float32 (d,). Neither ``load`` nor training changes it.
        trained: The first p numbers of ``state``, which are the trainable parameters.
    """

    def __init__(self, module: nn.Module, samples: Tensor | None = None) -> None:
        """Flatten a network. A batch of ``samples`` shows which buffers change; without one, all are assumed to."""
        self.module = module
        named = {name: each for name, each in module.named_parameters() if each.requires_grad and not is_lazy(each)}
        self.parameters = list(named.values())
        for parameter in self.parameters:  # it may overlap with another one, or have gaps
            parameter.data = parameter.data.clone(memory_format=torch.contiguous_format)
        for layer in module.modules():
            # It never reads this count, and updating it takes time.
            if isinstance(layer, _BatchNorm) and layer.momentum:
                layer.register_buffer("num_batches_tracked", None)
            if isinstance(layer, nn.RNNBase):
                layer.flatten_parameters()  # cuDNN needs the weights in one block of memory
        self._buffers = Buffers(module, samples)
        self._tensors: dict[str, Tensor] = named | self._buffers.changing
        self.state = flattened(self._tensors.values())
        self.trained = self.state[: sum(parameter.numel() for parameter in self.parameters)]

    @cached_property
    def gradient(self) -> Tensor:
        """Memory for a flat gradient, (p,), for back ends that compute one."""
        return torch.zeros_like(self.trained)

    def load(self, row: Tensor) -> None:
        """Copy a row (d,) into the network's parameters and buffers."""
        views = parts(row, self._tensors.values())
        with torch.no_grad():
            for parameter, view in zip(self.parameters, views, strict=False):
                parameter.copy_(view)
            self._buffers.load(views[len(self.parameters) :])

    def store(self, row: Tensor) -> None:
        """Copy the network's parameters and buffers into a row (d,)."""
        tensors = [*self.parameters, *self._buffers.current()]
        with torch.no_grad():
            for view, tensor in zip(parts(row, self._tensors.values()), tensors, strict=True):
                view.copy_(tensor)

    def views(self, rows: Tensor) -> dict[str, Tensor]:
        """Return the state of k networks by name, as views (k, …) of their ``rows`` (k, d)."""
        return dict(zip(self._tensors, parts(rows, self._tensors.values()), strict=True))


def flattened(tensors: Iterable[Tensor]) -> Tensor:
    """Return a copy of the tensors' numbers, one tensor after the other, in float32."""
    return torch.cat([tensor.detach().flatten().float() for tensor in tensors])


def parts(flat: Tensor, like: Iterable[Tensor]) -> list[Tensor]:
    """Divide the last dimension of ``flat`` into consecutive views with the shapes of the tensors ``like``."""
    shapes = [tensor.shape for tensor in like]
    stretches = flat.split([shape.numel() for shape in shapes], dim=-1)
    return [stretch.view((*flat.shape[:-1], *shape)) for stretch, shape in zip(stretches, shapes, strict=True)]
