"""A copy of the workflow in a folder of its own, with a scale so small that a whole reproduction takes seconds."""

import fcntl
import os
import shutil
import signal
import subprocess
import sys
import time
from collections.abc import Callable, Iterator
from contextlib import suppress
from functools import cache
from pathlib import Path

import pandas as pd
import pytest
import yaml

from tests.platforms import time_limit
from tests.workflow import preloaded, warm

REPOSITORY = Path(__file__).parents[2]
ALL_OF_IT = ("Makefile", "README.md", "CHANGELOG.md", "CITATION.cff", "LICENSE", "pyproject.toml")

STUDY = yaml.safe_load((REPOSITORY / "config" / "studies" / "sfg.yaml").read_text())

TINY = {
    "runs_per_job": 4,
    "studies": {
        "sfg": {
            "setting": {
                "clients": 5,
                "rounds": 6,
                "dataset": "digits",
                "partition": {"kind": "dirichlet", "alpha": 1.0, "test_images": 10},
                "topology": "ring",
                "model": {"kind": "cnn", "channels": [4, 4], "hidden": [8]},
                "availability": "markov",
                "init": None,
                "training": {"steps": 2, "batch_size": 8, "learning_rate": 0.2, "weight_decay": None},
                "evaluation": {"every": 1},
            },
            "analysis": {"tail": 0.1},
            "seeds": 2,
            "theory": None,
            "results": None,
            "experiments": {
                **dict.fromkeys(STUDY["experiments"]),
                "outages": {
                    "factors": {"task": None, "availability": ["bernoulli"], "topology": None},
                    "methods": ["dfedavg", "sfg", "sfg_cut", "always_on"],
                },
            },
        },
        "fedswe": {
            "setting": {
                "task": "digits",
                "clients": 6,
                "rounds": 8,
                "training": {"steps": 2, "batch_size": 8},
                "evaluation": {"every": 2, "last": 0, "train_images": 50},
            },
            "presets": {
                "task": {
                    "digits": {
                        "dataset": "digits",
                        "model": {"kind": "cnn", "channels": [4, 4], "hidden": [8]},
                        "training.augmentation": "none",
                    }
                }
            },
            "seeds": 2,
            "theory": None,
            "results": None,
            "experiments": {
                "dynamics": {"factors": {"task": ["digits"], "availability": ["sine"]}},
                "interpolation": {
                    "setting": {"evaluation": {"every": 2}},
                    "factors": {"task": ["digits"], "availability": ["periodic"], "rule.k": [0, 6]},
                },
                **dict.fromkeys(("nonstationarity", "heterogeneity", "bias", "periodic", "protocols", "tuning")),
            },
        },
    },
}


@cache
def claims_on_outages() -> str:
    """The packaged claims, with SFG's main ones moved to the experiment that the tiny scale trains."""
    claims = yaml.safe_load((REPOSITORY / "config" / "claims.yaml").read_text())
    for name in ("S3", "S3-wins", "S3-across"):
        claims["sfg"][name] |= {"experiment": "outages", "pooled": False}
    return yaml.safe_dump(claims, sort_keys=False)


def two_runs(study) -> None:
    """For ``Project.change``: of the outages, one seed of two methods, where it does not matter how many runs."""
    study["seeds"] = 1
    study["experiments"]["outages"]["methods"] = ["dfedavg", "sfg"]


def one_figure(study) -> None:
    """For ``Project.change``, where a test needs the report but checks no figure. Drawing takes most of the time."""
    study["experiments"]["outages"]["analysis"] = {"figures": ["paired_differences"]}


def copy_folder(source: Path, target: Path) -> Path:
    """Copy a folder. Byte code and digests are linked, which is faster, and safe because nothing edits them."""

    def copy(file: str, new: str) -> None:
        if "/__pycache__/" in file:
            with suppress(OSError):  # the folders are on different disks
                os.link(file, new)
                return
        shutil.copy2(file, new)

    # Other processes may be writing byte code, under temporary names.
    unfinished = shutil.ignore_patterns("*.pyc.*")
    return shutil.copytree(source, target, symlinks=True, ignore=unfinished, copy_function=copy)


