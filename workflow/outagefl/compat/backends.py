"""The yes-or-no tests of the fast back ends, which today give a reason by raising ``UnsupportedError``."""

from torch import nn

from outagefl.simulation.training.backends import compiled
from outagefl.simulation.training.backends.interface import Setup
from outagefl.simulation.training.recognition.chain import UnsupportedError, listed_chain


def can_stack(module: nn.Module) -> bool:
    """Return whether a ``Sequential`` can be stacked."""
    try:
        listed_chain(module)
    except UnsupportedError:
        return False
    return True


def can_compile(module: nn.Module) -> bool:
    """Return whether there are kernels for all layers of a ``Sequential``."""
    try:
        compiled.require_kernels(listed_chain(module))
    except UnsupportedError:
        return False
    return True


def can_train(setup: Setup) -> bool:
    """Return whether the compiled back end can train a run's ``Sequential`` on this machine."""
    try:
        chain = listed_chain(setup.network.module)
        compiled.require_support(chain, setup)
    except UnsupportedError:
        return False
    return compiled.is_available(chain)
