"""Check that the missing downloads have a host that serves them.

The hosts are asked from this machine, because downloads are local jobs on a cluster too.
"""

from collections.abc import Collection, Iterable, Mapping
from concurrent.futures import Future, wait
from pathlib import Path
from threading import Thread
from typing import NamedTuple

import httpx

from outagefl.commands.doctor_checks.protocol import Finding
from outagefl.data.catalog import Source
from outagefl.data.download import MirrorFault, http_client, probe
from outagefl.data.notes import format_count
from outagefl.errors import DataError
from outagefl.execution.cache.plan import Plan
from outagefl.execution.cache.source_needs import SourceNeeds
from outagefl.execution.project import Project
from outagefl.study.formats.sources import Download, File

DEADLINE_SECONDS = 20.0  # for all hosts together


class Address(NamedTuple):
    """A URL, and the checksum of the file that is expected there."""

    url: str
    checksum: str


Faults = Mapping[Address, MirrorFault]


def check_hosts(project: Project, plan: Plan) -> list[Finding]:
    """Return a finding for each source that the plan has yet to download. No host is asked if ``offline`` is set."""
    if project.config.offline:
        return []
    needs = project.source_needs(plan)
    of_sources = {name: _missing_files(plan.sources[name]) for name in sorted(needs.unprepared)}
    missing = {name: files for name, files in of_sources.items() if files}
    if not missing:
        return []
    downloads = [each for files in missing.values() for each in _with_members(files)]
    try:
        faults = _ask_hosts(downloads)
    except DataError as error:
        return [Finding("hosts", "failed", str(error))]
    return [_judge(name, files, faults, needs) for name, files in missing.items()]


def _missing_files(source: Source) -> list[File]:
    return [File.model_validate(entry) for path, entry in source.downloads.items() if not Path(path).exists()]


def _with_members(files: Iterable[File]) -> list[Download]:
    return [each for file in files for each in (file, *(file.members or ()))]


def _addresses(file: Download) -> list[Address]:
    return [Address(url, file.checksum) for url in file.urls]


def _ask_hosts(files: Iterable[Download]) -> Faults:
    """Probe all addresses of the files side by side, and return the faults of those that have one."""
    wanted = {address: file for file in files for address in _addresses(file)}
    silence = MirrorFault(f"has not sent the first bytes within {DEADLINE_SECONDS:g} s")
    with http_client() as client:
        probes = {address: _start_probe(client, address.url, file) for address, file in wanted.items()}
        ended, _ = wait(probes.values(), DEADLINE_SECONDS)
    outcomes = {address: each.result() if each in ended else silence for address, each in probes.items()}
    return {address: fault for address, fault in outcomes.items() if fault}


def _start_probe(client: httpx.Client, url: str, file: Download) -> Future[MirrorFault | None]:
    """Probe in a daemon thread. A thread pool would keep the command alive while a name server or a host hangs."""
    outcome: Future[MirrorFault | None] = Future()

    def work() -> None:
        try:
            outcome.set_result(probe(client, url, file))
        except Exception as error:  # the main thread raises it
            outcome.set_exception(error)

    Thread(target=work, daemon=True).start()
    return outcome


def _judge(source: str, files: list[File], faults: Faults, needs: SourceNeeds) -> Finding:
    """Judge one source. A dead mirror is only mentioned if another one serves the same file."""
    check = f"hosts, {source}"
    remedy = f"try again later, or give a copy with --local {source}=PATH (docs/reference/data.md)"
    dead = {address for address, fault in faults.items() if not fault.is_busy}
    if lost := _unserved(files, dead):
        found = f"no host serves {_names(lost)}, which costs {_cost(source, needs)}: {_reasons(lost, faults)}"
        return Finding(check, "failed", found, f"the fault may lie with the servers or with your network; {remedy}")
    if delayed := _unserved(files, faults):
        found = f"only a busy host may serve {_names(delayed)}, so the download will wait: {_reasons(delayed, faults)}"
        return Finding(check, "warning", found, remedy)
    if reasons := _reasons(files, faults):
        return Finding(check, "ok", f"every file has a host; note that other mirrors fail: {reasons}")
    return Finding(check, "ok", "every host sends the first bytes")


def _unserved(files: Iterable[File], failing: Collection[Address]) -> list[File]:
    return [file for file in files if not _is_served(file, failing)]


def _is_served(file: Download, failing: Collection[Address]) -> bool:
    """Return whether a file has an address that does not fail, or can be packed from members that have one."""
    if any(address not in failing for address in _addresses(file)):
        return True
    members = file.members if isinstance(file, File) else None
    return members is not None and all(_is_served(member, failing) for member in members)


def _names(files: Iterable[File]) -> str:
    return ", ".join(file.name for file in files)


def _reasons(files: Iterable[File], faults: Faults) -> str:
    """List the faults at the addresses of some files. A host that fails alike for several files is named once."""
    addresses = [address for file in _with_members(files) for address in _addresses(file)]
    reasons = [f"{_host(address.url)} ({faults[address].reason})" for address in addresses if address in faults]
    return ", ".join(dict.fromkeys(reasons))


def _host(url: str) -> str:
    """Return a URL's host and port without any password. Unlike a parser, this also accepts an invalid URL."""
    authority = url.split("/")[2]
    return authority.rpartition("@")[2]


def _cost(source: str, needs: SourceNeeds) -> str:
    if lost := needs.lost_without([source]):
        return f"{len(lost):,} of {format_count(len(needs.of_runs), 'missing run')}"
    return "its rows in the results that need no training"
