"""Recognise unedited copies of the ``config/`` files of 93484b3, such as those that ``snakedeploy`` leaves.

They name checks and experiments that were removed, so a project could not start with them, and they hold no decision of
the user. Copies from later releases are valid and stay in use, so that their projects keep their trained runs.
"""

import hashlib
from pathlib import Path

RELEASE = "93484b3"
DIGESTS = {  # by file below config/
    "claims.yaml": "988e38da7e70cee4",
    "config.yaml": "28468ed10a6b16ab",
    "costs.yaml": "ed184ca11ca4171f",
    "scales/laptop.yaml": "fc65363f02ad527c",
    "scales/paper.yaml": "3fcdafc73876b988",
    "scales/quick.yaml": "c5e9bea0824266b5",
    "sources.yaml": "68aa49fb079ab56d",
    "studies/dflaa.yaml": "56c11ad7a61c3b2b",
    "studies/fedswe.yaml": "35703fdb1ab6d984",
    "studies/sfg.yaml": "ca963d25e01775fe",
}


def digest(file: Path) -> str:
    """Return a digest of a file that ignores Windows line ends, or an empty string if the file cannot be read."""
    try:
        content = file.read_bytes() if file.is_file() else None
    except OSError:  # the caller's own attempt to read the file reports this
        return ""
    return "" if content is None else hashlib.sha256(content.replace(b"\r\n", b"\n")).hexdigest()[:16]


def superseded_release(folder: Path, name: str) -> str:
    """Implement ``hooks.Compatibility.superseded_release``."""
    return RELEASE if name in DIGESTS and digest(folder / name) == DIGESTS[name] else ""
