"""A lock that admits only one workflow at a time to a results folder."""

import os
import pwd
import socket
import sys
from datetime import datetime
from pathlib import Path
from typing import TextIO

from outagefl.errors import DataError
from outagefl.files import lock

_held_locks: dict[Path, TextIO] = {}  # these files stay open, and so locked, until this process ends


def check_folders(root: Path, notes: Path = Path(".snakemake")) -> None:
    """Check the two folders that the workflow writes to.

    Args:
        root: The results folder, which need not exist yet.
        notes: The folder in which Snakemake keeps its metadata.

    Raises:
        DataError: ``root`` is a file, or ``notes`` cannot be written.
    """
    if root.exists() and not root.is_dir():
        raise DataError(f"{root}: expected a folder for the results, found a file; move it: mv {root} {root}.old")
    if not os.access(place := notes if notes.exists() else notes.parent, os.W_OK):
        owner = _user_name(place.stat().st_uid)
        raise DataError(
            f"{notes.absolute()}: cannot be written (it belongs to {owner}), and Snakemake keeps its metadata there"
        )


def lock_results(root: Path) -> None:
    """Lock the results folder, or exit with one line that says who holds the lock or why it cannot be written.

    The kernel releases the lock when the process ends, even if it is killed, so there is never a stale lock to remove.
    The process that holds the lock may call this again.
    """
    file = root / ".workflow.lock"
    if file.absolute() in _held_locks:
        return
    pid, host, now = os.getpid(), socket.gethostname(), datetime.now().strftime("%Y-%m-%d %H:%M:%S")
    holder = f"process {pid} of {_user_name(os.getuid())} on {host} since {now}"
    advice = [f"inspect it on that host: ps -fp {pid}", f"or end it there: kill {pid} (running jobs finish first)"]
    try:
        stream = _open_lock_file(file)
        exclusive = lock(stream, wait=False)
    except BlockingIOError:
        other, *advice = file.read_text(encoding="utf-8").splitlines() or ["another process"]
        sys.exit(f"outagefl: {root}/ is in use by {other}; {', '.join(['wait until it has finished', *advice])}")
    except OSError as error:
        refused = next(path for path in (file, root, root.absolute().parent) if path.exists())
        owner = (
            f"; {refused} belongs to {_user_name(refused.stat().st_uid)}" if isinstance(error, PermissionError) else ""
        )
        sys.exit(f"outagefl: {root}: the folder for the results cannot be written ({error.strerror}{owner})")
    if not exclusive:
        print(
            f"outagefl: note: {root}/: its file system has no locks: make sure that no other workflow is at work there "
            '(docs/how_to/cluster.md, "When something breaks")',
            file=sys.stderr,
        )
    stream.truncate(0)
    stream.write("\n".join([holder, *advice]))
    stream.flush()
    _held_locks[file.absolute()] = stream


def _open_lock_file(file: Path) -> TextIO:
    """Open the lock file. Raises BlockingIOError if this user cannot write it and another user holds the lock."""
    file.parent.mkdir(parents=True, exist_ok=True)
    try:
        return open(file, "a+", encoding="utf-8")
    except PermissionError:
        if os.access(file, os.R_OK):
            with open(file, encoding="utf-8") as stream:
                lock(stream, wait=False)
        raise


def _user_name(number: int) -> str:
    """Return the name of a user ID, or the number if it has no name, as is common in containers."""
    try:
        return pwd.getpwuid(number).pw_name
    except KeyError:
        return f"user {number}"
