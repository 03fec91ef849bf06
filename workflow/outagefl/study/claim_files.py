"""Read the files of claims: ``claims.yaml`` of the configuration, and those in the studies' own folders."""

from collections.abc import Iterator
from pathlib import Path
from typing import Any

from outagefl import packaged
from outagefl.conversion import accepts_mappings
from outagefl.study.config import read_yaml
from outagefl.study.folders import StudyLocator
from outagefl.study.formats.claim import Claim
from outagefl.study.settings import Settings
from outagefl.study.validation.checks import check
from outagefl.study.validation.coercion import coerce


@accepts_mappings(config=Settings)
def registries(config: Settings, shelf: StudyLocator) -> Iterator[tuple[Path, dict[str, Any]]]:
    """Yield each file of claims with its unvalidated content, which maps a study to its claims by id.

    Args:
        config: The resolved configuration.
        shelf: Locates the configuration folder and the studies' own folders.
    """
    path = packaged.config_file(shelf.config, "claims.yaml")
    yield path, coerce(read_yaml(path, may_be_empty=True), "claims")
    for study in config.studies:
        if own := shelf.own(study, "claims.yaml"):
            yield own, coerce({study: read_yaml(own, may_be_empty=True)}, "claims")


def claims_by_study(config: Settings, locator: StudyLocator) -> dict[str, dict[str, Claim]]:
    """Return the claims of each configured study by id. Only their form is checked, not that they fit the study."""
    claims: dict[str, dict[str, Claim]] = {study: {} for study in config.studies}
    for path, registry in registries(config, locator):
        check(registry, "claims", str(path))
        for study in claims.keys() & registry.keys():
            claims[study] |= {name: Claim(**entry) for name, entry in registry[study].items()}
    return claims
