"""Studies whose methods have different engines: which engine a method has, and which keys reach its runs.

A study has one setting. Each run takes the keys of it that its engine has, and leaves the rest to the other methods.
``validation.comparable`` checks that the resulting runs can be compared.
"""

from collections.abc import Collection, Iterable, Iterator, Mapping
from functools import cache
from typing import Any, cast

from pydantic import BaseModel

from outagefl.errors import ConfigError, require_known
from outagefl.study.spec import RUNS
from outagefl.study.validation.run_conflicts import needs_graph

ENGINE = "engine"
EVALUATION = "evaluation"  # the only field whose own keys differ between engines


def engine_of(study: Mapping[str, Any], method: Mapping[str, Any]) -> str:
    """Return the engine that a method names, or else that of its study."""
    return str(method.get(ENGINE, study[ENGINE]))


def engines_of(study: Mapping[str, Any], methods: Iterable[str] | None = None) -> list[str]:
    """Return the different engines of the methods with these names, or all of a study's, beginning with its own.

    The study need not have been validated. Whatever is no engine is left out, for validation to report.
    """
    declared = study.get("methods")
    declared = declared if isinstance(declared, Mapping) else {}
    chosen = [{}, *declared.values()] if methods is None else [declared.get(name) for name in methods]
    names = (str(each.get(ENGINE, study.get(ENGINE))) for each in chosen if isinstance(each, Mapping))
    return [name for name in dict.fromkeys(names) if name in RUNS]


def check_engines(study: Mapping[str, Any], where: str) -> None:
    """Raise ConfigError if a study or a method names an unknown engine, or if no method has the study's."""
    require_known(ENGINE, [study[ENGINE]], RUNS, f"{where}.engine")
    for name, method in study["methods"].items():
        require_known(ENGINE, [engine_of(study, method)], RUNS, f"{where}.methods.{name}.engine")
    used = engines_of(study, study["methods"])
    if study[ENGINE] not in used:
        raise ConfigError(f"{where}.engine: {study[ENGINE]!r} (expected: the engine of a method, {' or '.join(used)})")


def evaluation_model(engine: str) -> type[BaseModel]:
    """Return the model that declares the keys of an engine's ``evaluation``."""
    return cast("type[BaseModel]", RUNS[engine].model_fields[EVALUATION].annotation)


@cache
def engines_with(key: str) -> tuple[str, ...]:
    """Return the engines whose runs have a plain or dotted key. The options of components are not looked at."""
    field, _, option = key.partition(".")
    if field == EVALUATION and option:
        return tuple(engine for engine in RUNS if option in evaluation_model(engine).model_fields)
    return tuple(engine for engine, run in RUNS.items() if field in run.model_fields)


def require_engine_for_keys(fields: Mapping[str, Any], engines: Collection[str], where: str) -> None:
    """Raise ConfigError for a key that only other engines than these have, since it would reach no run."""
    for key, value in _entries(fields):
        owners = engines_with(key)
        if value is not None and owners and set(owners).isdisjoint(engines):
            raise ConfigError(
                f"{where}.{key}: {value!r} would have no effect, since it is a key of the engine "
                f"{' or '.join(owners)} (expected: a key of {' or '.join(engines)})"
            )


def own_fields(study: Mapping[str, Any], engine: str, fields: Mapping[str, Any]) -> tuple[dict[str, Any], set[str]]:
    """Remove what only the study's other engines take from the fields of a run.

    Returns:
        The remaining fields, and the dotted keys that were removed. A key that no engine of the study has remains, so
        that validation refuses it.
    """
    own = dict(fields)
    others = set(engines_of(study)) - {engine}
    if not others:
        return own, set()
    owners = {key: engines_with(key) for key, _ in _entries(fields)}
    removed = {key for key, engines in owners.items() if engine not in engines and others.intersection(engines)}
    if engine == "server" and not needs_graph({ENGINE: engine, **fields}):
        removed.add("topology")
    if isinstance(evaluation := own.get(EVALUATION), Mapping):
        own[EVALUATION] = {key: value for key, value in evaluation.items() if f"{EVALUATION}.{key}" not in removed}
    return {key: value for key, value in own.items() if key not in removed}, removed


def _entries(fields: Mapping[str, Any]) -> Iterator[tuple[str, Any]]:
    """Yield the keys and values of a setting, and in dotted form those of its ``evaluation``."""
    yield from fields.items()
    if isinstance(evaluation := fields.get(EVALUATION), Mapping):
        yield from ((f"{EVALUATION}.{key}", value) for key, value in evaluation.items())
