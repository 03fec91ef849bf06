"""Say what a reader must know before comparing an added method with the methods of a paper."""

from collections.abc import Iterator, Mapping

from outagefl.analysis.measurements.cells import Cell, Cells
from outagefl.analysis.measurements.runs import spec_of
from outagefl.analysis.measurements.searches import key_name, value_name
from outagefl.analysis.wording.settings import listing
from outagefl.execution.store.run_folder import is_reused
from outagefl.study.display import label
from outagefl.study.formats.study import Method, Style
from outagefl.study.lookup import get_dotted
from outagefl.study.resolve import dotted_keys
from outagefl.study.tuning import FACTOR, STEP_SIZES, TUNED, tuned_keys
from outagefl.study.typed_run import Spec
from outagefl.study.unpublished import Unpublished

RATES = (*STEP_SIZES, "training.schedule")
# The parts of a spec that a method can set for its runs alone, besides its rule.
SETTINGS = Method.model_fields.keys() - {"rule", "choose", *Style.model_fields}
MOST_NAMED = 12  # of the methods whose runs were reused
# docs/how_to/add_a_row.md describes this measurement.
PROCESSORS = (
    "Rounding differs between processors, which moved the accuracies of a small network by 0.06 points on average "
    "and by 0.32 at most; other networks may move more."
)


def added_notes(cells: Cells) -> Iterator[str]:
    """Yield the notes on a result's added methods, if it has any."""
    added = [cell for cell in cells.cells if cell.is_added]
    if added:
        yield f"Added to the {_source(cells)}'s methods: {listing(label(cell.method) for cell in added)}."
    if any(cell.runs for cell in added):
        yield from _own_settings(cells)
        is_tuned_equally = all(cell.levels.get(FACTOR) == TUNED for cell in cells.cells)
        if not is_tuned_equally:
            yield " ".join(_learning_rates(cells))
        runs = [(cell.method, run) for cell in cells.cells for _, run in cell.runs]
        reused = dict.fromkeys(label(method) for method, run in runs if is_reused(cells.root / run))
        if reused:
            whom = listing(reused) if len(reused) <= MOST_NAMED else f"{len(reused)} methods"
            yield f"Stored runs were reused for {whom}. {PROCESSORS}"


def _source(cells: Cells) -> str:
    return "study" if cells.settings.get("own_settings") else "paper"


def _own_settings(cells: Cells) -> Iterator[str]:
    """Yield a sentence for each added method with settings that none of the paper's has, such as more local steps."""
    found: dict[str, list[str]] = {}
    for cell in (each for each in cells.cells if each.is_added and each.runs):
        of_paper = [each.spec for each in cells.cells if not each.is_added and each.setting == cell.setting]
        for key in dotted_keys({name: part for name, part in cell.spec.items() if name in SETTINGS}):
            value = get_dotted(cell.spec, key)
            is_own = all(get_dotted(spec, key) != value for spec in of_paper)
            if of_paper and is_own and key not in RATES and not isinstance(value, Mapping):
                found.setdefault(cell.method, []).append(f"{key_name(key)} {value_name(value)}")
    for method, own in found.items():
        yield f"{label(method)} has settings of its own, which may explain a difference: {listing(own)}."


def _learning_rates(cells: Cells) -> Iterator[str]:
    """Yield the sentences on whether the trained runs have the paper's learning rates."""
    exceptions: dict[str, list[str]] = {}
    borrowed = []
    for cell in (each for each in cells.cells if each.runs):
        spec = spec_of(cells.root / cell.runs[0][1])
        of_paper = [each for each in cells.cells if not each.is_added and each.setting == cell.setting]
        nearest = min(of_paper if cell.is_added else [], key=lambda each: len(_other_rates(spec, each)), default=cell)
        if other := _other_rates(spec, nearest):
            exceptions.setdefault(label(cell.method), []).extend(other)
        elif cell.is_added and any(_other_rates(spec, each) for each in of_paper):
            borrowed.append(f"{label(cell.method)} has those of {label(nearest.method)}")
    source = _source(cells)
    if exceptions:
        named = listing(f"{method} ({', '.join(dict.fromkeys(rates))})" for method, rates in exceptions.items())
        yield f"The learning rates of {named} are not the {source}'s."
    else:
        yield f"All methods use the {source}'s learning rates."
    if borrowed:
        yield f"The {source}'s rates differ between methods, and {listing(borrowed)}."
    yield "A difference may come from how well the rates suit each method."


def _other_rates(spec: Spec, paper: Cell) -> list[str]:
    """Describe each rate of a run that is not the published one of a cell."""
    unpublished = Unpublished.of_spec(paper.spec)
    found = []
    for key in RATES:
        ours, published = get_dotted(spec, key), get_dotted(paper.spec, key)
        if key in tuned_keys(spec):
            found.append(f"{key_name(key)} tuned")
        elif unpublished and unpublished.key == key:
            found.append(f"{key_name(key)} {ours}, where none is published")
        elif ours != published:
            found.append(f"{key_name(key)} {ours} instead of {published}")
    return found
