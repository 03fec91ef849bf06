"""Write the configuration and the indexes of recorded runs, for people and programs that read these files."""

from collections.abc import Collection
from contextlib import suppress
from pathlib import Path

from outagefl.analysis.steps.definition import ResultStep
from outagefl.analysis.steps.kinds.configuration import RecordedConfigurationStep
from outagefl.analysis.steps.kinds.merged_index import MergedIndexStep
from outagefl.analysis.steps.planning import index_step
from outagefl.analysis.steps.stored.merge import MergedScale
from outagefl.execution.cache.fingerprint import step_code
from outagefl.execution.provenance.records import Records, checksum
from outagefl.execution.provenance.steps import ProjectFolder, Step


def write_indexes(merged: MergedScale, target: Path) -> list[Path]:
    """Bring a scale's configuration and indexes up to date with its listings, and return the written files."""
    scale = merged.settings["scale"]
    records = Records(target.absolute())
    folder = ProjectFolder(project=target.parent, results=target)
    indexes = [index_step(scale, place, rows) for place, rows in merged.indexes.items()]
    for index in indexes:
        for metrics in index.input["runs"]:
            records.verified_record(metrics)
    steps: list[ResultStep] = [
        RecordedConfigurationStep(scale=scale, settings=merged.settings, claims=merged.claims, full=merged.full),
        *indexes,
    ]
    if indexes:
        steps.append(MergedIndexStep(scale=scale, indexes=[index.output["index"] for index in indexes]))
    no_code = step_code()  # these files stay up to date when the code changes
    written: list[Path] = []
    for step in steps:
        if not _is_up_to_date(step.to_step(no_code), records):
            step.run(folder, no_code)
            written += map(folder.at, step.output.values())
    current = {path for step in steps for path in step.output.values()}
    _remove_other_indexes(records, scale, current)
    return written


def _is_up_to_date(step: Step, records: Records) -> bool:
    (output,) = step.output.values()
    record = records.record(output)
    if record is None or not records.at(output).is_file() or record.content["settings"] != step.settings:
        return False
    checksums = {path: checksum(records.at(path)) for path in (output, *step.inputs)}
    return checksums == {**record.made, **record.inputs}


def _remove_other_indexes(records: Records, scale: str, current: Collection[str]) -> None:
    """Remove the indexes that are no longer current, such as that of a part once the whole experiment is there."""
    for path in records.made(scale):
        if path.endswith("/runs.csv") and path not in current:
            for file in map(records.at, (path, str(records.record_file(path)))):
                file.unlink(missing_ok=True)
                with suppress(OSError):
                    file.parent.rmdir()
