"""Downloads that survive unreliable networks and never leave a wrong file under the final name.

An interrupted download resumes where it stopped, from any mirror. The content is written to a ``.part`` file, which is
renamed only after its checksum has been verified.
"""

import logging
import os
import re
import time
from collections.abc import Iterable, Mapping, Sequence
from contextlib import AbstractContextManager
from dataclasses import dataclass
from email.utils import mktime_tz, parsedate_tz
from pathlib import Path
from tempfile import TemporaryDirectory
from typing import Any
from zipfile import ZipFile, ZipInfo

import httpx
from httpx import codes
from tenacity import RetryCallState, Retrying, retry_if_exception_type

from outagefl.data.catalog import verify, verify_download
from outagefl.errors import DataError
from outagefl.files import locked
from outagefl.study.formats.sources import Download, File

log = logging.getLogger(__name__)

ATTEMPTS = 4  # consecutive attempts without progress, per mirror
PROGRESS = 20_000  # bytes that count as progress; more than a connection delivers before it is dropped as too slow
FIRST_WAIT_SECONDS = 1.0  # wait before the second attempt; it doubles with each attempt without progress
LONGEST_WAIT_SECONDS = 600.0  # the longest wait that a server may ask for
SILENCE_SECONDS = 30.0  # timeout for a server that sends nothing
REPORT_SECONDS = 10.0  # interval between progress messages
SLOWEST = 1000  # bytes per second over one such interval; a slower connection is dropped and reopened
SLOW = 200_000  # bytes per second below which the other mirrors are tried
FIRST_BYTES = 1024  # how much of a file ``probe`` reads
PAGE_START = re.compile(rb"(\xef\xbb\xbf)?\s*<(!doctype html|html|head)", re.IGNORECASE)
WEB_PAGE = "sends a web page in place of the file"
CERTIFICATES = ("SSL_CERT_FILE", "SSL_CERT_DIR")
# The environment variables that httpx reads.
ENVIRONMENT = ("HTTP_PROXY", "HTTPS_PROXY", "ALL_PROXY", "NO_PROXY", *CERTIFICATES)


class _TransientError(Exception):
    """A failure that is worth retrying. A server that ``is_busy`` may have asked us to wait for ``seconds``."""

    def __init__(self, reason: str, seconds: float = 0, *, is_busy: bool = False) -> None:
        super().__init__(reason)
        self.seconds = seconds
        self.is_busy = is_busy


class _SlowError(Exception):
    """A mirror sends only ``speed`` bytes per second, and another mirror may be faster."""

    def __init__(self, speed: float) -> None:
        super().__init__(f"sends only {speed / 1000:.0f} kB/s")
        self.speed = speed


@dataclass(frozen=True)
class MirrorFault:
    """Why a mirror does not serve a file. If it ``is_busy``, it has asked us to come back, as a download would."""

    reason: str
    is_busy: bool = False


RETRYABLE_ERRORS = (_TransientError, httpx.TimeoutException, httpx.NetworkError, httpx.ProtocolError, httpx.ProxyError)


def fetch(file: File | Mapping[str, Any], target: Path, *, offline: bool = False) -> None:
    """Download a file from the first mirror that serves the right content.

    A target that already exists is only verified. If several processes need the same target, one downloads it and the
    others wait. After a failure, the next call resumes from the partial file unless that is damaged.

    Args:
        file: The file's entry in the catalog, as a model or a mapping. It gives the ``urls`` of the mirrors in order,
            the ``checksum``, and either ``bytes`` or ``bytes_at_most``. If no mirror serves a zip file, it is packed
            from its ``members``.
        target: The final path of the file.
        offline: Whether to forbid network access.

    Raises:
        DataError: If the target is missing while offline, has the wrong checksum, or no mirror could serve it. The
            message names each URL, its failure and the remedy.
    """
    if not isinstance(file, File):
        file = File.model_construct(**file)  # the catalog was validated when it was read
    members = [dict(each) for each in file.members or ()]
    remedy = (
        "give a copy that you have with --local SOURCE=PATH or the key `local` (forms: docs/reference/data.md), "
        f"or put the file at {target}"
    )
    if offline and not target.exists():
        raise DataError(f"{target}: missing, and `offline: true` forbids downloading {file.urls[0]}; {remedy}")
    if not target.exists():
        part = target.with_name(f"{target.name}.part")
        try:
            with http_client() as client, locked(target.with_name(f"{target.name}.lock")):
                if not target.exists():  # another process may have fetched it meanwhile
                    faults = _try_mirrors(client, file, part)
                    if faults and members:
                        of_members = _pack_members(client, members, part)
                        faults = f"{faults}; {of_members}" if of_members else ""
                    if faults:
                        raise DataError(
                            f"{target}: no mirror could serve it ({faults}). The fault may lie with the servers or "
                            f"with your network; try again later, or {remedy}"
                        )
                    os.replace(part, target)
        except OSError as error:
            raise DataError(f"{part}: the download failed: {error}") from error
    verify_download(target, file.checksum, members)


