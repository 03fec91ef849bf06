"""The networks of ``peers.py`` in JAX. Each reads its weights, and its sizes, from those of the torch module.

Images are (B, H, W, C). A network takes the module's tensors by name, images, and a function that applies dropout. It
returns the logits and the new values of the running statistics.
"""

from __future__ import annotations

from collections.abc import Callable
from typing import Any, TypeAlias

import jax
import jax.numpy as jnp
import numpy as np
from torch import nn

from cases.transformer import BLOCKS, HEADS, PATCH

Array: TypeAlias = Any
Arrays: TypeAlias = dict[str, Array]
Drop: TypeAlias = Callable[[Array], Array]

EPSILON, MOMENTUM = 1e-5, 0.1  # torch's defaults in normalisation
LAYOUT = ("NHWC", "HWIO", "NHWC")


def arrays_of(module: nn.Module) -> tuple[Arrays, Arrays]:
    """Return a module's parameters and running statistics. Weights have their inputs and outputs last."""
    parameters = {name: each.detach().numpy() for name, each in module.named_parameters()}
    statistics = {name: jnp.array(each.numpy()) for name, each in module.named_buffers() if each.is_floating_point()}
    moved = {name: np.moveaxis(each, (0, 1), (-1, -2)) if each.ndim > 1 else each for name, each in parameters.items()}
    return {name: jnp.array(each) for name, each in moved.items()}, statistics


def in_torch_layout(array: Array) -> Array:
    """Undo what ``arrays_of`` does to an array's axes."""
    return np.moveaxis(np.asarray(array), (-1, -2), (0, 1)) if array.ndim > 1 else np.asarray(array)


def dropout(probability: float, key: Array) -> Drop:
    """Return a function that draws a new mask in each call."""

    def drop(x: Array) -> Array:
        nonlocal key
        if not probability:
            return x
        key, own = jax.random.split(key)
        return jnp.where(jax.random.bernoulli(own, 1 - probability, x.shape), x / (1 - probability), 0)

    return drop


def cnn(arrays: Arrays, x: Array, _drop: Drop) -> tuple[Array, Arrays]:
    """The model ``cnn``."""
    for place, layer in enumerate(_layers(arrays)):
        if place:
            x = jax.nn.relu(x)
        if arrays[f"{layer}.weight"].ndim == 4:
            x = _pooled(_convolved(arrays, layer, x) + arrays[f"{layer}.bias"])
        else:
            x = x.transpose(0, 3, 1, 2).reshape(len(x), -1) if x.ndim == 4 else x  # flat in torch's order
            x = _linear(arrays, layer, x)
    return x, {}


def residual_cnn(arrays: Arrays, x: Array, drop: Drop) -> tuple[Array, Arrays]:
    """The model ``residual_cnn`` with one hidden layer."""
    statistics = {}

    def batch_norm(layer: str, x: Array) -> Array:
        mean, variance, count = x.mean((0, 1, 2)), x.var((0, 1, 2)), x.size // x.shape[-1]
        for name, value in (("running_mean", mean), ("running_var", variance * count / (count - 1))):
            statistics[f"{layer}.{name}"] = (1 - MOMENTUM) * arrays[f"{layer}.{name}"] + MOMENTUM * value
        return (x - mean) * (jax.lax.rsqrt(variance + EPSILON) * arrays[f"{layer}.weight"]) + arrays[f"{layer}.bias"]

    *stages, hidden, head = _layers(arrays)
    for stage in stages:
        y = jax.nn.relu(batch_norm(f"{stage}.branch.1", _convolved(arrays, f"{stage}.branch.0", x)))
        y = batch_norm(f"{stage}.branch.4", _convolved(arrays, f"{stage}.branch.3", y))
        x = jax.nn.relu(_pooled(y + x if y.shape == x.shape else y))
    return _linear(arrays, head, drop(jax.nn.relu(_linear(arrays, hidden, x.mean((1, 2)))))), statistics


def transformer(arrays: Arrays, x: Array, drop: Drop) -> tuple[Array, Arrays]:
    """``transformer.Transformer``. Tokens are the rows of one matrix, except in attention."""
    count, height, width, channels = x.shape
    patches = x.reshape(count, height // PATCH, PATCH, width // PATCH, PATCH, channels).swapaxes(2, 3)
    embedding = arrays["embed.weight"].reshape(PATCH**2 * channels, -1)
    size = embedding.shape[1]
    x = patches.reshape(-1, len(embedding)) @ embedding + arrays["embed.bias"]
    x = (x.reshape(count, -1, size) + arrays["position"].T).reshape(-1, size)
    for block in (f"blocks.{number}" for number in range(BLOCKS)):
        projected = x @ arrays[f"{block}.self_attn.in_proj_weight"] + arrays[f"{block}.self_attn.in_proj_bias"]
        queries, keys, values = projected.reshape(count, -1, 3, HEADS, size // HEADS).transpose(2, 0, 3, 1, 4)
        attention = drop(jax.nn.softmax(queries * (size // HEADS) ** -0.5 @ keys.swapaxes(2, 3)))
        attended = (attention @ values).swapaxes(1, 2).reshape(-1, size)
        x = _layer_norm(arrays, f"{block}.norm1", x + drop(_linear(arrays, f"{block}.self_attn.out_proj", attended)))
        hidden = drop(jax.nn.relu(_linear(arrays, f"{block}.linear1", x)))
        x = _layer_norm(arrays, f"{block}.norm2", x + drop(_linear(arrays, f"{block}.linear2", hidden)))
    return _linear(arrays, "head", x.reshape(count, -1, size).mean(1)), {}


def _layers(arrays: Arrays) -> list[str]:
    """Return the names of the children of an ``nn.Sequential`` that have parameters, in their order."""
    return sorted({name.partition(".")[0] for name in arrays}, key=int)


def _linear(arrays: Arrays, layer: str, x: Array) -> Array:
    return x @ arrays[f"{layer}.weight"] + arrays[f"{layer}.bias"]


def _convolved(arrays: Arrays, layer: str, x: Array) -> Array:
    weight = arrays[f"{layer}.weight"]
    padding = "SAME" if len(weight) == 3 else "VALID"  # SFG's 5 × 5 convolutions have none
    return jax.lax.conv_general_dilated(x, weight, (1, 1), padding, dimension_numbers=LAYOUT)


def _pooled(x: Array) -> Array:
    """Pooling by ``reduce_window`` would make a step of the model ``cnn`` take half as long again."""
    count, height, width, channels = x.shape
    return x.reshape(count, height // 2, 2, width // 2, 2, channels).max((2, 4))


def _layer_norm(arrays: Arrays, layer: str, x: Array) -> Array:
    return jax.nn.standardize(x, epsilon=EPSILON) * arrays[f"{layer}.weight"] + arrays[f"{layer}.bias"]
