"""Write the index of one experiment, which lists the run for each combination of factors, method and seed."""

from outagefl.analysis.steps.kinds.index import IndexStep

IndexStep.run_job(snakemake)
