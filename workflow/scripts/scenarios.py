"""Draw the partitions, graphs, links and availability that the cache lacks."""

from outagefl.execution.cache.fill import cache_job, make_inputs

params = snakemake.params
with cache_job(
    snakemake,
    params.holdout_datasets,
    params.partitions,
    params.topologies,
    params.links,
    params.speeds,
    params.devices,
    params.communities,
    params.probabilities,
    params.availabilities,
) as job:
    make_inputs(job)
