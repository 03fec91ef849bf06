"""Merge the indexes of all experiments; a factor that an experiment does not have stays empty."""

from outagefl.analysis.write.indexes import merge_indexes
from outagefl.execution.steps import recorded

with recorded(snakemake) as step:
    merge_indexes(snakemake.output.csv, snakemake.input.indexes)
