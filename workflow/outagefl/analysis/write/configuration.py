"""The resolved configuration."""

from collections.abc import Mapping
from pathlib import Path
from typing import Any

import yaml

from outagefl.files import replacing


def write_configuration(target: Path | str, settings: Mapping[str, Any]) -> None:
    """Write the settings as YAML, in their order."""
    with replacing(target) as new:
        new.write_text(yaml.safe_dump(dict(settings), sort_keys=False, allow_unicode=True), encoding="utf-8")
