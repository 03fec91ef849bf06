"""Steps, the units of work of the workflow, and the provenance records that say how their files were made."""

import hashlib
import json
import logging
import os
import time
from collections.abc import Iterator, Mapping
from contextlib import contextmanager
from dataclasses import dataclass, field
from pathlib import Path
from typing import Any, Self

from outagefl import packaged
from outagefl.data.notes import format_names
from outagefl.errors import DataError, OutageflError
from outagefl.execution.cache.fingerprint import Code, planned_digests
from outagefl.execution.orchestration.job_log import format_error, logged
from outagefl.execution.provenance.local_paths import without_local_paths
from outagefl.execution.provenance.records import checksum, environment, with_checksum
from outagefl.files import RESULTS, wait_for_file, write_json
from outagefl.study.config import differences
from outagefl.study.styles import use_styles

log = logging.getLogger(__name__)

# Parameters that are not recorded as settings. The code has its own field in the record, and the rows are the output.
NOT_SETTINGS = ("code", "rows")
OUTSIDE = "source"  # records use this name for any file outside the project


@dataclass(frozen=True)
class ProjectFolder:
    """Where the files of steps lie. Steps name them relative to the project, such as ``results/quick/runs.csv``.

    Attributes:
        project: The project's folder.
        results: The folder that stands for ``results/``. For recorded runs it has another name and place.
    """

    project: Path
    results: Path

    @classmethod
    def of(cls, project: Path) -> Self:
        """Describe a project that has its results in the usual place."""
        return cls(project, project / RESULTS)

    def at(self, path: str | Path) -> Path:
        """Return the location of a file that a step names."""
        name = os.fspath(path)
        if name.startswith("results/"):
            return self.results / name.removeprefix("results/")
        return self.project / name

    def files(self, paths: Mapping[str, str]) -> dict[str, str]:
        """Return the locations of several files, under the same keys."""
        return {key: str(self.at(path)) for key, path in paths.items()}

    def find(self, path: str) -> str:
        """Return a step's name for a file such as ``config/published/sfg.csv``: the project's, or else the packaged."""
        return str(packaged.find(path, self.project))


CURRENT = ProjectFolder.of(Path())  # Snakemake and its jobs work in the project's folder


@dataclass(frozen=True)
class Step:
    """One unit of work: the files that it makes, the files that it reads, and its parameters.

    Rules, jobs and records know all steps in this form. ``analysis.steps.kinds`` has the typed form of result steps.

    Attributes:
        name: The kind of the step, followed by its subject, such as ``figure/quick/sfg/outages/self_weight``.
        output: The paths of the outputs by name, relative to the project's folder.
        input: The paths of the inputs by name.
        params: The settings, and under ``code`` the result of ``fingerprint.step_code``.
        wildcards: The parts of the subject that the script needs, such as ``experiment``.
        unrecorded: What else the script needs. It does not enter the record, and changing it reruns no job.
    """

    name: str
    output: Mapping[str, str]
    input: Mapping[str, str | list[str]]
    params: Mapping[str, Any]
    wildcards: Mapping[str, str] = field(default_factory=dict)
    unrecorded: Mapping[str, Any] = field(default_factory=dict)

    @property
    def script(self) -> str:
        """The kind of the step, such as ``figure``."""
        return self.name.partition("/")[0]

    @property
    def record_file(self) -> Path:
        """The path of the step's provenance record."""
        return Path(f"results/provenance/{self.name}.json")

    @property
    def inputs(self) -> list[str]:
        """The paths of all inputs."""
        inputs: list[str] = []
        for paths in self.input.values():
            inputs += [paths] if isinstance(paths, str) else paths
        return inputs

    @property
    def code(self) -> Code:
        """The code that the step runs, as it was when the step was planned."""
        code: Code = self.params["code"]
        return code

    @property
    def lists_runs(self) -> bool:
        """Whether its settings have a hash in place of a list of runs."""
        return "rows" in self.params

    @property
    def settings(self) -> dict[str, Any]:
        """The parameters that the record stores as settings, in the form that they have after reading it back."""
        return dict(without_local_paths(self._given_settings))

    @property
    def _given_settings(self) -> dict[str, Any]:
        settings = {key: value for key, value in self.params.items() if key not in NOT_SETTINGS}
        return dict(json.loads(json.dumps(settings)))

    @property
    def settings_digest(self) -> str:
        """A digest of the settings and of the inputs' names. It does not depend on the location of the project."""
        content = json.dumps([self._given_settings, sorted(_recorded_names(self, CURRENT))], sort_keys=True)
        return hashlib.sha256(content.encode()).hexdigest()


