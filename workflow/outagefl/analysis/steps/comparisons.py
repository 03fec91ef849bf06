"""Write the comparison of every method of an experiment with each baseline."""

from collections.abc import Iterator, Mapping
from pathlib import Path

import pandas as pd

from outagefl.analysis.measurements.numbers import DASH
from outagefl.analysis.measurements.runs import cell_specs, data_note, divergence_note, no_update_note, read_index
from outagefl.analysis.measurements.score import Score
from outagefl.analysis.stats.judge import judged_comparisons
from outagefl.analysis.stats.reasons import Cause, has_cause
from outagefl.analysis.stats.variants import without_pooled_variants
from outagefl.analysis.tables.engine.writers import write_csv, write_html, write_latex
from outagefl.analysis.tables.standard.comparisons import judged_table, legend
from outagefl.analysis.wording.counted_clients import counted_clients_note
from outagefl.analysis.wording.scores import describe_scoring, unequal_conditions
from outagefl.conversion import accepts_mappings
from outagefl.study.display import label
from outagefl.study.settings import ExperimentAnalysis


@accepts_mappings(analysis=ExperimentAnalysis)
def write_comparisons(
    output: Mapping[str, str],
    index_file: Path | str,
    root: Path,
    *,
    analysis: ExperimentAnalysis,
    experiment: str,
    title: str,
) -> None:
    """Write an experiment's table of comparisons as CSV, LaTeX and HTML.

    Args:
        output: The paths to write, under the keys ``comparisons`` (CSV), ``tex`` and ``html``.
        index_file: The experiment's index of runs.
        root: The results folder.
        analysis: The experiment's analysis settings, which name the baselines.
        experiment: The name ``study/experiment``, from which the LaTeX label is made.
        title: The experiment's title, which begins the caption.
    """
    baselines = analysis.baseline
    index = read_index(index_file)
    judged = judged_comparisons(index, root, analysis.tail, baselines, analysis.equivalence_margin)
    table = without_pooled_variants(judged, index)
    spread = " ± standard deviation" if table["sd"].notna().any() else ""
    is_alone = table["method"].nunique() == 1
    tests = f", paired differences to {' and to '.join(map(label, baselines))}; paired t-test, Holm-corrected"
    specs = cell_specs(index, root)
    heading = f"{title} ({describe_scoring(specs)})" if specs else title
    caption = f"{heading}: mean{spread} over seeds" + ("." if is_alone else f"{tests}.")
    notes = [*_notes_on_runs(index, root, table), unequal_conditions(specs), "" if is_alone else legend(table)]
    notes = list(filter(None, notes))
    write_csv(judged, output["comparisons"])
    is_untuned = has_cause(table["reason"], Cause.NOT_TUNED)
    tuned = table.loc[~is_untuned, "setting"]  # for the other settings, the caption says it once
    shown = judged_table(table, set() if is_alone else set(tuned))
    if is_alone:
        shown = shown.loc[:, (shown != DASH).any()]
    write_latex(shown, output["tex"], caption, experiment.replace("/", "-"), notes=notes)
    write_html(shown, output["html"], caption, notes=notes)


def _notes_on_runs(index: pd.DataFrame, root: Path, table: pd.DataFrame) -> Iterator[str]:
    if data := data_note(index, root):
        yield f"Data: {data}."
    yield counted_clients_note(index, root)
    if diverged := divergence_note(index, root):
        level = Score.of_table(table, "mean").diverged_level
        yield f"Runs that diverged and are scored at {level} from then on: {diverged}."
    if idle := no_update_note(index, root):
        yield f"Runs in which no update ever arrived, and which kept their initial model: {idle}."
