"""Save the resolved configuration."""

from outagefl.analysis.write.configuration import write_configuration
from outagefl.execution.steps import recorded

with recorded(snakemake) as step:
    write_configuration(snakemake.output.config, step.params["settings"])
