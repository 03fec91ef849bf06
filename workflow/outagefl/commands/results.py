"""Say what was found for each paper, and which files have the rest."""

import argparse
from pathlib import Path

from outagefl.analysis.answers import in_words
from outagefl.analysis.claims_table import read_claims
from outagefl.commands.shared import add_folder, results_folder, show

DESCRIPTIONS = "describe/report.html"
FILES = {
    "report.html": "the answers, and everything behind them, on one page",
    "runs.csv": "all runs",
    DESCRIPTIONS: "data sets, partitions and traces",
}

add_arguments = add_folder


def execute(arguments: argparse.Namespace) -> int:
    """Print the answers of the results that were named."""
    show_results(results_folder(arguments))
    return 0


def show_results(results: Path) -> None:
    """Print the answer of each paper whose claims were evaluated, then a line for each file, the report last."""
    files = [name for name in reversed(FILES) if (results / name).is_file()]
    if (results / "claims.csv").is_file():
        show(f"\n{in_words(read_claims(results / 'claims.csv'))}\n")
    elif not files:
        show(f"{results}: no results yet; `outagefl reproduce` makes them")
    for name in files:
        show(f"{results / name}: {FILES[name]}")
