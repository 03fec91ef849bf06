"""One published claim as a typed value. ``study.claims`` reads and checks the registry of them."""

from collections.abc import Iterator, Mapping, Sequence
from dataclasses import dataclass, field
from typing import Any

EFFECT = "effect"
AT_LEAST = "at least"
AT_MOST = "at most"
ABOUT = "about"
WINS = "wins"

# The families of a study's claims. Misprints are listed, and are no claims.
HEADLINE = "headline"
OTHER = "other"
ERRATA = "errata"

RATIO = "×"
POINTS = ("points", "%")  # units of the studies' margin of equivalence
PROTOCOL = "protocol"  # a claim is tested under each level of this factor


@dataclass(frozen=True)
class Claim:
    """An entry of ``config/claims.yaml``; ``docs/verdicts.md`` explains the keys."""

    published: float | None
    unit: str
    source: str = ""
    text: str = ""
    quote: str = ""
    headline: str = ""
    role: str = ""
    misprint: str = ""
    note: str = ""
    finding: Mapping[str, str] = field(default_factory=dict)
    experiment: str = ""
    statistic: Mapping[str, Any] = field(default_factory=dict)
    measure: Mapping[str, Any] = field(default_factory=lambda: {"kind": "final", "metric": "accuracy"})
    says: str = EFFECT
    ratio: bool = False
    within: float | None = None
    size_within: float = 0.25
    least: bool = False
    any: bool = False
    each: Sequence[str] = ()
    where: Mapping[str, Any] = field(default_factory=dict)
    scale: str = ""

    @property
    def family(self) -> str:
        """The claims of its study that it is corrected with."""
        if self.misprint:
            return ERRATA
        return HEADLINE if self.headline else OTHER

    @property
    def methods(self) -> list[str]:
        """The methods that it compares."""
        return self._named("method", "baseline", "order")

    @property
    def levels(self) -> list[str]:
        """The levels of the statistic's factor that it compares."""
        return self._named("base", "level", "at")

    @property
    def required_levels(self) -> dict[str, list[str]]:
        """Factor → the levels without which it cannot be judged: those compared, and a single one in ``where``."""
        required = {factor: [str(level)] for factor, level in self.where.items() if not isinstance(level, list)}
        if factor := self.statistic.get("factor", ""):
            required[factor] = [*required.get(factor, []), *self.levels]
        return required

    @property
    def restrictions(self) -> dict[str, list[str]]:
        """Factor → the levels that it is restricted to: those in ``where``, and those that a change is between."""
        levels = {factor: list(_flat(named)) for factor, named in self.where.items()}
        if self.statistic["kind"] == "change":
            levels[self.statistic["factor"]] = self.levels
        return levels

    @property
    def factors(self) -> list[str]:
        """The factors that an experiment must have for it to be judged."""
        return [*self.required_levels, *self.restrictions, *self.each]

    def under(self, protocol: str) -> dict[str, list[str]]:
        """Its ``restrictions`` when it is tested under a protocol."""
        return self.restrictions if PROTOCOL in self.factors else {PROTOCOL: [protocol], **self.restrictions}

    def _named(self, *keys: str) -> list[str]:
        return [name for key in keys for name in _flat(self.statistic.get(key, []))]


def _flat(names: Any) -> Iterator[str]:
    if isinstance(names, list):
        for name in names:
            yield from _flat(name)
    else:
        yield str(names)
