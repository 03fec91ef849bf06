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
from typing import Annotated, Any, Literal, Required

from pydantic import BaseModel, ConfigDict, Field, GetCoreSchemaHandler, GetJsonSchemaHandler, with_config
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


class Training(StrictModel):
    """How a client trains in a round, or each time it is active."""

    steps: Count
    """batches or epochs, as unit says, that a client trains at a time"""
    unit: Literal["batches", "epochs"] = "batches"
    """what the steps count"""
    batch_size: Count
    """images in a batch"""
    learning_rate: Positive
    """the clients' step size"""
    schedule: Literal["constant", "inverse_sqrt"] = "constant"
    """the learning rate over the rounds: constant, or divided by the root of t/10 + 1 in round t, counted from 0"""
    clip_norm: Positive | None = None
    """the largest norm that the gradient of a step may have, or null for any"""
    order: Literal["fresh", "persistent", "whole_epochs"] = "fresh"
    """images in a new order every round, or in one that goes on across rounds: in full batches, or with all images"""
    augmentation: Literal["none", "image", "batch"] = "none"
    """random crops of training images: none, of each image, or of each batch as a whole"""
    flip: bool = True
    """whether cropped images are also mirrored at random"""
    optimiser: Literal["sgd", "adam"] = "sgd"
    """the optimiser of every client"""
    momentum: BelowOne = 0
    """the momentum of sgd"""
    nesterov: bool = False
    """whether the momentum is Nesterov's"""
    weight_decay: NotNegative = 0
    """the share of the parameters that is added to their gradient"""
    precision: Literal["float32", "tf32", "bf16"] = "float32"
    """the arithmetic of networks: float32, or on a GPU TF32, or bfloat16 in training, also for convolutions on a CPU"""


class Evaluation(StrictModel):
    """When clients are evaluated."""

    every: Annotated[Count, by_default(5)]
    """rounds from one evaluation to the next; the last round is always evaluated"""


class ServerEvaluation(Evaluation):
    """When the server's model is evaluated, and on which images."""

    last: Annotated[Index, by_default(0)] = 0
    """rounds at the end in which there are more evaluations"""
    last_every: Annotated[Count, by_default(1)] = 1
    """rounds from one evaluation to the next among these last ones"""
    train_images: Annotated[Count | None, by_default(None)]
    """training images that the model is evaluated on beside all test images, or null for all"""
    by_client: bool | None = None
    """whether each client's accuracy is measured, too; null means only in runs with a cohort, devices or a clock"""


class EventsEvaluation(StrictModel):
    """When nodes are evaluated."""

    every: Annotated[Count, by_default(50)]
    """virtual seconds from one evaluation to the next"""
    clock: Annotated[Literal["seconds", "events"], by_default("seconds")]
    """evaluate after exactly so many seconds, or after the first event that is so much later"""
    images: Count | None = None
    """common test images that nodes are evaluated on, the same in every evaluation, or null for all"""


@options
class Dataset(_Component, total=False):
    """Samples and their targets."""

    targets: Literal["classes", "numbers", "tokens"]
    """what is predicted; the packaged objectives set it, so only an objective of your own needs it (`classes`)"""
    test_share: Annotated[float, Field(gt=0, lt=1)]
    """share of each writer or user held out for tests, or else of each class; 0.2 for your own data"""
    image_size: Count
    """pixels of each side that images are averaged down to"""
    class_folder: Literal["outer", "inner"]
    """which of nested folders names the class of an image"""
    channel_axis: Literal["first", "last"]
    """where the images of an array or TIFF stack have their channels, if its shape does not tell"""
    alpha_channel: Literal["white", "drop", "keep"]
    """whether image files with alpha are put on white (the default), lose it, or keep it as a channel of data"""
    masks: Literal["drop", "keep"]
    """whether files named like segmentation masks are left out (the default, with a warning) or classified"""
    pixel_min: Annotated[float, Field(allow_inf_nan=False)]
    """value that becomes black in images of more than 8 bits (0); needs `pixel_max`"""
    pixel_max: Annotated[float, Field(allow_inf_nan=False)]
    """value that becomes white in images of more than 8 bits; higher ones are clipped"""
    label_column: str | Annotated[list[str], Field(min_length=1)]
    """column of a table that holds the classes, or one or more columns of numbers to predict (`label`)"""
    user_column: str
    """column that says whose sample a row is, for the partition `by_user` (`user`, if there is one)"""
    split_column: str
    """column that says `train` or `test`"""
    text_column: str
    """column of texts that are the samples, with a token for each character"""
    image_column: str
    """column with the file names or stems of images, if several columns could be it"""
    ignore_columns: list[str]
    """columns that are not features"""
    label_file: str
    """path of the table of labels within a folder of images, if there are several tables"""
    standardise: bool
    """whether features get mean 0 and variance 1 in the training part (true for tables, otherwise false)"""
    length: Annotated[int, Field(ge=1, le=100_000)]
    """characters that texts are cut or padded to, at their start (the longest training text, at most 256)"""
    integers: Literal["tokens", "features"]
    """whether an array of integers holds sequences of tokens or numeric features"""
    vocabulary: Annotated[int, Field(ge=1, le=10_000_000)]
    """number of different tokens in arrays, which count from 0 (the largest token plus 1)"""
    padding: Annotated[int, Field(ge=0)]
    """token that pads sequences, and is neither read nor predicted if the targets are tokens"""
    decimal: Literal[".", ","]
    """decimal mark of a table, if its numbers do not tell"""
    encoding: str
    """encoding of a table in a text file, such as `cp1252`, if it is not detected"""
    sheet: str | int
    """name of the sheet to read in a workbook"""


