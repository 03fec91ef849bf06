"""Write one of a paper's tables."""

from pathlib import Path

from outagefl.analysis.steps.named import write_named_result
from outagefl.execution.provenance.steps import script_step

with script_step(snakemake) as step:
    write_named_result(step, Path("results"))
