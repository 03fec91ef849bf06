"""Which failed attempts of a job count towards its retries."""

from unittest.mock import MagicMock

from outagefl.execution.cache.jobs import MissingEntries
from outagefl.execution.cache.plan import checkpoint_file
from outagefl.execution.orchestration.attempts import counting_only_stalled_attempts

RUN = "runs/study/a"


class Plugin:
    logger = MagicMock()

    def run_jobs(self, jobs):
        for job in jobs:
            job.submit()

    def handle_job_error(self, job):
        job.clean_up()


def test_only_attempts_without_progress_count(tmp_path):
    executor = counting_only_stalled_attempts(Plugin, tmp_path)()

    def counts(files, retries=3):
        job = MagicMock(attempt=1, restart_times=retries, is_group=lambda: False)
        job.params = {"runs": MissingEntries({RUN: {}})}
        executor.run_jobs([job])
        for file, text in files.items():
            file.parent.mkdir(parents=True, exist_ok=True)
            file.write_text(text)
        executor.handle_job_error(job)
        assert (job.submit.call_count, job.clean_up.call_count) == (1, 1)
        return job.attempt == 1

    checkpoint = checkpoint_file(tmp_path, RUN)
    assert counts({})
    assert counts({checkpoint: "damaged"})
    assert not counts({checkpoint: 'digest\n{"round": 4}\n'})
    assert counts({checkpoint: 'digest\n{"round": 4}\n'})
    assert counts({checkpoint: 'digest\n{"round": 5}\n'}, retries=0)
    assert not counts({tmp_path / RUN / name: "" for name in ("metrics.parquet", "run.json")})
    assert counts({})
