"""Decide which runs a plan takes from its stores, and copy them into the cache before the jobs start.

A copy counts only while its store is named. So planning writes no run, and a plan without stores trains everything.
"""

import json
import shutil
from collections import Counter
from collections.abc import Iterator, Mapping, Sequence
from contextlib import suppress
from dataclasses import dataclass
from pathlib import Path

from outagefl.data.notes import format_count
from outagefl.errors import DataError
from outagefl.execution.cache.collisions import require_same
from outagefl.execution.cache.keys import PlannedRun
from outagefl.execution.cache.plan import Plan, Reuse
from outagefl.execution.provenance.records import cache_entry
from outagefl.execution.store.conflicts import conflict_among, first_conflicts
from outagefl.execution.store.copies import write_reused
from outagefl.execution.store.lineage import Lineage
from outagefl.execution.store.metric_rows import recorded_metrics
from outagefl.execution.store.run_folder import is_reused, is_trained_here, verified_record
from outagefl.execution.store.run_store import RunStore
from outagefl.simulation.metric_info import read_objective
from outagefl.study.resolve import KEEP

ASK_WHY = "; `outagefl why` says what differs"


@dataclass(frozen=True)
class Need:
    """A value that a result needs from a run, and that a stored run may lack.

    Attributes:
        result: The result, in words.
        metric: The name of a metric, or None for all values of single clients.
        of_clients: Whether it needs the metric of single clients, and not its mean.
    """

    result: str
    metric: str | None = None
    of_clients: bool = False


def find_reusable(plan: Plan, root: Path, needs: Mapping[str, Sequence[Need]]) -> Reuse:
    """Take each run that was not trained in the results folder ``root`` from the first store where it suffices.

    Raises:
        DataError: One of the plan's runs is damaged in a store.
    """
    taken: dict[str, RunStore] = {}
    refused: dict[str, str] = {}
    conflicts = []
    for path, run in plan.runs.items():
        stores = [store for store in plan.stores if path in store.runs]
        if not stores:
            continue
        lineages = {store: _verified_lineage(store, path, run) for store in stores}
        if not is_trained_here(root / path):
            for store in stores:
                tuned = _tuned_values_file(run, root, taken, store)
                lack = what_is_lacking(store.root / path, run, needs.get(path, ()), tuned)
                if lack:
                    refused[path] = f"the run in {store.given} {lack}"
                    continue
                for entry in _entries_to_take(lineages[store], root):
                    taken.setdefault(entry, store)
                refused.pop(path, None)
                break
        if path not in refused:
            used = taken[path].root if path in taken else root
            if conflict := _conflict(path, used, stores):
                conflicts.append(conflict)
    return Reuse(taken, refused, tuple(conflicts))


def _tuned_values_file(run: PlannedRun, root: Path, taken: Mapping[str, RunStore], store: RunStore) -> Path | None:
    """Return the tuned values that count for a run: the project's own, those already taken, or those of its store."""
    choice = run.inputs.get("choice")
    if not choice:
        return None
    if (root / choice).exists():
        return root / choice
    return taken.get(choice, store).root / choice


def _entries_to_take(lineage: Lineage, root: Path) -> list[str]:
    """Return the runs and tuning results of a lineage, except for the runs that were trained below ``root``."""
    entries = map(cache_entry, [*lineage.runs, *lineage.choices])
    return [entry for entry in entries if not is_trained_here(root / entry)]


def _verified_lineage(store: RunStore, path: str, run: PlannedRun) -> Lineage:
    with store.reading():
        require_same(path, verified_record(store.root / path).spec, run.spec)
        lineage = store.lineage([path], strict=False)
        lineage.verify()
    return lineage


def _conflict(path: str, used: Path, stores: Sequence[RunStore]) -> str:
    roots = dict.fromkeys([used, *(store.root for store in stores)])
    warning = conflict_among([root / path for root in roots])
    for store in stores:
        warning = store.as_given(warning)
    return warning


def what_is_lacking(stored: Path, run: PlannedRun, needs: Sequence[Need], tuned: Path | None = None) -> str:
    """Say why a stored run cannot stand for a planned one with the same key, or return an empty string.

    Args:
        stored: The folder of the stored run.
        run: The planned run.
        needs: What results need from it.
        tuned: The file with the tuned values that it would be trained with. Other machines may choose others.
    """
    record = verified_record(stored)
    if run.spec.get(KEEP):  # they have no checksums, and loading a model can execute code
        return f"comes without the files of keep: [{', '.join(run.spec[KEEP])}]"
    if tuned and record.choice:
        with suppress(ValueError, KeyError, TypeError):  # `verify` names a damaged file
            if record.choice["value"] != json.loads(tuned.read_bytes())["value"]:
                return "has other tuned values than the other seeds get"
    for need in needs:
        if need.metric is None and record.is_compact:
            return f"lacks the values of single clients, which {need.result} needs"
        name = need.metric and read_objective(stored).recorded_name(need.metric)
        if name and name not in recorded_metrics(stored, of_clients=need.of_clients):
            whose = " of single clients" if need.of_clients else ""
            return f"lacks the metric {name}{whose}, which {need.result} needs"
    return ""


def reuse_notes(plan: Plan) -> Iterator[str]:
    """Yield what each store gives to a plan, why stored runs are trained, and which runs have different results."""
    counts = Counter(store for path, store in plan.reuse.taken.items() if path in plan.runs)
    for store in plan.stores:
        if counts[store]:
            yield f"reuse: {counts[store]:,} of {format_count(len(plan.runs), 'run')} taken from {store.given}"
        elif plan.runs and store.runs.isdisjoint(plan.runs):
            yield f"reuse: {store.given} has none of the selected runs{ASK_WHY}"
    refusals = Counter(reason for path, reason in plan.reuse.refused.items() if path in plan.runs)
    for reason, count in refusals.items():
        yield f"reuse: {format_count(count, 'run')} to train, since {reason}"
    yield from first_conflicts(plan.reuse.conflicts)


def outdated_entries(plan: Plan, root: Path) -> set[str]:
    """Return the runs that a plan takes, and of which the cache has no copy or another one."""
    taken = {path: store for path, store in plan.reuse.taken.items() if path in plan.runs}
    return {path for path, store in taken.items() if not _is_copy(root / path, store.root / path)}


def _is_copy(copy: Path, original: Path) -> bool:
    try:
        return verified_record(copy).made == verified_record(original).made
    except DataError:
        return False


def update_copies(plan: Plan, root: Path) -> None:
    """Copy the runs that a plan takes into the locked cache, and remove the copies of those that it trains."""
    taken = plan.reuse.taken
    trials: list[str] = []
    for search in plan.searches:
        with suppress(OSError, ValueError, KeyError, TypeError):  # it has not finished, or `verify` names it
            trials += json.loads((root / search).read_bytes())["runs"]
    cached = {run.relative_to(root).as_posix() for run in root.glob("runs/*/*")}
    for path in cached.intersection([*plan.runs, *trials]):
        if path not in taken and is_reused(root / path):
            shutil.rmtree(root / path)

    def copy(source: Path, target: Path) -> None:
        path = target.relative_to(root).as_posix()
        is_chosen = path in taken and source == taken[path].root / path
        if is_chosen and not is_trained_here(target) and not _is_copy(target, source):
            shutil.rmtree(target, ignore_errors=True)
            write_reused(source, target, taken[path].name)

    for store in dict.fromkeys(taken.values()):
        with store.reading():
            runs = [path for path in plan.runs if taken.get(path) == store]
            store.lineage(runs).copy_runs(root, copy)
