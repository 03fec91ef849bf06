"""`make test-gpu` goes on after failures and crashes, and writes a report that names nobody."""

import getpass
import socket
import sys
from pathlib import Path

import pytest

from tests.gpu import report
from tests.gpu.report import Result

TESTS = """
import os, pytest

@pytest.mark.parametrize("case", ["a b"])
def test_passes(case): pass

def test_spoils_its_process():
    os.environ["SPOILT"] = "1"
    raise RuntimeError("misaligned address in " + os.path.expanduser("~/data"))

def test_gets_a_new_process(): assert "SPOILT" not in os.environ

def test_crashes(): os.kill(os.getpid(), 9)

def test_skips(): pytest.skip()
"""


def test_failures_and_crashes_end_nothing_else(tmp_path: Path, monkeypatch: pytest.MonkeyPatch) -> None:
    (tmp_path / "broken.py").write_text("import absent")
    (tmp_path / "mixed.py").write_text(TESTS)
    monkeypatch.setenv("PYTEST_DISABLE_PLUGIN_AUTOLOAD", "1")
    monkeypatch.setattr(report, "REPOSITORY", tmp_path)
    monkeypatch.setattr(report, "visible_devices", dict)
    monkeypatch.setattr(report, "DESCRIBE_GPU", "print('device: Some GPU')")
    monkeypatch.setattr(report, "files_on_gpu", lambda: [tmp_path / "broken.py", tmp_path / "mixed.py"])
    monkeypatch.setattr(report, "benchmark", lambda _: Result("benchmark", "passed", "its table"))
    assert report.main(["--output", str(tmp_path / "report.txt")]) == 1
    text = (tmp_path / "report.txt").read_text()
    summary, facts, results, details = text.split("\n\n", 3)
    assert summary == "outagefl GPU report: 2 failed, 3 passed, 1 crashed, 1 skipped"
    assert "device: Some GPU" in facts
    assert [" ".join(line.split()) for line in results.splitlines()] == [
        "failed broken.py",
        "passed mixed.py::test_passes[a b]",
        "failed mixed.py::test_spoils_its_process",
        "passed mixed.py::test_gets_a_new_process",
        "crashed (Killed) mixed.py::test_crashes",
        "skipped mixed.py::test_skips",
        "passed benchmark",
    ]
    assert all(part in details for part in ("No module named 'absent'", "address in <home>/data", "its table"))
    assert str(tmp_path) not in text


def test_a_process_that_hangs_is_stopped(monkeypatch: pytest.MonkeyPatch) -> None:
    monkeypatch.setattr(report, "PATIENCE", 0.1)
    assert report.run(sys.executable, "-c", "import time; time.sleep(60)").outcome == "stopped after 0.1 seconds"


def test_without_a_gpu_nothing_is_tested(
    tmp_path: Path, monkeypatch: pytest.MonkeyPatch, capsys: pytest.CaptureFixture[str]
) -> None:
    monkeypatch.setenv("CUDA_VISIBLE_DEVICES", "")
    monkeypatch.setenv("PYTHONPATH", "workflow")
    assert report.main(["--output", str(tmp_path / "report.txt")]) == 1
    assert "No usable GPU was found, so nothing was tested" in capsys.readouterr().out
    text = (tmp_path / "report.txt").read_text()
    assert all(part in text for part in ("no usable GPU", "commit: ", "torch: ", "it needs driver"))


def test_the_report_names_neither_user_nor_machine(monkeypatch: pytest.MonkeyPatch) -> None:
    monkeypatch.setenv("HOME", "/home/ada")
    monkeypatch.setattr(getpass, "getuser", lambda: "ada")
    monkeypatch.setattr(socket, "gethostname", lambda: "node7.example.org")
    text = f"/home/ada/x /scratch/pytest-of-ada/y adam node7 {report.REPOSITORY}/z GPU-0123abcd-ef01-2345"
    assert report.anonymous(text) == "<home>/x /scratch/pytest-of-<user>/y adam <host> <repository>/z GPU-<uuid>"
