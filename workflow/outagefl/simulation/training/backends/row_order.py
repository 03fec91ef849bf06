"""Convert between a row, whose parameters are in the order of declaration, and the kernels' order of use."""

from itertools import accumulate, pairwise

import torch
from torch import Tensor, nn

from outagefl.errors import InputError
from outagefl.simulation.training.backends.interface import Term
from outagefl.simulation.training.proximal import Proximal
from outagefl.simulation.training.recognition.chain import Chain


class RowOrder:
    """Reorders the last dimension of models and optimiser states. If the two orders agree, it copies nothing."""

    def __init__(self, module: nn.Module, chain: Chain) -> None:
        sizes = {name: each.numel() for name, each in module.named_parameters()}
        bounds = dict(zip(sizes, pairwise(accumulate(sizes.values(), initial=0)), strict=True))
        self._length = sum(sizes.values())
        self._stretches: list[slice] = []  # of a row, in the kernels' order
        for name in chain.names:
            start, stop = bounds[name]
            if self._stretches and self._stretches[-1].stop == start:
                start = self._stretches.pop().start
            self._stretches.append(slice(start, stop))
        self._agree = len(self._stretches) == 1

    def for_kernels(self, name: str, values: Tensor) -> Tensor:
        """Return values (…, p) in the kernels' order, and contiguous. ``name`` is for the error message."""
        if self._agree or not values.numel():
            return values.contiguous()
        if values.shape[-1:] != (self._length,):
            raise InputError(f"{name}: found shape {tuple(values.shape)}, expected rows of {self._length} numbers")
        return torch.cat([values[..., stretch] for stretch in self._stretches], dim=-1)

    def copy_back(self, values: Tensor, row: Tensor) -> Tensor:
        """Undo ``for_kernels``: write the values into ``row``, and return it."""
        parts = values.split([stretch.stop - stretch.start for stretch in self._stretches], dim=-1)
        for stretch, part in zip(self._stretches, parts, strict=True):
            row[..., stretch] = part
        return row

    def term_for_kernels(self, term: Term | None) -> Term | None:
        """Return a rule's gradient term as one that takes and returns the kernels' order."""
        if term is None or self._agree:
            return term
        if isinstance(term, Proximal):
            return Proximal(term.mu, self.for_kernels("term", term.anchor))
        return lambda model: self.for_kernels("term", term(self.copy_back(model, torch.empty_like(model))))
