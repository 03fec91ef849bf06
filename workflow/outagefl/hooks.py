"""The interface through which the library supports plug-ins and files that were written for earlier releases.

The library calls these hooks and never imports ``outagefl.compat``, which implements them. ``outagefl/__init__.py``
connects the two. So old names and formats are known in one folder only.
"""

from collections.abc import Callable, Iterable, Mapping
from pathlib import Path
from types import ModuleType
from typing import Any, Protocol


class Compatibility(Protocol):
    """Translates the names and formats of earlier releases into today's."""

    @property
    def plugin_folders(self) -> Mapping[str, str]:
        """Each folder that plug-ins used to have, with the folder that replaces it."""

    @property
    def component_functions(self) -> Mapping[str, tuple[str, str, int]]:
        """The component families whose function had another name or signature, in the form of ``FAMILIES``."""

    def adapt_component(self, family: str, module: ModuleType) -> Callable[..., Any]:
        """Wrap the old-style function of a component's module so that it takes today's arguments."""

    def current_names(self, name: str) -> set[str]:
        """Return today's dotted names for an imported one; raise ImportError if it was removed."""

    def check_attribute(self, expression: str, path: Path) -> None:
        """Raise ConfigError if a plug-in's expression, such as ``view.age``, reads an attribute that was removed."""

    def upgrade_study(self, study: dict[str, Any], where: str) -> dict[str, Any]:
        """Return an unvalidated study with today's names; raise ConfigError for a name that was withdrawn."""

    def upgrade_stored_analysis(self, analysis: Mapping[str, Any]) -> dict[str, Any]:
        """Return the analysis of stored results with today's names for its tables and figures."""

    def upgrade_claims_table(self, table: Any) -> Any:
        """Return the data frame of a stored ``claims.csv`` with the columns that its release did not write."""

    def claim_grounds(self, result: Any) -> Any:
        """Return the ``Grounds`` of a ``ClaimResult`` that an earlier release stored only with its sentences."""

    def old_format_advice(self, content: Any, kind: str) -> str:
        """Return the text to append to a file's error if the file has an old format, or else an empty string."""

    def superseded_release(self, folder: Path, name: str) -> str:
        """Return the release of which a user's file is an unedited copy, if the packaged file is to be used instead.

        Args:
            folder: The user's configuration folder.
            name: The file's path in it, such as ``studies/sfg.yaml``.

        Returns:
            The name of the release, or an empty string if the user's file is to be used.
        """

    def old_output_names(self, family: str, kind: str) -> list[str]:
        """Return the earlier names of a ``figure`` or ``table``, except those that a plug-in has taken."""

    def old_outputs_in(self, layers: Iterable[Any], experiment: str) -> set[str]:
        """Return the earlier names of figures and tables that unvalidated layers of a study list for an experiment."""

    def load_output(self, family: str, settings: Mapping[str, Any]) -> tuple[Callable[..., Any], dict[str, Any]]:
        """Load a ``figure`` or ``table`` like ``components.load``. Under an earlier name it has its earlier cells."""

    def removed_result_advice(self, target: str) -> str:
        """Return a sentence that names the successor of a removed experiment or result file; empty for any other."""

    def was_misread(self, family: str, settings: Mapping[str, Any], path: Path) -> bool:
        """Return whether an earlier release parsed this local ``dataset`` or ``trace`` incorrectly."""


_installed: list[Compatibility] = []


def install(implementation: Compatibility) -> None:
    """Set the implementation that ``compatibility`` returns."""
    _installed[:] = [implementation]


def compatibility() -> Compatibility:
    """Return the installed implementation."""
    return _installed[0]
