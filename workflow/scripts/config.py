"""Save the resolved configuration."""

from outagefl.analysis.write.configuration import write_configuration

write_configuration(step.output["config"], step.params["settings"])
