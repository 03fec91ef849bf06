"""Format the summaries of studies for a terminal."""

import textwrap
from collections.abc import Iterator, Sequence
from itertools import compress

import pandas as pd

from outagefl.analysis.measurements.numbers import NO_BREAK
from outagefl.analysis.report.summary.finding import Statement, StudyFinding
from outagefl.analysis.report.summary.methods import RankedMethods
from outagefl.analysis.report.summary.studies import StudySummary
from outagefl.analysis.stats.ranking import score_of
from outagefl.analysis.tables.standard.leaderboard import for_readers
from outagefl.analysis.wording import leaderboard
from outagefl.analysis.wording.papers import cite

WIDTH = 120  # characters
NO_EVIDENCE = "Not tested. Too few runs with the paper's own network and schedule are recorded yet."
REHEARSED = "This is a rehearsal: each run had one seed and a few rounds. Its numbers say nothing about any method."
_INDENT = 12  # characters before the text of a labelled line


def format_summaries(summaries: Sequence[StudySummary], width: int = WIDTH, *, is_stored: bool = False) -> str:
    """Format a paragraph for each study, followed by its table of methods unless it is brief.

    ``is_stored`` says that the results were rebuilt from stored runs, and not just trained.
    """
    paragraphs = []
    for study in summaries:
        lines = textwrap.wrap(study.title, width)
        for heading, text in _labelled_texts(study, "These runs" if is_stored else "This run").items():
            lines += _hanging_lines(heading, text, width)
        if study.methods and not study.is_brief:
            lines += ["", *_table(study.methods, width)]
            if study.other_experiments:
                noun = "experiments" if len(study.other_experiments) > 1 else "experiment"
                others = f"The report also has the {noun} {', '.join(study.other_experiments)}."
                lines += _indented(others, width)
        for tidy in study.leaderboards:
            lines += ["", *_leaderboard(tidy, width)]
        paragraphs.append("\n".join(lines))
    if key := _key(summaries):
        paragraphs.append(textwrap.fill(key, width))
    return "\n\n".join(paragraphs)


def _labelled_texts(study: StudySummary, finding_label: str) -> dict[str, str]:
    if study.findings:
        return _texts_of_paper(study)
    texts = {"Idea": study.idea, "Claim": study.claim if study.statements or not study.recorded else ""}
    if recorded := study.recorded:
        sentences = "\n".join(each.says for each in recorded.findings)
        texts["Recorded"] = sentences or _paragraph(recorded.finding, recorded.finding.statements)
    elif study.lacks_evidence:
        texts["Recorded"] = NO_EVIDENCE
    if study.finding:
        texts[finding_label] = _paragraph(study.finding, study.statements)
        texts["All claims"] = study.finding.tally
    elif study.claims:
        texts["Claims"] = "`outagefl claims` lists them. One with `headline` and `role: lead` would stand here."
    if study.methods and study.is_brief:
        ranked = [f"{row.method} {row.accuracy}".replace(" ", NO_BREAK) for row in study.methods.overall]
        mean = f"means of {study.methods.averaged} settings" if study.methods.averaged > 1 else ""
        remarks = "; ".join(filter(None, [mean, study.methods.scoring]))
        score = study.methods.score
        unit = NO_BREAK + score.unit if score.unit else ""
        texts[score.title] = f"{', '.join(ranked)}{unit}" + (f" ({remarks})" if remarks else "")
        if study.finding and study.experiment != study.finding.lead.experiment:
            texts[score.title] += f", in another experiment: {study.methods.title}"
    return texts


def _texts_of_paper(study: StudySummary) -> dict[str, str]:
    """Return the texts on a paper for which several scales have evidence."""
    texts = {"Paper": cite(study.paper) if study.paper else "", "Idea": study.idea}
    texts |= {f"Finding {number}": str(each) for number, each in enumerate(study.findings, start=1)}
    if study.finding:
        texts["All claims"] = f"{study.finding.basis} {study.finding.tally}".strip()
    return texts


def _paragraph(finding: StudyFinding, statements: Sequence[Statement]) -> str:
    """Join the statements. Each outcome begins a line, since it could otherwise be taken for the sentence before it."""
    separator = "\n" if finding.has_verdict else " "
    return f"{separator.join(map(str, statements))} {finding.caveat}".strip()


def _hanging_lines(heading: str, text: str, width: int) -> list[str]:
    room = width - _INDENT - 1
    lines = [line for part in text.splitlines() for line in textwrap.wrap(part, room, break_on_hyphens=False)]
    return [f"{'  ' + heading if number == 0 else '':<{_INDENT}} {line}" for number, line in enumerate(lines)]


def _table(methods: RankedMethods, width: int) -> Iterator[str]:
    cells = {setting: [row.cells for row in rows] for setting, rows in methods.settings.items()}
    everything = [methods.headings, *(row for rows in cells.values() for row in rows)]
    widths = [max(map(len, column)) for column in zip(*everything, strict=True)]
    first = next(iter(methods.settings.values()))[0]
    numbers = slice(1, 2 + len(first.spent))  # the score, and what was spent on it

    def line(row: Sequence[str]) -> str:
        padded = [cell.ljust(room) for cell, room in zip(row, widths, strict=True)]
        padded[numbers] = map(str.rjust, row[numbers], widths[numbers])
        return f"    {'  '.join(padded)}".rstrip()

    for warning in methods.warnings:
        yield from _indented(warning, width)
    yield from _indented(methods.heading, width)
    yield line(methods.headings)
    for setting, rows in cells.items():
        if methods.names_settings:
            yield from _indented(f"{setting}:", width)
        yield from map(line, rows)
    for note in methods.notes:
        yield from _indented(note, width)


def _leaderboard(tidy: pd.DataFrame, width: int) -> Iterator[str]:
    shown = for_readers(tidy)
    score = score_of(tidy)
    caption = f"Each value is the mean {score.heading} of {leaderboard.count_seeds(tidy)}. {leaderboard.GROUPS}"
    yield from _indented(caption, width)
    headings, *rows = shown.droplevel(0).to_string().splitlines()
    yield f"    {headings}"
    engines = shown.index.get_level_values(0)
    for engine in engines.unique():
        yield f"  {engine}:"
        yield from (f"    {row}" for row in compress(rows, engines == engine))
    for caveat in leaderboard.caveats(tidy):
        yield from _indented(caveat, width)


def _indented(text: str, width: int) -> list[str]:
    return textwrap.wrap(text, width, initial_indent="  ", subsequent_indent="  ")


def _key(summaries: Sequence[StudySummary]) -> str:
    """Explain those words and signs that the summaries use."""
    sentences = []
    if any(study.recorded or study.lacks_evidence for study in summaries):
        sentences.append("Recorded: longer runs that come with outagefl; `outagefl report recorded` adds caveats.")
    if any(study.finding and study.finding.lead.n for study in summaries):
        has_points = any(not study.methods or study.methods.score.is_percent for study in summaries)
        brackets = "Points are percentage points; brackets" if has_points else "Brackets"
        has_brackets = any(study.statements and not study.findings for study in summaries)
        sentences.append(f"{brackets} are confidence intervals." if has_brackets else "Points are percentage points.")
    return " ".join(sentences)
