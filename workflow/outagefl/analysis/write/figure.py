"""Write one figure of an experiment."""

from collections.abc import Mapping
from pathlib import Path
from typing import Any

from outagefl import hooks
from outagefl.analysis.distinct_styles import distinct_looks
from outagefl.analysis.drawing import save, theme
from outagefl.analysis.runs import data_note, read_index
from outagefl.analysis.text.figure_text import drawn_by


def write_figure(output: Mapping[str, str], index_file: Path | str, root: Path, settings: Mapping[str, Any]) -> None:
    """Draw a figure and save it as PDF and PNG.

    Args:
        output: The paths to write, under the keys ``pdf`` and ``png``.
        index_file: The experiment's index of runs.
        root: The results folder.
        settings: The figure's kind and options.
    """
    index = read_index(index_file)
    draw, options = hooks.compatibility().load_output("figure", settings)
    with theme(), drawn_by("figure", settings["kind"]), distinct_looks(list(index["method"].unique())):
        figure = draw(index, root, **options)
    save(figure, output["pdf"], output["png"], note=data_note(index, root))
