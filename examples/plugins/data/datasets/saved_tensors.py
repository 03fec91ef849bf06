"""Read a pair of samples and labels that ``torch.save`` wrote."""

import torch

from outagefl.api import from_torch


def read(source):
    return from_torch(torch.utils.data.TensorDataset(*torch.load(source)))
