"""The typed model of a run. Every field is declared here and nowhere else, with its type, range, default and meaning.

Validation, error messages, ``docs/reference/options.md`` and the schema for editors are all derived from these
declarations. So users read the docstrings of the classes and fields below.

A component, such as a rule or a graph, is a mapping with a ``kind`` and options. The signature of its function says
which options a kind has, and the classes below say which values these options accept. Rules and plug-ins declare the
values of their options themselves, see ``study.validation.declarations``.
"""

from collections.abc import Callable, Hashable
from dataclasses import dataclass
from numbers import Number
from typing import Annotated, Any, Literal, Required, Self

from pydantic import (
    BaseModel,
    ConfigDict,
    Field,
    GetCoreSchemaHandler,
    GetJsonSchemaHandler,
    model_validator,
    with_config,
)
from pydantic.json_schema import JsonSchemaValue
from pydantic_core import CoreSchema, PydanticCustomError, core_schema
from typing_extensions import TypedDict

Index = Annotated[int, Field(ge=0)]
Count = Annotated[int, Field(ge=1)]
NotNegative = Annotated[float, Field(ge=0)]
Positive = Annotated[float, Field(gt=0)]
Rounds = Annotated[float, Field(ge=1, le=10_000)]  # a mean number of rounds need not be whole
Probability = Annotated[float, Field(ge=0, le=1)]
PositiveShare = Annotated[float, Field(gt=0, le=1)]
BelowOne = Annotated[float, Field(ge=0, lt=1)]
TimeUnit = Literal["nanoseconds", "microseconds", "milliseconds", "seconds", "minutes", "hours", "days", "slots"]

SLOT_MINUTES = 30  # the defaults for a server whose devices have speeds
SLOTS = 336  # a week of such slots
WINDOW = "device_window"  # the option of every trace that ``data.trace_windows`` applies

# Without strict mode, pydantic would accept ``true`` and 2.0 as whole numbers.
STRICT = ConfigDict(strict=True, allow_inf_nan=False)
options = with_config(ConfigDict(**STRICT, extra="allow"))


@dataclass(frozen=True, eq=False)
class StudyDefault:
    """Annotation that holds the value which ``study.defaults`` writes into a study that omits the field."""

    value: str | float | None

    def __get_pydantic_json_schema__(self, schema: CoreSchema, handler: GetJsonSchemaHandler) -> JsonSchemaValue:
        return {**handler(schema), "default": self.value}


def by_default(value: str | float | None) -> Any:
    """Return the annotation of a field that every spec must have, but that a study may omit to get this value."""
    return StudyDefault(value)


class _Unique:
    """Annotation of a list whose entries must differ."""

    def __get_pydantic_core_schema__(self, declared: Any, handler: GetCoreSchemaHandler) -> CoreSchema:
        return core_schema.no_info_wrap_validator_function(self._validate, handler(declared))

    def __get_pydantic_json_schema__(self, schema: CoreSchema, handler: GetJsonSchemaHandler) -> JsonSchemaValue:
        return {**handler(schema), "uniqueItems": True}

    @staticmethod
    def _validate(entries: Any, validate: Callable[[Any], Any]) -> Any:
        validated = validate(entries)
        if len({_comparable(entry) for entry in entries}) < len(entries):
            raise PydanticCustomError("duplicate_entries", "List should have different entries")
        return validated


def _comparable(value: Any) -> Hashable:
    """Return a hashable form of a value, in which 1 equals 1.0 but not True."""
    if isinstance(value, dict):
        return frozenset((key, _comparable(inner)) for key, inner in value.items())
    if isinstance(value, list):
        return tuple(map(_comparable, value))
    return value if type(value) is not bool and isinstance(value, Number) else repr(value)


UNIQUE = _Unique()


class StrictModel(BaseModel):
    """Base model that forbids extra keys, validates strictly and cannot be changed."""

    model_config = ConfigDict(**STRICT, extra="forbid", frozen=True)


