"""Say what the scores of some runs mean: which model was scored on which samples, and under which conditions."""

from collections.abc import Collection, Iterable, Iterator, Mapping, Sequence
from typing import Any

from outagefl.study.lookup import get_dotted
from outagefl.study.typed_run import Spec, typed_run

ENGINES = {
    "server": "federated learning with a server",
    "gossip": "synchronous gossip",
    "events": "asynchronous gossip",
}
MODELS = {  # by the value of ``evaluated``
    "global": "the global model",
    "client_mean": "the clients' mean model",
    "personal": "each client's model",
    "clients": "each client's model",
}
GLOBAL_OR_MEAN = "the global or mean model"  # most rules of a server keep no client models to take the mean of
PERSONALIZED = "mean personalized accuracy"  # what SFG's study calls its score


def describe_scoring(specs: Iterable[Spec]) -> str:
    """Name the scored model and samples, as in ``the global model on common test samples``. Empty without runs."""
    specs = list(specs)
    has_server_mean = any(spec.get("engine") == "server" and _evaluated(spec) == "client_mean" for spec in specs)
    models = MODELS | dict.fromkeys(("global", "client_mean") if has_server_mean else (), GLOBAL_OR_MEAN)
    phrases = (
        f"{models[each]} on {'its own' if each == 'personal' else 'common'} test samples"
        for each in map(_evaluated, specs)
    )
    return ", or ".join(dict.fromkeys(phrases))


def with_true_score_name(analysis: Mapping[str, Any], specs: Iterable[Spec]) -> dict[str, Any]:
    """Return an analysis that calls its score personalized only if the runs are scored in that way."""
    is_wrong = analysis.get("score") == PERSONALIZED and any(_evaluated(spec) != "personal" for spec in specs)
    return {**analysis, "score": "test accuracy"} if is_wrong else dict(analysis)


def unequal_conditions(specs: Sequence[Spec]) -> str:
    """Say in sentences what only some engines of a comparison are subject to. Empty if it has a single engine."""
    engines = {spec.get("engine") for spec in specs}
    if len(engines) < 2:
        return ""
    affected: dict[str, dict[str, None]] = {}
    for spec in specs:
        for condition in _conditions(spec):
            affected.setdefault(condition, {})[spec["engine"]] = None
    sentences = [
        f"{condition} only in {name_engines(names)}."
        for condition, names in affected.items()
        if len(names) < len(engines)
    ]
    if any(spec["engine"] == "server" and _evaluated(spec) in ("personal", "clients") for spec in specs):
        sentences.append(
            "A server's clients are scored with the current global model even while they are offline, unless they "
            "have personal models."
        )
    elif "server" in engines and any(_evaluated(spec) == "client_mean" for spec in specs):
        sentences.append("A mean model includes the stale models of offline clients, and a global model does not.")
    return " ".join(sentences)


def name_engines(engines: Collection[str]) -> str:
    """Name one or two engines for readers."""
    return "gossip" if set(engines) == {"gossip", "events"} else " and ".join(ENGINES[each] for each in engines)


def _evaluated(spec: Spec) -> str:
    return str(getattr(typed_run(spec), "evaluated", "global"))  # a stored server run may lack the key


def _conditions(spec: Spec) -> Iterator[str]:
    """Yield those conditions of a run that some engine does not simulate."""
    links = spec.get("links")
    if links and links.get("loss", links.get("high")) != 0:  # a plug-in's links are taken to be lossy
        yield "Links are lossy"
    if spec.get("speeds") and set(get_dotted(spec, "speeds.intervals") or ()) != {spec.get("round_seconds")}:
        yield "Clients train at their own pace"
    if spec.get("offline") not in (None, "idle"):
        yield "Offline clients keep working"
    if spec.get("cohort"):
        yield "Training is limited to a cohort"
    if spec.get("clock") or spec.get("devices"):
        yield "Updates can be late"
