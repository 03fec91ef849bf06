"""List the Python values that a ``forward`` can reach, to notice side effects that no proxy sees.

A fast back end never calls ``forward``. So one that counts its calls, keeps activations, prints, or consults a clock or
a generator of its own must stay with autograd.
"""

import builtins
import dis
from argparse import Namespace
from collections.abc import Iterator, Mapping
from dataclasses import is_dataclass
from enum import Enum
from functools import partial
from numbers import Number
from pathlib import PurePath
from types import BuiltinFunctionType, CodeType, FunctionType, MethodType, ModuleType, NoneType, SimpleNamespace
from typing import Any

import torch
from torch import Tensor, nn

from outagefl.simulation.training.recognition.chain import UnsupportedError

CONSTANTS = (Number, str, bytes, NoneType, range, Enum, PurePath, torch.device, torch.dtype)
# Their functions are not looked into. What they do to tensors or to the global generators is noticed in other ways.
LIBRARIES = {"builtins", "torch", "numpy", "math", "operator", "functools", "itertools", "collections", "typing"}
# Code that names one of these, or assigns to more than a local variable, is refused without being traced.
WITH_EFFECTS = {
    *("print", "open", "exec", "globals", "setattr", "append", "extend", "insert", "update"),
    *("random", "Generator", "initial_seed", "checkpoint", "checkpoint_sequential"),
}
ENTRY_POINTS = ("__call__", "forward", "train", "eval")


def python_state(module: nn.Module) -> list[tuple[str, object]]:
    """Return the name and value of all within a network's reach. Raise UnsupportedError for what may hide a state."""
    return list(_walk("self", module, type(module), {}))


def _walk(name: str, value: Any, owner: type, seen: dict[tuple[int, type], object]) -> Iterator[tuple[str, object]]:
    """Yield a value and all that it refers to. ``owner`` is the class in which a function's attributes are sought."""
    yield name, repr(value) if isinstance(value, CONSTANTS) else id(value)
    owner = type(value) if isinstance(value, nn.Module) else owner
    if not isinstance(value, (*CONSTANTS, Tensor)) and (id(value), owner) not in seen:
        seen[id(value), owner] = value
        for inner_name, inner in _parts(name, value, owner):
            yield from _walk(inner_name, inner, owner, seen)


def _parts(name: str, value: Any, owner: type) -> Iterator[tuple[str, object]]:
    if isinstance(value, nn.Module):
        yield from vars(value).items()
        for method in ENTRY_POINTS:
            yield from _in_classes(owner, method)
    elif isinstance(value, Mapping | list | tuple | set | frozenset):
        yield from ((name, each) for each in (value.values() if isinstance(value, Mapping) else value))
    elif isinstance(value, type):  # a network's own class attributes are found by their names
        if not (_is_from_library(value) or value in owner.__mro__):
            raise UnsupportedError(f"it uses the class {value.__name__}")
    elif isinstance(value, Namespace | SimpleNamespace) or is_dataclass(value):
        yield from vars(value).items()
    elif isinstance(value, partial):
        yield from ((name, each) for each in (value.func, value.args, value.keywords))
    elif isinstance(value, MethodType | staticmethod | classmethod | property):
        yield from ((name, getattr(value, part, None)) for part in ("__self__", "__func__", "fget"))
    elif isinstance(value, FunctionType) and not _is_from_library(value):
        yield from ((name, each) for each in (value.__defaults__, value.__kwdefaults__))
        yield from zip(
            value.__code__.co_freevars, [cell.cell_contents for cell in value.__closure__ or ()], strict=True
        )
        yield from _named_in(value.__code__, vars(builtins) | value.__globals__, owner)
    elif not (isinstance(value, ModuleType | FunctionType | BuiltinFunctionType) and _is_from_library(value)):
        raise UnsupportedError(f"it uses {name} ({type(value).__name__}), which may have a state")


def _named_in(code: CodeType, variables: Mapping[str, object], owner: type) -> Iterator[tuple[str, object]]:
    """Yield the global variables and the attributes of ``owner`` that some code names."""
    for instruction in dis.get_instructions(code):
        name = instruction.argval
        if isinstance(name, CodeType):
            yield from _named_in(name, variables, owner)
        elif instruction.opname == "STORE_SUBSCR":
            raise UnsupportedError("it assigns to an item of a tensor, list or dict")
        elif instruction.opname == "STORE_DEREF" and name in code.co_freevars:
            raise UnsupportedError(f"it changes {name}")
        elif instruction.opcode in dis.hasname:
            is_foreign = instruction.opname == "IMPORT_NAME" and name.partition(".")[0] not in LIBRARIES
            if name in WITH_EFFECTS or is_foreign:
                raise UnsupportedError(f"it uses {name}")
            if instruction.opname in ("STORE_ATTR", "STORE_GLOBAL"):
                raise UnsupportedError(f"it changes {name}")
            yield from [(name, variables.get(name))] if "GLOBAL" in instruction.opname else _in_classes(owner, name)


def _in_classes(owner: type, name: str) -> list[tuple[str, object]]:
    return [(name, vars(each)[name]) for each in owner.__mro__ if name in vars(each) and not _is_from_library(each)]


def _is_from_library(value: Any) -> bool:
    module = value.__name__ if isinstance(value, ModuleType) else value.__module__
    package, _, inner = (module or "").lstrip("_").partition(".")
    return package in LIBRARIES and not inner.startswith("random")
