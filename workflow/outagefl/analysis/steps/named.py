"""Write the files of a named result."""

import shutil
from dataclasses import replace
from pathlib import Path

from outagefl.analysis.figures.engine.distinct_styles import distinct_looks
from outagefl.analysis.figures.engine.drawing import add_to_caption, save, theme
from outagefl.analysis.figures.engine.named import draw
from outagefl.analysis.measurements.cells import Cell, Cells
from outagefl.analysis.measurements.fidelity import AS_PUBLISHED, Fidelity, run_differences
from outagefl.analysis.measurements.runs import data_note, read_record
from outagefl.analysis.tables.engine.named import tabulate
from outagefl.analysis.tables.engine.writers import Table, write_csv, write_html, write_latex
from outagefl.analysis.tables.standard.differences import tabulate_differences
from outagefl.analysis.tables.standard.theory import tabulate_check
from outagefl.analysis.wording.added_methods import added_notes
from outagefl.analysis.wording.differences import describe_differences
from outagefl.conversion import as_model
from outagefl.execution.provenance.steps import Step
from outagefl.files import replacing
from outagefl.study.expand import ExperimentRun
from outagefl.study.formats.result import NamedResult
from outagefl.study.settings import ExperimentAnalysis

REHEARSAL = "a rehearsal of a few rounds, which says nothing about the paper"


def write_named_result(step: Step, root: Path) -> None:
    """Write the table or figure of a step that ``analysis.steps.planning`` has planned.

    Args:
        step: The step.
        root: The results folder.
    """
    result = as_model(NamedResult, step.params["result"])
    study, name = step.wildcards["study"], step.wildcards["result"]
    if result.quantities:
        table = tabulate_check(str(step.input["values"]), result.quantities, f"studies.{study}.results.{name}")
        _write_table(table, result, step, [f"Data: {step.params['data']}."] if "data" in step.params else [])
        return
    if result.theory:
        for suffix, target in step.output.items():
            with replacing(target) as new:
                shutil.copyfile(str(step.input[suffix]), new)
        return
    analysis = as_model(ExperimentAnalysis, step.params["analysis"])
    cells = Cells(study, step.params["full"], analysis, [Cell(**row) for row in step.params["rows"]], root)
    data = data_note(cells.index(), root)
    deviations = REHEARSAL if step.params["is_rehearsal"] else _deviations(cells)
    notes = [f"Data: {data}." if data else "", f"The runs are {deviations}." if deviations else ""]
    notes += added_notes(cells)
    if result.differences:
        _write_table(tabulate_differences(result.differences, cells), result, step, notes)
    elif result.table:
        _write_table(tabulate(result, cells), result, step, notes)
    else:
        with theme(), distinct_looks(list(dict.fromkeys(cell.method for cell in cells.cells))):
            figure = draw(result, cells)
        add_to_caption(figure, " ".join(filter(None, notes)))
        save(figure, step.output["pdf"], step.output["png"])


def _write_table(table: Table, result: NamedResult, step: Step, notes: list[str]) -> None:
    study, name = step.wildcards["study"], step.wildcards["result"]
    heading, explanation = result.heading(name), " ".join(filter(None, [table.caption, result.note, *notes]))
    source = "" if result.differences else f" ({heading} in the source)"
    caption = f"{result.title}{source}. {explanation}"  # LaTeX gives the table its own number
    write_csv(table.tidy, step.output["csv"])
    write_latex(table.shown, step.output["tex"], caption, f"{study}-{name}".replace("_", "-"), table.marks)
    write_html(table.shown, step.output["html"], f"{heading}: {result.title}. {explanation}", table.marks)


def _deviations(cells: Cells) -> str:
    """Say in which settings the runs differ from the paper's. Empty if they do not."""
    differences = []
    for cell in cells.cells:
        for seed, path in cell.runs[:1]:
            ours = ExperimentRun(cell.levels, cell.method, seed, read_record(cells.root / path, "spec"))
            differences += run_differences(ours, replace(ours, seed=cell.spec["seed"], spec=cell.spec))
    fidelity = Fidelity.of(each for each in differences if each.level != AS_PUBLISHED)
    return f"not as in the paper ({describe_differences(fidelity.differences)})" if fidelity.differences else ""
