"""Find the planned runs that can reveal a wrong setting: those of baselines with published values.

They train first (``execution.cache.jobs``), and ``steps.checks.early_calibration`` compares them as soon as they are
finished.
"""

from collections.abc import Callable, Iterable, Iterator
from dataclasses import dataclass
from functools import cache
from itertools import chain, zip_longest
from pathlib import Path

from outagefl.analysis.claims.registry import declared_claims
from outagefl.analysis.measurements.published import VALUE_COLUMNS, fits, read_published, stated
from outagefl.execution.cache.plan import Plan, PlannedExperiment
from outagefl.study import tuning
from outagefl.study.expand import ExperimentRun, canonical_json
from outagefl.study.formats.claim import Claim
from outagefl.study.formats.study import Calibration
from outagefl.study.settings import Settings


@dataclass(frozen=True)
class BaselineCell:
    """All seeds of one method in one setting of an experiment.

    Attributes:
        experiment: The experiment, as ``<study>/<experiment>``.
        members: The path of each run, with its factor levels, method and seed.
    """

    experiment: str
    members: list[tuple[str, ExperimentRun]]

    @property
    def runs(self) -> tuple[str, ...]:
        """The paths of its runs."""
        return tuple(path for path, _ in self.members)

    @property
    def first(self) -> ExperimentRun:
        """The run of its first seed."""
        return self.members[0][1]


def baseline_cells(settings: Settings, plan: Plan, folder: Path) -> list[BaselineCell]:
    """Return the cells of baselines that have published values, in the order in which they should train.

    The pairs of data set and network take turns, so that each is tried early. Tuned runs are left out, because
    published values belong to the paper's hyperparameters.

    Args:
        settings: The resolved configuration.
        plan: The planned runs.
        folder: The configuration folder, normally ``config/``.

    Raises:
        DataError: A table of published values cannot be read.
    """
    claims = cache(lambda: declared_claims(settings, folder))
    by_task: dict[str, list[BaselineCell]] = {}
    for name, experiment in plan.experiments.items():
        if not experiment.analysis_settings.published:
            continue
        baselines = set((settings.study_settings[experiment.study].calibration or Calibration()).baselines)
        if not baselines:
            declared = claims().get(experiment.study, {})  # a study need not make claims
            baselines = _implied_baselines(experiment, (Claim(**each) for each in declared.values()))
        is_published = _matcher(experiment.analysis_settings.published)
        for cell in _cells(name, experiment):
            run = cell.first
            if run.method in baselines and run.factors.get(tuning.FACTOR) != tuning.TUNED and is_published(run):
                task = canonical_json([experiment.study, run.spec["dataset"], run.spec["model"]])
                by_task.setdefault(task, []).append(cell)
    in_turns = chain.from_iterable(zip_longest(*by_task.values()))
    return [cell for cell in in_turns if cell]


def _cells(name: str, experiment: PlannedExperiment) -> Iterator[BaselineCell]:
    groups: dict[tuple[str, ...], list[tuple[str, ExperimentRun]]] = {}
    for path, member in experiment.members:
        groups.setdefault((member.method, *member.factors.values()), []).append((path, member))
    return (BaselineCell(name, members) for members in groups.values())


def _implied_baselines(experiment: PlannedExperiment, claims: Iterable[Claim]) -> set[str]:
    """Return the baselines of a study that lists none: methods that a claim compares with, or that none is about."""
    subjects: set[str] = set()
    compared: set[str] = set()
    for claim in claims:
        subjects.update(claim.subjects)
        compared.update(set(claim.methods).difference(claim.subjects))
    return compared | ({member.method for _, member in experiment.members} - subjects)


def _matcher(file: str) -> Callable[[ExperimentRun], bool]:
    """Return a function that says whether a table of published values has a row for a run."""
    table = stated(read_published(file))
    keys = [str(key) for key in table if key not in VALUE_COLUMNS]
    facts = table.drop_duplicates([*keys, "method"]).to_dict("records")
    return lambda run: any(fact["method"] == run.method and fits(fact, keys, run.spec) for fact in facts)
