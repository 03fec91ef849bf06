"""The first screen of the report: a card for each study, with its summary and its learning curves."""

from collections.abc import Mapping, Sequence
from dataclasses import dataclass
from typing import Any

from outagefl.analysis.report.sections import Group, Item, Section, read_image
from outagefl.analysis.stored.files import CURVES
from outagefl.analysis.summary.studies import StudySummary


@dataclass(frozen=True)
class Card:
    """A study's summary with a picture.

    Attributes:
        summary: What was found.
        image: The attributes of the ``img`` element. None if the main experiment has no figure.
        is_recorded: Whether the picture shows the recorded runs, and not those of this report.
        caveats: What the study itself says about its limits (HTML).
        notes: The notes on the data of the picture. For recorded runs, the finding has them.
    """

    summary: StudySummary
    image: Mapping[str, Any] | None
    is_recorded: bool
    caveats: str
    notes: str = ""


def cards(summaries: Sequence[StudySummary], sections: Sequence[Section]) -> list[Card]:
    """Give each summary the curves behind its verdict: the recorded ones, or else those of this report."""
    groups = {group.anchor: group for section in sections for group in section.groups}
    intros = {section.anchor: section.intro for section in sections}
    made = []
    for summary in summaries:
        caveats = intros.get(summary.name, "")
        if summary.recorded and summary.recorded.curves:
            made.append(Card(summary, read_image(summary.recorded.curves), is_recorded=True, caveats=caveats))
        else:
            group = groups.get(f"{summary.name}/{summary.experiment}")
            curves = curves_of(group) if group else None
            image, notes = (curves.image, curves.notes) if curves else (None, "")
            made.append(Card(summary, image, is_recorded=False, caveats=caveats, notes=notes))
    return made


def curves_of(group: Group) -> Item | None:
    """Return an experiment's figure of learning curves, or else its first figure."""
    figures = [each for each in group.items if each.image]
    return min(figures, key=lambda each: not each.anchor.endswith(f"/{CURVES}"), default=None)
