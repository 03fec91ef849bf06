"""Save the resolved configuration."""

from outagefl.analysis.steps.configuration import write_configuration
from outagefl.execution.provenance.steps import script_step

with script_step(snakemake) as step:
    write_configuration(snakemake.output.config, step.params["settings"])
