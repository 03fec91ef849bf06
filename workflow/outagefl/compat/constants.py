"""Constants of a1b42fe that the library no longer uses."""

import logging
from collections.abc import Callable, Iterator

log = logging.getLogger("outagefl.simulation.training.stacked")
Entries = Iterator[tuple[str, Callable[[], bytes]]]

ADDRESSED = ("results/runs/", "results/inputs/", "results/choices/")
HALVING = ("cnn", "residual_cnn")
HEADINGS = ("Paper", "Does it hold?", "Does its idea help?", "Tested on")
NUMBERS_AT_ONCE = 1 << 21
OF_WINDOWS = ("Thumbs.db", "desktop.ini")
OTHER_RESULTS = "docs/evidence/"
START_SECONDS = 1.5
TERMINATED = "outagefl: interrupted by SIGTERM"
NUMBERS = ("expected", "computed", "low", "high")  # columns of findings
# Characters, and their commands in LaTeX.
SYMBOLS = "±†·×≥≤≈→∞αβγδηρστΔΣ"
NAMES = "pm dagger cdot times geq leq approx to infty alpha beta gamma delta eta rho sigma tau Delta Sigma"
