"""Write the configuration and the indexes of recorded runs, for people and programs that read these files."""

from collections.abc import Iterator
from contextlib import chdir, suppress
from pathlib import Path
from tempfile import TemporaryDirectory

from outagefl.analysis.steps.configuration import write_configuration
from outagefl.analysis.steps.indexes import merge_indexes, write_index
from outagefl.analysis.steps.stored.merge import MergedScale
from outagefl.execution.cache.fingerprint import step_code
from outagefl.execution.cache.jobs import metrics_file
from outagefl.execution.cache.keys import short_hash
from outagefl.execution.project import RESULTS
from outagefl.execution.provenance.records import Records, checksum
from outagefl.execution.provenance.steps import Step, recording
from outagefl.execution.store.folders import LISTINGS


def write_indexes(merged: MergedScale, target: Path) -> list[Path]:
    """Bring a scale's configuration and indexes up to date with its listings, and return the written files."""
    records = Records(target.absolute())
    steps = list(_steps(merged))
    for step in steps:
        for path in step.input.get("runs", ()):
            records.verified_record(path)
    written = []
    with TemporaryDirectory() as project:  # the paths of steps begin with results/
        Path(project, RESULTS).symlink_to(target.absolute())
        with chdir(project):
            for step in steps:
                if not _is_up_to_date(step, records):
                    with recording(step):
                        _write_file(step)
                    written += [target / Path(path).relative_to(RESULTS) for path in step.output.values()]
    current = {path for step in steps for path in step.output.values()}
    for path in records.made(merged.settings["scale"]):
        if path.endswith("/runs.csv") and path not in current:  # such as that of a part, once the whole is there
            for file in map(records.at, (path, str(records.record_file(path)))):
                file.unlink(missing_ok=True)
                with suppress(OSError):
                    file.parent.rmdir()
    return written


def _steps(merged: MergedScale) -> Iterator[Step]:
    scale, code = merged.settings["scale"], step_code()
    params = {"settings": merged.settings, "claims": merged.claims, "full": merged.full, LISTINGS: True, "code": code}
    yield Step(f"config/{scale}", {"config": f"results/{scale}/config.yaml"}, {}, params)
    files = {name: f"results/{scale}/{name}/runs.csv" for name in merged.indexes}
    for name, rows in merged.indexes.items():
        runs = list(dict.fromkeys(metrics_file(row["run"]) for row in rows))
        params = {"rows": rows, "rows_hash": short_hash(rows), "code": code}
        yield Step(f"index/{scale}/{name}", {"index": files[name]}, {"runs": runs}, params)
    if files:
        yield Step(
            f"runs/{scale}", {"index": f"results/{scale}/runs.csv"}, {"indexes": [*files.values()]}, {"code": code}
        )


def _is_up_to_date(step: Step, records: Records) -> bool:
    (output,) = step.output.values()
    record = records.record(output)
    if record is None or not Path(output).is_file() or record.content["settings"] != step.settings:
        return False
    return {**record.made, **record.inputs} == {path: checksum(Path(path)) for path in (output, *step.inputs)}


def _write_file(step: Step) -> None:
    if step.script == "config":
        write_configuration(step.output["config"], step.params["settings"])
    elif step.script == "index":
        write_index(step.output["index"], step.params["rows"], RESULTS)
    else:
        merge_indexes(step.output["index"], step.input["indexes"])
