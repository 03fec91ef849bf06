"""Draw gains as bars, with the published values beside them. A panel shows the numbers of a table.

A figure has the panels, clusters and bars for which we have a gain. Without any, it shows the published values.
"""

import math
from collections import Counter
from collections.abc import Iterator, Mapping, Sequence
from dataclasses import dataclass
from typing import Any

from matplotlib.artist import Artist
from matplotlib.axes import Axes
from matplotlib.figure import Figure
from matplotlib.layout_engine import ConstrainedLayoutEngine
from matplotlib.lines import Line2D
from matplotlib.patches import Patch
from matplotlib.patheffects import withStroke

from outagefl.analysis.figures.engine import captions, curves, drawing, named_captions
from outagefl.analysis.figures.engine.bar_values import Bar, PanelBars, published_bars, trained_bars
from outagefl.analysis.figures.engine.figure_text import line_count, literal
from outagefl.analysis.figures.engine.named_captions import Shown
from outagefl.analysis.measurements.cells import Cells
from outagefl.analysis.measurements.coverage import Coverage, Setting
from outagefl.analysis.tables.engine.caption import MEANINGS, baseline_name
from outagefl.analysis.tables.engine.grid import Levels
from outagefl.analysis.tables.engine.named import HEADINGS
from outagefl.analysis.tables.engine.tuned import is_tuned
from outagefl.analysis.wording.coverage import describe_settings
from outagefl.analysis.wording.settings import listing, span
from outagefl.study import display
from outagefl.study.formats.result_figure import BarPanel
from outagefl.study.formats.result_table import BY_CLIENT

INK = "#222222"
HALO = withStroke(linewidth=2, foreground="white")  # keeps an interval visible on a dark bar
ROOM = 0.84  # the share of the distance between two ticks that bars take
ROW, CLUSTERS, FRAME = 0.17, 1.6, 0.6  # inches: a horizontal bar, a panel of vertical bars, a panel's title and axis
FEW, SHORT = 12, 18  # the vertical bars, and the characters of a name, that fit one column of a paper
LEGEND_CHARACTERS, HANDLE = 40, 5  # in a row of the legend below a panel of that width, and for the mark of an entry
CHARACTERS = 13  # in an inch of the figure's width
HATCHES = ("", "////", "....", "xxxx", "\\\\\\\\")  # these tell apart the methods that share a colour
FILLS = ("full", "left", "bottom", "right", "top")  # and these their marks, where there are no bars
PUBLISHED: dict[str, Any] = {**curves.PUBLISHED_VALUE, "markersize": 3.5, "markeredgewidth": 0.8}

Cluster = tuple[Levels, str]


@dataclass(frozen=True)
class _Panel:
    """A panel with its texts: its title, and the name of each cluster. A panel without clusters has horizontal bars."""

    layout: BarPanel
    bars: Sequence[Bar]
    title: str
    clusters: Mapping[Cluster, str]

    @property
    def height(self) -> float:
        return CLUSTERS if self.clusters else ROW * len(self.bars)

    @property
    def fits_one_column(self) -> bool:
        """Whether it has few vertical bars and short names."""
        names = display.labels((bar.row for bar in self.bars), self.layout.rows[0]).values()
        places = len(self.clusters) * max(len(names), 2)
        return places <= FEW and max(map(len, names), default=0) <= SHORT


def draw(layouts: Sequence[BarPanel], cells: Cells, methods: Sequence[str] | None) -> tuple[Figure, Shown]:
    """Draw panels below each other, and return the figure with an account of what it shows.

    A panel with one value a row has horizontal bars. Otherwise each column or metric is a cluster of vertical bars.

    Args:
        layouts: The layout of each panel.
        cells: The result's cells.
        methods: The result's methods, if it orders them.
    """
    trained = [trained_bars(layout, cells, methods) for layout in layouts]
    shown = [each for each in trained if each.bars]
    shown = shown or [published_bars(layout, cells, methods) for layout in layouts]
    coverage = Coverage.of(cells)
    panels = [_panel(each, coverage) for each in shown]
    is_narrow = coverage.is_partial and all(panel.fits_one_column for panel in panels)
    figure = _draw_panels(panels, cells, drawing.SINGLE if is_narrow else drawing.WIDTH)
    bars = [bar for panel in panels for bar in panel.bars]
    if any(bar.is_trained for bar in bars):
        drawing.legend(figure, list(_legend_entries(panels, bars)))
    captions.add_note(figure, cells.score.gain_note.strip())
    for note in dict.fromkeys(_notes(shown, bars, coverage)):
        captions.add_note(figure, note)
    return figure, _shown(panels, bars, cells)


