"""Jobs that Slurm has forgotten, with a stand-in for its commands: a real cluster remembers them for minutes."""

import asyncio
import os
from pathlib import Path
from types import SimpleNamespace
from unittest.mock import MagicMock

import pytest
import snakemake_executor_plugin_slurm as plugin

from outagefl.execution.patches import notice_lost_jobs


def test_jobs_that_slurm_no_longer_lists_are_not_waited_for(tmp_path: Path, monkeypatch: pytest.MonkeyPatch) -> None:
    patched = {"query_job_status": plugin, "is_query_tool_available": plugin, "check_active_jobs": plugin.Executor}
    for name, place in patched.items():
        monkeypatch.setattr(place, name, getattr(place, name))  # so that it is put back at the end
    monkeypatch.setenv("PATH", f"{tmp_path}{os.pathsep}{os.environ['PATH']}")
    executor = MagicMock(_status_query_calls=0, _status_query_total_seconds=0, _status_query_min_seconds=0)
    executor.configure_mock(_status_query_max_seconds=0, next_seconds_between_status_checks=1, run_uuid="run")
    executor.workflow.executor_settings = SimpleNamespace(status_attempts=1, init_seconds_before_status_checks=1)
    executor.get_status_command.return_value = "squeue"
    (tmp_path / "output").touch()
    outputs = {"1": "output", "2": "no output", "3_7": "no output"}
    active = [
        SimpleNamespace(external_jobid=number, aux={}, job=SimpleNamespace(output=[tmp_path / name]))
        for number, name in outputs.items()
    ]

    def command(name: str, script: str) -> None:
        (tmp_path / name).write_text(f"#!/bin/sh\n{script}\n")
        (tmp_path / name).chmod(0o755)

    async def check(answer: str) -> list[str]:
        command("squeue", answer)
        return [job.external_jobid async for job in plugin.Executor.check_active_jobs(executor, active)]

    command("sacct", "exit 0")
    array = "echo '3_[5-9]|PENDING'"
    for _ in range(5):
        assert asyncio.run(check(array)) == list(outputs), "the plug-in no longer needs the patch"
    command("sacct", "exit 1")  # there is no accounting
    notice_lost_jobs()
    for answer in (array, "exit 1", array, array):
        assert asyncio.run(check(answer)) == list(outputs)
    assert asyncio.run(check(array)) == ["3_7"]
    executor.report_job_success.assert_called_once_with(active[0])
    assert "Slurm no longer lists job 2" in executor.report_job_error.call_args.kwargs["msg"]
