"""Evaluate every published claim against the results of this scale."""

from outagefl.analysis.steps.kinds.claims import ClaimsStep

ClaimsStep.run_job(snakemake)
