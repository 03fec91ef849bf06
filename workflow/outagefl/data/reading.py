"""What was read from a source, in words for its owner."""

from dataclasses import dataclass


@dataclass(frozen=True)
class Reading:
    """Phrases without a full stop. ``notes``: what was converted or assumed. ``warnings``: what looks wrong."""

    summary: str
    notes: tuple[str, ...] = ()
    warnings: tuple[str, ...] = ()
