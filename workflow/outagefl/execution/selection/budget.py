"""Spend a budget of training hours on whole pieces."""

from collections import Counter
from collections.abc import Collection, Iterable, Mapping, Sequence
from dataclasses import dataclass, field
from math import ceil

from outagefl.errors import ConfigError
from outagefl.execution.cache.plan import Plan
from outagefl.execution.costs import trains_on_gpu
from outagefl.execution.selection.pieces import Piece, Worth


@dataclass
class Budget:
    """The hours that a selection may cost, and the runs that they pay for so far.

    Finished runs of the selection count as spent. So the same command always selects the same pieces, however often it
    is interrupted, and a larger budget adds to them.

    Attributes:
        hours: The budget.
        unit: ``GPU-hours`` or ``CPU-hours``.
        plan: The plan that has all the runs.
        seconds: The estimated training time of each run.
        paid: The seconds of each run and tuning search that is paid for, by path.
    """

    hours: float
    unit: str
    plan: Plan
    seconds: Mapping[str, float]
    paid: dict[str, float] = field(default_factory=dict)

    @property
    def spent(self) -> float:
        """The hours that are paid for."""
        return sum(self.paid.values()) / 3600

    def price(self, runs: Iterable[str]) -> float:
        """Return the hours that these runs would add."""
        return sum(seconds for path, seconds in self._costs(runs).items() if path not in self.paid) / 3600

    def buy(self, runs: Collection[str]) -> bool:
        """Pay for all these runs if the budget allows it. Return whether they are paid for."""
        price = self.price(runs)
        if price and self.spent + price > self.hours:
            return False
        self.count_as_spent(runs)
        return True

    def count_as_spent(self, runs: Iterable[str]) -> None:
        """Pay for these runs, even if that exceeds the budget."""
        self.paid |= self._costs(runs)

    def take(self, pieces: Sequence[Piece], finished: Collection[str]) -> list[Piece]:
        """Go through the pieces in their order, and return those that still fit. Raise ConfigError if none does."""
        for piece in pieces:
            self.count_as_spent(path for path in piece.runs if path in finished)
        taken = [piece for piece in pieces if self.buy(piece.runs)]
        if pieces and not taken:
            cheapest = min(pieces, key=lambda piece: self.price(piece.runs))
            raise ConfigError(
                f"budget: {self.hours:g} {self.unit} buy nothing; the cheapest piece, {cheapest}, "
                f"needs {_rounded_up(self.spent + self.price(cheapest.runs))}"
            )
        return taken

    def describe(self, pieces: Sequence[Piece]) -> str:
        """Say what the budget has bought of the selected pieces, and what it leaves out."""
        left_out = [piece for piece in pieces if self.price(piece.runs)]
        text = f"the budget of {self.hours:g} {self.unit} takes "
        spent = f"for an estimated {self.spent:.3g} {self.unit}"
        if not left_out:
            return f"{text}the whole selection, {spent}"
        taken = [piece for piece in pieces if not self.price(piece.runs)]
        total = self.spent + self.price(path for piece in left_out for path in piece.runs)
        lines = [f"{text}{len(taken)} of {len(pieces)} pieces, {spent}."]
        lines += [f"  It takes {_named(taken, pieces)}.", f"  It leaves out {_named(left_out, pieces)}."]
        return "\n".join([*lines, f"  --budget {_rounded_up(total)} would take all."])

    def _costs(self, runs: Iterable[str]) -> dict[str, float]:
        """Return the seconds of these runs, and of the tuning that they wait for."""
        costs = {}
        for path in runs:
            costs[path] = self._seconds_of(path)
            tuning = self.plan.runs[path].inputs.get("choice", "")
            if search := self.plan.searches.get(tuning):
                costs[tuning] = search.most_runs * costs[path]
            elif choice := self.plan.choices.get(tuning):
                costs |= {each: self._seconds_of(each) for each in choice.runs}
        return costs

    def _seconds_of(self, path: str) -> float:
        if path not in self.seconds:
            raise ConfigError(
                f"budget: the cost of {path} is unknown; run `outagefl estimate` without a budget first, which times it"
            )
        return self.seconds[path]


def _named(some: Sequence[Piece], pieces: Sequence[Piece]) -> str:
    """Name the headline claims and results among some of the pieces, with their data sets unless all are there."""
    of_all = Counter((piece.study, piece.name, piece.worth) for piece in pieces)
    datasets: dict[tuple[str, str, Worth], list[str]] = {}
    for piece in some:
        if piece.worth <= Worth.RESULT or piece.worth == pieces[0].worth:
            datasets.setdefault((piece.study, piece.name, piece.worth), []).append(piece.dataset)
    names = []
    for (study, name, worth), own in datasets.items():
        has_all = len(own) == of_all[study, name, worth]
        names.append(f"{study}/{name}" if has_all else f"{study}/{name} ({', '.join(own)})")
    if others := len(some) - sum(map(len, datasets.values())):
        names.append(f"{others} of the pieces of other claims and experiments")
    return ", ".join(names)


def hours_unit(device: str) -> str:
    """Return what hours of training are on the configured device."""
    return "GPU-hours" if trains_on_gpu(device) else "CPU-hours"


def _rounded_up(hours: float) -> str:
    """Format hours with three digits, never below their value, so that they suffice as a budget."""
    exponent = int(f"{hours:e}".partition("e")[2])
    step = 10.0 ** (exponent - 2)
    return f"{ceil(hours / step) * step:g}"
