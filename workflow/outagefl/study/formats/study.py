"""The model of a study: its setting, methods, experiments and their analysis.

Users read the docstrings of these models and the descriptions of their fields, in error messages and in editors.
"""

from collections.abc import Callable
from functools import cache
from typing import Annotated, Any, Literal, Self

from pydantic import ConfigDict, Field, WrapValidator, model_validator

from outagefl.study import spec
from outagefl.study.formats.annotations import DUMP_AS_IS, Part, ValidatedAs, field_annotations, mapping_type, relaxed
from outagefl.study.formats.base import BadKeyError, Distinct, FileModel, Some, Text, Unset, keys_matching
from outagefl.study.formats.claim import PROTOCOLS
from outagefl.study.formats.result import NamedResult
from outagefl.study.formats.tune import Tune
from outagefl.study.margins import DEFAULT_MARGIN
from outagefl.study.spec import Count, Index, Positive

Levels = Annotated[Some[Any], Field(description="a list of the values this factor takes")]
Preset = Annotated[
    dict[str, Any],
    Field(description="a mapping of keys, dotted if they are nested (training.clip_norm), to values"),
]

COMPONENT = "a name, or a mapping with a kind and its options"
NAME = "up to 60 lower-case letters, digits and underscores"
TAIL = 0.1  # the default for a study that has neither tail nor last_rounds
CHOICE_SEEDS = [1000]  # the default seeds of the runs from which an unpublished value is chosen
SEEDS = "a number of seeds (100, 101, …) or a list of them"
# The fields of a run that a setting may not hold, because they come from the study, a method or an experiment.
NO_SETTING = ("study", "engine", "seed", "rule")


class Setting(FileModel):
    """Fields of runs, and the presets that they take."""

    model_config = ConfigDict(extra="allow")  # the fields of runs, which ``CheckedSetting`` validates

    task: str = Field(default="", description="a name under presets.task")
    protocol: str = Field(default="", description="a name under presets.protocol")


@cache
def _setting_type(model: type[Setting]) -> Any:
    """Return the type that validates the keys of a setting, for whichever engine, and then builds the model."""
    of_runs = {key: field for run in spec.RUNS.values() for key, field in field_annotations(run).items()}
    fields = {key: relaxed(field) for key, field in of_runs.items() if key not in NO_SETTING}
    fields["evaluated"] = relaxed(field_annotations(spec.ServerRun)["evaluated"])  # it has the values of all engines
    fields["links"] = relaxed(field_annotations(spec.GossipRun)["links"])  # which may be null
    fields["evaluation"] = dict[str, Any]  # its keys depend on the engine, so they are validated with each run

    def build(value: Any, validate: Callable[[Any], Any]) -> Setting:
        validate(value)
        return model.model_validate(value)  # from the value as it was written, in which 1 has not become 1.0

    mapping = mapping_type(model, field_annotations(model) | fields)
    return Annotated[mapping, WrapValidator(build, json_schema_input_type=model), DUMP_AS_IS]


CheckedSetting = Annotated[Setting, ValidatedAs(_setting_type)]


class Named(FileModel):
    """Short names of components, by family."""

    dataset: dict[str, Part[spec.Dataset]] = Field(default={})
    partition: dict[str, Part[spec.Partition]] = Field(default={})
    topology: dict[str, Part[spec.Topology]] = Field(default={})
    links: dict[str, Part[spec.Links]] = Field(default={})
    speeds: dict[str, Part[spec.Speeds]] = Field(default={})
    channel: dict[str, Part[spec.Channel]] = Field(default={})
    availability: dict[str, Part[spec.Availability]] = Field(default={})
    trace: dict[str, Part[spec.Trace]] = Field(default={})
    probability: dict[str, Part[spec.Probabilities]] = Field(default={})
    base: dict[str, Part[spec.Base]] = Field(default={})
    communities: dict[str, Part[spec.Communities]] = Field(default={})
    cohort: dict[str, Part[spec.Cohort]] = Field(default={})
    devices: dict[str, Part[spec.Devices]] = Field(default={})
    clock: dict[str, Part[spec.Clock]] = Field(default={})
    model: dict[str, Part[spec.Model]] = Field(default={})
    backbone: dict[str, Part[spec.Backbone]] = Field(default={})


