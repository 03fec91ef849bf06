"""Spend a budget of training hours on whole pieces."""

from collections import Counter
from collections.abc import Collection, Iterable, Mapping, Sequence
from dataclasses import dataclass, field
from math import ceil
from typing import Self

from outagefl.errors import ConfigError
from outagefl.execution.cache.plan import Plan
from outagefl.execution.costs import CostModel, trains_on_gpu
from outagefl.execution.gpu.roofline import H200, WHY_A_RANGE, likely_hours
from outagefl.execution.selection.pieces import Piece, Worth
from outagefl.study.settings import Settings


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
        modelled: The runs and searches whose time on a GPU is modelled and not measured.
    """

    hours: float
    unit: str
    plan: Plan
    seconds: Mapping[str, float]
    paid: dict[str, float] = field(default_factory=dict)
    modelled: Collection[str] = ()

    @classmethod
    def of(cls, hours: float, settings: Settings, plan: Plan) -> Self:
        """Return an unspent budget of so many hours on the configured device."""
        model = CostModel(plan, trains_on_gpu(settings.device), backend=settings.backend)
        costs = model.known(plan.runs)
        seconds = {path: cost.seconds() for path, cost in costs.items()}
        modelled = {path for path, cost in costs.items() if not cost.origin}
        tunings = {plan.runs[path].inputs.get("choice", "") for path in modelled}
        modelled |= tunings & plan.searches.keys()
        return cls(hours, hours_unit(settings.device), plan, seconds, modelled=modelled)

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
            return ".\n".join([f"{text}the whole selection, {spent}", *self._range_lines()])
        taken = [piece for piece in pieces if not self.price(piece.runs)]
        total = self.spent + self.price(path for piece in left_out for path in piece.runs)
        lines = [f"{text}{len(taken)} of {len(pieces)} pieces, {spent}."]
        lines += [f"  It takes {_named(taken, pieces)}.", f"  It leaves out {_named(left_out, pieces)}."]
        return "\n".join([*lines, f"  --budget {_rounded_up(total)} would take all.", *self._range_lines()])

    def _range_lines(self) -> list[str]:
        """Say how many hours the paid runs may really take, if any of their times are modelled."""
        modelled = sum(seconds for path, seconds in self.paid.items() if path in self.modelled) / 3600
        if not modelled:
            return []
        likely = likely_hours(modelled, measured=self.spent - modelled)
        return [f"  The budget counts the modelled hours of a shared {H200.name}, so plan for {likely}. {WHY_A_RANGE}"]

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
