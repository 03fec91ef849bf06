"""Build a run's trainer, which trains clients either one by one or together as a stack."""

from collections.abc import Callable
from functools import partial

import torch
from torch import nn

from outagefl import components
from outagefl.conversion import accepts_mappings
from outagefl.data.image_data import PreparedData
from outagefl.simulation.objective import objective_of
from outagefl.simulation.scenario.partitions import Partition
from outagefl.simulation.training.backends.autograd import Autograd
from outagefl.simulation.training.backends.interface import Backend, Setup
from outagefl.simulation.training.backends.stacked import Stacked, require_support
from outagefl.simulation.training.devices import resolve
from outagefl.simulation.training.initialisation import initial_model
from outagefl.simulation.training.local_trainer import LocalTrainer
from outagefl.simulation.training.recognition.chain import UnsupportedError
from outagefl.simulation.training.scoring import has_fast_loss
from outagefl.study.spec import RUNS
from outagefl.study.typed_run import AnyRun, typed_run


def trainer_class(device: torch.device, module: nn.Module) -> type[LocalTrainer]:
    """Return the class of the fastest trainer for a network on a device.

    Stacking helps where launching an operation takes longer than its arithmetic, which holds for small networks on a
    GPU. Networks with buffers, such as BatchNorm's, are not stacked, but are large enough to keep a GPU busy one client
    at a time. For the others the trainer decides, since recognising a network takes samples.
    """
    return LocalTrainer if device.type == "cpu" or list(module.buffers()) else StackedTrainer


def trainer_for(device: torch.device, module: nn.Module, backend: str) -> type[LocalTrainer]:
    """Return the trainer's class under the setting ``backend``. With ``autograd``, clients are never stacked."""
    return LocalTrainer if backend == "autograd" else trainer_class(device, module)


def backend_for(spec: AnyRun, backend: str) -> str:
    """Return the setting ``backend`` that a run trains with: ``autograd`` if only plain PyTorch can train it."""
    return "autograd" if backend == "auto" and why_plain(spec, backend) else backend


def why_plain(spec: AnyRun, backend: str) -> str:
    """Return why a run trains with autograd whatever its network, or an empty string."""
    if backend == "autograd":
        return "the setting backend asks for it"
    engine = next(name for name, model in RUNS.items() if isinstance(spec, model))  # a partial spec may name none
    for field, family in (("rule", f"{engine} rule"), ("backbone", "backbone")):
        if (settings := getattr(spec, field, None)) and components.defines(
            family, settings["kind"], components.LOCAL_TRAINING
        ):
            return f"the {field} {settings['kind']!r} has its own local training"
    return "" if has_fast_loss(objective_of(spec.objective)) else "the loss is not the plain cross-entropy"


def describe_backends(trainer: LocalTrainer) -> str:
    """Say which back ends ``auto`` gives the network of a trainer on the CPU, and why if one is autograd."""
    from outagefl.simulation.training.backends import compiled  # noqa: PLC0415 (analysis needs no LLVM)

    try:
        chain = trainer.chain
    except UnsupportedError as reason:
        return f"{Autograd.name}, because {reason}"
    phrases = []
    for device, name, require in (
        ("CPU", compiled.Compiled.name, compiled.require_support),
        ("GPU", Stacked.name, require_support),
    ):
        try:
            require(chain, trainer.setup)
            phrases.append(f"{name} on a {device}")
        except UnsupportedError as reason:
            phrases.append(f"{Autograd.name} on a {device}, because {reason}")
    return "; ".join(phrases)


def network_builder(spec: AnyRun, data: PreparedData) -> Callable[[], nn.Module]:
    """Return a function that builds a run's network with its initial weights, on the CPU. It can be pickled."""
    # Only server runs have head_init.
    head, scheme = (getattr(spec, option, "kaiming") for option in ("head_init", "init"))
    return partial(initial_model, spec.model, data.sample_shape, len(data.classes), spec.seed, head, scheme)


@accepts_mappings(spec=typed_run)
def make_trainer(
    spec: AnyRun, data: PreparedData, partition: Partition, device: str, backend: str = "auto"
) -> LocalTrainer:
    """Build a run's trainer with its initial model, on the ``device`` cpu, cuda or auto."""
    module = network_builder(spec, data)()
    on = resolve(device)
    backend = backend_for(spec, backend)
    options = {"backend": backend, "objective": objective_of(spec.objective), **dict(spec.training)}
    return trainer_for(on, module, backend)(module, data, partition, spec.seed, on, **options)


class StackedTrainer(LocalTrainer):
    """A trainer whose fastest back end is ``Stacked``, on any device."""

    def _fast_backend(self, setup: Setup) -> Backend:
        require_support(self.chain, setup)
        return Stacked(setup)
