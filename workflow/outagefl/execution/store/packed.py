"""Pack a folder of recorded runs into one small file, which commands open like the folder.

The file lacks what reports of means do not need: the runs of the trials of searches, whose values and scores stay with
the tuned values, the values of single clients, and the second copy of each result. It is a tar file that is compressed
as a whole, because the records of different runs are nearly the same.
"""

import json
import shutil
import tarfile
from pathlib import Path

from outagefl.execution.provenance.records import CHECKSUM_KEY, RUN_METRICS, Records, checksum, with_checksum
from outagefl.execution.store.conflicts import RESULT
from outagefl.execution.store.lineage import CHOICES
from outagefl.execution.store.metric_rows import is_mean, read_rows, write_rows
from outagefl.execution.store.run_folder import verified_record, write_record
from outagefl.files import replacing, write_json

SUFFIX = ".tar.xz"


def pack(scratch: Path, target: Path) -> int:
    """Write the file from a folder of recorded runs, which is changed on the way. Return the number of its runs."""
    _remove_trials(Records(scratch))
    runs = sorted(scratch.glob("runs/*/*/"))
    for run in runs:
        _keep_means(run)
    # Files of one name are alike, so they compress best side by side.
    files = sorted(filter(Path.is_file, scratch.rglob("*")), key=lambda file: (file.name, file))
    with replacing(target) as new, tarfile.open(new, "w:xz", preset=9) as archive:
        for file in files:
            member = tarfile.TarInfo(file.relative_to(scratch).as_posix())  # names no owner and no date
            member.size = file.stat().st_size
            with file.open("rb") as content:
                archive.addfile(member, content)
    return len(runs)


def _remove_trials(records: Records) -> None:
    """Delete the runs of all searches over ranges, and take them out of the records of the tuned values."""
    for path in records.files(CHOICES.removesuffix("/")):
        choice = json.loads(records.at(path).read_bytes())
        if "budget" not in choice:  # the trials of a grid are planned like any other run, so they must stay
            continue
        for trial in choice["runs"]:
            shutil.rmtree(records.at(trial), ignore_errors=True)  # two searches may share a trial
        content = {**records.verified_record(path).content, "from": {}}
        del content[CHECKSUM_KEY]
        write_json(records.at(str(records.record_file(path))), with_checksum(content))


def _keep_means(run: Path) -> None:
    for copy in run.glob(f"{RESULT}*/"):
        shutil.rmtree(copy)
    record, table = verified_record(run), read_rows(run)
    write_rows(run, table.filter(is_mean(table)), compression="none")
    content = {**record.stored, "made": dict.fromkeys(record.made, checksum(run / RUN_METRICS))}
    del content[CHECKSUM_KEY]
    write_record(run, content)
