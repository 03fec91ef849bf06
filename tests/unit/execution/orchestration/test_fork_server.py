"""A forked job behaves like a new interpreter: it has its own state, environment, signals and exit status."""

import os
import signal
import sys
from concurrent.futures import ThreadPoolExecutor
from contextlib import nullcontext

import psutil
import pytest

from outagefl.execution.orchestration import fork_server
from outagefl.execution.orchestration.fork_server import ForkServer, Request
from tests.workflow.conftest import wait_for

pytestmark = pytest.mark.skipif(sys.platform != "linux", reason="jobs are forked only on Linux")

WAITS = """
import os, pathlib, signal, sys, time
signal.signal(signal.SIGINT, lambda *_: sys.exit(75))
pathlib.Path("ready").touch()
time.sleep(60)
"""


@pytest.fixture
def run(tmp_path, monkeypatch):
    """A function that runs code as a job. ``run.pids`` lists the jobs' process IDs."""
    monkeypatch.setenv("PYTHONPATH", str(tmp_path))
    server = ForkServer()

    def watch(pid):
        run_code.pids.append(pid)
        return nullcontext()

    def run_code(code, name="job.py", **environment):
        (tmp_path / name).write_text(code)
        file = str(tmp_path / name)
        return server.run(Request(file, file, str(tmp_path), {**os.environ, **environment}), watch)

    run_code.pids = []
    yield run_code
    server.close()


def test_jobs_share_imports_and_nothing_else(run, tmp_path):
    (tmp_path / "library.py").write_text("calls = []\nprint('imported', file=open(__file__ + '.log', 'a'), flush=True)")
    code = "import library, os\nlibrary.calls.append(1)\nraise SystemExit(len(library.calls) + int(os.getenv('N', 0)))"
    assert [run(code, N="10"), run(code)] == [11, 1]
    assert (tmp_path / "library.py.log").read_text() == "imported\n"


def test_a_job_ends_like_an_interpreter(run, tmp_path):
    assert (
        run("import atexit\nfile = open('said', 'w')\natexit.register(file.write, __name__)\natexit.register(id, 0)")
        == 0
    )
    assert (tmp_path / "said").read_text() == "__main__"


@pytest.mark.parametrize(
    ("code", "error"),
    [("raise SystemExit('why')", "why"), ("import absent", "No module named 'absent'"), ("def", "SyntaxError")],
)
def test_a_broken_script_fails_alone(run, capfd, code, error):
    assert run(code, "broken.py") == 1
    assert error in capfd.readouterr().err
    assert run("") == 0


def test_a_killed_job_is_reported_and_holds_up_no_other(run, tmp_path):
    with ThreadPoolExecutor() as pool:
        status = pool.submit(run, WAITS, "waits.py")
        wait_for(lambda: run.pids and (tmp_path / "ready").exists())
        assert run("") == 0
        job = psutil.Process(run.pids[0])
        assert (job.name(), os.getpgid(job.pid)) == ("waits.py", os.getpgid(0))
        job.kill()
        assert status.result() == -signal.SIGKILL


def test_after_ctrl_c_the_job_is_waited_for_and_the_server_starts_again(run, tmp_path):
    with ThreadPoolExecutor() as pool:
        status = pool.submit(run, WAITS)
        wait_for(lambda: run.pids and (tmp_path / "ready").exists())
        job = psutil.Process(run.pids[0])
        monitor, server = job.parents()[:2]
        for process in (server, monitor):
            process.send_signal(signal.SIGINT)
        wait_for(lambda: server.status() == psutil.STATUS_ZOMBIE)
        job.send_signal(signal.SIGINT)
        assert status.result() == 75
    assert run("") == 0


@pytest.mark.parametrize("options", ["", "background_thread:true,narenas:2"], ids=["default", "the user's options"])
def test_the_server_has_one_thread_after_importing_pyarrow(run, monkeypatch, capfd, options):
    monkeypatch.setenv(fork_server.ARROW_ALLOCATOR, options)
    assert run("import psutil, pyarrow\nprint(psutil.Process().parents()[1].num_threads())") == 0
    assert capfd.readouterr() == ("1\n", "")


def test_the_switch_turns_forking_off(monkeypatch):
    monkeypatch.setenv(fork_server.SWITCH, "0")
    assert not fork_server.is_available()