class Component(FileModel):
    """A mapping with a kind and its options."""

    model_config = ConfigDict(extra="allow")

    kind: str


class RuleOptions(Component):
    """A rule's options. A missing kind is told later, with the kinds that the engine has."""

    kind: str = ""


class Style(FileModel):
    """How a method or a factor's level is shown."""

    label: Text | Unset = Field(default=None, description="its name in tables and figures")
    colour: Annotated[str, Field(pattern="^#[0-9a-fA-F]{6}$")] | Unset = Field(
        default=None, description="a colour in quotes, such as '#0173b2'"
    )
    dash: Annotated[str, Field(pattern=r"^(-|--|-\.|:)$")] | Annotated[list[Positive], Field(min_length=2)] | Unset = (
        Field(default=None, description="its line: '-', '--', '-.', ':', or a list of lengths of dashes and gaps")
    )

    @model_validator(mode="after")
    def _has_gaps(self) -> Self:
        if isinstance(self.dash, list) and len(self.dash) % 2:
            raise BadKeyError("dash", self.dash, "a gap after every dash")
        return self


class Choose(FileModel):
    """A value that the paper does not publish. It is chosen once, and then serves the method in all experiments."""

    key: Literal[
        "training.learning_rate",
        "training.momentum",
        "training.weight_decay",
        "training.clip_norm",
        "server_learning_rate",
    ] = Field(description="the key whose value is chosen; a method, preset or factor that sets it keeps its own value")
    candidates: Annotated[Distinct[float], Field(min_length=2)] = Field(
        description="a list of two or more different numbers; the one with the best mean score is chosen"
    )
    grid: Distinct[float] = Field(
        default=[],
        description="a list of all values that the paper searches; you get a warning if an untried one may be better",
    )
    setting: CheckedSetting | Unset = Field(
        default=None, description="keys that override the study's setting in the runs of the candidates"
    )
    seeds: Some[Index] = Field(default=CHOICE_SEEDS, description="a list of seeds that no experiment of the study uses")
    tail: Positive = Field(default=TAIL, description="the last rounds over which candidates are scored, as in analysis")
    chosen: float | Unset = Field(
        default=None,
        description="the candidate that was chosen earlier; if it is given, the candidates are not trained",
    )

    @model_validator(mode="after")
    def _check_values(self) -> Self:
        if self.chosen is not None and self.chosen not in self.candidates:
            raise BadKeyError("chosen", self.chosen, f"one of the candidates, {self.candidates}")
        if self.grid and not set(self.candidates).issubset(self.grid):
            raise BadKeyError("candidates", self.candidates, f"numbers of the grid, {self.grid}")
        return self


class Method(Style):
    """A rule, and what its runs have in place of the setting's."""

    rule: str | RuleOptions = Field(description=COMPONENT)
    engine: str | Unset = Field(
        default=None, description=f"one of {', '.join(spec.RUNS)}: the engine of this method, if not the study's"
    )
    availability: Part[spec.Availability] | Unset = Field(
        default=None, description="the availability of this method only"
    )
    training: Part[spec.Training] | Unset = Field(
        default=None, description="training keys that apply to this method only"
    )
    server_learning_rate: Positive | Unset = Field(
        default=None, description="a number above 0: the server's learning rate"
    )
    cohort: Part[spec.Cohort] | Unset = Field(default=None, description="the client selection of this method only")
    clock: Part[spec.Clock] | Unset = Field(default=None, description="how a round ends, for this method only")
    rounds: Count | Unset = Field(
        default=None, description="the number of rounds of this method only, in a setting with devices"
    )
    choose: Choose | Unset = Field(default=None, description="a value that the paper omits, and how it is chosen")
    backbone: Part[spec.Backbone] | Unset = Field(default=None, description="the backbone of this method only")


class Targets(FileModel):
    """Every (rounds between evaluations) and accuracy (a list of target scores)."""

    every: Count = Field(description="a whole number, 1 or more")
    accuracy: list[float] = Field(min_length=1)


