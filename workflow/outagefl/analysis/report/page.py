"""Fill the page's templates and write it: one file with its style, its script and all figures in it."""

import base64
import hashlib
from collections import Counter
from collections.abc import Mapping, Sequence
from dataclasses import dataclass, field
from datetime import datetime, timedelta
from pathlib import Path
from typing import Any

import pandas as pd
from markupsafe import Markup

from outagefl.analysis.claims.stored import read_claims
from outagefl.analysis.claims.verdicts import NOT_RUN, headline_claims
from outagefl.analysis.figures.standard.claims import MARKS
from outagefl.analysis.measurements.runs import read_index
from outagefl.analysis.report import TEMPLATES, sections
from outagefl.analysis.report.cards import Card, cards, curves_of
from outagefl.analysis.report.latex_figures import write_figures
from outagefl.analysis.report.repetitions import Shortener
from outagefl.analysis.report.sources import what_was_read
from outagefl.analysis.report.summary.studies import read_summaries
from outagefl.analysis.report.summary.terminal import NO_EVIDENCE, REHEARSED
from outagefl.analysis.stats import ranking
from outagefl.analysis.tables.standard import calibration as calibration_table
from outagefl.analysis.tables.standard.claims import page_rows
from outagefl.analysis.wording.advice import describe_ties, read_advice
from outagefl.analysis.wording.claims import capitalised, notices
from outagefl.analysis.wording.outcomes import MEANINGS
from outagefl.analysis.wording.papers import in_order
from outagefl.analysis.wording.ranking import describe_ranking
from outagefl.analysis.wording.settings import listing
from outagefl.conversion import accepts_mappings, as_model
from outagefl.execution.provenance.records import RUNS, Record, Records
from outagefl.execution.store.lineage import CHOICES
from outagefl.files import replacing
from outagefl.study import always_online
from outagefl.study.config import read_yaml
from outagefl.study.display import counted, label
from outagefl.study.formats.claim import ERRATA
from outagefl.study.settings import RecordedSettings

COLOURS = {outcome: mark["color"] for outcome, mark in MARKS.items()}
DATA_NOTES = "Notes on the data"
PACKAGES = ("torch", "numpy", "snakemake")  # whose versions are shown; records have all


@dataclass(frozen=True)
class Content:
    """What a page of results shows.

    Attributes:
        scales: The scales that the results come from.
        studies: The tables and figures of each study.
        cards: What each study found.
        claims: The table of evaluated claims.
        calibration: The rows of our values beside the published ones.
        facts: What was run, as lines by heading.
        warnings: The sentences that stand above everything else.
        plots: The figures of the headline claims.
        picture: Our values against the published ones, with which the page of several scales begins.
        answers: What that picture shows, in sentences.
        noted_runs: Which runs each of the notes on the data concerns, in words.
    """

    scales: list[str]
    studies: list[sections.Section]
    cards: list[Card]
    claims: pd.DataFrame
    calibration: list[dict[str, Any]]
    facts: dict[str, list[str]]
    warnings: list[str]
    plots: list[sections.Item]
    picture: sections.Item | None = None
    answers: Sequence[str] = ()
    noted_runs: Mapping[str, str] = field(default_factory=dict)


def write_results(
    target: Path,
    results: Path,
    scale: str,
    shown: Mapping[str, Mapping[str, Sequence[str]]],
    checks: Sequence[str],
    *,
    notes: Sequence[str] = (),
    figures: Path | None = None,
    is_stored: bool = False,
) -> None:
    """Write the page of a scale's results: claims, studies, theory.

    ``shown``: experiment → its ``figures`` and ``tables``; ``checks``: the theory checks, ``<study>/<check>``. Raises
    DataError or ConfigError, which name the file, for a result or record that is missing or damaged.
    ``notes`` stand at the top of the page. ``figures`` is a LaTeX file to write, with the page's figures and captions.
    ``is_stored``: whether the runs come from stored results, and not from the reader's own workflow.
    """
    content = read_content(results, scale, shown, checks, notes, is_stored=is_stored)
    groups = [(study, group) for study in content.studies for group in study.groups]
    ranked = [(study, group) for study, group in groups if "ranking" in shown.get(group.anchor, {}).get("tables", ())]
    rankings = [_take_ranking(study, group, results / scale / group.anchor / "tables") for study, group in ranked]
    write_page(target, content, is_stored=is_stored, rankings=rankings)
    if figures:
        items = [(each.title, each) for each in content.plots]
        for _, group in groups:
            items += [(group.title if group.anchor in shown else each.title, each) for each in group.items]
        write_figures(figures, items)


