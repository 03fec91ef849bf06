"""The cost model: the time, memory and disk space of a run, for every command that needs its price.

Times rest on those of a training step and of an evaluated image. On a GPU that nobody has measured, they come from
the network's operations (``gpu.roofline``).
"""

from collections import Counter
from collections.abc import Iterable, Mapping, Sequence
from contextlib import suppress
from dataclasses import dataclass, field, replace
from functools import cache
from math import ceil, prod
from pathlib import Path
from statistics import mean
from typing import Any, NotRequired, Self, TypeVar, cast

from typing_extensions import TypedDict  # pydantic needs this one before Python 3.12

from outagefl import components, packaged, plugins
from outagefl.conversion import accepts_mappings
from outagefl.errors import ConfigError
from outagefl.execution.cache.keys import PlannedRun, short_hash
from outagefl.execution.cache.plan import Plan
from outagefl.execution.cache.revisions import own_code
from outagefl.execution.gpu import devices, roofline
from outagefl.execution.gpu.sharing import MOST_JOBS
from outagefl.execution.plain_training import is_plain, passes
from outagefl.randomness import generator
from outagefl.study.config import read_yaml
from outagefl.study.resolve import TUNING
from outagefl.study.typed_run import AnyRun, Spec, typed_run
from outagefl.study.validation.checks import check

COSTS = (Path("results/costs.yaml"), Path("config/costs.yaml"))  # measured on this machine, and packaged
MEASURED = ("parameters", "step_ms", "image_ms", "memory_mb")  # the keys of ``NetworkCost`` that are measurements

# The share of clients online where the options of an availability do not give it. For phones it is that of the FLASH
# devices that take part in a run of 100 rounds. For the label mix it is the classes' mean, (0.5 + 0.25) / 2.
PHONES_ONLINE, LABEL_MIX_ONLINE = 0.15, 0.375
SELECTED_PHONES_ONLINE, UNPLUGGED_PHONES_ONLINE = 0.18, 0.384  # in the SFG paper's strict and relaxed regimes
PHONES_MEAN_ON = 10  # the rounds that a FLASH phone stays online, in both regimes of the SFG paper
SAMPLE_SHAPE, SAMPLE_DRAWS = (300, 100), 30  # rounds and clients, and draws, to estimate a share online
MODELS = {"gossip": 1, "server": 3, "events": 7}  # models held in memory per client, the optimiser's state included
SERVER_MODELS = 4  # the most that a server keeps beside those of the clients
MODELS_OF_LINKS = 9  # per client, for a rule that merges: its message, and a copy for each link of a sparse graph
# The bytes for each ordered pair of clients; benchmarks/pairs.py compares them with measured peaks. At its peak, a
# round of synchronous gossip holds three masks and three matrices of float64, whatever the graph.
GOSSIP_PAIR_BYTES = 3 + 3 * 8
IPW_PAIR_BYTES = 8  # the estimates of the links
UPDATED_MEMORY_PAIR_BYTES = 2 * 8  # for a rule with ``update_memory``: a matrix, and its product with the weights
COMPLETE_GRAPHS = ("complete", "directed_complete")
LINK_BYTES = {"gossip": 96, "events": 480}  # in a complete graph: the Python objects of an edge, and of its messages
DISTANCE_BYTES = 3 * 8  # while a graph of nearest neighbours is drawn
# The components that take time.
COMPONENTS = ("model", "objective", "rule", "backbone", "channel", "cohort", "clock", "availability", "speeds")
EXTRAS = ("clip_norm", "nesterov", "weight_decay")  # training options that add operations to a step
# How many times as long a CPU's step takes with plain PyTorch as with the kernels, where only the latter was measured.
# It is the ratio that benchmarks/peers.py measures for the packaged CNNs.
PLAIN_SLOWDOWN = 2.5
UNKNOWN_WORK = (ConfigError, LookupError, TypeError, ValueError, ArithmeticError)  # of a run with a user's options

