"""The part of a cache key that covers the files and folders which a component's options name, such as weights.

Any text among the options of a plug-in counts if it is the path of something that exists, or a glob pattern that
matches something, also within lists and mappings. If that is a coincidence, a run may be trained once too often, but
no stale result is shown. Of the packaged components, only networks read files, and none reads a folder or a pattern.

A key has the file's checksum in place of its path. Releases up to 0.4.0 hashed both, so their keys are computed from a
``Spelling``.
"""

import glob
import hashlib
import os
import re
from collections.abc import Iterator, Mapping
from functools import cache
from itertools import takewhile
from pathlib import Path
from typing import Any

from outagefl import components
from outagefl.execution.provenance.local_paths import PATH_BEGINNINGS, map_texts, texts_in, without_local_paths
from outagefl.files import RESULTS, checksum
from outagefl.study.resolve import COMPONENTS, NESTED, SETTING, TUNING, nested_components, shared_setting
from outagefl.study.typed_run import Spec
from outagefl.study.validation.declarations import declared_constant

FILE = "file:"  # the prefix of an option whose file or folder is part of a key
NO_FILES = hashlib.sha256(b"[]").hexdigest()  # the checksum of an empty folder
WILDCARD = re.compile(r"[*?[]")

# How an earlier release's run wrote the paths of its files, by today's path. Those that are left out were the same.
Spelling = Mapping[str, str]


def named_files(field: str, family: str, settings: Mapping[str, object]) -> dict[str, str]:
    """Return the checksum of each file and folder that a component's options name, by ``file:<field>.<option>``.

    Args:
        field: The component's key in a spec, such as ``rule``.
        family: Its family, such as ``server rule``.
        settings: Its kind and options. Those that it declares as ``UNTRACKED`` are left out.
    """
    kind = str(settings["kind"])
    is_own = components.is_plugin(family, kind)
    if not is_own and family != "model":
        return {}
    untracked = ("kind", *declared_constant(family, kind, "UNTRACKED", ()))
    entries = {}
    tracked = {option: value for option, value in settings.items() if option not in untracked}
    for key, text in texts_in(tracked, field):
        if content := _checksum_at(text, with_folders=is_own):
            entries[FILE + key] = content
    return entries


def files_of(spec: Mapping[str, Any]) -> dict[str, str]:
    """Return the checksum of each file and folder that a spec, or a part of one, names, by the option's dotted key."""
    files = {}
    for key, family, settings in _components(spec, ""):
        nested = nested_components(settings)
        own = {option: value for option, value in settings.items() if option not in nested}
        for name, content in named_files(key, family, own).items():
            if content != NO_FILES:  # nothing but its name tells an empty folder from another
                files[name.removeprefix(FILE)] = content
    return files


def as_hashed(spec: Spec, spelling: Spelling | None = None) -> Spec:
    """Return a spec with the checksum of each file in place of its path, or else with an earlier ``spelling``."""
    files = files_of(spec)
    if not files:
        return spec

    def hashed(key: str, text: str) -> str:
        if key not in files:
            return text
        return FILE + files[key] if spelling is None else spelling.get(text, text)

    return dict(map_texts(spec, hashed))


def path_options(spec: Mapping[str, Any]) -> dict[str, str]:
    """Return the texts of a spec that name its files, or that look like any other path, by dotted key."""
    files = files_of(spec)
    return {key: text for key, text in texts_in(spec) if key in files or text.startswith(PATH_BEGINNINGS)}


def with_paths_from(settings: Mapping[str, Any], recorded: Spec, files: Mapping[str, str]) -> Spec:
    """Return a recorded spec with the paths that its files have in a configuration.

    Args:
        settings: The resolved studies.
        recorded: The spec, which has only the name of a file outside the project.
        files: The checksums in the run's record, by dotted key.
    """
    paths = [text for _, text in texts_in(settings) if text.startswith(PATH_BEGINNINGS)]

    def located(key: str, text: str) -> str:
        for path in paths:
            has_content = key in files and without_local_paths(path) == text
            if has_content and _checksum_at(path, with_folders=True) == files[key]:
                return path
        return text

    return dict(map_texts(recorded, located))


