"""Draw one figure of an experiment."""

from pathlib import Path

from outagefl.analysis.steps.figure import write_figure
from outagefl.execution.provenance.steps import script_step

with script_step(snakemake) as step:
    settings = {"kind": step.wildcards["figure"], **step.params["options"]}
    write_figure(step.output, snakemake.input.runs, Path("results"), settings, title=step.params["title"])
