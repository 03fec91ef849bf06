"""The model of ``costs.yaml``, in which ``outagefl costs`` records what training costs on a machine."""

from typing import Annotated, Any, Literal

from pydantic import Field

from outagefl.study.formats.base import FileModel, Unset
from outagefl.study.spec import Count, Index, Positive

# Each row holds how often an operation occurs, its arithmetic and its bytes.
Rows = Annotated[list[Annotated[list[Index], Field(min_length=3, max_length=3)]], Field(min_length=1)]


class Network(FileModel):
    """A network and a way of training it."""

    engine: str
    images: list[int]
    classes: int
    model: dict[str, Any]
    batch_size: int
    optimiser: str
    augmentation: str


class NetworkCost(Network):
    """The measured cost of one network and way of training."""

    plain: bool = False
    parameters: Count
    step_ms: Positive
    image_ms: Positive
    memory_mb: Positive


class DeviceCosts(FileModel):
    """The measurements on one device."""

    device: str
    torch: str
    date: str
    job_s: Positive
    networks: list[NetworkCost]


class CountedNetwork(Network):
    """The operations of a network, from which its time on a GPU is modelled."""

    bf16: bool
    extras: list[str]
    steps: Count
    stacks: bool
    training: Rows
    evaluation: Rows


class Samples(FileModel):
    """The sizes of a data set."""

    shape: list[Count]
    classes: Count
    train: Count
    test: Index


class TimedRun(FileModel):
    """The cost of a kind of run, from a few of its rounds."""

    key: str
    name: str
    device: Literal["cpu", "cuda"]
    processor: str
    dataset: str
    samples: Samples
    rounds: Index
    parameters: Count
    step_ms: Positive
    image_ms: Positive
    memory_mb: Positive


class Costs(FileModel):
    """Measurements of networks by kind of device, measurements of runs, and counts of operations."""

    cpu: DeviceCosts | Unset = None
    cuda: DeviceCosts | Unset = None
    runs: list[TimedRun] | Unset = None
    operations: list[CountedNetwork] | Unset = None
