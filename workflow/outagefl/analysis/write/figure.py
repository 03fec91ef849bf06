"""Write one figure of an experiment."""

from collections.abc import Mapping
from pathlib import Path
from typing import Any

from matplotlib.figure import Figure

from outagefl import hooks
from outagefl.analysis.distinct_styles import distinct_looks
from outagefl.analysis.drawing import save, theme
from outagefl.analysis.runs import OnlyMeansError, data_note, factors, read_index
from outagefl.analysis.text.figure_text import drawn_by, literal

TITLE_WIDTH = 48  # characters in a line above a single panel
ONLY_MEANS = "This figure needs the values of single clients,\nwhich recorded runs do not keep."


def write_figure(
    output: Mapping[str, str], index_file: Path | str, root: Path, settings: Mapping[str, Any], *, title: str = ""
) -> None:
    """Draw a figure and save it as PDF and PNG.

    Args:
        output: The paths to write, under the keys ``pdf`` and ``png``.
        index_file: The experiment's index of runs.
        root: The results folder.
        settings: The figure's kind and options.
        title: The experiment's title. It is shown above the panel of an experiment without factors.
    """
    index = read_index(index_file)
    draw, options = hooks.compatibility().load_output("figure", settings)
    with theme(), drawn_by("figure", settings["kind"]), distinct_looks(list(index["method"].unique())):
        try:
            figure = draw(index, root, **options)
        except OnlyMeansError:  # the other results, and the report, do not need these values
            figure = Figure(figsize=(6, 1))
            figure.text(0.5, 0.5, ONLY_MEANS, ha="center", va="center")
        if title and not factors(index):
            _retitle(figure, str(index["experiment"].iloc[0]), title)
    save(figure, output["pdf"], output["png"], note=data_note(index, root))


def _retitle(figure: Figure, key: str, title: str) -> None:
    """Put the experiment's title above a panel that has the experiment's key as its title."""
    for axes in figure.axes:
        if axes.get_title() == key:
            axes.title.set_text(literal(title, TITLE_WIDTH))
