"""Model the time of training on a GPU that nobody has measured. No real GPU has confirmed the model.

An operation takes as long as its arithmetic at 60 % of the chip's speed, its memory traffic at 80 % of the bandwidth,
or 2 µs, whichever is most. Meanwhile the host prepares the next operations, in each of the jobs that share the GPU.
Training takes the longer of the GPU's time and the host's.
"""

from collections import Counter
from collections.abc import Mapping, Sequence
from dataclasses import dataclass

import numpy as np
from typing_extensions import TypedDict  # pydantic needs this one before Python 3.12

from outagefl.execution.gpu.sharing import Card

ARITHMETIC_SHARE, BANDWIDTH_SHARE = 0.6, 0.8  # of the chip's peak, which an operation reaches
LAUNCH = 2e-6  # seconds that a kernel takes at least
# Seconds of the host, measured on the emulated GPU of the tests, whose kernels take no time: an operation of one
# network or of a stack, a client's draws in a round, and a node's messages.
ALONE, STACKED, CLIENT, ACTIVATION = 20e-6, 40e-6, 90e-6, 600e-6
AT_ONCE = 1024  # images that are evaluated in one batch
MOST_STEPS = 10  # of a client's round that are counted; a longer round counts as several
MOST_RUNS = 12  # that a job trains together, as at the scale `paper`
BOUNDS = ("arithmetic", "memory traffic", "launches")
# The only measured times that we know are at least so many times the model's (the outside check in
# benchmarks/README.md). Every modelled price comes with this range.
SHORTFALL = (3, 7)
WHY_A_RANGE = (
    f"No real GPU has confirmed the model, and the times that SFG's authors report are at least {SHORTFALL[0]} to "
    f"{SHORTFALL[1]} times its own. `outagefl doctor` narrows the range by timing your GPU."
)


@dataclass(frozen=True)
class Chip:
    """A model of GPU, by its data sheet.

    Attributes:
        name: Its name.
        card: Its memory.
        bandwidth: The bytes that it moves in a second.
        speed: Its floating-point operations in a second, by precision. Operations in bfloat16 are counted half, since
            they take half as long as in TF32.
    """

    name: str
    card: Card
    bandwidth: float
    speed: Mapping[str, float]


H200 = Chip("H200", Card(141 * 1024), 4.8e12, {"float32": 67e12, "tf32": 494e12, "bf16": 494e12})
A100 = Chip("A100", Card(80 * 1024), 2.0e12, {"float32": 19.5e12, "tf32": 156e12, "bf16": 156e12})


class Operations(TypedDict):
    """The operations of a network. Each row holds how often an operation occurs, its arithmetic and its bytes.

    Attributes:
        stacks: Whether a GPU trains the clients of a round together.
        training: The operations of one client in a round of at most ``MOST_STEPS`` steps.
        evaluation: The operations that evaluate ``AT_ONCE`` images.
    """

    stacks: bool
    training: list[list[int]]
    evaluation: list[list[int]]


@dataclass(frozen=True)
class Work:
    """What one run does.

    Attributes:
        client_rounds: How often the operations of training are done.
        clients_at_once: The mean number of clients that train at the same time.
        evaluated: The number of evaluated images.
        has_messages: Whether the host also simulates the messages of each node.
    """

    client_rounds: float
    clients_at_once: float
    evaluated: float
    has_messages: bool


def likely_hours(modelled: float, measured: float = 0.0) -> str:
    """Return the range of hours to plan for, such as ``140 to 320``, from modelled hours and any measured ones."""
    ends = [measured + factor * modelled for factor in SHORTFALL]
    rounded = [float(f"{hours:.2g}") for hours in ends]
    return " to ".join(f"{hours:,g}" for hours in rounded)


def with_range(text: str, hours: float, modelled: float) -> str:
    """Add the likely range to a text that names so many ``hours``, if some of them are ``modelled``."""
    if not modelled:
        return text
    likely = likely_hours(modelled, measured=hours - modelled)
    return f"{text} That counts the modelled hours of a shared {H200.name}, so expect {likely}. {WHY_A_RANGE}"


def gpu_seconds(operations: Operations, work: Work, runs: int, precision: str, chip: Chip) -> Counter[str]:
    """Return how long a run keeps the GPU busy, split by what bounds the operations.

    Args:
        operations: Those of the run's network.
        work: What the run does.
        runs: The number of such runs that train together.
        precision: The precision of training.
        chip: The GPU.
    """
    models = _stacked_models(operations, work, runs)
    seconds: Counter[str] = Counter()
    for rows, stacked, calls in (
        (operations["training"], models, work.client_rounds / models),
        (operations["evaluation"], 1, work.evaluated / AT_ONCE),
    ):
        once = _seconds_of_call(rows, stacked, chip.speed[precision], chip.bandwidth)
        seconds.update({bound: calls * time for bound, time in once.items()})
    return seconds


def host_seconds(operations: Operations, work: Work, runs: int) -> float:
    """Return how long a run keeps one core of the host busy. The arguments are those of ``gpu_seconds``."""
    in_training, in_evaluation = (sum(row[0] for row in operations[part]) for part in ("training", "evaluation"))
    calls = work.client_rounds / _stacked_models(operations, work, runs) * in_training
    calls += work.evaluated / AT_ONCE * in_evaluation
    per_client = CLIENT + ACTIVATION * work.has_messages
    return calls * (STACKED if operations["stacks"] else ALONE) + work.client_rounds * per_client


def _stacked_models(operations: Operations, work: Work, runs: int) -> float:
    return max(work.clients_at_once * runs, 1) if operations["stacks"] else 1


def _seconds_of_call(rows: Sequence[Sequence[int]], models: float, speed: float, bandwidth: float) -> dict[str, float]:
    """Return the time of some operations on a stack of models, split by what bounds them."""
    counts, arithmetic, traffic = np.array(rows, dtype=float).T
    times = np.array(
        [
            models * arithmetic / (ARITHMETIC_SHARE * speed),
            models * traffic / (BANDWIDTH_SHARE * bandwidth),
            np.full(len(rows), LAUNCH),
        ]
    )
    longest = times.argmax(axis=0)
    return {bound: float((counts * times[place])[longest == place].sum()) for place, bound in enumerate(BOUNDS)}
