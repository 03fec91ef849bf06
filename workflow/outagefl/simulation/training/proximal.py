"""The proximal term of FedProx, in a form that a back end can recognise and compute without calling Python."""

from dataclasses import dataclass

from torch import Tensor


@dataclass(frozen=True)
class Proximal:
    """The gradient μ (w − anchor) of the penalty μ/2 · ‖w − anchor‖², as a function of the parameters w.

    Attributes:
        mu: The weight of the penalty.
        anchor: The parameters that training is pulled back to, (p,). They must not be those that are trained in place.
    """

    mu: float
    anchor: Tensor

    def __call__(self, model: Tensor) -> Tensor:
        """Return the term at the parameters ``model``, (p,)."""
        return self.mu * (model - self.anchor)


def proximal_term(model: Tensor, start: Tensor, client: int, memory: object, *, mu: float, **others: object) -> Tensor:
    """Return μ (w − x^t), which pulls a client's model w back to the model x^t that it started the round from.

    A server rule with an option ``mu`` uses it by writing ``gradient_term = proximal_term``. The engine recognises
    this very function, and the compiled back end then takes a client's whole round in one call. The rule's other
    options are ignored.
    """
    return Proximal(mu, start)(model)
