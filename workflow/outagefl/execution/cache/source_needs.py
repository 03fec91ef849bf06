"""Find out which unfinished runs need which sources, and which of these sources are not prepared yet."""

from collections.abc import Collection
from dataclasses import dataclass
from pathlib import Path
from typing import Self

from outagefl.data.catalog import Source
from outagefl.data.notes import format_count
from outagefl.execution.cache.jobs import input_jobs, input_step, is_cached, plan_jobs
from outagefl.execution.cache.plan import Plan, with_needs


def is_absent(source: Source) -> bool:
    """Return whether a source lacks the local path that it needs, and the catalog allows going on without it."""
    return bool(source.entry.get("optional")) and not source.local


def absence_notes(asked: Plan) -> dict[str, str]:
    """Return a note for each absent source of a plan, with the number of runs that it costs."""
    notes = {}
    for source in filter(is_absent, asked.sources.values()):
        prepared = {path for path, planned in asked.inputs.items() if planned.source == source.name}
        inputs = {path for path in asked.inputs if prepared.intersection(with_needs(asked, path))}
        runs = sum(not inputs.isdisjoint(run.inputs.values()) for run in asked.runs.values())
        notes[source.name] = absence_note(source, runs)
    return notes


def absence_note(source: Source, runs: int = 0) -> str:
    """Say what is left out without a source, and how to get it."""
    cost = f" ({format_count(runs, 'run')})" if runs else ""
    return (
        f"the source {source.name} has no download and no local path, so its cells are left out{cost}. "
        f"{source.entry['local_only']}. Then pass --local {source.name}=PATH"
    )


@dataclass(frozen=True)
class SourceNeeds:
    """What the unfinished runs of a plan need from data sets, traces and tables of devices.

    Attributes:
        of_runs: The sources that each unfinished run reads, directly or through its scenario.
        unprepared: For each of these sources that the cache lacks, the ``data`` jobs that prepare it. Bundled sources
            are left out, because they can always be had.
        of_checks: The unprepared sources that theory checks read. They are among the ``unprepared``, too.
    """

    of_runs: dict[str, frozenset[str]]
    unprepared: dict[str, list[str]]
    of_checks: frozenset[str] = frozenset()

    @classmethod
    def of(cls, plan: Plan, root: Path, checked: Collection[str] = ()) -> Self:
        """Compare a plan with the cache in the results folder ``root``. Checks read the inputs ``checked``."""
        read = _sourced_inputs_of_runs(plan, root)
        of_runs = {run: _sources_of(plan, paths) for run, paths in read.items()}
        unbundled = {path for path in set().union(*read.values()) if not plan.sources[_source_of(plan, path)].bundled}
        lacking = _uncached(plan, unbundled, root)
        unprepared: dict[str, list[str]] = {}
        if lacking:
            for job, paths in input_jobs(plan).items():
                if lacking.intersection(paths):
                    unprepared.setdefault(_source_of(plan, paths[0]), []).append(job)
        lacking_for_checks = _uncached(plan, checked, root)
        if only_checked := sorted(lacking_for_checks - lacking):
            makers = plan_jobs(plan, root, runs_per_job=1).maker
            for path in only_checked:
                unprepared.setdefault(_source_of(plan, path), []).append(makers[f"results/{path}"])
        return cls(of_runs, unprepared, _sources_of(plan, lacking_for_checks))

    @property
    def is_all_or_nothing(self) -> bool:
        """Whether all runs wait for the same sources, so that none could train if one of these failed."""
        if self.of_checks:  # a check goes on without its traces
            return False
        return len({sources.intersection(self.unprepared) for sources in self.of_runs.values()}) <= 1

    def lost_without(self, sources: Collection[str]) -> set[str]:
        """Return the unfinished runs that need one of these sources."""
        return {run for run, needed in self.of_runs.items() if needed.intersection(sources)}


def _sourced_inputs_of_runs(plan: Plan, root: Path) -> dict[str, set[str]]:
    """Return the data sets, traces and tables of devices behind each unfinished run."""
    sourced = {path for path, planned in plan.inputs.items() if planned.source}
    behind = {path: sourced.intersection(with_needs(plan, path)) for path in plan.inputs}
    read: dict[str, set[str]] = {}
    for path, run in plan.runs.items():
        if not plan.has(path, root):
            read[path] = {each for direct in run.inputs.values() for each in behind.get(direct, ())}
    return read


def _uncached(plan: Plan, inputs: Collection[str], root: Path) -> set[str]:
    return {path for path in inputs if not is_cached(input_step(plan, path), root)}


def _source_of(plan: Plan, path: str) -> str:
    return str(plan.inputs[path].source)


def _sources_of(plan: Plan, inputs: Collection[str]) -> frozenset[str]:
    return frozenset(_source_of(plan, path) for path in inputs)
