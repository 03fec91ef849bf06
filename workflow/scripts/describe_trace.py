"""Describe one trace in a table and a figure."""

from outagefl.analysis.steps.description import write_description
from outagefl.execution.provenance.steps import script_step

with script_step(snakemake) as step:
    write_description(step.output, step.input, step.params["what"], step.params["title"])
