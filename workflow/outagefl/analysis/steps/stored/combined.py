"""Combine the scales that ``remake`` has written: their cells, their scores and one page for the packaged papers."""

from collections.abc import Iterator, Mapping, Sequence
from dataclasses import replace
from pathlib import Path
from typing import Any

from outagefl.analysis.figures.standard import reproduction
from outagefl.analysis.measurements.cells import Cells
from outagefl.analysis.measurements.coverage import Coverage
from outagefl.analysis.measurements.reproduced import ReproducedValue, reproduced_values
from outagefl.analysis.measurements.runs import data_note
from outagefl.analysis.report.combined import CombinedFiles, ScalesOfPapers, write_combined
from outagefl.analysis.report.summary.studies import StudySummary
from outagefl.analysis.steps.kinds.named import NamedStep
from outagefl.analysis.steps.named import deviations_of
from outagefl.analysis.steps.stored.evidence import run_scores
from outagefl.analysis.steps.stored.remake import RemadeScale
from outagefl.analysis.wording.coverage import describe_settings
from outagefl.analysis.wording.papers import short_name
from outagefl.analysis.wording.reproduction import describe_reproduction
from outagefl.analysis.wording.settings import listing
from outagefl.data.notes import SEPARATOR, phrases
from outagefl.execution.provenance.steps import ProjectFolder
from outagefl.study.display import label
from outagefl.study.styles import packaged_studies, use_styles

FOLDER = "combined"  # beside ``results``: the files that are made from several scales
PAGE = "report.html"

Row = Mapping[str, Any]  # the fields of a cell


def combine(project: Path, remade: Mapping[str, RemadeScale]) -> list[StudySummary]:
    """Write the page of all scales into a project's folder, and return its summaries.

    Nothing is written unless several scales have a packaged paper. Rehearsals do not count.
    """
    folder = ProjectFolder.of(project.resolve())
    scales = ScalesOfPapers.read(folder.results, {scale: each.notes for scale, each in remade.items()})
    if len(scales.contents) < 2:
        return []
    joined: dict[str, tuple[Path, int]] = {}
    for study, sources in scales.sources.items():
        steps: list[NamedStep] = []
        for scale in sources:
            steps += [step for step in remade[scale].named if step.study == study]
        joined |= dict(_joined_results(steps, folder))
    names = {study: short_name(packaged_studies()[study]["title"]) for study in scales.sources}
    values = [each for each in reproduced_values(folder.results, scales.used) if each.study in names]
    files = CombinedFiles(
        scores={scale: run_scores(folder.results / scale) for scale in scales.used},
        joined=joined,
        picture=_draw_picture(values, names, folder) if values else None,
        answers=describe_reproduction(values, names),
    )
    return write_combined(project / PAGE, scales, files)


def _draw_picture(values: Sequence[ReproducedValue], names: Mapping[str, str], folder: ProjectFolder) -> Path:
    """Draw our values against the published ones, and return the PNG file."""
    png = folder.project / FOLDER / "reproduction.png"
    reproduction.write(values, names, png.with_suffix(".pdf"), png)
    return png


def _joined_results(steps: Sequence[NamedStep], folder: ProjectFolder) -> Iterator[tuple[str, tuple[Path, int]]]:
    """Write each result whose cells come from several scales. Yield its name, main file and number of trained cells."""
    by_result: dict[str, list[NamedStep]] = {}
    for step in steps:
        by_result.setdefault(step.subject, []).append(step)
    for name, versions in by_result.items():
        parts = parts_by_scale(versions)
        if len(parts) < 2:
            continue
        step = _joined_step(parts, folder)
        output = {suffix: str(folder.project / FOLDER / f"{name}.{suffix}") for suffix in step.output}
        with use_styles(step.styles):
            step.write(output, folder)
        trained = sum(bool(row["runs"]) for row in step.rows)
        yield name, (Path(output.get("csv") or output["pdf"]), trained)


def parts_by_scale(versions: Sequence[NamedStep]) -> list[NamedStep]:
    """Keep the runs of each setting at the first scale that has any, and return the steps that still have runs.

    A setting is never split, so that the methods in it are compared on the same data.
    """
    taken: set[tuple[str, ...]] = set()
    parts = []
    for step in versions:
        rows = [{**row, "runs": ()} if _setting(row) in taken else row for row in step.rows]
        own = {_setting(row) for row in rows if row["runs"]}
        if own:
            parts.append(replace(step, rows=rows))
            taken |= own
    return parts


def _joined_step(parts: Sequence[NamedStep], folder: ProjectFolder) -> NamedStep:
    first = parts[0]
    trained: dict[tuple[tuple[str, ...], str], Row] = {}
    for part in parts:
        trained |= {(_setting(row), row["method"]): row for row in part.rows if row["runs"]}
    rows = [trained.get((_setting(row), row["method"]), row) for row in first.rows]
    with use_styles(first.styles):
        origins = list(_describe_origins({part.scale: part.cells(folder) for part in parts}))
    note = " ".join(filter(None, [first.result.get("note"), *origins]))
    return replace(first, rows=rows, result={**first.result, "note": note})


def _describe_origins(by_scale: Mapping[str, Cells]) -> Iterator[str]:
    """Say which settings each scale has trained, with those differences from the paper that not all scales have."""
    deviations = _unshared({scale: deviations_of(cells) for scale, cells in by_scale.items()})
    data = _unshared({scale: data_note(cells.index(), cells.root) for scale, cells in by_scale.items()})
    for scale, cells in by_scale.items():
        settings = describe_settings(Coverage.of(cells).settings)
        yield f'Our runs at the scale "{scale}" are on {settings}.'
        if deviations[scale]:
            yield f"Their differences from the paper include: {deviations[scale]}."
        if data[scale]:
            yield f"Their data: {data[scale]}."
        single = [label(cell.method) for cell in cells.cells if len(cell.runs) == 1]
        if single:
            yield f"They have only one seed of {listing(single)}."


def _unshared(notes: Mapping[str, str]) -> dict[str, str]:
    """Remove from each scale's joined notes those that all scales have."""
    common = set.intersection(*(set(phrases(note)) for note in notes.values()))
    unshared = {}
    for scale, note in notes.items():
        own = [each for each in phrases(note) if each not in common]
        unshared[scale] = SEPARATOR.join(own)
    return unshared


def _setting(row: Row) -> tuple[str, ...]:
    return (row["experiment"], *row["levels"].values())
