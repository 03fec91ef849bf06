"""Train the runs that the cache lacks."""

from outagefl.execution.cache import filling, train

with filling(snakemake) as job:
    train(job, snakemake.params.device, snakemake.params.jobs_per_gpu, snakemake.params.checkpoint_minutes)
