"""The kinds of targets that a data set may hold. ``simulation.objective`` has their types and shapes."""

from typing import Literal, TypeAlias

Targets: TypeAlias = Literal["classes", "numbers", "tokens"]

NO_TARGET = -100  # stands at positions of a sequence that do not count; PyTorch's cross-entropy ignores it