def probe(client: httpx.Client, url: str, file: Download) -> MirrorFault | None:
    """Ask a mirror for the first bytes of a file. Return its fault, or None if it seems to serve the file."""
    fault = None
    # The second request is a download's own, because a mirror may refuse ranges or fail only once.
    for byte_range in (f"0-{FIRST_BYTES - 1}", ""):
        try:
            with _request(client, url, byte_range) as response:
                _require_start_of_file(response, file)
            return None
        except (_TransientError, DataError, httpx.HTTPError, httpx.InvalidURL) as error:
            fault = MirrorFault(_reason(error), isinstance(error, _TransientError) and error.is_busy)
    return fault


def _require_start_of_file(response: httpx.Response, file: Download) -> None:
    """Raise an error if the status, the headers or the first bytes of a response show that it is not the file."""
    _require_success(response)
    is_part = response.status_code == codes.PARTIAL_CONTENT
    length = response.headers.get("Content-Range" if is_part else "Content-Length", "").rpartition("/")[2]
    offered = int(length) if length.isdecimal() else None
    _require_plausible(response, offered, file)
    start = next(response.iter_raw(FIRST_BYTES), b"")
    if len(start) < FIRST_BYTES:  # this is all that the mirror has, so the checksum can decide
        if not _has_checksum(start, file.checksum):
            raise DataError(f"sends {len(start)} bytes that are not the file")
    elif PAGE_START.match(start) and not _is_exact_size(offered, file):
        raise DataError(WEB_PAGE)


def _has_checksum(content: bytes, checksum: str) -> bool:
    with TemporaryDirectory() as folder:
        path = Path(folder, "content")
        path.write_bytes(content)
        try:
            verify(path, checksum)
        except DataError:
            return False
    return True


def _pack_members(client: httpx.Client, members: Sequence[Mapping[str, Any]], part: Path) -> str:
    """Download the members of a zip file, and pack them in place of its partial file. Return any mirrors' failures."""
    paths = {each["name"]: part.with_name(f"{each['name']}.part") for each in members}
    for each in members:
        if faults := _try_mirrors(client, File.model_construct(**each), paths[each["name"]]):
            return faults
    with ZipFile(part, "w") as archive:
        for name, path in paths.items():
            archive.writestr(ZipInfo(name), path.read_bytes())
            path.unlink()
    return ""


def http_client() -> httpx.Client:
    """Return a client with the environment's proxies and certificates. Raise DataError if these do not work."""
    try:
        trusted = httpx.create_ssl_context()  # the certificates that the environment names, or else certifi's
        if not any(map(os.environ.get, CERTIFICATES)):
            trusted.load_default_certs()
        return httpx.Client(follow_redirects=True, timeout=SILENCE_SECONDS, verify=trusted)
    except (ImportError, ValueError, OSError, httpx.InvalidURL) as error:
        variables = [name for name in os.environ if name.upper() in ENVIRONMENT]
        reason = " ".join(str(error).split())
        raise DataError(
            f"the network settings in the environment do not work ({reason}); correct or unset {', '.join(variables)}"
        ) from error


