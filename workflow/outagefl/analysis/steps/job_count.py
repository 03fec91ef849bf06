"""Count the jobs that write results, for ``outagefl estimate``.

Planning them would load pandas and resolve the cells of the papers' tables, which takes seconds. The count is therefore
an estimate: it leaves out the kinds of steps that have no ``ONE_PER``, apart from tables, figures and theory checks.
"""

import pkgutil
from collections.abc import Callable, Iterable
from importlib import import_module

from outagefl.analysis.steps import kinds
from outagefl.analysis.steps.definition import OnePer, ResultStep
from outagefl.analysis.steps.kinds.comparisons import comparisons_files
from outagefl.analysis.steps.kinds.report import report_files
from outagefl.analysis.steps.kinds.theory import theory_files
from outagefl.execution.cache.plan import Plan, PlannedExperiment
from outagefl.study.expand import SHOWN


def count_result_jobs(scale: str, plan: Plan, checks: Iterable[str], is_due: Callable[[str], bool]) -> int:
    """Return about how many jobs write the results of a scale.

    Args:
        scale: The name of the scale.
        plan: Its runs and experiments.
        checks: Its theory checks, as ``<study>/<check>``.
        is_due: Returns whether a path, relative to the project's folder, is still to be made.
    """

    def has_due_runs(experiment: PlannedExperiment) -> bool:
        return any(is_due(f"results/{run}") for run, _ in experiment.members)

    per_experiment = _count_kinds(OnePer.EXPERIMENT)
    jobs = 0
    for name, experiment in plan.experiments.items():
        if experiment.is_partial:
            jobs += has_due_runs(experiment)  # it gets only an index
        elif is_due(comparisons_files(scale, name)["comparisons"]) or has_due_runs(experiment):
            tables_and_figures = sum(len(experiment.analysis.get(key, [])) for key in SHOWN)
            jobs += per_experiment + tables_and_figures
    if jobs or is_due(report_files(scale)["page"]):
        jobs += _count_kinds(OnePer.SCALE)
    findings = [theory_files(scale, *check.split("/"))["findings"] for check in checks]
    return jobs + sum(map(is_due, findings))


def _count_kinds(unit: OnePer) -> int:
    """Return the number of kinds of steps of which an experiment or a scale has exactly one."""
    for module in pkgutil.iter_modules(kinds.__path__):
        import_module(f"{kinds.__name__}.{module.name}")
    return sum(kind.ONE_PER is unit for kind in ResultStep.__subclasses__())