ROW_BYTES = 3  # one compressed row of metrics.parquet
RECORD_BYTES = 20_000  # everything else in a run's folder, mostly run.json
CELL_BYTES = {"availability": 1, "probability": 8}  # per round and client, before compression


class ImageFacts(TypedDict):
    """What the catalog says about a data set: an image's shape, and the numbers of classes and of images."""

    shape: list[int]
    classes: int
    train: int
    test: int


class NetworkKey(TypedDict):
    """Everything that the time of a training step and of an evaluated image depends on."""

    engine: str
    images: list[int]
    classes: int
    model: dict[str, Any]
    batch_size: int
    optimiser: str
    augmentation: str


class TimedNetwork(NetworkKey):
    """A network as it is timed. It is ``plain`` for runs whose rule, backbone or loss rules out the fast back ends."""

    plain: NotRequired[bool]


class NetworkCost(TimedNetwork):
    """A network's entry in a file of costs."""

    parameters: int
    step_ms: float
    image_ms: float
    memory_mb: float


class DeviceCosts(TypedDict):
    """The section of a file of costs for one kind of device. ``job_s`` is the time that a job takes to start."""

    device: str
    torch: str
    date: str
    job_s: float
    networks: list[NetworkCost]


class OperationsKey(NetworkKey):
    """Everything that the operations of a client's round of so many ``steps`` depend on."""

    bf16: bool
    extras: list[str]
    steps: int


class CountedNetwork(OperationsKey, roofline.Operations):
    """A network's entry among the ``operations`` of a file of costs."""


class TimedRun(TypedDict):
    """An entry among the ``runs`` of a file of costs, which holds for all runs with its ``timing_key``.

    ``dataset`` is the path of the prepared data set. If any ``rounds`` were timed, ``step_ms`` includes the work of
    the rule and of the engine.
    """

    key: str
    name: str
    device: str
    processor: str
    dataset: str
    samples: ImageFacts
    rounds: int
    parameters: int
    step_ms: float
    image_ms: float
    memory_mb: float


class CostFile(TypedDict, total=False):
    """The content of a file of costs."""

    cpu: DeviceCosts
    cuda: DeviceCosts
    runs: list[TimedRun]
    operations: list[CountedNetwork]


Entry = TypeVar("Entry", NetworkCost, CountedNetwork)
Network = tuple[Spec, ImageFacts, int]  # a network to measure: a spec that trains it, its images, the runs in a job


def online_share(availability: Mapping[str, Any]) -> float:
    """Return the mean share of clients that is online in a round, or 1 if the options do not give it."""
    share = 1.0
    match availability:
        case {"kind": "offline_share"} if components.is_packaged("availability", "offline_share"):
            share = _realised_share(**availability)
        case {"kind": "group_outages", "share": offline}:
            share = 1 - offline
        case {"mean_on": on, "mean_off": off}:
            share = on / (on + off)
        case {"low": low, "high": high}:
            share = (low + high) / 2
        case {"trace": {"kind": "flash_events", "needs_charging": False}}:
            share = UNPLUGGED_PHONES_ONLINE
        case {"trace": {"device_window": {}}}:
            share = SELECTED_PHONES_ONLINE
        case {"kind": "trace" | "smartphone"}:
            share = PHONES_ONLINE
        case {"of": placed}:
            share = online_share(placed)
        case {"probability": {"base": base} as dynamics}:
            swing = 1 - dynamics.get("gamma", 0)
            share = base.get("probability", LABEL_MIX_ONLINE) * swing / dynamics.get("groups", 1)
        case {"probability": probability}:
            share = probability
    return share


