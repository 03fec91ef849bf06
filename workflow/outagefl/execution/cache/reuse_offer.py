"""Tell a user who reuses nothing how much training the recorded runs at hand would save."""

from collections.abc import Callable, Iterator
from contextlib import suppress
from pathlib import Path

from outagefl import packaged
from outagefl.data.notes import format_count
from outagefl.errors import DataError
from outagefl.execution.cache.jobs import seconds_of_runs
from outagefl.execution.cache.plan import Plan
from outagefl.execution.cache.reuse import what_is_lacking
from outagefl.execution.cache.reuse_needs import needs_of_results
from outagefl.execution.costs import modelled_runs
from outagefl.execution.gpu.roofline import with_range
from outagefl.execution.selection.budget import hours_unit
from outagefl.execution.selection.pieces import Claims
from outagefl.execution.store.folders import is_recorded
from outagefl.execution.store.run_store import RunStore
from outagefl.files import RESULTS
from outagefl.study.settings import Settings

RECORDED = Path("recorded")


def recorded_at_hand() -> tuple[RunStore, ...]:
    """Return the recorded runs of the current folder, or else those of the checkout, if there are any."""
    found = [folder for folder in (RECORDED, packaged.ROOT / RECORDED) if is_recorded(folder)]
    return tuple(RunStore.at(folder) for folder in found[:1])


def _recorded_for(plan: Plan) -> Iterator[RunStore]:
    """Yield the recorded runs at hand, and those of the benchmark if a plan has runs of it to train."""
    yield from recorded_at_hand()
    of_benchmark = [path for path in plan.runs if path.startswith(f"runs/{packaged.BENCHMARK}/")]
    is_missing = not all(plan.has(path, RESULTS) for path in of_benchmark)
    if is_missing and packaged.find(packaged.BENCHMARK_RECORD).is_file():
        yield RunStore.open(packaged.BENCHMARK_RECORD)


def offers(plan: Plan, settings: Settings, read_claims: Callable[[], Claims]) -> Iterator[str]:
    """Yield a note if recorded runs could stand for runs that a plan is about to train."""
    for store in _recorded_for(plan):
        slugs = {path.rpartition("-")[0] for path in store.runs}
        alike = [path for path in plan.runs if path.rpartition("-")[0] in slugs and not plan.has(path, RESULTS)]
        with suppress(DataError):  # damage matters only to those who ask for these runs
            with_store = Plan(plan.catalog, stores=(store,))
            keys = {path: with_store.add_run(plan.runs[path].spec) for path in alike}
            stored = {path: store.root / key for path, key in keys.items() if key in store.runs}
            needs = needs_of_results(plan, settings, read_claims()) if stored else {}
            saved = [path for path in stored if not what_is_lacking(stored[path], plan.runs[path], needs.get(path, ()))]
            if saved:
                yield _offer(store, saved, plan, settings)


def _offer(store: RunStore, saved: list[str], plan: Plan, settings: Settings) -> str:
    """Say how much training the ``saved`` runs of a store replace."""
    seconds = seconds_of_runs(settings, plan)
    modelled = modelled_runs(plan, settings.device, settings.backend).intersection(saved)
    hours = sum(seconds[path] for path in saved) / 3600
    modelled_hours = sum(seconds[path] for path in modelled) / 3600
    amount = f"about {hours:.1f}" if hours >= 0.1 else "less than 0.1"
    text = (
        f"--reuse {store.given} would save {amount} {hours_unit(settings.device)}, by taking "
        f"{format_count(len(saved), 'recorded run')} instead of training."
    )
    return with_range(text, hours, modelled_hours)
