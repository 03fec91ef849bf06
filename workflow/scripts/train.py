"""Train the runs that the cache lacks."""

from outagefl.execution.cache import filling, train

with filling(snakemake) as job:
    params = snakemake.params
    train(job, params.device, params.jobs_per_gpu, params.checkpoint_minutes, params.backend)
