"""Turn the callables that ``compare`` takes as rules into functions with distinct names, and hooks as attributes."""

import inspect
import random
import re
import warnings
from collections import Counter
from collections.abc import Callable, Iterator, Sequence
from contextlib import contextmanager, suppress
from functools import partial
from numbers import Real
from types import FunctionType
from typing import Any

import joblib
import numpy as np
import torch
from torch import nn

from outagefl import components
from outagefl.errors import ConfigError
from outagefl.study.validation.determinism_lint import ADVICE, function_notes

Rule = Callable[..., Any]

UNNAMED = "own_rule"  # the name of a lambda
LONGEST_NAME = 60  # of a method
GENERATORS = (np.random.Generator, np.random.RandomState, random.Random, torch.Generator)
HOOK_NAMES = frozenset(name for hooks in components.HOOKS.values() for name in hooks)


def named_rules(rules: Sequence[Rule]) -> list[Rule]:
    """Return the rules with distinct names. These are all that tells their runs apart, since a call has its own cache.

    Raises:
        ConfigError: One of the rules is not a function or an object that can be called like one.
    """
    for rule in rules:
        _require_function(rule)
    names = [_name_of(rule) for rule in rules]
    for name, count in Counter(names).items():
        if count > 1:
            places = [place for place, each in enumerate(names) if each == name]
            distinct = _distinct_names(name, [rules[place] for place in places])
            for place, each in zip(places, distinct, strict=True):
                names[place] = each
    return [_as_function(rule, name) for rule, name in zip(rules, names, strict=True)]


def _require_function(rule: object) -> None:
    if isinstance(rule, type):
        raise ConfigError(f"rule: the class {rule.__name__} (expected: an object of it, as in {rule.__name__}())")
    if not callable(rule):
        advice = "; pass the names of methods as methods=[…]" if isinstance(rule, str) else ""
        raise ConfigError(f"rule: {rule!r:.60} (expected: a function, or an object that can be called{advice})")
    try:
        _signature_of(rule)
    except ValueError as error:  # a partial function binds an argument that does not exist
        raise ConfigError(f"rule: {_name_of(rule)}: {error.__cause__ or error}") from None


def _name_of(rule: Rule) -> str:
    name = getattr(rule, "__name__", None)
    if name is None and isinstance(rule, partial):
        return _name_of(rule.func)
    if name == "<lambda>":
        return UNNAMED
    words = re.sub(r"(?<=[a-z0-9])(?=[A-Z])", "_", name or type(rule).__name__)
    return words.lower()


def _distinct_names(name: str, namesakes: Sequence[Rule]) -> list[str]:
    """Append the values in which rules of one name differ, as in ``half_life_rounds_2``, or else their numbers."""
    texts = [_simple_values(rule) for rule in namesakes]
    common = set(texts[0].items()).intersection(*map(dict.items, texts))
    names = []
    for own in texts:
        differing = [f"{key}_{text}" for key, text in own.items() if (key, text) not in common]
        spelled = "_".join([name, *differing]).lower().replace("-", "minus_")
        names.append(re.sub("[^a-z0-9_]+", "_", spelled))
    if len(set(names)) == len(names) and max(map(len, names)) <= LONGEST_NAME:
        return names
    return [f"{name}_{number}" for number in range(1, len(names) + 1)]


def _simple_values(rule: Rule) -> dict[str, str]:
    """Return the numbers and texts that a rule holds, as texts by name."""
    values = _bound_values(rule) | _captured_values(rule)
    return {key: str(value) for key, value in values.items() if isinstance(value, Real | str)}


def _bound_values(rule: Rule) -> dict[str, Any]:
    """Return the arguments of a partial function and the attributes of a callable object, by name."""
    if isinstance(rule, partial):
        positional = dict(zip(inspect.signature(rule.func).parameters, rule.args, strict=False))
        return _bound_values(rule.func) | positional | rule.keywords
    if isinstance(rule, FunctionType):
        return {}
    owner = rule.__self__ if inspect.ismethod(rule) else rule
    return dict(getattr(owner, "__dict__", {}))


