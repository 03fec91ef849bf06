"""Write one table of an experiment, other than its table of comparisons."""

from collections.abc import Mapping
from pathlib import Path
from typing import Any

from outagefl import hooks
from outagefl.analysis.measurements.runs import data_note, read_index
from outagefl.analysis.tables.engine.writers import write_csv, write_html, write_latex


def write_table(
    output: Mapping[str, str],
    index_file: Path | str,
    root: Path,
    settings: Mapping[str, Any],
    *,
    experiment: str,
    title: str,
) -> None:
    """Compute a table and write it as CSV, LaTeX and HTML.

    Args:
        output: The paths to write, under the keys ``csv``, ``tex`` and ``html``.
        index_file: The experiment's index of runs.
        root: The results folder.
        settings: The table's kind and options.
        experiment: The name ``study/experiment``, from which the LaTeX label is made.
        title: The experiment's title, which begins the caption.
    """
    index = read_index(index_file)
    tabulate, options = hooks.compatibility().load_output("table", settings)
    table = tabulate(index, root, **options)
    caption = f"{title}: {table.caption}"
    data = data_note(index, root)
    notes = [f"Data: {data}.", *table.notes] if data else table.notes
    name = f"{experiment}-{settings['kind']}".replace("/", "-").replace("_", "-")
    write_csv(table.tidy, output["csv"])
    write_latex(table.shown, output["tex"], caption, name, table.marks, notes=notes)
    write_html(table.shown, output["html"], caption, table.marks, notes=notes)
