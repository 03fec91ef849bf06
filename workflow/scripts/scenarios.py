"""Draw the partitions, graphs, links and availability that the cache lacks."""

from outagefl.execution.cache import filling, make_inputs

with filling(snakemake) as job:
    make_inputs(job)
