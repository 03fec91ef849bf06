"""Accounts for every file, row and column of an input, so that a reader cannot drop one without saying so.

A reader opens an ``Account`` with the total, counted apart from its parser where that is cheap. It then enters what it
used and what it skipped. ``audit`` checks the sums and words the result.
"""

from collections import Counter
from collections.abc import Collection, Iterable
from dataclasses import dataclass, field
from typing import SupportsInt

from outagefl.data.notes import Note, NoteKind, format_count, format_names

NAMED = 8  # how many of the skipped things a note names


@dataclass(frozen=True)
class Skipped:
    """Things that were left out for one reason. ``Account.skip`` explains the fields."""

    reason: str
    count: int
    names: tuple[str, ...]
    kind: NoteKind | None
    advice: str


@dataclass
class Account:
    """What became of the things of one sort in an input.

    Attributes:
        noun: The sort, in the singular, such as ``file``, ``line`` or ``column``.
        total: How many the input has.
        used: How many were used in each role.
        skipped: The others, by reason.
    """

    noun: str
    total: int
    used: Counter[str] = field(default_factory=Counter)
    skipped: list[Skipped] = field(default_factory=list)

    def use(self, role: str, count: SupportsInt = 1) -> None:
        """Enter things that were used in a role, such as ``header``, ``label`` or ``features``."""
        self.used[role] += int(count)

    def skip(
        self, reason: str, which: SupportsInt | Collection[str], kind: NoteKind | None = NoteKind.INFO, advice: str = ""
    ) -> None:
        """Enter things that were left out. Nothing is entered if there are none.

        Args:
            reason: The words that follow the plural noun in the note, such as ``that are not read``.
            which: Their names, or only their number.
            kind: ``INFO`` if that is harmless, ``DATA_LOSS`` if the user probably wanted them to be read, or None if
                it goes without saying, as for blank lines or columns that the user chose to ignore.
            advice: A sentence without a full stop that says how to have them read.
        """
        names = tuple(which) if isinstance(which, Collection) else ()
        if count := len(names) if isinstance(which, Collection) else int(which):
            self.skipped.append(Skipped(reason, count, names, kind, advice))

    @property
    def unexplained(self) -> int:
        """How many things are neither used nor skipped. It is negative if some were entered twice."""
        return self.total - self.used.total() - sum(entry.count for entry in self.skipped)


def audit(accounts: Iterable[Account]) -> list[Note]:
    """Return a note for each reason to skip, and one of the kind ``DATA_LOSS`` for each account that does not add up.

    A reader without accounts, as that of a plug-in may be, gets no notes.
    """
    notes = []
    for account in accounts:
        for entry in account.skipped:
            if entry.kind:
                which = format_names(entry.names, NAMED) if entry.names else f"{entry.count:,} of {account.total:,}"
                advice = f". {entry.advice}" if entry.advice else ""
                notes.append(Note(entry.kind, f"{account.noun}s {entry.reason}: {which}{advice}"))
        if account.unexplained:
            notes.append(Note(NoteKind.DATA_LOSS, _imbalance(account)))
    return notes


def loss_if_many(count: int, total: int) -> NoteKind:
    """Return the kind for skipping things of which every real recording has a few, such as malformed lines."""
    return NoteKind.DATA_LOSS if count > max(1, total / 4) else NoteKind.INFO


def notes_and_warnings(notes: Iterable[Note]) -> tuple[tuple[str, ...], tuple[str, ...]]:
    """Divide notes into the texts that an input summary shows as notes, and those that it shows as warnings."""
    notes = list(notes)
    harmless = tuple(note.text for note in notes if note.kind is not NoteKind.DATA_LOSS)
    return harmless, tuple(note.text for note in notes if note.kind is NoteKind.DATA_LOSS)


def _imbalance(account: Account) -> str:
    parts = [f"{count:,} as {role}" for role, count in account.used.items() if count]
    if skipped := sum(entry.count for entry in account.skipped):
        parts.append(f"{skipped:,} skipped")
    outcome = "lost or merged with others" if account.unexplained > 0 else "counted twice"
    return (
        f"the input has {format_count(account.total, account.noun)}, but its reader accounts for "
        f"{account.total - account.unexplained:,} ({', '.join(parts) or 'none used'}), so "
        f"{abs(account.unexplained):,} may have been {outcome}"
    )
