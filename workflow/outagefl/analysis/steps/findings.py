"""Write the combined findings of all theory checks."""

from collections.abc import Iterable, Mapping
from pathlib import Path

import pandas as pd

from outagefl.analysis.tables.engine.writers import write_csv, write_html
from outagefl.analysis.theory.result import findings_table, read_findings


def write_findings(output: Mapping[str, str], of_checks: Iterable[Path | str], scale: str) -> None:
    """Combine the findings of all theory checks into one table.

    Args:
        output: The paths to write, under the keys ``csv`` and ``html``.
        of_checks: The findings file of each check.
        scale: The name of the scale, for the caption.
    """
    findings = pd.concat([read_findings(path) for path in of_checks], ignore_index=True)
    write_csv(findings, output["csv"])
    write_html(findings_table(findings), output["html"], f"The papers' theory against computations at scale {scale}")
