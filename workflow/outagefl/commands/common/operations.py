"""Count the arithmetic and the memory traffic of a network on the CPU, for the model of a GPU's time."""

from collections import Counter
from collections.abc import Iterator
from typing import Any
from unittest.mock import patch

import numpy as np
import torch
from numpy.typing import NDArray
from torch.utils._python_dispatch import TorchDispatchMode
from torch.utils.flop_counter import flop_registry

from outagefl.commands.common.timing import drawn_samples, probe_trainer
from outagefl.data.image_data import PreparedData
from outagefl.execution.gpu.roofline import AT_ONCE, Operations
from outagefl.simulation.scenario.partitions import Partition
from outagefl.simulation.training.backends.stacked import Stacked
from outagefl.simulation.training.initialisation import initial_model
from outagefl.study.typed_run import AnyRun

FEW, MORE = 2, 4  # the batch sizes that are recorded; the counts of other sizes lie on the line through these
FREE = ("empty", "new_empty", "detach", "_unsafe_view")  # operations that start no kernel, like views

Counts = NDArray[np.float64]  # (operations, 2): arithmetic and bytes


def count_operations(spec: AnyRun, data: PreparedData, steps: int) -> Operations:
    """Count the operations of a client's round of so many steps, and those of an evaluation, as a GPU does them."""
    # Let the CPU train in bfloat16 if a GPU would, however slow that is.
    with patch.object(torch.cpu, "get_capabilities", lambda: {"avx512_bf16": True}):
        stacks, few_training, few_evaluation = _record(spec, data, steps, FEW)
        _, more_training, more_evaluation = _record(spec, data, steps, MORE)
    return {
        "stacks": stacks,
        "training": _rows(few_training, more_training, spec.training.batch_size),
        "evaluation": _rows(few_evaluation, more_evaluation, AT_ONCE),
    }


class _Recorder(TorchDispatchMode):
    """Notes the arithmetic and the memory traffic of each operation within its context."""

    def __init__(self) -> None:
        super().__init__()  # type: ignore[no-untyped-call]
        self.counts: list[tuple[float, float]] = []

    def __torch_dispatch__(self, func: Any, types: Any, args: Any = (), kwargs: Any = None) -> Any:
        kwargs = kwargs or {}
        if torch._C._dispatch_has_kernel_for_dispatch_key(func.name(), "CompositeImplicitAutograd"):
            with self:  # in inference mode, an operation that consists of others arrives whole
                return func.decompose(*args, **kwargs)
        result = func(*args, **kwargs)
        tensors = list(_tensors([result, args]))
        if tensors and not func.is_view and not func.__name__.startswith(FREE):
            count = flop_registry.get(func.overloadpacket)
            flops = count(*args, **kwargs, out_val=result) if count else 0
            # The windows of a view may overlap.
            moved = sum(min(each.numel() * each.element_size(), each.untyped_storage().nbytes()) for each in tensors)
            self.counts.append((flops / 2 if tensors[0].dtype == torch.bfloat16 else flops, moved))
        return result


def _tensors(value: Any) -> Iterator[torch.Tensor]:
    """Yield all tensors in nested lists."""
    if isinstance(value, torch.Tensor):
        yield value
    elif isinstance(value, list | tuple):
        for each in value:
            yield from _tensors(each)


def _record(spec: AnyRun, data: PreparedData, steps: int, batch: int) -> tuple[bool, Counts, Counts]:
    """Return whether clients are stacked, and the counts of a round and of an evaluation with this batch size."""
    data, every = drawn_samples(data, batch), np.arange(batch)
    module = initial_model(spec.model, data.sample_shape, len(data.classes), 0)
    new_trainer = probe_trainer(spec, module, torch.device("cuda"), "auto")
    trainer = new_trainer(
        data, Partition((every,), (every,)), device=torch.device("cpu"), steps=steps, batch_size=batch
    )
    row, first = trainer.network.state.clone(), np.zeros(1, dtype=np.int64)
    with _Recorder() as training:
        trainer.train([row], first, 1, first, list(trainer.optimiser_states(1)))
    with _Recorder() as evaluation:
        trainer.measure_many([row], data.x_test, data.y_test)
    return isinstance(trainer.backend, Stacked), np.array(training.counts), np.array(evaluation.counts)


def _rows(few: Counts, more: Counts, batch: int) -> list[list[int]]:
    """Extrapolate the counts to a batch size, and merge equal operations into one row."""
    if few.shape == more.shape:
        counts = np.maximum(few + (more - few) / (MORE - FEW) * (batch - FEW), 0)
    else:  # the network's operations depend on its batch
        counts = more * batch / MORE
    equal = Counter((round(flops), round(moved)) for flops, moved in counts.tolist())
    return [[times, *operation] for operation, times in sorted(equal.items())]
