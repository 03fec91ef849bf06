"""The step that saves the resolved configuration."""

from collections.abc import Mapping
from dataclasses import dataclass
from typing import Any

from outagefl.analysis.steps.definition import OnePer, ResultStep, scale_file
from outagefl.execution.provenance.steps import ProjectFolder


@dataclass(frozen=True, kw_only=True)
class ConfigurationStep(ResultStep):
    """Saves the configuration with which a scale's results were made.

    Attributes:
        settings: The resolved configuration, without the paths of a user's files.
    """

    KIND = "config"
    RULE = "resolved_config"
    ONE_PER = OnePer.SCALE

    settings: Mapping[str, Any]

    @property
    def output(self) -> dict[str, str]:
        """The configuration as YAML."""
        return {"config": scale_file(self.scale, "config.yaml")}

    def make(self, folder: ProjectFolder) -> None:
        """Write the configuration."""
        from outagefl.analysis.steps.configuration import write_configuration

        write_configuration(folder.at(self.output["config"]), self.settings)


@dataclass(frozen=True, kw_only=True)
class RecordedConfigurationStep(ConfigurationStep):
    """Saves the configuration of recorded runs. They have no table of claims, so this record has its settings too.

    Attributes:
        claims: The entries of the claims, by study and id.
        full: The studies as their files declare them.
        listings: Marks a configuration that was made from listings. Those of earlier releases were not.
    """

    claims: Mapping[str, Any]
    full: Mapping[str, Mapping[str, Any]]
    listings: bool = True