class Project:
    """A workflow in a folder of its own, ``root``."""

    def __init__(self, root: Path) -> None:
        self.root = root
        self.tiny = root / "config" / "scales" / "tiny.yaml"

    @classmethod
    def new(cls, root: Path, studies: tuple[str, ...] = ("sfg",)) -> "Project":
        """A copy of the workflow with some of its studies at the tiny scale."""
        root.mkdir(parents=True)
        for name in ("config", "workflow", "profiles", "report", "envs"):
            copy_folder(REPOSITORY / name, root / name)  # with compiled modules, valid until a test edits them
        shutil.copy(REPOSITORY / "Snakefile", root)
        (root / "config" / "local.yaml").unlink(missing_ok=True)
        main = root / "config" / "config.yaml"
        main.write_text(yaml.safe_dump({**yaml.safe_load(main.read_text()), "studies": list(studies)}))
        (root / "config" / "claims.yaml").write_text(claims_on_outages())
        project = cls(root)
        project.tiny.write_text(yaml.safe_dump(TINY))
        return project

    def command(self, *arguments: str, scale: str = "tiny", config: str = "") -> list[str]:
        settings = ["--config", f"scale={scale}", *([config] if config else [])]
        return ["-m", "snakemake", *arguments, *settings]

    def run(self, *arguments: str, **options: str) -> subprocess.CompletedProcess[str]:
        environment = {**os.environ, "PYTHONDONTWRITEBYTECODE": "1"}
        return subprocess.run(
            [*time_limit(2400), warm.python(), *self.command(*arguments, **options)],
            cwd=self.root,
            capture_output=True,
            text=True,
            check=False,
            env=environment,
        )

    def finish(self, *arguments: str, **options: str) -> str:
        """Run, expect success, return what was printed."""
        done = self.run(*arguments, **options)
        assert done.returncode == 0, done.stdout[-3000:] + done.stderr[-6000:]
        return done.stdout + done.stderr

    def fail(self, *arguments: str, **options: str) -> str:
        """Run, expect failure, return what was printed."""
        done = self.run(*arguments, **options)
        assert done.returncode not in (0, 124), done.stdout[-3000:] + done.stderr[-3000:]
        return done.stdout + done.stderr

    def start(
        self, *arguments: str, log: str | Path = "output.log", is_warm: bool = False, **options: str
    ) -> subprocess.Popen[str]:
        """Start without waiting, in a process group of its own. The warm Python will do if the group is only killed."""
        command = [warm.python() if is_warm else sys.executable, *self.command(*arguments, **options)]
        # Forks of the warm Python can only join a group in their own session.
        group = {"process_group": 0} if is_warm else {"start_new_session": True}
        with (self.root / log).open("w") as output:
            return subprocess.Popen(command, cwd=self.root, stdout=output, stderr=output, text=True, **group)

    def planned(self, *arguments: str, **options: str) -> dict[str, int]:
        """How many jobs of each rule a dry run plans."""
        lines = self.finish("-n", *arguments, **options).splitlines()
        if "Job stats:" not in lines:
            return {}
        table = lines[lines.index("Job stats:") + 3 :]
        rows = [line.split() for line in table[: table.index("")]]
        return {name: int(count) for name, count in rows if name not in ("all", "reproduce", "cached", "total")}

    def change(self, change) -> None:
        """Change the tiny scale: ``change(study settings)``."""
        content = yaml.safe_load(self.tiny.read_text())
        change(content["studies"]["sfg"])
        self.tiny.write_text(yaml.safe_dump(content))

    def metrics(self) -> dict[str, str]:
        """Checksum of every run's metrics, by run."""
        index = pd.read_csv(self.root / "results" / "tiny" / "runs.csv")
        return dict(zip(index["run"], index["checksum"], strict=True))


@pytest.fixture
def project_folder(tmp_path: Path) -> Iterator[Path]:
    """A free path for a project, from which the warm Python has imported the library.

    It is the same for all tests of a worker. After the test, the project moves to ``tmp_path``.
    """
    folder = tmp_path.with_name(preloaded.FOLDER)
    yield folder
    if folder.exists():
        folder.rename(tmp_path / folder.name)


@pytest.fixture
def project(project_folder: Path) -> Project:
    return Project.new(project_folder)


def whole(folder: Path) -> Project:
    """All of the repository that commands may need, with this environment, whose Python starts at once."""
    project = Project.new(folder)
    for name in ALL_OF_IT:
        shutil.copy(REPOSITORY / name, folder)
    (folder / ".venv" / "bin").mkdir(parents=True)
    (folder / ".venv" / "bin" / "python").symlink_to(warm.python())
    return project


def made_once(factory: pytest.TempPathFactory, name: str, make: Callable[[Path], object]) -> Project:
    """What ``make`` makes in a new folder; workers of pytest-xdist, whose folders lie side by side, share it.

    Not to be changed by tests.
    """
    folder = factory.getbasetemp()
    folder = folder.parent if "PYTEST_XDIST_WORKER" in os.environ else folder
    with (folder / f"{name}.lock").open("w") as lock:
        fcntl.flock(lock, fcntl.LOCK_EX)
        if not (folder / name).exists():
            make(folder / "unfinished" / name)
            (folder / "unfinished" / name).rename(folder / name)
    return Project(folder / name)


@pytest.fixture(scope="session")
def _finished(tmp_path_factory: pytest.TempPathFactory) -> Project:
    """A finished tiny reproduction."""
    return made_once(tmp_path_factory, "reproduction", lambda root: Project.new(root).finish("--cores", "2"))


@pytest.fixture
def finished(_finished: Project, project_folder: Path, tmp_path: Path, request: pytest.FixtureRequest) -> Project:
    """A copy of a finished tiny reproduction, to be changed at will."""
    folder = tmp_path / "finished" if "project" in request.fixturenames else project_folder
    return Project(copy_folder(_finished.root, folder))


def wait_for(condition, seconds: float = 300):
    """Wait until ``condition()`` is true; what it gave."""
    end = time.monotonic() + seconds
    while not (found := condition()):
        assert time.monotonic() < end, "timed out"
        time.sleep(0.02)
    return found


def kill_group(process: subprocess.Popen[str]) -> None:
    """SIGKILL a process and all its children, like a machine that loses power."""
    os.killpg(process.pid, signal.SIGKILL)
    process.wait()


def outagefl(project: Project, *arguments: str) -> subprocess.CompletedProcess[str]:
    """Run a command of the library in the project's folder."""
    command = [warm.python(), "-m", "outagefl", *arguments]
    environment = {**os.environ, "PYTHONPATH": str(project.root / "workflow")}
    return subprocess.run(command, cwd=project.root, env=environment, capture_output=True, text=True, check=False)
