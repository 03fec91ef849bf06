"""The score of an experiment as tables and figures show it: its name, its range, and the digits of its numbers.

A *gain* is a difference between two scores with the sign that makes it positive if the first is better. All paired
tests work on gains, so they need not know the direction.
"""

import math
import re
from collections.abc import Iterable, Mapping
from dataclasses import dataclass, field
from typing import Any, Self

import pandas as pd

from outagefl.analysis.measurements.numbers import DASH, NO_BREAK
from outagefl.errors import ConfigError
from outagefl.simulation.metric_info import MetricInfo

LABELS = {"rmse": "RMSE", "mae": "MAE", "r2": "R²", "auc": "AUC", "macro_f1": "macro-F1"}
SHARES = ("accuracy", "error_rate", "macro_f1", "auc")  # these lie between 0 and 100 %, unlike a relative error
COLUMNS = ("score_name", "score_unit", "higher_is_better")  # of a CSV file whose score is not the accuracy
LARGEST_PLAIN = 1e7  # a larger number gets an exponent
LARGEST_PLAIN_SHIFT = 4  # so do all values of a score whose best is below 0.001
MOST_DIGITS = 6  # significant ones


@dataclass(frozen=True)
class Score(MetricInfo):
    """A metric with the size of its values.

    The methods that format a number take the decimals that it would have in %, and keep as many significant digits.

    Attributes:
        shift: The number of decimals that its values need beyond those of a percentage. Large values have fewer.
    """

    shift: int = field(default=0, compare=False)

    @classmethod
    def of(cls, metric: MetricInfo, values: Iterable[float] = ()) -> Self:
        """Size a metric by the best of its values, since the worst may be many times as large."""
        usable = [value for value in values if math.isfinite(value) and value]
        shift = 0 if metric.is_percent else 2
        if usable and not metric.is_percent:
            best = max(usable, key=lambda value: metric.sign * value)
            shift = 1 - math.floor(math.log10(abs(best)))
        return cls(metric.name, metric.unit, metric.higher_is_better, shift)

    @classmethod
    def of_table(cls, table: pd.DataFrame, column: str) -> Self:
        """Read the score from a table that has its ``columns``, and size it by the values in ``column``."""
        if COLUMNS[0] not in table or (named := table.dropna(subset=COLUMNS[0])).empty:
            return cls()
        name, unit, is_higher = (named[key].iloc[0] for key in COLUMNS)
        return cls.of(MetricInfo(str(name), "" if pd.isna(unit) else str(unit), bool(is_higher)), named[column])

    @property
    def columns(self) -> Mapping[str, Any]:
        """The columns by which a CSV file names its score. A file without them holds accuracies."""
        return (
            {} if self == ACCURACY else dict(zip(COLUMNS, (self.name, self.unit, self.higher_is_better), strict=True))
        )

    # Ranges

    @property
    def is_share(self) -> bool:
        """Whether all values lie between 0 and 100 %."""
        return self.is_percent and self.name in SHARES

    @property
    def possible(self) -> tuple[float, float]:
        """The range to which the interval of a score is clipped."""
        return (0.0, 100.0) if self.is_share else (-math.inf, math.inf)

    @property
    def possible_gain(self) -> tuple[float, float]:
        """The range to which the interval of a gain is clipped."""
        return (-100.0, 100.0) if self.is_share else (-math.inf, math.inf)

    @property
    def size(self) -> float:
        """The power of ten by which values are divided to be as large as percentages."""
        return 10.0**-self.shift

    def require_possible(self, value: float, where: str) -> None:
        """Raise ConfigError for a target that no run can have."""
        if not self.possible[0] <= value <= self.possible[1]:
            raise ConfigError(f"{where}: {value:g} (expected: a number from 0 to 100, since the {self.label} is in %)")

    def headroom(self, value: float) -> float:
        """Return the largest gain over a value that is possible."""
        return self.sign * (self.possible[self.higher_is_better] - value)

    def reaches(self, values: Any, target: float) -> Any:
        """Return whether a value, or each of several, is at least as good as a target, apart from rounding."""
        return self.sign * values >= self.sign * target - 1e-9 * min(1, abs(target))

    # Words

    @property
    def label(self) -> str:
        """The name for readers."""
        return LABELS.get(self.name, self.name.replace("_", " "))

    @property
    def title(self) -> str:
        """The name at the beginning of a sentence."""
        return self.label[:1].upper() + self.label[1:]

    @property
    def heading(self) -> str:
        """The name with the unit, such as ``accuracy (%)``."""
        return self.with_unit(self.label)

    @property
    def gain_unit(self) -> str:
        """The unit of a difference between scores. It may be empty."""
        return "points" if self.is_percent else self.unit

    @property
    def highest(self) -> str:
        """The word for the best value."""
        return "highest" if self.higher_is_better else "lowest"

    @property
    def rising(self) -> str:
        """The word for a value that improves."""
        return "rising" if self.higher_is_better else "falling"

    @property
    def gain_note(self) -> str:
        """A sentence, after a space, that explains the sign of gains. Empty if higher is better."""
        return "" if self.higher_is_better else f" Lower is better, so a positive gain means a lower {self.label}."

    @property
    def diverged_level(self) -> str:
        """How a diverged run is scored, as the end of the phrase "scored at"."""
        return "chance level" if self.counts_hits else "chance level or worse"

    def with_unit(self, text: str) -> str:
        """Add the unit to a heading, if there is one."""
        return f"{text} ({self.unit})" if self.unit else text

    def with_gain_unit(self, text: str) -> str:
        """Add the unit of differences to a heading, if there is one."""
        return f"{text} ({self.gain_unit})" if self.gain_unit else text

    def worded(self, text: str) -> str:
        """Put the score's name into a text that was written for accuracy, such as a study's ``test accuracy``."""
        if self.name == ACCURACY.name or self.label in text:
            return text
        return re.sub(r"\b[Aa]ccuracy\b", lambda word: self.label if word[0].islower() else self.title, text)

    # Numbers

    def decimals(self, digits: int) -> int:
        """Return the decimals that correspond to so many of a percentage."""
        return max(0, digits + self.shift)

    def number(self, value: float, digits: int) -> str:
        """Format a score, or the size of a difference."""
        decimals = self.decimals(digits)
        if math.isfinite(value) and value:
            if abs(value) >= LARGEST_PLAIN or self.shift > LARGEST_PLAIN_SHIFT:
                return f"{value:.{digits + 1}e}".replace("-", "−")
            decimals = max(0, min(decimals, MOST_DIGITS - 1 - math.floor(math.log10(abs(value)))))
        elif self.shift > LARGEST_PLAIN_SHIFT:
            decimals = 0
        return f"{value:z.{decimals}f}".replace("-", "−")

    def signed(self, gain: float, digits: int = 2) -> str:
        """Format a gain with its sign. Zero has none."""
        text = self.number(gain, digits)
        return f"+{text}" if not text.startswith("−") and text.strip("0.") else text

    def spread(self, mean: float, half: float, digits: int) -> str:
        """Format ``mean ± half``, the mean alone if ``half`` is missing, or a dash if there is no mean."""
        if math.isnan(mean):
            return DASH
        return self.number(mean, digits) + (
            "" if math.isnan(half) else f"{NO_BREAK}±{NO_BREAK}{self.number(half, digits)}"
        )

    def amount(self, value: float, digits: int | None = None) -> str:
        """Format a score with its unit, such as ``91.2 %``. Without ``digits`` it is shown as a user gave it."""
        return f"{f'{value:g}' if digits is None else self.number(value, digits)} {self.unit}".rstrip()

    def gain_amount(self, gain: float, digits: int | None = None) -> str:
        """Format the size of a difference with its unit, such as ``1.5 points``."""
        return f"{f'{gain:g}' if digits is None else self.number(gain, digits)} {self.gain_unit}".rstrip()


ACCURACY = Score()
