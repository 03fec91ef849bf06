"""Pack the results of a scale into a zip file that others can read, check and repeat.

The archive holds the results, runs, provenance records, configuration, code, plug-ins and lock files, but no downloaded
data. The results must pass `outagefl verify`. Readers should start with results/<scale>/report.html. The checksums are
in SHA256SUMS (`sha256sum -c SHA256SUMS`) and in ro-crate-metadata.json (https://w3id.org/ro/crate).
"""

import argparse
import hashlib
import io
import os
import sys
from collections.abc import Iterable, Iterator, Mapping
from pathlib import Path
from typing import Any

import yaml

from outagefl import packaged, plugins
from outagefl.commands.common.arguments import add_folder, given_settings, results_folder, show
from outagefl.commands.common.signals import sigterm_as_interrupt
from outagefl.commands.verify import SHOWN, check, format_faults, unfinished
from outagefl.errors import ConfigError, DataError
from outagefl.execution.orchestration.results_lock import lock_results
from outagefl.execution.project import LOCAL, main_settings, merge_layers
from outagefl.execution.provenance.local_paths import require_no_local_path, without_local_paths
from outagefl.execution.provenance.records import KEPT, Records
from outagefl.execution.store.lineage import Lineage
from outagefl.files import replacing
from outagefl.study.catalog_layers import SOURCES, changed_entries, read_entries
from outagefl.study.config import read_yaml
from outagefl.study.folders import is_study, replace_paths_by_names
from outagefl.study.yaml_text import dump

PROJECT = (
    *("Snakefile", "Makefile", "README.md", "CHANGELOG.md", "CITATION.cff", "LICENSE", "pyproject.toml"),
    *("config", "docs", "envs", "profiles/default", "report", "workflow"),
)
BINARY = {".parquet", ".png", ".pdf", ".npy", ".npz"}
OF_A_STUDY = (plugins.STUDY, "claims.yaml", "README.md", "scales/*.yaml", "published/*.csv")
MAIN = "config/config.yaml"
WITH_OPTIONS = (MAIN, f"config/{LOCAL}", "config/studies/", "config/scales/", "plugins/")  # where runs are declared
WORKFLOW = "workflow/Snakefile"


def add_arguments(parser: argparse.ArgumentParser) -> None:
    """Declare what the command takes."""
    add_folder(parser)
    parser.add_argument("--output", type=Path, help="the file to write; default: results/outagefl-<scale>.zip")
    parser.add_argument("--with-inputs", action="store_true", help="include partitions, graphs and other inputs")


@sigterm_as_interrupt()
def execute(arguments: argparse.Namespace) -> int:
    """Verify, pack, and say where the archive is."""
    folder = results_folder(arguments)
    checked, faults = check(folder)
    results, scale = folder.absolute().parent, folder.absolute().name
    if results.parent.name == KEPT:
        raise DataError(
            f"{folder}: this copy of an earlier report has no configuration; run `outagefl report {folder}` and "
            "archive its output"
        )
    lock_results(results)
    if faults:
        show(format_faults(checked, faults, SHOWN))
        raise DataError(f"{folder}: not archived, because of the problems listed above")
    for note in unfinished(folder):
        print(note, file=sys.stderr)
    target = arguments.output or folder.parent / f"outagefl-{scale}.zip"
    pack(results, scale, target, with_inputs=arguments.with_inputs, given=given_settings(arguments))
    print(target)
    return 0


