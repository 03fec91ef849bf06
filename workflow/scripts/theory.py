"""Run one theory check, and write its findings, its figure and the values in the figure."""

from outagefl.analysis.steps.theory import write_planned_check
from outagefl.execution.provenance.steps import script_step

with script_step(snakemake) as step:
    write_planned_check(step)
