"""Leave out of a plan the runs whose sources cannot be had, and say what that costs."""

from collections.abc import Mapping
from dataclasses import dataclass, field

from outagefl.commands.common.arguments import RESULTS
from outagefl.errors import ConfigError
from outagefl.execution.cache.plan import Plan
from outagefl.execution.cache.source_needs import SourceNeeds
from outagefl.execution.project import Project
from outagefl.study.config import load
from outagefl.study.display import counted


@dataclass(frozen=True)
class Remaining:
    """A project without some sources, its plan, and for each of these sources why, what it costs and the remedy."""

    project: Project
    plan: Plan
    warnings: list[str] = field(default_factory=list)

    def without(self, reasons: Mapping[str, str]) -> "Remaining | None":
        """Leave out further sources, each given with its reason. Return None if nothing would be left to train."""
        main = {**self.project.main, "unavailable": [*self.project.config.unavailable, *reasons]}
        project = Project(main, load(main, self.project.folder), self.project.folder)
        try:
            plan = project.plan()
        except ConfigError:  # the budget buys nothing of what is left
            return None
        needs = SourceNeeds.of(self.plan, RESULTS)
        if needs.of_runs and not SourceNeeds.of(plan, RESULTS).of_runs:
            return None
        losses = [_describe_loss(self.plan, name, why, needs.lost_without([name])) for name, why in reasons.items()]
        return Remaining(project, plan, [*self.warnings, *losses])


def without_missing_files(project: Project, plan: Plan) -> Remaining:
    """Leave out the sources that lack files while ``offline`` forbids downloads, unless that leaves nothing."""
    remaining = Remaining(project, plan)
    # A smaller plan may leave room in a budget for runs with further sources.
    while project.config.offline and (reasons := missing_files(remaining.plan)):
        if not (smaller := remaining.without(reasons)):
            return Remaining(project, plan)
        remaining = smaller
    return remaining


def missing_files(plan: Plan) -> dict[str, str]:
    """Return the reason for each unprepared source that lacks files."""
    reasons = {}
    for source in SourceNeeds.of(plan, RESULTS).unprepared:
        if missing := [str(path) for path in plan.sources[source].paths if not path.exists()]:
            reasons[source] = f"{', '.join(missing)}: missing, and `offline: true` forbids downloads"
    return reasons


def _describe_loss(plan: Plan, source: str, reason: str, runs: set[str]) -> str:
    experiments = [name for name, each in plan.experiments.items() if any(path in runs for path, _ in each.members)]
    cost = "its rows in the results that need no training"
    if runs:
        cost = f"{counted(f'{len(runs):,}', 'runs')} of {', '.join(experiments)}. "
        cost += "Their cells are not trained, and their claims are not run"
    return (
        f"warning: the source {source} is not available, which costs {cost}.\n"
        f"  Reason: {reason}\n"
        f"  Remedy: run the same command again once this is fixed, or give a copy with --local {source}=PATH. "
        "Only the missing runs will be trained."
    )
