"""The frame that all figures share: theme, titled panels, legend, and files in two formats.

A figure has the width of one or two columns of a paper, so that it is printed without scaling. What a reader must know
about its data goes into the notes below its caption (``captions.add_note``).

These functions take plain text. What a figure gives to Matplotlib itself passes ``literal``, unless it is a formula.
"""

import math
from collections.abc import Callable, Iterable, Iterator, Mapping, Sequence
from contextlib import contextmanager
from itertools import pairwise
from pathlib import Path
from typing import Any, Literal

import matplotlib as mpl
import matplotlib.style
import numpy as np
from fontTools import subset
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

from outagefl.analysis.figures.engine.captions import LEGEND_KEY as LEGEND_KEY  # noqa: PLC0414 (released under this module)
from outagefl.analysis.figures.engine.captions import add_note, caption_of
from outagefl.analysis.figures.engine.figure_text import (
    FAMILY,
    choose_fonts,
    line_count,
    literal,
    width_in_em,
    without_font_warnings,
)
from outagefl.analysis.figures.engine.missing_fonts import KEY, font_note
from outagefl.files import replacing
from outagefl.study import styles as declared
from outagefl.study.display import labels, line_style

PIXELS_PER_INCH = 240
WIDTH = 6.75  # inches, across both columns of a paper
SINGLE = 3.25  # inches, of one column
FONT_SIZE = 8  # points, of titles and of the labels of axes
SMALL_FONT = 7  # points, of ticks and legends
LINE = 0.135  # inches from one line of text to the next
NAME = 32  # characters in a line of a name, in a legend or beside an axis
UNBROKEN = 48  # a legend whose names are no longer has a line for each
NAMES_ROOM = 1.2  # inches that one column has for names beside an axis
AXIS_ROOM = 0.55  # inches for the numbers and the label of a y axis
TITLE_CHARACTERS = 15  # in an inch of a title
LEGEND_ROOM = 0.3  # inches that a figure has for its legend, before it grows
WIDE = 30  # the ratio of largest to smallest score beyond which a linear axis hides the differences between good ones
PERCENT = FuncFormatter(lambda share, _: f"{100 * share:.3g} %")  # of an axis with shares
SEED = Line2D([], [], linestyle="", marker="o", markersize=3.5, alpha=0.5, color="#777777", label="a seed")


@contextmanager
def theme() -> Iterator[None]:
    """The drawing parameters, in force inside the ``with`` block only."""
    ours: dict[Any, Any] = {"font.family": FAMILY, "pdf.fonttype": 42, "grid.color": "#e4e4e4"}
    ours |= dict.fromkeys(("font.size", "axes.titlesize", "axes.labelsize", "legend.title_fontsize"), FONT_SIZE)
    ours |= dict.fromkeys(("xtick.labelsize", "ytick.labelsize", "legend.fontsize"), SMALL_FONT)
    ours |= dict.fromkeys(("xtick.major.size", "ytick.major.size", "xtick.major.pad", "ytick.major.pad"), 2)
    ours |= dict.fromkeys(("axes.linewidth", "grid.linewidth", "xtick.major.width", "ytick.major.width"), 0.6)
    ours |= {"legend.columnspacing": 1.2, "legend.handletextpad": 0.5, "legend.labelspacing": 0.35}
    ours |= {"legend.frameon": False, "patch.force_edgecolor": False}  # white edges would hide narrow bars
    ours["lines.markeredgewidth"] = 1  # or crosses and hollow marks would not be seen
    # Matplotlib's copy of seaborn's theme: importing seaborn takes longer than drawing a figure that does without.
    with mpl.style.context(["seaborn-v0_8-whitegrid", "seaborn-v0_8-notebook", ours]), without_font_warnings():
        yield