@options
class Partition(_Component, total=False):
    """Which client has which samples."""

    alpha: Positive
    """concentration of the Dirichlet distribution; the smaller, the more clients differ"""
    by: Literal["user", "quantile"]
    """what takes the place of the classes: the values of `dataset.user_column`, or quantiles of a numeric target"""
    quantiles: Annotated[int, Field(ge=2)]
    """groups of equal size into which `by: quantile` sorts the samples (10)"""
    test_images: Count
    """test images of every client, with the label mix of its training images"""
    class_groups: Count
    """groups of classes; each group of clients has the images of one"""
    shards: Count
    """shards of every client, which are cut from the images sorted by class"""
    min_images: Count
    """training images that a writer must have to be a client"""
    min_samples: Count
    """training samples that a user must have to be a client (1)"""


@options
class Topology(_Component, total=False):
    """Who can talk to whom."""

    degree: Positive
    """neighbours of a client, on average where the graph is random"""
    neighbors: Count
    """nearest clients on a ring that each one is joined to before edges move; an even number"""
    rewiring: Probability
    """probability that an edge moves to a random client"""
    attachments: Count
    """earlier clients that each new one is joined to"""
    cycle: bool
    """whether the edges i → i + 1 are added"""
    both_ways: bool
    """whether each client also sends to the one before it"""


@options
class Links(_Component, total=False):
    """How much the links lose."""

    loss: Probability
    """probability that a chunk is lost"""
    low: Probability
    """smallest loss rate of a link"""
    high: Probability
    """largest loss rate of a link"""


@options
class Speeds(_Component, total=False):
    """How often clients are active."""

    intervals: Annotated[list[Positive], Field(min_length=1)]
    """virtual seconds between the activations of a client; each entry is that of equally many clients"""


@options
class Channel(_Component, total=False):
    """Which chunks of a message are lost."""

    mean_burst: Annotated[float, Field(ge=1)]
    """chunks in a row that are lost in a burst, on average"""


@options
class Trace(_Component, total=False):
    """Recorded devices."""

    slot_minutes: Positive
    """minutes in a slot; a round takes one"""
    days: Positive
    """days that are read"""
    start: Annotated[str, Field(pattern=r"^\d{4}-\d\d-\d\d( \d\d:\d\d)?$")]
    """date and time of the first slot in quotes, such as '2020-01-29 00:00'"""
    idle: Literal["screen_off", "screen_locked"]
    """what counts as a phone not in use"""
    clock_tolerance_seconds: NotNegative
    """seconds that an event may be earlier than one before it in the file"""
    longest_gap_minutes: Positive
    """minutes after which a record no longer tells the state"""
    time_zone: str
    """where the devices were, such as America/Los_Angeles; the zone of dates that name none"""
    layout: Literal["intervals", "events", "times_by_devices", "devices_by_times"]
    """the layout of a table whose columns do not tell it"""
    device_column: str
    """the column with the names of devices; several that name them together as in site+device"""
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
    """columns that have no bearing on who is online"""
    online: list[str | int | bool]
    """values that mean online, beside the usual ones"""
    offline: list[str | int | bool]
    """values that mean offline, beside the usual ones"""
    intervals: Literal["online", "offline"]
    """what a device is during its intervals; between them it is the other"""
    rows: Literal["samples", "changes", "overlapping"]
    """what the rows of a log are: periodic samples, changes of state, or starts and ends of intervals that overlap"""
    empty_cells: Literal["unknown", "skip"]
    """whether an empty cell is an unknown state, or is skipped so that the state before it holds"""
    unit: TimeUnit
    """the unit of times that are numbers"""
    duration_unit: TimeUnit
    """the unit of durations that are numbers"""
    decimal: Literal[".", ","]
    """the decimal mark"""
    date_format: str
    """the form of dates as for strptime, such as '%d/%m/%Y'"""
    crop: bool
    """whether rows may reach outside the days that are read"""
    encoding: str
    """the encoding of a text file, such as cp1251"""
    sheet: str | int
    """the name of the sheet in a workbook"""