class Analysis(FileModel):
    """How runs are scored, compared and shown."""

    score: str = Field(default="", description="the name of the score in text, such as test accuracy")
    baseline: str | Some[str] = Field(
        default="", description="the method every other one is compared with, or a list of such methods"
    )
    tail: Positive | Unset = Field(
        default=None,
        description=(
            "the final rounds over which a score is averaged: a share of all rounds if at most 1, otherwise a"
            " number of rounds"
        ),
    )
    last_rounds: Count | Unset = Field(
        default=None,
        description="a whole number, 1 or more: how many of the last rounds a score is averaged over, in place of tail",
    )
    equivalence_margin: Positive | Unset = Field(
        default=None,
        description="the largest difference in score that is negligible, above 0; the default is in percentage "
        "points, and applies only to scores in %",
    )
    figures: Distinct[str] = Field(default=[], description="a list of names of figures")
    tables: Distinct[str] = Field(default=[], description="a list of names of tables")
    metrics: Some[Literal["train", "test", "loss", "AUC"]] | Unset = Field(
        default=None,
        description="columns of the accuracy table: the score on training and test data, loss, area under the curve",
    )
    aided: Distinct[str] = Field(
        default=[], description="a list of names of methods that tables leave out when they mark the best"
    )
    left_out: dict[str, str] = Field(
        default={}, description="a mapping of methods that the table `ranking` omits to the reason"
    )
    published: str | None = Field(default=None, description="the path of a table of published values")
    curves: str | None = Field(default=None, description="the path of a table of published curves")
    control: str = Field(
        default="", description="the control method: the baseline without its additions to plain averaging"
    )
    level: str = Field(default="", description="the numeric factor on the x axis of figures such as accuracy_by_level")
    levels: Annotated[Distinct[str], Field(min_length=2, max_length=2)] | Unset = Field(
        default=None, description="a list of two numeric factors, for the figure gain_by_two_factors"
    )
    target: float | Unset = Field(default=None, description="a number: the score to reach, such as an accuracy in %")
    chance: float | Unset = Field(default=None, description="a number: the score at chance level")
    targets: dict[str, Targets] = Field(
        default={},
        description="a mapping of data sets to `accuracy`, a list of target scores, and `every`, the rounds between "
        "checks",
    )

    @model_validator(mode="after")
    def _scores_one_way(self) -> Self:
        if self.tail and self.last_rounds:
            raise BadKeyError("tail", self.tail, "tail or last_rounds, not both")
        return self


class StudyAnalysis(Analysis):
    """The analysis of every experiment."""

    equivalence_margin: Positive = Field(
        default=DEFAULT_MARGIN, description=Analysis.model_fields["equivalence_margin"].description
    )
    percent_margin: Positive = Field(
        default=DEFAULT_MARGIN,
        description="a number above 0: the default of equivalence_margin for scores in %; an override of the objective "
        "keeps the study's margin here",
    )


class Calibration(FileModel):
    """How close the baselines must come to their published values before a claim gets a verdict."""

    baselines: Distinct[str] = Field(
        default=[],
        description="a list of the baseline methods; by default, all except those that a claim is about",
    )
    points: Positive = Field(
        default=2,
        description="a number above 0: by how much a score may differ; the default is in percentage points, and "
        "applies only to scores in %",
    )
    round_factor: Annotated[float, Field(ge=1)] = Field(
        default=2, description="a number, 1 or more: the factor by which the rounds to a target may differ"
    )


class Experiment(FileModel):
    """An experiment that the study has, or a new one with a title and methods."""

    title: str = Field(description="its heading in the report")
    skip: bool = Field(default=False, description="whether it is declared and checked but not run")
    audit: bool = Field(
        default=False, description="whether it is our addition to the paper, which is trained only on request"
    )
    appendix: bool = Field(
        default=False, description="whether only the paper's appendix needs it, so that it is trained only on request"
    )
    shows_collapse_in: Distinct[str] = Field(
        default=[],
        description="a list of experiments that may lack this one's methods, which collapse; selecting their claims "
        "about these methods trains this one too",
    )
    factors: dict[str, Levels] = Field(
        default={}, description="a mapping of dotted keys of the setting to lists of values"
    )
    methods: Some[str] = Field(description="a list of methods of the study")
    method_settings: dict[str, dict[str, Any]] = Field(
        default={}, description="a mapping of methods to settings that override theirs in this experiment"
    )
    seeds: Count | Some[Index] | Unset = Field(default=None, description=SEEDS)
    setting: CheckedSetting | Unset = Field(default=None, description="keys that override the study's setting")
    tune: Tune | Unset = Field(default=None, description="a mapping with a search space, for equal tuning")
    analysis: Analysis | Unset = Field(default=None, description="keys that override the study's analysis")


