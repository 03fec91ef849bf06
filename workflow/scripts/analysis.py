"""Write the index of one experiment, which lists the run for each combination of factors, method and seed."""

from pathlib import Path

from outagefl.analysis.steps.indexes import write_index
from outagefl.execution.provenance.steps import script_step

with script_step(snakemake) as step:
    write_index(snakemake.output.csv, step.params["rows"], Path("results"))
