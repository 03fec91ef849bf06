"""Reproduce the papers many times over, on simulated runs of the plan of scale paper."""

from collections.abc import Iterator, Mapping
from contextlib import chdir
from dataclasses import dataclass
from functools import cached_property
from pathlib import Path
from tempfile import TemporaryDirectory

import numpy as np
import pandas as pd

from outagefl.analysis.claims import outcomes
from outagefl.analysis.claims.judgement import InterimAnalysis, Judgement, decide
from outagefl.analysis.claims.selection import find_runs
from outagefl.commands.common.further_seeds import urgency
from outagefl.execution.costs import rough_seconds
from outagefl.execution.project import Project
from outagefl.execution.selection.pieces import worth_of
from outagefl.study.claim_files import claims_by_study
from outagefl.study.config import read_yaml
from outagefl.study.formats.claim import Claim
from outagefl.study.formats.study import Calibration
from outagefl.study.sequential import Design, interim_seed_counts
from power import calibrations
from power.calibrations import Comparisons, Fault, Published
from power.scores import Cell, Scores, cell_key
from power.spreads import recorded_spread
from power.worlds import SimulatedClaim, Truth

PAPERS_SEEDS = {"sfg": 5, "fedswe": 3, "dflaa": 1}  # behind each published value
AFFIRMED = (outcomes.HOLDS, outcomes.SMALLER)

Key = tuple[str, str]  # a study and the id of a claim


class PaperPlan:
    """The plan of scale paper, by cell. A ``configfile`` may narrow its experiments.

    Attributes:
        settings: The resolved configuration.
        further_hours: The GPU-hours that the scale allows for the seeds of interim analyses.
        hours: The modelled GPU-hours of the first analysis.
        cells: The cells of each experiment, by study and experiment.
        cell_hours: The modelled GPU-hours of one run, by the key of its cell.
        claims: The claims that these experiments test, the most valuable first.
    """

    def __init__(self, study: str | None = None, configfile: Path | None = None) -> None:
        given = read_yaml(configfile) if configfile else {}
        with TemporaryDirectory() as empty, chdir(empty):  # without this machine's own configuration and results
            Path("stunner.csv").write_text("never read", encoding="utf-8")  # without it, SFG's grid is incomplete
            studies = {"studies": [study]} if study else {}
            project = Project.resolve({"scale": "paper", "local": {"stunner": "stunner.csv"}, **studies, **given})
            plan, claims = project.plan(), claims_by_study(project.resolved, project.shelf)
            seconds = rough_seconds(plan, on_gpu=True)
            self.further_hours = project.hours
        self.settings = project.resolved
        self.hours = sum(seconds.values()) / 3600
        self.cells: dict[str, dict[str, list[Cell]]] = {study: {} for study in self.settings.studies}
        self.cell_hours: dict[str, float] = {}
        for each in plan.whole_experiments.values():
            first = [(path, run) for path, run in each.members if run.seed == each.members[0][1].seed]
            self.cells[each.study][each.name] = [Cell(run, each.analysis_settings) for _, run in first]
            self.cell_hours |= {cell_key(run): seconds[path] / 3600 for path, run in first}
        tested = []
        for study_name, own in claims.items():
            for name, declared in own.items():
                claim = declared.without(self.collapsed(study_name))
                if claim.experiment in self.cells[study_name] and self._has_cells(study_name, claim):
                    tested.append(((study_name, name), claim))
        self.claims = dict(sorted(tested, key=lambda item: worth_of(item[1])))

    def _has_cells(self, study: str, claim: Claim) -> bool:
        cells = self.cells[study][claim.experiment]
        _, missing = find_runs(claim, pd.DataFrame([{**each.run.factors, "method": each.run.method} for each in cells]))
        return not missing

    def collapsed(self, study: str) -> list[str]:
        """Return the baselines that the plan expects to collapse, and without which claims are judged."""
        collapses = self.settings.study_settings[study].collapses_in(self.cells[study])
        return [method for methods in collapses.values() for method in methods]

    def cells_of(self, key: Key) -> list[Cell]:
        """Return the cells that a claim compares."""
        claim = self.claims[key]
        cells = self.cells[key[0]][claim.experiment]
        return [cell for cell in cells if claim.compares(cell.run.factors, cell.run.method)]

    def seed_counts(self, study: str, experiment: str) -> list[int]:
        """Return the numbers of seeds at the interim analyses of an experiment."""
        return interim_seed_counts(self.settings.study_settings[study], experiment)

    def tolerance(self, study: str) -> Calibration:
        """Return a study's tolerances."""
        return self.settings.study_settings[study].calibration or Calibration()


@dataclass(frozen=True)
class Reproduction:
    """The outcome of one simulated reproduction: each claim's truth, those that were affirmed, and the GPU-hours."""

    truths: Mapping[Key, Truth]
    affirmed: set[Key]
    hours: float


