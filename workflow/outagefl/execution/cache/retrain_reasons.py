"""Explain why a run is trained again although a stored run has the same settings."""

from collections import Counter, defaultdict
from collections.abc import Iterable, Iterator
from pathlib import Path

from outagefl.execution.cache.corrected_scenarios import MARK
from outagefl.execution.cache.defaults import DEFAULT
from outagefl.execution.cache.keys import HOOK, Input, PlannedRun, input_modules, input_path, run_revision
from outagefl.execution.cache.legacy_keys import was_misread
from outagefl.execution.cache.named_files import FILE
from outagefl.execution.cache.plan import Plan, with_needs
from outagefl.execution.cache.revisions import CORRECTION, corrections, own_code, revision
from outagefl.execution.provenance.local_paths import without_local_paths
from outagefl.execution.provenance.steps import differing_keys, listed
from outagefl.execution.store.run_folder import is_trained_here, record_if_readable
from outagefl.execution.store.run_record import RunRecord
from outagefl.study.expand import canonical_json
from outagefl.study.resolve import KEEP, without_keep
from outagefl.study.typed_run import Spec


def notes(plan: Plan, root: Path) -> list[str]:
    """Return a line for each reason, with the number of runs below ``root`` that it affects."""
    missing = {path: run for path, run in plan.runs.items() if not plan.has(path, root)}
    stored = _records_by_settings(missing, root)
    if not stored:
        return []
    counts: Counter[str] = Counter()
    for run in missing.values():
        if records := stored.get(_settings_of(run.spec)):
            reasons = [_reasons(record, run, plan) for record in records]
            nearest = min(reasons, key=len)
            counts["; ".join(dict.fromkeys(nearest))] += 1
    return [
        f"{count:,} stored {'run is' if count == 1 else 'runs are'} trained again (none is deleted): {reason}"
        for reason, count in counts.items()
    ]


def _records_by_settings(paths: Iterable[str], root: Path) -> dict[str, list[RunRecord]]:
    """Return the records of the trained runs whose names differ from those of ``paths`` only in the key."""
    slugs = {Path(path).name.rpartition("-")[0] for path in paths}
    stored = defaultdict(list)
    for folder in root.glob("runs/*/*"):
        is_alike = folder.name.rpartition("-")[0] in slugs and is_trained_here(folder)
        if is_alike and (record := record_if_readable(folder)):
            stored[_settings_of(record.spec)].append(record)
    return stored


def _settings_of(spec: Spec) -> str:
    return canonical_json(without_local_paths(without_keep(spec)))


def _reasons(record: RunRecord, run: PlannedRun, plan: Plan) -> list[str]:
    return [*_kept_changes(record, run), *code_changes(record, run), *_input_changes(record, run, plan)]


def code_changes(record: RunRecord, run: PlannedRun) -> Iterator[str]:
    """Yield the corrections and code edits by which a planned run differs from the record of a finished one."""
    now = run_revision(run.spec)
    changed = differing_keys(now, record.revision)
    yield from (_correction(name) for name in changed if name.startswith(CORRECTION))
    yield from (f"another file under {name.removeprefix(FILE)}" for name in changed if name.startswith(FILE))
    yield from (f"another default of {name.removeprefix(DEFAULT)}" for name in changed if name.startswith(DEFAULT))
    hooks = [name.removeprefix(HOOK) for name in changed if name.startswith(HOOK) and name in now]
    yield from (f"the rule's {name} was not called in the stored run" for name in hooks)
    edited = [name for name in changed if not name.startswith((CORRECTION, DEFAULT, FILE, HOOK))]
    if edited:
        since = f" since commit {record.commit[:8]}" if record.commit else ""
        yield f"other code{since}: {listed(edited, 8)}"


def misreading(planned: Input, plan: Plan) -> str:
    """Return a phrase if earlier releases misread an input's source, or else an empty string."""
    source = plan.sources.get(planned.source or "")
    if source and was_misread(source, planned.what, planned.spec[planned.what]):
        return f"earlier releases misread {source.local}"
    return ""


def _kept_changes(record: RunRecord, run: PlannedRun) -> Iterator[str]:
    then, now = (", ".join(spec.get(KEEP, ())) for spec in (record.spec, run.spec))
    if then != now:
        yield f"keep was [{then}] and is now [{now}]"


def _input_changes(record: RunRecord, run: PlannedRun, plan: Plan) -> Iterator[str]:
    comparable = plan.with_data_at(run, record.inputs.get("dataset")).inputs
    changed = {what: path for what, path in run.inputs.items() if record.inputs.get(what) != comparable[what]}
    if changed:
        yield f"other inputs: {', '.join(changed)}"
    changed_inputs = [path for path in changed.values() if path in plan.inputs]  # without the tuned values
    behind = [each for path in changed_inputs for each in with_needs(plan, path)]
    for planned in (plan.inputs[path] for path in behind if path not in record.inputs.values()):
        if misread := misreading(planned, plan):
            yield misread
        if input_path(planned, MARK) in behind:
            yield _correction(MARK)
        modules = input_modules(planned)
        yield from (_correction(name) for name in revision(modules, planned.spec) if name.startswith(CORRECTION))
        yield from (f"own code: {name}" for name in own_code(modules))


def _correction(key: str) -> str:
    name = key.removeprefix(CORRECTION)
    if name not in corrections():
        return f"this release lacks the correction {name}"
    return f"correction {name}: {corrections()[name].reason}"
