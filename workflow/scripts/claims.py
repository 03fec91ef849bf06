"""Hold every published claim against the results of this scale."""

from pathlib import Path

from outagefl.analysis.claims_files import write_claims
from outagefl.execution.steps import recorded

with recorded(snakemake) as step:
    write_claims(step.output, snakemake.input.indexes, snakemake.input.findings, Path("results"), step.params)
