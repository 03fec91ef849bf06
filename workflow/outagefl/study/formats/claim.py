"""The model of a published claim. ``analysis.claims.registry`` reads and checks the files that list claims."""

from collections.abc import Callable, Collection, Iterator, Mapping, Sequence
from dataclasses import MISSING, dataclass, field, fields, replace
from functools import cache
from typing import Annotated, Any, Literal, Required

from pydantic import ConfigDict, Field, WrapValidator, with_config
from typing_extensions import TypedDict

from outagefl.study.formats.annotations import DUMP_AS_IS, ValidatedAs, field_annotations, mapping_type
from outagefl.study.formats.base import BadKeyError, MissingKeyError, Text, Unset, keys_matching
from outagefl.study.spec import STRICT, Count, Index, NotNegative

EFFECT = "effect"
AT_LEAST = "at least"
AT_MOST = "at most"
ABOUT = "about"
WINS = "wins"

# The families of a study's claims. Misprints are listed, but they are not tested as claims.
HEADLINE = "headline"
OTHER = "other"
ERRATA = "errata"

RATIO = "×"
POINTS = ("points", "%")  # the units in which studies give their equivalence margin
PROTOCOL = "protocol"  # a claim is tested under each level of this factor
PROTOCOLS = ("paper", "released")  # the levels that decide claims, unless the study names others

# The keys that only a claim about an experiment may have.
OF_EXPERIMENTS = (
    *("experiment", "statistic", "measure", "says", "ratio", "any"),
    *("each", "where", "scale", "least", "size_within", "pooled"),
)

Names = Annotated[str | Annotated[list[str], Field(min_length=1)], Field(description="a name or a list of names")]
Level = Annotated[str | float, Field(description="a level of the factor")]
Levels = Annotated[
    str | float | Annotated[list[Level], Field(min_length=1)], Field(description="a level or a list of levels")
]


def _checked_as(narrower: Any) -> ValidatedAs:
    """Return the annotation of a field that is validated against a narrower type than code reads it by."""
    return ValidatedAs(lambda _: narrower)


@with_config(ConfigDict(**STRICT, extra="forbid"))
class Finding(TypedDict):
    """A check and a statement."""

    check: Annotated[str, Field(description="a theory check of the study")]
    statement: Annotated[Text, Field(description="the beginning of the statements that must hold")]


@with_config(ConfigDict(**STRICT, extra="allow"))
class Statistic(TypedDict, total=False):
    """A kind of statistic and its options."""

    kind: Required[str]
    method: Names
    baseline: str
    order: Annotated[
        list[Names], Field(min_length=2, description="two or more methods or groups of methods, the largest first")
    ]
    factor: str
    base: Level
    level: Levels
    at: Level
    falling: bool


@with_config(ConfigDict(**STRICT, extra="allow"))
class Measure(TypedDict, total=False):
    """A kind of measure and its options."""

    kind: Required[str]
    metric: Annotated[str, Field(description="score, or a metric that the runs record")]
    target: Annotated[float, Field(description="a score, such as an accuracy in %")]
    seconds: Annotated[float, Field(gt=0, description="a number of simulated seconds, above 0")]
    client: Index
    apart: Annotated[Count, Field(description="a number of evaluations, 1 or more")]
    multiple_of: Annotated[Count, Field(description="a number of rounds, 1 or more")]


