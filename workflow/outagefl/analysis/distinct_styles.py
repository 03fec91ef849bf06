"""Keep the methods of one figure apart: no two may have a similar colour and the same dash.

A method keeps the look that ``styles.line_style`` gives it, unless an earlier method of the figure looks alike.
"""

from collections.abc import Iterator, Sequence
from contextlib import contextmanager
from typing import Any

import numpy as np
from matplotlib.colors import to_rgb

from outagefl.analysis.styles import OTHER_COLOURS, OTHER_DASHES, Dash, line_style
from outagefl.study.styles import style_of, styles_in_use, use_styles

# Paul Tol's vibrant scheme, after the muted one.
COLOURS = (*OTHER_COLOURS, "#ee7733", "#0077bb", "#33bbee", "#ee3377", "#cc3311", "#009988", "#222222", "#999999")
DASHES: tuple[Dash, ...] = ("-", "--", "-.", ":", *OTHER_DASHES)
SIMILAR = 0.18  # a distance in the unit cube of red, green and blue, below which thin lines are hard to tell apart
CLEARLY_APART = 0.45  # the distance that a colour must keep if we are free to choose it

Look = tuple[str, Dash]


@contextmanager
def distinct_looks(methods: Sequence[str]) -> Iterator[None]:
    """Within this context, ``line_style`` gives each of these methods a look of its own."""
    # Declared colours are served first, so that a method without one gives way.
    ordered = sorted(methods, key=lambda method: "colour" not in style_of(method))
    taken: list[Look] = []
    changes: dict[str, Any] = {}
    for method in ordered:
        style = line_style(method)
        colour, dash = style["color"], style["linestyle"]
        if "colour" not in style_of(method) and _distance(colour, taken) < CLEARLY_APART:
            colour = max(COLOURS, key=lambda each: _distance(each, taken))
        dash = next((each for each in (dash, *DASHES) if not _is_taken(colour, each, taken)), dash)
        taken.append((colour, dash))
        if taken[-1] != (style["color"], style["linestyle"]):
            changes[method] = {**style_of(method), "colour": colour, "dash": dash}
    with use_styles({**styles_in_use(), **changes}):
        yield


def _is_taken(colour: str, dash: Dash, taken: Sequence[Look]) -> bool:
    return _distance(colour, [look for look in taken if look[1] == dash]) < SIMILAR


def _distance(colour: str, looks: Sequence[Look]) -> float:
    """Return the distance from a colour to the nearest colour of some looks."""
    return min(
        (float(np.linalg.norm(np.subtract(to_rgb(colour), to_rgb(other)))) for other, _ in looks), default=np.inf
    )
