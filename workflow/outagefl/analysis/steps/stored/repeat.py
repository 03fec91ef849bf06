"""The command that trains a study's stored runs again.

Runs that were recorded with different overrides need a call each, because one call has only one set of overrides.
"""

import math
import shlex
from collections.abc import Iterable, Mapping
from dataclasses import dataclass
from typing import Any, Self

import yaml

from outagefl.analysis.steps.stored.listings import Listing, joint_selection
from outagefl.execution.selection.entries import OnlyEntry
from outagefl.execution.selection.names import GROUPS

CALLS = "calls"  # the key of a merged configuration that holds the result of ``separate_calls``


@dataclass(frozen=True)
class Call:
    """One call of ``outagefl reproduce``.

    Attributes:
        study: The study that it trains.
        only: Its selection. If empty, the whole study is selected.
        overrides: The overrides of this study.
    """

    study: str
    only: list[str]
    overrides: dict[str, Any]

    @classmethod
    def of(cls, study: str, only: Iterable[str], overrides: dict[str, Any]) -> Self:
        """Make a call from a selection that may also have entries for other studies."""
        own = [entry for entry in only if OnlyEntry.parse(entry).study_or_group in (study, *GROUPS)]
        return cls(study, own, overrides)

    def command(self, scale: str, *, has_more_seeds: bool) -> str:
        """Return the call as one types it."""
        words = ["outagefl", "reproduce", "--scale", scale, "--study", self.study]
        if self.only:
            words += ["--only", ",".join(self.only)]
        if not has_more_seeds:
            words += ["--hours", "0"]
        if self.overrides:
            overrides = {self.study: self.overrides}
            text = yaml.safe_dump(overrides, default_flow_style=True, sort_keys=False, width=math.inf)
            words += ["--config", f"overrides={text.strip()}"]
        return shlex.join(words)


def separate_calls(listings: Iterable[Listing]) -> list[Call]:
    """Return a call for each set of overrides, for the studies whose listings have several."""
    by_study: dict[str, list[Listing]] = {}
    for listing in listings:
        by_study.setdefault(listing.setup.study, []).append(listing)
    calls = []
    for study, own in by_study.items():
        distinct: list[dict[str, Any]] = []
        for listing in own:
            if listing.setup.overrides not in distinct:
                distinct.append(listing.setup.overrides)
        if len(distinct) == 1:
            continue
        for overrides in distinct:
            alike = [listing for listing in own if listing.setup.overrides == overrides]
            calls.append(Call.of(study, joint_selection(alike), overrides))
    return calls


def repeat_command(settings: Mapping[str, Any], study: str, *, has_more_seeds: bool) -> str:
    """Return the shell command that trains a study's runs again, given the stored configuration."""
    calls = [Call(**each) for each in settings.get(CALLS, ()) if each["study"] == study]
    if not calls:
        overrides = settings.get("overrides") or {}
        calls = [Call.of(study, settings.get("only") or [], overrides.get(study) or {})]
    return " && ".join(call.command(settings["scale"], has_more_seeds=has_more_seeds) for call in calls)
