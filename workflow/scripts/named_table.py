"""Write one of a paper's tables."""

from outagefl.analysis.steps.kinds.named import NamedTableStep

NamedTableStep.run_job(snakemake)
