"""Say what was found for each paper, and which files have the rest."""

import argparse

from outagefl.analysis.answers import in_words
from outagefl.analysis.claims_table import read_claims
from outagefl.commands.shared import add_folder, results_folder, show

FILES = {
    "report.html": "the answers, and everything behind them, on one page",
    "runs.csv": "all runs",
    "describe/report.html": "data sets, partitions and traces",
}

add_arguments = add_folder


def execute(arguments: argparse.Namespace) -> int:
    """Print a line for each file that is there and, last, the answer of each paper whose claims were evaluated."""
    results = results_folder(arguments)
    for name, content in FILES.items():
        if (results / name).is_file():
            show(f"{results / name}: {content}")
    if (results / "claims.csv").is_file():
        show("\n" + in_words(read_claims(results / "claims.csv")))
    return 0