@cache
def _realised_share(**availability: Any) -> float:
    """Return the share online under ``offline_share``, where short outages can keep clients from their target."""
    target: float = 1 - availability["share"]
    if not (availability.get("mean_off") and availability.get("concentration")):
        return target
    # No formula gives the nearest of many draws, so a few are made at a typical size.
    matrix, options = components.load("availability", availability)
    options["draws"] = min(options.get("draws", SAMPLE_DRAWS), SAMPLE_DRAWS)
    return float(matrix(*SAMPLE_SHAPE, generator(0, "costs"), **options).mean())


def catch_up_factor(availability: Mapping[str, Any], most: float) -> float:
    """Return by what factor the steps grow if clients make up ``most`` rounds of each outage, of geometric length."""
    share = online_share(availability)
    if not most or not 0 < share < 1:
        return 1.0
    missed = (1 - share) / share  # rounds offline for each round online
    match availability:
        case {"of": placed}:
            return catch_up_factor(placed, most)
        case {"kind": "trace" | "smartphone"}:
            mean_off = max(PHONES_MEAN_ON * missed, 1)
        case _:
            mean_off = availability.get("mean_off") or 1 / share  # otherwise the rounds count as independent
    made_up: float = 1 - (1 - 1 / mean_off) ** most  # the share of missed rounds that are early in their outage
    return 1 + missed * made_up


def _catch_up(spec: AnyRun) -> float:
    """Return the most rounds that a returning client makes up, or the mean of the candidates if that is tuned."""
    if "catch_up" not in getattr(spec, "rule", {}):  # released callers may price a spec without a rule
        return 0.0
    most = components.common_settings(f"{spec.engine} rule", spec.rule).get("catch_up", 0)
    return float(mean(most["candidates"]) if isinstance(most, Mapping) else most)


@accepts_mappings(spec=typed_run)
def run_workload(spec: AnyRun, images: ImageFacts) -> tuple[float, float]:
    """Return the expected numbers of training steps and of evaluated images in a run.

    A client trains in every round in which it is online or, in virtual time, at its own intervals. A
    cohort or a buffer limits how many train.
    """
    online = online_share(spec.availability or {})
    tested = float(spec.evaluation.images or images["test"])  # in one evaluation
    if spec.engine == "server":  # evaluates one model, on training images too
        trained = spec.clients * spec.rounds * online
        if spec.clock and "buffer" in spec.clock:
            trained = spec.rounds * spec.clock["buffer"]
        elif spec.cohort:
            trained = min(trained, spec.rounds * spec.cohort["size"])
        evaluations = spec.rounds / spec.evaluation.every + spec.evaluation.last / spec.evaluation.last_every
        tested += images["test"] * spec.evaluates_clients + (spec.evaluation.train_images or images["train"])
        return trained * _local_steps(spec, images), evaluations * tested
    if spec.engine == "events":
        trained = spec.clients * spec.seconds * online * mean(1 / interval for interval in _intervals(spec.speeds))
        evaluations = (spec.rounds or spec.seconds) / spec.evaluation.every
    else:
        share = 1 if spec.offline == "trains" else online * catch_up_factor(spec.availability, _catch_up(spec))
        trained = spec.clients * spec.rounds * share
        evaluations = spec.rounds / spec.evaluation.every
    if spec.evaluated == "personal":
        tested = spec.partition.get("test_images", images["test"] / spec.clients)
    evaluated = evaluations * (1 if spec.evaluated == "client_mean" else spec.clients) * tested
    return trained * _local_steps(spec, images), evaluated


def _intervals(speeds: Mapping[str, Any]) -> Sequence[float]:
    """Return the virtual seconds between the rounds of each class of nodes, or 1 if the options do not give them."""
    return cast("Sequence[float]", speeds.get("intervals", [1.0]))


def _local_steps(spec: AnyRun, images: ImageFacts) -> int:
    """Return the number of training steps in a client's round."""
    if spec.training.unit == "epochs":
        return spec.training.steps * ceil(images["train"] / spec.clients / spec.training.batch_size)
    return spec.training.steps