def _panel(values: PanelBars, coverage: Coverage) -> _Panel:
    """Name a panel and its clusters. Settings that all clusters pool go into the title, and others below their own."""
    layout, title = values.layout, values.layout.title
    first = {bar.cluster: bar for bar in reversed(values.bars)}
    clusters = _in_order(values)
    names = {cluster: _cluster_name(layout, cluster) for cluster in clusters}
    pooled = {cluster: _pooled_settings(first[cluster], layout, coverage) for cluster in clusters}
    in_title = []
    if len(clusters) == 1 and not any(bar.row == layout.line for bar in values.bars):
        in_title.append(names.pop(clusters[0]))
    if len(set(pooled.values())) == 1:
        in_title.append(pooled[clusters[0]])
    else:
        names = {cluster: f"{name}\n({pooled[cluster] or 'all settings'})" for cluster, name in names.items()}
    details = ", ".join(filter(None, in_title))
    return _Panel(layout, values.bars, ":\n".join(filter(None, [title, details])), names)


def _in_order(values: PanelBars) -> list[Cluster]:
    """Return a panel's clusters in the paper's order, which the first row alone may not have."""
    present = {bar.cluster for bar in values.bars}
    every = [(column, metric) for column in values.columns for metric in values.layout.metrics]
    return [cluster for cluster in every if cluster in present]


def _cluster_name(layout: BarPanel, cluster: Cluster) -> str:
    column, metric = cluster
    names = list(map(display.label, column, layout.columns))
    return display.SEPARATOR.join([*names, HEADINGS[metric]] if layout.metrics != ["gain"] else names)


def _pooled_settings(bar: Bar, layout: BarPanel, coverage: Coverage) -> str:
    """Name the settings behind a bar by the factors that it pools. Empty if these are all that the paper pools."""
    if not bar.is_partial:
        return ""
    all_levels = {pair for setting in coverage.settings_of(bar.cells) for pair in setting}
    counts = Counter(factor for factor, _ in all_levels)
    varying = [factor for factor in layout.mean_over if counts[factor] > 1]
    settings: list[Setting] = []
    for setting in coverage.settings_of(bar.trained_cells):
        settings.append(tuple(pair for pair in setting if pair[0] in varying))
    return describe_settings(list(dict.fromkeys(settings)))


