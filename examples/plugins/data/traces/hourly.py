"""Read a text matrix of states, with a row for each hour."""

import numpy as np

from outagefl.api import Trace


def read(source):
    return Trace(np.loadtxt(source, dtype=np.int8), slot_minutes=60, start=None, counts={})
