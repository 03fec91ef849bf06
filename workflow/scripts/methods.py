"""Write a study's methods paragraph and its references."""

from pathlib import Path

from outagefl.analysis.steps.methods import write_methods
from outagefl.execution.provenance.steps import script_step

with script_step(snakemake) as step:
    write_methods(step, Path("results"))
