"""Compute many networks of one architecture at once, with ``torch.func.vmap``.

Under vmap, the convolutions of k networks become one convolution with k groups, which is slow in GPU libraries. This
module instead copies the input window of every output pixel into a row of a matrix (im2col) and multiplies that by the
kernels. For k networks, this is a batched matrix product.
"""

from collections.abc import Callable, Mapping, Sequence
from contextlib import nullcontext
from typing import Any

import numpy as np
import torch
from numpy.typing import NDArray
from torch import Tensor, nn
from torch.func import functional_call, vmap
from torch.nn.functional import conv2d, cross_entropy, pad
from torch.overrides import TorchFunctionMode

from outagefl.simulation.training.batches import ImageLoader
from outagefl.simulation.training.devices import moved
from outagefl.simulation.training.dropout import Dropout
from outagefl.simulation.training.network import FlatNetwork, layers_met
from outagefl.simulation.training.precision import forward
from outagefl.simulation.training.recognition.chain import Chain

MEASURED = 4096  # the largest number of images that are evaluated at once, summed over all models
MEASURED_NUMBERS = 1 << 28  # the largest number of activations that these images may have in one layer (1 GiB)


def widest_layer(module: nn.Module, images: Tensor) -> int:
    """Return the size per image of the largest tensor in a stack: a layer's output, or a convolution's windows."""
    widths = [images[0].numel()]
    for layer, _, outputs in layers_met(module, images):
        widths.append(outputs)
        if isinstance(layer, nn.Conv2d):
            widths.append(outputs // layer.out_channels * layer.weight[0].numel())
    return max(widths)


class StackedNetwork:
    """Runs k copies of a network with different weights. ``dropout`` belongs to the ``chain``, if one is given."""

    def __init__(self, network: FlatNetwork, dropout: Dropout, chain: Chain | None = None) -> None:
        self._network, self._dropout = network, dropout
        self.layers = chain.layers if chain else network.module
        names = [name for name, _ in self.layers.named_parameters()]
        self._name_in_chain = dict(zip(chain.names if chain else names, names, strict=True))

    def gradients(
        self, rows: Tensor, x: Tensor, y: Tensor, shares: Tensor, masks: Sequence[Tensor], numbers: torch.dtype
    ) -> Tensor:
        """Return the gradient of each network's loss on its own batch, (k, d).

        Args:
            rows: The networks' weights, (k, d).
            x: A batch of samples for each network, (k, b, …).
            y: Their labels, (k, b).
            shares: Each sample's weight in the loss, (k, b).
            masks: The mask of each dropout layer, (k, b, …).
            numbers: The type that the layers compute with.
        """
        weights = {name: view.detach().requires_grad_() for name, view in self._network.views(rows).items()}
        self.layers.train()
        with forward(numbers, x.device):
            logits = self._logits(weights, x, list(masks), numbers, shared=False)
        losses = cross_entropy(logits.flatten(0, 1).float(), y.flatten(), reduction="none")
        gradients = torch.autograd.grad(losses @ shares.flatten(), list(weights.values()))
        return torch.cat([gradient.flatten(1) for gradient in gradients], dim=1)

    def measure(self, rows: Tensor, x: Tensor, y: Tensor) -> tuple[Tensor, Tensor]:
        """Return whether each network classifies each sample correctly, and its loss on it. Both are (k, b).

        Args:
            rows: The networks' weights, (k, d).
            x: A batch of samples for each network, (k, b, …), or one batch for all, (b, …).
            y: Their labels, (k, b) or (b,).
        """
        self.layers.eval()
        logits = self._logits(self._network.views(rows), x, None, torch.float32, shared=y.ndim == 1)
        labels = y.expand(logits.shape[:2])
        losses = cross_entropy(logits.flatten(0, 1), labels.flatten(), reduction="none")
        return logits.argmax(dim=2) == labels, losses.view(labels.shape)

    def _logits(
        self, weights: dict[str, Tensor], x: Tensor, masks: list[Tensor] | None, kind: torch.dtype, *, shared: bool
    ) -> Tensor:
        """Return logits (k, b, classes). With ``shared``, all networks get the same batch x."""

        def one(weights: dict[str, Tensor], images: Tensor, masks: list[Tensor] | None) -> Any:
            with self._dropout.using(masks) if masks else nullcontext():
                return functional_call(self.layers, weights, (images,))

        weights = {self._name_in_chain[name]: each for name, each in weights.items()}
        dims = (0, None if shared else 0, None if masks is None else 0)
        with Unfolding(kind):
            logits: Tensor = vmap(one, in_dims=dims)(weights, x, masks)
        return logits


def measure_stack(
    network: StackedNetwork,
    load: ImageLoader,
    x: NDArray[Any],
    y: NDArray[np.int64],
    chosen: Sequence[NDArray[np.int64]],
    rows: Sequence[Tensor],
    batch: int | None = None,
) -> Tensor:
    """Return the accuracy and the mean cross-entropy of k models, float64 (k, 2).

    Args:
        network: The models' architecture.
        load: Puts the samples on the device.
        x: The samples of a data set.
        y: Their labels.
        chosen: The indices of the samples to use: one array for each model, or a single array for all.
        rows: The models, k tensors (d,).
        batch: The batch size of each model. By default, all batches together hold ``MEASURED`` samples.
    """
    sizes = np.array([len(indices) for indices in chosen])
    places = np.zeros((len(chosen), sizes.max()), dtype=np.int64)  # padded with sample 0, which is not counted
    for row, indices in zip(places, chosen, strict=True):
        row[: len(indices)] = indices
    counts = np.arange(sizes.max()) < sizes[:, None]
    totals = torch.zeros(len(rows), 2, dtype=torch.float64, device=load.device)
    batch = batch or max(1, MEASURED // len(rows))
    with torch.inference_mode():
        stack = torch.stack(list(rows))
        for start in range(0, sizes.max(), batch):
            batches, counted = places[:, start : start + batch], moved(counts[:, start : start + batch], load.device)
            images, labels = load.plain(x, batches), load.labels(y, batches)
            right, losses = network.measure(stack, *((images[0], labels[0]) if len(chosen) == 1 else (images, labels)))
            totals[:, 0] += (right & counted).sum(dim=1)
            totals[:, 1] += losses.where(counted, 0).sum(dim=1, dtype=torch.float64)
    return totals / moved(sizes, load.device)[:, None]


def unfolded(
    images: Tensor,
    kernels: Tensor,
    bias: Tensor | None = None,
    stride: Sequence[int] = (1, 1),
    padding: Sequence[int] = (0, 0),
    dilation: Sequence[int] = (1, 1),
    groups: int = 1,
) -> Tensor:
    """Compute ``conv2d`` of images (b, C, H, W) and ``kernels`` (O, C, h, w) as a matrix product.

    Dilation and groups are not supported. The result is in channels-last memory format.
    """
    if tuple(dilation) != (1, 1) or groups != 1:
        raise ValueError(f"a convolution with dilation {dilation} and {groups} groups cannot be unfolded")
    height, width = kernels.shape[2:]
    padded = pad(images.movedim(1, 3), (0, 0, padding[1], padding[1], padding[0], padding[0]))
    windows = padded.unfold(1, height, stride[0]).unfold(2, width, stride[1])  # (b, H', W', C, h, w)
    pixels = windows.permute(0, 1, 2, 4, 5, 3).flatten(3)
    weights = kernels.permute(2, 3, 1, 0).flatten(0, 2)
    rows = pixels.flatten(0, 2)
    products = rows @ weights if bias is None else torch.addmm(bias, rows, weights)
    return products.view(*pixels.shape[:3], -1).movedim(3, 1)


class Unfolding(TorchFunctionMode):
    """A context that replaces ``conv2d`` by ``unfolded``. It casts the arguments, which autocast omits under vmap."""

    def __init__(self, numbers: torch.dtype = torch.float32) -> None:
        super().__init__()
        self._numbers = numbers

    def __torch_function__(
        self, func: Callable[..., Any], types: Any, args: tuple[Any, ...] = (), kwargs: Mapping[str, Any] | None = None
    ) -> Any:
        if func is conv2d:
            func, args = unfolded, tuple(each.to(self._numbers) if isinstance(each, Tensor) else each for each in args)
        return func(*args, **(kwargs or {}))
