"""Collect the findings of all theory checks."""

from outagefl.analysis.write.findings import write_findings
from outagefl.execution.steps import recorded

with recorded(snakemake) as step:
    write_findings(step.output, snakemake.input.findings, step.params["scale"])
