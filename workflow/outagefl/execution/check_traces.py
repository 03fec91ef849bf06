"""Plan the prepared traces that theory checks read. A trace that cannot be had costs only its part of a check."""

from collections.abc import Mapping
from typing import Any

from outagefl.execution.cache.plan import Plan
from outagefl.execution.cache.source_needs import absence_note, is_absent
from outagefl.execution.selection.scope import scope_of
from outagefl.files import RESULTS
from outagefl.study.claim_files import claims_by_study
from outagefl.study.folders import StudyLocator
from outagefl.study.settings import Settings
from outagefl.study.theory_checks import declared_checks, traces_of

Check = Mapping[str, Any]  # as ``declared_checks`` gives it


def checks_with_traces(settings: Settings, locator: StudyLocator) -> dict[str, Check]:
    """Return the theory checks that read traces, as far as they are selected or already written."""
    checks: dict[str, Check] = {name: check for name, check in declared_checks(settings).items() if traces_of(check)}
    if not checks or not settings.only:
        return checks
    selected = scope_of(settings.only, settings, claims_by_study(settings, locator)).checks
    records = RESULTS / "provenance" / "theory" / settings.scale
    written = {name for name in checks if (records / f"{name}.json").exists()}
    return {name: check for name, check in checks.items() if name in selected or name in written}


def planned_traces(check: Check, plan: Plan) -> dict[str, str]:
    """Return the path of each trace of a check that a plan has, by the name of its availability."""
    paths = {}
    for name, trace in traces_of(check).items():
        for path, planned in plan.inputs.items():
            if planned.spec.get("trace") == trace:
                paths[name] = path
    return paths


def readable_traces(check: Check, plan: Plan, settings: Settings) -> dict[str, str]:
    """Return those ``planned_traces`` that can be had. A plan also lists the inputs of runs from other machines."""
    planned = planned_traces(check, plan)
    return {name: path for name, path in planned.items() if _can_be_had(path, plan, settings)}


def _can_be_had(path: str, plan: Plan, settings: Settings) -> bool:
    source = plan.sources[str(plan.inputs[path].source)]
    if is_absent(source) or source.name in settings.unavailable:
        return False
    return not settings.offline or (RESULTS / path).exists() or all(file.exists() for file in source.paths)


def is_computable(check: Check, plan: Plan, settings: Settings) -> bool:
    """Return False for a check that replays only traces, of which none can be had."""
    traces = traces_of(check)
    return not traces or len(traces) < len(check["availabilities"]) or bool(readable_traces(check, plan, settings))


def add_traces(check: Check, plan: Plan, whole: Plan, settings: Settings) -> dict[str, str]:
    """Add the traces of a check to a plan, and return a note for each source that cannot be had.

    A source is read only if the scale has runs on one of these traces from it. So a scale that needs no network
    downloads nothing for a check.

    Args:
        check: The check.
        plan: The plan of the selection.
        whole: The plan of the whole scale.
        settings: The resolved configuration.
    """
    sources = {whole.inputs[path].source for path in planned_traces(check, whole).values()} - {*settings.unavailable}
    notes = {}
    for trace in traces_of(check).values():
        if trace["kind"] not in sources:
            continue
        source = whole.sources[trace["kind"]]
        alone = Plan(plan.catalog)
        path = alone.add_input("trace", {"trace": trace})
        if is_absent(source):
            notes[source.name] = absence_note(source)
        elif not _can_be_had(path, alone, settings):
            notes[source.name] = (
                f"the source {source.name} is missing, and `offline: true` forbids downloads, so the results that "
                f"need no training lack its rows. Pass --local {source.name}=PATH"
            )
        else:
            plan.add_input("trace", {"trace": trace})
    return notes