class _Component(TypedDict):
    """The key that every component has."""

    kind: Required[Any]  # ``components.check`` validates the value, since it can name the kinds that exist


class TableReader(_Component, total=False):
    """The options of every component that reads a user's table."""

    decimal: Literal[".", ","]
    """decimal mark, if the numbers are ambiguous"""
    encoding: str
    """encoding of a text file, such as `cp1252`, if it is not detected"""
    sheet: str | int
    """name of the sheet to read in a workbook"""


class Training(StrictModel):
    """How a client trains in a round, or each time it is active."""

    steps: Count
    """length of local training, in batches or epochs"""
    unit: Literal["batches", "epochs"] = "batches"
    """what `steps` counts"""
    batch_size: Count
    """samples per batch"""
    learning_rate: Positive
    """the clients' learning rate"""
    schedule: Literal["constant", "inverse_sqrt"] = "constant"
    """`inverse_sqrt` divides the learning rate by √(t/10 + 1) in round t, counted from 0"""
    clip_norm: Positive | None = None
    """norm to which gradients are clipped, or null for no clipping"""
    order: Literal["fresh", "persistent", "whole_epochs"] = "fresh"
    """`fresh` reshuffles every round; the others continue an epoch, and `persistent` skips its incomplete last batch"""
    augmentation: Literal["none", "image", "batch", "flip"] = "none"
    """whether images are cropped at random, with one draw per image or per batch; `flip` only mirrors them"""
    flip: bool = True
    """whether cropped images are also mirrored at random"""
    optimiser: Literal["sgd", "adam"] = "sgd"
    """the clients' optimiser"""
    momentum: BelowOne = 0
    """the momentum of sgd"""
    nesterov: bool = False
    """whether the momentum is Nesterov's"""
    weight_decay: NotNegative = 0
    """factor by which the parameters are added to their gradient (L2 penalty)"""
    precision: Literal["float32", "tf32", "bf16"] = "float32"
    """precision of the network's arithmetic; `tf32` needs a GPU, and `bf16` applies only to training"""


class _Measured(StrictModel):
    """What an evaluation measures, in every engine."""

    images: Count | None = None
    """size of a fixed subset of the common test samples to evaluate on, or null for all"""
    after: Index = 0
    """how long nothing is evaluated at first, in the unit of `every`; the end is always evaluated"""
    costs: bool = False
    """whether the local steps and the bytes sent so far are recorded"""
    consensus: bool = False
    """whether the mean squared distance of the clients' models from their mean is recorded"""


class Evaluation(_Measured):
    """When clients are evaluated."""

    every: Annotated[Count, by_default(5)]
    """rounds between evaluations; the last round is always evaluated"""


class ServerEvaluation(Evaluation):
    """When the server's model is evaluated, and on which images."""

    last: Annotated[Index, by_default(0)] = 0
    """number of final rounds that are evaluated more often"""
    last_every: Annotated[Count, by_default(1)] = 1
    """rounds between evaluations in those final rounds"""
    train_images: Annotated[Count | None, by_default(None)]
    """number of samples on which the training metrics are measured, or null for all"""
    by_client: bool | None = None
    """whether each client's score is also measured; with null, only runs with a cohort, devices or a clock do so"""
    global_model: bool = False
    """whether the global model's test score is also measured, whichever model `evaluated` names"""


class EventsEvaluation(_Measured):
    """When nodes are evaluated."""

    every: Annotated[Count, by_default(50)]
    """virtual seconds between evaluations, or rounds if the run has `rounds`; the end is always evaluated"""
    clock: Annotated[Literal["seconds", "events"], by_default("seconds")]
    """whether to evaluate exactly on time, or after the first event once an evaluation is due"""
    consensus: bool = True
    """this engine always records the distance between the nodes' models"""


