"""The doctor's check of download hosts. Every address is that of a server which the test starts."""

import hashlib
import os
from pathlib import Path

import pytest
import yaml

from outagefl.__main__ import command_line
from outagefl.commands.common.launch import prepare
from outagefl.commands.doctor_checks import dispatch, hosts
from outagefl.data import download
from outagefl.study.formats.sources import Download
from tests.support.mirrors import CONTENT, SHA256, Answer, mirrors

SIZE = {"bytes": len(CONTENT)}
AT_MOST = {"bytes_at_most": len(CONTENT)}
PAGE = b"\n<!DOCTYPE html><html>" + b"Please log in. " * 1000
SERVED = "every host sends the first bytes"


@pytest.fixture(autouse=True)
def _only_own_servers(tmp_path, monkeypatch, no_plugins):
    def probe(client, url, file):
        assert "://127.0.0.1:" in url
        return download.probe(client, url, file)

    monkeypatch.chdir(tmp_path)
    monkeypatch.setattr(hosts, "probe", probe)
    for name in list(os.environ):
        if name.upper() in download.ENVIRONMENT:
            monkeypatch.delenv(name)


@pytest.fixture
def mirror():
    with mirrors() as start:
        yield start


def entry(*servers, name="file", size=SIZE, **others):
    urls = [getattr(server, "url", server) for server in servers]
    return {"name": name, "urls": urls, "checksum": SHA256, **size, **others}


def fault_of(server, **changes):
    file = Download(**entry(server, **changes))
    with download.http_client() as client:
        return download.probe(client, file.urls[0], file)


def arguments_for(files, *flags):
    """Write a study of four runs, of which two need these files as their source ``svhn``."""
    study = yaml.safe_load((dispatch.STUDIES / "doctor_server" / "study.yaml").read_bytes())
    study["seeds"] = 2
    study["experiments"]["main"]["methods"] = study["experiments"]["main"]["methods"][:1]
    study["experiments"]["main"]["factors"] = {"dataset": ["digits", "svhn"]}
    images = {"shape": [32, 32, 3], "classes": 10, "train": 1000, "test": 1000}
    source = {"title": "SVHN", "files": files, "images": images, "licence": "none", "citation": "none"}
    Path("mine").mkdir(exist_ok=True)
    Path("mine/study.yaml").write_text(yaml.safe_dump(study))
    Path("mine/sources.yaml").write_text(yaml.safe_dump({"svhn": source}))
    return command_line().parse_args(["doctor", "--study", "./mine", *flags])


def findings(files, *flags):
    project = prepare(arguments_for(files, *flags)).project
    return hosts.check_hosts(project, project.plan())


def test_a_sound_host_sends_only_the_first_bytes(mirror):
    server = mirror()
    assert fault_of(server.url.replace("/file", "/moved")) is None
    assert server.sent == download.FIRST_BYTES


@pytest.mark.parametrize("size", [SIZE, AT_MOST], ids=["size known", "size unknown"])
@pytest.mark.parametrize("faults", [["ignores range"], [416, "stall"], [503]], ids=str)
def test_a_host_that_a_download_could_use_is_live(mirror, faults, size):
    """A server that stalls never sends the second half, so the probe cannot have waited for the whole file."""
    assert fault_of(mirror(*faults), size=size) is None


@pytest.mark.parametrize("size", [SIZE, AT_MOST], ids=["size known", "size unknown"])
@pytest.mark.parametrize(
    ("answer", "reason"),
    [
        (404, "404 Not Found"),
        (503, "503 Service Unavailable"),
        (Answer(429, {"Retry-After": "7200"}), "asks to wait 120 minutes"),
        (Answer(200, {"Content-Type": "text/html"}, PAGE), "web page"),
        (Answer(200, {}, PAGE), "web page"),
        (Answer(200, {}, b'{"error": "moved"}'), "18 bytes that are not the file"),
        (Answer(200, {}), "0 bytes that are not the file"),
        (Answer(206, {"Content-Range": "bytes 0-1023/300001"}, CONTENT[:1024]), "offers 300001 bytes"),
    ],
    ids=["absent", "down", "closed for hours", "page", "page without type", "short text", "empty", "another file"],
)
def test_a_host_that_sends_something_else_is_dead(mirror, answer, reason, size):
    fault = fault_of(mirror(answer, always=True), size=size)
    assert reason in fault.reason
    assert not fault.is_busy