class Simulation:
    """So many reproductions of a plan, with the recorded and published spreads multiplied by ``factor``."""

    def __init__(self, plan: PaperPlan, reproductions: int, factor: float, further_hours: float) -> None:
        self.plan, self.count, self._further_hours = plan, reproductions, further_hours
        self._ours, self._papers = {}, {}
        for study, experiments in plan.cells.items():
            most = max(plan.seed_counts(study, name)[-1] for name in experiments)
            spread = recorded_spread(study)
            self._ours[study] = Scores(spread, factor, (reproductions, most), study)
            self._papers[study] = Scores(spread, factor, (reproductions, PAPERS_SEEDS[study]), f"paper {study}")
        self._cells = {key: plan.cells_of(key) for key in plan.claims}
        self._bases = {key: calibrations.basis_of(cells) for key, cells in self._cells.items()}

    @cached_property
    def claims(self) -> dict[Key, SimulatedClaim]:
        """The claims with their simulated comparisons."""
        simulated = {}
        for key, claim in self.plan.claims.items():
            study = key[0]
            design = Design.of(claim, self.plan.seed_counts(study, claim.experiment))
            margin = self.plan.settings.study_settings[study].content["analysis"]["equivalence_margin"]
            simulated[key] = SimulatedClaim(claim, self._cells[key], self._ours[study], design, margin)
        return simulated

    def comparisons(self, study: str, fault: Fault, *, is_exact: bool = False) -> list[Comparisons]:
        """Calibrate a study's baselines in each reproduction. ``is_exact``: the published means are the true ones."""
        experiments = {}
        for name, cells in self.plan.cells[study].items():
            with_values = [cell for cell in cells if cell.entries]
            experiments[name] = Published(with_values, self.plan.seed_counts(study, name)[0])
        papers = None if is_exact else self._papers[study]
        return calibrations.compare(experiments, self.plan.tolerance(study), self._ours[study], papers, fault)

    def is_withheld(self, key: Key, comparisons: Comparisons) -> bool:
        """Return whether calibration withholds a claim in the reproduction that has these comparisons."""
        tolerance = self.plan.tolerance(key[0])
        return calibrations.is_withheld(self.plan.claims[key], self._bases[key], tolerance, comparisons)

    def resting_on(self, study: str, method: str) -> list[Key]:
        """Return the claims that compare a baseline on a data set for which the paper has values of it."""
        cells = [cell for own in self.plan.cells[study].values() for cell in own]
        tasks = {calibrations.task_of(cell) for cell in cells if cell.entries and cell.run.method == method}
        return [
            key
            for key, claim in self.plan.claims.items()
            if key[0] == study and method in claim.methods and tasks & self._bases[key].tasks
        ]

    def reproduce(self, *truths: Truth, calibrated: bool = False) -> Iterator[Reproduction]:
        """Yield reproductions in which each claim has one of these truths, drawn at random.

        With ``calibrated``, calibration may withhold claims. Without it none is withheld, which allows the most errors.
        """
        rng = np.random.default_rng(0)
        studies = self.plan.cells if calibrated else {}
        comparisons = {study: self.comparisons(study, Fault(), is_exact=True) for study in studies}
        for number in range(self.count):
            drawn = {key: truths[rng.integers(len(truths))] for key in self.claims}
            drawn |= {key: Truth.EQUAL for key, each in self.claims.items() if not each.is_known}
            withheld = {key for key in drawn if calibrated and self.is_withheld(key, comparisons[key[0]][number])}
            yield self._reproduce(number, drawn, withheld)

    def _reproduce(self, number: int, truths: Mapping[Key, Truth], withheld: set[Key]) -> Reproduction:
        """Judge all claims, and add seeds for open ones as `reproduce` does while the hours last."""
        analyses: dict[Key, list[InterimAnalysis]] = {key: [] for key in self.claims}
        requests = {key: each.design.counts[0] for key, each in self.claims.items()}
        further: dict[tuple[str, int], float] = {}  # the hours of each further run, by cell and seed
        judged: dict[Key, Judgement] = {}
        while requests:
            for key, seeds in requests.items():
                analyses[key].append(self.claims[key].analysis(truths[key], number, seeds))
            judged = _judge(analyses, self.plan.claims, withheld)
            requests = {}
            open_claims = [key for key in self.claims if key in judged and judged[key].is_open]
            for key in sorted(open_claims, key=lambda key: urgency(judged[key].verdict, self.plan.claims[key].role)):
                counts = self.claims[key].design.counts
                if len(analyses[key]) < len(counts):
                    wanted = range(counts[0], counts[len(analyses[key])])
                    runs = {
                        (cell.key, seed): self.plan.cell_hours[cell.key] for cell in self._cells[key] for seed in wanted
                    }
                    if sum((further | runs).values()) <= self._further_hours:
                        further |= runs
                        requests[key] = wanted.stop
        affirmed = {key for key, each in judged.items() if outcomes.OF_VERDICTS[each.verdict] in AFFIRMED}
        return Reproduction(truths, affirmed, self.plan.hours + sum(further.values()))


def _judge(
    analyses: Mapping[Key, list[InterimAnalysis]], claims: Mapping[Key, Claim], withheld: set[Key]
) -> dict[Key, Judgement]:
    """Judge the claims that are not withheld, family by family."""
    families: dict[tuple[str, str], list[Key]] = {}
    for key in analyses.keys() - withheld:
        families.setdefault((key[0], claims[key].family), []).append(key)
    judged: dict[Key, Judgement] = {}
    for keys in families.values():
        judgements = decide([analyses[key] for key in keys])
        judged.update(zip(keys, judgements, strict=True))
    return judged
