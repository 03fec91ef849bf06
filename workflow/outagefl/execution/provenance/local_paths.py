"""Keep the paths of the user's machine out of records and archives.

A path inside the project is recorded relative to it, and any other by its last name.
"""

import json
import os
import re
from collections.abc import Callable, Iterator, Mapping
from contextlib import suppress
from pathlib import Path
from typing import Any

from outagefl.errors import DataError

PATH_BEGINNINGS = ("/", "~/", "../")  # of a text that may lead out of the project
SYSTEM_FOLDERS = ("bin", "dev", "etc", "lib", "proc", "sys", "usr")  # a text that mentions one tells nothing of a user
# An absolute path within a longer text. Its first two names are the group ``top``.
MENTIONED_PATH = re.compile(r"(?:(?<=file://)|(?<![\w./~+<*}-]))(?P<top>/[\w.-]+/[\w.@+-]+)[^\s\"'`<>,;:)\]}\\]*")
FACTORS = "factors"  # their levels also name rows and columns, so they must stay as they are
CURRENT = Path()


def map_texts(value: Any, change: Callable[[str, str], str], key: str = "") -> Any:
    """Return a copy of JSON content in which ``change(dotted key, text)`` has replaced each text."""
    if isinstance(value, str):
        return change(key, value)
    prefix = f"{key}." if key else ""
    if isinstance(value, Mapping):
        return {name: map_texts(part, change, f"{prefix}{name}") for name, part in value.items()}
    if isinstance(value, list | tuple):
        return [map_texts(part, change, f"{prefix}{position}") for position, part in enumerate(value)]
    return value


def texts_in(value: object, key: str = "") -> Iterator[tuple[str, str]]:
    """Yield the texts in JSON content with their dotted keys."""
    if isinstance(value, str):
        yield key, value
    elif isinstance(value, Mapping | list):
        prefix = f"{key}." if key else ""
        for name, part in value.items() if isinstance(value, Mapping) else enumerate(value):
            yield from texts_in(part, f"{prefix}{name}")


def without_local_paths(content: Any, project: Path = CURRENT) -> Any:
    """Return settings, or other JSON content, as they are recorded."""

    def as_recorded(key: str, text: str) -> str:
        if "/" not in text or FACTORS in key.split("."):
            return text
        leaves_project = text.startswith(("~/", "../")) and os.path.exists(project / os.path.expanduser(text))
        if leaves_project or _is_absolute_path(text):
            return _recorded_path(text, project)
        return MENTIONED_PATH.sub(as_mentioned, text)

    def as_mentioned(found: re.Match[str]) -> str:
        return _recorded_path(found[0], project) if _is_local(found) else found[0]

    return map_texts(content, as_recorded)


def _is_absolute_path(text: str) -> bool:
    """Return whether a whole text is a path on this machine. The file need not exist, as a plug-in may write it."""
    if not text.startswith("/"):
        return False
    top, _, rest = text.lstrip("/").partition("/")
    return bool(rest) and os.path.isdir(f"/{top}")


def _is_local(mentioned: re.Match[str]) -> bool:
    top = mentioned["top"]
    return top.split("/")[1] not in SYSTEM_FOLDERS and os.path.exists(top)


def _recorded_path(text: str, project: Path) -> str:
    path = Path(os.path.abspath(project / os.path.expanduser(text)))
    root = project.resolve()
    return path.relative_to(root).as_posix() if path.is_relative_to(root) else path.name


def require_no_local_path(name: str, content: bytes) -> None:
    """Raise DataError if a text file of results or of a plug-in, which is about to be shared, has an absolute path."""
    text = content.decode(errors="replace")
    paths = [found[0] for found in MENTIONED_PATH.finditer(text) if _is_local(found)]
    if name.endswith(".json"):
        with suppress(ValueError):
            paths += [each for _, each in texts_in(json.loads(text)) if _is_absolute_path(each)]
    if not paths:
        return
    remedy = "Name the file relative to the project, or by a link in it, and run `outagefl reproduce` again"
    if name.startswith(("results/runs/", "results/provenance/input/")):
        remedy = "An earlier release has recorded it; delete the runs that use it, and train them again"
    raise DataError(f"{name}: contains the local path {paths[0]}, which must not be shared with others. {remedy}")
