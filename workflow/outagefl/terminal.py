"""Text in a locale that lacks some characters, such as ``LC_ALL=C``."""

import codecs
import io
import os
import sys
from contextlib import suppress
from pathlib import Path

from anyascii import anyascii

TRANSLITERATE = "outagefl.transliterate"


def print_any_text() -> None:
    """From now on transliterate what the encoding of stdout or stderr lacks: ``Zoe +- 2`` for ``Zoë ± 2``."""
    codecs.register_error(TRANSLITERATE, _transliterate)
    for stream in (sys.stdout, sys.stderr):
        if isinstance(stream, io.TextIOWrapper) and codecs.lookup(stream.encoding).name != "utf-8":
            with suppress(OSError):  # it seeks last of all, in vain where a file was redirected to a pipe
                stream.reconfigure(errors=TRANSLITERATE)


def _transliterate(error: UnicodeError) -> tuple[str, int]:
    if not isinstance(error, UnicodeEncodeError):
        raise error
    return anyascii(error.object[error.start : error.end]) or "?", error.end


def allow_any_file_name() -> None:
    """Where file names are ASCII to Python, start the command again in UTF-8 mode, which its jobs inherit.

    Else no path with another character could be opened. A program that only calls ``main`` is left alone.
    """
    is_command = any(Path(word).name == "outagefl" for word in sys.orig_argv[1:3])
    if is_command and sys.getfilesystemencoding() == "ascii":
        environment = {"PYTHONIOENCODING": "ascii:backslashreplace", **os.environ, "PYTHONUTF8": "1"}
        os.execve(sys.executable, [sys.executable, "-X", "utf8", *sys.orig_argv[1:]], environment)