def pack(results: Path, scale: str, target: Path, *, with_inputs: bool, given: Mapping[str, Any] | None = None) -> None:
    """Write the archive of a scale, which appears whole or not at all. ``given`` has the command line's settings.

    Raises DataError if a run's record is invalid, or if a text file contains a path of this machine.
    """
    records = Records(results)
    names = records.files(f"results/{scale}")
    names += Lineage.of(records, records.made(scale)).files(with_inputs=with_inputs)
    files = {**_project_files(results.parent, given or {}), **{path: records.at(path) for path in names}}
    _require_studies(results / scale / "config.yaml", files)
    sums = ""
    for path, content in sorted(files.items()):
        data = content if isinstance(content, bytes) else content.read_bytes()
        if Path(path).suffix not in BINARY:
            _require_no_path(path, data, results.parent)
            if _is_users_own(path, content):
                require_no_local_path(path, data)
        sums += f"{hashlib.sha256(data).hexdigest()}  {path}\n"
    with replacing(target) as new:
        _crate(scale, {**files, "SHA256SUMS": sums.encode()}).write_zip(new)


def _is_users_own(path: str, content: Path | bytes) -> bool:
    """Return whether a file of the archive comes from the user. The package's own have paths only as examples."""
    is_added = path.startswith("config/") and not (packaged.ROOT / path).is_file()
    return is_added or isinstance(content, bytes) or path.startswith(("results/", "plugins/"))


def _require_studies(resolved: Path, files: Mapping[str, Any]) -> None:
    """Raise ConfigError for results of a study whose folder is not among the files."""
    settings = read_yaml(resolved) if resolved.is_file() else {}
    for name in set(settings.get("studies", [])) & set(settings.get("plugins", [])):
        if files.keys().isdisjoint([f"config/studies/{name}.yaml", f"plugins/{name}/{plugins.STUDY}"]):
            raise ConfigError(
                f"{resolved}: the results include the study {name}, so give its folder: outagefl archive path/to/{name}"
            )


def _crate(scale: str, files: Mapping[str, Path | bytes]) -> Any:
    """The research object: the workflow and all files."""
    from rocrate.model import ComputationalWorkflow  # noqa: PLC0415 (the other commands do without it)
    from rocrate.rocrate import ROCrate  # noqa: PLC0415

    crate = ROCrate()
    crate.name = f"Results of outagefl at scale {scale}"
    crate.description = (
        "Published claims about federated learning with unreliable clients, tested against our own runs."
    )
    crate.license = "https://spdx.org/licenses/MIT"
    crate.mainEntity = crate.add(ComputationalWorkflow(crate, files[WORKFLOW], WORKFLOW))
    for path, content in files.items():
        if path != WORKFLOW:
            crate.add_file(io.BytesIO(content) if isinstance(content, bytes) else content, path)
    return crate


def _project_files(project: Path, given: Mapping[str, Any]) -> dict[str, Path | bytes]:
    """Code, configuration, pages and plug-ins. A project that is no checkout gets the installed package's."""
    is_checkout = (project / "workflow" / "outagefl").is_dir()
    found = dict(_files_in(project if is_checkout else packaged.ROOT, PROJECT))
    superseded = {f"config/{name}" for name in packaged.superseded_files(project / "config")}
    found.update((path, file) for path, file in _files_in(project, ["config"]) if path not in superseded)
    found.update((path, packaged.ROOT / path) for path in superseded)  # the files that made the results
    files: dict[str, Path | bytes] = dict(found)
    places = _plugin_places(project, main_settings(given, project / "config").get("plugins", []))
    for folder, place in places.items():
        files |= {f"{place}/{file.relative_to(folder)}": file for file in plugins.files(folder).values()}
        if is_study(folder):
            files |= {
                f"{place}/{file.relative_to(folder)}": file for pattern in OF_A_STUDY for file in folder.glob(pattern)
            }
    files |= _catalog_files(project, places, is_checkout=is_checkout)
    configurations = {
        path: read_yaml(file, may_be_empty=True)
        for path, file in found.items()
        if path.startswith("config/") and file.suffix == ".yaml"
    }
    changed = {path: content for path, content in configurations.items() if _names_local_paths(content)}
    if given or places:
        changed[f"config/{LOCAL}"] = merge_layers(configurations.get(f"config/{LOCAL}", {}), given)
    if not is_checkout and (project / MAIN).is_file():  # it takes the place of the packaged defaults
        changed[MAIN] = merge_layers(read_yaml(packaged.ROOT / MAIN), configurations[MAIN])
    for path, content in changed.items():
        portable = {**replace_paths_by_names(content), "local": {}, "plugins": list(places.values())}
        portable.pop("reuse", None)
        files[path] = dump(portable).encode()
    return files | dict(_without_paths_in_options(files, project))


