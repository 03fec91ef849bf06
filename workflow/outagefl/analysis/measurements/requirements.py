"""What a run's settings must contain for a metric, measure, table or figure, so that it is checked before training.

An engine's ``METRICS`` lists everything that its runs can record. The metrics here are recorded only with certain keys.
"""

from collections.abc import Callable, Iterator, Mapping
from dataclasses import dataclass
from typing import Any

from outagefl import components
from outagefl.simulation.engines.common import due
from outagefl.simulation.metric_info import BY_ACCURACY, SCORE, ObjectiveInfo, recorded_names
from outagefl.simulation.objective import objective_of
from outagefl.study.lookup import get_dotted
from outagefl.study.resolve import chosen_option
from outagefl.study.spec import ServerRun
from outagefl.study.typed_run import Spec, typed_run
from outagefl.study.validation.declarations import declared_constant


@dataclass(frozen=True)
class Requirement:
    """A condition on the settings of a run.

    Attributes:
        is_met: Tests the condition on a run's spec.
        expected: Names the keys to set. It completes a sentence that ends with "needs".
    """

    is_met: Callable[[Spec], bool]
    expected: str


def has_devices(spec: Spec) -> bool:
    """Return whether a run simulates the speeds of devices, so that its times differ between seeds and methods."""
    return bool(spec.get("devices"))


def _has_fleet(spec: Spec) -> bool:
    run = typed_run(spec)
    return isinstance(run, ServerRun) and run.has_fleet


def _evaluates_by_client(spec: Spec) -> bool:
    run = typed_run(spec)
    return isinstance(run, ServerRun) and run.evaluates_clients


SECONDS = Requirement(
    lambda spec: has_devices(spec) or "horizon" in spec,
    "simulated seconds, which a server run records only with the key 'devices'",
)
COSTS = Requirement(_has_fleet, "a server run with the key 'cohort', 'devices' or 'clock'")
COUNTS_COSTS = Requirement(lambda spec: bool(get_dotted(spec, "evaluation.costs")), "'evaluation: {costs: true}'")
TRAFFIC = Requirement(
    lambda spec: COSTS.is_met(spec) or COUNTS_COSTS.is_met(spec), f"{COSTS.expected}, or {COUNTS_COSTS.expected}"
)
CONSENSUS = Requirement(lambda spec: typed_run(spec).evaluation.consensus, "'evaluation: {consensus: true}'")
BY_CLIENT = Requirement(_evaluates_by_client, "a server run with 'evaluation: {by_client: true}'")
GLOBAL_MODEL = Requirement(
    lambda spec: bool(get_dotted(spec, "evaluation.global_model")),
    "a server run with 'evaluation: {global_model: true}'",
)
CLOSING = Requirement(
    lambda spec: (
        get_dotted(spec, "evaluation.clock") == "events"
        or any(name.startswith("closing_") for name in planned_objective(spec).metrics)
    ),
    "an asynchronous run with 'evaluation: {clock: events}'",
)
ANY_FLEET_METRIC = Requirement(
    lambda spec: TRAFFIC.is_met(spec) or BY_CLIENT.is_met(spec),
    f"{COSTS.expected}, or with 'evaluation: {{by_client: true}}', or any run with {COUNTS_COSTS.expected}",
)
CATCH_UP = Requirement(
    lambda spec: (
        "catch_up" in components.common_settings(f"{spec['engine']} rule", spec["rule"])
        or "steps" in planned_objective(spec).metrics
    ),
    "a gossip rule with the option 'catch_up'",
)
EQUAL_TIMES = Requirement(
    lambda spec: not has_devices(spec), "runs without the key 'devices', whose rounds all take the same time"
)

TOTALS = ("bytes_sent", "work", "wasted_work", "local_steps")  # metrics that are summed since the start of the run
OF_CLIENTS = ("worst_tenth_", "rarely_online_", "often_online_", "client_")  # these precede the name of the score
OF_METRICS = {
    **dict.fromkeys(("selected", "updates", "staleness", "work", "wasted_work"), COSTS),
    "bytes_sent": TRAFFIC,
    "local_steps": COUNTS_COSTS,
    "consensus_distance": CONSENSUS,
    **dict.fromkeys(("worst_tenth_accuracy", "rarely_online_accuracy", "often_online_accuracy"), BY_CLIENT),
    "steps": CATCH_UP,
    **dict.fromkeys(("client_accuracy", "online_share", "participations"), BY_CLIENT),
}
OF_MEASURES = {
    **dict.fromkeys(("time_to_accuracy", "total_time", "accuracy_at"), SECONDS),
    **dict.fromkeys(("bytes_to_accuracy", "total_bytes"), TRAFFIC),
    "wasted_share": COSTS,
    "area": EQUAL_TIMES,  # a slower run would have the larger area
}


