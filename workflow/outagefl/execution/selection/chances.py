"""Warn, before training, of claims that the planned seeds will probably not decide even if the paper is right."""

import csv
from collections.abc import Iterable, Iterator

from outagefl import packaged
from outagefl.execution.selection.pieces import Claims, Piece

# Each claim's chance of being affirmed at scale paper, in reproductions that benchmarks/verdicts.py has simulated.
CHANCES = packaged.CONFIG / "chances.csv"
UNLIKELY = 0.5
QUOTED = 3  # how many claims the note quotes


def chance_notes(pieces: Iterable[Piece], claims: Claims | None = None) -> Iterator[str]:
    """Yield a note on those claims among the pieces whose chance is below ``UNLIKELY``, if there are any.

    It counts them, and quotes from ``claims`` those with the least chance.
    """
    selected = {(piece.study, piece.name) for piece in pieces}
    with CHANCES.open(encoding="utf-8", newline="") as file:
        chances = {(row["study"], row["claim"]): float(row["chance"]) for row in csv.DictReader(file)}
    unlikely = [key for key in chances if key in selected and chances[key] < UNLIKELY]
    if not unlikely:
        return
    unlikely.sort(key=chances.__getitem__)
    lines = [
        f"the planned seeds will probably leave {len(unlikely)} of the selected claims undecided even if the papers "
        "are right, because the effects are small beside the scatter of runs:"
    ]
    for study, name in unlikely[:QUOTED]:
        claim = (claims or {}).get(study, {}).get(name)
        quoted = f'"{claim.text}" ({study}/{name})' if claim and claim.text else f"{study}/{name}"
        lines.append(f"  {quoted} was confirmed in {chances[study, name]:.0%} of simulated reproductions.")
    lines.append(f"  More seeds raise a claim's chance (docs/explanation/verdicts.md). {CHANCES} lists all chances.")
    yield "\n".join(lines)
