"""What all theory checks share: the types of their options, their outcome, and how a simulation is compared."""

from collections.abc import Iterable, Mapping, Sequence
from dataclasses import asdict, dataclass
from pathlib import Path
from typing import Annotated, Any, TypeVar

import numpy as np
import pandas as pd
from numpy.typing import ArrayLike, NDArray
from pydantic import AfterValidator, ConfigDict, Field, ValidationError, validate_call

from outagefl import components
from outagefl.analysis.measurements.numbers import DASH, NO_BREAK
from outagefl.analysis.measurements.runs import read_table
from outagefl.analysis.stats.effects import LEVEL, t_half_width
from outagefl.errors import InputError

Array = NDArray[np.float64]
Number = TypeVar("Number", int, float)
ROUNDING = 1e-9  # relative
POINT = 1e-6  # how far off an interval may be: without losses or outages it is a point, and models are in float32
COLUMNS = ["study", "check", "statement", "source", "expected", "computed", "low", "high", "holds", "note"]
TEXTS = ("study", "check", "statement", "source", "holds", "note")


def _ascending(values: list[Number]) -> list[Number]:
    if len(set(values)) < len(values):
        raise ValueError("expected different values")
    return sorted(values)


Several = Annotated[list[Number], Field(min_length=2), AfterValidator(_ascending)]  # different values, ascending
TwoOrMore = Annotated[int, Field(ge=2)]


@dataclass(frozen=True)
class Finding:
    """A statement of a paper held against a computation.

    ``expected``: what is printed, or what a printed formula gives. ``computed``: ours; ``low`` … ``high`` is its 95 %
    interval where it is an estimate, or the middle 95 % of what one draw, such as a graph, can give, else NaN.
    ``holds``: whether the statement does.
    """

    statement: str
    source: str
    expected: float
    computed: float
    holds: bool | np.bool_
    note: str
    low: float = np.nan
    high: float = np.nan


@dataclass(frozen=True)
class Checked:
    """The outcome of a check: a tidy frame of what its figure shows, and its findings."""

    values: pd.DataFrame
    findings: Sequence[Finding]


def run(settings: Mapping[str, Any], rng: np.random.Generator) -> Checked:
    """Run the check of this ``kind`` with the other ``settings`` as options.

    Raises InputError for an option that does not fit its type in the signature of ``check``.
    """
    check, options = components.load("theory check", settings)
    types = ConfigDict(strict=True, allow_inf_nan=False, arbitrary_types_allowed=True)
    try:
        checked: Checked = validate_call(config=types)(check)(rng, **options)
    except ValidationError as error:
        mistake = error.errors()[0]
        expected = mistake["msg"].removeprefix("Value error, ")
        raise InputError(f"theory.{mistake['loc'][0]}: {mistake['input']!r}: {expected}") from None
    return checked


def mean_interval(samples: ArrayLike, intervals: int = 1) -> tuple[Any, Any, Any]:
    """Means over the last axis of samples (…, n), n ≥ 2, and the ends of their t intervals, each (…).

    The intervals are Bonferroni-corrected for their number, ``intervals``. So the probability that all of them contain
    their true means is at least 95 %.
    """
    samples = np.asarray(samples, dtype=float)
    level = 1 - (1 - LEVEL) / intervals
    mean, half = samples.mean(-1), t_half_width(samples.std(-1, ddof=1), samples.shape[-1], level)
    return mean, mean - half, mean + half


def estimated(expected: ArrayLike, samples: ArrayLike, intervals: int = 1) -> dict[str, Any]:
    """The columns that ``agreement`` compares: what is ``expected``, and ``mean_interval`` of the samples."""
    mean, low, high = mean_interval(samples, intervals)
    return {"expected": expected, "mean": mean, "low": low, "high": high}


def agreement(values: pd.DataFrame, statement: str, source: str, shown: str) -> Finding:
    """The finding that simulated means are as expected. It has the numbers of the row that is farthest off.

    ``values``: expected, mean, and the ends low, high of its interval, which must contain the expected value in every
    row. ``shown``: the row in words, a template with names of columns.
    """
    contains = (values["low"] - POINT <= values["expected"]) & (values["expected"] <= values["high"] + POINT)
    farthest = values.iloc[int((values["mean"] - values["expected"]).abs().argmax())]
    note = shown.format_map(farthest)
    if len(values) > 1:
        note = f"farthest off: {note}; {contains.sum()} of {len(values)} intervals contain the expected value"
    ends = farthest["low"], farthest["high"]
    return Finding(statement, source, farthest["expected"], farthest["mean"], contains.all(), note, *ends)


def tabulate(findings: Iterable[Finding], study: str, check: str) -> pd.DataFrame:
    """Put findings into a frame, one row each: the ``COLUMNS``, in which ``holds`` is yes or no."""
    table = pd.DataFrame([asdict(finding) for finding in findings])
    holds = np.where(table["holds"], "yes", "no")
    return table.assign(study=study, check=check, holds=holds)[COLUMNS]


def read_findings(path: Path | str) -> pd.DataFrame:
    """The findings in a CSV file, as ``tabulate`` had them; DataError for a file that has none."""
    return read_table(path, "a table of findings", COLUMNS, texts=TEXTS).fillna(dict.fromkeys(TEXTS, ""))


def findings_table(findings: pd.DataFrame) -> pd.DataFrame:
    """Lay out findings as text for readers, one row each, numbered by check."""
    intervals = [
        DASH if pd.isna(low) else f"[{_number(low)},{NO_BREAK}{_number(high)}]"
        for low, high in zip(findings["low"], findings["high"], strict=True)
    ]
    number = findings.groupby(["study", "check"]).cumcount() + 1
    columns = {
        "statement": findings["statement"] + " (" + findings["source"] + ")",
        "holds": findings["holds"],
        "expected": findings["expected"].map(_number),
        "computed": findings["computed"].map(_number),
        "95 % interval": intervals,
        "note": findings["note"],
    }
    return pd.DataFrame(columns).set_index(findings["study"] + " " + findings["check"] + " " + number.astype(str))


def _number(value: float) -> str:
    return DASH if pd.isna(value) else f"{value:.4g}".replace("-", "−")
