"""Print the summary of stored results again: what each study found, and where its report is."""

import argparse
import math
import os
import shutil
from collections.abc import Collection, Iterable, Iterator, Sequence
from pathlib import Path
from typing import Any

from outagefl.analysis.claims.stored import read_claims
from outagefl.analysis.claims.verdicts import from_table
from outagefl.analysis.figures.engine.missing_fonts import note_on_figures
from outagefl.analysis.measurements.runs import read_table
from outagefl.analysis.report.shipped import CLAIMS
from outagefl.analysis.report.sources import what_was_read
from outagefl.analysis.report.summary.studies import StudySummary, read_summaries
from outagefl.analysis.report.summary.terminal import REHEARSED, WIDTH, format_summaries
from outagefl.analysis.stats.effects import LEVEL
from outagefl.analysis.tables.standard.contents import COMPUTED, current_contents
from outagefl.analysis.wording.claims import format_level
from outagefl.analysis.wording.outcomes import describe_outcome
from outagefl.analysis.wording.papers import place_of
from outagefl.commands.common.arguments import add_folder, given_settings, results_folder, show
from outagefl.conversion import as_model
from outagefl.execution.project import main_settings
from outagefl.execution.provenance.local_paths import without_local_paths
from outagefl.execution.provenance.records import Records
from outagefl.execution.provenance.steps import describe_changes, listed
from outagefl.execution.selection.entries import OnlyEntry
from outagefl.study.config import parse_scalars, read_yaml
from outagefl.study.display import label
from outagefl.study.folders import FULL_SCALE, REHEARSAL
from outagefl.study.settings import RecordedSettings
from outagefl.study.styles import Styles, styles_of, use_styles

DESCRIPTIONS = "describe/report.html"
REPORT = "report.html"
INDEX = "runs.csv"
FILES = {
    REPORT: "the report, with the curves and the details of these answers",
    INDEX: "all runs",
    DESCRIPTIONS: "data sets, partitions and traces",
}

add_arguments = add_folder


def execute(arguments: argparse.Namespace) -> int:
    """Print the summary of the results that were named."""
    folder = stored_folder(arguments)
    show_results(folder)
    stored = _stored_configuration(folder)
    if stored.get("local") or stored.get("reuse") or stored.get("warnings"):
        tree = Records(folder.absolute().parent)
        behind = tree.behind(tree.made(folder.absolute().name), strict=False)
        _, warnings = what_was_read(tree, behind, as_model(RecordedSettings, stored))
        for warning in warnings:
            show(warning)
    return 0


def stored_folder(arguments: argparse.Namespace) -> Path:
    """The folder of results, with a note if the configuration names it but asks for other runs."""
    folder = results_folder(arguments)
    if not arguments.results and (folder / "config.yaml").is_file():
        stored = read_yaml(folder / "config.yaml").get("overrides") or {}
        asked = parse_scalars(main_settings(given_settings(arguments))).get("overrides") or {}
        if changed := list(describe_changes(stored, without_local_paths(asked))):
            show(
                f"These results have other overrides ({listed(changed)}); `outagefl reproduce` brings them up to date."
            )
    return folder


def show_results(results: Path) -> None:
    """Print the summary of each study, then the path of the report and the commands to go on with."""
    summaries = read_summaries(results)
    files = [name for name in reversed(FILES) if (results / name).is_file()]
    is_rehearsal = results.name.endswith(REHEARSAL)
    if summaries and is_rehearsal:
        show(f"\n{REHEARSED}")
    elif summaries:
        width = min(WIDTH, max(60, shutil.get_terminal_size((WIDTH, 0)).columns))
        show(f"\n{format_summaries(summaries, width)}")
    elif not files:
        show(f"{results}: no results yet; `outagefl reproduce` makes them")
    if note := note_on_figures(results):
        show(note)
    for line in selection_lines(results, _stored_configuration(results).get("only") or ()):
        show(line)
    for name in files:
        if name != INDEX or REPORT not in files:
            show(f"{results / name}: {FILES[name]}")
    if not is_rehearsal and (steps := list(_next_steps(summaries, results))):
        show(" ".join(steps))


def selection_lines(results: Path, only: Iterable[str]) -> Iterator[str]:
    """Yield a line for each claim and result that ``only`` names, and then for the others that have trained cells.

    Without a selection, the tables that need no training get a line too.
    """
    names = {OnlyEntry.parse(entry).name for entry in only}
    if names and (results / CLAIMS).is_file():
        yield from _claim_lines(results / CLAIMS, names)
    entries = sorted(current_contents(results), key=lambda entry: place_of(entry.study))
    studies = _stored_configuration(results).get("study_settings", {}) if entries else {}
    named = [entry for entry in entries if f"{entry.study}/{entry.name}" in names]
    others = [entry for entry in entries if entry not in named]
    for entry in (*named, *others):
        is_computed_table = not names and entry.state == COMPUTED and entry.file.endswith(".csv")
        if entry.is_written and (entry.trained or is_computed_table or entry in named):
            yield f"{results / entry.file}: {entry.label}, {entry.describe_state()}"
            declared = studies.get(entry.study, {}).get("results", {})
            is_in_summary = any(each.get("leaderboard") for each in declared.values())  # which shows the added rows
            if entry.trained and declared.get(entry.name, {}).get("differences") and not is_in_summary:
                yield from _gains(results / entry.file, styles_of(studies.values()))


def _stored_configuration(results: Path) -> dict[str, Any]:
    """Read the configuration with which a scale's results were made. Empty if there is none."""
    file = results / "config.yaml"
    return read_yaml(file) if file.is_file() else {}


def _claim_lines(file: Path, names: Collection[str]) -> Iterator[str]:
    """Yield the outcome of each claim that is named as ``<study>/<id>``."""
    for claim in from_table(read_claims(file)):
        if f"{claim.study}/{claim.id}" in names:
            variant = ", ".join(filter(None, [claim.protocol, claim.hyperparameters]))
            heading = f"{claim.id} ({variant})" if variant else claim.id
            yield f'Claim {heading}, "{claim.text}": {describe_outcome(claim)}'


def _gains(file: Path, styles: Styles) -> Iterator[str]:
    """Yield the gains in a table of differences, which no summary has: over all settings, or in the only one."""
    table = read_table(file, "a table of differences", (), texts=("method", "setting", "baseline"))
    if "difference" not in table:  # an earlier configuration has written another table under this name
        return
    level = format_level(LEVEL)
    for row in table.drop_duplicates(["method", "baseline"]).to_dict("records"):
        with use_styles(styles):
            pair = f"{label(row['method'])} over {label(row['baseline'])}"
        interval = "" if math.isnan(row["low"]) else f" [{level} CI: {row['low']:.3g}, {row['high']:.3g}]"
        yield f"  Gain of {pair} ({row['setting']}): {row['difference']:+.3g}{interval}"


def _next_steps(summaries: Sequence[StudySummary], results: Path) -> Iterator[str]:
    """Yield the commands for all claims and for the full reproduction, as make targets if make has started us."""
    is_make = "MAKELEVEL" in os.environ
    if any(study.finding for study in summaries):
        yield (
            f"All claims: `make claims SCALE={results.name}`."
            if is_make
            else f"All claims: `outagefl claims {results}`."
        )
    if results.name != FULL_SCALE and any(study.recorded or study.lacks_evidence for study in summaries):
        command = "make reproduce SCALE=paper" if is_make else "outagefl reproduce --scale paper"
        yield f"The full reproduction, which needs GPUs: `{command}`."
