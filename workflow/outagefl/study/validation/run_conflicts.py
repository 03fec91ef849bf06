"""Find values of a run that are each valid, but that cannot be combined."""

from collections.abc import Iterator, Mapping
from functools import partial
from typing import Any

from outagefl import components
from outagefl.study.formats.study import COMPONENT
from outagefl.study.spec import DEFAULTS
from outagefl.study.validation.declarations import is_directed, unmet_needs
from outagefl.study.validation.fleet_conflicts import fleet_conflicts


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
    yield from _local_training_conflicts(spec)
    options = components.signatures("partition")[spec["partition"]["kind"]]
    if spec["engine"] == "gossip" and "test_images" in options.keys() - spec["partition"]:
        yield "partition", "the option test_images, too, since clients of this engine are tested on images of their own"
    if "topology" in spec and is_directed(spec["topology"]["kind"]) != (spec["engine"] == "events"):
        yield "topology.kind", f"a kind of {'directed' if spec['engine'] == 'events' else 'undirected'} graph"
    yield from _graph_conflicts(spec.get("topology", {}), spec["clients"])
    yield from _outage_conflicts(spec)
    yield from fleet_conflicts(spec)


def _local_training_conflicts(spec: Mapping[str, Any]) -> Iterator[tuple[str, str]]:
    defines = partial(components.defines, f"{spec['engine']} rule", spec["rule"]["kind"])
    if spec["engine"] != "server":
        if defines(components.LOCAL_TRAINING):
            yield "rule.kind", f"a rule without {components.LOCAL_TRAINING}, which only the engine server calls"
    elif defines("personal_model"):
        if not defines(components.LOCAL_TRAINING):
            yield "rule.kind", f"a rule that defines {components.LOCAL_TRAINING}, since it defines personal_model"
        elif spec.get("evaluated") != "personal":
            yield (
                "evaluated",
                f"personal, in the setting of all methods, since {spec['rule']['kind']} has personal models",
            )


def _graph_conflicts(topology: Mapping[str, Any], clients: int) -> Iterator[tuple[str, str]]:
    for option in {"degree", "neighbors", "attachments"} & topology.keys():
        if topology[option] >= clients:
            yield f"topology.{option}", f"less than the number of clients, {clients}"
    if topology.get("neighbors", 0) % 2:
        yield "topology.neighbors", "an even number"
    if topology.get("kind") == "random_regular" and topology["degree"] * clients % 2:
        yield "topology.degree", f"an even number, since there are {clients} clients"


def _outage_conflicts(spec: Mapping[str, Any]) -> Iterator[tuple[str, str]]:
    availability = spec.get("availability", {})
    if spec["engine"] == "server" and "communities" in availability:
        yield "availability.communities", "no such key, since the clients of this engine form no graph"
    base = availability.get("of", {})
    if base.get("kind") == "coupled":
        yield "availability.of.kind", "another kind of availability"
    for place, part in {"links": spec.get("links", {}), "availability": availability, "availability.of": base}.items():
        if "low" in part and part["low"] > part["high"]:
            yield f"{place}.low", f"at most {place}.high, {part['high']}"
        if "probability" in part and isinstance(part["probability"], Mapping) != (part["kind"] == "independent"):
            yield f"{place}.probability", COMPONENT if part["kind"] == "independent" else "a number from 0 to 1"
