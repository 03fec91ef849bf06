"""Rebuild the tables, figures, claims and report from stored results.

The command applies this release's analysis to results of this or an earlier release. It needs no training, data or
plug-ins, and never executes code from an archive. It writes to a new folder, with a copy of the runs, and leaves the
stored results unchanged. Each scale gets its report. If several have runs of the packaged papers, report.html at the
top of the new folder combines their evidence, and combined/ has the tables and figures that join several scales.
"""

import argparse
from collections.abc import Sequence
from pathlib import Path

from outagefl.analysis.report.summary.studies import read_summaries
from outagefl.analysis.report.summary.terminal import format_summaries
from outagefl.analysis.steps.stored.selection import scopes_by_folder
from outagefl.commands.common.arguments import add_only, require_output_outside, show
from outagefl.commands.common.signals import sigterm_as_interrupt
from outagefl.commands.results import REPORT, selection_lines
from outagefl.errors import ConfigError
from outagefl.execution.provenance.records import require_readable
from outagefl.execution.store.folders import LISTINGS, open_results, scale_folders
from outagefl.files import replacing

OUTPUT = "outagefl-report"


def add_arguments(parser: argparse.ArgumentParser) -> None:
    """Declare what the command takes."""
    what = "a project's folder, its results/, results/<scale> or an archive; default: the current folder"
    parser.add_argument("stored", type=Path, nargs="?", default=Path(), metavar="FOLDER-OR-ZIP", help=what)
    parser.add_argument("--output", type=Path, help=f"a new folder; default: {OUTPUT}, then {OUTPUT}-2 and so on")
    parser.add_argument("--scale", help="rebuild only this scale; default: all stored scales")
    add_only(parser, "NAME[:PART]", "rebuild only a part, named as for `reproduce`, such as dflaa/table_6")


@sigterm_as_interrupt()
def execute(arguments: argparse.Namespace) -> int:
    """Write the new folder, whole or not at all, and print each scale's notes, answers and report."""
    output = arguments.output or _unused_folder()
    if output.exists() and (not output.is_dir() or any(output.iterdir()) or output.samefile(".")):
        raise ConfigError(f"--output: {output} exists; expected a new folder")
    with open_results(arguments.stored) as source:
        folders = scale_folders(source, arguments.scale)
        # A scale may hold nothing but descriptions of data.
        folders = [folder for folder in folders if _has_experiments(folder)] or folders
        results = folders[0].parent
        require_output_outside(output, results)
        require_readable(results)
        only = getattr(arguments, "only", [])  # programs may build their own arguments
        scopes = scopes_by_folder(folders, only) if only else {}
        from outagefl.analysis.steps.stored.combined import combine  # noqa: PLC0415 (Matplotlib takes a second)
        from outagefl.analysis.steps.stored.remake import remake_scale  # noqa: PLC0415 (torch takes seconds)

        with replacing(output.resolve()) as new:
            remade = {folder.name: remake_scale(folder, new, scopes.get(folder)) for folder in scopes or folders}
            papers = combine(new, remade) if len(remade) > 1 else []
    for scale, of_scale in remade.items():
        _show_scale(output / "results" / scale, of_scale.notes, only, has_combined_report=bool(papers))
    if papers:
        show(f"\n{format_summaries(papers, is_stored=True)}\n\nReport of all scales: {output / REPORT}")
    return 0


def _unused_folder() -> Path:
    """Return the first of the default output folders that does not exist."""
    folder, number = Path(OUTPUT), 1
    while folder.exists():
        number += 1
        folder = Path(f"{OUTPUT}-{number}")
    return folder


def _show_scale(made: Path, notes: Sequence[str], only: Sequence[str], *, has_combined_report: bool) -> None:
    """Print a scale's notes, answers and report. The packaged papers of a combined report are summarised later."""
    lines = list(notes)
    summaries = read_summaries(made)
    if has_combined_report:
        summaries = [summary for summary in summaries if not summary.is_packaged]
    if summaries:
        lines += ["", format_summaries(summaries, is_stored=True), ""]
    if only:
        lines += selection_lines(made, only)
    show("\n".join([*lines, f"Report: {made / REPORT}"]))


def _has_experiments(folder: Path) -> bool:
    """Return whether a scale has an index, or several listings that may complete each other."""
    return any(folder.glob("*/*/**/runs.csv")) or len(list(folder.glob(f"{LISTINGS}/*/*.json"))) > 1
