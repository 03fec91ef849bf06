"""Check the layout of a paper's figure against its study, before anything is trained."""

from collections.abc import Sequence

from outagefl.analysis.figures.engine.grid import Panel, grid, level_of
from outagefl.analysis.figures.engine.input_specs import ANY_STUDY, sample_specs
from outagefl.analysis.measurements import requirements
from outagefl.analysis.measurements.cells import Cell, CellFinder
from outagefl.analysis.measurements.score import Score
from outagefl.analysis.steps.checks.table_layout import checked_grid
from outagefl.errors import ConfigError, bad_value, require_known
from outagefl.study.expand import StudyContent
from outagefl.study.formats.result import NamedResult
from outagefl.study.formats.result_figure import EXPERIMENT, METHOD, METRIC, FigureLayout, InputSample
from outagefl.study.lookup import get_dotted

BY_OWNER = ("by_user", "by_writer")  # the partitions that need more of a data set than the sizes of its classes


def check(result: NamedResult, study: StudyContent, where: str) -> None:
    """Raise ConfigError if a result's figure cannot be drawn from the study's runs.

    Args:
        result: A result with a figure. Its experiments, levels and methods must exist.
        study: The completed study.
        where: The result's place in the configuration, with which messages begin.
    """
    layout = result.figure
    if layout is None:
        return
    if layout.inputs:
        if result.experiment:
            raise ConfigError(bad_value(where, ("experiment",), result.experiment, "none for a figure of inputs"))
        _check_inputs(layout.inputs, study, f"{where}.figure.inputs")
        return
    if not result.experiment:
        raise ConfigError(f"{where}: 'experiment' is missing (expected: the experiment whose runs the figure shows)")
    for number, bars in enumerate(layout.bars):
        place = f"{where}.figure.bars[{number}]"
        rows = [each.row[0] for each in checked_grid(bars, result, study, place).places]
        require_known("row", filter(None, [bars.line]), rows, f"{place}.line")
    # A study that is incomplete without a scale has no cells, and so nothing to check against.
    if not layout.bars and (cells := CellFinder(ANY_STUDY, study).cells(result)):
        _check_names(layout, cells, f"{where}.figure")
        _check_metrics(layout, cells, f"{where}.figure.metrics")
        for row in grid(layout, cells):
            for panel in row:
                _require_own_places(layout, panel, f"{where}.figure")


def _check_inputs(sample: InputSample, study: StudyContent, where: str) -> None:
    for spec in sample_specs(sample, study, where):
        if sample.show != "classes" and get_dotted(spec, "availability.probability") is None:
            raise ConfigError(f"{where}.show: {sample.show!r} needs an availability of the kind independent")
        if sample.class_sizes and (kind := spec["partition"]["kind"]) in BY_OWNER:
            raise ConfigError(f"{where}.show: {sample.show!r} needs a partition by labels, and the setting has {kind}")


def _check_names(layout: FigureLayout, cells: Sequence[Cell], where: str) -> None:
    factors = {factor for cell in cells for factor in cell.levels}
    in_all = factors.intersection(*(cell.levels for cell in cells))
    for key, names in layout.places.items():
        valid = [*factors, METRIC] if key in ("rows", "columns") else in_all
        require_known("factor", names, [*valid, METHOD, EXPERIMENT], f"{where}.{key}")
    methods = {cell.method for cell in cells}
    for key, names in (("in_every_panel", layout.in_every_panel), ("baseline", [layout.baseline or ""])):
        require_known("method", filter(None, names), methods, f"{where}.{key}")
        if methods <= set(names):
            raise ConfigError(f"{where}.{key}: takes all of the result's methods; expected at least one other method")
    levels = {level_of(cell, name) for cell in cells for name in (*factors, METHOD, EXPERIMENT)} - {""}
    require_known("name", layout.labels, [*levels, *layout.metrics], f"{where}.labels")


def _check_metrics(layout: FigureLayout, cells: Sequence[Cell], where: str) -> None:
    objective = requirements.planned_objective(cells[0].spec)
    for engine in dict.fromkeys(cell.spec["engine"] for cell in cells):
        if recorded := requirements.recordable(engine, objective):
            require_known("metric", map(layout.recorded, layout.metrics), recorded, where)
    if layout.target is not None:
        Score.of(objective.score).require_possible(layout.target, where.removesuffix("metrics") + "target")
    others = {"consensus_error": requirements.OF_SOME_RUNS["consensus_over_time"]}
    for metric in layout.metrics:
        needed = others.get(metric) or requirements.of_metric(metric)
        for cell in cells:
            if needed and not needed.is_met(cell.spec):
                raise ConfigError(f"{where}: {metric!r} needs {needed.expected} (not met by {cell.method})")


def _require_own_places(layout: FigureLayout, panel: Panel, where: str) -> None:
    """Raise ConfigError if two cells of a panel would be the same line or point, so that their runs would be pooled."""
    taken: dict[tuple[str | bool, ...], Cell] = {}
    for cell in panel.cells:
        place = (level_of(cell, layout.lines), level_of(cell, layout.x), cell.method == layout.baseline)
        other = taken.setdefault(place, cell)
        for name in (EXPERIMENT, METHOD, *cell.levels):
            if level_of(cell, name) != level_of(other, name):
                raise ConfigError(
                    f"{where}: {name} has the levels {level_of(other, name)} and {level_of(cell, name)} in one line; "
                    "expected it in rows, columns, x or lines, or a single level of it in the result"
                )
