"""Choose a value from validation runs."""

from outagefl.execution.cache import filling, make_choices

with filling(snakemake) as job:
    make_choices(job)