def published_images(plan: Plan, spec: Spec) -> ImageFacts:
    """Return the catalog's facts about the data set of a run or input, at the image size that the spec asks for.

    Raises:
        ConfigError: The catalog does not describe the images.
    """
    source = plan.sources[spec["dataset"]["kind"]]
    if "images" not in source.entry and not source.downloads:
        raise ConfigError(
            f"dataset {source.name}: the catalog does not know the size of your own data; `outagefl estimate` reads "
            "the data and times a few rounds"
        )
    if "images" not in source.entry:
        raise ConfigError(
            f"config/sources.yaml: {source.name}: lacks the key images; expected it with the shape of an image and "
            "the keys classes, train and test"
        )
    images = cast("ImageFacts", dict(source.entry["images"]))
    if size := spec["dataset"].get("image_size"):
        images["shape"] = [size, size, images["shape"][2]]
    return images


def data_bytes(images: ImageFacts) -> int:
    """Return the size of a prepared data set, on disk and in the memory of every job."""
    return (images["train"] + images["test"]) * (prod(images["shape"]) + 16)


@accepts_mappings(spec=typed_run)
def network(spec: AnyRun, images: ImageFacts) -> NetworkKey:
    """Return the key under which the files of costs list a run's network."""
    training = spec.training
    return {
        "engine": spec.engine,
        "images": list(images["shape"]),
        "classes": images["classes"],
        "model": dict(spec.model),
        "batch_size": training.batch_size,
        "optimiser": f"{training.optimiser} with momentum" if training.momentum else training.optimiser,
        "augmentation": training.augmentation,
    }


def timed_network(spec: AnyRun, images: ImageFacts) -> TimedNetwork:
    """Return the key of the measurement that times a run's network as the run trains it."""
    key = cast("TimedNetwork", network(spec, images))
    if is_plain(spec):
        key["plain"] = True
    return key


def operations_key(spec: AnyRun, images: ImageFacts) -> OperationsKey:
    """Return the key under which the files of costs list the operations of a run's network."""
    steps = min(_local_steps(spec, images), roofline.MOST_STEPS)
    extras = [option for option in EXTRAS if getattr(spec.training, option)]
    return {**network(spec, images), "bf16": spec.training.precision == "bf16", "extras": extras, "steps": steps}


def prepared_dataset(plan: Plan, run: PlannedRun) -> str:
    """Return the path of a run's whole data set. A tuning trial reads a split of it."""
    path = run.inputs["dataset"]
    return plan.inputs[path].needs.get("dataset", path)


def plugins_of(spec: Spec) -> dict[str, Spec]:
    """Return the settings of a user's own components that decide the time of a run, by family."""
    found = {}
    for name in COMPONENTS if plugins.folders() else ():
        if settings := spec.get(name):
            family = f"{spec['engine']} rule" if name == "rule" else name
            if components.is_plugin(family, settings["kind"]):
                found[family] = {"kind": settings["kind"]} if name == "rule" else settings  # its options get tuned
    return found


def timing_key(plan: Plan, run: PlannedRun) -> str:
    """Return the key of a run among the timed ones. It changes with the data and with the code of plug-ins."""
    spec, own = run.spec, plugins_of(run.spec)
    code = own_code(components.module_name(family, settings["kind"]) for family, settings in own.items())
    trained = network(run.settings, {"shape": [], "classes": 0, "train": 0, "test": 0})
    size = spec["clients"], spec["training"]["steps"], spec["training"]["unit"]  # of a round
    objective = [spec["objective"]] if spec.get("objective") else []
    plain = [passes(run.settings)] if is_plain(run.settings) else []
    return short_hash([prepared_dataset(plan, run), trained, size, own, code, *objective, *plain])


def network_of(entry: NetworkCost) -> NetworkKey:
    """Return the key of an entry in a file of costs, without its measurements."""
    return cast("NetworkKey", {key: value for key, value in entry.items() if key not in MEASURED})


