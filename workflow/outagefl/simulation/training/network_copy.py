"""Copy a network so that the copy trains like the original.

``copy.deepcopy`` alone drops the hooks and attributes of parameters. It also shares functions, so a hook that refers to
a layer or a weight would go on reading and changing that of the original.
"""

import inspect
from collections import defaultdict
from collections.abc import Callable, Iterator, Mapping
from contextlib import suppress
from copy import deepcopy
from dataclasses import dataclass
from functools import partial
from types import CellType, FunctionType, MethodType, ModuleType
from typing import Any, Self

import torch
from torch import Tensor, nn
from torch.nn.parameter import is_lazy

Memo = dict[int, Any]  # the copy of each object by the object's id, as ``deepcopy`` keeps it

PLAIN = (bool, int, float, str, type(None))


class WeightViewError(RuntimeError):
    """A hook holds a tensor that shares a parameter's memory, which it will not do in training."""


@dataclass(frozen=True)
class Attachments:
    """What a parameter has besides its values, and loses when it is copied or pickled."""

    on_gradient: tuple[Callable[..., Any], ...]
    after_accumulation: tuple[Callable[..., Any], ...]
    attributes: dict[str, Any]

    @classmethod
    def of(cls, parameter: Tensor) -> Self:
        """Return a parameter's attachments. The hooks of a frozen one are never called, and are left out."""
        if not parameter.requires_grad:
            return cls((), (), vars(parameter))
        on_gradient = parameter._backward_hooks or {}
        after_accumulation = parameter._post_accumulate_grad_hooks or {}
        return cls(tuple(on_gradient.values()), tuple(after_accumulation.values()), vars(parameter))

    @property
    def has_hooks(self) -> bool:
        """Whether the parameter has a hook."""
        return bool(self.on_gradient or self.after_accumulation)


def attach(parameter: Tensor, attachments: Attachments) -> None:
    """Give a parameter hooks and attributes."""
    vars(parameter).update(attachments.attributes)
    for hook in attachments.on_gradient:
        parameter.register_hook(hook)
    for hook in attachments.after_accumulation:
        parameter.register_post_accumulate_grad_hook(hook)


def copy_network(module: nn.Module, shared: Mapping[int, Any] | None = None) -> nn.Module:
    """Return a copy of a network, whose hooks refer to the copy wherever those of the original refer to the original.

    Args:
        module: The network.
        shared: What the copy gets in place of some objects, by the ids of these.

    Raises:
        WeightViewError: A hook holds a view of a weight.
        RuntimeError: PyTorch cannot copy a tensor.
        TypeError: The network holds an object that cannot be copied.
    """
    memo: Memo = dict(shared or {})
    attached = {each: Attachments.of(each) for each in module.parameters() if memo.get(id(each)) is not each}
    attached = {parameter: each for parameter, each in attached.items() if each.has_hooks or each.attributes}
    roots = [*_added_functions(module), *attached.values()]
    holders = _holders_of_parts(module, roots) if roots else {}
    functions = [each for each in holders.values() if isinstance(each, FunctionType)]
    for function in functions:  # first without their variables, since these may lead back to the function
        memo[id(function)] = _unbound_copy(function, holders)
    copy = deepcopy(module, memo)
    for original, copied in zip(module.parameters(), copy.parameters(), strict=True):
        if not copied.is_leaf:  # a scripted layer's copy would pass its gradients on to the original
            memo[id(original)] = copied.detach_().requires_grad_()
    for function in functions:
        _bind(memo[id(function)], function, holders, memo)
    for parameter, attachments in attached.items():
        attach(deepcopy(parameter, memo), deepcopy(attachments, memo))
    return copy


def _added_functions(module: nn.Module) -> Iterator[object]:
    """Yield the hooks of a network's layers, and the functions among their attributes."""
    for layer in module.modules():
        for name, value in vars(layer).items():
            if name.endswith("_hooks") and isinstance(value, dict):
                yield from value.values()
            elif callable(value):
                yield value


