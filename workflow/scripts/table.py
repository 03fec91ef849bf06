"""Write one of the tables that a study requests for an experiment."""

from outagefl.analysis.steps.kinds.table import TableStep

TableStep.run_job(snakemake)
