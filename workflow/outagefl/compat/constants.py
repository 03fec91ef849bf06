"""Constants of earlier releases that the library no longer uses."""

import logging
from collections.abc import Callable, Iterator
from typing import Annotated

from pydantic import Field

log = logging.getLogger("outagefl.simulation.training.stacked")
Entries = Iterator[tuple[str, Callable[[], bytes]]]
Percentage = Annotated[float, Field(ge=0, le=100, description="a number from 0 to 100")]

ADDRESSED = ("results/runs/", "results/inputs/", "results/choices/")
CLIENT_ACCURACIES = {
    "worst_tenth_accuracy": "accuracy of the worst tenth of clients",
    "rarely_online_accuracy": "accuracy of the quarter least online",
    "often_online_accuracy": "accuracy of the quarter most online",
}
EVALUATION_BYTES = 12
FILE = "file:"
FINAL_ACCURACIES = {"test": "final test accuracy (%)", "train": "final training accuracy (%)"}
GPU_SPEEDUP = 500
GUESSED = ("label", "user")
HALVING = ("cnn", "residual_cnn")
HEADINGS = ("Paper", "Does it hold?", "Does its idea help?", "Tested on")
JOBS_PER_EXPERIMENT = 2
JOBS_PER_SCALE = 5
NUMBERS_AT_ONCE = 1 << 21
NOT_TUNED = "nothing was tuned"
OF_WINDOWS = ("Thumbs.db", "desktop.ini")
OTHER_RESULTS = "docs/evidence/"
PERCENT_MEASURES = ("accuracy_at", "wasted_share")
RULES = {"index": "analysis", "config": "resolved_config", "describe_report": "descriptions"}
RUN_BYTES = 35_000
SENTENCE = 118
START_SECONDS = 1.5
STYLED = ("comparisons", "table", "figure", "theory", "claims", "report", "named_table", "named_figure", "methods")
TERMINATED = "outagefl: interrupted by SIGTERM"
TITLE_WIDTH = 48
TUNED_NOTE = (
    "Stars and verdicts are given only to tuned methods whose best step sizes have worse trials on both sides, and "
    "only for differences that exceed the effect of one step of the search."
)
UNTUNED_NOTE = (
    "Nothing was tuned, so a difference may come from the step sizes and not from the rule. "
    "Call compare with tune=True to get a verdict."
)
VERDICT = "verdict"
NUMBERS = ("expected", "computed", "low", "high")  # columns of findings
# Characters, and their commands in LaTeX.
SYMBOLS = "±†·×≥≤≈→∞αβγδηρστΔΣ"
NAMES = "pm dagger cdot times geq leq approx to infty alpha beta gamma delta eta rho sigma tau Delta Sigma"
