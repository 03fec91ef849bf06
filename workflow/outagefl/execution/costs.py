"""The cost model: the time and memory of a run, from the measured times of a training step and an evaluated image."""

from collections.abc import Mapping, Sequence
from contextlib import suppress
from math import ceil, prod
from pathlib import Path
from statistics import mean
from typing import Any, cast

from typing_extensions import TypedDict  # pydantic needs this one before Python 3.12

from outagefl import packaged
from outagefl.conversion import accepts_mappings
from outagefl.errors import ConfigError
from outagefl.execution.cache.plan import Plan
from outagefl.study.config import read_yaml
from outagefl.study.typed_run import AnyRun, Spec, typed_run
from outagefl.study.validation.checks import check

COSTS = (Path("results/costs.yaml"), Path("config/costs.yaml"))  # measured on this machine, and packaged
MEASURED = ("parameters", "step_ms", "image_ms", "memory_mb")  # the keys of ``NetworkCost`` that are measurements

# The share of clients online where the options of an availability do not give it. For phones it is that of the FLASH
# devices that take part in a run of 100 rounds. For the label mix it is the classes' mean, (0.5 + 0.25) / 2.
PHONES_ONLINE, LABEL_MIX_ONLINE = 0.15, 0.375
MODELS = {"gossip": 1, "server": 3, "events": 7}  # models held in memory per client, the optimiser's state included
GPU_SPEEDUP = 500  # over one core, until a GPU is measured: about the total of benchmarks/gpu_hours.py for an H200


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


class NetworkCost(NetworkKey):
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


Network = tuple[Spec, ImageFacts, int]  # a network to measure: a spec that trains it, its images, the runs in a job


def online_share(availability: Mapping[str, Any]) -> float:
    """Return the mean share of clients that is online in a round, or 1 if the options do not give it."""
    share = 1.0
    match availability:
        case {"mean_on": on, "mean_off": off}:
            share = on / (on + off)
        case {"low": low, "high": high}:
            share = (low + high) / 2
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


@accepts_mappings(spec=typed_run)
def run_workload(spec: AnyRun, images: ImageFacts) -> tuple[float, float]:
    """Return the expected numbers of training steps and of evaluated images in a run.

    A client trains in every round in which it is online or, in virtual time, at its own intervals. A
    cohort or a buffer limits how many train.
    """
    if spec.engine == "events":
        trained = spec.clients * spec.horizon * mean(1 / interval for interval in spec.speeds["intervals"])
        evaluated = spec.horizon / spec.evaluation.every * spec.clients * (spec.evaluation.images or images["test"])
    else:
        trained = spec.clients * spec.rounds * online_share(spec.availability)
        evaluations = spec.rounds / spec.evaluation.every
        if spec.engine == "server":  # evaluates one model, on training images too
            if spec.clock and "buffer" in spec.clock:
                trained = spec.rounds * spec.clock["buffer"]
            elif spec.cohort:
                trained = min(trained, spec.rounds * spec.cohort["size"])
            evaluations += spec.evaluation.last / spec.evaluation.last_every
            tested = images["test"] * (1 + spec.evaluates_clients)
            evaluated = evaluations * (tested + (spec.evaluation.train_images or images["train"]))
        else:
            evaluated = evaluations * spec.clients * spec.partition.get("test_images", images["test"] / spec.clients)
    steps = spec.training.steps
    if spec.training.unit == "epochs":
        steps *= ceil(images["train"] / spec.clients / spec.training.batch_size)
    return trained * steps, evaluated


