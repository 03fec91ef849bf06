"""Write a recommended rule as a study that trains as it stands, and gives the score that the ranking states."""

import shlex
from collections.abc import Mapping
from dataclasses import dataclass
from itertools import count
from pathlib import Path
from typing import Any

from outagefl.execution.cache.plan import PlannedExperiment
from outagefl.execution.project import RESULTS, Project
from outagefl.execution.store.run_folder import verified_record
from outagefl.files import replacing
from outagefl.plugins import STUDY
from outagefl.study.folders import name_of
from outagefl.study.resolve import with_value
from outagefl.study.yaml_text import dump

FOLDER = Path("recipes")  # not among the results, since users edit and keep its files
SCALE = "recipe"
CONFIG = "config.yaml"
OF_RUN = ("study", "engine", "seed", "rule")  # the keys of a run's spec that are no part of a study's setting


@dataclass(frozen=True)
class Recipe:
    """One method of a ranking in one setting.

    Attributes:
        experiment: The experiment that has ranked it.
        method: Its name.
        label: Its name for readers.
        runs: The paths of its runs below the results folder, by seed.
        score: Their mean score, with its unit.
    """

    experiment: PlannedExperiment
    method: str
    label: str
    runs: Mapping[int, str]
    score: str

    def study(self) -> dict[str, Any]:
        """Return the content of its study's file, in which the tuned values are fixed."""
        record = verified_record(RESULTS / next(iter(self.runs.values())))
        spec = with_value(record.spec, record.choice["value"] if record.choice else {})
        analysis = self.experiment.analysis_settings
        return {
            "title": f"{self.label}, as `outagefl rank` recommends it",
            "engine": spec["engine"],
            "own_settings": True,
            "setting": {key: value for key, value in spec.items() if key not in OF_RUN},
            "methods": {self.method: {"rule": spec["rule"], "label": self.label}},
            "seeds": list(self.runs),
            "analysis": {"tail": analysis.tail, "equivalence_margin": analysis.equivalence_margin, "figures": []},
            "experiments": {"main": {"title": "The recommended settings", "methods": [self.method]}},
        }

    def write(self, project: Project) -> str:
        """Write its folder, and return the command that trains it. A folder with other content is left alone."""
        for number in count(1):
            folder = FOLDER / f"{self.method}_{number}"
            files = self._files(folder, project)
            if not folder.exists():
                _write_folder(folder, files)
            if all(_has_text(folder / name, text) for name, text in files.items()):
                break
        return _command(folder)

    def _files(self, folder: Path, project: Project) -> dict[str, str]:
        """Return the text of each of its files."""
        config = {"scale": SCALE, "studies": [str(folder)], "only": [name_of(folder)], "overrides": None}
        config |= {key: project.main[key] for key in ("local", "plugins", "offline", "device")}
        return {
            STUDY: f"# The rule that `outagefl rank` recommends, with every setting of its runs.\n{dump(self.study())}",
            CONFIG: f"# Where the study beside this file finds its data: {_command(folder)}\n{dump(config)}",
            f"scales/{SCALE}.yaml": "# This scale changes nothing. It gives the results a folder of their own.\n",
        }


def _command(folder: Path) -> str:
    return f"outagefl reproduce --configfile {shlex.quote(str(folder / CONFIG))}"


def _write_folder(folder: Path, files: Mapping[str, str]) -> None:
    with replacing(folder) as new:
        for name, text in files.items():
            (new / name).parent.mkdir(parents=True, exist_ok=True)
            (new / name).write_text(text, encoding="utf-8")


def _has_text(file: Path, text: str) -> bool:
    return file.is_file() and file.read_bytes() == text.encode()
