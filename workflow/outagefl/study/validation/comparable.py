"""Refuse an experiment whose runs would not be paired, or whose scores would differ in meaning."""

from collections.abc import Iterator, Mapping
from operator import attrgetter
from typing import Any

from outagefl.errors import ConfigError, MistakesError, bad_value
from outagefl.study.lookup import get_dotted
from outagefl.study.typed_run import typed_run
from outagefl.study.validation.run_conflicts import needs_graph

# The keys in which all methods must agree → what would otherwise differ.
SHARED = {
    **dict.fromkeys(("dataset", "clients", "partition"), "train on different samples"),
    **dict.fromkeys(("model", "init"), "start from different models"),
    **dict.fromkeys(("rounds", "evaluation.every"), "be scored in different rounds"),
    "evaluated": "be scored by different models",
    "evaluation.images": "be scored on different test samples",
    "objective": "have different scores",
    "availability": "meet different outages",
}
# Those that methods of one engine must agree in. Releases let them differ in the others, so such studies stay valid.
WITHIN_ENGINE = {
    "server": ("evaluation.images",),
    "gossip": ("evaluated", "evaluation.images"),
    "events": ("evaluated", "rounds"),
}
NO_OUTAGES = {"kind": "always"}  # a method may have this availability, which makes it the upper bound


def check_comparable(runs: Mapping[str, Mapping[str, Any]], where: str) -> None:
    """Raise ConfigError unless the runs of several engines have the same scenario and are scored alike.

    Args:
        runs: The fields of each method's run, with its engine. They need not have been validated.
        where: The experiment's place in the configuration, with which messages begin.
    """
    mistakes = {
        key: bad_value(where, tuple(key.split(".")), get_dotted(run, key), expected)
        for name, run in reversed(list(runs.items()))
        for key, expected in _obstacles(name, run)
    }
    if mistakes:
        raise MistakesError(*mistakes.values())
    for key, consequence in SHARED.items():
        values = {name: value for name, run in runs.items() if (value := get_dotted(run, key)) != NO_OUTAGES}
        _require_equal(key, values, consequence, where)
    by_graph = {name: run.get("topology") for name, run in runs.items() if needs_graph(run)}
    _require_equal("topology", by_graph, SHARED["availability"], where)


def check_scored_alike(specs: Mapping[str, Mapping[str, Any]], where: str) -> None:
    """Raise ConfigError if the valid specs of one engine's methods are scored differently."""
    for key in WITHIN_ENGINE[next(iter(specs.values()))["engine"]]:
        if len({get_dotted(spec, key) for spec in specs.values()}) > 1:  # one of them may be the default
            values = {name: attrgetter(key)(typed_run(spec)) for name, spec in specs.items()}
            _require_equal(key, values, SHARED[key], where)


def check_tuned_alike(keys: list[str], engines: list[str], where: str) -> None:
    """Raise ConfigError if tuning these dotted keys could give the methods different starts or kinds of scores."""
    for key in keys if len(engines) > 1 else set(keys).intersection(WITHIN_ENGINE[engines[0]]):
        if consequence := SHARED.get("init" if key == "head_init" else key):
            raise ConfigError(
                f"{where}: {key} cannot be tuned, since the methods would {consequence} (expected: a hyperparameter, "
                "such as training.learning_rate or an option of a rule)"
            )


def _require_equal(key: str, by_method: Mapping[str, Any], consequence: str, where: str) -> None:
    first = next(iter(by_method), "")
    for name, value in by_method.items():
        if value != by_method[first]:
            raise ConfigError(
                f"{where}: {key} is {by_method[first]!r} for {first} and {value!r} for {name}, so they would "
                f"{consequence} (expected: one value for all methods)"
            )


def _obstacles(name: str, run: Mapping[str, Any]) -> Iterator[tuple[str, str]]:
    """Yield each dotted key whose value the other engines cannot match, with what is expected there."""
    if run.get("evaluated") == "global":
        yield "evaluated", "client_mean, clients or personal, since only a server has a global model"
    if run["engine"] == "server":
        if run.get("devices"):
            yield "devices", f"null, since {name} would follow the outages in seconds, and gossip does so in rounds"
        if run.get("head_init") == "pytorch" and run.get("init") != "pytorch":
            yield "head_init", f"kaiming, since {name} would start from another model than the methods without a server"
        if get_dotted(run, "evaluation.last"):
            yield (
                "evaluation.last",
                f"0, since {name} would be scored in other rounds than the methods without a server",
            )
    if run["engine"] == "events":
        if run.get("round_seconds") is None:
            yield (
                "round_seconds",
                f"the virtual seconds that a round lasts, such as 1, since {name} is asynchronous and the other "
                "methods count rounds",
            )
        if run.get("horizon") is not None:
            yield "horizon", f"null, with rounds in its place, since {name} must run as long as the other methods"
        if get_dotted(run, "evaluation.clock") == "events":
            yield "evaluation.clock", f"seconds, since {name} would be scored later than the other methods"
