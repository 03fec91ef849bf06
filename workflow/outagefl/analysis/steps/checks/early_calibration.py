"""Compare baselines with their published values while other runs still train, and warn of those that miss."""

import math
from collections.abc import Iterator
from functools import cached_property
from pathlib import Path

import pandas as pd

from outagefl.analysis.claims import calibration
from outagefl.analysis.claims.baseline_cells import BaselineCell, baseline_cells
from outagefl.analysis.claims.collapse import has_collapsed
from outagefl.analysis.claims.registry import experiment_settings
from outagefl.analysis.claims.selection import TrainedExperiment
from outagefl.analysis.claims.verdicts import MISSED
from outagefl.analysis.measurements.fidelity import FullExperiment
from outagefl.analysis.wording.calibration import describe_baselines
from outagefl.execution.cache.plan import Plan, is_finished
from outagefl.execution.orchestration.job_log import format_error
from outagefl.execution.project import Project
from outagefl.execution.provenance.records import RUN_METRICS
from outagefl.files import checksum
from outagefl.study.config import read_study
from outagefl.study.formats.study import Calibration
from outagefl.study.styles import use_styles

MISS = (
    "{experiment}: a baseline misses its published value: {values}. Claims that rest on it may get no verdict. "
    "Check its settings in {file} and its data. You can stop with Ctrl-C meanwhile, because finished runs are kept."
)
FAULT = "baselines could not be compared with their published values yet, but training continues: {error}"


class EarlyCalibration:
    """Compares each baseline's cell once, as soon as all its seeds are finished."""

    def __init__(self, project: Project, plan: Plan, root: Path) -> None:
        """Watch the runs of ``plan`` in the results folder ``root``. Nothing is read before ``warnings`` is called."""
        self._project = project
        self._plan = plan
        self._root = root
        self._full: dict[str, FullExperiment] = {}
        self._missed: set[tuple[str, ...]] = set()  # the runs of each reported cell, which experiments may share
        self._faults: set[str] = set()

    def warnings(self) -> Iterator[str]:
        """Yield a warning for each cell that has finished since the last call and misses a published value.

        No error is raised, because training must go on. Each distinct error becomes a warning instead.
        """
        try:
            finished = [cell for cell in self._waiting if self._is_finished(cell)]
        except Exception as error:
            yield from self._report_fault(error)
            return
        for cell in finished:
            self._waiting.remove(cell)
            try:
                yield from self._report_miss(cell)
            except Exception as error:
                yield from self._report_fault(error)

    @cached_property
    def _waiting(self) -> list[BaselineCell]:
        return baseline_cells(self._project.resolved, self._plan, self._project.folder)

    def _is_finished(self, cell: BaselineCell) -> bool:
        return all(is_finished(self._root / run) for run in cell.runs)

    def _report_miss(self, cell: BaselineCell) -> Iterator[str]:
        if cell.runs in self._missed:
            return
        experiment = self._as_experiment(cell)
        with use_styles(experiment.styles):
            comparisons = [each for each in calibration.compare(experiment) if not math.isnan(each.ours)]
            check = calibration.summarise(comparisons, experiment.calibration)
            values = describe_baselines(check)
        planned = self._plan.experiments[cell.experiment]
        declared = self._project.resolved.study_settings[planned.study].experiments[planned.name]
        expects_collapse = bool(declared.shows_collapse_in)
        if check.status == MISSED and not (expects_collapse and has_collapsed(comparisons)):
            self._missed.add(cell.runs)
            file = self._project.shelf.study(planned.study)
            yield MISS.format(experiment=cell.experiment, values=values, file=file)

    def _report_fault(self, error: Exception) -> Iterator[str]:
        text = format_error(error)
        if text not in self._faults:
            self._faults.add(text)
            yield FAULT.format(error=text)

    def _as_experiment(self, cell: BaselineCell) -> TrainedExperiment:
        """Return the cell's experiment as the final verdict will see it, but with only the runs of this cell."""
        planned = self._plan.experiments[cell.experiment]
        settings = self._project.resolved
        if cell.experiment not in self._full:
            content = read_study(self._project.shelf.study(planned.study))
            self._full[cell.experiment] = FullExperiment(planned.study, planned.name, content)
        index = pd.DataFrame(planned.rows(cell.members)).astype({"seed": int})
        return TrainedExperiment(
            index.assign(checksum=[checksum(self._root / run / RUN_METRICS) for run in cell.runs]),
            self._root,
            **experiment_settings(settings, cell.experiment, planned.analysis_settings),
            full=self._full[cell.experiment],
            calibration=settings.study_settings[planned.study].calibration or Calibration(),
        )