def test_a_redirect_loop_is_dead(mirror):
    assert "redirects" in fault_of(mirror().url.replace("/file", "/loop")).reason


def test_a_tiny_file_and_one_that_is_labelled_as_a_page_are_served(mirror):
    checksum = f"md5:{hashlib.md5(b'tiny').hexdigest()}"
    assert fault_of(mirror(content=b"tiny"), size=AT_MOST, checksum=checksum) is None
    headers = {"Content-Type": "text/html", "Content-Range": f"bytes 0-1023/{len(CONTENT)}"}
    assert fault_of(mirror(Answer(206, headers, CONTENT[:1024]), 404)) is None


def test_a_dead_mirror_beside_a_live_one_is_a_note(mirror):
    dead, live = mirror(404, always=True), mirror()
    [finding] = findings([entry(dead, live), entry(f"{dead.url}2", f"{live.url}2", name="second")])
    assert (finding.check, finding.verdict, finding.remedy) == ("hosts, svhn", "ok", "")
    assert finding.found.endswith(f"other mirrors fail: 127.0.0.1:{dead.server_port} (404 Not Found)")


def test_a_file_without_a_host_fails_the_doctor_with_its_cost_and_remedy(mirror, monkeypatch, capsys):
    monkeypatch.setattr(dispatch, "run_workflow", lambda *_: print("the jobs begin") or 0)
    arguments = arguments_for([entry(mirror()), entry(mirror(404, always=True), name="second")])
    assert arguments.execute(arguments) == 1
    early, late = capsys.readouterr().out.split("the jobs begin")
    assert "Some data cannot be downloaded" in early
    assert "failed   hosts, svhn  no host serves second, which costs 2 of 4 missing runs: 127.0.0.1:" in late
    assert "--local svhn=PATH" in late


def test_hosts_that_hang_or_drip_are_all_asked_before_one_deadline(mirror, monkeypatch):
    monkeypatch.setattr(hosts, "DEADLINE_SECONDS", 1.5)
    servers = [mirror("late 404"), mirror("late 404"), mirror(416, "drip")]
    [finding] = findings([entry(*servers)])
    assert finding.verdict == "failed"
    assert finding.found.count("has not sent the first bytes within 1.5 s") == 3
    assert all(server.ranges for server in servers)


@pytest.mark.parametrize("answer", [429, Answer(503, {"Retry-After": "60"})], ids=["429", "503"])
def test_a_busy_host_is_a_warning_because_a_download_waits(mirror, answer):
    [finding] = findings([entry(mirror(404, always=True), mirror(answer, always=True))])
    assert finding.verdict == "warning"


@pytest.mark.parametrize(("fault", "verdict"), [(None, "ok"), (404, "failed")])
def test_a_zip_file_may_be_served_by_all_its_members(mirror, fault, verdict):
    members = [entry(mirror(), name="a"), entry(mirror(fault, always=True), name="b")]
    [finding] = findings([entry(mirror(404, always=True), members=members)])
    assert finding.verdict == verdict


def test_no_host_is_asked_when_offline_or_for_a_file_that_is_here(mirror):
    first, second = mirror(), mirror()
    files = [entry(first), entry(second, name="second")]
    assert findings(files, "--offline") == []
    Path("copy").mkdir()
    Path("copy/file").write_bytes(CONTENT)
    assert findings(files, "--local", "svhn=copy") == []
    Path("resources/svhn").mkdir(parents=True)
    Path("resources/svhn/file").write_bytes(CONTENT)
    assert [finding.found for finding in findings(files)] == [SERVED]
    Path("resources/svhn/second").write_bytes(CONTENT)
    assert findings(files) == []
    assert (len(first.ranges), len(second.ranges)) == (0, 1)


def test_the_proxy_and_certificates_of_downloads_are_used(mirror, monkeypatch):
    server, proxy = mirror(404, always=True), mirror()
    monkeypatch.setenv("HTTP_PROXY", proxy.url.removesuffix("/file"))
    assert [finding.found for finding in findings([entry(server)])] == [SERVED]
    assert not server.ranges
    monkeypatch.setenv("SSL_CERT_FILE", "absent.pem")
    [finding] = findings([entry(server)])
    assert finding.verdict == "failed"
    assert "SSL_CERT_FILE" in finding.found