def read_content(
    results: Path,
    scale: str,
    shown: Mapping[str, Mapping[str, Sequence[str]]],
    checks: Sequence[str],
    notes: Sequence[str] = (),
    *,
    is_stored: bool = False,
) -> Content:
    """Read what the page of a scale shows. The arguments and errors are those of ``write_results``."""
    tree, folder = Records(results), f"results/{scale}"
    configuration = as_model(RecordedSettings, read_yaml(results / scale / "config.yaml"))
    studies = sections.of_studies(tree, configuration, shown, checks)
    table, index, resolved = (f"{folder}/{name}" for name in ("claims.csv", "runs.csv", "config.yaml"))
    claims = read_claims(tree.at(table))
    sections.require_record(tree, table)
    items = [each for study in studies for each in study.items]
    files = [file for each in items for file in each.origin["files"]]
    behind = tree.behind([table, index, resolved, *files])
    compared = {f"results/{run}/metrics.parquet" for run in read_index(tree.at(index))["run"]}
    ran = facts({path: record for path, record in sorted(behind.items()) if record}, compared, configuration)
    read, warnings = what_was_read(tree, behind, configuration, is_stored=is_stored)
    calibration = tree.at(f"{folder}/calibration.csv")
    plots = []
    if any(each.verdict != NOT_RUN for each in headline_claims(claims)):
        plots = [
            sections.item(tree, f"{folder}/claims.png", "picture", "claims_figure", "Headline claims"),
            sections.item(tree, f"{folder}/stability.png", "stability", "stability", "By length of training"),
        ]
    if read:
        ran["What was read"] = read
    of_rehearsal = [REHEARSED] if configuration.is_rehearsal else []
    return Content(
        scales=[scale],
        studies=studies,
        cards=cards(read_summaries(results / scale), studies),
        claims=claims,
        calibration=calibration_table.page_rows(calibration) if calibration.is_file() else [],
        facts=ran,
        warnings=[*of_rehearsal, *notes, *warnings],
        plots=plots,
        noted_runs=_noted_runs(behind),
    )


def write_page(target: Path, content: Content, *, is_stored: bool, rankings: Sequence[Mapping[str, Any]] = ()) -> None:
    """Write a page of results. A study's ranking takes the place of its card."""
    ranked = {each["study"].anchor for each in rankings}
    places = {group.anchor for study in content.studies for group in study.groups}
    places |= {item.anchor for study in content.studies for item in study.items}
    is_erratum = content.claims["family"] == ERRATA
    unranked = {card.summary.name: card for card in content.cards if card.summary.name not in ranked}
    _write(
        target,
        _title(content, is_stored=is_stored, is_ranking=bool(ranked)),
        "",
        scale=", ".join(content.scales),
        sections=content.studies,
        content=content,
        is_combined=len(content.scales) > 1,
        rankings=rankings,
        cards=unranked,
        source="These runs" if is_stored else "This run",
        rows=page_rows(content.claims[~is_erratum], places),
        errata=page_rows(content.claims[is_erratum], places),
        notices=notices(content.claims),
        meanings=MEANINGS,
        no_evidence=NO_EVIDENCE,
        shorten=Shortener(content.facts.get(DATA_NOTES, [])),
    )


def _title(content: Content, *, is_stored: bool, is_ranking: bool) -> str:
    if REHEARSED in content.warnings:
        return "A rehearsal"
    if is_ranking:
        return "Which rule to use?"
    studies = [card.summary for card in content.cards]
    if all(each.is_packaged for each in studies) and any(each.finding and each.finding.has_verdict for each in studies):
        return f"What the {'paper claims' if len(studies) == 1 else 'papers claim'}, and what we found"
    return "What these runs found" if is_stored else "What your run found"


def _take_ranking(study: sections.Section, group: sections.Group, tables: Path) -> dict[str, Any]:
    """Return what the top of the page shows of a ranked experiment, and remove these tables from its group."""
    anchors = [f"{group.anchor}/tables/{kind}" for kind in ("ranking", always_online.TABLE)]
    by_anchor = {each.anchor: each for each in group.items}
    items = [by_anchor[anchor] for anchor in anchors if anchor in by_anchor]
    group.items[:] = [each for each in group.items if each.anchor not in anchors]
    tidy = ranking.read_ranking(tables / "ranking.csv")
    return {
        "study": study,
        "group": group,
        "ties": describe_ties(tidy),
        "advice": read_advice(tables, has_cost=len(items) > 1),
        "findings": describe_ranking(tidy),
        "tables": items,
        "curves": curves_of(group),
    }


def write_descriptions(
    target: Path, results: Path, scale: str, described: Mapping[str, Mapping[str, Sequence[str]]]
) -> None:
    """Write the page of what goes into a scale's studies.

    ``described``: kind of input → name → paths of CSV and PNG. Raises DataError, which names the file, for a
    description or record that is missing or damaged.
    """
    inputs = sections.of_descriptions(Records(results), described)
    lead = "Data sets, partitions and traces of the studies, and what was asked for beside them."
    title = f"What goes into scale {scale}"
    _write(target, title, lead, scale=scale, sections=inputs, content=None, cards={}, shorten=Shortener([]))


