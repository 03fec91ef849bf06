"""Recordings of the authors' released code. ``tests/data/oracles/README.md`` has their origin and format."""

import json
import lzma
import os
from pathlib import Path
from typing import Any

FOLDER = Path(os.environ.get("ORACLE_DIR", Path(__file__).parents[1] / "data" / "oracles"))


def recordings(prefix: str) -> list[Path]:
    """The files of one engine. A folder of one's own may have those of the other engine alone."""
    files = sorted([*FOLDER.glob("*.json"), *FOLDER.glob("*.json.xz")])
    if not files:
        raise FileNotFoundError(f"{FOLDER}: no recordings (expected: *.json or *.json.xz)")
    return [path for path in files if path.name.startswith(f"{prefix}_")]


def read(path: Path) -> Any:
    """The content of a recording, compressed or not."""
    content = path.read_bytes()
    return json.loads(lzma.decompress(content) if path.suffix == ".xz" else content)
