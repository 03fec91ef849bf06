"""Translate a network into a chain, and trust the translation only once it has agreed with the network."""

from copy import deepcopy
from itertools import zip_longest

import torch
from torch import Tensor, nn
from torch.linalg import vector_norm

from outagefl.data import global_random
from outagefl.simulation.training.dropout import Dropout
from outagefl.simulation.training.network import logits_of
from outagefl.simulation.training.recognition.chain import (
    Chain,
    UnsupportedError,
    chain_of,
    require_plain_parts,
    unnested,
)
from outagefl.simulation.training.recognition.python_state import python_state
from outagefl.simulation.training.recognition.tracing import Tracer

TOLERANCE = 1e-4  # relative; both sides call the same operations of PyTorch
EVERY_LENGTH_TO = 64  # a ``forward`` that calls ``len`` is traced for these batch sizes, the run's, and a huge one
HUGE_LENGTH = 1 << 20
SEED = 0


def recognise(module: nn.Module, samples: Tensor, batch_size: int) -> Chain:
    """Return the chain that computes what a network does. The network and the random generators stay unchanged.

    Args:
        module: The network, whose lazy layers have their weights.
        samples: A batch that it can take.
        batch_size: The run's batch size.

    Raises:
        UnsupportedError: The network is no chain of known layers, or there is a doubt.
    """
    require_plain_parts(module)
    if samples.dtype != torch.float32:
        raise UnsupportedError("its samples are tokens")
    listed = list(unnested(module))
    if all(type(layer).__module__.startswith("torch.nn.") for layer in listed):  # it has no code of a user
        return chain_of(module, listed)
    samples = samples.cpu().clone(memory_format=torch.contiguous_format)
    try:
        python_state(module)  # refuses some networks before any of their code runs
        copy = deepcopy(module, {id(p): nn.Parameter(p.detach().to("cpu", copy=True)) for p in module.parameters()})
        with global_random.seeded(SEED, samples.device), torch.enable_grad():
            called = _traced(copy, samples, batch_size)
            _require_agreement(copy, chain_of(copy, called), samples)
        originals = dict(zip(copy.modules(), module.modules(), strict=True))
        return chain_of(module, [originals.get(layer, layer) for layer in called])
    except (UnsupportedError, MemoryError):
        raise
    except Exception as error:  # a user's code may raise anything when it gets a proxy
        raise UnsupportedError(f"tracing it raised {type(error).__name__}: {' '.join(str(error).split())}") from error


def _traced(module: nn.Module, samples: Tensor, batch_size: int) -> list[nn.Module]:
    """Return the layers that a network calls, if they are always the same and it does nothing else."""
    state, generators = python_state(module.train()), global_random.current_state()
    called = Tracer(samples, batch_size, training=True).layers_called(module)
    for training in (False, True):
        for length in (batch_size, HUGE_LENGTH, *range(1, EVERY_LENGTH_TO + 1)):
            tracer = Tracer(samples, length, training=training)
            if _described(tracer.layers_called(module)) != _described(called):
                cause = "the batch size" if length != batch_size else "earlier calls" if training else "the mode"
                raise UnsupportedError(f"its layers depend on {cause}")
            if not tracer.has_read_length:
                break
    if global_random.current_state() != generators:
        raise UnsupportedError("it draws random numbers")
    try:
        pairs = zip_longest(python_state(module), state)
        changed = next(((after or before)[0] for after, before in pairs if after != before), "")
    except UnsupportedError:  # it has found a proxy
        raise UnsupportedError("it keeps its activations") from None
    if changed:
        raise UnsupportedError(f"it changes {changed}")
    return called


def _described(layers: list[nn.Module]) -> list[tuple[str, list[int]]]:
    return [(repr(layer), [id(each) for each in layer.parameters()]) for layer in layers]


def _require_agreement(module: nn.Module, chain: Chain, samples: Tensor) -> None:
    """Compare outputs and gradients in both modes, with dropout as the back ends apply it. This changes the weights."""
    parameters = list(module.parameters())
    generator = torch.Generator().manual_seed(SEED)
    for parameter in parameters:
        if not parameter.any():  # a layer that starts at zero would hide all before it
            nn.init.normal_(parameter, std=0.1, generator=generator)

    def results(network: nn.Module, *, training: bool) -> list[Tensor]:
        dropout = Dropout(network.train(training), samples, SEED)
        draws = dropout.draws(0, 0, len(samples))
        if chain.has_functional_dropout:
            draws = dropout.functional_draws(SEED, [len(samples)])
        with global_random.seeded(SEED, samples.device), dropout.using(dropout.masks([draws])):
            outputs = logits_of(network(samples.clone()))
        if network is chain.layers and chain.omits_log_softmax:
            outputs = outputs.log_softmax(dim=1)
        slopes = torch.arange(outputs.numel(), device=samples.device).cos().view(outputs.shape)
        return [outputs.detach(), *torch.autograd.grad((outputs * slopes).sum(), parameters)]

    names = ["its output", *(f"the gradient of {name}" for name, _ in module.named_parameters())]
    for mode, training in (("training", True), ("evaluation", False)):
        both = (results(network, training=training) for network in (chain.layers, module))
        for name, found, expected in zip(names, *both, strict=True):
            if found.shape != expected.shape or not vector_norm(found - expected) <= TOLERANCE * vector_norm(expected):
                raise UnsupportedError(f"{name} in {mode} differs from that of the traced layers")