class Normalisation(StrictModel):
    """The constants of (pixel / 255 − mean) / std, with which 8-bit images are normalised."""

    mean: Annotated[list[Probability], Field(min_length=1)]
    """one mean for each channel, for pixels from 0 to 1"""
    std: Annotated[list[PositiveShare], Field(min_length=1)]
    """one standard deviation for each channel, for pixels from 0 to 1"""

    @model_validator(mode="after")
    def _require_equal_lengths(self) -> Self:
        if len(self.mean) != len(self.std):
            raise ValueError(
                f"mean: {self.mean} and std: {self.std} differ in length; expected one of each per channel"
            )
        return self


@options
class Dataset(TableReader, total=False):
    """Samples and their targets."""

    targets: Literal["classes", "numbers", "tokens"]
    """what is predicted; needed only with an objective of your own (default: `classes`)"""
    test_share: Annotated[float, Field(gt=0, lt=1)]
    """share of each user's samples, or else of each class, that is held out for testing (default for own data: 0.2)"""
    image_size: Count
    """side length in pixels to which images are scaled down"""
    normalisation: Normalisation
    """the lists `mean` and `std` that normalise images, with a number for each channel (default: measured)"""
    class_folder: Literal["outer", "inner"]
    """which folder names the class if folders are nested"""
    channel_axis: Literal["first", "last"]
    """position of the channels in an array or TIFF stack whose shape is ambiguous"""
    alpha_channel: Literal["white", "drop", "keep"]
    """whether transparency is replaced by a white background (the default), ignored, or kept as a channel"""
    masks: Literal["drop", "keep"]
    """whether files named like segmentation masks are left out (the default, with a warning) or classified"""
    pixel_min: Annotated[float, Field(allow_inf_nan=False)]
    """value that becomes black in images of more than 8 bits; needs `pixel_max` (default: 0)"""
    pixel_max: Annotated[float, Field(allow_inf_nan=False)]
    """value that becomes white in images of more than 8 bits; higher ones are clipped"""
    label_column: str | Annotated[list[str], Field(min_length=1)]
    """column with the classes, or one or more columns of numbers to predict (default: `label`)"""
    user_column: str
    """column with each sample's user, for the partition `by_user` (default: `user`, if it exists)"""
    split_column: str
    """column that says `train` or `test`"""
    text_column: str
    """column with the texts to learn from; each character is a token"""
    image_column: str
    """column with the images' file names, with or without extensions, if it is ambiguous"""
    ignore_columns: list[str]
    """columns that are not features"""
    label_file: str
    """path of the table of labels within a folder of images, if there are several tables"""
    standardise: bool
    """whether features are scaled to mean 0 and variance 1 on the training data (default: only for tables)"""
    length: Annotated[int, Field(ge=1, le=100_000)]
    """length to which texts are cut or padded at their start (default: the longest training text, at most 256)"""
    integers: Literal["tokens", "features"]
    """whether an array of integers holds sequences of tokens or numeric features"""
    vocabulary: Annotated[int, Field(ge=1, le=10_000_000)]
    """number of different tokens in arrays, which count from 0 (default: the largest token plus 1)"""
    padding: Annotated[int, Field(ge=0)]
    """token that pads sequences, and is neither read nor predicted if the targets are tokens"""


@options
class Partition(_Component, total=False):
    """Which client has which samples."""

    alpha: Positive
    """concentration of the Dirichlet distribution; smaller values make clients differ more"""
    by: Literal["user", "quantile"]
    """divides by the values of `dataset.user_column`, or by quantiles of a numeric target, instead of by class"""
    quantiles: Annotated[int, Field(ge=2)]
    """number of groups for `by: quantile` (default: 10)"""
    test_images: Count
    """size of each client's own test set, which has the label mix of its training samples"""
    class_groups: Count
    """number of groups of clients that hold disjoint sets of classes"""
    shards: Count
    """shards per client"""
    min_images: Count
    """minimum number of training images for a writer to become a client"""
    min_samples: Count
    """minimum number of training samples of a client; users with fewer are left out, and shares are redrawn"""