@options
class Base(_Component, total=False):
    """The clients' own probabilities of being online, before they change over time."""

    probability: Probability
    """probability of every client"""
    labels: Literal["drawn", "realised"]
    """label mix that a client's probability follows: as drawn for it, or that of the images it got"""


@options
class Probabilities(_Component, total=False):
    """Probabilities of being online that change over time."""

    base: Base
    """the clients' own probabilities"""
    gamma: Annotated[float, Field(ge=0, le=0.5)]
    """how far probabilities swing"""
    period: Annotated[float, Field(ge=2)]
    """rounds in a period"""
    threshold: Probability
    """probability below which a client is offline"""
    groups: Count
    """groups of clients that take turns"""
    window: Count
    """rounds in a group's turn"""
    within: Literal["stationary", "staircase"]
    """probabilities within a turn: the same all the time, or lower in its second half"""


@options
class Communities(_Component, total=False):
    """Communities of clients in the graph."""

    count: Count
    """number of communities"""


@options
class Availability(_Component, total=False):
    """Who is online when."""

    probability: Probability | Probabilities
    """probability that a client is online in a round; for the kind independent a component that has one for each"""
    mean_on: Rounds
    """rounds that a client stays online, on average"""
    mean_off: Rounds
    """rounds that a client stays offline, on average"""
    period: Annotated[float, Field(ge=2)]
    """rounds in a day"""
    low: Probability
    """smallest probability of the day"""
    high: Probability
    """largest probability of the day"""
    phase_spread: Probability
    """share of the globe that the clients are spread over; 0 is one time zone"""
    communities: Communities
    """communities that outages go with"""
    correlation: Probability
    """correlation between the states of two clients of one community"""
    of: "Availability"
    """the availability whose devices are given to clients by community"""
    coupling: Probability
    """share of clients whose devices are in the order of the communities"""
    trace: Trace
    """the trace that clients follow"""
    start_slot: Index
    """slot of the trace in the first round, counted from 0"""
    unknown: Literal["offline", "online", "drop_device"]
    """what an unknown state means; drop_device leaves out devices that have any"""
    min_coverage: Probability
    """share of slots that must be known of a device"""
    drop_never_online: bool
    """whether devices that are offline in all rounds are left out"""
    replacement: Literal["never", "when_needed", "always"]
    """whether clients may share a device"""


@options
class Cohort(_Component, total=False):
    """Which of the online clients a server selects."""

    size: Required[Count]
    """clients that are selected in a round, or that train at the same time under the clock `buffered`"""


@options
class DeviceTable(_Component, total=False):
    """A table with the columns samples_per_second, download_mbps and upload_mbps."""

    decimal: Literal[".", ","]
    """decimal mark, if the numbers do not tell"""
    encoding: str
    """encoding of a text file, such as `cp1252`, if it is not detected"""
    sheet: str | int
    """name of the sheet to read in a workbook"""
    ignore_columns: list[str]
    """further columns that have no bearing on the speeds"""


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
    """the same for the bandwidths"""
    device_table: DeviceTable
    """the table of measured devices, whose file is `local.device_table`"""


@options
class Clock(_Component, total=False):
    """When a server's round ends, and what becomes of late clients."""

    deadline: Positive | None
    """seconds from the selection to the end of the round at the latest, or null for no deadline"""
    quorum: PositiveShare
    """share of the cohort's size whose updates end the round"""
    over_selection: Annotated[float, Field(ge=1, le=100)]
    """factor by which more clients are selected than the cohort's size"""
    interval: NotNegative
    """seconds from one selection to the next at the least"""
    late: Literal["drop", "partial", "stale"]
    """whether late clients are dropped, send the steps that they have completed, or report in a later round"""
    buffer: Count
    """updates after which an asynchronous server takes a step"""
    share: Probability
    """share of the cohort that straggles"""


@options
class Model(_Component, total=False):
    """The network that is trained."""

    channels: list[Count]
    """channels of each convolution or stage"""
    hidden: list[Count]
    """width of each hidden linear layer"""
    dropout: BelowOne
    """probability that a number is dropped"""


