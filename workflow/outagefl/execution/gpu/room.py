"""Refuse, before any job starts, to share a GPU between so many jobs that a run cannot fit into one job's part.

Only a lower bound of a run's memory is known in advance: the models that its engine and rule hold, and its training
samples. A run that passes may still be too large.
"""

from contextlib import suppress
from math import prod
from pathlib import Path

from outagefl.data import image_data
from outagefl.errors import ConfigError
from outagefl.execution.cache.keys import PlannedRun
from outagefl.execution.cache.plan import Plan
from outagefl.execution.costs import online_share, published_images
from outagefl.execution.gpu.devices import visible_devices
from outagefl.execution.gpu.sharing import MIB, JobsPerGpu, bytes_of_share, cards_of
from outagefl.study.resolve import candidate_specs
from outagefl.study.spec import ServerRun
from outagefl.study.typed_run import typed_run

GIB = 1 << 30
SIZE_FIELDS = ("engine", "clients", "dataset", "model", "rule", "availability", "cohort", "clock")


def require_room(plan: Plan, root: Path, jobs: JobsPerGpu) -> None:
    """Raise ConfigError if a missing run fits a job's part of none of this machine's shared GPUs.

    Args:
        plan: The runs.
        root: The results folder.
        jobs: The configured ``jobs_per_gpu``.
    """
    visible = visible_devices()
    cards = list(cards_of(visible).values()) if visible else []
    if not cards or any(card.places(jobs) == 1 or not card.memory_mb for card in cards):
        return
    card = max(cards, key=lambda card: bytes_of_share(card.memory_mb * MIB, card.places(jobs)))
    total, places = card.memory_mb * MIB, card.places(jobs)
    missing = [run for path, run in plan.runs.items() if not plan.has(path, root)]
    distinct = {repr([run.spec.get(field) for field in SIZE_FIELDS]): run for run in missing}.values()
    sizes: dict[str, tuple[int, int]] = {}
    needs = [(_least_bytes(plan, run, root, sizes), run) for run in distinct]
    needed, run = max(needs, key=lambda pair: pair[0], default=(0, None))
    if run is None or needed <= bytes_of_share(total, places):
        return
    fitting = [count for count in range(1, places) if needed <= bytes_of_share(total, count)]
    expected = f"jobs_per_gpu: {fitting[-1]} or less" if fitting else "a larger GPU, fewer clients or a smaller network"
    raise ConfigError(
        f"jobs_per_gpu: {jobs} leaves each job {bytes_of_share(total, places) / GIB:.1f} of the GPU's "
        f"{total / GIB:.1f} GiB, but the runs of {run.method or run.spec['rule']['kind']} in {run.spec['study']} need "
        f"at least {needed / GIB:.1f} GiB for their models and data (expected: {expected})"
    )


def _least_bytes(plan: Plan, run: PlannedRun, root: Path, sizes: dict[str, tuple[int, int]]) -> int:
    """Return a lower bound of a run's memory on the GPU, or 0. ``sizes`` caches the results of ``_sizes``."""
    with suppress(Exception, SystemExit):  # the run itself reports a faulty plug-in, with its place
        spec = typed_run(candidate_specs(run.spec)[0])
        if (key := repr([spec.dataset, spec.model])) not in sizes:
            sizes[key] = _sizes(plan, run, root)
        parameters, data = sizes[key]
        numbers = _server_numbers(spec, parameters) if spec.engine == "server" else spec.clients * parameters
        return 4 * numbers + data
    return 0


def _sizes(plan: Plan, run: PlannedRun, root: Path) -> tuple[int, int]:
    """Return the number of trained parameters of a run's network, and the bytes of its training samples."""
    from outagefl.execution.training.tiny_round import probe_spec  # noqa: PLC0415 (torch takes seconds)
    from outagefl.simulation.training.initialisation import initial_model  # noqa: PLC0415

    if (prepared := root / run.inputs["dataset"]).exists():
        data = image_data.load(prepared)
        shape, classes, size = data.sample_shape, len(data.classes), data.x_train.nbytes
    else:
        images = published_images(plan, run.spec)
        shape, classes = image_data.SampleShape(images["shape"]), images["classes"]
        size = images["train"] * prod(shape)
    model = probe_spec(run.spec)["model"]
    if model.get("frozen_body") != run.spec["model"].get("frozen_body"):
        return 0, size  # the probe trains more parameters than the run
    module = initial_model(model, shape, classes, 0)
    return sum(each.numel() for each in module.parameters() if each.requires_grad), size


def _server_numbers(spec: ServerRun, parameters: int) -> int:
    """Return how many numbers a server holds at least: its model, its rule's memory, and the updates of a round."""
    import torch  # noqa: PLC0415

    from outagefl.simulation.rules.server_rule import load_rule  # noqa: PLC0415

    memory = load_rule(spec.rule).memory(spec.clients, torch.empty(parameters, device="meta"))
    updates = 1
    if spec.availability["kind"] in ("always", "bernoulli", "markov") and not (spec.clock or spec.devices):
        online = int(spec.clients * online_share(spec.availability))
        updates = min(online, spec.cohort["size"]) if spec.cohort else online
    return (1 + updates) * parameters + sum(int(each.numel()) for each in memory.values() if each.is_meta)
