"""The group-sequential design of headline claims."""

import json
from collections.abc import Iterable, Iterator, Mapping, Sequence
from dataclasses import replace
from pathlib import Path
from typing import Any

from outagefl.study.expand import Member
from outagefl.study.resolve import seeds_of


def with_more_seeds(members: Sequence[Member], wanted: Iterable[Mapping[str, Any]]) -> Iterator[Member]:
    """The members of an experiment that claims want beside its own.

    ``wanted``: of each claim the ``methods`` and ``levels`` (factor → levels) that it compares, and how many ``seeds``.
    """
    seeds = list(dict.fromkeys(member.seed for member in members))
    for member in members:
        if member.seed != seeds[0]:
            continue
        counts = [
            claim["seeds"]
            for claim in wanted
            if member.method in claim["methods"]
            and all(member.factors.get(factor, levels[0]) in levels for factor, levels in claim["levels"].items())
        ]
        for seed in seeds_of(seeds, max(counts, default=0))[len(seeds) :]:
            yield replace(member, seed=seed, spec={**member.spec, "seed": seed})


def looks(settings: Mapping[str, Any], experiment: str) -> list[int]:
    """The numbers of seeds with which an experiment's headline claims are tested, its ordinary one first."""
    ordinary = len(seeds_of(settings["experiments"][experiment].get("seeds", settings["seeds"])))
    return [ordinary, *(count for count in settings.get("looks", []) if count > ordinary)]


def more_seeds_file(scale: str) -> Path:
    """The file with the claims that want more seeds; ``commands.reproduce`` writes it before every further look."""
    return Path(f"results/{scale}/more_seeds/wanted.json")


def wanted_seeds(scale: str) -> dict[str, Any]:
    """Experiment → the claims that want more seeds, as ``make_plan`` takes them."""
    file = more_seeds_file(scale)
    return dict(json.loads(file.read_text(encoding="utf-8"))) if file.exists() else {}