@accepts_mappings(spec=typed_run)
def model_bytes(spec: AnyRun, measured: NetworkCost | TimedRun) -> int:
    """Return the size of all models that a run may hold in memory, in float32."""
    models = spec.clients * MODELS[spec.engine]
    if spec.engine == "server" and spec.cohort:  # the rule may keep one model for each of the other clients
        models = spec.clients + spec.cohort["size"] * (MODELS["server"] - 1)
    if spec.backbone:
        models += spec.clients
    if hasattr(spec, "rule") and components.defines(f"{spec.engine} rule", spec.rule["kind"], "merge_messages"):
        models += spec.clients * (spec.clients if _graph_of(spec) in COMPLETE_GRAPHS else MODELS_OF_LINKS)
    return models * measured["parameters"] * 4


def saved_bytes(spec: AnyRun, measured: NetworkCost | TimedRun) -> int:
    """Return the most that a run's checkpoint holds. A server's lacks the models that exist only during a round."""
    if spec.engine != "server" or spec.clock:  # under a clock, updates may be pending between rounds
        return model_bytes(spec, measured)
    per_client = 1 + bool(spec.backbone) + is_plain(spec)  # for the rule's memory, and for the clients' own states
    return (spec.clients * per_client + SERVER_MODELS) * measured["parameters"] * 4


@accepts_mappings(spec=typed_run)
def pair_bytes(spec: AnyRun) -> int:
    """Return the memory that grows with the square of the clients. It is the host's, also when a GPU trains."""
    if spec.engine == "server":
        return 0
    per_pair = 0
    if spec.engine == "gossip":
        per_pair += GOSSIP_PAIR_BYTES
        rule = getattr(spec, "rule", {"kind": "dfedavg"})  # released callers may price a spec without a rule
        if components.common_settings("gossip rule", rule).get("ipw"):
            per_pair += IPW_PAIR_BYTES
        if components.defines("gossip rule", rule["kind"], "update_memory"):
            per_pair += UPDATED_MEMORY_PAIR_BYTES
    if _graph_of(spec) in COMPLETE_GRAPHS:
        per_pair += LINK_BYTES[spec.engine]
    elif _graph_of(spec) == "nearest_neighbours":
        per_pair = max(per_pair, DISTANCE_BYTES)
    return per_pair * spec.clients**2


def _graph_of(spec: AnyRun) -> str:
    topology = getattr(spec, "topology", None) or {}
    return str(topology.get("kind"))


def run_bytes(spec: AnyRun) -> int:
    """Return the approximate size of a run's folder, from the number of values that its engine records."""
    series = spec.clients + 1  # one for each client, and their mean
    if spec.engine == "events":
        rows = spec.evaluations * 4.0 * series
    elif spec.engine == "server":
        rows = spec.rounds + 6 * spec.rounds / spec.evaluation.every
    else:
        rows = (3 * spec.rounds + 2 * spec.rounds / spec.evaluation.every) * series
    return round(rows * ROW_BYTES) + RECORD_BYTES


def input_bytes(plan: Plan, path: str) -> int:
    """Return the approximate size of an input. Graphs, partitions and the like take kilobytes and count as nothing."""
    planned = plan.inputs[path]
    if planned.what == "dataset" and "images" in plan.sources[planned.spec["dataset"]["kind"]].entry:
        return data_bytes(published_images(plan, planned.spec))
    return int(CELL_BYTES.get(planned.what, 0) * planned.spec.get("rounds", 0) * planned.spec.get("clients", 0))


def read_cost_file(file: Path) -> CostFile:
    """Read a file of costs. A missing file counts as empty; a damaged one raises ConfigError."""
    content = read_yaml(file) if file.exists() else {}
    check(content, "costs", str(file))
    return cast("CostFile", content)


def read_costs(file: Path) -> dict[str, DeviceCosts]:
    """Read the measured networks in a file of costs, by kind of device."""
    return _sections(read_cost_file(file))


