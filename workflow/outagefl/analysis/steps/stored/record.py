"""Add finished runs to a folder that is small enough for a repository.

The folder has the layout of ``results/``. It holds the runs, the tuned values and the ``listings``. Each scale's
configuration and indexes are made from the listings.
"""

import json
from collections.abc import Iterable, Iterator, Sequence
from dataclasses import dataclass, field, replace
from datetime import UTC, datetime
from pathlib import Path

from outagefl.analysis.steps.kinds.claims import ClaimsStep
from outagefl.analysis.steps.kinds.configuration import ConfigurationStep
from outagefl.analysis.steps.planning import plan_results
from outagefl.analysis.steps.stored.identity import cell_digest, unrecorded_ingredients
from outagefl.analysis.steps.stored.index_files import write_indexes
from outagefl.analysis.steps.stored.listings import ListedRun, Listing, Setup, add_listings, cell_of
from outagefl.analysis.steps.stored.merge import listings_of, merge
from outagefl.errors import ConfigError
from outagefl.execution.cache.plan import Plan, make_plan
from outagefl.execution.project import RESULTS, Project
from outagefl.execution.provenance.local_paths import require_no_local_path, without_local_paths
from outagefl.execution.selection.narrow import finished_plan
from outagefl.execution.store.conflicts import first_conflicts
from outagefl.execution.store.copies import write_recorded
from outagefl.execution.store.folders import mark_as_recorded
from outagefl.execution.store.lineage import Lineage
from outagefl.execution.store.run_store import RunStore
from outagefl.study.claim_files import claims_by_study
from outagefl.study.sequential import WantedSeeds, more_seeds_file


@dataclass(frozen=True)
class Coverage:
    """How much of a scale is recorded.

    Attributes:
        added: The number of runs that were just added, including tuning trials.
        experiments: For each ``<study>/<experiment>``, the number of its recorded runs and of all its runs.
        rewritten: The configuration and the indexes that were written because they were missing or had changed.
        notes: The runs that have different results, and those that a report of the folder leaves out.
    """

    added: int
    experiments: dict[str, tuple[int, int]]
    rewritten: list[Path]
    notes: list[str] = field(default_factory=list)


def record_scale(project: Project, target: Path) -> Coverage:
    """Add the finished runs of a project's scale to ``target``, whichever selection has trained them.

    A recorded run is replaced only if it is damaged. A job may be training meanwhile.

    Raises:
        ConfigError: No run is finished.
        DataError: A run or tuning result does not match its provenance record, and there is no intact copy. Or a
            path of this machine would be recorded. Nothing has been written.
    """
    cache, recorded = RunStore.at(RESULTS), RunStore.at(target)
    sources = [cache, *project.stores]
    plan = _plan(project, sources, recorded)
    finished = {source: source.finished(plan.runs) for source in sources}
    present = set(recorded.runs.intersection(plan.runs)).union(*finished.values())
    if not present:
        raise ConfigError(
            f"{RESULTS}: has none of the {len(plan.runs)} runs of {', '.join(project.config.studies)} at scale "
            f"{project.scale}; expected the study, scale and --local flags that you trained with"
        )
    for run in present.difference(*finished.values()):
        recorded.verified(run)
    new = list(_listings(project, plan, present))
    for listing in new:
        content = json.dumps([list(listing.cells), listing.only, vars(listing.setup)])
        require_no_local_path(f"the experiment {listing.name}", content.encode())
    added = _add_runs([source.lineage(finished[source]) for source in sources], target)
    for file in plan.known_files:
        file.write(target)
    requests = str(more_seeds_file(project.scale))
    if Path(requests).exists():
        cache.records.copy(filter(None, [requests, cache.records.record_file(requests)]), target)

    recorded = RunStore.at(target)  # opened again, to see what has been added
    listings = add_listings(target / project.scale, listings_of(recorded, project.scale), new)
    conflicts = recorded.conflicts(sorted(present))
    notes = [f"warning: {each}" for each in first_conflicts(conflicts)]
    if not listings:  # only tuning trials are finished
        return Coverage(added, {}, [], notes)
    merged = merge(listings, target)
    planned = {each.name: plan.experiments[each.name].run_paths for each in new}
    counts = {name: (len(runs & present), len(runs)) for name, runs in planned.items()}
    return Coverage(added, counts, write_indexes(merged, target), [*notes, *merged.notes])


def _plan(project: Project, sources: Sequence[RunStore], recorded: RunStore) -> Plan:
    """Plan all runs, with the seeds that interim analyses have requested here or, failing that, in the record."""
    stores = [*sources, recorded]
    files = (each.root / more_seeds_file(project.scale).relative_to(RESULTS) for each in stores)
    wanted: WantedSeeds = next((json.loads(file.read_bytes()) for file in files if file.exists()), {})
    return make_plan(project.resolved, project.catalog, wanted, stores=stores)


def _add_runs(lineages: Sequence[Lineage], target: Path) -> int:
    """Record runs with their tuning results, trials and the records of their inputs. Return how many were written."""
    for lineage in lineages:
        lineage.verify()
        for path in lineage.files(with_inputs=False):
            if path.endswith(".json"):
                require_no_local_path(path, lineage.source.at(path).read_bytes())
    mark_as_recorded(target)
    written: list[bool] = []
    for lineage in lineages:
        lineage.copy_runs(target, lambda run, folder: written.append(write_recorded(run, folder)))
    return sum(written)


def _listings(project: Project, plan: Plan, present: set[str]) -> Iterator[Listing]:
    settings = project.resolved
    finished = finished_plan(plan, settings, claims_by_study(settings, project.shelf), present)
    steps = plan_results(settings, replace(plan, experiments=finished.experiments), project.folder).values()
    (claims,) = (step for step in steps if isinstance(step, ClaimsStep))
    (configuration,) = (step for step in steps if isinstance(step, ConfigurationStep))
    declared = without_local_paths([configuration.settings, claims.claims, claims.full])
    setups = {study: Setup.of(study, *declared) for study in settings.studies}
    listed = _to_list(plan, finished.experiments, present)
    for experiment in (each for name, each in plan.experiments.items() if name in listed):
        runs = {cell_of(run): path for path, run in experiment.members}
        members = (*experiment.members, *experiment.more)
        rows = [ListedRun(cell_of(run), run.seed, path) for path, run in members if path in present]
        trained = {row.cell: row.run for row in rows}
        yield Listing(
            setups[experiment.study],
            experiment.name,
            written=datetime.now(UTC).isoformat(timespec="microseconds"),
            only=list(settings.only),
            cells={cell: cell_digest(plan, path) for cell, path in runs.items()},
            has_all_cells=True,
            rows=rows,
            ingredients={cell: unrecorded_ingredients(plan, path) for cell, path in trained.items()},
        )


def _to_list(plan: Plan, finished: Iterable[str], present: set[str]) -> set[str]:
    """Return the experiments with a finished piece, and as few others as list all runs.

    Experiments share runs, and one that has a cell only by the way should not look as if it had been begun.
    """
    runs = {name: each.run_paths & present for name, each in plan.experiments.items()}
    names = set(finished)
    for name in sorted(runs, key=lambda name: -len(runs[name])):
        if runs[name].difference(*(runs[each] for each in names)):
            names.add(name)
    return names
