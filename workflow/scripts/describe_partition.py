"""Describe one partition in a table and a figure."""

from outagefl.analysis.write.description import write_description
from outagefl.execution.steps import recorded

with recorded(snakemake) as step:
    write_description(step.output, step.input, step.params["what"], step.params["title"])
