"""A small vision transformer, written as a user would write it: a module with its own ``forward``."""

from __future__ import annotations

import torch
from torch import Tensor, nn

PATCH, WIDTH, HEADS, BLOCKS = 4, 64, 4, 2


class Transformer(nn.Module):
    """Embeds patches of 4×4 pixels, passes them through PyTorch's encoder layers, and classifies their mean."""

    def __init__(self, shape: tuple[int, int, int], classes: int, dropout: float) -> None:
        super().__init__()
        height, width, channels = shape
        self.position = nn.Parameter(0.02 * torch.randn(height * width // PATCH**2, WIDTH))
        self.embed = nn.Conv2d(channels, WIDTH, PATCH, stride=PATCH)
        blocks = (nn.TransformerEncoderLayer(WIDTH, HEADS, 4 * WIDTH, dropout, batch_first=True) for _ in range(BLOCKS))
        self.blocks = nn.Sequential(*blocks)
        self.head = nn.Linear(WIDTH, classes)

    def forward(self, images: Tensor) -> Tensor:
        """Images (B, C, H, W) → logits."""
        tokens = self.embed(images).flatten(2).transpose(1, 2) + self.position
        return self.head(self.blocks(tokens).mean(dim=1))  # type: ignore[no-any-return]