def _write(target: Path, title: str, lead: str, **content: Any) -> None:
    """Fill the page; only the page's own script may run in it, which is what the digest is for."""
    style, script = (Markup((TEMPLATES / name).read_text(encoding="utf-8")) for name in ("page.css", "page.js"))
    digest = base64.b64encode(hashlib.sha256(script.encode()).digest()).decode()
    content |= {"style": style, "script": script, "script_digest": f"sha256-{digest}"}
    template = sections.environment().get_template("page.html.jinja")
    page = template.render(content, title=title, lead=lead, colours=COLOURS)
    with replacing(target) as new:
        new.write_text(page, encoding="utf-8")


# What was run


@accepts_mappings(configuration=RecordedSettings)
def facts(records: Mapping[str, Record], compared: set[str], configuration: RecordedSettings) -> dict[str, list[str]]:
    """What was run for a scale: heading → lines.

    ``records``: those behind the page, by the path of what each made. ``compared``: paths of the metrics of runs that
    experiments have. ``configuration``: the resolved one, as it is among the results.
    """
    runs = {path: record.content for path, record in records.items() if path.startswith(RUNS)}
    choices = [record for made, record in records.items() if made.startswith(CHOICES)]
    tried = {path for record in choices for path in record.inputs}
    contents = [record.content for record in records.values()]
    begins = [datetime.fromisoformat(each["started"]) for each in contents]
    ends = [begin + timedelta(seconds=each["seconds"]) for begin, each in zip(begins, contents, strict=True)]
    first, last = (sections.when(each.isoformat()) for each in (min(begins), max(ends)))
    seconds = [(run["seconds"] + run["seconds_before"]) / run["packed_runs"] for run in runs.values()]
    trained = timedelta(seconds=round(sum(seconds)))
    lines = {
        "Runs": [_of_study(name, runs, compared, tried) for name in in_order(configuration.studies)],
        "Trained by": trained_by(records),
        "Data": [label(run["spec"]["dataset"]["kind"]) for run in runs.values()],
        DATA_NOTES: [run["data_note"] for run in runs.values()],
        "Device": [run["device"] for run in runs.values()],
        "Machine": [each["machine"] for each in contents],
        "Versions": map(_versions, contents),
        "Code": [f"commit {sections.commit_name(each['commit'])}" for each in contents],
        "Time": [f"{first} to {last}", f"{trained} h of training"],
        "Configuration": [f"results/{configuration.scale}/config.yaml, every number in it"],
    }
    different = {heading: list(dict.fromkeys(filter(None, texts))) for heading, texts in lines.items()}
    return {heading: texts for heading, texts in different.items() if texts}


def _noted_runs(records: Mapping[str, Record | None]) -> dict[str, str]:
    """Name the runs that have each note on the data, as in ``Some runs of fedswe on CIFAR-10``."""
    notes_of: dict[str, set[str]] = {}
    for path, record in sorted(records.items()):
        if record and path.startswith(RUNS):
            spec = record.content["spec"]
            runs = f"{spec['study']} on {label(spec['dataset']['kind'])}"
            notes_of.setdefault(runs, set()).add(record.content["data_note"])
    names: dict[str, list[str]] = {}
    for runs, notes in notes_of.items():
        for note in notes:
            names.setdefault(note, []).append(f"{'some' if len(notes) > 1 else 'the'} runs of {runs}")
    return {note: capitalised(listing(runs)) for note, runs in names.items()}


def trained_by(records: Mapping[str, Record | None]) -> list[str]:
    """The versions of outagefl that trained the runs among these records, each with its number of runs."""
    counts: Counter[str] = Counter()
    for path, record in records.items():
        if record and path.startswith(RUNS):
            commit = record.content["commit"]
            counts[record.version + (f", commit {sections.commit_name(commit)}" if commit else "")] += 1
    return [f"outagefl {name} ({counted(f'{count:,}', 'runs')})" for name, count in sorted(counts.items())]


def _of_study(name: str, runs: Mapping[str, Mapping[str, Any]], compared: set[str], tried: set[str]) -> str:
    """A study's runs in words: those that are ``compared``, and those that were ``tried`` to choose a value."""
    seeds = {path: run["spec"]["seed"] for path, run in runs.items() if run["spec"]["study"] == name}
    if not (shown := seeds.keys() & compared):
        return f"{name}: none"
    validation = len(seeds.keys() & tried)
    more = f"; {validation:,} on validation seeds, from which values were chosen" if validation else ""
    return f"{name}: {len(shown):,} runs, seeds {', '.join(map(str, sorted({seeds[path] for path in shown})))}{more}"


def _versions(record: Mapping[str, Any]) -> str:
    packages = [f"{name} {record['packages'][name]}" for name in PACKAGES if name in record["packages"]]
    return ", ".join([f"Python {record['python']}", *packages])