def _keeps_client_models(spec: Spec) -> bool:
    """Return whether a run records how far apart its clients' models are. A plug-in's rule is taken to do so."""
    if CONSENSUS.is_met(spec) or spec["engine"] != "server":
        return CONSENSUS.is_met(spec)
    kind = spec["rule"]["kind"]
    return kind == "fedswe" or not components.is_packaged("server rule", kind)


def _evaluated_multiples(spec: Spec, step: int) -> Iterator[int]:
    """Yield the evaluated rounds of a run that are multiples of ``step``."""
    evaluation = spec["evaluation"]
    if "horizon" in spec:  # every evaluation counts as a round
        return iter(range(step, int(-(-spec["horizon"] // evaluation["every"])) + 1, step))
    schedule = {key: evaluation[key] for key in ("every", "last", "last_every", "after") if key in evaluation}
    return (number for number in range(step, spec["rounds"] + 1, step) if due(number, spec["rounds"], **schedule))


def _evaluates_every_turn(spec: Spec) -> bool:
    window, groups = (get_dotted(spec, f"availability.probability.{name}") for name in ("window", "groups"))
    if window is None or groups is None:
        return False
    return bool(len({number // window % groups for number in _evaluated_multiples(spec, window)}) == groups)


GOSSIP = Requirement(lambda spec: spec["engine"] == "gossip", "the engine gossip")
TURNS = Requirement(
    _evaluates_every_turn,
    "probabilities of the kind periodic, and an evaluation at the end of each group's window",
)
# What every run of an experiment must have for a table or figure, and what at least one of them must have.
OF_ALL_RUNS = {
    "accuracy_by_client": [BY_CLIENT],
    "window_ends": [EQUAL_TIMES, TURNS],
}
OF_SOME_RUNS = {
    "effective_lag": GOSSIP,
    "self_weight": GOSSIP,
    "fleet": ANY_FLEET_METRIC,
    "consensus_over_time": Requirement(
        _keeps_client_models,
        f"{CONSENSUS.expected}, or a server rule such as fedswe whose clients keep their own models",
    ),
    "chosen_values": Requirement(lambda spec: bool(chosen_option(spec)), "a rule with an option of the kind best_mean"),
}


def planned_objective(spec: Spec) -> ObjectiveInfo:
    """Return what a run will record about its objective. This loads the objective, so stored runs must not need it."""
    return ObjectiveInfo.of(objective_of(spec["objective"]).record()) if spec.get("objective") else BY_ACCURACY


def recordable(engine: str, objective: ObjectiveInfo) -> list[str]:
    """Return the names of all metrics that an engine can record under an objective, with those for the score."""
    of_engine = declared_constant("engine", engine, "METRICS", ())
    return list(dict(recorded_names(of_engine, (objective.score.name, SCORE), objective.metrics)))


def of_metric(name: str) -> Requirement | None:
    """Return what a run needs in order to record a metric, whichever score its name ends with."""
    if name.startswith("global_model_"):
        return GLOBAL_MODEL
    if name.startswith("closing_"):
        return CLOSING
    return BY_CLIENT if name.startswith(OF_CLIENTS) and name != "client_memory" else OF_METRICS.get(name)


def of_output(kind: str, analysis: Mapping[str, Any]) -> list[Requirement]:
    """Return what a packaged table or figure requires of every run, given the experiment's analysis."""
    if kind != "rounds_to_target":
        return OF_ALL_RUNS.get(kind, [])

    def is_evaluated(spec: Spec) -> bool:
        targets = analysis["targets"].get(spec["dataset"]["kind"])
        return targets is None or any(_evaluated_multiples(spec, targets["every"]))

    return [Requirement(is_evaluated, "an evaluated round that is a multiple of 'every' in analysis.targets")]


def of_measure(measure: Mapping[str, Any]) -> list[Requirement]:
    """Return what a measure, given by its kind and options, requires of each run."""
    if components.added_by("measure", measure["kind"]):
        return []  # only its author knows what a plug-in reads
    found = (OF_MEASURES.get(measure["kind"]), of_metric(measure.get("metric", "")))
    return [requirement for requirement in found if requirement]