@options
class Objective(_Component, total=False):
    """The loss that clients train with, the metrics, and the score that decides."""


@options
class Rule(_Component, total=False):
    """How models are aggregated."""


class Choice(StrictModel):
    """A number of a rule that is chosen on validation seeds. This mapping stands in the number's place."""

    kind: Literal["best_mean"]
    """how it is chosen: the candidate with the highest mean score over the seeds, of equals the smallest"""
    candidates: Annotated[list[float], Field(min_length=2), UNIQUE]
    """the numbers to choose from, all different"""
    seeds: Annotated[list[Index], Field(min_length=1), UNIQUE]
    """seeds of the validation runs, which no experiment of the study may have"""
    tail: PositiveShare
    """the last part of the rounds that a score is averaged over"""


class Run(StrictModel):
    """What all runs have."""

    study: str
    """the study that the run belongs to"""
    seed: Index
    """seed of all that is random"""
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


class GossipRun(Run):
    """Synchronous gossip: in every round the clients online mix their models and train."""

    engine: Literal["gossip"]
    rounds: Count
    """number of rounds"""
    topology: Topology
    availability: Availability
    order: Annotated[Literal["mix_then_train", "train_then_mix"], by_default("mix_then_train")]
    """what a round begins with"""
    returning: Annotated[Literal["trains_and_mixes", "only_mixes", "only_trains"], by_default("trains_and_mixes")]
    """what a client does in its first round back"""
    init: Literal["kaiming", "pytorch"] = "kaiming"
    """how layers with PyTorch's default weights start: with Kaiming's normal weights, or as they are"""
    evaluation: Evaluation


class ServerRun(Run):
    """A server and clients: in every round some clients train the global model, and the server aggregates."""

    engine: Literal["server"]
    rounds: Count
    """number of rounds"""
    availability: Availability
    server_learning_rate: Annotated[Positive, by_default(1.0)]
    """the server's step size"""
    init: Literal["kaiming", "pytorch"] = "kaiming"
    """how layers with PyTorch's default weights start: with Kaiming's normal weights, or as they are"""
    head_init: Annotated[Literal["kaiming", "pytorch"], by_default("kaiming")]
    """how the last linear layer starts: as the others do, or by PyTorch's default"""
    evaluated: Annotated[Literal["global", "client_mean", "personal"], by_default("global")]
    """what is measured: the global model, the mean of those that clients keep, or each client on its own samples"""
    evaluation: ServerEvaluation
    cohort: Cohort | None = None
    """which online clients are selected, or null for all"""
    devices: Devices | None = None
    """the clients' speeds, with which time is simulated in seconds; with null every round takes one unit"""
    clock: Clock | None = None
    """when a round ends, or null for when its last client has reported"""
    slot_minutes: Annotated[float, Field(ge=0.001)] = SLOT_MINUTES
    """with devices, the minutes that one row of the availability lasts; a trace has its own"""
    slots: Count = SLOTS
    """with devices, the rows of the availability that are drawn, after which they repeat; a trace's days by default"""

    @property
    def has_fleet(self) -> bool:
        """Whether the run has a cohort, devices or a clock."""
        return bool(self.cohort or self.devices or self.clock)

    @property
    def evaluates_clients(self) -> bool:
        """Whether the accuracy of each client is measured."""
        return self.has_fleet if self.evaluation.by_client is None else self.evaluation.by_client


class EventsRun(Run):
    """Asynchronous gossip over links that lose parts of models: every node acts by a clock of its own."""

    engine: Literal["events"]
    horizon: Positive
    """length of the run in virtual seconds"""
    topology: Topology
    links: Links
    speeds: Speeds
    channel: Channel
    init: Annotated[Literal["kaiming", "pytorch"], by_default("pytorch")]
    """how layers with PyTorch's default weights start: with Kaiming's normal weights, or as they are"""
    chunk: Annotated[Count, by_default(350)]
    """numbers in a chunk, which arrives whole or not at all"""
    fill_at: Annotated[Literal["aggregation", "reception"], by_default("aggregation")]
    """when missing chunks are filled from the receiver's model"""
    exchange: Annotated[Literal["all", "parameters"], by_default("all")]
    """what a message holds: parameters and running statistics, or parameters alone"""
    evaluation: EventsEvaluation


RUNS: dict[str, type[Run]] = {"gossip": GossipRun, "server": ServerRun, "events": EventsRun}
DEFAULTS: dict[str, Any] = {k: v.default for k, v in Training.model_fields.items() if not v.is_required()}
