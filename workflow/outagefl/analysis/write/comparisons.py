"""Write the comparison of every method of an experiment with each baseline."""

from collections.abc import Mapping
from pathlib import Path

from outagefl.analysis.runs import data_note, divergence_note, no_update_note, read_index, scores
from outagefl.analysis.stats.comparisons import comparison_table, comparisons
from outagefl.analysis.styles import label
from outagefl.analysis.writers import DASH, write_csv, write_html, write_latex
from outagefl.conversion import accepts_mappings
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
    table = comparisons(scores(index, root, analysis.tail), baselines, analysis.equivalence_margin)
    spread = " ± half the 95 % t interval" if table["mean_low"].notna().any() else ""
    is_alone = table["method"].nunique() == 1
    tests = (
        f", paired differences to {' and to '.join(map(label, baselines))}; "
        "paired t-test, Holm-corrected: * p < .05, ** p < .01, *** p < .001"
    )
    caption = f"{title}: mean{spread} over seeds{'' if is_alone else tests}."
    if diverged := divergence_note(index, root):
        caption += f" Runs that diverged and are scored at chance level from then on: {diverged}."
    if idle := no_update_note(index, root):
        caption += f" Runs in which no update ever arrived, and which kept their initial model: {idle}."
    if note := data_note(index, root):
        caption += f" Data: {note}."
    write_csv(table, output["comparisons"])
    shown = comparison_table(table)
    if is_alone:
        shown = shown.loc[:, (shown != DASH).any()]
    write_latex(shown, output["tex"], caption, experiment.replace("/", "-"))
    write_html(shown, output["html"], caption)