def _sections(content: CostFile) -> dict[str, DeviceCosts]:
    return {device: content[device] for device in ("cpu", "cuda") if device in content}


def trains_on_gpu(device: str) -> bool:
    """Return whether costs are those of a GPU for the configured ``device``."""
    return device == "cuda" or (device == "auto" and bool(devices.visible_devices()))


@dataclass(frozen=True)
class RunCost:
    """The cost of one run.

    Attributes:
        device_seconds: How long it keeps a core or a GPU busy.
        memory_mb: The memory of a job that trains it.
        origin: The machine on which it was measured and the file that says so. Empty if the time is modelled.
        is_guess: Whether this is the cost of the most similar run, because nothing was recorded for this one.
        host_seconds: On a modelled GPU, how long it keeps the job's process busy.
        bounds: On a modelled GPU, the ``device_seconds`` by what bounds the operations.
        model_bytes: The part of its memory that holds models.
        disk_bytes: The size of its folder.
        saved_bytes: The most that its checkpoint holds.
    """

    device_seconds: float
    memory_mb: float
    origin: str = ""
    is_guess: bool = False
    host_seconds: float = 0.0
    bounds: Mapping[str, float] = field(default_factory=dict)
    model_bytes: int = 0
    disk_bytes: int = 0
    saved_bytes: int = 0

    @classmethod
    def of(cls, spec: AnyRun, samples: ImageFacts, measured: NetworkCost | TimedRun, origin: str = "") -> Self:
        """Return the cost of a run from the measurements of its network or of its rounds."""
        steps, evaluated = run_workload(spec, samples)
        if not measured.get("rounds"):  # timed rounds include every pass
            steps *= passes(spec)
        seconds = (steps * measured["step_ms"] + evaluated * measured["image_ms"]) / 1000
        models = model_bytes(spec, measured)
        memory_mb = measured["memory_mb"] + (models + pair_bytes(spec) + data_bytes(samples)) / 1e6
        saved = saved_bytes(spec, measured)
        return cls(seconds, memory_mb, origin, model_bytes=models, disk_bytes=run_bytes(spec), saved_bytes=saved)

    def seconds(self, jobs: int = MOST_JOBS) -> float:
        """Return the time of a core, or of a GPU that so many jobs share."""
        return max(self.device_seconds, self.host_seconds / jobs)


def checkpoint_bytes(costs: Iterable[RunCost], at_once: int) -> int:
    """Return the most disk space that the checkpoints of some runs take, if so many of them train at the same time."""
    largest = sorted((cost.saved_bytes for cost in costs), reverse=True)[:at_once]
    return sum(largest) + max(largest, default=0)  # a checkpoint that is being replaced briefly exists twice


