"""What every figure must keep: it fits a paper, nothing is cut off, and no panel or legend lies over another."""

from __future__ import annotations

from itertools import combinations

from matplotlib.backends.backend_agg import FigureCanvasAgg
from matplotlib.figure import Figure
from matplotlib.text import Text

from outagefl.analysis.figures.engine import drawing


def assert_nothing_is_cut_off_or_overlaps(figure: Figure, *, widths: tuple[float, ...] = (3.25, 6.75)) -> None:
    """Draw the figure and look at the boxes of all its parts."""
    canvas = FigureCanvasAgg(figure)
    with drawing.theme():
        canvas.draw()
    assert figure.get_figwidth() in widths
    assert all(text.get_fontsize() >= 7 for text in figure.findobj(Text) if text.get_text())
    whole = figure.get_tightbbox(canvas.get_renderer())
    assert whole.x0 >= 0
    assert whole.y0 >= 0
    assert whole.x1 <= figure.get_figwidth()
    assert whole.y1 <= figure.get_figheight()
    boxes = [part.get_tightbbox(canvas.get_renderer()) for part in (*figure.axes, *figure.legends)]
    for one, other in combinations(boxes, 2):
        assert min(one.x1, other.x1) <= max(one.x0, other.x0) or min(one.y1, other.y1) <= max(one.y0, other.y0)
