"""Train the runs that the cache lacks, or the trials of a search over ranges."""

from outagefl.execution.cache.fill import cache_job, train, wait_for_files
from outagefl.execution.orchestration.idle_cores import threads_of
from outagefl.simulation.training.threads import using_threads

params = snakemake.params
with cache_job(snakemake, params.runs, params.searches) as job:
    wait_for_files(params.input_files)
    with using_threads(threads_of(job.name, snakemake.threads)):
        train(job, params.device, params.jobs_per_gpu, params.checkpoint_minutes, params.backend)
