"""The base class of the result steps in ``kinds``."""

from abc import ABC, abstractmethod
from collections.abc import Iterable, Mapping
from dataclasses import dataclass, field, fields
from enum import Enum, auto
from typing import Any, ClassVar, Self

from outagefl.execution.cache.fingerprint import Code, step_code
from outagefl.execution.provenance.steps import CURRENT, ProjectFolder, Step, recording, script_step

FORMATS = {"table": ("csv", "tex", "html"), "figure": ("pdf", "png")}
PUBLISHED = ("published", "curves")  # the keys of an analysis that name files


class Role(Enum):
    """Where a field of a result step is kept."""

    SETTING = auto()  # in the record; if it changes, Snakemake makes the step again
    OPTIONAL_SETTING = auto()  # likewise, but it is left out while it is empty
    WILDCARD = auto()  # in the record, as a part of what the step is about
    UNRECORDED = auto()  # not in the record, such as a list of input files, which the record has anyway


# The metadata that give a field another role than that of a setting.
OPTIONAL = {"role": Role.OPTIONAL_SETTING}
WILDCARD = {"role": Role.WILDCARD}
UNRECORDED = {"role": Role.UNRECORDED}


class OnePer(Enum):
    """What has exactly one step of a kind."""

    EXPERIMENT = auto()
    SCALE = auto()


@dataclass(frozen=True, kw_only=True)
class ResultStep(ABC):
    """A step that writes results: what it is about, its settings, its files, and how to make them.

    A field is a setting unless its metadata say otherwise. Fields hold only what JSON can, because they travel to jobs
    on a cluster. Labels and colours are taken from the setting ``styles``, if a step has it.

    Attributes:
        KIND: The first part of the step's name, and so the folder of its record and its log.
        RULE: The name of its Snakemake rule and script, if that differs from ``KIND``.
        ONE_PER: What ``outagefl estimate`` counts a job of this kind for, if anything.
    """

    KIND: ClassVar[str]
    RULE: ClassVar[str] = ""
    ONE_PER: ClassVar[OnePer | None] = None

    scale: str = field(metadata=UNRECORDED)

    @property
    def wildcards(self) -> dict[str, str]:
        """The fields that are wildcards, by name."""
        return self._fields_with(Role.WILDCARD)

    @property
    def subject(self) -> str:
        """What tells the step from others of its kind and scale, such as ``sfg/outages``. By default its wildcards."""
        return "/".join(self.wildcards.values())

    @property
    @abstractmethod
    def output(self) -> Mapping[str, str]:
        """The paths of the outputs by name, relative to the project's folder. The rule must declare the same."""

    @property
    def input(self) -> Mapping[str, str | list[str]]:
        """The paths of the inputs by name, relative to the project's folder."""
        return {}

    @abstractmethod
    def make(self, folder: ProjectFolder) -> None:
        """Write the outputs into a project's folder."""

    @property
    def name(self) -> str:
        """The kind, the scale and the subject, such as ``comparisons/quick/sfg/outages``."""
        return "/".join(filter(None, [self.KIND, self.scale, self.subject]))

    @property
    def rule(self) -> str:
        """The name of its Snakemake rule."""
        return self.RULE or self.KIND

    def setting_values(self) -> dict[str, Any]:
        """Return the fields that are settings, by name."""
        optional = self._fields_with(Role.OPTIONAL_SETTING)
        empty = {name for name, value in optional.items() if not value}
        settings = self._fields_with(Role.SETTING, Role.OPTIONAL_SETTING)
        return {name: value for name, value in settings.items() if name not in empty}

    def loaded_modules(self) -> Iterable[str]:
        """Return the components that ``make`` loads by name. No import shows them, but they are part of its code."""
        return ()

    def code(self) -> Code:
        """Describe the step's code: its script, the modules that it loads, and all that these import."""
        return step_code(self.loaded_modules(), [f"{self.rule}.py"])

    def to_step(self, code: Code | None = None) -> Step:
        """Return the step in the form that Snakemake's rules and the provenance records use.

        Args:
            code: The code to record, if it is not that of the step's script.
        """
        params = {**self.setting_values(), "code": code or self.code()}
        unrecorded = self._fields_with(Role.UNRECORDED)
        return Step(self.name, self.output, self.input, params, self.wildcards, unrecorded)

    @classmethod
    def from_step(cls, step: Step) -> Self:
        """Undo ``to_step``."""
        values = {**step.wildcards, **step.params, **step.unrecorded}
        del values["code"]
        return cls(**values)

    def run(self, folder: ProjectFolder, code: Code | None = None) -> None:
        """Make the outputs without Snakemake, and write their provenance record. ``code`` is as in ``to_step``."""
        with recording(self.to_step(code), folder):
            self.make(folder)

    @classmethod
    def run_job(cls, snakemake: Any) -> None:
        """Make the outputs of the step that Snakemake has given to a script, and write their provenance record."""
        with script_step(snakemake) as step:
            cls.from_step(step).make(CURRENT)

    def _fields_with(self, *roles: Role) -> dict[str, Any]:
        names = [each.name for each in fields(self) if each.metadata.get("role", Role.SETTING) in roles]
        return {name: getattr(self, name) for name in names}


def scale_file(scale: str, *parts: str) -> str:
    """Return the path of a file in the folder of a scale's results."""
    return "/".join(["results", scale, *parts])


def with_suffixes(stem: str, suffixes: Iterable[str]) -> dict[str, str]:
    """Return the paths of a file in several formats, by suffix."""
    return {suffix: f"{stem}.{suffix}" for suffix in suffixes}


def with_found_files(analysis: Mapping[str, Any], folder: ProjectFolder) -> dict[str, Any]:
    """Return an analysis with the locations of its published values and curves in place of their names."""
    found = dict(analysis)
    for key in PUBLISHED:
        if analysis.get(key):
            found[key] = str(folder.at(folder.find(analysis[key])))
    return found


def metrics_files(runs: Iterable[str]) -> list[str]:
    """Return the path of each run's metrics once."""
    # Importing ``cache.jobs.metrics_file`` would make the planning of jobs a part of every step's code.
    return [f"results/{run}/metrics.parquet" for run in dict.fromkeys(runs)]
