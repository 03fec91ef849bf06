"""One page of the evidence on the packaged papers, whichever scale trained it.

It has no dates or versions of the analysis, so the same runs always give the same page.
"""

from collections import ChainMap
from collections.abc import Mapping, Sequence
from dataclasses import dataclass, replace
from pathlib import Path
from typing import Self

import pandas as pd
from markupsafe import escape

from outagefl.analysis.claims.verdicts import NOT_RUN
from outagefl.analysis.report import sections
from outagefl.analysis.report.cards import Card
from outagefl.analysis.report.page import DATA_NOTES, Content, read_content, write_page
from outagefl.analysis.report.summary.finding import findings
from outagefl.analysis.report.summary.papers import ScaleEvidence, claims_of_scales, judged_claims, paper_findings
from outagefl.analysis.report.summary.studies import StudySummary
from outagefl.analysis.wording.papers import in_order
from outagefl.conversion import as_model
from outagefl.execution.provenance.records import Records
from outagefl.study.config import read_yaml
from outagefl.study.folders import FULL_SCALE, REHEARSAL
from outagefl.study.settings import RecordedSettings
from outagefl.study.styles import packaged_studies

_FACTS_OF_RUNS = ("Runs", "Trained by", DATA_NOTES, "Device", "What was read")


@dataclass(frozen=True)
class ScalesOfPapers:
    """The scales of a results folder that have packaged papers.

    Attributes:
        tree: The records of the folder.
        contents: What the report of each scale shows.
        sources: For each paper, the scales with evidence on it, the closest to the paper first.
    """

    tree: Records
    contents: Mapping[str, Content]
    sources: Mapping[str, Sequence[str]]

    @classmethod
    def read(cls, results: Path, notes: Mapping[str, Sequence[str]]) -> Self:
        """Read the scales in ``notes``, which has each one's sentences on what it leaves out, except rehearsals."""
        tree = Records(results)
        contents = {scale: _read_scale(tree, scale, notes[scale]) for scale in notes if not scale.endswith(REHEARSAL)}
        contents = {scale: content for scale, content in contents.items() if _papers(content)}
        papers = {study for content in contents.values() for study in _papers(content)}
        return cls(tree, contents, {study: _sources(study, contents) for study in in_order(sorted(papers))})

    @property
    def used(self) -> list[str]:
        """The scales that are a source for any paper, the paper's own first."""
        scales = dict.fromkeys(scale for own in self.sources.values() for scale in own)
        return sorted(scales, key=lambda scale: scale != FULL_SCALE)


@dataclass(frozen=True)
class CombinedFiles:
    """What was computed from several scales for their page.

    Attributes:
        scores: The score of each run, by scale.
        joined: The main file and the number of trained cells of each ``<study>/<result>`` that joins several scales.
        picture: The PNG file with our values against the published ones, if there are any.
        answers: What that picture shows, in sentences.
    """

    scores: Mapping[str, pd.DataFrame]
    joined: Mapping[str, tuple[Path, int]]
    picture: Path | None
    answers: Sequence[str]


def write_combined(target: Path, scales: ScalesOfPapers, files: CombinedFiles) -> list[StudySummary]:
    """Write the page, and return its summaries."""
    used = {scale: scales.contents[scale] for scale in scales.used}
    tables = []
    for study, sources in scales.sources.items():
        tables.append(claims_of_scales(study, [used[scale].claims for scale in sources]))
    claims = pd.concat(tables, ignore_index=True)
    cards = [_card(study, scales, claims, files) for study in scales.sources]
    judged = claims[claims["verdict"] != NOT_RUN]
    experiments = set(zip(judged["scale"], judged["study"] + "/" + judged["experiment"], strict=True))
    calibration = []
    for scale, of_scale in used.items():
        calibration += [row for row in of_scale.calibration if (scale, row["experiment"]) in experiments]
    noted_runs = ChainMap(*(dict(each.noted_runs) for each in used.values()))
    content = Content(
        scales=list(scales.contents),
        studies=[_section(card.summary, scales, files) for card in cards],
        cards=cards,
        claims=claims,
        calibration=calibration,
        facts=_facts(used),
        warnings=_warnings(used),
        plots=[],
        picture=sections.figure_item(files.picture, "reproduction") if files.picture else None,
        answers=files.answers,
        noted_runs=noted_runs,
    )
    write_page(target, content, is_stored=True)
    return [card.summary for card in cards]


def _card(study: str, scales: ScalesOfPapers, claims: pd.DataFrame, files: CombinedFiles) -> Card:
    sources = scales.sources[study]
    evidence = [ScaleEvidence(scales.contents[scale].claims, files.scores[scale]) for scale in sources]
    summary = replace(
        _papers(scales.contents[sources[0]])[study].summary,
        idea=packaged_studies()[study].get("idea", ""),  # the stored text describes one scale, when it was trained
        finding=findings(claims).get(study),
        findings=paper_findings(study, evidence),
        methods=None,
    )
    if summary.findings:
        summary = replace(summary, recorded=None)
    return Card(summary, None, is_recorded=False, caveats="")


def _section(summary: StudySummary, scales: ScalesOfPapers, files: CombinedFiles) -> sections.Section:
    study, results = summary.name, scales.tree.results
    settings = [as_model(RecordedSettings, read_yaml(results / each / "config.yaml")) for each in scales.sources[study]]
    named = [each for each in settings if each.study_settings[study].results]
    groups = sections.named_results(scales.tree, named, study, is_brief=True, joined=files.joined) if named else []
    return sections.Section(study, summary.title, groups, escape(packaged_studies()[study].get("caveats", "")))


def _read_scale(tree: Records, scale: str, notes: Sequence[str]) -> Content:
    shown = sections.require_record(tree, f"results/{scale}/report.html").content["settings"]["experiments"]
    return read_content(tree.results, scale, shown, (), notes, is_stored=True)


def _papers(content: Content) -> dict[str, Card]:
    return {card.summary.name: card for card in content.cards if card.summary.is_packaged}


def _sources(study: str, scales: Mapping[str, Content]) -> list[str]:
    """Return the scales with evidence on a paper: first ``paper``, and then by how many of its claims they judge.

    A smaller scale that judges nothing is used only if there is no other, so its numbers do not pass for evidence.
    """
    with_paper = {scale: content for scale, content in scales.items() if study in _papers(content)}
    merits = {
        scale: (scale == FULL_SCALE, len(judged_claims(study, each.claims))) for scale, each in with_paper.items()
    }
    ordered = sorted(merits, key=merits.__getitem__, reverse=True)
    return [scale for scale in ordered if any(merits[scale])] or ordered[:1]


def _warnings(scales: Mapping[str, Content]) -> list[str]:
    """Return each warning once, with its scale unless all scales have it."""
    warnings = []
    for scale, content in scales.items():
        for warning in content.warnings:
            is_common = all(warning in each.warnings for each in scales.values())
            warnings.append(warning if is_common else f"Scale {scale}: {warning}")
    return list(dict.fromkeys(warnings))


def _facts(scales: Mapping[str, Content]) -> dict[str, list[str]]:
    facts: dict[str, list[str]] = {}
    for heading in _FACTS_OF_RUNS:
        for scale, content in scales.items():
            for line in content.facts.get(heading, []):
                is_count = heading in ("Runs", "Trained by")
                facts.setdefault(heading, []).append(f"{line} at scale {scale}" if is_count else line)
    return {heading: list(dict.fromkeys(lines)) for heading, lines in facts.items()}
