"""Compare every method with each baseline, and write the table of these comparisons."""

from pathlib import Path

from outagefl.analysis.steps.comparisons import write_comparisons
from outagefl.execution.provenance.steps import script_step

with script_step(snakemake) as step:
    write_comparisons(
        step.output,
        snakemake.input.runs,
        Path("results"),
        analysis=step.params["analysis"],
        experiment=step.wildcards["experiment"],
        title=step.params["title"],
    )