def _components(spec: Mapping[str, Any], prefix: str) -> Iterator[tuple[str, str, Mapping[str, Any]]]:
    """Yield the dotted key, the family and the settings of each component, also of the setting that it is tuned in."""
    for field, settings in spec.items():
        is_component = field in COMPONENTS or field in NESTED
        if is_component and isinstance(settings, Mapping) and "kind" in settings:
            family = f"{spec['engine']} rule" if field == "rule" else NESTED.get(field, field)
            yield prefix + field, family, settings
            nested = {option: settings[option] for option in nested_components(settings)}
            yield from _components(nested, f"{prefix}{field}.")
    if TUNING in spec:
        yield from _components(shared_setting(spec), f"{prefix}{TUNING}.{SETTING}.")


def _checksum_at(text: str, *, with_folders: bool) -> str:
    """Return the checksum of the file or folder that a text names, or an empty string if it names none."""
    path = os.path.expanduser(text)
    if os.path.isfile(path):
        return _file_checksum(Path(path))
    if with_folders and os.path.isdir(path) and not _holds_results(Path(path)):
        return _folder_checksum(Path(path))
    return _pattern_checksum(path) if with_folders and _may_be_pattern(path) else ""


def _may_be_pattern(text: str) -> bool:
    """Return whether a text has a wildcard and some name. A bare ``*`` or ``.*`` rather selects layers or columns."""
    return bool(WILDCARD.search(text)) and any(map(str.isalnum, text)) and text.isprintable()


def _pattern_checksum(pattern: str) -> str:
    """Return the checksum of all that a glob pattern matches, or an empty string if it matches nothing.

    The folder in which the pattern begins does not count. Results only count if it begins among them.
    """
    parts = Path(pattern).parts
    fixed = list(takewhile(lambda part: not WILDCARD.search(part), parts))
    folder = Path(*fixed)
    rest = "/".join(parts[len(fixed) :])
    results = (Path.cwd() / RESULTS).resolve()
    begins_in_results = folder.resolve().is_relative_to(results)
    contents = []
    for name in sorted(glob.glob(rest, root_dir=folder, recursive=True)):
        match = folder / name
        is_result = Path(os.path.realpath(match)).is_relative_to(results) and not begins_in_results
        if is_result or "__pycache__" in match.parts:
            continue
        if match.is_file():
            contents.append((name, _file_checksum(match)))
        elif match.is_dir() and not _holds_results(match):
            contents.append((name, _folder_checksum(match)))
    return hashlib.sha256(ascii([rest, contents]).encode()).hexdigest() if contents else ""


def _holds_results(folder: Path) -> bool:
    """Return whether training changes a folder. Such a text is usually no path at all, like the decimal mark ``.``."""
    return (Path.cwd() / RESULTS).resolve().is_relative_to(folder.resolve())


def _folder_checksum(folder: Path) -> str:
    contents = [(file.relative_to(folder).as_posix(), _file_checksum(file)) for file in _files_in(folder, frozenset())]
    return hashlib.sha256(ascii(contents).encode()).hexdigest()


def _files_in(folder: Path, above: frozenset[Path]) -> Iterator[Path]:
    """Yield the files below a folder in order, except hidden ones and Python's caches. Links are followed."""
    if (real := folder.resolve()) in above:
        return
    for path in sorted(folder.iterdir()):
        if path.name.startswith(".") or path.name == "__pycache__":
            continue
        if path.is_dir():
            yield from _files_in(path, above | {real})
        elif path.is_file():
            yield path


def _file_checksum(file: Path) -> str:
    status = file.stat()
    return _remembered(file.absolute(), status.st_size, status.st_mtime_ns, status.st_ctime_ns)


@cache
def _remembered(file: Path, *_state: int) -> str:
    return checksum(file)
