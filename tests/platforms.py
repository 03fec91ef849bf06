"""What differs between the systems that the tests run on."""

import shutil
import sys

import pytest

IS_LINUX = sys.platform == "linux"


def needs_linux(what: str) -> pytest.MarkDecorator:
    """Skip elsewhere, and say what the test takes from Linux."""
    return pytest.mark.skipif(not IS_LINUX, reason=f"needs Linux for {what}")


def time_limit(seconds: int) -> list[str]:
    """The words before a command that end it and its children in time; none on macOS, which lacks the program."""
    return ["timeout", "-k", "5", str(seconds)] if shutil.which("timeout") else []
