"""Convert the files of a source into the data sets, traces or tables of devices that the cache lacks."""

from outagefl.execution.cache.fill import cache_job, make_inputs

params = snakemake.params
with cache_job(snakemake, params.datasets, params.traces, params.device_tables) as job:
    make_inputs(job)
