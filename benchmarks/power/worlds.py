"""A claim's comparisons in simulated reproductions, and the worlds in which it is true or false."""

from collections.abc import Mapping, Sequence
from enum import Enum

import numpy as np
import pandas as pd
from scipy import stats

from outagefl.analysis.claims import evidence
from outagefl.analysis.claims.judgement import InterimAnalysis
from outagefl.analysis.stats.contrasts import Candidates, Contrasts
from outagefl.analysis.stats.effects import Contrast
from outagefl.study.formats.claim import EFFECT, WINS, Claim
from outagefl.study.sequential import Design
from power.scores import UNKNOWN, Cell, Draws, Scores

# A run's metric → its name among published values.
FINAL = {"score": "test", "accuracy": "test", "train_accuracy": "train"}


class Truth(Enum):
    """What is true of a claim."""

    RIGHT = "the published values are the true means"
    EQUAL = "every comparison is zero or, for a claimed bound, on that bound"
    REVERSED = "every comparison is as far on the wrong side as the paper has it on the right one"
    NEARLY = "only the weakest comparison is as under EQUAL, which is the hardest to tell from RIGHT"


class SimulatedClaim:
    """A claim with its comparisons in all reproductions, computed by the claim's real statistic.

    Where the paper does not publish every cell, each comparison has the claim's published value. A claim without any
    published number is taken to be false, so that it helps no other claim through their correction.

    Attributes:
        claim: The claim.
        design: Its interim analyses.
        is_known: Whether the paper's numbers make it true.
    """

    def __init__(self, claim: Claim, cells: Sequence[Cell], scores: Scores, design: Design, margin: float) -> None:
        self.claim, self.design, self._margin = claim, design, margin
        self._seeds = design.counts[-1]
        measured = [_measure(claim, cell, scores) for cell in cells]
        has_cells = all(is_published for _, _, is_published in measured)
        noise_free = _contrasts(claim, cells, [np.array([true]) for true, _, _ in measured])
        self._drawn = _contrasts(claim, cells, [draws[:, : self._seeds].ravel() for _, draws, _ in measured])
        self._reproductions = scores.shape[0]
        self._centres = {(level, name): each.mean() for level, named in noise_free for name, each in named.items()}
        if claim.measure["kind"] == "first_round":  # noise shifts it, so the noise-free curves do not give its centre
            self._centres = {
                (level, name): _centre(each) for level, named in self._drawn for name, each in named.items()
            }
        self._right = dict(self._centres) if has_cells else dict.fromkeys(self._centres, self._published())
        bounds = evidence.bounds(claim, margin)
        holds = [bounds.low < true < bounds.high for true in self._right.values()]
        self.is_known = claim.published is not None or (has_cells and (any(holds) if claim.any else all(holds)))

    def _published(self) -> float:
        claim = self.claim
        if claim.published is None:
            return 0.0
        if claim.says == WINS:  # the lead with which this share of the pairs is won
            [(_, named)] = self._drawn
            return float(stats.norm.ppf(claim.published / 100) * next(iter(named.values())).std())
        return float(np.log(claim.published) if claim.ratio else claim.published)

    def _true_values(self, truth: Truth) -> Mapping[tuple[str, str], float]:
        if truth == Truth.RIGHT:
            return self._right
        bounds = evidence.bounds(self.claim, self._margin)
        is_low = np.isfinite(bounds.low)
        bound = 0.0 if self.claim.says in (EFFECT, WINS) else bounds.low if is_low else bounds.high
        if truth == Truth.REVERSED:
            return {key: bound + (-1 if is_low else 1) * abs(true - bound) for key, true in self._right.items()}
        needs_only_one = self.claim.any or any(isinstance(named, Candidates) for _, named in self._drawn)
        if truth == Truth.EQUAL or needs_only_one:
            return dict.fromkeys(self._right, bound)
        return self._right | {min(self._right, key=lambda key: abs(self._right[key] - bound)): bound}

    def analysis(self, truth: Truth, reproduction: int, seeds: int) -> InterimAnalysis:
        """Test the claim on the first seeds of one reproduction."""
        true_values = self._true_values(truth)
        parts = []
        for level, named in self._drawn:
            part = type(named)()
            for name, contrast in named.items():
                per_seed = len(contrast) // (self._seeds * self._reproductions)
                first = reproduction * self._seeds * per_seed
                own = contrast.iloc[first : first + seeds * per_seed]
                shift = true_values[level, name] - self._centres[level, name]
                part[name] = own + shift if shift else own
            parts.append((level, part))
        compared = evidence.comparisons(self.claim, parts)
        return InterimAnalysis(evidence.assess_evidence(self.claim, compared, self._margin), self.design)


def _centre(contrast: Contrast) -> float:
    """Return the mean of all draws, or their median if some runs never reach their target."""
    return float(contrast.mean() if np.isfinite(contrast).all() else contrast.median())


def _measure(claim: Claim, cell: Cell, scores: Scores) -> tuple[float, Draws, bool]:
    """Return a cell's true value, its value in each run, and whether the paper publishes that value.

    The largest accuracy is taken to be the final one. Measures that no paper gives numbers for scatter like it.
    """
    measure = claim.measure
    if measure["kind"] == "first_round" and cell.marks:
        rounds, curves = scores.curves(cell)
        counted = rounds % measure.get("multiple_of", 1) == 0

        def first_rounds(accuracies: Draws) -> Draws:
            first: Draws = np.where((accuracies >= measure["target"]) & counted, rounds, np.inf).min(axis=-1)
            return first

        return float(first_rounds(cell.true_curve()[1])), first_rounds(curves), True
    metric = FINAL.get(measure.get("metric", ""), "") if measure["kind"] in ("final", "largest") else ""
    true = cell.means.get(metric, UNKNOWN)
    return true, true + scores.deviations(cell, metric), metric in cell.means


def _contrasts(claim: Claim, cells: Sequence[Cell], values: Sequence[Draws]) -> list[tuple[str, Contrasts]]:
    """Apply the claim's statistic to the values of each cell by seed. Each contrast is ordered by seed."""
    seeds = len(values[0])
    rows = pd.DataFrame([{**cell.run.factors, "method": cell.run.method} for cell in cells])
    rows = rows.loc[rows.index.repeat(seeds)].reset_index(drop=True)
    rows = rows.assign(seed=np.tile(np.arange(seeds), len(cells)), value=np.concatenate(values))
    by_level = list(evidence.contrasts(claim, rows))
    for _, named in by_level:
        for name, contrast in named.items():
            ordered = contrast.sort_index(level="seed", kind="stable", sort_remaining=False)
            named[name] = ordered.set_axis(ordered.index.get_level_values("seed"))
    return by_level
