"""The cache keys of published data sets, which follow the decoded content and not the file that it came in."""

import hashlib
import json
import sys
from collections.abc import Iterator, Sequence
from dataclasses import asdict, dataclass, replace
from pathlib import Path

from outagefl import __version__, components
from outagefl.data.catalog import CACHE, Source, remembered
from outagefl.data.content import COPY, LocalCopy
from outagefl.data.notes import marks_stand_in
from outagefl.errors import DataError, OutageflError
from outagefl.execution.cache.keys import Input, input_path
from outagefl.execution.cache.legacy_keys import stored_file_identity
from outagefl.execution.provenance.records import InvalidRecordError, read, with_checksum
from outagefl.execution.store.lineage import CONTENTS
from outagefl.files import write_json


@dataclass(frozen=True)
class KnownFile:
    """The content of a file whose checksum earlier releases put into keys, so that any equal data find these runs.

    Attributes:
        source: The name of the data set.
        content: What identifies the decoded content.
        file: What identified the file.
        path: The path of the data set that was prepared from the file.
        same_as: The path that the same data set has by its content.
    """

    source: str
    content: str
    file: str
    path: str
    same_as: str

    def write(self, results: Path) -> None:
        """Store it among the provenance records of a results folder."""
        record = {"settings": asdict(self), "made": {}, "from": {}, "code": {}}
        write_json(results / CONTENTS / f"{Path(self.path).name}.json", with_checksum(record))


def known_files(results: Path) -> Iterator[KnownFile]:
    """Yield what a results folder knows about the content of files. Raises DataError for a damaged record."""
    for file in sorted((results / CONTENTS).glob("[!.]*.json")):
        try:
            yield KnownFile(**read(file).content["settings"])
        except InvalidRecordError as error:
            raise DataError(f"{file}: {error}") from None


@dataclass(frozen=True)
class DataKeys:
    """Where a published data set is found in the cache.

    Attributes:
        planned: The data set as its job makes it.
        paths: Its path, followed by the paths that stored runs may have for the same content. Earlier releases made
            those from the checksum of a file.
        note: What the user should know before anything trains, or an empty string.
        files: The files behind the further ``paths``.
        content: What identifies its decoded content, or an empty string if it cannot be decoded.
    """

    planned: Input
    paths: tuple[str, ...]
    note: str = ""
    files: tuple[KnownFile, ...] = ()
    content: str = ""


@dataclass(frozen=True)
class _Decoded:
    """What is remembered of a local copy: its digest and whether its reader calls it a stand-in, or else the error."""

    digest: str = ""
    is_marked: bool = False
    error: str = ""


def data_keys(planned: Input, source: Source, results: Path, stores: Sequence[Path] = ()) -> DataKeys:
    """Identify a data set that has a download. The official content gets the download's key from any file.

    Runs with earlier keys are looked for in the project's folder ``results``, and in the results folders ``stores``.
    """
    of_file = stored_file_identity(planned, source, results) if source.local else ""
    if not source.local or source.is_official_copy:
        return _keys(planned, source, source.official_identity, of_file, results, stores)
    whole = _as_read(planned)
    decoded = _decode_once(whole, source)
    has_options = whole.spec["dataset"].keys() != {"kind"}  # they may change what the official files decode to
    copy = LocalCopy(decoded.digest, "" if has_options else source.entry.get("content", ""))
    checked = replace(planned, spec={**planned.spec, COPY: asdict(copy)})
    if decoded.error:  # its job fails with the same error, which costs only the runs that need this source
        path = input_path(planned, of_file or source.identity)
        return DataKeys(checked, (path,), f"local: {source.name}: cannot be decoded: {decoded.error}")
    identity = source.official_identity if copy.is_official else f"content {copy.digest}"
    keys = replace(_keys(planned, source, identity, of_file, results, stores), planned=checked)
    if keys.files and copy.official and not copy.is_official and not decoded.is_marked:
        note = f"local: {source.name}: not the official content, but stored runs of earlier releases do not say so"
        return replace(keys, note=note)
    return keys


def _keys(
    planned: Input, source: Source, identity: str, of_file: str, results: Path, stores: Sequence[Path]
) -> DataKeys:
    """Return the keys of some content. The file's identity is remembered, so that other files find its runs too."""
    folder = _cache_file("files with the content", source.name, identity)
    if of_file:
        remembered(folder / f"{_cache_file(of_file).name}.txt", lambda: of_file)
    earlier = [of_file, *(file.read_text(encoding="utf-8") for file in sorted(folder.glob("*.txt")))]
    for root in (results, *stores):
        earlier += [each.file for each in known_files(root) if (each.source, each.content) == (source.name, identity)]
    earlier += [stored_file_identity(planned, source, root) for root in stores if source.local]
    path = input_path(planned, identity)
    files = [
        KnownFile(source.name, identity, each, input_path(planned, each), path)
        for each in dict.fromkeys(earlier)
        if each not in ("", identity)
    ]
    return DataKeys(planned, (path, *(each.path for each in files)), files=tuple(files), content=identity)


def _as_read(planned: Input) -> Input:
    """Return the data set as its reader gives it, so that all image sizes and normalisations share one digest."""
    return replace(planned, spec={"dataset": components.own_settings("dataset", planned.spec["dataset"])})


def _decode_once(planned: Input, source: Source) -> _Decoded:
    # The path covers the reader's code and options. A new release may read a file that this one refuses.
    file = _cache_file("content", source.identity, input_path(planned), __version__)
    return _Decoded(**json.loads(remembered(file, lambda: json.dumps(asdict(_decode(planned, source))))))


def _decode(planned: Input, source: Source) -> _Decoded:
    from outagefl.data.image_data import read_checked  # noqa: PLC0415 (keeps NumPy out of later planning)

    print(f"Reading the local copy of {source.name} to identify its content.", file=sys.stderr)
    try:
        data = read_checked(planned.spec["dataset"], source.local)
        decoded = _Decoded(data.digest(), any(map(marks_stand_in, data.notes)))
    except OutageflError as error:
        decoded = _Decoded(error=str(error))
    except MemoryError:  # a cluster's job may have more memory than the machine that plans
        decoded = _Decoded(error=f"{source.local}: too little memory; delete {CACHE} to try again")
    except OSError as error:  # it may pass, so it is not remembered
        raise DataError(f"config: local: {source.local}: cannot be read ({error})") from error
    if replace(source).identity != source.identity:  # a new Source looks at the files again
        raise DataError(f"config: local: {source.local}: changed while it was read; run the command again")
    return decoded


def _cache_file(*question: str) -> Path:
    return CACHE / hashlib.sha256(json.dumps(question).encode()).hexdigest()