@options
class Topology(_Component, total=False):
    """Who can talk to whom."""

    degree: Positive
    """number of neighbours per client; for Erdős–Rényi graphs, its mean"""
    neighbors: Count
    """number of neighbours per client before rewiring; must be even"""
    rewiring: Probability
    """probability that an edge moves to a random client"""
    attachments: Count
    """number of earlier clients that each new one is joined to"""
    cycle: bool
    """whether the edges i → i + 1 are added"""
    both_ways: bool
    """whether each client also sends to the one before it"""


@options
class Links(_Component, total=False):
    """The loss rates of the links."""

    loss: Probability
    """probability that a chunk is lost or, in synchronous gossip, that the link is down in a round"""
    low: Probability
    """smallest loss rate of a link"""
    high: Probability
    """largest loss rate of a link"""


@options
class Speeds(_Component, total=False):
    """How often clients are active."""

    intervals: Annotated[list[Positive], Field(min_length=1)]
    """virtual seconds between a client's activations; clients are divided evenly among the entries"""


@options
class Channel(_Component, total=False):
    """Which chunks of a message are lost."""

    mean_burst: Annotated[float, Field(ge=1)]
    """mean number of consecutive chunks that are lost in a burst"""


class DeviceWindow(StrictModel):
    """The part of each device's log that is used. It begins at a midnight; devices without one are left out."""

    hours: Positive
    """length of the window"""
    slot_minutes: Positive | None = None
    """length of its slots, if longer than those read; a slot is online if at least half of it is"""
    begins: Literal["first_midnight", "any_midnight"] = "first_midnight"
    """whether only the first midnight of a device's log is tried, or each midnight until a window is eligible"""
    min_online: Probability = 0
    """minimum share of the window's slots in which the device is online"""
    min_coverage: Probability = 0
    """minimum share of the window in which the device's state is known"""


@options
class Trace(TableReader, total=False):
    """Recorded devices."""

    slot_minutes: Positive
    """length of a slot, which is normally one round"""
    days: Positive
    """number of days to read"""
    start: Annotated[str, Field(pattern=r"^\d{4}-\d\d-\d\d( \d\d:\d\d)?$")]
    """date and time of the first slot in quotes, such as '2020-01-29 00:00'"""
    idle: Literal["screen_off", "screen_locked"]
    """what counts as a phone not in use"""
    needs_charging: bool
    """whether a phone must be charging to count as online"""
    clock_tolerance_seconds: NotNegative
    """how far a timestamp may lie before an earlier entry of the file"""
    longest_gap_minutes: Positive
    """time after a record at which the device's state becomes unknown"""
    time_zone: str
    """the devices' time zone, such as America/Los_Angeles; it also applies to dates without a zone"""
    layout: Literal["intervals", "events", "times_by_devices", "devices_by_times"]
    """the table's layout, if it is not detected"""
    device_column: str
    """the column that identifies devices; join several with +, as in site+device"""
    start_column: str
    """the column with the starts of intervals"""
    end_column: str
    """the column with the ends of intervals"""
    duration_column: str
    """the column with the lengths of intervals"""
    time_column: str
    """the column with the times of events, or of the rows of a matrix"""
    state_column: str
    """the column that says whether a device is online"""
    ignore_columns: list[str]
    """columns that do not affect who is online"""
    online: list[str | int | bool]
    """additional values that mean online"""
    offline: list[str | int | bool]
    """additional values that mean offline"""
    intervals: Literal["online", "offline"]
    """a device's state during its intervals; between them it has the opposite state"""
    rows: Literal["samples", "changes", "overlapping"]
    """what the rows of a log are: periodic samples, changes of state, or starts and ends of intervals that overlap"""
    empty_cells: Literal["unknown", "skip"]
    """whether an empty cell means an unknown state, or the previous state continues"""
    unit: TimeUnit
    """the unit of numeric times"""
    duration_unit: TimeUnit
    """the unit of numeric durations"""
    date_format: str
    """the format of dates for strptime, such as '%d/%m/%Y'"""
    crop: bool
    """whether rows may reach outside the days that are read"""
    unknown_outside_rows: bool
    """whether a device's state is unknown at the times that none of its rows covers"""
    device_window: DeviceWindow
    """cuts a window of equal length out of each device's log, such as `{hours: 50, min_online: 0.05}`"""


