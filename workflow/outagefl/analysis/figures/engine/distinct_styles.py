"""Keep the methods of one figure apart, also in grey: no two may have a similar brightness and the same dash.

A method keeps the look that ``styles.line_style`` gives it, unless an earlier method of the figure looks alike.
"""

from collections.abc import Iterator, Sequence
from contextlib import contextmanager
from typing import Any

import numpy as np
from matplotlib.colors import to_rgb

from outagefl.study.display import METHODS, OTHER_COLOURS, Dash, line_style
from outagefl.study.styles import style_of, styles_in_use, use_styles

# Paul Tol's vibrant scheme, after the muted one.
COLOURS = (*OTHER_COLOURS, "#ee7733", "#0077bb", "#33bbee", "#ee3377", "#cc3311", "#009988", "#222222", "#999999")
PATTERNS = ((8, 1.5), (3, 1, 1, 1, 1, 1), (2.5, 3), (7, 1, 2.5, 1), (1, 1, 1, 3.5), (8, 1, 1, 1, 1, 1, 1, 1))
DASHES: tuple[Dash, ...] = ("-", "--", ":", "-.", *((0, pattern) for pattern in PATTERNS))
LUMA = (0.299, 0.587, 0.114)  # the weights of red, green and blue in a colour's shade of grey
SIMILAR = 0.24  # shades of grey, between 0 and 1, are hard to tell apart in thin lines if they differ by less
CLEARLY_APART = 0.45  # the distance in the RGB cube that a colour must keep if we are free to choose it

Look = tuple[str, Dash]


@contextmanager
def distinct_looks(methods: Sequence[str]) -> Iterator[None]:
    """Within this context, ``line_style`` gives each of these methods a look of its own."""
    # Declared looks are served first, so that a method without one gives way.
    ordered = sorted(methods, key=lambda method: [key not in style_of(method) for key in ("colour", "dash")])
    taken: list[Look] = []
    changes: dict[str, Any] = {}
    for method in ordered:
        style = line_style(method)
        colour, dash = style["color"], style["linestyle"]
        if "colour" not in style_of(method) and _distance(colour, taken) < CLEARLY_APART:
            colour = max(COLOURS, key=lambda each: _distance(each, taken))
        declared = [dash] if "dash" in style_of(method) or method in METHODS else []
        rarest_first = sorted(DASHES, key=[look[1] for look in taken].count)
        # The first dash that is far enough from the others, or else the one that is furthest.
        dash = max([*declared, *rarest_first], key=lambda each: min(_grey_distance(colour, each, taken), SIMILAR))
        taken.append((colour, dash))
        if taken[-1] != (style["color"], style["linestyle"]):
            changes[method] = {**style_of(method), "colour": colour, "dash": dash}
    with use_styles({**styles_in_use(), **changes}):
        yield


def _grey_distance(colour: str, dash: Dash, taken: Sequence[Look]) -> float:
    """Return how much a colour's shade of grey differs from the nearest one among the looks with this dash."""
    others = [to_rgb(other) for other, its_dash in taken if its_dash == dash]
    return min((abs(float(np.subtract(to_rgb(colour), other) @ LUMA)) for other in others), default=np.inf)


def _distance(colour: str, looks: Sequence[Look]) -> float:
    """Return the distance from a colour to the nearest colour of some looks."""
    return min(
        (float(np.linalg.norm(np.subtract(to_rgb(colour), to_rgb(other)))) for other, _ in looks), default=np.inf
    )
