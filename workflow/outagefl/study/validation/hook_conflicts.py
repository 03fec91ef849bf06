"""Find the functions of a rule or backbone that a run would never call, so that none is ignored in silence."""

import re
from collections.abc import Iterator, Mapping
from functools import cache
from typing import Any

from outagefl import components
from outagefl.module_names import ModuleNames
from outagefl.spelling import misspelt_names
from outagefl.study.spec import RUNS
from outagefl.study.validation.declarations import value_at

MESSAGE_SIZE = "MODELS_PER_MESSAGE"


def hooks_in(spec: Mapping[str, Any]) -> set[str]:
    """Return the names of the hooks that a run's rule and backbone define. Nothing is imported."""
    return {name for _, family, kind in _parts(spec) for name in _hooks(family, kind)}


def hook_conflicts(spec: Mapping[str, Any]) -> Iterator[tuple[str, str]]:
    """For each hook of a valid spec that could have no effect, yield a dotted key and what is expected there."""
    engine = spec["engine"]
    owners: dict[str, str] = {}  # the field of each hook
    for field, family, kind in _parts(spec):
        for reason in _ignored(family, components.module_names(family, kind), _hooks(family, kind)):
            yield f"{field}.kind", f"a {field} without {reason}"
        for name in _hooks(family, kind):
            if name not in components.HOOKS[f"{engine} rule"]:
                yield f"{field}.kind", f"a {field} without {_called_by(name)}"
            if owners.setdefault(name, field) != field:
                yield f"{field}.kind", f"a {field} without {name}, since the rule {spec['rule']['kind']} has its own"
    if "gradient_term" in owners and components.LOCAL_TRAINING in owners:
        expected = "not both local_training and gradient_term; make the term a part of the loss in local_training"
        yield f"{owners['gradient_term']}.kind", expected
    sender = components.LOCAL_TRAINING if engine == "server" else "send_message"
    if "upload_bytes" in owners and sender not in owners:
        yield "rule.kind", f"a rule that defines {sender}, whose result upload_bytes measures in the engine {engine}"
    for name in sorted(owners.keys() & {"personal_model", "private_parameters"}):
        if value_at(spec, "evaluated") not in ("personal", "clients"):
            kind = spec[owners[name]]["kind"]
            yield "evaluated", f"personal or clients, in the setting of all methods, since {kind} has personal models"


def _parts(spec: Mapping[str, Any]) -> Iterator[tuple[str, str, str]]:
    """Yield the field, family and kind of a run's rule and of its backbone."""
    for field, family in (("rule", f"{spec['engine']} rule"), ("backbone", "backbone")):
        if spec.get(field):
            yield field, family, spec[field]["kind"]


def _hooks(family: str, kind: str) -> tuple[str, ...]:
    defined = components.module_names(family, kind).defined
    return tuple(
        name for name in components.HOOKS[family] if name in defined and not components.is_helper(family, kind, name)
    )


@cache
def _ignored(family: str, names: ModuleNames, hooks: tuple[str, ...]) -> list[str]:
    """Describe those of the names that a module never uses itself which were evidently meant for the engine."""
    of_any_family = {MESSAGE_SIZE}.union(*components.HOOKS.values())
    valid = {*components.HOOKS[family], *([MESSAGE_SIZE] if family == "server rule" else [])}
    # A function that is given to ``compare`` may keep a dictionary as its own attribute ``memory``.
    reasons = [f"a value as {name}, which must be a function" for name in hooks if name in names.values - {"memory"}]
    for name in sorted(names.values.intersection(components.COMMON_OPTIONS.get(family, ()))):
        reasons.append(f"{name}, which is an option for a method's rule in a study")
    for name in sorted(names.unused - valid):
        lacking = sorted(each for each in valid - {*hooks} if each.isupper() == name.isupper())
        if name in of_any_family:
            reasons.append(_called_by(name))
        elif meant := misspelt_names(name, lacking) or [each for each in lacking if _shortens(name, each)]:
            reasons.append(f"{name}, which nothing calls; did you mean {meant[0]!r}?")
    return reasons


def _shortens(name: str, hook: str) -> bool:
    """Return whether a name has a hook's words with letters left out, as ``send_msg`` has."""
    short, words = name.split("_"), hook.split("_")
    return len(short) == len(words) > 1 and all(
        re.match(".*".join(one), word) for one, word in zip(short, words, strict=True)
    )


def _called_by(name: str) -> str:
    engines = [engine for engine in RUNS if name in components.HOOKS[f"{engine} rule"]] or ["server"]
    return f"{name}, which only a rule of the engine {' or '.join(engines)} can use"