@options
class Base(_Component, total=False):
    """The clients' own probabilities of being online, before they change over time."""

    probability: Probability
    """every client's probability of being online"""
    labels: Literal["drawn", "realised"]
    """whether to use the label mix that was drawn for a client, or that of its actual samples"""


@options
class Probabilities(_Component, total=False):
    """Probabilities of being online that change over time."""

    base: Base
    """each client's base probability of being online"""
    gamma: Annotated[float, Field(ge=0, le=0.5)]
    """amplitude of the sine wave, relative to the base probability"""
    period: Annotated[float, Field(ge=2)]
    """rounds in a period"""
    threshold: Probability
    """probability below which a client is offline"""
    groups: Count
    """number of groups"""
    window: Count
    """rounds in a group's turn"""
    within: Literal["stationary", "staircase"]
    """whether probabilities are constant during a turn, or drop in its second half"""


@options
class Communities(_Component, total=False):
    """Communities of clients in the graph."""

    count: Count
    """number of communities"""


@options
class Availability(_Component, total=False):
    """Who is online when."""

    probability: Probability | Probabilities
    """probability that a client is online in a round; the kind `independent` takes a component"""
    mean_on: Rounds
    """mean length of an online period, in rounds"""
    mean_off: Rounds
    """mean length of an offline period, in rounds"""
    period: Annotated[float, Field(ge=2)]
    """rounds in a day"""
    low: Probability
    """lowest probability of being online during a day"""
    high: Probability
    """highest probability of being online during a day"""
    phase_spread: Probability
    """share of the globe that the clients are spread over; 0 is one time zone"""
    communities: Communities
    """how the graph is divided into communities"""
    correlation: Probability
    """correlation between the states of two clients of one community"""
    of: "Availability"
    """the availability to rearrange"""
    tied_to: Probabilities
    """probabilities whose order decides which client gets which device; by default they follow the clients' labels"""
    coupling: Probability
    """share of clients that are rearranged by community; the others get random devices"""
    trace: Trace
    """the trace that clients follow"""
    start_slot: Index
    """slot of the trace in the first round, counted from 0"""
    repeat_slot: Index
    """slot with which a run goes on after the last one; at most `start_slot` (default: 0)"""
    unknown: Literal["offline", "online", "drop_device"]
    """what an unknown state means; drop_device leaves out devices that have any"""
    min_coverage: Probability
    """minimum share of slots in which a device's state must be known"""
    drop_never_online: bool
    """whether devices that are offline in all rounds are left out"""
    replacement: Literal["never", "when_needed", "always"]
    """whether clients may share a device"""


@options
class Cohort(_Component, total=False):
    """Which of the online clients a server selects."""

    size: Required[Count]
    """number of clients that are selected in a round, or that train concurrently under the clock `buffered`"""


@options
class DeviceTable(TableReader, total=False):
    """A table with the columns samples_per_second, download_mbps and upload_mbps."""

    ignore_columns: list[str]
    """columns that do not affect the speeds"""