class CostModel:
    """The cost of each run of a plan, on a CPU or on a GPU.

    A timed run of the same kind counts first, then a measurement of the run's network on the device. Without either, a
    GPU's time is modelled. Within each of these, an earlier file wins.

    Attributes:
        device: ``cpu`` or ``cuda``.
        chip: The GPU that is modelled.
        job_seconds: The time that a job takes to start.
    """

    def __init__(
        self,
        plan: Plan,
        on_gpu: bool,
        files: Sequence[Path] = COSTS,
        chip: roofline.Chip = roofline.H200,
        backend: str = "auto",
    ) -> None:
        """Read the files of costs. Raises ConfigError if one is damaged.

        The setting ``backend`` changes only modelled times, since measurements are made with it.
        """
        self._plan = plan
        self._backend = backend
        self.device = "cuda" if on_gpu else "cpu"
        self.chip = chip
        # A user's copy of config/costs.yaml may come from a release that had fewer networks, or no operations.
        found = [*map(packaged.find, files)]
        if (last := packaged.CONFIG / COSTS[1].name).resolve() not in map(Path.resolve, found):
            found.append(last)
        contents = {file: read_cost_file(file) for file in found}
        self._networks: dict[str, list[tuple[NetworkCost, str]]] = {"cpu": [], "cuda": []}
        self._timed: dict[str, tuple[TimedRun, str]] = {}
        self._samples: dict[str, ImageFacts] = {}
        self._operations = [entry for content in contents.values() for entry in content.get("operations", [])]
        starts: dict[str, float] = {}
        for file, content in contents.items():
            for device, section in _sections(content).items():
                origin = f"{section['device']}, torch {section['torch']}, {section['date']} ({file})"
                self._networks[device] += [(entry, origin) for entry in section["networks"]]
                starts.setdefault(device, section["job_s"])
            for timed in content.get("runs", []):
                self._samples.setdefault(timed["dataset"], timed["samples"])
                if timed["device"] == self.device:
                    self._timed.setdefault(timed["key"], (timed, f"{timed['processor']} ({file})"))
        self.job_seconds = starts.get(self.device, starts["cpu"])
        self._batches = Counter(map(_batch_of, plan.runs.values())) if on_gpu else Counter()
        self._nearest: dict[str, Any] = {}
        self._costs: dict[str, RunCost] = {}

    def samples(self, run: PlannedRun) -> ImageFacts:
        """Return the sizes of a run's data set. Raises ConfigError unless the catalog or a timed run has them."""
        if "images" not in self._plan.sources[run.spec["dataset"]["kind"]].entry and (
            timed := self._samples.get(prepared_dataset(self._plan, run))
        ):
            return timed
        return published_images(self._plan, run.spec)

    def of(self, run: PlannedRun, samples: ImageFacts | None = None) -> RunCost:
        """Return the cost of a run of the plan or of a tuning trial, by default with its data set's ``samples``."""
        setting = {key: value for key, value in run.spec.items() if key not in ("seed", TUNING)}
        key = repr((setting, run.inputs["dataset"], samples))
        if key not in self._costs:
            self._costs[key] = self._price(run, samples or self.samples(run))
        return self._costs[key]

    def _price(self, run: PlannedRun, samples: ImageFacts) -> RunCost:
        spec = run.settings
        if self._timed and (key := timing_key(self._plan, run)) in self._timed:
            return RunCost.of(spec, samples, *self._timed[key])
        if self.device == "cpu":
            cost = self._measured("cpu", spec, samples)
            return replace(cost, is_guess=True) if plugins_of(run.spec) else cost
        if self._networks["cuda"] and not (cost := self._measured("cuda", spec, samples)).is_guess:
            return cost
        return self._model(run, spec, samples, self._measured("cpu", spec, samples))

    def known(self, runs: Mapping[str, PlannedRun]) -> dict[str, RunCost]:
        """Return the costs of runs by path, without those whose data have an unknown size."""
        costs = {}
        for path, run in runs.items():
            with suppress(*UNKNOWN_WORK):
                costs[path] = self.of(run)
        return costs

    def _measured(self, device: str, spec: AnyRun, samples: ImageFacts) -> RunCost:
        wanted = timed_network(spec, samples)
        if (key := f"{device} {wanted}") not in self._nearest:
            entries = [entry for entry, _ in self._networks[device]]
            self._nearest[key] = self._networks[device][entries.index(_nearest(entries, wanted))]
        entry, origin = self._nearest[key]
        is_guess = network_of(entry) != wanted
        if device == "cpu" and is_plain(spec) and not entry.get("plain"):
            is_guess = network_of(entry) != network(spec, samples)
            has_kernels = self._counted(operations_key(spec, samples))["stacks"]
            entry = {**entry, "step_ms": entry["step_ms"] * (PLAIN_SLOWDOWN if has_kernels else 1)}
        if is_guess:
            entry = {**entry, "step_ms": entry["step_ms"] * wanted["batch_size"] / entry["batch_size"]}
        return replace(RunCost.of(spec, samples, entry, origin), is_guess=is_guess)

    def _counted(self, wanted: OperationsKey) -> CountedNetwork:
        if (key := repr(wanted)) not in self._nearest:
            self._nearest[key] = _nearest(self._operations, wanted)
        return cast("CountedNetwork", self._nearest[key])

    def _model(self, run: PlannedRun, spec: AnyRun, samples: ImageFacts, on_cpu: RunCost) -> RunCost:
        wanted = operations_key(spec, samples)
        counted = self._counted(wanted)
        if self._backend == "autograd" or is_plain(spec):
            counted = {**counted, "stacks": False}
        steps, evaluated = run_workload(spec, samples)
        # Without common rounds, a run takes as many turns as its fastest nodes.
        turns = spec.seconds / min(_intervals(spec.speeds)) if spec.engine == "events" else spec.rounds
        turns *= 1 + _catch_up(spec)  # a stack trains until its last client has caught up
        work = roofline.Work(
            client_rounds=passes(spec) * steps / counted["steps"] * wanted["batch_size"] / counted["batch_size"],
            clients_at_once=steps / _local_steps(spec, samples) / turns,
            evaluated=evaluated,
            has_messages=spec.engine == "events",
        )
        runs = min(self._batches[_batch_of(run)] or 1, roofline.MOST_RUNS)
        bounds = roofline.gpu_seconds(counted, work, runs, spec.training.precision, self.chip)
        host = roofline.host_seconds(counted, work, runs)
        is_guess = any(counted.get(name) != value for name, value in wanted.items())
        return replace(
            on_cpu, device_seconds=bounds.total(), origin="", is_guess=is_guess, host_seconds=host, bounds=bounds
        )


