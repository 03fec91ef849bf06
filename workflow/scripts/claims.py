"""Evaluate every published claim against the results of this scale."""

from pathlib import Path

from outagefl.analysis.steps.claims import write_claims
from outagefl.execution.provenance.steps import script_step

with script_step(snakemake) as step:
    write_claims(step.output, snakemake.input.indexes, snakemake.input.findings, Path("results"), step.params)
