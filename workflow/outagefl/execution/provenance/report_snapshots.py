"""Take a snapshot of a report before new training replaces it, and remove obsolete files of other releases.

A snapshot is a results folder, ``results/kept/<date>-<checksum>/``, with the scale's files and their records. Its runs
stay in the cache. They are copied only if some are reused, since the cache does not keep those for good.
"""

from collections.abc import Iterable
from contextlib import suppress
from datetime import UTC, datetime
from pathlib import Path

from outagefl import __version__
from outagefl.errors import DataError
from outagefl.execution.cache.plan import Plan
from outagefl.execution.cache.reuse import outdated_entries
from outagefl.execution.provenance.records import KEPT, RUNS, Record, Records, cache_entry, checksum
from outagefl.execution.provenance.steps import Step
from outagefl.execution.store.lineage import Lineage
from outagefl.execution.store.run_folder import is_reused
from outagefl.files import replacing
from outagefl.study.expand import canonical_json
from outagefl.study.sequential import more_seeds_file


def snapshot_folders(results: Path) -> list[Path]:
    """Return the folders of all report snapshots, oldest first."""
    return sorted(path for path in (results / KEPT).glob("[!.]*") if path.is_dir())


def snapshot_replaced_report(results: Path, scale: str, plan: Plan, steps: Iterable[Step]) -> str:
    """Prepare a scale's folder for a plan's jobs: take a snapshot if necessary, and remove obsolete files.

    Call this with the results folder locked, before any job starts.

    Args:
        results: The results folder.
        scale: The name of the scale.
        plan: The plan that is about to run.
        steps: All steps of the scale, including those that are up to date.

    Returns:
        A note for the user that says where the snapshot is, or an empty string if none was needed.
    """
    if not (results / scale).is_dir():
        return ""
    records = Records(results)
    obsolete = _obsolete_files(records, scale, list(steps))
    if not obsolete and not _will_replace_report(records, scale, plan):
        return ""
    folder = _take_snapshot(records, scale)
    for path in obsolete:
        records.at(path).unlink(missing_ok=True)
    for path in obsolete:  # records go last, so that an interruption leaves no file without its record
        records.at(str(records.record_file(path))).unlink(missing_ok=True)
    for path in obsolete:
        for parent in records.at(path).parents:
            if parent.is_dir() and parent.is_relative_to(results / scale) and not any(parent.iterdir()):
                parent.rmdir()
    return f"the earlier report, tables and claims of {results / scale} are kept in {folder / scale}"


def snapshot_entries(results: Path) -> set[str]:
    """Return the runs, inputs and tuning results that snapshots depend on, relative to the results folder."""
    paths: set[str] = set()
    for folder in snapshot_folders(results):
        records = Records(folder)
        for path, error in records.unsound.items():
            raise DataError(
                f"{records.at(path)}: {error}; cannot determine which runs this earlier report was made from"
            )
        for scale in records.scales():
            paths.update(map(cache_entry, records.behind(records.made(scale), strict=False)))
    return paths


def _will_replace_report(records: Records, scale: str, plan: Plan) -> bool:
    """Return whether a report exists and the plan would train anything other than further seeds of its runs."""
    report = f"results/{scale}/report.html"
    missing = (plan.runs.keys() - plan.finished(records.results)) | outdated_entries(plan, records.results)
    if not missing or not records.at(report).is_file():
        return False

    def without_seed(run: str) -> str:
        return canonical_json({**plan.runs[run].spec, "seed": None})

    reported = {cache_entry(path) for path in records.behind([report], strict=False) if path.startswith(RUNS)}
    if any(is_reused(records.results / run) for run in missing & reported):
        return True
    more_seeds = records.record(f"results/{scale}/more_seeds/runs.csv")
    # The trials of a range search are not among the plan's runs, so find them through its choice file.
    trials = records.behind([f"results/{path}" for path in plan.searches], strict=False)
    reported -= set(map(cache_entry, trials))
    if reported - plan.runs.keys() - set(map(cache_entry, more_seeds.inputs if more_seeds else ())):
        return True
    return not set(map(without_seed, missing)) <= set(map(without_seed, reported & plan.runs.keys()))


def _obsolete_files(records: Records, scale: str, steps: list[Step]) -> set[str]:
    """Return another release's files that no step makes any more, and its files made with them or from them."""
    planned = {path: step.record_file.as_posix() for step in steps for path in step.output.values()}
    of_other_releases: dict[str, Record] = {}
    for path in records.made(scale):
        record = records.record(path)
        if record and record.version != __version__ and Path(path) != more_seeds_file(scale):
            of_other_releases[path] = record
    obsolete: set[str] = set()
    found = {path for path in of_other_releases if planned.get(path) != records.record_file(path)}
    while found:
        obsolete |= found
        related = {path for path, record in of_other_releases.items() if found & {*record.made, *record.inputs}}
        found = related - obsolete
    return obsolete


def _take_snapshot(records: Records, scale: str) -> Path:
    """Copy a scale's files and records into a snapshot, and return its folder.

    The folder is named after the report, so a report is copied only once, however often training is interrupted.
    """
    report = records.at(f"results/{scale}/report.html")
    named_after = report if report.is_file() else report.parent
    modified = datetime.fromtimestamp(named_after.stat().st_mtime, UTC)
    folder = records.results / KEPT / f"{modified:%Y-%m-%d-%H%M}-{checksum(named_after)[:8]}"
    if not folder.is_dir():
        lineage = Lineage.of(records, records.made(scale), strict=False)
        has_reused = any(is_reused(records.at(path).parent) for path in lineage.runs)
        with replacing(folder) as new:
            records.copy({*records.files(f"results/{scale}"), *lineage.step_records}, new)
            if has_reused:
                with suppress(DataError):  # the report is worth keeping even if one of its runs is lost
                    lineage.copy_runs(new)
    return folder