@contextmanager
def script_step(snakemake: Any) -> Iterator[Step]:
    """Yield the step of a Snakemake script, and write its provenance record after the body has made its files.

    The output of the body goes to the job's log.
    """
    step = Step(**snakemake.params.work)
    with logged(snakemake.log[0]), recording(step):
        try:
            yield step
        except (OutageflError, OSError):
            raise
        except Exception as error:
            log.exception("%s failed", step.name)
            raise OutageflError(format_error(error)) from error


@contextmanager
def recording(step: Step, folder: ProjectFolder = CURRENT) -> Iterator[dict[str, Any]]:
    """Check a step's inputs and code, run the body, and then write the step's provenance record.

    Args:
        step: The step.
        folder: The project's folder.

    Yields:
        A dictionary to which the body may add fields for the record.

    Raises:
        DataError: An input is missing, or the code has changed since the step was planned.
    """
    started = time.time()
    log.info("makes %s", step.name)
    for path in step.inputs:
        if not wait_for_file(folder.at(path)):
            raise DataError(f"{path}: missing; start Snakemake again to make it")
    planned_digests(step.code)
    added: dict[str, Any] = {}
    with use_styles(step.params.get("styles", {})):
        yield added
    write_record(step, started, folder, **added)


def write_record(step: Step, started: float, folder: ProjectFolder = CURRENT, **added: Any) -> None:
    """Write the provenance record of a step whose files have been made.

    Args:
        step: The finished step.
        started: When the step began, in seconds since the epoch.
        folder: The project's folder.
        **added: Further fields for the record.

    Raises:
        DataError: The code has changed since the step was planned.
    """
    content = {
        "script": step.script,
        "wildcards": dict(step.wildcards),
        "settings": step.settings,
        "made": {path: checksum(folder.at(path)) for path in step.output.values()},
        "from": {name: checksum(folder.at(path)) for name, path in _recorded_names(step, folder).items()},
        "code": planned_digests(step.code),
        **added,
        **environment(started),
    }
    write_json(folder.at(step.record_file), with_checksum(content))


def _recorded_names(step: Step, folder: ProjectFolder) -> dict[str, str]:
    """Map the name that a record uses for each input to the input's path."""
    return {_recorded_name(path, folder): path for path in step.inputs}


def _recorded_name(path: str, folder: ProjectFolder) -> str:
    """Name an input so that the name depends on the place of neither the project nor the package."""
    if path.startswith("results/"):  # a shortcut, since there are thousands of these paths
        return path
    location = os.path.join(folder.project, path)
    in_package = packaged.portable(location)
    if in_package != location:
        return in_package
    return OUTSIDE if os.path.isabs(path) or path.startswith("..") else path


def differing_keys(new: Mapping[str, Any], old: Mapping[str, Any]) -> list[str]:
    """Return the sorted keys whose values differ between two mappings. A missing key counts as the value None."""
    return sorted(key for key in new.keys() | old.keys() if new.get(key) != old.get(key))


def describe_changes(old: Any, new: Any) -> Iterator[str]:
    """Yield each difference between two specs or settings, such as ``training.steps: 3 → 5``.

    A value that one of them lacks is shown as ``nothing``.
    """
    for key, *values in differences(old, new):
        before, now = ("nothing" if value is None else str(value) for value in values)
        yield f"{key}: {before} → {now}" if key else f"{before} → {now}"


def listed(values: list[str], most: int = 3) -> str:
    """Join the first ``most`` values with commas, and say how many more there are."""
    return format_names(values, most)
