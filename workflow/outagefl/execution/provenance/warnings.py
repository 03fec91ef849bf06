"""Collect the warnings about a plan's inputs and runs, so that every command can show them below its results."""

from collections import Counter
from collections.abc import Iterable, Iterator, Mapping, Sequence
from pathlib import Path
from typing import Any

from outagefl.components import LOCAL_TRAINING
from outagefl.data.notes import format_count
from outagefl.execution.cache.plan import Plan
from outagefl.execution.provenance import input_summaries
from outagefl.execution.provenance.records import REUSED_FROM
from outagefl.execution.provenance.scenario_warnings import ScenarioWarnings
from outagefl.execution.store.conflicts import first_conflicts
from outagefl.execution.store.run_folder import record_if_readable
from outagefl.execution.store.run_record import RunRecord
from outagefl.simulation.metric_info import joined_warnings
from outagefl.simulation.scenario.contracts.doubts import NOBODY_ONLINE


def warning_lines(plan: Plan, root: Path, *, with_assumptions: bool = False) -> list[str]:
    """Return a line for each different warning about the user's data, scenarios and runs below ``root``."""
    records = _records(plan.runs, root)
    found = [*ScenarioWarnings().new(plan, root), *of_records(records.values()), *_divergence(plan, records)]
    of_runs = (f"warning: {warning}" for warning in found)
    return list(dict.fromkeys([*input_summaries.warnings(plan, root, with_assumptions=with_assumptions), *of_runs]))


def closing_lines(plan: Plan, root: Path, of_studies: Iterable[str] = ()) -> list[str]:
    """Return the lines that follow the results in a terminal: the warnings, and the assumptions about inputs.

    Args:
        plan: The runs and their inputs.
        root: The results folder.
        of_studies: The warnings about the studies' files, see ``Project.warnings``.
    """
    reused = list(_records(plan.runs, root).values()) if plan.reuse.taken else []
    return [
        *describe_reuse(reused),
        *(f"warning: {warning}" for warning in (*of_studies, *first_conflicts(plan.reuse.conflicts))),
        *warning_lines(plan, root, with_assumptions=True),
    ]


def describe_reuse(records: Sequence[RunRecord]) -> list[str]:
    """Return a sentence on the reused runs among these records, or nothing if all were trained in this project."""
    counts = Counter(record.reused_from for record in records if record.reused_from is not None)
    origins = " and ".join(f"{format_count(count, 'run')} from {name}" for name, count in sorted(counts.items()))
    own = format_count(len(records) - counts.total(), "run")
    return [f"Reused {origins}, and trained {own}. The column {REUSED_FROM} of runs.csv says which."] if counts else []


def nobody_online(availability: Mapping[str, Any]) -> str:
    """Return the warning about an availability, given by its settings, under which no client is ever online."""
    return f"availability {availability['kind']!r}: {NOBODY_ONLINE.text}"


def of_records(records: Iterable[RunRecord]) -> list[str]:
    """Return each different warning in the records of runs, beginning with what it is about."""
    return joined_warnings(warning for record in records for warning in _of_record(record))


def _of_record(record: RunRecord) -> Iterator[str]:
    about_network = list(record.warnings)
    if record.determinism == "warn_only":
        about_network.append("an operation is not deterministic on the GPU, so these runs may not repeat exactly")
    for warning in about_network:
        part = "rule" if warning.startswith((LOCAL_TRAINING, "send_message", "merge_messages")) else "model"
        yield f"{part} {record.spec[part]['kind']!r} on {record.spec['dataset']['kind']}: {warning}"
    if record.nobody_online:
        yield nobody_online(record.spec["availability"])


def _divergence(plan: Plan, records: Mapping[str, RunRecord]) -> Iterator[str]:
    """Yield a warning for each study with diverged runs. Tuning trials do not count, since they probe the limits."""
    trials = {path for choice in plan.choices.values() for path in choice.runs}
    by_study: dict[str, Counter[str]] = {}
    for path, record in records.items():
        if record.diverged and path not in trials:
            run = plan.runs[path]
            by_study.setdefault(run.spec["study"], Counter())[run.method or run.spec["rule"]["kind"]] += 1
    for study, counts in by_study.items():
        methods = ", ".join(f"{method} ({format_count(count, 'run')})" for method, count in counts.items())
        yield f"{study}: training diverged for {methods}; such a run is scored as untrained and keeps no model"


def _records(paths: Iterable[str], root: Path) -> dict[str, RunRecord]:
    """Return the records of those runs that are finished, by path."""
    records = {path: record_if_readable(root / path) for path in paths}
    return {path: record for path, record in records.items() if record}
