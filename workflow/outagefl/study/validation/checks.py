"""The entry points of validation: ``check`` for a file or a part of a spec, and ``check_run`` for a complete run.

Pydantic validates against the models in ``study.formats.files`` and ``study.spec``.
"""

import json
from collections.abc import Iterator, Mapping
from dataclasses import replace
from functools import lru_cache
from typing import Any

import pydantic

from outagefl import components, hooks
from outagefl.errors import Mistake, MistakeKind, MistakesError, bad_value, require_known
from outagefl.study.spec import RUNS
from outagefl.study.validation import sizes
from outagefl.study.validation.declarations import components_of, value_at
from outagefl.study.validation.model_errors import find_mistakes
from outagefl.study.validation.options import option_mistakes
from outagefl.study.validation.run_conflicts import find_conflicts


def check(content: Any, name: str, where: str, *, partial: bool = False) -> None:
    """Validate content against a model, and raise MistakesError with all mistakes in it.

    Args:
        content: The content of a file or a spec.
        name: A kind of file, such as ``study``, or a class of ``study.spec``, such as ``GossipRun``.
        where: The file or the place in the configuration, with which each message begins.
        partial: Whether the content may lack required keys, as an overlay does.
    """
    if name == "Choice":
        _require_choice(content, where)
    if mistakes := find_mistakes(content, name, where, partial=partial):
        first, *others = mistakes
        advice = hooks.compatibility().old_format_advice(content, name)
        raise MistakesError(replace(first, message=first.message + advice), *others)


def _require_choice(option: Any, where: str) -> None:
    """Raise MistakesError if a rule's option is a mapping that is meant as its value, and not as candidates for it."""
    if not isinstance(option, Mapping) or "kind" in option or "candidates" in option:
        return
    pairs = [list(pair) for pair in option.items()]
    message = (
        f"{where}: a rule's option cannot be a mapping, since a mapping there lists candidates to choose from; write "
        f"it as a list of pairs, {json.dumps(pairs, default=str)}, and call dict() on that in the rule"
    )
    raise MistakesError(Mistake(message, MistakeKind.BAD_VALUE, where, subject=repr(option)))


def violations(content: Any, name: str, where: str, *, partial: bool = False) -> Iterator[tuple[list[Any], str]]:
    """Yield the key path and the message of each mistake that ``check`` finds with the same arguments."""
    for mistake in find_mistakes(content, name, where, partial=partial):
        yield list(mistake.path), mistake.message


def check_run(spec: Mapping[str, Any], where: str) -> None:
    """Raise ConfigError if a spec has a field or value that its engine cannot use.

    Args:
        spec: The spec of one run, with its components expanded.
        where: The place in the configuration, with which each message begins.
    """
    valid = set() if components.has_defined() else _valid_runs(components.lookup_state())
    if (key := repr(spec)) not in valid:
        _check_run(spec, where)
        valid.add(key)


@lru_cache(1)
def _valid_runs(_state: str) -> set[str]:
    """Return the specs that have passed. Experiments, named results and scales have many in common."""
    return set()


def _check_run(spec: Mapping[str, Any], where: str) -> None:
    require_known("engine", [spec.get("engine")], RUNS, f"{where}: engine")
    model = RUNS[spec["engine"]]
    try:
        model.model_validate(spec)  # faster than `check`, which copies the spec; a plan has thousands of runs
    except pydantic.ValidationError:
        check(spec, model.__name__, where)
        raise
    sizes.check_run(spec, where)
    mistakes = [
        replace(mistake, path=(*key.split("."), *mistake.path))
        for key, family, settings in components_of(spec)
        for mistake in option_mistakes(family, settings, f"{where}: {key}")
    ]
    for key, expected in find_conflicts(spec):
        mistakes.append(bad_value(where, tuple(key.split(".")), value_at(spec, key), expected))
    if mistakes:
        raise MistakesError(*mistakes)
