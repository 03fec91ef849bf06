"""Collect the findings of all theory checks."""

from outagefl.analysis.steps.findings import write_findings
from outagefl.execution.provenance.steps import script_step

with script_step(snakemake) as step:
    write_findings(step.output, snakemake.input.findings, step.params["scale"])
