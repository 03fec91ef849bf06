"""The findings of all theory checks."""

from collections.abc import Iterable, Mapping
from pathlib import Path

import pandas as pd

from outagefl.analysis.theory.result import findings_table, read_findings
from outagefl.analysis.writers import write_csv, write_html


def write_findings(output: Mapping[str, str], of_checks: Iterable[Path | str], scale: str) -> None:
    """Collect the checks' files of findings in ``csv`` and ``html``."""
    findings = pd.concat([read_findings(path) for path in of_checks], ignore_index=True)
    write_csv(findings, output["csv"])
    write_html(findings_table(findings), output["html"], f"The papers' theory against computations at scale {scale}")
