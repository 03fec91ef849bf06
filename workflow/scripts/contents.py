"""List the papers' tables and figures with their state."""

from outagefl.analysis.tables.standard.contents import Entry, write_contents
from outagefl.execution.provenance.steps import script_step

with script_step(snakemake) as step:
    write_contents(snakemake.output.csv, [Entry(**entry) for entry in step.params["entries"]])