def _holders_of_parts(module: nn.Module, roots: list[object]) -> dict[int, object]:
    """Return the network's layers and tensors, and the objects on a way from one of the ``roots`` to them, by id."""
    parts: dict[int, object] = {id(each): each for each in (*module.modules(), *module.parameters(), *module.buffers())}
    weights = {_address(each): name for name, each in module.named_parameters() if each.requires_grad}
    referrers: defaultdict[int, list[object]] = defaultdict(list)
    seen, waiting = dict(parts), list(roots)
    while waiting:
        value = waiting.pop()
        if id(value) in seen:
            continue
        seen[id(value)] = value
        if isinstance(value, Tensor) and _address(value) and _address(value) in weights:
            raise WeightViewError(
                f"a hook holds a view of {weights[_address(value)]}; give it the parameter or a clone"
            )
        for held in _held_by(value):
            if not isinstance(held, PLAIN):
                referrers[id(held)].append(value)
                waiting.append(held)
    holders, waiting = {}, list(parts.values())
    while waiting:
        value = waiting.pop()
        if id(value) not in holders:
            holders[id(value)] = value
            waiting.extend(referrers[id(value)])
    return holders


def _address(tensor: Tensor) -> int:
    """Return where a tensor's memory begins, or 0 if it has none of the usual kind."""
    is_usual = type(tensor) in (Tensor, nn.Parameter) and tensor.layout == torch.strided and not is_lazy(tensor)
    return tensor.untyped_storage().data_ptr() if is_usual else 0


def _held_by(value: Any) -> list[object]:
    """Return the objects that a value refers to, without entering classes, Python's modules or tensors."""
    match value:
        case type() | ModuleType() | Tensor():
            return []
        case FunctionType():
            variables = [*_closure_of(value).values(), *_globals_of(value).values()]
            return [*variables, value.__defaults__, value.__kwdefaults__]
        case MethodType():
            return [value.__self__]
        case partial():
            return [value.func, value.args, value.keywords]
        case dict():
            return [*value, *value.values()]
    is_collection = isinstance(value, list | tuple | set | frozenset)
    return list(value if is_collection else getattr(value, "__dict__", {}).values())


def _closure_of(function: FunctionType) -> dict[int, object]:
    """Return the variables of a closure that have a value, by their places."""
    values = {}
    for place, cell in enumerate(function.__closure__ or ()):
        with suppress(ValueError):
            values[place] = cell.cell_contents
    return values


def _globals_of(function: FunctionType) -> dict[str, object]:
    """Return the global variables that a function may use. Those of PyTorch's functions cannot hold a network."""
    if str(function.__module__).partition(".")[0] == "torch":
        return {}
    codes = [function.__code__]
    for code in codes:
        codes.extend(filter(inspect.iscode, code.co_consts))
    used = {name for code in codes for name in code.co_names}
    return {name: function.__globals__[name] for name in used if name in function.__globals__}


def _unbound_copy(function: FunctionType, holders: Mapping[int, object]) -> FunctionType:
    """Copy a function. It shares its variables with the original, except for those that lead to the network."""
    cells = list(function.__closure__ or ())
    for place, value in _closure_of(function).items():
        if id(value) in holders:
            cells[place] = CellType()
    scope = function.__globals__
    if not holders.keys().isdisjoint(map(id, _globals_of(function).values())):
        scope = dict(scope)
    copy = FunctionType(function.__code__, scope, function.__name__, closure=tuple(cells))
    vars(copy).update(vars(function))
    return copy


def _bind(copy: FunctionType, function: FunctionType, holders: Mapping[int, object], memo: Memo) -> None:
    """Let the variables of a copied function refer to the copy of the network."""

    def counterpart(value: Any) -> Any:
        return deepcopy(value, memo) if id(value) in holders else value

    cells = copy.__closure__ or ()
    for place, value in _closure_of(function).items():
        cells[place].cell_contents = counterpart(value)
    for name, value in _globals_of(function).items():
        copy.__globals__[name] = counterpart(value)
    copy.__defaults__ = counterpart(function.__defaults__)
    copy.__kwdefaults__ = counterpart(function.__kwdefaults__)
