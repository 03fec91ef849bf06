"""Every source that is downloaded, in its true format: from a server on this machine to the prepared input."""

from __future__ import annotations

import hashlib
import io
import os
import pickle
from collections.abc import Callable
from functools import partial
from pathlib import Path
from typing import Any

import numpy as np
import pytest
import yaml

from outagefl.data import download, image_data
from outagefl.data import trace as traces
from outagefl.data.catalog import sources, verify_download
from outagefl.errors import DataError
from outagefl.execution.cache.keys import INPUTS
from outagefl.execution.cache.plan import make_input
from tests.paths import REPOSITORY
from tests.support.archives import pack
from tests.support.mirrors import Mirror, mirrors
from tests.support.official_files import OFFICIAL
from tests.support.torchvision_files import LABELS, NAMED, official_files
from tests.unit.data.datasets.test_femnist import parquet, rows
from tests.unit.data.traces.test_trace_formats import WINDOW, messages, write_events

CATALOG = REPOSITORY / "config" / "sources.yaml"
DOWNLOADED = {name: source.entry["files"] for name, source in sources(CATALOG, {}).items() if source.downloads}

Files = dict[str, bytes]


def official(kind: str, folder: Path, name: str) -> Files:
    form, members, *_ = OFFICIAL[kind]
    return members if form == "folder" else {name: pack(folder / name, form, members).read_bytes()}


def of_torchvision(kind: str, folder: Path, _: str) -> Files:
    return official_files(kind, folder)


def femnist(folder: Path, name: str) -> Files:
    return {name: parquet(folder / name, rows([3, 4, 5])).read_bytes()}


def flash_matrix(_: Path, name: str) -> Files:
    buffer = io.BytesIO()
    np.save(buffer, np.repeat([[1, np.nan, 0]], 241, axis=0))
    return {name: buffer.getvalue()}


def flash_events(folder: Path, name: str) -> Files:
    text = messages((0, "screen_off"), (0, "battery_charged_on"), (0, "wifi"), (59, "4G"), (90, "5.0%"))
    return {name: write_events(folder / name, a=text, b=messages((-5, "screen_on"), (90, "4.0%"))).read_bytes()}


def flash_timers(_: Path, name: str) -> Files:
    return {name: b'{"1": {"isSuccess": true, "trace_start": 1, "trace_end": 5400, "ready_time": [[9, 3600]]}}'}


def fedscale(_: Path, name: str) -> Files:
    client = {"duration": 7200, "active": [0], "inactive": [3599], "finish_time": 7200, "model": "x"}
    return {name: pickle.dumps({1: client, 2: client | {"active": [3600], "inactive": [7199]}}, 2)}


# source → what it is, its options, what its files hold, and the test labels or states that are to come out
SERVED: dict[str, tuple[str, dict[str, Any], Callable[[Path, str], Files], Any]] = {
    **{kind: ("dataset", {}, partial(official, kind), OFFICIAL[kind].y_test) for kind in OFFICIAL},
    **{kind: ("dataset", {}, partial(of_torchvision, kind), LABELS) for kind in NAMED},
    "femnist": ("dataset", {"test_share": 0.1}, femnist, 3),
    "flash_matrix": ("trace", {}, flash_matrix, [[1, -1, 0]] * 241),
    "flash_events": (
        "trace",
        {**WINDOW, "days": 1 / 12, "clock_tolerance_seconds": 0},
        flash_events,
        [[1, 0], [1, 0], [0, 0], [0, 0]],
    ),
    "flash_timers": ("trace", {"slot_minutes": 30}, flash_timers, [[-1], [1], [0]]),
    "fedscale": ("trace", {"slot_minutes": 30}, fedscale, [[1, 0], [1, 0], [0, 1], [0, 1]]),
}  # fmt: skip


def digest(checksum: str, content: bytes) -> str:
    """The checksum of a content, of the kind of a published one."""
    algorithm = checksum.partition(":")[0]
    if algorithm == "git-blob":
        return f"git-blob:{hashlib.sha1(b'blob %d' % len(content) + bytes(1) + content).hexdigest()}"
    return f"{algorithm}:{hashlib.new(algorithm, content).hexdigest()}"


def catalog_of(files: Files, kind: str, start: Callable[..., Mirror], path: Path) -> Path:
    """The catalog, with the addresses of servers that break off once, sizes and checksums of these files."""
    catalog = yaml.safe_load(CATALOG.read_text())
    for file in catalog[kind]["files"]:
        content = files[file["name"]]
        file["urls"] = [start("cut", content=content).url]
        file.pop("members", None)
        file["checksum"] = digest(file["checksum"], content)
        if "bytes" in file:
            file["bytes"] = len(content)
    path.write_text(yaml.safe_dump(catalog))
    return path


@pytest.mark.slow
@pytest.mark.parametrize("kind", DOWNLOADED)
def test_every_source_goes_from_a_server_to_an_input(tmp_path, monkeypatch, kind):
    what, options, content, expected = SERVED[kind]
    monkeypatch.chdir(tmp_path)
    monkeypatch.setattr(download, "FIRST_WAIT_SECONDS", 0.001)
    (tmp_path / "made").mkdir()
    files = content(tmp_path / "made", DOWNLOADED[kind][0]["name"])
    with mirrors() as start:
        source = sources(catalog_of(files, kind, start, tmp_path / "sources.yaml"), {})[kind]
        for path, file in source.downloads.items():
            download.fetch(file, Path(path))
    target = tmp_path / f"input{INPUTS[what].suffix}"
    needs = {"source": Path(os.path.commonpath(source.paths))}
    make_input(what, {what: {"kind": kind, **options}}, needs, target)
    if what == "trace":
        assert traces.load(target).state.tolist() == expected
    else:
        labels = image_data.load(target).y_test.tolist()
        assert (len(labels) if isinstance(expected, int) else labels) == expected


def test_all_kinds_of_checksum_are_served():
    kinds = {file["checksum"].partition(":")[0] for files in DOWNLOADED.values() for file in files}
    assert kinds == {"md5", "sha256", "git-blob"}


def test_emnist_is_packed_from_its_members_if_its_host_fails_and_keeps_its_identity(tmp_path):
    source = sources(CATALOG, {})["emnist"]
    assert source.identity == "md5:58c8d27c78d21e728a6bc7b3cc06412e"
    contents = {Path(name).name: content for name, content in OFFICIAL["emnist"][1].items()}
    [official] = source.downloads.values()
    target = tmp_path / "resources" / "gzip.zip"
    with mirrors() as start:
        members = []
        for each, faults in zip(official["members"], [(), (), (404,), ()], strict=True):
            content = contents[each["name"]]
            members.append(each | {"urls": [start(*faults, content=content).url], "checksum": digest("md5:", content)})
        file = official | {"urls": [start(404, always=True).url], "members": members}
        with pytest.raises(DataError, match=f"{file['urls'][0]}: 404.*{members[2]['urls'][0]}: 404"):
            download.fetch(file, target)
        assert not target.exists()
        download.fetch(file, target)
    assert not list(target.parent.glob("*.part"))
    assert image_data.read_checked({"kind": "emnist"}, target).test[1].tolist() == OFFICIAL["emnist"].y_test
    with pytest.raises(DataError, match="delete it"):
        verify_download(target, official["checksum"], official["members"])
