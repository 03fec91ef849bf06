"""Find values of a run that are each valid, but that cannot be combined."""

from collections.abc import Iterator, Mapping
from typing import Any

from outagefl import components
from outagefl.study.formats.study import COMPONENT
from outagefl.study.spec import DEFAULTS
from outagefl.study.validation.declarations import components_of, is_directed, unmet_needs, value_at
from outagefl.study.validation.fleet_conflicts import fleet_conflicts
from outagefl.study.validation.hook_conflicts import hook_conflicts


def find_conflicts(spec: Mapping[str, Any]) -> Iterator[tuple[str, str]]:
    """For each conflict in a valid spec, yield the dotted key of one of its values and what is expected there."""
    training = DEFAULTS | spec["training"]
    if training["unit"] == "epochs" and training["order"] == "fresh":
        yield "training.order", "persistent or whole_epochs, since the order fresh has no epochs to count"
    if training["optimiser"] == "adam" and training["momentum"]:
        yield "training.momentum", "0, since adam takes no momentum"
    if training["nesterov"] and not training["momentum"]:
        yield "training.momentum", "a number above 0, with nesterov"
    if training["augmentation"] == "flip" and not training["flip"]:
        yield "training.flip", "true, since the augmentation flip does nothing else"
    yield from unmet_needs(spec)
    yield from hook_conflicts(spec)
    yield from _evaluation_conflicts(spec)
    if spec["engine"] == "events":
        yield from _time_conflicts(spec)
    elif spec.get("topology") and is_directed(spec["topology"]["kind"]):
        yield "topology.kind", "a kind of undirected graph; only the engine events takes a directed one"
    yield from _graph_conflicts(spec.get("topology") or {}, spec["clients"])
    yield from _outage_conflicts(spec)
    yield from fleet_conflicts(spec)


def needs_graph(spec: Mapping[str, Any]) -> bool:
    """Return whether a run's availability follows the communities of a graph."""
    parts = ((key, value) for key, value in spec.items() if isinstance(value, dict) and "kind" in value)
    return any(key == "communities" or needs_graph(part) for key, part in parts)


def _evaluation_conflicts(spec: Mapping[str, Any]) -> Iterator[tuple[str, str]]:
    if value_at(spec, "evaluated") != "personal":
        return
    if "test_images" in components.signatures("partition")[spec["partition"]["kind"]].keys() - spec["partition"]:
        yield "partition", "the option test_images, too, since clients are tested on images of their own"
    if spec["evaluation"].get("images"):
        yield "evaluation.images", "null, since each client is tested on all its own samples (evaluated: personal)"


def _time_conflicts(spec: Mapping[str, Any]) -> Iterator[tuple[str, str]]:
    """Yield the conflicts in how an asynchronous run measures its time."""
    if bool(spec.get("horizon")) == bool(spec.get("rounds")):
        yield "horizon", "either horizon, the length in virtual seconds, or rounds together with round_seconds"
    elif spec.get("rounds") or spec.get("availability"):
        if not spec.get("round_seconds"):
            yield "round_seconds", "the virtual seconds that a round lasts, since asynchronous nodes have no rounds"
        if spec["evaluation"]["clock"] == "events":
            yield "evaluation.clock", "seconds, so that runs with rounds or outages are all evaluated at the same times"
    elif spec.get("round_seconds"):
        yield "round_seconds", "this key only together with rounds or availability"
    if spec["evaluation"].get("consensus") is False:
        yield "evaluation.consensus", "true, since the engine events always records the consensus distance"


def _graph_conflicts(topology: Mapping[str, Any], clients: int) -> Iterator[tuple[str, str]]:
    for option in {"degree", "neighbors", "attachments"} & topology.keys():
        if topology[option] >= clients:
            yield f"topology.{option}", f"less than the number of clients, {clients}"
    if topology.get("neighbors", 0) % 2:
        yield "topology.neighbors", "an even number"
    if topology.get("kind") == "random_regular" and topology["degree"] * clients % 2:
        yield "topology.degree", f"an even number, since there are {clients} clients"


def _outage_conflicts(spec: Mapping[str, Any]) -> Iterator[tuple[str, str]]:
    availability = spec.get("availability") or {}
    if needs_graph(spec) and not spec.get("topology"):
        yield "availability.communities", "no such key, or a topology whose communities go offline"
    elif spec["engine"] == "server" and spec.get("topology") and not needs_graph(spec):
        yield "topology", "no such key, since a server's clients form no graph and the availability needs none"
    elif (spec.get("topology") or {}).get("kind") != "nearest_neighbours":
        for key, family, settings in components_of({"availability": availability}):
            if (family, settings["kind"]) == ("communities", "k_means"):
                yield f"{key}.kind", "fluid, or the topology nearest_neighbours, whose points k_means clusters"
    base = availability.get("of", {})
    if base.get("kind") == "coupled":
        yield "availability.of.kind", "another kind of availability"
    for place, part in {
        "links": spec.get("links") or {},
        "availability": availability,
        "availability.of": base,
    }.items():
        if "low" in part and part["low"] > part["high"]:
            yield f"{place}.low", f"at most {place}.high, {part['high']}"
        if "probability" in part and isinstance(part["probability"], Mapping) != (part["kind"] == "independent"):
            yield f"{place}.probability", COMPONENT if part["kind"] == "independent" else "a number from 0 to 1"
