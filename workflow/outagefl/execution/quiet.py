"""Run a plug-in's code on trial, so that it leaves no trace."""

import io
import logging
import sys
import warnings
from collections.abc import Iterator
from contextlib import contextmanager, redirect_stdout


@contextmanager
def quietly() -> Iterator[None]:
    """Keep logs, warnings and prints out of the report, and Python's byte code out of the plug-ins' folders."""
    wrote_no_byte_code, sys.dont_write_bytecode = sys.dont_write_bytecode, True
    logging.disable(logging.WARNING)
    try:
        with redirect_stdout(io.StringIO()), warnings.catch_warnings(action="ignore"):
            yield
    finally:
        logging.disable(logging.NOTSET)
        sys.dont_write_bytecode = wrote_no_byte_code