@dataclass(frozen=True)
class Claim:
    """An entry of ``config/claims.yaml``; ``docs/reference/options.md`` lists the keys."""

    published: Annotated[
        float | None, Field(description="the published value in the unit, or null where there is none")
    ]
    unit: Annotated[str, Field(description="the unit of the measure, such as points, or × for a ratio")]
    source: Annotated[Text, Field(description="where it is published")] = ""
    text: Annotated[Text, Field(description="what is claimed")] = ""
    quote: Annotated[Text, Field(description="the paper's own words, … for what is left out")] = ""
    headline: Annotated[
        Text, Field(max_length=56, description="what a headline claim measures, such as Lead over FedAvg")
    ] = ""
    role: Annotated[str, _checked_as(Literal["lead", "reason"])] = ""
    misprint: Annotated[Text, Field(description="where the same paper states it correctly")] = ""
    note: Annotated[str, Field(description="how the paper's words were read")] = ""
    finding: Annotated[Mapping[str, str], _checked_as(Finding)] = field(default_factory=dict)
    experiment: Annotated[str, Field(description="an experiment of the study")] = ""
    statistic: Annotated[Mapping[str, Any], _checked_as(Statistic)] = field(default_factory=dict)
    measure: Annotated[Mapping[str, Any], _checked_as(Measure)] = field(
        default_factory=lambda: {"kind": "final", "metric": "score"}
    )
    says: Annotated[str, _checked_as(Literal[EFFECT, AT_LEAST, AT_MOST, ABOUT, WINS])] = EFFECT
    ratio: Annotated[bool, Field(description="whether values are compared as ratios, not as differences")] = False
    within: Annotated[
        NotNegative | Unset,
        Field(description="the largest deviation that counts as none, in the unit; for ratios, a factor of 1 or more"),
    ] = None
    size_within: Annotated[
        float,
        Field(
            gt=0, lt=1, description="the share of the published effect by which ours may be off, above 0 and below 1"
        ),
    ] = 0.25
    least: Annotated[bool, Field(description="whether the published value is the least of several")] = False
    any: Annotated[bool, Field(description="whether the claim needs to hold for only one of its contrasts")] = False
    each: Annotated[
        Sequence[str], Field(min_length=1, description="factors; the claim is about each of their levels")
    ] = ()
    where: Annotated[
        Mapping[str, Levels], Field(description="factors and the levels of them that the claim is about")
    ] = field(default_factory=dict)
    scale: Annotated[str, Field(description="the only scale whose setting matches that of the published value")] = ""
    pooled: Annotated[
        bool, Field(description="whether the published value is a mean over settings, which a part need not have")
    ] = False

    @property
    def family(self) -> str:
        """The group of claims in its study with which it shares a correction for multiple tests."""
        if self.misprint:
            return ERRATA
        return HEADLINE if self.headline else OTHER

    @property
    def methods(self) -> list[str]:
        """The methods that the claim compares."""
        return self._statistic_names("method", "baseline", "order")

    @property
    def subjects(self) -> list[str]:
        """The methods that the claim is about, as opposed to the baselines that they are compared with."""
        return self._statistic_names("method") or list(_flatten(self.statistic.get("order", [])[:1]))

    @property
    def levels(self) -> list[str]:
        """The levels of the statistic's factor that the claim compares."""
        return self._statistic_names("base", "level", "at")

    @property
    def required_levels(self) -> dict[str, list[str]]:
        """The levels needed to judge the claim, by factor: the compared ones, and any single level in ``where``."""
        required = {factor: [str(level)] for factor, level in self.where.items() if not isinstance(level, list)}
        if factor := self.statistic.get("factor", ""):
            required[factor] = [*required.get(factor, []), *self.levels]
        return required

    @property
    def restrictions(self) -> dict[str, list[str]]:
        """The levels that the claim is restricted to, by factor: those in ``where``, and those a change compares."""
        levels = {factor: list(_flatten(named)) for factor, named in self.where.items()}
        if self.statistic["kind"] == "change":
            levels[self.statistic["factor"]] = self.levels
        return levels

    @property
    def factors(self) -> list[str]:
        """The factors that an experiment must have for the claim to be judged on it."""
        return [*self.required_levels, *self.restrictions, *self.each]

    def compares(self, levels: Mapping[str, str], method: str) -> bool:
        """Return whether the claim measures the runs of a method in the setting with these levels of the factors."""
        restrictions = self.restrictions.items()
        return method in self.methods and all(levels.get(factor) in allowed for factor, allowed in restrictions)

    def under(self, protocol: str) -> dict[str, list[str]]:
        """Return the claim's ``restrictions`` when it is tested under a protocol."""
        return self.restrictions if PROTOCOL in self.factors else {PROTOCOL: [protocol], **self.restrictions}

    def without(self, methods: Collection[str]) -> "Claim":
        """Return an ordering without some methods. A group that has no others keeps them, as does any other claim."""
        if self.statistic.get("kind") != "ordering" or set(methods).isdisjoint(self.methods):
            return self
        order = [
            [name for name in _flatten(group) if name not in methods] or group for group in self.statistic["order"]
        ]
        return replace(self, statistic={**self.statistic, "order": order})

    def _statistic_names(self, *keys: str) -> list[str]:
        return [name for key in keys for name in _flatten(self.statistic.get(key, []))]


def _flatten(names: Any) -> Iterator[str]:
    if isinstance(names, list):
        for name in names:
            yield from _flatten(name)
    else:
        yield str(names)


@cache
def _entry_type(model: type) -> Any:
    """Return the type that validates a claim as a mapping, since strict validation of a dataclass needs an instance."""
    keys = dict(field_annotations(model))
    for each in fields(model):
        if each.default is MISSING and each.default_factory is MISSING:
            keys[each.name] = Required[keys[each.name]]
    return Annotated[mapping_type(model, keys), WrapValidator(_build_claim), DUMP_AS_IS]


def _build_claim(entry: Any, validate: Callable[[Any], dict[str, Any]]) -> Claim:
    """Return the claim of an entry in a file; raise ValueError if it lacks a key or its keys conflict."""
    claim = Claim(**validate(entry))
    required = ["source", "text"] if "finding" in entry else ["source", "text", "experiment", "statistic"]
    for key in required:
        if key not in entry:
            raise MissingKeyError(key, "a source, a text, and either a finding or an experiment and a statistic")
    if "role" in entry and "headline" not in entry:
        raise MissingKeyError("headline", "a headline for a claim that has a role")
    for key, expected in _conflicts(claim, has_size="size_within" in entry):
        if key in entry:
            raise BadKeyError(key, entry[key], expected)
    return claim


def _conflicts(claim: Claim, *, has_size: bool) -> Iterator[tuple[str, str]]:
    """Yield each key that is a mistake if the claim's entry has it, and what is expected there."""
    if claim.finding:
        for key in OF_EXPERIMENTS:
            yield key, "no such key beside 'finding': a claim rests on a finding or on an experiment"
        return
    yield "misprint", "no such key without 'finding': only a theory check can show a misprint"
    if claim.pooled and (claim.published is None or claim.measure != {"kind": "final", "metric": "score"}):
        yield "pooled", "no such key unless the claim has a published value and measures the final score"
    if claim.says == WINS:
        for key in ("any", "each", "ratio", "within"):
            yield key, "no such key in a claim that counts pairs"
        if not 50 <= (claim.published or 0) <= 100:
            yield "published", "a share of the pairs from 50 to 100"
    if claim.published is None and (has_size or claim.says != EFFECT):
        yield (
            "published",
            "a number, since size_within is a share of the published value"
            if has_size
            else f"a number, with {claim.says!r}",
        )
    if claim.ratio and (claim.within or 0) < 1:
        yield "within", "a factor of 1 or more, since values are compared as ratios"
    if has_size and claim.says not in (EFFECT, WINS):
        yield "says", "effect or wins, with size_within"


Entry = Annotated[Claim, ValidatedAs(_entry_type)]
Registry = dict[str, Annotated[dict[str, Entry], keys_matching("^[A-Z][A-Za-z0-9-]*$", "an id such as S3 or S3-wins")]]