def _draw_panels(panels: Sequence[_Panel], cells: Cells, width: float) -> Figure:
    characters = int(CHARACTERS * width)
    heights = [panel.height for panel in panels]
    height = sum(heights) + FRAME * len(panels) + drawing.LEGEND_ROOM
    figure = Figure(figsize=(width, height), layout=ConstrainedLayoutEngine(hspace=0.06))
    all_axes = figure.subplots(len(panels), squeeze=False, height_ratios=heights).flatten()
    title_width = characters - (8 if width == drawing.SINGLE else 20)  # names and legends take the rest
    for axes, panel in zip(all_axes, panels, strict=True):
        title = literal(panel.title, title_width)
        axes.set_title(title)
        gain = cells.score.with_gain_unit(f"gain over {baseline_name(panel.layout)}")
        ticks = [literal(name, (characters - 4) // len(panel.clusters)) for name in panel.clusters.values()]
        drawing.grow(figure, height=drawing.LINE * (line_count(title) + line_count(*ticks) - 2))
        if panel.clusters:
            entries = _draw_clusters(axes, panel)
            _name_bars(figure, axes, entries, line_count(*ticks))
            axes.set_xticks(range(len(ticks)), ticks)
            axes.set_ylabel(drawing.along(gain, CLUSTERS))
        else:
            _draw_rows(axes, panel)
            axes.set_xlabel(literal(gain, title_width))
    return figure


def _draw_rows(axes: Axes, panel: _Panel) -> None:
    """Draw a horizontal bar for each row. Our interval lies above the published one."""
    axes.use_sticky_edges = False  # or a mark at zero would be cut in half
    for y, bar in enumerate(panel.bars):
        if bar.is_trained:
            axes.barh(y, bar.ours.mean, ROOM, color=display.line_style(bar.row)["color"])
            axes.plot([bar.ours.low, bar.ours.high], [y - 0.2] * 2, color=INK, linewidth=1.2, path_effects=[HALO])
        if bar.is_published:
            axes.plot([bar.published.low, bar.published.high], [y + 0.15] * 2, color=INK, linewidth=0.6)
            axes.plot(bar.published.mean, y + 0.15, color=INK, **PUBLISHED)
    names = [display.label(bar.row, panel.layout.rows[0]) for bar in panel.bars]
    axes.set_yticks(range(len(names)), [literal(name, drawing.UNBROKEN) for name in names])
    axes.set_ylim(len(names) - 0.4, -0.6)
    axes.axvline(0, color=INK, linewidth=0.8)
    axes.grid(visible=False, axis="y")


def _draw_clusters(axes: Axes, panel: _Panel) -> dict[str, Artist]:
    """Draw clusters of vertical bars of equal width, and return the entries of their legend by name."""
    line = panel.layout.line
    names = display.labels((bar.row for bar in panel.bars), panel.layout.rows[0])
    looks = _looks([row for row in names if row != line])
    width = ROOM / max(len(looks), 1)
    handles: dict[str, Artist] = {}
    for place, cluster in enumerate(panel.clusters):
        bars = [bar for bar in panel.bars if bar.cluster == cluster]
        rows = [bar.row for bar in bars if bar.row != line]
        shifts = curves.side_by_side(rows, width * len(rows))
        for bar in bars:
            if bar.row == line:
                handles[bar.row] = _draw_line(axes, bar, place - ROOM / 2)
            else:
                handles[bar.row] = _draw_bar(axes, bar, place + shifts[bar.row], width, looks[bar.row])
    axes.set_xlim(-0.5, len(panel.clusters) - 0.5)
    axes.margins(y=0.1)
    axes.axhline(0, color=INK, linewidth=0.8)
    axes.grid(visible=False, axis="x")
    drawn = dict.fromkeys(bar.row for bar in panel.bars if bar.is_trained or bar.is_published)
    return {literal(names[row], drawing.NAME): handles[row] for row in drawn}


def _name_bars(figure: Figure, axes: Axes, entries: Mapping[str, Artist], tick_lines: int) -> None:
    """Put a panel's legend beside it or, in a narrow figure, below the names of its clusters."""
    if not entries:
        return
    handles, names = list(entries.values()), list(entries)
    if figure.get_figwidth() > drawing.SINGLE:
        axes.legend(handles, names, loc="center left", bbox_to_anchor=(1, 0.5))
        return
    columns = max(1, LEGEND_CHARACTERS // (HANDLE + max(map(len, names))))
    below: dict[str, Any] = {"loc": "upper center", "bbox_to_anchor": (0.5, 0), "borderaxespad": 1.3 * tick_lines + 0.5}
    axes.legend(handles, names, ncols=columns, handlelength=1.4, **below)
    drawing.grow(figure, height=drawing.LINE * math.ceil(len(names) / columns))


def _draw_bar(axes: Axes, bar: Bar, x: float, width: float, look: Mapping[str, Any]) -> Artist:
    """Draw a vertical bar with its marks, and return what stands for its row in the legend."""
    if bar.is_trained:
        axes.bar(x, bar.ours.mean, width, **look)
        _draw_marks(axes, bar, x)
        return Patch(**look)
    # Without a bar, the colour says whose mark this is.
    fill = FILLS[HATCHES.index(look["hatch"])]
    coloured = {"markerfacecolor": look["facecolor"], "markerfacecoloralt": "white", "fillstyle": fill}
    [mark] = axes.plot(x, bar.published.mean, color=INK, **PUBLISHED | coloured | {"markersize": 5})
    return mark


def _draw_line(axes: Axes, bar: Bar, left: float) -> Artist:
    """Draw a gain as a dashed line across its cluster, and return that line."""
    y = bar.ours.mean if bar.is_trained else bar.published.mean
    [dashes] = axes.plot([left, left + ROOM], [y, y], "--", color=INK, linewidth=1.2)
    if bar.is_trained:
        _draw_marks(axes, bar, left)
    return dashes


def _draw_marks(axes: Axes, bar: Bar, x: float) -> None:
    axes.plot([x, x], [bar.ours.low, bar.ours.high], color=INK, linewidth=1.2, path_effects=[HALO])
    if bar.is_published:
        axes.plot(x, bar.published.mean, color=INK, **PUBLISHED)


def _looks(rows: Sequence[str]) -> dict[str, dict[str, Any]]:
    looks: dict[str, dict[str, Any]] = {}
    for row in rows:
        colour = display.line_style(row)["color"]
        alike = sum(look["facecolor"] == colour for look in looks.values())
        looks[row] = {"facecolor": colour, "hatch": HATCHES[alike % len(HATCHES)], "edgecolor": "white", "linewidth": 0}
    return looks


def _has_intervals(bars: Sequence[Bar]) -> bool:
    return any(not math.isnan(bar.ours.low) for bar in bars)


def _has_published_intervals(panels: Sequence[_Panel]) -> bool:
    """Return whether any is drawn. Only horizontal bars have room for them."""
    horizontal = [panel for panel in panels if not panel.clusters]
    return any(not math.isnan(bar.published.low) for panel in horizontal for bar in panel.bars)


def _legend_entries(panels: Sequence[_Panel], bars: Sequence[Bar]) -> Iterator[Artist]:
    yield Patch(color="#777777", label="ours")
    if _has_intervals(bars):
        yield Line2D([], [], color=INK, linewidth=1.2, label=curves.INTERVAL.get_label())
    if any(bar.is_published for bar in bars):
        yield Line2D([], [], color=INK, label="published value", **PUBLISHED)
    if _has_published_intervals(panels):
        yield Line2D([], [], color=INK, linewidth=0.6, label=f"published {curves.INTERVAL.get_label()}")


def _shown(panels: Sequence[_Panel], bars: Sequence[Bar], cells: Cells) -> Shown:
    """Put the bars and marks into the words of a caption."""
    trained = [bar for bar in bars if bar.is_trained]
    baselines = listing(baseline_name(panel.layout) for panel in panels)
    gain = f"the gain in {cells.score.label} over {baselines}"
    seeds = named_captions.of_seeds({bar.seeds for bar in trained}, "paired seeds")
    sizes = {len(bar.trained_cells) for bar in trained}
    pooled = f", each averaged over {span(sizes)} settings" if sizes - {1} else ""
    subject = f"Bars show {gain} {named_captions.scoring_time(cells)}, {seeds}{pooled}."
    has_published = any(bar.is_published for bar in bars)
    marks = ["black lines are their 95 % t intervals"] if _has_intervals(bars) else []
    if has_published:
        marks.append("diamonds are the published gains in the same settings" if trained else f"diamonds show {gain}")
    if _has_published_intervals(panels):
        marks.append("thin lines are the paper's 95 % intervals")
    drawn = [cell for bar in trained for cell in bar.trained_cells]
    return Shown(drawn, subject, marks, has_published)


def _notes(panels: Sequence[PanelBars], bars: Sequence[Bar], coverage: Coverage) -> Iterator[str]:
    """Yield the caveats of the bars. One may come several times."""
    for panel in panels:
        layout = panel.layout
        yield from (MEANINGS[metric] for metric in layout.metrics if metric in MEANINGS)
        if any(is_tuned(cell, layout.tuned) for bar in panel.bars for cell in bar.trained_cells):
            factors = " and the ".join(map(display.symbol, layout.tuned))
            yield f"Where the {factors} varies, each method has its best one on each data set, chosen on these runs."
    left_out = [cell for panel in panels for cell in panel.left_out]
    if left_out:
        yield (
            "Bars that stand together pool only the settings that all of them have. "
            f"This leaves out some runs on {describe_settings(coverage.settings_of(left_out))}."
        )
    if any(bar.is_partial and bar.is_published for bar in bars):
        yield "The published gains come from the paper's rounded values, and are missing where it gives none."
    diverged = display.labels(bar.row for bar in bars if bar.diverged)
    if diverged:
        yield f"Diverged: {'; '.join(diverged.values())}."
    if coverage.trained and not any(bar.is_trained for bar in bars):
        yield _why_no_gain([panel.layout for panel in panels], coverage)


def _why_no_gain(layouts: Sequence[BarPanel], coverage: Coverage) -> str:
    has_pairs = len(coverage.methods) > 1 and any(layout.baseline in coverage.methods for layout in layouts)
    if has_pairs and all(set(layout.metrics) <= set(BY_CLIENT) for layout in layouts):
        return "These gains need the values of single clients, which recorded runs do not keep."
    baselines = listing(map(baseline_name, layouts))
    return f"A gain needs runs of a method and of {baselines} with the same setting and seed."
