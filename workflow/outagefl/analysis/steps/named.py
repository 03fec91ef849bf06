"""Write the files of a named result."""

import shutil
from collections.abc import Mapping
from dataclasses import dataclass, replace
from itertools import chain
from pathlib import Path

from matplotlib.figure import Figure

from outagefl.analysis.figures.engine.captions import add_note, copy_with_note
from outagefl.analysis.figures.engine.distinct_styles import distinct_looks
from outagefl.analysis.figures.engine.drawing import save, theme
from outagefl.analysis.figures.engine.named import draw
from outagefl.analysis.figures.standard.leaderboard import draw_leaderboard
from outagefl.analysis.measurements.cells import Cells
from outagefl.analysis.measurements.coverage import Coverage
from outagefl.analysis.measurements.differences import Difference
from outagefl.analysis.measurements.fidelity import AS_PUBLISHED, Fidelity, run_differences
from outagefl.analysis.measurements.runs import data_note, spec_of
from outagefl.analysis.tables.engine.named import tabulate
from outagefl.analysis.tables.engine.writers import Table, write_csv, write_html, write_latex
from outagefl.analysis.tables.standard.differences import tabulate_differences
from outagefl.analysis.tables.standard.leaderboard import tabulate_leaderboard
from outagefl.analysis.tables.standard.theory import tabulate_check
from outagefl.analysis.wording.added_methods import added_notes
from outagefl.analysis.wording.coverage import describe_rest, partial_title, training_command
from outagefl.analysis.wording.differences import describe_differences
from outagefl.files import replacing
from outagefl.study.expand import ExperimentRun
from outagefl.study.formats.result import NamedResult

REHEARSAL = "a rehearsal of a few rounds, which says nothing about the paper"


@dataclass(frozen=True)
class NamedFiles:
    """The files of one named result, and the three ways to fill them.

    Attributes:
        output: The paths to write, by suffix.
        study: The study's name.
        name: The result's name in the study.
        result: Its declaration.
        command: The command that trains all of it.
    """

    output: Mapping[str, str]
    study: str
    name: str
    result: NamedResult
    command: str = ""

    def show_runs(self, cells: Cells, *, is_rehearsal: bool) -> None:
        """Write the table or figure of the runs in some cells."""
        notes = [f"The runs are {REHEARSAL}."] if is_rehearsal else _deviation_notes(cells)
        notes += added_notes(cells)
        data = data_note(cells.index(), cells.root)
        if self.result.differences:
            self._write_table(tabulate_differences(self.result.differences, cells), notes, data)
        elif self.result.leaderboard == "table":
            self._write_table(tabulate_leaderboard(cells), notes, data, rest=self._rest(cells))
        elif self.result.table:
            self._tabulate(cells, notes, data)
        else:
            self._draw(cells, [*notes, f"Data: {data}."] if data else notes)

    def tabulate_check(self, values: Path, data: str) -> None:
        """Write a table of quantities from the values of a theory check. ``data`` is a note on the check's data."""
        where = f"studies.{self.study}.results.{self.name}"
        table = tabulate_check(str(values), self.result.quantities, where)
        self._write_table(table, [], data)

    def copy(self, sources: Mapping[str, str]) -> None:
        """Copy the figure of a theory check, given its paths by suffix."""
        with replacing(self.output["pdf"]) as new:
            shutil.copyfile(sources["pdf"], new)
        copy_with_note(Path(sources["png"]), Path(self.output["png"]), self.result.note)

    def _rest(self, cells: Cells) -> str:
        """Say what else the result has, and how to train it. Empty if it is complete."""
        is_ours = cells.settings.get("own_settings") or self.result.is_audit(cells.settings)
        command = self.command or training_command(self.study, self.name)
        return describe_rest(Coverage.of(cells), command, "study" if is_ours else "paper")

    def _draw(self, cells: Cells, notes: list[str]) -> None:
        """Write the figure, with the ``notes`` on its runs."""
        methods = list(dict.fromkeys(cell.method for cell in cells.cells))
        with theme(), distinct_looks(methods):
            figure = self._figure(cells)
        for note in (self.result.note, *notes):
            add_note(figure, note)
        save(figure, self.output["pdf"], self.output["png"])

    def _figure(self, cells: Cells) -> Figure:
        if not self.result.leaderboard:
            return draw(self.result, cells, self._rest)
        figure = draw_leaderboard(cells, self.result.title)
        add_note(figure, self._rest(cells))
        return figure

    def _tabulate(self, cells: Cells, notes: list[str], data: str) -> None:
        """Write the table of some cells, with the ``notes`` on its runs and the note on their ``data``."""
        table = tabulate(self.result, cells)
        blocks = self.result.table.blocks if self.result.table else []
        searched = {name for block in blocks for name in (*block.best_of, *block.tuned)}
        named = replace(table.coverage, factors=[name for name in table.coverage.factors if name not in searched])
        rest = self._rest(replace(cells, cells=table.coverage.cells) if table.coverage.trained else cells)
        self._write_table(
            table,
            notes,
            data,
            title=partial_title(self.result.title, named),
            rest=rest,
            prints_rest=not any(cell.is_added for cell in cells.cells),  # the author of a row has no use for it
        )

    def _write_table(
        self,
        table: Table,
        on_runs: list[str],
        data: str,
        *,
        title: str = "",
        rest: str = "",
        prints_rest: bool = True,
    ) -> None:
        """Write a table's files. The ``title`` defaults to the result's. LaTeX has ``rest`` if ``prints_rest``."""
        result = self.result
        heading, title = result.heading(self.name), title or result.title
        notes = list(filter(None, [*on_runs, *table.notes, result.note, data and f"Data: {data}."]))
        source = "" if result.differences or result.leaderboard else f" ({heading} in the source)"
        caption = f"{title}{source}. {table.caption}"  # LaTeX gives the table its own number
        latex_label = f"{self.study}-{self.name}".replace("_", "-")
        printed = [rest, *notes] if rest and prints_rest else notes
        write_csv(table.tidy, self.output["csv"])
        write_latex(table.shown, self.output["tex"], caption, latex_label, table.marks, notes=printed)
        write_html(
            table.shown,
            self.output["html"],
            table.caption,
            table.marks,
            notes=notes,
            title=f"{heading}: {title}",
            rest=rest,
            full=table.full,
        )


def _deviation_notes(cells: Cells) -> list[str]:
    """Return the note that all or some runs differ from the paper's, or no note if none does."""
    by_cell = _deviations_by_cell(cells)
    if not any(by_cell):
        return []
    subject = "The runs" if all(by_cell) else "Some runs"
    source = "study" if cells.settings.get("own_settings") else "paper"
    return [f"{subject} are not as in the {source} ({_describe(by_cell)})."]


def deviations_of(cells: Cells) -> str:
    """Say in which settings the runs differ from the paper's. Empty if they do not."""
    return _describe(_deviations_by_cell(cells))


def _deviations_by_cell(cells: Cells) -> list[list[Difference]]:
    """Return, for each trained cell, how its first run differs from the paper's."""
    by_cell = []
    for cell in cells.cells:
        for seed, path in cell.runs[:1]:
            ours = ExperimentRun(cell.levels, cell.method, seed, spec_of(cells.root / path))
            differences = run_differences(ours, replace(ours, seed=cell.spec["seed"], spec=cell.spec))
            by_cell.append([each for each in differences if each.level != AS_PUBLISHED])
    return by_cell


def _describe(by_cell: list[list[Difference]]) -> str:
    fidelity = Fidelity.of(chain.from_iterable(by_cell))
    return describe_differences(fidelity.differences)
