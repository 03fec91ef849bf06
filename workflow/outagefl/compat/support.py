"""The implementation of ``outagefl.hooks.Compatibility``.

Every process imports this module, so each method imports what it needs only when it is called.
"""

# ruff: noqa: PLC0415

from collections.abc import Callable, Iterable, Mapping
from functools import partial
from pathlib import Path
from types import ModuleType
from typing import Any

from outagefl.compat import aliases, imports
from outagefl.errors import ConfigError


class EarlierReleases:
    """Support for all earlier releases. ``hooks.Compatibility`` documents the methods."""

    plugin_folders = aliases.FOLDERS
    component_functions = aliases.FUNCTIONS

    def adapt_component(self, family: str, module: ModuleType) -> Callable[..., Any]:
        """Wrap the function in the adapter of the same name in ``compat.functions``."""
        from outagefl.compat import functions

        name = aliases.FUNCTIONS[family][1]
        return partial(getattr(functions, name), getattr(module, name))

    def current_names(self, name: str) -> set[str]:
        """Look the name up in the table of aliases."""
        return imports.reached(name)

    def check_attribute(self, expression: str, path: Path) -> None:
        """Look the expression up among the removed attributes."""
        if successor := aliases.REMOVED_ATTRIBUTES.get(expression):
            raise ConfigError(f"{path}: {expression} was removed; its successor is {successor} ({aliases.GUIDE})")

    def upgrade_study(self, study: dict[str, Any], where: str) -> dict[str, Any]:
        """Apply ``compat.settings.upgraded``."""
        from outagefl.compat.settings import upgraded

        return upgraded(study, where)

    def upgrade_stored_analysis(self, analysis: Mapping[str, Any]) -> dict[str, Any]:
        """Rename tables and figures, and add the options with which the new ones show the same."""
        current = dict(analysis)
        for key, renamed in aliases.RENAMED.items():
            current[key] = [renamed.get(kind, kind) for kind in analysis[key]]
            for kind in analysis[key]:
                current |= aliases.IMPLIED.get(kind, {})
        return current

    def upgrade_claims_table(self, table: Any) -> Any:
        """Apply ``compat.stored_claims.with_all_columns``."""
        from outagefl.compat.stored_claims import with_all_columns

        return with_all_columns(table)

    def claim_grounds(self, result: Any) -> Any:
        """Apply ``compat.stored_claims.grounds_from_sentences``."""
        from outagefl.compat.stored_claims import grounds_from_sentences

        return grounds_from_sentences(result)

    def old_format_advice(self, content: Any, kind: str) -> str:
        """Apply ``compat.settings.advice``."""
        from outagefl.compat.settings import advice

        return advice(content, kind)

    def superseded_release(self, folder: Path, name: str) -> str:
        """Compare the file with those in ``compat.config_copies``."""
        from outagefl.compat.config_copies import superseded_release

        return superseded_release(folder, name)

    def old_output_names(self, family: str, kind: str) -> list[str]:
        """Apply ``compat.outputs.old_names``."""
        from outagefl.compat.outputs import old_names

        return old_names(family, kind)

    def old_outputs_in(self, layers: Iterable[Any], experiment: str) -> set[str]:
        """Apply ``compat.outputs.listed_in``."""
        from outagefl.compat.outputs import listed_in

        return listed_in(layers, experiment)

    def load_output(self, family: str, settings: Mapping[str, Any]) -> tuple[Callable[..., Any], dict[str, Any]]:
        """Apply ``compat.outputs.load``."""
        from outagefl.compat.outputs import load

        return load(family, settings)

    def removed_result_advice(self, target: str) -> str:
        """Apply ``compat.outputs.advice``."""
        from outagefl.compat.outputs import advice

        return advice(target)

    def was_misread(self, family: str, settings: Mapping[str, Any], path: Path) -> bool:
        """Read the file as the earlier releases did, and compare the result with today's."""
        if settings.get("release") == "7d682b77":
            from outagefl.compat.misread_statements import lost_records, misread

            return misread(settings, path) if family == "dataset" else lost_records(path)
        if family == "trace":
            from outagefl.compat import misread_traces

            return misread_traces.misread(settings, path)
        from outagefl.compat import misread_images

        return misread_images.misread(settings["kind"], path, settings)
