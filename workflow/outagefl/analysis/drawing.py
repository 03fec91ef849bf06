"""The frame that all figures share: theme, titled panels, legend, and files in two formats."""

import math
import textwrap
from collections.abc import Callable, Iterator, Mapping, Sequence
from contextlib import contextmanager
from pathlib import Path
from typing import Any, Literal

import matplotlib as mpl
import matplotlib.style
import numpy as np
from matplotlib.artist import Artist
from matplotlib.axes import Axes
from matplotlib.axis import Axis
from matplotlib.backends.backend_agg import FigureCanvasAgg
from matplotlib.backends.backend_pdf import FigureCanvasPdf
from matplotlib.figure import Figure
from matplotlib.lines import Line2D
from matplotlib.ticker import FuncFormatter, LogLocator, NullLocator
from numpy.typing import ArrayLike
from PIL import Image

from outagefl.analysis.styles import label, look
from outagefl.files import replacing

PIXELS_PER_INCH = 160
WIDTH = 8.0  # inches, of a figure with several columns: 1280 pixels
SINGLE = 6.4  # inches, of a figure with one column
PERCENT = FuncFormatter(lambda share, _: f"{100 * share:.3g} %")  # of an axis with shares
SEED = Line2D([], [], linestyle="", marker="o", markersize=3.5, alpha=0.5, color="#777777", label="a seed")


@contextmanager
def theme() -> Iterator[None]:
    """The drawing parameters, in force inside the ``with`` block only."""
    ours: dict[Any, Any] = {"font.family": "DejaVu Sans", "pdf.fonttype": 42, "grid.color": "#e4e4e4"}
    ours |= dict.fromkeys(("font.size", "axes.titlesize", "axes.labelsize", "legend.title_fontsize"), 10)
    ours |= dict.fromkeys(("xtick.labelsize", "ytick.labelsize", "legend.fontsize"), 9.4)
    ours |= dict.fromkeys(("xtick.major.size", "ytick.major.size"), 3)  # hidden, but labels keep this distance
    ours |= {"legend.frameon": False, "patch.force_edgecolor": False}  # white edges would hide narrow bars
    ours["lines.markeredgewidth"] = 1  # or crosses and hollow marks would not be seen
    # Matplotlib's copy of seaborn's theme: importing seaborn takes longer than drawing a figure that does without.
    with mpl.style.context(["seaborn-v0_8-whitegrid", "seaborn-v0_8-notebook", ours]):
        yield


def panels(
    titles: Sequence[str],
    xlabel: str,
    ylabel: str,
    height: float = 2.7,
    columns: int | None = None,
    sharex: bool = True,
    sharey: bool | Literal["row"] = True,
) -> tuple[Figure, list[Axes]]:
    """A figure with one titled panel per title, at most three a row unless ``columns`` says how many.

    ``height`` is in inches per row of panels. Panels are compared, so they have the same axes, unless ``sharex`` or
    ``sharey`` says otherwise.
    """
    columns = min(columns or (2 if len(titles) == 4 else 3), len(titles))
    rows = math.ceil(len(titles) / columns)
    figure = Figure(figsize=(WIDTH if columns > 1 else SINGLE, height * rows + 1.1), layout="constrained")
    grid = figure.subplots(rows, columns, sharex=sharex, sharey=sharey, squeeze=False).flatten()
    for place, axes in enumerate(grid):
        if place >= len(titles):
            axes.remove()
            continue
        axes.set_title(textwrap.fill(titles[place], 84 // columns, break_on_hyphens=False))
        axes.tick_params(labelbottom=True)
        if place + columns >= len(titles):
            axes.set_xlabel(textwrap.fill(xlabel, 78 // columns, break_on_hyphens=False))
        if place % columns == 0:
            axes.set_ylabel(ylabel)
    return figure, list(grid[: len(titles)])


def lanes(seeds: ArrayLike) -> np.ndarray:
    """A place between 0 and 1 for each of the seeds (n,), by its rank, so that equal values do not hide each other.

    It stands in for seaborn's jitter, which is random and would change the file with every drawing.
    """
    names, ranks = np.unique(np.asarray(seeds), return_inverse=True)
    return (ranks + 0.5) / len(names)


def seed_dots(axes: Axes, x: ArrayLike, y: ArrayLike, colour: str) -> None:
    """Draw a dot for each seed's value; ``SEED`` explains them in a legend."""
    import seaborn as sns  # noqa: PLC0415 (see ``theme``)

    sns.scatterplot(x=np.asarray(x), y=np.asarray(y), color=colour, s=10, alpha=0.55, linewidth=0, ax=axes)


def plain_numbers(axis: Axis) -> None:
    """Number a short logarithmic axis 1, 2, 5, 10 …, as it has few powers of ten."""
    low, high = axis.get_view_interval()
    if high < 200 * low:
        axis.set_major_locator(LogLocator(subs=(1, 2, 5)))
        axis.set_major_formatter("{x:g}")
        axis.set_minor_locator(NullLocator())


def level_styles(names: Sequence[str]) -> dict[str, dict[str, Any]]:
    """Colour and line style of ordered levels, from dark to light; every other one is dashed."""
    shades = mpl.colormaps["viridis"](np.linspace(0, 0.9, len(names)))
    return {
        name: {"color": shade, "linestyle": "--" if place % 2 else "-"}
        for place, (name, shade) in enumerate(zip(names, map(mpl.colors.to_hex, shades), strict=True))
    }


def lines(methods: Sequence[str], style_of: Callable[[str], Mapping[str, Any]] = look) -> list[Artist]:
    """The entries that name methods in a legend."""
    return [Line2D([], [], linewidth=2, label=label(method), **style_of(method)) for method in methods]


def legend(figure: Figure, entries: Sequence[Artist]) -> None:
    """Explain lines and marks below the panels, as many in a row as there is room for."""
    for columns in range(min(len(entries), 5), 0, -1):
        rows = figure.legend(handles=entries, loc="outside lower center", ncols=columns, frameon=False, handlelength=3)
        if columns == 1 or rows.get_window_extent().width < figure.bbox.width:
            return
        rows.remove()


def save(figure: Figure, pdf: Path | str, png: Path | str, note: str = "") -> None:
    """Write a figure as PDF and PNG, with a note on its data above the panels.

    The same figure gives the same bytes: there are no dates in the files.
    """
    if note:
        lines = textwrap.fill(f"Data: {note}", int(14 * figure.get_figwidth()))
        figure.suptitle(lines, x=0.01, ha="left", fontsize=8, color="#555555")
    with theme(), replacing(pdf) as new:  # canvases draw once each, while Figure.savefig would draw everything twice
        FigureCanvasPdf(figure).print_pdf(new, metadata={"CreationDate": None})  # type: ignore[no-untyped-call]
        figure.set_layout_engine("none")  # the other file has the same layout
        figure.set_dpi(PIXELS_PER_INCH)
        pixels, size = FigureCanvasAgg(figure).print_to_buffer()  # type: ignore[no-untyped-call]
    image = Image.frombytes("RGBA", size, pixels).convert("RGB")
    with replacing(png) as new:  # with few colours a quarter as large, and the eye sees no difference
        image.quantize(method=Image.Quantize.FASTOCTREE).save(new, "png", optimize=True)
