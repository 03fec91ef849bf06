"""Name training jobs by what they train. Snakemake shows the name as a job's wildcard, and in the path of its log."""

import re
from collections.abc import Iterable

from outagefl.execution.cache.keys import short_hash
from outagefl.execution.cache.plan import Plan

# The name is that of a file, which has at most 255 bytes.
MOST_LISTED = 4
LONGEST_NAME = 24


def named_batches(plan: Plan, batches: Iterable[list[str]]) -> dict[str, list[str]]:
    """Map ``train/<study>-<data set>-<experiment>-<methods>-<seeds>-<hash>`` to the runs of each job.

    A run that several experiments share is named after the first, so that adding an experiment renames no job.
    Validation runs have ``tuning`` and their rule in place of the experiment and the method.
    """
    places: dict[str, tuple[str, str]] = {}
    for experiment in plan.experiments.values():
        for path, member in (*experiment.members, *experiment.more):
            places.setdefault(path, (experiment.name, member.method))
    named = {}
    for batch in batches:
        specs = {path: plan.runs[path].spec for path in batch}
        own = [places.get(path, ("tuning", spec["rule"]["kind"])) for path, spec in specs.items()]
        experiments = _listed((experiment for experiment, _ in own), most=1)
        methods = _listed(sorted(method for _, method in own))
        seeds = _listed(f"s{seed}" for seed in sorted(spec["seed"] for spec in specs.values()))
        first = specs[batch[0]]
        subject = f"{first['study']}-{first['dataset']['kind']}-{experiments}-{methods}-{seeds}"
        named[f"train/{subject}-{short_hash(sorted(batch))}"] = batch
    return named


def _listed(names: Iterable[str], most: int = MOST_LISTED) -> str:
    """Join distinct names with plus signs. The result has no hyphen, and needs no quotes in a shell."""
    plain = [re.sub(r"[^A-Za-z0-9.]+", "_", name)[:LONGEST_NAME] for name in dict.fromkeys(names)]
    others = [f"{len(plain) - most}_more"] if len(plain) > most else []
    return "+".join([*plain[:most], *others])
