"""Write one of the tables that a study requests for an experiment."""

from pathlib import Path

from outagefl.analysis.steps.table import write_table
from outagefl.execution.provenance.steps import script_step

with script_step(snakemake) as step:
    settings = {"kind": step.wildcards["table"], **step.params["options"]}
    write_table(
        step.output,
        snakemake.input.runs,
        Path("results"),
        settings,
        experiment=step.wildcards["experiment"],
        title=step.params["title"],
    )