@options
class Devices(_Component, total=False):
    """How fast a server's clients compute and communicate."""

    samples_per_second: Positive
    """training samples that the median device processes in a second"""
    download_mbps: Positive
    """megabits that the median device receives in a second"""
    upload_mbps: Positive
    """megabits that the median device sends in a second"""
    compute_spread: Annotated[float, Field(ge=0, le=5)]
    """standard deviation of the natural logarithm of the compute speed; with 0 all devices are equal"""
    bandwidth_spread: Annotated[float, Field(ge=0, le=5)]
    """standard deviation of the natural logarithm of the bandwidths"""
    device_table: DeviceTable
    """the table of measured devices, whose file is `local.device_table`"""


@options
class Clock(_Component, total=False):
    """When a server's round ends, and what becomes of late clients."""

    deadline: Positive | None
    """maximum seconds from the selection to the end of the round, or null for no deadline"""
    quorum: PositiveShare
    """the round ends once this share of the cohort's size has reported"""
    over_selection: Annotated[float, Field(ge=1, le=100)]
    """the server selects this multiple of the cohort's size"""
    interval: NotNegative
    """minimum seconds between two selections"""
    late: Literal["drop", "partial", "stale"]
    """whether late clients are dropped, send the steps that they have completed, or report in a later round"""
    buffer: Count
    """number of updates after which an asynchronous server takes a step"""
    share: Probability
    """share of the cohort that straggles"""


@options
class Model(_Component, total=False):
    """The network that is trained."""

    channels: list[Count]
    """channels of each convolution or stage"""
    hidden: list[Count]
    """width of each hidden layer"""
    dropout: BelowOne
    """dropout probability"""


@options
class Objective(_Component, total=False):
    """The loss that clients train with, the metrics, and the score that decides."""


@options
class Rule(_Component, total=False):
    """How models are aggregated."""


@options
class Backbone(_Component, total=False):
    """How clients train and what they keep to themselves, under any rule."""


class Choice(StrictModel):
    """Write this mapping in place of a rule's numeric option to choose its value on validation seeds."""

    kind: Literal["best_mean"]
    """chooses the candidate with the best mean score over the seeds; ties go to the smallest"""
    candidates: Annotated[list[float], Field(min_length=2), UNIQUE]
    """the numbers to choose from"""
    seeds: Annotated[list[Index], Field(min_length=1), UNIQUE]
    """seeds of the validation runs, which no experiment of the study may use"""
    tail: PositiveShare
    """share of final rounds over which a score is averaged"""


class Run(StrictModel):
    """What all runs have."""

    study: str
    """the study that the run belongs to"""
    seed: Index
    """seed of all random draws"""
    clients: Count
    """number of clients"""
    dataset: Dataset
    partition: Partition
    model: Model
    training: Training
    rule: Rule
    objective: Objective | None = None
    """the loss, the metrics and the score, or null for classification by accuracy"""
    keep: list[Literal["model", "predictions"]] = []
    """what is saved beside the metrics: the final model or models, and their predictions on the test set"""
    backbone: Backbone | None = None
    """changes to the clients' training that combine with any rule, such as personal models, or null for none"""


class GossipRun(Run):
    """Synchronous gossip: in every round the online clients mix their models and train."""

    engine: Literal["gossip"]
    rounds: Count
    """number of rounds"""
    topology: Topology
    availability: Availability
    order: Annotated[Literal["mix_then_train", "train_then_mix"], by_default("mix_then_train")]
    """order of mixing and training within a round"""
    returning: Annotated[Literal["trains_and_mixes", "only_mixes", "only_trains"], by_default("trains_and_mixes")]
    """what a client does in its first round after an outage"""
    init: Literal["kaiming", "pytorch"] = "kaiming"
    """whether PyTorch's default initial weights are replaced by Kaiming-normal ones, or kept"""
    evaluation: Evaluation
    evaluated: Literal["personal", "clients", "client_mean"] = "personal"
    """each client's model on its own test samples (`personal`) or on the common ones, or the mean model on those"""
    links: Links | None = None
    """how often each link is down for a round, in both directions, or null for never"""
    offline: Literal["idle", "trains", "sends", "sends_and_mixes"] = "idle"
    """what a client still does during an outage"""


