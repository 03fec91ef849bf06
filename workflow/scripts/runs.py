"""Merge the indexes of all experiments; a factor that an experiment does not have stays empty."""

from outagefl.analysis.steps.kinds.merged_index import MergedIndexStep

MergedIndexStep.run_job(snakemake)
