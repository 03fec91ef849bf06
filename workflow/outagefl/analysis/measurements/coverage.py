"""Which settings and methods of a named result have runs, and what else the paper has."""

from collections.abc import Iterable, Sequence
from dataclasses import dataclass
from functools import cached_property
from typing import Self

from outagefl.analysis.measurements.cells import Cell, Cells
from outagefl.study.expand import canonical_json
from outagefl.study.formats.result_table import EXPERIMENT

Setting = tuple[tuple[str, str], ...]  # pairs of a factor and its level


@dataclass(frozen=True)
class Coverage:
    """The trained part of a named result.

    Attributes:
        cells: All cells of the result, trained or not.
        factors: The factors that tell its settings apart. ``experiment`` is one if its experiments differ in more
            than their factors and methods.
    """

    cells: Sequence[Cell]
    factors: Sequence[str]

    @classmethod
    def of(cls, cells: Cells) -> Self:
        """Describe the cells of a result."""
        varying = [factor for factor in cells.factors if len({cell.levels.get(factor) for cell in cells.cells}) > 1]
        experiments = cells.settings.get("experiments", {})
        fixed = [experiments.get(cell.experiment, {}).get("setting", {}) for cell in cells.cells]
        differ = len(set(map(canonical_json, fixed))) > 1
        return cls(cells.cells, [*varying, EXPERIMENT] if differ else varying)

    def setting(self, cell: Cell) -> Setting:
        """Return a cell's levels of the factors, without those that its experiment lacks."""
        levels = {**cell.levels, EXPERIMENT: cell.experiment}
        return tuple((factor, levels[factor]) for factor in self.factors if factor in levels)

    def settings_of(self, cells: Iterable[Cell]) -> list[Setting]:
        """Return the distinct settings of some cells, in their order."""
        return list(dict.fromkeys(map(self.setting, cells)))

    @cached_property
    def trained(self) -> list[Cell]:
        """The cells that have runs."""
        return [cell for cell in self.cells if cell.runs]

    @property
    def is_partial(self) -> bool:
        """Whether some cells have runs and others have none."""
        return 0 < len(self.trained) < len(self.cells)

    @cached_property
    def settings(self) -> list[Setting]:
        """The settings in which a method has runs."""
        return self.settings_of(self.trained)

    @cached_property
    def methods(self) -> list[str]:
        """The methods that have runs in a setting."""
        return list(dict.fromkeys(cell.method for cell in self.trained))

    @cached_property
    def other_settings(self) -> list[Setting]:
        """The settings without any run."""
        return [setting for setting in self.settings_of(self.cells) if setting not in self.settings]

    @cached_property
    def other_methods(self) -> list[str]:
        """The paper's methods without any run."""
        of_paper = dict.fromkeys(cell.method for cell in self.cells if not cell.is_added)
        return [method for method in of_paper if method not in self.methods]
