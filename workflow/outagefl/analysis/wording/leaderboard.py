"""The words that the table and the figure of a leaderboard share with the terminal."""

from collections.abc import Iterator

import pandas as pd

from outagefl.analysis.stats.ranking import score_of
from outagefl.analysis.wording.settings import listing
from outagefl.study.display import counted

ENGINES = {"server": "Server", "gossip": "Synchronous gossip", "events": "Asynchronous gossip"}
GROUPS = (
    "The number in brackets is the group: no method is significantly behind the best of its group (paired t-tests, "
    "Holm-corrected for all pairs). Methods in different groups need not differ significantly."
)
ADDED = " (added)"
MOST_NAMED = 6  # a note counts more methods than this, in place of naming them


def row_name(row: pd.Series | pd.DataFrame) -> str:
    """Return a method's label, and say if ``add_to`` has added it."""
    return f"{row['label']}{ADDED if row['added'] else ''}"


def count_seeds(tidy: pd.DataFrame) -> str:
    """Say how many seeds each method has."""
    return counted(str(int(tidy["n"].min())), "paired seeds")


def caveats(tidy: pd.DataFrame) -> Iterator[str]:
    """Yield a sentence on the tuning, and on each thing that may have kept methods from their best score."""
    score = score_of(tidy)
    unenclosed = tidy[tidy["edge"] != ""]
    budget = f"Each method had up to {tidy['budget'].max():.0f} trials in each setting"
    if (tidy["tuned"] == "").any():
        yield "The methods were not tuned, so the order may only show whom the learning rates suit."
    elif unenclosed.empty:
        yield f"{budget}, which enclosed its best values."
    else:
        yield (
            f"{budget}. In {len(unenclosed)} of {len(tidy)} searches the best values were not enclosed, so "
            f"{_named(unenclosed, tidy)} may do better."
        )
    rising = tidy[tidy["rising"].astype(bool)]
    if len(rising):
        where = " in at least one setting" if tidy["setting"].nunique() > 1 else ""
        yield (
            f"{score.title} is still {score.rising} for {_named(rising, tidy)}{where}, so more rounds may change "
            "the order."
        )
    diverged = tidy[tidy["diverged"] > 0]
    if len(diverged):
        yield f"Some runs of {_named(diverged, tidy)} diverged, and are scored at {score.diverged_level}."


def _named(rows: pd.DataFrame, tidy: pd.DataFrame) -> str:
    labels = rows["label"].unique()
    if len(labels) <= MOST_NAMED:
        return listing(labels)
    total = tidy["method"].nunique()
    return f"all {total} methods" if len(labels) == total else f"{len(labels)} of the {total} methods"
