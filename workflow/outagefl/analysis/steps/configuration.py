"""Write the resolved configuration."""

from collections.abc import Mapping
from pathlib import Path
from typing import Any

from outagefl.execution.provenance.local_paths import without_local_paths
from outagefl.files import replacing
from outagefl.study.yaml_text import dump


def write_configuration(target: Path | str, settings: Mapping[str, Any]) -> None:
    """Write the settings as YAML, keeping the order of their keys."""
    with replacing(target) as new:
        new.write_text(dump(without_local_paths(settings)), encoding="utf-8")