def panels(
    titles: Sequence[str],
    xlabel: str,
    ylabel: str,
    height: float = 1.9,
    columns: int | None = None,
    sharex: bool = True,
    sharey: bool | Literal["row"] = True,
    *,
    row_names: Iterable[str] = (),
) -> tuple[Figure, list[Axes]]:
    """A figure with one titled panel per title, at most three a row unless ``columns`` says how many.

    ``height`` is in inches per row of panels. Panels are compared, so they have the same axes, unless ``sharex`` or
    ``sharey`` says otherwise. A title that is the name of an experiment is replaced by its label, if it has one.
    ``row_names`` are those that ``name_rows`` will write beside the panels, which leave less room for titles.
    """
    columns = min(columns or (2 if len(titles) == 4 else 3), len(titles))
    rows = math.ceil(len(titles) / columns)
    names_width = _width([literal(name, NAME) for name in row_names], SMALL_FONT)
    width = WIDTH if columns > 1 or names_width > NAMES_ROOM else SINGLE
    characters = int(TITLE_CHARACTERS * (width - max(names_width + 0.1, AXIS_ROOM)) / columns)
    figure = Figure(figsize=(width, height * rows + 0.7), layout="constrained")
    titles = [declared.style_of(declared.level_key("experiment", title)).get("label", title) for title in titles]
    titles = [literal(title, characters) for title in titles]
    xlabel = literal(xlabel, characters)
    ylabel = along(ylabel, height)
    grow(figure, height=LINE * rows * (line_count(*titles) - 2))
    grow(figure, height=LINE * (line_count(xlabel) - 2))
    grid = figure.subplots(rows, columns, sharex=sharex, sharey=sharey, squeeze=False).flatten()
    for place, axes in enumerate(grid):
        if place >= len(titles):
            axes.remove()
            continue
        axes.set_title(titles[place])
        axes.tick_params(labelbottom=True)
        if place + columns >= len(titles):
            axes.set_xlabel(xlabel)
        if place % columns == 0:
            axes.set_ylabel(ylabel)
    return figure, list(grid[: len(titles)])


def grow(figure: Figure, *, width: float = 0, height: float = 0) -> None:
    """Add so many inches for text, so that the axes keep their room; a figure never shrinks."""
    figure.set_size_inches(figure.get_figwidth() + max(0, width), figure.get_figheight() + max(0, height))


def widen(figure: Figure) -> None:
    """Give a figure the width of both columns, because its content does not fit one."""
    grow(figure, width=WIDTH - figure.get_figwidth())


def along(text: str, inches: float) -> str:
    """``literal`` text for the label of an axis of this length."""
    return literal(text, int(17 * inches))


def name_rows(
    figure: Figure,
    all_axes: Sequence[Axes],
    places: ArrayLike,
    names: Iterable[str],
    pitch: float,
    size: float = SMALL_FONT,
) -> None:
    """Name rows that are ``pitch`` inches apart, in ``size`` points; the figure grows by what long names need."""
    texts = [literal(name, NAME) for name in names]
    for axes in all_axes:
        axes.set_yticks(places, texts, fontsize=size)
    em = size / 72
    needed = max((line_count(one) + line_count(other) for one, other in pairwise(texts)), default=0) / 2 * 1.3 * em
    stacked = len({axes.get_position(original=True).y0 for axes in all_axes})
    if _width(texts, size) > NAMES_ROOM:
        widen(figure)
    grow(figure, height=stacked * len(texts) * (needed - pitch))


def _width(texts: Iterable[str], size: float) -> float:
    """Return the width in inches of the widest of some texts, in a font of ``size`` points."""
    return max(map(width_in_em, texts), default=0) * size / 72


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


def log_if_wide(all_axes: Iterable[Axes]) -> None:
    """Make the common y axis of some panels logarithmic, if their values are positive and far apart."""
    drawn = list(all_axes)
    values = np.concatenate([[], *(np.asarray(line.get_ydata(), float) for axes in drawn for line in axes.lines)])
    values = values[np.isfinite(values)]
    if len(values) and 0 < WIDE * values.min() < values.max():
        for axes in drawn:
            axes.set_yscale("log")
            axes.set_ylim(values.min() / 1.5, values.max() * 1.5)
            plain_numbers(axes.yaxis)


