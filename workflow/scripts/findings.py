"""Collect the findings of all theory checks."""

from outagefl.analysis.steps.kinds.findings import FindingsStep

FindingsStep.run_job(snakemake)
