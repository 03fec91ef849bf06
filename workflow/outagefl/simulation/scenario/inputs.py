"""The files of a scenario: drawn once from a seed, then read by every run that uses them.

============ ======================================= ==========================================================
input        drawn from                              array in its file
============ ======================================= ==========================================================
partition    the data set                            see ``save_partition``
topology                                             edges as in ``graphs``, int64 (E, 2)
links        the topology                            probability that each edge loses a chunk, float64 (E,)
speeds                                               seconds between activations of each client, float64 (N,)
devices      a table of devices, if it has one       speeds of a server's clients, float64 (N, 3)
communities  the topology                            community of each client, int64 (N,), from 0
probability  the partition, if labels matter         probability of being online, float64 (rounds, N)
availability probabilities, a trace, communities …   who is online when, bool (rounds, N)
============ ======================================= ==========================================================

Every value passes its contract (``contracts``) before it is stored. All ``create_…`` functions take the same arguments:

- ``spec`` holds the input's settings under the input's name, and ``clients``, ``rounds`` and ``seed`` if it needs them.
- ``needs`` holds the files of the inputs that it is made from, by their names or by the options that describe them.
- ``target`` is the file to write.
"""

import logging
from collections.abc import Mapping
from pathlib import Path
from typing import Any

import numpy as np
from numpy.typing import NDArray

from outagefl import components
from outagefl.data import image_data, storage
from outagefl.randomness import generator
from outagefl.simulation.scenario import fedawe_draws
from outagefl.simulation.scenario.contracts import arrays
from outagefl.simulation.scenario.contracts.graph import as_edges
from outagefl.simulation.scenario.contracts.partition import as_partition
from outagefl.simulation.scenario.contracts.values import made_by
from outagefl.simulation.scenario.groups import grouped
from outagefl.simulation.scenario.partitions import Partition
from outagefl.study.validation.declarations import is_directed

Spec = Mapping[str, Any]
Files = Mapping[str, Path]

STREAM = "stream"  # the further array of a partition or of probabilities that were drawn with ``fedawe_draws``

log = logging.getLogger(__name__)


def save_array(path: Path | str, array: NDArray[Any]) -> None:
    """Write an input that is a single array. That is every input except the partition."""
    storage.write(path, array=array)


def load_array(path: Path | str) -> NDArray[Any]:
    """Read a file that ``save_array`` wrote. Raise DataError if it is missing or damaged."""
    [array] = storage.read(path, "array")
    return array


def load_stream(path: Path | str) -> fedawe_draws.State | None:
    """Return the state of FedAWE's random stream after an input was drawn, or None if the input has other draws."""
    return storage.read_optional(path, STREAM)


def save_partition(path: Path | str, partition: Partition) -> None:
    """Write a partition.

    For the training and the test part, the file holds all clients' indices in one array, and the offset at which each
    client's indices end. Missing label mixes are stored as empty arrays.
    """
    nothing = np.zeros((0, 0))
    content = {name: getattr(partition, name) for name in ("mix", "held")}
    content = {name: nothing if table is None else table for name, table in content.items()}
    for split, indices in (("train", partition.train), ("test", partition.test)):
        content[split] = np.concatenate(indices)
        content[f"{split}_ends"] = np.cumsum([len(images) for images in indices])
    if partition.stream is not None:
        content[STREAM] = partition.stream
    storage.write(path, **content)


def load_partition(path: Path | str) -> Partition:
    """Read a file that ``save_partition`` wrote. Raise DataError if it is missing or damaged."""
    names = ("train", "train_ends", "test", "test_ends", "mix", "held")
    train, train_ends, test, test_ends, mix, held = storage.read(path, *names)
    return Partition(
        tuple(np.split(train, train_ends[:-1])),
        tuple(np.split(test, test_ends[:-1])),
        mix if mix.size else None,
        held if held.size else None,
        load_stream(path),
    )


def drawn_by_component(what: str, spec: Spec, *arguments: Any) -> Any:
    """Call the spec's component of the family ``what`` with these arguments and that family's generator."""
    draw, options = components.load(what, spec[what])
    return draw(*arguments, generator(spec["seed"], what), **options)


def create_partition(spec: Spec, needs: Files, target: Path) -> None:
    """Divide the samples of the ``dataset`` between the clients."""
    save_partition(target, draw_partition(spec, image_data.load(needs["dataset"])))


