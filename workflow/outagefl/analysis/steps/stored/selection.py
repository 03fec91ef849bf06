"""Apply ``outagefl report --only`` to stored results."""

from collections.abc import Sequence
from pathlib import Path
from tempfile import TemporaryDirectory

from outagefl.analysis.steps.planning import typed_claims
from outagefl.analysis.steps.stored.experiments import Stored
from outagefl.analysis.steps.stored.registry import claims_of, full_studies
from outagefl.errors import ConfigError, faults_named
from outagefl.execution.selection.names import named_pieces
from outagefl.execution.selection.pieces import pieces_of
from outagefl.execution.selection.scope import Scope, scope_of
from outagefl.study.settings import Settings
from outagefl.study.styles import packaged_studies


def scopes_by_folder(folders: Sequence[Path], only: Sequence[str]) -> dict[Path, Scope]:
    """Return what the entries of ``--only`` select at each stored scale that has any of them.

    Raises:
        ConfigError: An entry names something that no scale has the runs for, or narrows what is always shown whole.
    """
    scopes = {}
    refusals: dict[str, list[str]] = {entry: [] for entry in only}
    for folder in folders:
        with faults_named(folder), TemporaryDirectory() as scratch:
            stored = Stored(folder.absolute())
            plan, settings = stored.plan(Path(scratch), may_be_empty=True), stored.resolved
            entries = claims_of(stored, full_studies(stored), None)
        claims = typed_claims(entries)
        pieces = pieces_of(plan, settings, claims)
        found = []
        for entry, reasons in refusals.items():
            try:
                _require_study(entry, settings)
                named_pieces([entry], pieces, settings, claims)
                _require_whole_or_single(entry, scope_of([entry], settings, claims))
            except ConfigError as error:
                reasons.append(str(error))
            else:
                found.append(entry)
        if found:
            scopes[folder] = scope_of(found, settings, claims)
    for reasons in refusals.values():
        if len(reasons) == len(folders):
            raise ConfigError(max(reasons, key=len))  # that of a scale which has the study, and so can suggest names
    return scopes


def _require_study(entry: str, settings: Settings) -> None:
    """Raise ConfigError if an entry names a packaged study that a stored scale lacks."""
    study = entry.partition("/")[0]
    if study in packaged_studies() and study not in settings.study_settings:
        raise ConfigError(f"only: {entry}: scale {settings.scale} has no stored results of {study}")


def _require_whole_or_single(entry: str, scope: Scope) -> None:
    """Raise ConfigError if an entry selects a part of anything but a single table or figure."""
    name, colon, _ = entry.partition(":")
    if colon and (scope.experiments or not scope.results):
        raise ConfigError(
            f"only: {entry}: a report narrows only single tables and figures, and uses all stored runs of "
            f"a claim or experiment; expected {name}"
        )