def _batch_of(run: PlannedRun) -> tuple[str, str, str]:
    """Return what the runs have in common that a GPU can train together."""
    return run.spec["study"], run.inputs["dataset"], repr(run.spec["model"])


def rough_seconds(plan: Plan, on_gpu: bool, backend: str = "auto") -> dict[str, float]:
    """Estimate the time of each run by path: the seconds of one core, or of a GPU that jobs share to keep it busy.

    A network that has no recorded cost counts as the most similar one. A run is left out if the size of its data is
    unknown. `outagefl estimate` measures both.
    """
    costs = CostModel(plan, on_gpu, backend=backend).known(plan.runs)
    return {path: cost.seconds() for path, cost in costs.items()}


def modelled_runs(plan: Plan, device: str, backend: str = "auto") -> set[str]:
    """Return the runs whose time on the configured device is modelled and not measured."""
    if not trains_on_gpu(device):
        return set()
    costs = CostModel(plan, on_gpu=True, backend=backend).known(plan.runs)
    return {path for path, cost in costs.items() if not cost.origin}


def unshared_seconds(plan: Plan, device: str, backend: str = "auto") -> dict[str, float]:
    """Estimate the time of each run in a job that has its core or GPU to itself, as on a cluster.

    This time has to fit a job's limit. On a GPU it can be several times the ``rough_seconds``.

    Args:
        plan: The runs.
        device: The configured device.
        backend: The configured back end.
    """
    costs = CostModel(plan, trains_on_gpu(device), backend=backend).known(plan.runs)
    return {path: cost.seconds(1) for path, cost in costs.items()}


def _nearest(entries: Iterable[Entry], wanted: NetworkKey) -> Entry:
    """Return the first of the networks that are most like the wanted one: in image size, then model, then all else."""

    def distance(entry: Entry) -> tuple[int, ...]:
        pixels = abs(prod(entry["images"]) - prod(wanted["images"]))
        differing = [key for key, value in wanted.items() if key != "plain" and entry.get(key) != value]
        is_other_kind = entry["model"].get("kind") != wanted["model"]["kind"]
        return pixels, is_other_kind, "model" in differing, len(differing), entry.get("plain") != wanted.get("plain")

    return min(entries, key=distance)