def _without_paths_in_options(files: Mapping[str, Path | bytes], project: Path) -> Iterator[tuple[str, bytes]]:
    """Yield the studies and configurations whose options have paths of this machine, written as records have them."""
    for path, file in files.items():
        if not path.startswith(WITH_OPTIONS) or not path.endswith(".yaml"):
            continue
        content = read_yaml(file, may_be_empty=True) if isinstance(file, Path) else yaml.safe_load(file)
        recorded = without_local_paths(content, project)
        if recorded != content:
            yield path, dump(recorded).encode()


def _names_local_paths(configuration: dict[str, Any]) -> bool:
    """Return whether a configuration names files or folders that other machines do not have."""
    return bool(
        configuration.get("local") or configuration.get("reuse") or replace_paths_by_names(configuration).get("plugins")
    )


def _catalog_files(project: Path, places: Mapping[Path, str], *, is_checkout: bool) -> dict[str, Path | bytes]:
    """Return the ``sources.yaml`` of the plug-ins, and the user's one merged with the packaged one.

    In the archive, ``config/sources.yaml`` is the packaged catalog and thus the weakest layer. So it must be complete,
    and the plug-ins' files must not have the entries that the user has replaced.
    """
    files: dict[str, Path | bytes] = {}
    own_file = project / "config" / SOURCES
    own = {}
    if not is_checkout and own_file.is_file() and not packaged.is_superseded(own_file.parent, SOURCES):
        own = changed_entries(own_file)
        files[f"config/{SOURCES}"] = dump(read_entries(packaged.CONFIG / SOURCES) | own).encode()
    for folder, place in places.items():
        if (file := folder / SOURCES).is_file():
            entries = read_entries(file)
            kept = {name: entry for name, entry in entries.items() if name not in own}
            files[f"{place}/{SOURCES}"] = file if kept == entries else dump(kept).encode()
    return files


def _files_in(root: Path, names: Iterable[str]) -> Iterator[tuple[str, Path]]:
    for name in names:
        for file in [root / name, *sorted((root / name).rglob("*"))]:
            path = file.relative_to(root).as_posix()
            # Editors leave backup copies in config/, so only the workflow's files and the README are taken from it.
            is_left_over = path.startswith("config/") and file.suffix not in (".yaml", ".csv", ".md")
            is_hidden = any(part.startswith((".", "__pycache__")) for part in Path(path).parts)
            if file.is_file() and not is_hidden and not is_left_over:
                yield path, file


def _plugin_places(project: Path, named: Iterable[str]) -> dict[Path, str]:
    """Map the folder of each plug-in to its place in the archive. Raise ConfigError if a folder is missing."""
    folders = [(project / os.path.expanduser(folder)).resolve() for folder in named]
    places: dict[Path, str] = {}
    for number, folder in enumerate(dict.fromkeys([*folders, *plugins.folders()]), 1):
        if not folder.is_dir():
            raise ConfigError(f"config: plugins: {folder}: expected an existing folder")
        place = f"plugins/{folder.name}"
        places[folder] = f"{place}-{number}" if place in places.values() else place
    return places


def _require_no_path(path: str, content: bytes, project: Path) -> None:
    """Raise DataError for a text that tells where the project or the user's folder lies on this machine."""
    for folder in (project.resolve(), Path(os.path.expanduser("~"))):
        if folder != folder.parent and f"{folder}/".encode() in content:
            raise DataError(
                f"{path}: contains the local path {folder}, which must not appear in an archive that is shared with "
                "others"
            )
