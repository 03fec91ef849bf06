"""Plan the work of one command: the runs that are selected, less those that are reused, and the inputs around them."""

from collections.abc import Mapping, Sequence
from dataclasses import dataclass

from outagefl.data.catalog import Source
from outagefl.errors import ConfigError
from outagefl.execution.cache.plan import Plan, Reuse, make_plan, with_described_inputs
from outagefl.execution.cache.reuse import find_reusable
from outagefl.execution.cache.reuse_needs import needs_of_results
from outagefl.execution.cache.source_needs import absence_notes, is_absent
from outagefl.execution.check_traces import Check, add_traces
from outagefl.execution.selection.narrow import has_selection, selected_plan
from outagefl.execution.selection.pieces import Claims
from outagefl.execution.selection.rehearsal import rehearsal_of
from outagefl.execution.selection.scope import scope_of
from outagefl.execution.store.run_store import RunStore
from outagefl.files import RESULTS
from outagefl.study.sequential import WantedSeeds, wanted_seeds
from outagefl.study.settings import Settings


@dataclass(frozen=True)
class SelectedWork:
    """All that decides what a project's plan contains.

    Attributes:
        settings: The resolved configuration, with its selection.
        claims: The claims of its studies. They are needed only if there is a selection or a store.
        checks: The theory checks that read traces, by ``<study>/<name>``.
        catalog: The sources of data.
        stores: The folders and archives from which runs are reused.
    """

    settings: Settings
    claims: Claims
    checks: Mapping[str, Check]
    catalog: Mapping[str, Source]
    stores: Sequence[RunStore]

    def plan(self, wanted: WantedSeeds | None = None) -> Plan:
        """Plan the selected runs, the inputs to describe, and the traces of theory checks.

        Args:
            wanted: The further seeds that interim analyses request. By default they are read from the results.
        """
        if self.settings.is_rehearsal:
            whole = self._whole_plan(wanted={})
            selected, source_notes = self._selected(whole)
            plan = rehearsal_of(selected)
        else:
            whole = self._whole_plan(wanted_seeds(self.settings.scale) if wanted is None else wanted)
            if self.stores:
                whole.reuse = self._reusable(whole)
            plan, source_notes = self._selected(whole)

        plan = with_described_inputs(plan, self.settings)
        for check in self.checks.values():
            notes_of_check = add_traces(check, plan, whole, self.settings)
            source_notes = notes_of_check | source_notes  # a note that counts the lost runs takes precedence
        plan.notes += source_notes.values()
        _require_described_sources(plan)
        return plan

    def _whole_plan(self, wanted: WantedSeeds) -> Plan:
        """Plan all runs of the studies that matter to the selection or to a theory check."""
        with_traces = {name.partition("/")[0] for name in self.checks}
        left_out = self._unconcerned_studies() - with_traces
        return make_plan(self.settings, self.catalog, wanted, left_out, self.stores)

    def _unconcerned_studies(self) -> set[str]:
        """Return the studies that are not selected, and that have no trained runs for the report to keep."""
        if not self.settings.only:
            return set()
        scope = scope_of(self.settings.only, self.settings, self.claims)
        if scope.unknown:  # the error suggests names from all studies
            return set()
        others = self.settings.study_settings.keys() - scope.studies
        if self.settings.is_rehearsal:
            return others
        return {study for study in others if not (RESULTS / "runs" / study).exists()}

    def _reusable(self, whole: Plan) -> Reuse:
        """Take from the stores what is selected, whatever the budget, and what earlier selections have taken."""
        unlimited = self.settings.model_copy(update={"budget": None, "unavailable": []})
        asked = whole
        if unlimited.only:
            cached = RunStore.at(RESULTS).finished(whole.runs)
            asked = selected_plan(whole, unlimited, self.claims, cached)
        return find_reusable(asked, RESULTS, needs_of_results(asked, unlimited, self.claims))

    def _selected(self, whole: Plan) -> tuple[Plan, dict[str, str]]:
        """Narrow a plan to the selection, and leave out the runs of absent sources with a note on each source."""
        settings = self.settings
        absent = [name for name, source in whole.sources.items() if is_absent(source)]
        if not has_selection(settings) and not absent:
            return whole, {}
        finished = set() if settings.is_rehearsal else whole.finished(RESULTS)
        without_absent = settings.model_copy(update={"unavailable": [*settings.unavailable, *absent]})
        plan = selected_plan(whole, without_absent, self.claims, finished)
        if not absent:
            return plan, {}
        without_budget = settings.model_copy(update={"budget": None})
        asked = selected_plan(whole, without_budget, self.claims, finished)
        return plan, absence_notes(asked)


def _require_described_sources(plan: Plan) -> None:
    """Raise ConfigError for an absent source. Runs and checks have dropped theirs, so it is one to describe."""
    for source in plan.sources.values():
        if is_absent(source):
            raise ConfigError(f"config: describe: {source.name} has no download; expected --local {source.name}=PATH")
