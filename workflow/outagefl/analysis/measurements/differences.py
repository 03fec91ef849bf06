"""The ways in which runs can differ from the paper's. ``fidelity`` finds them, ``wording.differences`` describes them.

``claims.json`` stores a difference under the names of its class and fields, so these names must stay.
"""

from dataclasses import dataclass

ROUNDING = ("training.precision",)  # keys that only affect floating-point rounding


@dataclass(frozen=True)
class Difference:
    """One way in which runs differ from the paper's.

    Attributes:
        level: The best of ``fidelity.LEVELS`` that runs with this difference can have.
    """

    level: str

    @property
    def shifts_all(self) -> bool:
        """Whether it is expected to shift the scores of all methods alike, as stand-in data do."""
        return False

    @property
    def alters_setting(self) -> bool:
        """Whether a summary must mention it as a change of the setting. Notes on the data and rounding are none."""
        return True


@dataclass(frozen=True)
class ComponentValue:
    """A setting whose value is a component, such as a network: its display name, and its options with their values."""

    name: str
    options: tuple[tuple[str, str], ...] = ()


SettingValue = ComponentValue | str | None  # a plain value is given as text, and a missing one as None


@dataclass(frozen=True)
class ChangedSetting(Difference):
    """A dotted key has another value than in the study's file."""

    key: str
    ours: SettingValue
    papers: SettingValue

    @property
    def alters_setting(self) -> bool:
        """Whether the key affects more than rounding."""
        return self.key not in ROUNDING


@dataclass(frozen=True)
class TunedSetting(Difference):
    """A dotted key was tuned for each method."""

    key: str


@dataclass(frozen=True)
class OtherCandidates(Difference):
    """The value of a dotted key was chosen from candidates that the study's file does not declare."""

    key: str


@dataclass(frozen=True)
class UnpublishedValue(Difference):
    """The paper gives no value for a dotted key, and ours is one that the study's file allows."""

    key: str
    value: str

    @property
    def alters_setting(self) -> bool:
        """No, because the paper's value is unknown."""
        return False


@dataclass(frozen=True)
class OtherNormalisation(Difference):
    """The same images are normalised differently. Images without constants are normalised by their own statistics."""

    we_have_constants: bool
    paper_has_constants: bool

    @property
    def shifts_all(self) -> bool:
        """Yes, because all methods get the same images."""
        return True


@dataclass(frozen=True)
class PartOfSettings(Difference):
    """Only ``run`` of the ``claimed`` settings of a claim were run."""

    run: int
    claimed: int


@dataclass(frozen=True)
class OtherScoringWindow(Difference):
    """The final score is averaged over another share or number of last rounds."""

    tail: float
    papers_tail: float


@dataclass(frozen=True)
class DataNote(Difference):
    """A note of ``data.notes`` on the runs' data, which may say that they only stand in for the paper's."""

    text: str
    is_stand_in: bool

    @property
    def shifts_all(self) -> bool:
        """Whether the data are a stand-in."""
        return self.is_stand_in

    @property
    def alters_setting(self) -> bool:
        """No, because a summary describes the data separately."""
        return False


@dataclass(frozen=True)
class NoFullSetting(Difference):
    """The study's file lacks the method with this label, so its runs have nothing to be compared with."""

    method: str


@dataclass(frozen=True)
class DeclaredDemonstration(Difference):
    """The study's file declares that it is a demonstration, and explains why in ``text``."""

    text: str


@dataclass(frozen=True)
class OwnSettings(Difference):
    """The paper gives no settings, so the study's full settings are our own."""


@dataclass(frozen=True)
class StoredDifference(Difference):
    """A difference that an earlier release stored only as text."""

    text: str
    is_of_setting: bool

    @property
    def alters_setting(self) -> bool:
        """Whether its text named a change of the setting."""
        return self.is_of_setting