def _try_mirrors(client: httpx.Client, file: File, part: Path) -> str:
    """Complete the partial file by trying one mirror after another.

    Mirrors that were left for being slow get a second turn at the end, the fastest first.

    Returns:
        An empty string on success, and otherwise a description of each mirror's failure.
    """
    untried = list(file.urls)
    speeds: dict[str, float] = {}
    faults = []
    while untried or speeds:
        has_alternative = bool(untried) and len(untried) + len(speeds) > 1
        url = untried.pop(0) if untried else max(speeds, key=speeds.__getitem__)
        speeds.pop(url, None)
        policy = _RetryPolicy(url, part)
        retrying = Retrying(
            retry=retry_if_exception_type(RETRYABLE_ERRORS),
            after=policy.record_attempt,
            stop=policy.should_stop,
            wait=policy.wait_seconds,
            before_sleep=policy.log_retry,
            reraise=True,
        )
        try:
            retrying(_Transfer(client, url, file, part, has_alternative).complete)
            return ""
        except _SlowError as error:
            speeds[url] = error.speed
            log.warning("%s: %s; looking for a faster mirror", url, error)
        except (_TransientError, DataError, httpx.HTTPError, httpx.InvalidURL) as error:
            faults.append(f"{url}: {_reason(error)}")
            log.warning("gave up %s", faults[-1])
    return "; ".join(faults)


class _RetryPolicy:
    """Decides whether and when to retry a mirror.

    The retry count is reset only when the partial file grows past its previous maximum size. A mirror that keeps
    restarting from the beginning therefore cannot be retried forever.
    """

    def __init__(self, url: str, part: Path) -> None:
        self._url = url
        self._part = part
        self._largest_size = _size(part)
        self._failures = 0
        self._error: BaseException | None = None

    def record_attempt(self, state: RetryCallState) -> None:
        size = _size(self._part)
        self._failures = 0 if size >= self._largest_size + PROGRESS else self._failures + 1
        self._largest_size = max(self._largest_size, size)
        self._error = state.outcome.exception() if state.outcome else None

    def should_stop(self, _: RetryCallState) -> bool:
        return self._failures >= ATTEMPTS or _is_certificate_error(self._error)

    def wait_seconds(self, _: RetryCallState) -> float:
        asked = self._error.seconds if isinstance(self._error, _TransientError) else 0
        return max(asked, FIRST_WAIT_SECONDS * 2.0 ** max(self._failures - 1, 0))

    def log_retry(self, state: RetryCallState) -> None:
        log.warning("%s: %s; trying again in %.1f s", self._url, _reason(self._error), state.upcoming_sleep)


@dataclass(frozen=True)
class _Transfer:
    """The download of one file from one mirror. If ``has_alternative``, a slow mirror is left for another one."""

    client: httpx.Client
    url: str
    file: File
    part: Path
    has_alternative: bool

    @property
    def _size_limit(self) -> int:
        return _size_limit(self.file)

    def complete(self) -> None:
        """Complete and verify the partial file.

        The errors in ``MAY_PASS`` are worth retrying. A DataError means that the mirror does not have the file.
        """
        restart_path = self.part.with_suffix(".anew")
        restart_path.unlink(missing_ok=True)  # left behind by a killed process
        offset = _size(self.part)
        with self._request(offset) as response:
            status = response.status_code
            if not offset or status not in (codes.PARTIAL_CONTENT, codes.REQUESTED_RANGE_NOT_SATISFIABLE):
                self._restart(response, restart_path if offset else self.part)
                return
            continues = response.headers.get("Content-Range", "").startswith(f"bytes {offset}-")
            if continues:
                self._receive(response, self.part, offset)
        try:
            verify(self.part, self.file.checksum)
        except DataError as error:
            if continues or offset >= self._size_limit:
                self.part.unlink()
                raise _TransientError(f"continued a damaged part ({error})") from error
            # The mirror cannot serve this range. Its file may be the wrong one, so keep the partial file meanwhile.
            with self._request(0) as response:
                self._restart(response, restart_path)

    def _request(self, start: int) -> AbstractContextManager[httpx.Response]:
        return _request(self.client, self.url, f"{start}-" if start else "")

    def _restart(self, response: httpx.Response, path: Path) -> None:
        """Download the whole file to ``path``.

        It replaces the partial file if it is correct, or if it was interrupted after more bytes than that has.
        """
        try:
            self._receive(response, path, 0)
            verify(path, self.file.checksum)
            os.replace(path, self.part)
        except DataError:
            path.unlink(missing_ok=True)
            raise
        finally:
            if _size(path) > _size(self.part):
                os.replace(path, self.part)
            elif path != self.part:
                path.unlink(missing_ok=True)

    def _receive(self, response: httpx.Response, path: Path, offset: int) -> None:
        """Write the response's body after the first ``offset`` bytes, unless its status or headers rule it out."""
        _require_success(response)
        size = self.file.bytes
        offered = offset + int(response.headers["Content-Length"]) if "Content-Length" in response.headers else None
        _require_plausible(response, offered, self.file)
        received = self._append(path, offset, response.iter_raw())
        if size and received < size:
            raise _TransientError(f"ended after {received} of {size} bytes")

    def _append(self, path: Path, offset: int, chunks: Iterable[bytes]) -> int:
        """Write ``chunks`` after the first ``offset`` bytes, log the progress, and return the new size."""
        size_before = size = offset
        begun = reported = time.monotonic()
        with open(path, "ab" if offset else "wb") as stream:
            for chunk in chunks:
                size += len(chunk)
                if size > self._size_limit:
                    stream.truncate(offset)
                    raise DataError(f"sends more than {self._size_limit} bytes, the most expected")
                stream.write(chunk)
                now = time.monotonic()
                if now - reported >= REPORT_SECONDS:
                    speed = (size - size_before) / (now - reported)
                    log.info(
                        "%s: %.1f of %.1f MB, %.1f MB/s", self.url, size / 1e6, self._size_limit / 1e6, speed / 1e6
                    )
                    if self.has_alternative and speed < SLOW:
                        raise _SlowError(speed)
                    if speed < SLOWEST:
                        raise _TransientError(f"sends less than {SLOWEST} bytes a second")
                    reported = now
                    size_before = size
        log.info("%s: %.1f MB received in %.1f s", self.url, (size - offset) / 1e6, time.monotonic() - begun)
        return size


