"""Read a text matrix of speeds, with a row for each device."""

import numpy as np


def read(source):
    return np.loadtxt(source, ndmin=2)
