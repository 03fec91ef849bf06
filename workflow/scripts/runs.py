"""Merge the indexes of all experiments; a factor that an experiment does not have stays empty."""

from outagefl.analysis.steps.indexes import merge_indexes
from outagefl.execution.provenance.steps import script_step

with script_step(snakemake) as step:
    merge_indexes(snakemake.output.csv, snakemake.input.indexes)
