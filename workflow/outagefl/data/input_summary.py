"""The summary that shows users what was read from their data set or trace."""

from collections.abc import Mapping
from dataclasses import dataclass, field
from math import inf
from typing import Any, Self

import yaml

KEY = "reading"  # the key of the summary in the provenance record of a data set or trace


@dataclass(frozen=True)
class InputSummary:
    """What was read from a source. Each text is a phrase without a full stop.

    Attributes:
        summary: What the source holds, such as the number of images or devices.
        notes: What was converted or assumed.
        warnings: What looks wrong.
        assumptions: The readings that the source cannot confirm, although every result depends on them. They are
            repeated wherever warnings are, but do not count as warnings.
        options: The settings that select the reading that was taken, whether they were given or inferred.
    """

    summary: str
    notes: tuple[str, ...] = ()
    warnings: tuple[str, ...] = ()
    assumptions: tuple[str, ...] = ()
    options: Mapping[str, Any] = field(default_factory=dict)

    @classmethod
    def of(cls, record: Mapping[str, Any]) -> Self | None:
        """Return the summary in the content of a provenance record, or None if it has none."""
        stored = record.get(KEY)
        if not stored:
            return None
        notes, warnings, assumptions = (tuple(stored.get(name, ())) for name in ("notes", "warnings", "assumptions"))
        return cls(stored["summary"], notes, warnings, assumptions, stored.get("options", {}))

    def lines(self, name: str) -> list[str]:
        """Return all that the summary holds as lines to print. ``name`` names the source."""
        line = yaml.safe_dump(
            dict(self.options), default_flow_style=True, sort_keys=False, allow_unicode=True, width=inf
        )
        options = [f"options to paste into a study: {line.strip()}"] if self.options else []
        notes = [f"note: {name}: {note}" for note in (self.summary, *self.notes, *self.assumptions, *options)]
        return notes + self.warning_lines(name)

    def warning_lines(self, name: str) -> list[str]:
        """Return only the warnings as lines to print. ``name`` names the source."""
        return [f"warning: {name}: {warning}" for warning in self.warnings]


def format_duration(seconds: float) -> str:
    """Format a duration in a suitable unit, such as ``48 minutes`` or ``2 days``."""
    units = {"day": 86_400, "hour": 3600, "minute": 60}
    unit = next((unit for unit, length in units.items() if seconds >= 2 * length or seconds == length), "second")
    count = f"{seconds / units.get(unit, 1):,.1f}".removesuffix(".0")
    return f"{count} {unit}" + ("" if count == "1" else "s")
