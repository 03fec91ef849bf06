"""A linear classifier."""

import math

from torch import nn


def build(sample_shape, classes):
    return nn.Sequential(nn.Flatten(), nn.Linear(math.prod(sample_shape), classes))
