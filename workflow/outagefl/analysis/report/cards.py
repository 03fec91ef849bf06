"""The card with which each study's section begins: its summary and one picture."""

from collections.abc import Iterator, Mapping, Sequence
from dataclasses import dataclass, replace
from typing import Any

from outagefl.analysis.report.sections import Group, Item, Section, read_image
from outagefl.analysis.report.shipped import CURVES
from outagefl.analysis.report.summary.finding import Statement, StudyFinding
from outagefl.analysis.report.summary.studies import StudySummary
from outagefl.study.formats.claim import HEADLINE


@dataclass(frozen=True)
class Card:
    """A study's summary with a picture.

    Attributes:
        summary: What was found.
        image: The attributes of the ``img`` element. None if the study has no figure.
        is_recorded: Whether the picture shows the recorded runs, and not those of this report.
        caveats: What the study itself says about its limits (HTML).
        notes: The notes on the data of the picture. For recorded runs, the finding has them.
        picture: The figure of this report that is the picture, with a title that says what it shows.
    """

    summary: StudySummary
    image: Mapping[str, Any] | None
    is_recorded: bool
    caveats: str
    notes: Sequence[str] = ()
    picture: Item | None = None

    @staticmethod
    def refutations(finding: StudyFinding) -> list[Statement]:
        """Return the headline claims that runs refute, apart from those among the finding's own statements."""
        stated = {each.id for each in (finding.lead, *finding.others)}
        refuted = [each for each in finding.failed if each.n and each.family == HEADLINE]
        return [Statement.of(each) for each in refuted if each.id not in stated]


def cards(summaries: Sequence[StudySummary], sections: Sequence[Section]) -> list[Card]:
    """Give each summary a picture from its section, or else the curves of the recorded runs."""
    by_name = {section.anchor: section for section in sections}
    made = []
    for summary in summaries:
        section = by_name.get(summary.name, Section(summary.name, summary.title, []))
        card = Card(summary, None, is_recorded=False, caveats=section.intro)
        if picture := next(_pictures(summary, section), None):
            card = replace(card, image=picture.image, notes=picture.notes, picture=replace(picture, is_folded=False))
        elif summary.recorded and summary.recorded.curves:
            card = replace(card, image=read_image(summary.recorded.curves), is_recorded=True)
        made.append(card)
    return made


def _pictures(summary: StudySummary, section: Section) -> Iterator[Item]:
    """Yield the figures that could stand for a study, the best first.

    These are the curves behind its findings, the paper's own figures, and the curves of any other experiment. An audit
    that judges none of the findings comes last, so that it is not taken for the paper's experiment.
    """
    groups = {group.anchor.removeprefix(f"{summary.name}/"): group for group in section.groups}

    def curves(experiment: str) -> Iterator[Item]:
        if (group := groups.get(experiment)) and (figure := curves_of(group)):
            yield replace(figure, title=": ".join(filter(None, [group.kind, group.title])))

    if summary.finding:
        for claim in (summary.finding.lead, *summary.finding.others):
            yield from curves(claim.experiment)
    papers_results = groups["results"].items if "results" in groups else []
    named = [each for each in papers_results if each.image]
    yield from (each for each in named if each.origin["runs"])
    if summary.experiment in groups and not groups[summary.experiment].kind:
        yield from curves(summary.experiment)
    yield from sorted(named, key=lambda each: not each.title.startswith("Figure"))
    yield from curves(summary.experiment)


def curves_of(group: Group) -> Item | None:
    """Return an experiment's figure of learning curves, or else its first figure."""
    figures = [each for each in group.items if each.image]
    return min(figures, key=lambda each: not each.anchor.endswith(f"/{CURVES}"), default=None)