def _request(client: httpx.Client, url: str, byte_range: str) -> AbstractContextManager[httpx.Response]:
    """Open a response whose body is not read yet. An empty ``byte_range`` asks for the whole file."""
    headers = {"Accept-Encoding": "identity"} | ({"Range": f"bytes={byte_range}"} if byte_range else {})
    return client.stream("GET", url, headers=headers)


def _require_success(response: httpx.Response) -> None:
    if response.status_code in (codes.OK, codes.PARTIAL_CONTENT):
        return
    status = f"{response.status_code} {response.reason_phrase}"
    seconds = _retry_after(response.headers)
    if seconds > LONGEST_WAIT_SECONDS:
        raise DataError(f"{status}, and asks to wait {seconds / 60:.0f} minutes")
    is_busy = bool(seconds) or response.status_code == codes.TOO_MANY_REQUESTS
    if is_busy or response.is_server_error or response.status_code == codes.REQUEST_TIMEOUT:
        raise _TransientError(status, seconds, is_busy=is_busy)
    raise DataError(status)


def _require_plausible(response: httpx.Response, offered: int | None, file: Download) -> None:
    """Raise DataError if the response's type, or the total size that is ``offered``, cannot be that of the file."""
    is_page = response.headers.get("Content-Type", "").lower().startswith("text/html")
    if is_page and not _is_exact_size(offered, file):  # some servers give that type to every file
        raise DataError(WEB_PAGE)
    limit = _size_limit(file)
    if offered is not None and (offered > limit or (file.bytes and offered < file.bytes)):
        raise DataError(f"offers {offered} bytes, expected {'' if file.bytes else 'at most '}{limit}")


def _is_exact_size(offered: int | None, file: Download) -> bool:
    return offered is not None and offered == file.bytes


def _size_limit(file: Download) -> int:
    return file.bytes or file.bytes_at_most or 0


def _retry_after(headers: httpx.Headers) -> float:
    """Return the seconds that a server's Retry-After header asks us to wait, or 0 if it has none.

    The header is a number of seconds or a date. A date is compared with the server's own clock if it sends one.
    """
    asked = headers.get("Retry-After", "")
    if asked.isdecimal():
        return float(asked)
    until = parsedate_tz(asked)
    now = parsedate_tz(headers.get("Date", ""))
    try:
        return max(mktime_tz(until) - (mktime_tz(now) if now else time.time()), 0) if until else 0
    except (ValueError, OverflowError):  # the year is out of range
        return 0


def _is_certificate_error(error: BaseException | None) -> bool:
    return "CERTIFICATE_VERIFY_FAILED" in str(error)


def _reason(error: BaseException | None) -> str:
    if _is_certificate_error(error):
        return (
            f"{error}; either the server's certificate is faulty, or a proxy inspects TLS, in which case "
            "set SSL_CERT_FILE to a PEM file with its root certificate"
        )
    return str(error) or type(error).__name__  # a timeout has no text


def _size(path: Path) -> int:
    return path.stat().st_size if path.exists() else 0
