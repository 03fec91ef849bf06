"""Turn the files of a source into a data set or trace."""

from outagefl.execution.cache import filling, make_inputs

with filling(snakemake) as job:
    make_inputs(job)