def level_styles(names: Sequence[str]) -> dict[str, dict[str, Any]]:
    """Colour and line style of ordered levels, from dark to light; levels of a similar shade differ in dash."""
    shades = mpl.colormaps["viridis"](np.linspace(0, 0.9, len(names)))
    return {
        name: {"color": shade, "linestyle": ("-", "--", "-.", ":")[place % 4]}
        for place, (name, shade) in enumerate(zip(names, map(mpl.colors.to_hex, shades), strict=True))
    }


def lines(methods: Sequence[str], style_of: Callable[[str], Mapping[str, Any]] = line_style) -> list[Artist]:
    """The entries that name methods in a legend."""
    return [Line2D([], [], linewidth=1.5, label=text, **style_of(method)) for method, text in labels(methods).items()]


def legend(figure: Figure, entries: Sequence[Artist]) -> None:
    """Explain lines and marks below the panels, as many in a row as there is room for."""
    names = [str(entry.get_label()) for entry in entries]
    is_long = line_count(*(literal(name, UNBROKEN) for name in names)) > 1
    width = NAME if is_long else UNBROKEN
    texts = [literal(name, width) for name in names]
    blank = [" "] * len(entries)  # Matplotlib before 3.10 drops an entry whose name begins with an underscore
    for columns in range(min(len(entries), 7), 0, -1):
        rows = figure.legend(entries, blank, loc="outside lower center", ncols=columns, frameon=False, handlelength=4)
        for shown, text in zip(rows.get_texts(), texts, strict=True):
            shown.set_text(text)
        box = rows.get_window_extent()
        if columns == 1 or box.width < 0.95 * figure.bbox.width:
            grow(figure, height=box.height / figure.dpi - LEGEND_ROOM)
            return
        rows.remove()


def save(figure: Figure, pdf: Path | str, png: Path | str, note: str = "") -> None:
    """Write a figure as PDF and PNG. The same figure gives the same bytes: there are no dates in the files.

    A ``note`` on the data is drawn above the panels. It is meant for a figure that is shown without a caption.
    """
    if note:
        draw_note(figure, f"Data: {note}")
    with theme(), replacing(pdf) as new:  # canvases draw once each, while Figure.savefig would draw everything twice
        families, missing = choose_fonts(figure)
        if families:
            mpl.rcParams["pdf.fonttype"] = 3  # type 42 is for TrueType outlines, which Noto CJK, for one, has not
        if missing:
            add_note(figure, font_note(missing))
        with _without_layout_tables():
            FigureCanvasPdf(figure).print_pdf(new, metadata={"CreationDate": None})  # type: ignore[no-untyped-call]
        figure.set_layout_engine("none")  # the other file has the same layout
        figure.set_dpi(PIXELS_PER_INCH)
        pixels, size = FigureCanvasAgg(figure).print_to_buffer()  # type: ignore[no-untyped-call]
    about = caption_of(figure).as_metadata()
    if missing:
        about.add_text(KEY, missing)
    image = Image.frombytes("RGBA", size, pixels).convert("RGB")
    with replacing(png) as new:  # with few colours a quarter as large, and the eye sees no difference
        image.quantize(method=Image.Quantize.FASTOCTREE).save(new, "png", optimize=True, pnginfo=about)


@contextmanager
def _without_layout_tables() -> Iterator[None]:
    """Keep the tables for kerning and ligatures out of embedded fonts.

    A PDF file has its glyphs already placed, and trimming these tables takes as long as drawing a small figure.
    Matplotlib has no setting for this. If fontTools drops its default list, figures only become slower.
    """
    dropped = getattr(subset.Options, "_drop_tables_default", [])
    before = list(dropped)
    dropped += ["GDEF", "GPOS", "GSUB", "MATH", "kern"]
    try:
        yield
    finally:
        dropped[:] = before


def draw_note(figure: Figure, note: str) -> None:
    """Write a note above the panels, for what a reader must know even without the caption."""
    text = literal(note, int(14 * figure.get_figwidth()))
    before = figure.get_suptitle()
    figure.suptitle(f"{before}\n{text}".lstrip(), x=0.01, ha="left", fontsize=SMALL_FONT, color="#555555")
    grow(figure, height=LINE * (line_count(text) - 1))
