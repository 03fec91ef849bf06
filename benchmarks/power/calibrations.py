"""Calibrate the claims of a study in simulated reproductions, with faithful baselines or with a faulty one."""

from collections.abc import Mapping, Sequence
from dataclasses import dataclass

import numpy as np
import pandas as pd

from outagefl.analysis.claims.calibration import Basis, Measured, calibrate_basis
from outagefl.analysis.claims.calibration_check import PublishedComparison
from outagefl.analysis.claims.verdicts import MISSED
from outagefl.study.expand import canonical_json
from outagefl.study.formats.claim import Claim
from outagefl.study.formats.study import Calibration
from power.scores import CHANCE, Cell, Scores

Comparisons = dict[str, list[PublishedComparison]]  # by experiment


@dataclass(frozen=True)
class Fault:
    """What is wrong with a baseline: the points that it loses, and how many times as many rounds it needs."""

    points: float = 0
    slower: float = 1


@dataclass(frozen=True)
class Published:
    """The cells of an experiment that have published values, and its number of seeds."""

    cells: Sequence[Cell]
    seeds: int


def task_of(cell: Cell) -> str:
    """Identify a cell's data set and network. All experiments of the papers follow one protocol."""
    return canonical_json([cell.run.spec["dataset"], cell.run.spec["model"]])


def basis_of(cells: Sequence[Cell]) -> Basis:
    """Return what a claim with these cells rests on."""
    return Basis(frozenset(tuple(cell.run.factors.items()) for cell in cells), frozenset(map(task_of, cells)), False)


def compare(
    experiments: Mapping[str, Published], tolerance: Calibration, ours: Scores, papers: Scores | None, fault: Fault
) -> list[Comparisons]:
    """Compare the baselines with their published values in each reproduction.

    Args:
        experiments: The published cells of each experiment.
        tolerance: The study's tolerances.
        ours: The scatter of our runs.
        papers: The scatter of the paper's own seeds, by which the true means differ from the published ones. With None
            the published means are exact.
        fault: What is wrong with every baseline.
    """
    found: list[Comparisons] = [{name: [] for name in experiments} for _ in range(ours.shape[0])]
    for name, published in experiments.items():
        for cell in (each for each in published.cells if each.run.method in tolerance.baselines):
            levels = tuple(cell.run.factors.items())
            for comparisons, measured in zip(found, _measured(cell, published.seeds, ours, papers, fault), strict=True):
                for entry in cell.entries:
                    if result := measured.against(entry, tolerance):
                        described = ("", cell.run.method, entry["metric"], entry["target"], entry["mean"])
                        comparisons[name].append(
                            PublishedComparison(*described, *result, published.seeds, levels, False, task_of(cell))
                        )
    return found


def _measured(cell: Cell, seeds: int, ours: Scores, papers: Scores | None, fault: Fault) -> list[Measured]:
    """Return what the seeds of a cell reach in each reproduction."""
    lost = fault.points
    if fault.slower > 1 and cell.marks:
        lost += cell.means["test"] - cell.true_curve(fault.slower)[1][-1]
    offsets = {
        metric: -papers.deviations(cell, metric).mean(axis=1) if papers else np.zeros(ours.shape[0])
        for metric in cell.means
    }
    finals = {
        metric: mean - lost + offsets[metric][:, None] + ours.deviations(cell, metric)[:, :seeds]
        for metric, mean in cell.means.items()
    }
    curves = [pd.DataFrame()] * ours.shape[0]
    if cell.marks:
        rounds, accuracies = ours.curves(cell, fault.slower)
        progress = (cell.true_curve(fault.slower)[1] - CHANCE) / (cell.means["test"] - CHANCE)
        means = accuracies[:, :seeds].mean(axis=1) + progress * (offsets["test"] - fault.points)[:, None]
        curves = [pd.DataFrame({"round": rounds, "value": mean}) for mean in means]
    return [
        Measured({metric: values[number] for metric, values in finals.items()}, curve, is_complete=True)
        for number, curve in enumerate(curves)
    ]


def is_withheld(claim: Claim, basis: Basis, tolerance: Calibration, comparisons: Comparisons) -> bool:
    """Return whether calibration withholds a claim's verdict in one reproduction."""
    of_study = [each for own in comparisons.values() for each in own]
    return calibrate_basis(claim, basis, tolerance, comparisons[claim.experiment], of_study).status == MISSED


def with_faulty(faithful: Comparisons, faulty: Comparisons, method: str) -> Comparisons:
    """Return the comparisons of a reproduction in which only this baseline has the fault."""
    mixed = {}
    for name, own in faithful.items():
        of_others = [each for each in own if each.method != method]
        of_faulty = [each for each in faulty[name] if each.method == method]
        mixed[name] = of_others + of_faulty
    return mixed
