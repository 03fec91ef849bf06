"""Save the resolved configuration."""

from outagefl.analysis.steps.kinds.configuration import ConfigurationStep

ConfigurationStep.run_job(snakemake)
