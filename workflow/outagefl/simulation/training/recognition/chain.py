"""The form in which the fast back ends take a network: layers of which each reads the output of the one before."""

from collections.abc import Iterator, Sequence
from copy import deepcopy
from dataclasses import dataclass

from torch import nn
from torch.nn.modules import module as torch_modules

from outagefl.simulation.training.dropout import FunctionalDropout
from outagefl.simulation.training.network import is_unmodified

WITH_WEIGHTS = (nn.Linear, nn.LayerNorm, nn.Conv2d)
# Layers that work under vmap, have no buffers, and use no random numbers except dropout's masks.
LAYERS = (
    *WITH_WEIGHTS,
    *(nn.Identity, nn.Flatten, nn.Dropout, FunctionalDropout, nn.MaxPool2d, nn.LogSoftmax),
    *(nn.ReLU, nn.LeakyReLU, nn.GELU, nn.SiLU, nn.Tanh, nn.Sigmoid),
)


class UnsupportedError(Exception):
    """A fast back end cannot train a network. The message completes "autograd trains it, because …"."""


@dataclass(frozen=True)
class Chain:
    """A network as a flat ``Sequential``.

    Attributes:
        layers: Copies of the network's layers, which share its parameters, and a layer for each function that it calls.
        names: The network's name for each of ``layers.parameters()``. A row may hold them in another order.
        has_functional_dropout: Whether the dropout layers stand for calls of ``F.dropout``, which has other masks.
        omits_log_softmax: Whether the network ends with one. It changes neither the cross-entropy nor the accuracy.
    """

    layers: nn.Sequential
    names: tuple[str, ...]
    has_functional_dropout: bool
    omits_log_softmax: bool


def require_plain_parts(module: nn.Module) -> None:
    """Raise UnsupportedError if a network's layers, parameters or hooks rule out a chain, whatever its ``forward``."""
    if torch_modules._has_any_global_hook():
        raise UnsupportedError("a hook is registered for all modules")
    for name, layer in module.named_modules():
        described = f"the layer {name} ({type(layer).__name__})" if name else type(layer).__name__
        if not is_unmodified(layer):
            raise UnsupportedError(f"{described} has a hook or a replaced forward")
        if list(layer.buffers(recurse=False)):
            raise UnsupportedError(f"{described} has buffers")
        if list(layer.parameters(recurse=False)) and type(layer) not in WITH_WEIGHTS:
            raise UnsupportedError(f"{described} has parameters, and is not a Linear, Conv2d or LayerNorm")
    first_names: dict[nn.Parameter, str] = {}
    for name, parameter in module.named_parameters(remove_duplicate=False):
        if not parameter.requires_grad:
            raise UnsupportedError(f"{name} is frozen")
        if first_names.setdefault(parameter, name) != name:
            raise UnsupportedError(f"{name} is shared with {first_names[parameter]}")


def unnested(module: nn.Module) -> Iterator[nn.Module]:
    """Yield the layers of nested ``Sequential``s in their order, or else the module itself."""
    if type(module) is nn.Sequential:
        for layer in module:
            yield from unnested(layer)
    else:
        yield module


def listed_chain(module: nn.Module) -> Chain:
    """Return the chain of a network that needs no tracing, or raise UnsupportedError."""
    require_plain_parts(module)
    return chain_of(module, list(unnested(module)))


def chain_of(module: nn.Module, called: Sequence[nn.Module]) -> Chain:
    """Return the chain of a network that calls these layers in turn, or raise UnsupportedError."""
    called = [layer for layer in called if type(layer) is not nn.Identity]
    omits_log_softmax = type(called[-1]) is nn.LogSoftmax and called[-1].dim in (1, -1, None) if called else False
    layers: list[nn.Module] = []
    for layer in called[:-1] if omits_log_softmax else called:
        if type(layer) not in LAYERS or type(layer) is nn.LogSoftmax or list(layer.children()):
            raise UnsupportedError(f"it uses {type(layer).__name__}")
        place = len(layers)
        # The kernels have dropout only after Flatten. Its masks are the same on either side.
        while type(layer) is nn.Flatten and layer.start_dim == 1 and place and type(layers[place - 1]) is nn.Dropout:
            place -= 1
        layers.insert(place, _plain_copy(layer))
    kinds = set(map(type, called))
    if {nn.Dropout, FunctionalDropout} <= kinds:
        raise UnsupportedError("it uses both nn.Dropout and F.dropout")
    name_of = {parameter: name for name, parameter in module.named_parameters()}
    names = tuple(name_of[parameter] for layer in layers for parameter in layer.parameters())
    for name in name_of.values():
        if names.count(name) != 1:
            raise UnsupportedError(f"{name} is {'used more than once' if name in names else 'not used'}")
    return Chain(nn.Sequential(*layers), names, FunctionalDropout in kinds, omits_log_softmax)


def _plain_copy(layer: nn.Module) -> nn.Module:
    """Return a copy of a layer with the same parameters. A convolution gets its padding as numbers."""
    if isinstance(layer, nn.Dropout):
        return nn.Dropout(layer.p)
    # PyTorch's tables of parameters and hooks are copied. Whatever a user has attached may not allow that.
    shared = [*layer.parameters(), *(each for each in vars(layer).values() if not isinstance(each, dict))]
    copy = deepcopy(layer, {id(each): each for each in shared})
    if isinstance(copy, nn.Conv2d):
        is_uneven = copy.padding == "same" and not all(size % 2 for size in copy.kernel_size)
        if is_uneven or copy.padding_mode != "zeros" or copy.dilation != (1, 1) or copy.groups != 1:
            raise UnsupportedError(f"{layer} has groups, dilation, or padding that is uneven or not zeros")
        if isinstance(copy.padding, str):
            copy.padding = tuple(size // 2 if copy.padding == "same" else 0 for size in copy.kernel_size)
    return copy