class ServerRun(Run):
    """A server and clients: in every round some clients train the global model, and the server aggregates."""

    engine: Literal["server"]
    rounds: Count
    """number of rounds"""
    availability: Availability
    server_learning_rate: Annotated[Positive, by_default(1.0)]
    """the server's learning rate"""
    init: Literal["kaiming", "pytorch"] = "kaiming"
    """whether PyTorch's default initial weights are replaced by Kaiming-normal ones, or kept"""
    head_init: Annotated[Literal["kaiming", "pytorch"], by_default("kaiming")]
    """whether the last linear layer is initialised like the others, or by PyTorch's default"""
    evaluated: Annotated[Literal["global", "client_mean", "personal", "clients"], by_default("global")]
    """the global or the mean model, or each client's on its own test samples (`personal`) or on the common ones"""
    evaluation: ServerEvaluation
    cohort: Cohort | None = None
    """which online clients are selected, or null for all"""
    devices: Devices | None = None
    """the clients' speeds, which make the run simulate time in seconds instead of rounds"""
    clock: Clock | None = None
    """when a round ends; with null, the server waits for all selected clients"""
    slot_minutes: Annotated[float, Field(ge=0.001)] = SLOT_MINUTES
    """with devices, the length of one slot of the availability; a trace sets its own"""
    slots: Count = SLOTS
    """with devices, the number of slots after which the availability repeats; for a trace, the default is its length"""
    topology: Topology | None = None
    """only for an availability that follows the communities of a graph"""

    @property
    def has_fleet(self) -> bool:
        """Whether the run has a cohort, devices or a clock."""
        return bool(self.cohort or self.devices or self.clock)

    @property
    def evaluates_clients(self) -> bool:
        """Whether the accuracy of each client is measured."""
        return self.has_fleet if self.evaluation.by_client is None else self.evaluation.by_client


class EventsRun(Run):
    """Asynchronous gossip: every node works at its own pace, and links lose parts of the models."""

    engine: Literal["events"]
    horizon: Positive | None = None
    """length of the run in virtual seconds; required without `rounds`"""
    rounds: Count | None = None
    """length of the run in rounds, in place of `horizon`; the run is then evaluated like those of the other engines"""
    round_seconds: Positive | None = None
    """virtual seconds of one round, or slot of a trace; required with `rounds` or `availability`"""
    availability: Availability | None = None
    """who is online in each round, or null for everyone"""
    topology: Topology
    links: Links
    speeds: Speeds
    channel: Channel
    init: Annotated[Literal["kaiming", "pytorch"], by_default("pytorch")]
    """whether PyTorch's default initial weights are replaced by Kaiming-normal ones, or kept"""
    chunk: Annotated[Count, by_default(350)]
    """number of parameters in a chunk, which arrives whole or not at all"""
    fill_at: Annotated[Literal["aggregation", "reception"], by_default("aggregation")]
    """when missing chunks are filled from the receiver's model"""
    exchange: Annotated[Literal["all", "parameters"], by_default("all")]
    """what a message holds: parameters and running statistics, or parameters alone"""
    evaluation: EventsEvaluation
    evaluated: Literal["personal", "clients", "client_mean"] = "clients"
    """each node's model on its own test samples (`personal`) or on the common ones, or the mean model on those"""

    @property
    def seconds(self) -> float:
        """The length of the run in virtual seconds, however it is given."""
        return self.horizon or (self.rounds or 0) * (self.round_seconds or 0)

    @property
    def evaluations(self) -> int:
        """The number of evaluations on time, including the one at the end."""
        return int(-(-(self.rounds or self.seconds) // self.evaluation.every))


RUNS: dict[str, type[Run]] = {"gossip": GossipRun, "server": ServerRun, "events": EventsRun}
DEFAULTS: dict[str, Any] = {k: v.default for k, v in Training.model_fields.items() if not v.is_required()}
