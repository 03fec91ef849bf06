"""Compare every method with each baseline, and write the table of these comparisons."""

from outagefl.analysis.steps.kinds.comparisons import ComparisonsStep

ComparisonsStep.run_job(snakemake)
