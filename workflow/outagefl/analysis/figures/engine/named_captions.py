"""The title and the caption of a paper's figure, which say what is drawn and from which runs."""

from collections.abc import Callable, Collection, Iterable, Sequence
from dataclasses import dataclass, replace

from matplotlib.figure import Figure

from outagefl.analysis.figures.engine import captions, drawing
from outagefl.analysis.measurements.cells import Cell, Cells
from outagefl.analysis.measurements.coverage import Coverage
from outagefl.analysis.measurements.runs import last_rounds
from outagefl.analysis.wording.coverage import describe_settings, partial_title
from outagefl.analysis.wording.settings import listing, span
from outagefl.study.display import counted
from outagefl.study.expand import LAST_ROUND

ONLY_PUBLISHED = "published values only"

Rest = Callable[[Cells], str]


@dataclass(frozen=True)
class Shown:
    """What a figure shows.

    Attributes:
        cells: The cells whose runs are drawn.
        subject: The sentence on what the lines or bars are. It is needed only if there are such cells.
        marks: A clause for each other kind of mark, such as ``crosses mark a target that is never reached``.
        has_published: Whether it has a published value or curve.
    """

    cells: Sequence[Cell]
    subject: str
    marks: Sequence[str]
    has_published: bool


def describe(figure: Figure, title: str, cells: Cells, shown: Shown, rest: Rest | None = None) -> None:
    """Give a figure its title and caption. If it is partial, both name the settings that it shows.

    Args:
        figure: The figure.
        title: The title of the complete result.
        cells: All cells of the result.
        shown: What is drawn.
        rest: Words what the result has beyond the runs of the cells that it is given.
    """
    if shown.cells:
        cells = _in_settings_of(cells, shown.cells)
        coverage = Coverage.of(cells)
        sentences = [shown.subject, _sentence(shown.marks), _settings(coverage)]
        captions.describe(figure, " ".join(filter(None, sentences)), partial_title(title, coverage))
    elif shown.has_published:
        text = f"This figure has no values of ours yet, and shows only the published ones. {_sentence(shown.marks)}"
        captions.describe(figure, text.strip(), f"{title}: {ONLY_PUBLISHED}")
        drawing.draw_note(figure, ONLY_PUBLISHED.capitalize())
    else:
        captions.describe(figure, "This figure has no values of ours yet, and no published ones are known.", title)
    if rest:
        captions.add_note(figure, rest(cells))


def of_seeds(counts: Collection[int], kind: str = "seeds") -> str:
    """Say how many seeds are behind each value, as in ``as means over 3 to 5 seeds``."""
    if max(counts, default=1) == 1:
        return "from a single seed"
    return f"as means over {counted(span(counts), kind)}"


def scoring_time(cells: Cells) -> str:
    """Say when a final value is taken, as in ``after the last round``."""
    tail = cells.analysis.tail
    return f"{'after' if tail <= LAST_ROUND else 'over'} the {last_rounds(tail)}"


def _in_settings_of(cells: Cells, drawn: Iterable[Cell]) -> Cells:
    """Keep the runs of the settings that are drawn. Elsewhere a baseline may be trained, but nothing to compare."""
    coverage = Coverage.of(cells)
    settings = coverage.settings_of(drawn)
    kept = [cell if coverage.setting(cell) in settings else replace(cell, runs=()) for cell in cells.cells]
    return replace(cells, cells=kept)


def _sentence(clauses: Sequence[str]) -> str:
    if not clauses:
        return ""
    text = listing(clauses, "and") if len(clauses) != 2 else ", and ".join(clauses)
    return f"{text[0].upper()}{text[1:]}."


def _settings(coverage: Coverage) -> str:
    if not coverage.other_settings:
        return ""
    shown = len(coverage.settings)
    every = coverage.settings_of(coverage.cells)
    return f"The figure covers {shown} of {len(every)} settings: {describe_settings(coverage.settings, every)}."