def _captured_values(rule: Rule) -> dict[str, Any]:
    """Return the variables of a closure and the defaults of its arguments, which a loop may have made."""
    if not isinstance(rule, FunctionType):
        return {}
    arguments = inspect.signature(rule).parameters.values()
    values = {each.name: each.default for each in arguments if each.default is not each.empty}
    with suppress(ValueError):  # a variable of the enclosing function has no value yet
        values |= inspect.getclosurevars(rule).nonlocals
    return values


def _as_function(rule: Rule, name: str) -> Rule:
    if isinstance(rule, FunctionType) and rule.__name__ == name:
        return rule
    function = partial(rule)
    vars(function).update(_attributes_of(rule), __name__=name, __signature__=_signature_of(rule))
    return function


def _signature_of(rule: Rule) -> inspect.Signature:
    if isinstance(rule, partial) and isinstance(rule.func, nn.Module):
        rule = partial(rule.func.forward, *rule.args, **rule.keywords)
    return inspect.signature(rule.forward if isinstance(rule, nn.Module) else rule)


def _attributes_of(rule: Rule) -> dict[str, Any]:
    """Return what stands for the other definitions in a rule's file: a function's attributes, or an object's hooks."""
    if isinstance(rule, partial):
        inherited = _attributes_of(rule.func)
        return {name: _with_keywords(each, rule.keywords) for name, each in (inherited | vars(rule)).items()}
    if inspect.isroutine(rule):
        return dict(getattr(rule, "__dict__", {}))
    members = {name: getattr(rule, name, None) for name in sorted(HOOK_NAMES)}
    return {name: member for name, member in members.items() if callable(member)}


def _with_keywords(hook: Any, keywords: dict[str, Any]) -> Any:
    """Bind the options that a hook names, since all functions of a rule share its options."""
    if not callable(hook):
        return hook
    arguments = inspect.signature(hook).parameters
    takes_all = any(each.kind is each.VAR_KEYWORD for each in arguments.values())
    named = {name: value for name, value in keywords.items() if takes_all or name in arguments}
    return partial(hook, **named) if named else hook


def rule_notes(rule: Rule) -> Iterator[str]:
    """Yield a warning for each place where a rule reads the clock or draws random numbers without a seed."""
    notes: list[str] = []
    for part in filter(callable, (rule, *_attributes_of(rule).values())):
        function = components.function_behind(part)
        if isinstance(function, FunctionType):
            notes.extend(function_notes(function))
    for name, value in _bound_values(rule).items():
        if isinstance(value, GENERATORS):
            notes.append(f"{_name_of(rule)}: {name} is a generator that all runs share, {ADVICE}")
    yield from dict.fromkeys(notes)


@contextmanager
def watching_state(rules: Sequence[Rule], stacklevel: int) -> Iterator[None]:
    """Warn afterwards if the runs have changed an attribute or a bound argument of a rule."""
    before = [_digests(rule) for rule in rules]
    yield
    for rule, digests in zip(rules, before, strict=True):
        changed = [name for name, digest in _digests(rule).items() if digests.get(name) != digest]
        if changed:
            warnings.warn(
                f"{_name_of(rule)}: {changed[0]} has changed during training, so each run and the next call start with "
                "what earlier runs have left there; keep a rule's state in its memory (docs/reference/plugins.md)",
                stacklevel=stacklevel + 2,
            )


def _digests(rule: Rule) -> dict[str, str]:
    digests = {}
    for name, value in _bound_values(rule).items():
        if isinstance(value, GENERATORS):  # ``rule_notes`` has told of it
            continue
        with suppress(Exception):  # an object's own methods decide how it is pickled
            digests[name] = joblib.hash(value)
    return digests
