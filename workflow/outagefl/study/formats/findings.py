"""The model of ``config/findings.yaml``, which declares what the summaries say about each packaged paper."""

from enum import StrEnum
from functools import cache
from typing import Annotated, Self

from pydantic import Field, model_validator

from outagefl import packaged
from outagefl.study.config import read_yaml
from outagefl.study.formats.base import FileModel, Text

FINDINGS = packaged.CONFIG / "findings.yaml"

Selection = dict[str, str | float | int]  # experiment, method or factor → the value that the selected runs have


class Condition(StrEnum):
    """What must be true of a sentence's subject. ``analysis.claims.findings`` decides it."""

    NOT_TESTED = "not tested"
    FAILS = "does not hold"
    UNDECIDED = "undecided"
    BELOW_PUBLISHED = "below published"  # the whole interval is
    INCLUDES_PUBLISHED = "includes published"
    SMALLER_LEAD_POSSIBLE = "smaller lead possible"  # the interval includes no lead, a lead, but not the published one
    FAVOURABLE_SETTINGS = "favourable settings"  # the published effect is clearly larger in them than over all
    STAND_IN = "stand-in data"
    OTHER_NORMALISATION = "other normalisation"
    OTHER_VALUE = "other value than chosen"  # for the sentence's ``key``
    TIE = "tie"  # the interval of a difference includes zero
    SOME_SEEDS_DIVERGED = "some seeds diverged"  # in one of the two cells of a difference, and not with all seeds


class Sentence(FileModel):
    """A sentence about claims, about the difference between two cells, or about cells beside their published values."""

    claim: str | list[str] = Field(default=[], description="ids of claims; all that were tested must meet `when`")
    scores: Selection = Field(default={}, description="the runs whose scores it is about")
    against: Selection = Field(default={}, description="where the runs that these are compared with differ from them")
    when: Annotated[Condition, Field(strict=False)] | None = None
    key: str = Field(default="", description="the key of a method's `choose` that the sentence is about")
    text: Text = Field(description="the sentence, with placeholders")
    otherwise: str = Field(default="", description="the sentence if `when` is not met")

    @model_validator(mode="after")
    def _has_one_subject(self) -> Self:
        self.require_one("claim", "scores")
        return self

    @property
    def claims(self) -> list[str]:
        """The ids of its claims."""
        return [self.claim] if isinstance(self.claim, str) else self.claim


class DeclaredFinding(FileModel):
    """One finding: what it says, and the details and caveats that only reports of stored runs add."""

    says: list[Sentence]
    details: list[Sentence] = Field(default=[])
    caveat: list[Sentence] = Field(default=[], description="its short form, for beside the report's first picture")


@cache
def declared_findings() -> dict[str, list[DeclaredFinding]]:
    """Return the findings of each packaged study."""
    content = read_yaml(FINDINGS)
    return {study: [DeclaredFinding.model_validate(each) for each in own] for study, own in content.items()}
