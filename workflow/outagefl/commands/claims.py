"""Print the outcome of every claim that was measured, from stored results.

Each line also shows the published value (≥, ≤ and ≈ mean at least, at most and about), our value
with its interval, the corrected p-values for the claim, against it and for its size, and the number of seeds.
In a pipe or a file it also has the value of `verdict` in claims.csv, for scripts that search for it.
"""

import argparse
import shutil
import sys
import textwrap
from collections.abc import Iterator, Sequence

import pandas as pd

from outagefl.analysis.claims.stored import read_claims
from outagefl.analysis.claims.verdicts import NOT_RUN, TUNING_INCOMPLETE, ClaimResult, from_table
from outagefl.analysis.measurements.numbers import DASH
from outagefl.analysis.report.summary.finding import findings
from outagefl.analysis.tables.standard.claims import LEGEND, by_paper, name, numbers, short_outcome, sort_claims
from outagefl.analysis.wording.claims import calibration, describe_basis, describe_fidelity, notices
from outagefl.commands.common.arguments import add_folder, show
from outagefl.commands.results import stored_folder
from outagefl.study.formats.claim import ERRATA

HEADINGS = ("claim", "outcome", "published", "ours", "p", "p against", "p size", "n", "in claims.csv", "")
NARROWEST = 140  # characters; the numbers need most of them
_UNLIMITED = sys.maxsize  # the width of a pipe or a file

add_arguments = add_folder


def execute(arguments: argparse.Namespace) -> int:
    """Print the table, in lines that fit into the terminal; where there is none, they may have any length."""
    width = max(NARROWEST, shutil.get_terminal_size().columns) if sys.stdout.isatty() else _UNLIMITED
    show(format_claims(read_claims(stored_folder(arguments) / "claims.csv"), width))
    return 0


def format_claims(claims: pd.DataFrame, width: int) -> str:
    """A table of each study's tested claims, in lines of at most ``width`` characters."""
    if claims.empty:
        return "These studies make no claims."
    legend = f'{LEGEND} "p" tests for the claim, "p against" for its opposite, and "p size" for its published size.'
    lines = []
    for notice in (*notices(claims), legend):
        lines += [*textwrap.wrap(notice, width), ""]
    found = findings(claims)
    for study, of_study in by_paper(claims[claims["family"] != ERRATA]).groupby("study", sort=False):
        tested = of_study[of_study["verdict"] != NOT_RUN]
        others = "; report.html lists the others" if len(tested) < len(of_study) else ""
        lines.append(f"{study}: {len(tested)} of {len(of_study)} claims were measured{others}")
        lines += textwrap.wrap(describe_basis(from_table(tested)), width, initial_indent="Runs: ")
        if (finding := found.get(str(study))) and finding.lead.fidelity:
            lines += textwrap.wrap(f"Fidelity of the main claim. {describe_fidelity(finding.lead)}", width)
        rows = [_cells(row, for_scripts=width == _UNLIMITED) for row in from_table(sort_claims(tested))]
        lines += _aligned([HEADINGS, *rows], width)
        for row in from_table(tested):
            if row.verdict == TUNING_INCOMPLETE or row.left_out:
                lines += textwrap.wrap(f"{name(row)}: {row.note}.", width, subsequent_indent="  ")
        lines += [*_calibrations(from_table(sort_claims(tested)), width), ""]
    return "\n".join(lines[:-1])


def _calibrations(results: Sequence[ClaimResult], width: int) -> Iterator[str]:
    """Our baselines beside their published values, once for all claims that rest on the same ones."""
    claims_by_calibration: dict[str, list[str]] = {}
    for result in results:
        if result.baselines:
            claims_by_calibration.setdefault(calibration(result), []).append(name(result))
    for text, names in claims_by_calibration.items():
        yield from textwrap.wrap(f"Calibration of {', '.join(names)}. {text}", width, subsequent_indent="  ")


def _cells(row: ClaimResult, *, for_scripts: bool) -> tuple[str, ...]:
    published, ours, interval, *others = numbers(row, row.unit).values()
    ours += f" {interval}" if interval != DASH else ""
    return name(row), short_outcome(row), published, ours, *others, row.verdict if for_scripts else DASH, row.text


def _aligned(rows: Sequence[Sequence[str]], width: int) -> Iterator[str]:
    # A column without any value, such as the p-values of a demonstration, only makes the lines longer.
    columns = list(zip(*rows, strict=True))
    filled = [place for place, column in enumerate(columns) if set(column[1:]) - {DASH}]
    longest = [max(map(len, columns[place])) for place in filled]
    for row in rows:
        cells = [row[place].ljust(room) for place, room in zip(filled, longest, strict=True)]
        line = "  ".join(cells).rstrip()
        yield line if len(line) <= width else line[: width - 1] + "…"
