"""One page of the evidence on the packaged papers, whichever scale trained it.

It has no dates or versions of the analysis, so the same runs always give the same page.
"""

from collections.abc import Mapping, Sequence
from dataclasses import replace
from pathlib import Path

import pandas as pd
from markupsafe import escape

from outagefl.analysis.claims.outcomes import has_verdict
from outagefl.analysis.claims.verdicts import NOT_RUN, ClaimResult, from_table
from outagefl.analysis.report import sections
from outagefl.analysis.report.cards import Card
from outagefl.analysis.report.page import DATA_NOTES, Content, read_content, write_page
from outagefl.analysis.report.summary.finding import findings
from outagefl.analysis.report.summary.studies import StudySummary
from outagefl.conversion import as_model
from outagefl.execution.provenance.records import Records
from outagefl.study.config import read_yaml
from outagefl.study.folders import FULL_SCALE, REHEARSAL
from outagefl.study.settings import RecordedSettings
from outagefl.study.styles import packaged_studies

_FACTS_OF_RUNS = ("Runs", "Trained by", DATA_NOTES, "Device", "What was read")


def write_combined(target: Path, results: Path, notes: Mapping[str, Sequence[str]]) -> list[StudySummary]:
    """Write the page from scales that each have their report, and return its summaries.

    Nothing is written unless several scales have a packaged paper. Rehearsals do not count.

    Args:
        target: The page to write.
        results: The folder with the scales.
        notes: For each scale, the sentences on what it leaves out.
    """
    tree = Records(results)
    scales = {scale: _read_scale(tree, scale, notes[scale]) for scale in notes if not scale.endswith(REHEARSAL)}
    scales = {scale: content for scale, content in scales.items() if _papers(content)}
    if len(scales) < 2:
        return []
    settings = {scale: as_model(RecordedSettings, read_yaml(results / scale / "config.yaml")) for scale in scales}
    papers = sorted({study for content in scales.values() for study in _papers(content)})
    sources = {study: _sources(study, scales) for study in papers}
    tables = []
    for study in papers:
        tables.append(claims_of_scales(study, [scales[scale].claims for scale in sources[study]]))
    claims = pd.concat(tables, ignore_index=True)
    found = findings(claims)
    cards, studies = [], []
    for study in papers:
        card = _papers(scales[sources[study][0]])[study]
        today = packaged_studies()[study]  # the stored texts describe one scale, at the time of its training
        summary = replace(card.summary, idea=today.get("idea", ""), finding=found.get(study), methods=None)
        cards.append(replace(card, summary=summary, caveats=escape(today.get("caveats", ""))))
        named = [settings[scale] for scale in sources[study] if settings[scale].study_settings[study].results]
        groups = sections.named_results(tree, named, study, is_brief=True) if named else []
        studies.append(sections.Section(study, card.summary.title, groups))
    used = {scale: scales[scale] for own in sources.values() for scale in own}
    judged = claims[claims["verdict"] != NOT_RUN]
    experiments = set(zip(judged["scale"], judged["study"] + "/" + judged["experiment"], strict=True))
    calibration, warnings = [], []
    for scale, of_scale in used.items():
        calibration += [row for row in of_scale.calibration if (scale, row["experiment"]) in experiments]
        warnings += [f"Scale {scale}: {warning}" for warning in of_scale.warnings]
    content = Content(
        scales=list(scales),
        studies=studies,
        cards=cards,
        claims=claims,
        calibration=calibration,
        facts=_facts(used),
        warnings=warnings,
        plots=[],
    )
    write_page(target, content, is_stored=True)
    return [card.summary for card in cards]


def _read_scale(tree: Records, scale: str, notes: Sequence[str]) -> Content:
    shown = sections.require_record(tree, f"results/{scale}/report.html").content["settings"]["experiments"]
    return read_content(tree.results, scale, shown, (), notes)


def _papers(content: Content) -> dict[str, Card]:
    return {card.summary.name: card for card in content.cards if card.summary.is_packaged}


def _sources(study: str, scales: Mapping[str, Content]) -> list[str]:
    """Return the scales with evidence on a paper: first those that judge its main claim, and among equals ``paper``.

    A smaller scale that judges nothing is used only if there is no other, so its numbers do not pass for evidence.
    """
    judged = {}
    for scale, content in scales.items():
        if study in _papers(content):
            own = [each for each in from_table(content.claims) if each.study == study]
            judged[scale] = [each for each in own if each.n and has_verdict(each)]

    def merit(scale: str) -> tuple[bool, bool, int]:
        return any(each.role == "lead" for each in judged[scale]), scale == FULL_SCALE, len(judged[scale])

    ordered = sorted(judged, key=merit, reverse=True)
    return [scale for scale in ordered if any(merit(scale))] or ordered[:1]


def claims_of_scales(study: str, tables: Sequence[pd.DataFrame]) -> pd.DataFrame:
    """Take each of a study's claims from one scale's table: the first that judges it, or else the first that ran it.

    A claim that no scale ran comes from scale ``paper``, whose note says what the full reproduction still lacks.
    """
    table = pd.concat([each[each["study"] == study] for each in tables], ignore_index=True)

    def merit(result: ClaimResult) -> tuple[bool, bool, bool]:
        is_run = result.verdict != NOT_RUN
        return has_verdict(result), is_run, not is_run and result.scale == FULL_SCALE

    scale_of: dict[str, str] = {}
    for result in sorted(from_table(table), key=merit, reverse=True):
        scale_of.setdefault(result.id, result.scale)
    return table[table["scale"] == table["id"].map(scale_of)]


def _facts(scales: Mapping[str, Content]) -> dict[str, list[str]]:
    facts: dict[str, list[str]] = {}
    for heading in _FACTS_OF_RUNS:
        for scale, content in scales.items():
            for line in content.facts.get(heading, []):
                is_count = heading in ("Runs", "Trained by")
                facts.setdefault(heading, []).append(f"{line} at scale {scale}" if is_count else line)
    return {heading: list(dict.fromkeys(lines)) for heading, lines in facts.items()}
