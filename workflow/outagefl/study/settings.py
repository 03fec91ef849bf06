"""The resolved configuration as typed values, which planning, analysis and commands take.

``study.config.load`` merges and validates dictionaries. Each model here keeps the dictionary that it was made from as
``content``, because that is what gets hashed, recorded and passed to Snakemake's jobs.
"""

from collections.abc import Collection
from typing import Any, Literal

from pydantic import Field

from outagefl.study.added_methods import copy_name, differences_name
from outagefl.study.folders import REHEARSAL
from outagefl.study.formats.main import ByDevice, Config
from outagefl.study.formats.study import Analysis, Study


class ResolvedStudy(Study):
    """A study with its scale, overrides and defaults applied."""

    content: dict[str, Any]

    def collapses_in(self, experiments: Collection[str]) -> dict[str, list[str]]:
        """Return the experiments that show the collapse of methods which these lack, each with its methods."""
        return {
            name: each.methods
            for name, each in self.experiments.items()
            for other in each.shows_collapse_in
            if not each.skip and other in experiments and set(each.methods) - set(self.experiments[other].methods)
        }

    def methods_added_to(self, result: str) -> list[str]:
        """Return the methods that ``add_to`` adds to a result."""
        return self.add_to.get(self.extended_by(result) or result, [])

    def copies_for(self, result: str) -> dict[str, str]:
        """Return the experiments in which a result's added methods train, each with the one that it is a copy of."""
        key = self.extended_by(result) or result
        return {copy_name(key, name): name for name in self.results[key].experiments} if key in self.add_to else {}

    def methods_added_in(self, experiment: str) -> list[str]:
        """Return the added methods that a copy of an experiment trains. Empty for any other experiment."""
        return next((added for result, added in self.add_to.items() if experiment in self.copies_for(result)), [])

    def extended_by(self, result: str) -> str:
        """Return the result whose added methods this table of differences compares. Empty for any other result."""
        return next((key for key in self.add_to if result == differences_name(key)), "")

    def has_leaderboard(self, experiment: str) -> bool:
        """Return whether a leaderboard shows an experiment, and so takes the place of its own tables and figures."""
        return any(result.leaderboard and experiment in result.experiments for result in self.results.values())

    def seeds_of_experiment(self, name: str) -> int | list[int]:
        """Return an experiment's seeds as they are declared: its own, or else the study's."""
        return self.experiments[name].seeds or self.seeds


class Settings(Config):
    """The main configuration with every selected study in full.

    Attributes:
        study_settings: The studies by name.
        without: The data sources that are out of reach, so that the scale replaces or drops their runs.
        runs_per_job: The configured number, or else the scale's.
        jobs_per_gpu: The configured number, or else the scale's.
    """

    study_settings: dict[str, ResolvedStudy]
    without: list[str]
    runs_per_job: int | ByDevice  # type: ignore[assignment]  # only a scale may distinguish devices
    jobs_per_gpu: int | Literal["auto"]
    content: dict[str, Any]

    @property
    def is_rehearsal(self) -> bool:
        """Whether a few rounds stand in for each run."""
        return self.scale.endswith(REHEARSAL)


class RecordedSettings(Settings):
    """The configuration as ``config.yaml`` among a scale's results has it.

    Attributes:
        local_names: For each local source, the name of the user's file without its path.
        left_out: The experiments that the selection leaves out wholly or in part, each as ``<study>/<experiment>``.
        warnings: The warnings about the studies' tables of published values.
    """

    local_names: dict[str, str] = Field(default={})
    left_out: list[str] = Field(default=[])
    warnings: list[str] = Field(default=[])


class ExperimentAnalysis(Analysis):
    """The analysis of one experiment: the study's, with the experiment's own keys applied (``expand.analysis_of``).

    Attributes:
        baseline: The methods that every other method is compared with.
        tail: The last rounds that a score is averaged over: a share of all rounds up to 1, a number of rounds above 1.
        equivalence_margin: The largest difference that counts as none, in the score's unit.
    """

    baseline: list[str]
    tail: float
    equivalence_margin: float
    content: dict[str, Any]
