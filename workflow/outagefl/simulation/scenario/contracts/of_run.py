"""Apply the contracts to the inputs that a run has read, and add what the run's own settings require of them."""

import math
from collections.abc import Mapping
from typing import Any

from outagefl.simulation.scenario.contracts import arrays
from outagefl.simulation.scenario.contracts.graph import as_edges
from outagefl.simulation.scenario.contracts.partition import as_partition
from outagefl.simulation.scenario.contracts.values import made_by
from outagefl.study.spec import EventsRun, ServerRun
from outagefl.study.typed_run import AnyRun
from outagefl.study.validation.declarations import is_directed


def conforming(spec: AnyRun, inputs: Mapping[str, Any]) -> dict[str, Any]:
    """Return a run's inputs, by their names, in the form that the engines take.

    Raises:
        InputError: An input breaks its contract.
    """
    result, settings = dict(inputs), dict(spec)
    for part in sorted(inputs, key=lambda part: part == "links"):  # the loss rates belong to the finished edges
        with made_by(part, settings.get(part)):
            result[part] = _conforming_part(part, spec, result)
    return result


def _conforming_part(part: str, spec: AnyRun, inputs: Mapping[str, Any]) -> Any:
    value, clients = inputs[part], spec.clients
    match part:
        case "partition":
            # A server leaves out the clients without test samples.
            own_tests = not isinstance(spec, ServerRun) and spec.evaluated == "personal"
            value = as_partition(value, inputs["dataset"], clients, own_tests=own_tests)
        case "topology":
            graph = getattr(spec, "topology", None)  # a partial spec may name none
            value = as_edges(value, clients, is_directed=graph is not None and is_directed(graph["kind"]))
        case "links":
            value = arrays.as_losses(value, len(inputs["topology"]))
        case "availability":
            value = arrays.as_availability(value, _rows(spec), clients)
        case "probability":
            value = arrays.as_probability(value, _rows(spec), clients)
        case "speeds":
            value = arrays.as_speeds(value, clients)
        case "devices":
            value = arrays.as_devices(value, clients)
    return value


def _rows(spec: AnyRun) -> int:
    """Return the number of rows of a run's availability, like ``slots.availability_rows`` for a typed run."""
    if isinstance(spec, EventsRun):
        return spec.rounds or math.ceil(spec.seconds / (spec.round_seconds or spec.seconds))
    return spec.slots if isinstance(spec, ServerRun) and spec.devices else spec.rounds
