"""Recognise unedited copies of the ``config/`` files of earlier releases, such as those that ``snakedeploy`` leaves.

Such a copy holds no decision of the user, and would hide the corrections in the packaged file.
"""

import hashlib
from pathlib import Path

from outagefl.packaged import CONFIG

# Release → file below config/ → its ``digest``. Add each new release at the end.
RELEASED = {
    "93484b3": {
        "claims.yaml": "988e38da7e70cee4",
        "config.yaml": "28468ed10a6b16ab",
        "costs.yaml": "ed184ca11ca4171f",
        "published/dflaa.csv": "4b27c8598595ee25",
        "published/dflaa_curves.csv": "76f56d80153fa238",
        "published/fedswe.csv": "1bd4382e2d648d7f",
        "scales/laptop.yaml": "fc65363f02ad527c",
        "scales/paper.yaml": "3fcdafc73876b988",
        "scales/quick.yaml": "c5e9bea0824266b5",
        "sources.yaml": "68aa49fb079ab56d",
        "studies/dflaa.yaml": "56c11ad7a61c3b2b",
        "studies/fedswe.yaml": "35703fdb1ab6d984",
        "studies/sfg.yaml": "ca963d25e01775fe",
    },
    "a1b42fe": {
        "claims.yaml": "1c2cdf109137fc2b",
        "config.yaml": "581be2c4b99b3fc6",
        "costs.yaml": "5e55299a9982dad1",
        "published/dflaa.csv": "4b27c8598595ee25",
        "published/dflaa_curves.csv": "76f56d80153fa238",
        "published/fedswe.csv": "1bd4382e2d648d7f",
        "scales/laptop.yaml": "98846e987762344d",
        "scales/paper.yaml": "42464bfb4edaadcc",
        "scales/quick.yaml": "db7d1c7919330cef",
        "sources.yaml": "e997aa78ed2dc5f0",
        "studies/dflaa.yaml": "70a750efc534a35a",
        "studies/fedswe.yaml": "60a2d8f4207d820d",
        "studies/sfg.yaml": "850b1a11459c41c1",
    },
    "fff6f82": {
        "claims.yaml": "42c4a59193b0ccc9",
        "config.yaml": "5b95a9cb91f8e11a",
        "costs.yaml": "c438930d34578266",
        "published/dflaa.csv": "4b27c8598595ee25",
        "published/dflaa_curves.csv": "76f56d80153fa238",
        "published/fedswe.csv": "1bd4382e2d648d7f",
        "rank/common.yaml": "c3935f043885b7da",
        "rank/gossip.yaml": "3b102a844f43b3ec",
        "rank/server.yaml": "4c06a78ad45889f5",
        "scales/laptop.yaml": "82dea5857764e7a0",
        "scales/paper.yaml": "4e636aba15f99574",
        "scales/quick.yaml": "05ea66c18c2cb43b",
        "scales/workstation.yaml": "73a1cd7f91f67b98",
        "sources.yaml": "c4bf75cde8cd24f7",
        "studies/dflaa.yaml": "e9023da2079b0851",
        "studies/fedswe.yaml": "c0a2b4089beb423a",
        "studies/sfg.yaml": "1c88eb864f4e9ac5",
    },
}
UNUSABLE = ("93484b3",)  # releases whose scales and claims fit no study that is valid today


def digest(file: Path) -> str:
    """Return a digest of a file that ignores Windows line ends, or an empty string if the file cannot be read."""
    try:
        content = file.read_bytes() if file.is_file() else None
    except OSError:  # the caller's own attempt to read the file reports this
        return ""
    return "" if content is None else hashlib.sha256(content.replace(b"\r\n", b"\n")).hexdigest()[:16]


def superseded_release(folder: Path, name: str) -> str:
    """Implement ``hooks.Compatibility.superseded_release``."""
    release = _release_of(folder, name)
    # Scales and claims name the experiments of studies. The packaged ones may name some that an edited study lacks.
    depends_on_studies = name.startswith("scales/") or name == "claims.yaml"
    if release and release not in UNUSABLE and depends_on_studies and _has_edited_study(folder):
        return ""
    return release


def _release_of(folder: Path, name: str) -> str:
    """Return the latest release that had exactly this file. Empty if none had, or if it equals the packaged file."""
    found = digest(folder / name)
    releases = [release for release, files in RELEASED.items() if files.get(name) == found]
    return releases[-1] if releases and digest(CONFIG / name) not in (found, "") else ""


def _has_edited_study(folder: Path) -> bool:
    names = [f"studies/{file.name}" for file in CONFIG.glob("studies/*.yaml")]
    differing = [name for name in names if digest(folder / name) not in (digest(CONFIG / name), "")]
    return not all(_release_of(folder, name) for name in differing)