def published_images(plan: Plan, spec: Spec) -> ImageFacts:
    """Return the catalog's facts about the data set of a run or input, at the image size that the spec asks for.

    Raises:
        ConfigError: The catalog does not describe the images.
    """
    source = plan.sources[spec["dataset"]["kind"]]
    if "images" not in source.entry and not source.downloads:
        raise ConfigError(
            f"dataset {source.name}: time and memory cannot be estimated for your own data, whose size the catalog "
            "does not know; run `outagefl reproduce` with few rounds, which shows the time that is left"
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


def network_of(entry: NetworkCost) -> NetworkKey:
    """Return the key of an entry in a file of costs, without its measurements."""
    return cast("NetworkKey", {key: value for key, value in entry.items() if key not in MEASURED})


@accepts_mappings(spec=typed_run)
def model_bytes(spec: AnyRun, measured: NetworkCost) -> int:
    """Return the size of all models that a run holds in memory, in float32."""
    return spec.clients * MODELS[spec.engine] * measured["parameters"] * 4


def read_costs(file: Path) -> dict[str, DeviceCosts]:
    """Read a file of costs, by kind of device. A missing file counts as empty; a damaged one raises ConfigError."""
    content = read_yaml(file) if file.exists() else {}
    check(content, "costs", str(file))
    return content


class Costs:
    """The measured costs on a device, ``cpu`` or ``cuda``, from the first of the files that has any.

    Raises:
        ConfigError: None of the files has costs for the device.
    """

    def __init__(self, device: str, files: Sequence[Path] = COSTS) -> None:
        for file in map(packaged.find, files):
            content = read_costs(file)
            if device in content:
                self.device, self.file, self.section = device, file, content[device]
                return
        where = " and ".join(map(str, files))
        raise ConfigError(f"{where}: no recorded costs on {device}; `outagefl costs` measures them here")

    def of(self, wanted: NetworkKey) -> NetworkCost:
        """Return the measurements of a network; raise ConfigError if it was not measured."""
        for entry in self.section["networks"]:
            if network_of(entry) == wanted:
                return entry.copy()
        options = ", ".join(f"{key} {value}" for key, value in wanted["model"].items() if key != "kind")
        others = ", ".join(f"{key} {wanted.get(key)}" for key in ("engine", "batch_size", "optimiser", "augmentation"))
        raise ConfigError(
            f"{self.file}: no recorded cost of the network {wanted['model']['kind']} ({options}) on images of "
            f"{'×'.join(map(str, wanted['images']))} in {wanted['classes']} classes with {others}; "
            "`outagefl costs` with the same flags measures it on this machine"
        )

    @accepts_mappings(spec=typed_run)
    def run(self, spec: AnyRun, images: ImageFacts) -> dict[str, float]:
        """Return the ``seconds`` and the ``memory_mb`` that a run takes."""
        measured = self.of(network(spec, images))
        steps, evaluated = run_workload(spec, images)
        return {
            "seconds": (steps * measured["step_ms"] + evaluated * measured["image_ms"]) / 1000,
            "memory_mb": measured["memory_mb"] + (model_bytes(spec, measured) + data_bytes(images)) / 1e6,
        }


def recorded_costs(device: str) -> Costs:
    """Return the costs on a GPU if any were recorded and the configured ``device`` may be one, else those on a CPU."""
    on_gpu = device != "cpu" and any(path.exists() and "cuda" in read_yaml(path) for path in map(packaged.find, COSTS))
    return Costs("cuda" if on_gpu else "cpu")


def rough_seconds(plan: Plan, on_gpu: bool) -> dict[str, float]:
    """Estimate the time of each run by path, even on a GPU or with a network that nobody has measured.

    A run is left out if the catalog does not count its images, or if a plug-in's options do not give its workload.
    """
    measured = _all_measured(on_gpu)
    nearest: dict[str, NetworkCost] = {}
    seconds = {}
    for path, run in plan.runs.items():
        with suppress(ConfigError, LookupError, TypeError, ValueError, ArithmeticError):
            spec, images = run.settings, published_images(plan, run.spec)
            wanted = network(spec, images)
            if (key := repr(wanted)) not in nearest:
                nearest[key] = _nearest(measured, wanted)
            times = nearest[key]
            steps, evaluated = run_workload(spec, images)
            step_ms = times["step_ms"] * wanted["batch_size"] / times["batch_size"]
            seconds[path] = (steps * step_ms + evaluated * times["image_ms"]) / 1000
    return seconds


def _all_measured(on_gpu: bool) -> list[NetworkCost]:
    """Return the networks of all files of costs, the most relevant first. For a GPU, those of CPUs follow, sped up."""
    speedups = {"cuda": 1, "cpu": GPU_SPEEDUP} if on_gpu else {"cpu": 1}
    contents = [read_costs(packaged.find(file)) for file in COSTS]
    return [
        {**entry, "step_ms": entry["step_ms"] / speedup, "image_ms": entry["image_ms"] / speedup}
        for device, speedup in speedups.items()
        for content in contents
        if device in content
        for entry in content[device]["networks"]
    ]


def _nearest(measured: Sequence[NetworkCost], wanted: NetworkKey) -> NetworkCost:
    """Return the first of the networks that are most like the wanted one: in image size, then model, then all else."""
    return min(
        measured,
        key=lambda entry: (
            abs(prod(entry["images"]) - prod(wanted["images"])),
            entry["model"].get("kind") != wanted["model"]["kind"],
            entry["model"] != wanted["model"],
            sum(entry.get(key) != value for key, value in wanted.items()),
        ),
    )