class Paper(FileModel):
    """The paper that a study reproduces."""

    title: Text = Field(description="its title")
    authors: Some[Text] = Field(description="a list of the names of its authors")
    url: Annotated[str, Field(pattern=r"^https?://\S+$")] = Field(
        default="", description="its address, beginning with https://"
    )


class Study(FileModel):
    """A study, with title, engine, setting, methods and experiments."""

    title: str = Field(description="its heading in the report")
    paper: Paper | Unset = Field(default=None, description="the title, authors and url of the paper, for the report")
    idea: str = Field(default="", description="what its method does, in one sentence for the summary and the report")
    engine: str = Field(description=f"one of {', '.join(spec.RUNS)}")
    own_settings: bool | Unset = Field(
        default=None,
        description=(
            "true or false: whether the settings are your own and not a paper's, so that claims need equal tuning; by "
            "default they are, unless the study has published values or a claim with a quote"
        ),
    )
    demonstration: str = Field(
        default="",
        description="an explanation of why the study cannot match the paper's settings; its claims then get no verdict",
    )
    caveats: str = Field(default="", description="a paragraph that the report shows above its results")
    protocols: Some[str] = Field(
        default=list(PROTOCOLS),
        description=(
            "a list of the protocols under which claims are judged; the verdict is that of `paper`, or else "
            "of the first"
        ),
    )
    styles: dict[str, Style] = Field(
        default={}, description="a mapping of methods and factor levels to their label, colour and dash"
    )
    setting: CheckedSetting = Field(
        description="the fields of its runs, and the presets to use for `task` and `protocol`"
    )
    named: Named | Unset = Field(
        default=None,
        description="short names for components, by family, such as {model: {small: {kind: mlp, hidden: [32]}}}",
    )
    presets: dict[str, dict[str, Preset]] = Field(
        default={}, description="named groups of settings, which a key such as `task` or `protocol` selects"
    )
    methods: dict[str, Method] = Field(min_length=1, description="a mapping of names to methods")
    standard_methods: Some[str] | Unset = Field(
        default=None,
        description="a list of methods to take from config/rank/methods.yaml; an entry under methods changes one",
    )
    use_choices: bool = Field(
        default=True, description="true or false: whether to use the values that methods determine with `choose`"
    )
    seeds: Count | Some[Index] = Field(default=5, description=SEEDS)
    looks: Distinct[Count] = Field(
        default=[],
        description="a list of numbers of seeds, one for each interim analysis of undecided headline claims",
    )
    analysis: StudyAnalysis | Unset = Field(default=None, description="the analysis of every experiment")
    calibration: Calibration | Unset = Field(
        default=None,
        description="how closely baselines must match their published values; overrides cannot change this",
    )
    theory: Annotated[
        dict[str, Component], keys_matching("^[a-z][a-z0-9_]{0,59}(?<!_values)$", f"{NAME}, not ending in _values")
    ] = Field(default={}, description="a mapping of names to theory checks, each a kind and its options")
    experiments: Annotated[dict[str, Experiment], keys_matching("^[a-z][a-z0-9_]{0,59}$", NAME)] = Field(
        min_length=1, description="a mapping of names to experiments"
    )
    results: Annotated[dict[str, NamedResult], keys_matching("^[a-z][a-z0-9_]{0,59}$", NAME)] = Field(
        default={}, description="a mapping of names such as table_2 to the paper's tables and figures, in its order"
    )
    add_to: dict[str, Some[str]] = Field(
        default={},
        description="a mapping of results such as table_2 to lists of further methods to show and compare in them",
    )
