"""Smaller images, for the option ``image_size`` of every data set."""

import numpy as np
from numpy.typing import NDArray

BLOCK = 1 << 22  # pixels converted to floats at a time


def shrunk(images: NDArray[np.uint8], size: int) -> NDArray[np.uint8]:
    """Images (n, height, width, channels) as (n, size, size, channels): each pixel is the mean of the area it covers.

    The sums are whole numbers, so every machine gives the same pixels.
    """
    count, height, width, channels = images.shape
    rows = _overlaps(height, size)
    columns = _overlaps(width, size)
    small = np.empty((count, size, size, channels), dtype=np.uint8)
    at_once = max(1, BLOCK // (height * width * channels))
    for start in range(0, count, at_once):
        planes = images[start : start + at_once].transpose(0, 3, 1, 2).astype(np.float64)
        means = rows @ planes @ columns.T / (height * width)
        small[start : start + at_once] = means.round().transpose(0, 2, 3, 1)
    return small


def _overlaps(old: int, new: int) -> NDArray[np.float64]:
    """How much of each old pixel lies in each new one, (new, old), along a side of old × new units."""
    new_edges = np.arange(new + 1.0)[:, None] * old
    old_edges = np.arange(old + 1.0) * new
    overlaps = np.minimum(new_edges[1:], old_edges[1:]) - np.maximum(new_edges[:-1], old_edges[:-1])
    return np.asarray(overlaps.clip(min=0))