def draw_partition(spec: Spec, data: image_data.PreparedData) -> Partition:
    """Divide a data set between the clients. The options ``by`` and ``quantiles`` apply to every kind of partition."""
    split, options = components.load("partition", spec["partition"])
    own = components.signatures("partition")[spec["partition"]["kind"]]
    by, quantiles = (None if name in own else options.pop(name, None) for name in ("by", "quantiles"))
    rng = generator(spec["seed"], "partition")
    drawn = split(grouped(data, by, quantiles), spec["clients"], rng, **options)
    with made_by("partition", spec["partition"]):
        return as_partition(drawn, data, spec["clients"])


def create_topology(spec: Spec, needs: Files, target: Path) -> None:
    """Draw a graph."""
    graph = drawn_by_component("topology", spec, spec["clients"])
    with made_by("topology", spec["topology"]):
        edges = as_edges(graph, spec["clients"], is_directed=is_directed(spec["topology"]["kind"]))
    save_array(target, edges)


def create_links(spec: Spec, needs: Files, target: Path) -> None:
    """Draw the loss rates for the edges of the ``topology``."""
    edges = len(load_array(needs["topology"]))
    losses = drawn_by_component("links", spec, edges)
    with made_by("links", spec["links"]):
        save_array(target, arrays.as_losses(losses, edges))


def create_speeds(spec: Spec, needs: Files, target: Path) -> None:
    """Draw the clients' activation intervals."""
    intervals = drawn_by_component("speeds", spec, spec["clients"])
    with made_by("speeds", spec["speeds"]):
        save_array(target, arrays.as_speeds(intervals, spec["clients"]))


def create_devices(spec: Spec, needs: Files, target: Path) -> None:
    """Draw the clients' compute speeds and bandwidths; ``needs`` holds the file of a ``device_table``."""
    speeds, options = components.load("devices", spec["devices"])
    devices = speeds(spec["clients"], generator(spec["seed"], "devices"), **{**options, **needs})
    with made_by("devices", spec["devices"]):
        save_array(target, arrays.as_devices(devices, spec["clients"]))


def create_communities(spec: Spec, needs: Files, target: Path) -> None:
    """Divide the clients of the ``topology`` into communities."""
    divide, options = components.load("communities", spec["communities"])
    # k_means draws the graph's points again.
    rng = generator(spec["seed"], "topology" if spec["communities"]["kind"] == "k_means" else "communities")
    community = divide(load_array(needs["topology"]), spec["clients"], rng, **options)
    log.info("clients by community: %s", ", ".join(map(str, np.bincount(community))))
    save_array(target, community)


def create_probability(spec: Spec, needs: Files, target: Path) -> None:
    """Compute every client's probability of being online over the rounds."""
    matrix, options = components.load("probability", spec["probability"])
    computed = matrix(spec["rounds"], **{**options, "base": base_probabilities(spec, needs)})
    with made_by("availability.probability", spec["probability"]):
        probabilities = arrays.as_probability(computed, spec["rounds"], spec["clients"])
    partition = load_partition(needs["partition"]) if needs else None
    if partition is None or partition.stream is None or partition.mix is None:
        save_array(target, probabilities)
    else:
        _, stream = fedawe_draws.class_numbers(partition.stream, partition.mix.shape[1])
        storage.write(target, array=probabilities, **{STREAM: stream})


def base_probabilities(spec: Spec, needs: Files) -> NDArray[np.float64]:
    """Return each client's base probability p_i, (N,). ``needs`` holds the partition if p_i depends on labels."""
    base, options = components.load("base", spec["probability"]["base"])
    partition = load_partition(needs["partition"]) if needs else None
    computed = base(spec["clients"], partition, spec["seed"], **options)
    with made_by("availability.probability.base", spec["probability"]["base"]):
        return arrays.as_base(computed, spec["clients"])


def create_availability(spec: Spec, needs: Files, target: Path) -> None:
    """Draw who is online when; ``needs`` holds files in place of the options that describe other inputs."""
    matrix, options = components.load("availability", spec["availability"])
    # An availability that is derived from another one must not reuse that one's random numbers.
    rng = generator(spec["seed"], "assignment" if "of" in needs else "availability")
    online = matrix(spec["rounds"], spec["clients"], rng, **{**options, **needs})
    with made_by("availability", spec["availability"]):
        save_array(target, arrays.as_availability(online, spec["rounds"], spec["clients"]))
