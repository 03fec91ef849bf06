"""cuDNN's recurrent layers, computed on the CPU for the emulation. A result of None leaves the GPU's as it is."""

from typing import Any, NamedTuple

import torch
from torch import Tensor
from torch._C import DispatchKey, _SetExcludeDispatchKeyGuard

CELLS = (torch.rnn_relu, torch.rnn_tanh, torch.lstm, torch.gru)  # by cuDNN's number
GATES = (1, 1, 4, 3)


class Options(NamedTuple):
    """The arguments that describe the layers, in the order of ``aten._cudnn_rnn``."""

    cell: int
    hidden: int
    projected: int
    layers: int
    batch_first: bool
    dropout: float
    training: bool
    bidirectional: bool
    batch_sizes: list[int]
    dropout_state: Tensor | None


def _outputs(x: Tensor, states: list[Tensor], weights: list[Tensor], stride: int, options: Options) -> Any:
    """Return the output and the last states, of which an LSTM has two. Each layer has ``stride`` weights."""
    if options.dropout and options.training:
        raise NotImplementedError("the fake GPU has no dropout between recurrent layers")
    rows = GATES[options.cell] * options.hidden  # under autocast the weights arrive without their shapes
    weights = [each.view(rows, -1) if place % stride < 2 else each.view(rows) for place, each in enumerate(weights)]
    state = states if len(states) == 2 else states[0]
    common = (state, weights, stride == 4, options.layers, 0.0, options.training, options.bidirectional)
    with torch.backends.mkldnn.flags(enabled=False, allow_tf32=None, fp32_precision=None):
        if options.batch_sizes:
            return CELLS[options.cell](x, torch.tensor(options.batch_sizes), *common)
        return CELLS[options.cell](x, *common, options.batch_first)


def forward(x: Tensor, weights: list[Tensor], stride: int, _buffer: Any, h: Tensor, c: Any, *options: Any) -> Any:
    """``aten._cudnn_rnn``: the output, both states, cuDNN's reserve and the buffer of weights."""
    outputs = _outputs(x, [h] if c is None else [h, c], weights, stride, Options(*options))
    return *outputs, *[None] * (5 - len(outputs))


def backward(x: Tensor, weights: list[Tensor], stride: int, _buffer: Any, h: Tensor, c: Any, *others: Any) -> Any:
    """``aten._cudnn_rnn_backward``: the gradients of the input, of both states and of the weights."""
    given, options = others[1:4], Options(*others[4:-2])
    with (  # autograd is switched off within an operation
        _SetExcludeDispatchKeyGuard(DispatchKey.AutogradFunctionality, False),
        _SetExcludeDispatchKeyGuard(DispatchKey.ADInplaceOrView, False),
        torch.enable_grad(),
    ):
        x, *states = (each.detach().requires_grad_() for each in (x, h, c) if each is not None)
        weights = [each.detach().requires_grad_() for each in weights]
        pairs = zip(_outputs(x, states, weights, stride, options), given, strict=False)
        total = sum((output * gradient).sum() for output, gradient in pairs if gradient is not None)
        found = torch.autograd.grad(total, [x, *states, *weights], materialize_grads=True)
    return found[0], found[1], None if c is None else found[2], list(found[-len(weights) :])
