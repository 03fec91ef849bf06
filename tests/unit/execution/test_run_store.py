"""The typed record of a run, and the store that verifies runs and finds them under older keys."""

import json

import pytest

from outagefl.errors import DataError
from outagefl.execution.provenance.records import CHECKSUM_KEY, UNRECORDED_VERSION, checksum, metrics_file
from outagefl.execution.store.older_keys import RunPaths, furthest_along
from outagefl.execution.store.run_folder import (
    ChangedMetricsError,
    checkpoint_file,
    record_if_readable,
    unverified_record,
    verified_record,
    write_record,
)
from outagefl.execution.store.run_record import RunRecord
from outagefl.execution.store.run_store import RunStore
from tests.paths import REPOSITORY

RUN, OLDER = "runs/sfg/a-s1-00000000", "runs/sfg/a-s1-11111111"


def store_run(root, path):
    folder = root / path
    folder.mkdir(parents=True)
    (folder / "metrics.parquet").write_text(path)
    record = RunRecord(spec={"seed": 1}, made={metrics_file(path): checksum(folder / "metrics.parquet")})
    write_record(folder, record.to_json())
    return folder


def test_a_record_is_written_with_the_keys_and_the_order_of_the_last_release():
    contents = (json.loads(file.read_bytes()) for file in (REPOSITORY / "recorded").glob("runs/*/*/run.json"))
    content = next(each for each in contents if "data_digest" in each)
    del content[CHECKSUM_KEY]
    assert json.dumps(RunRecord.from_json(content).to_json()) == json.dumps(content)


def test_what_earlier_releases_did_not_record_has_a_default():
    record = RunRecord.from_json({"spec": {}, "code": {"module": "digest"}, "unknown": 1})
    assert (record.revision, record.version, record.cpu_seconds) == (record.code, UNRECORDED_VERSION, None)
    assert record.stored["unknown"] == 1


@pytest.mark.parametrize("text", ["{", "[]"])
def test_a_record_that_is_no_json_object_is_named_or_skipped(tmp_path, text):
    (tmp_path / "run.json").write_text(text)
    assert record_if_readable(tmp_path) is None
    with pytest.raises(DataError, match=r"run\.json: not the record of a run"):
        unverified_record(tmp_path)


def test_changed_metrics_are_refused(tmp_path):
    folder = store_run(tmp_path, RUN)
    assert RunStore.at(tmp_path).verified(RUN) == verified_record(folder)
    (folder / "metrics.parquet").write_text("edited")
    with pytest.raises(ChangedMetricsError):
        verified_record(folder)
    with pytest.raises(DataError, match=r"metrics\.parquet"):
        RunStore.at(tmp_path).verified(RUN)


def test_the_key_with_most_work_done_is_used(tmp_path):
    results, other = tmp_path / "results", tmp_path / "other"

    def chosen():
        return furthest_along([RunPaths(RUN), RunPaths(OLDER)], results, [RunStore.at(other)]).run

    assert chosen() == RUN
    checkpoint_file(results, OLDER).parent.mkdir(parents=True)
    checkpoint_file(results, OLDER).touch()
    assert chosen() == OLDER
    store_run(other, RUN)
    assert chosen() == RUN
    store_run(results, OLDER)
    assert chosen() == OLDER
