"""Write one figure of an experiment."""

from collections.abc import Mapping
from pathlib import Path
from typing import Any

from matplotlib.figure import Figure

from outagefl import hooks
from outagefl.analysis.figures.engine.captions import add_data_note
from outagefl.analysis.figures.engine.distinct_styles import distinct_looks
from outagefl.analysis.figures.engine.drawing import SINGLE, save, theme
from outagefl.analysis.figures.engine.figure_text import drawn_by
from outagefl.analysis.measurements.runs import OnlyMeansError, data_note, factors, read_index
from outagefl.study.styles import level_key, styles_in_use, use_styles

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
    panels = [] if factors(index) else list(index["experiment"].unique())  # other panels are named after their levels
    titles = {level_key("experiment", name): {"label": title or name} for name in panels}
    methods = list(index["method"].unique())
    with (
        theme(),
        drawn_by("figure", settings["kind"]),
        use_styles({**styles_in_use(), **titles}),
        distinct_looks(methods),
    ):
        try:
            figure = draw(index, root, **options)
        except OnlyMeansError:  # the other results, and the report, do not need these values
            figure = Figure(figsize=(SINGLE, 1))
            figure.text(0.5, 0.5, ONLY_MEANS, ha="center", va="center")
    add_data_note(figure, data_note(index, root))
    save(figure, output["pdf"], output["png"])
