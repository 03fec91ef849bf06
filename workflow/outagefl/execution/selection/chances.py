"""Warn, before training, of claims that the planned seeds will probably not decide even if the paper is right."""

import csv
from collections.abc import Iterable, Iterator

from outagefl import packaged
from outagefl.execution.provenance.steps import listed
from outagefl.execution.selection.pieces import Piece

# Each claim's chance of being affirmed at scale paper, in reproductions that benchmarks/verdicts.py has simulated.
CHANCES = packaged.CONFIG / "chances.csv"
UNLIKELY = 0.5
NAMED = 20  # how many claims the note names


def chance_notes(pieces: Iterable[Piece]) -> Iterator[str]:
    """Yield a note that names those claims among the pieces whose chance is below ``UNLIKELY``, if there are any."""
    selected = {(piece.study, piece.name) for piece in pieces}
    with CHANCES.open(encoding="utf-8", newline="") as file:
        rows = [row for row in csv.DictReader(file) if (row["study"], row["claim"]) in selected]
    chances = [(row["claim"], float(row["chance"])) for row in rows]
    unlikely = [f"{claim} ({chance:.0%})" for claim, chance in chances if chance < UNLIKELY]
    if unlikely:
        yield (
            "even if the papers are right, the planned seeds will probably leave these claims undecided, because their "
            f"effects are small beside the scatter of runs: {listed(unlikely, NAMED)}. The brackets give how often "
            "each held in simulated reproductions (docs/explanation/verdicts.md)"
        )
