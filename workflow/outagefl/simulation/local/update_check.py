"""Compare the update that a rule's local training returns with what happened to its module."""

from torch import Tensor
from torch.nn.functional import cosine_similarity

from outagefl.errors import RuleError

EXPECTED = "the received parameters minus the trained ones, as client.update(module) returns them"


def update_warning(update: Tensor, before: Tensor, after: Tensor, *, is_subtracted: bool) -> str:
    """Return a warning if an update does not fit the module's rows before and after training, or else "".

    Args:
        update: What the function has returned, (d,).
        before: The parameters and buffers that it was given, (d + b,).
        after: Those that the module has now.
        is_subtracted: Whether the engine subtracts the update from a model. A rule's own step may read it otherwise.

    Raises:
        RuleError: The function has evidently returned its weights.
    """
    update, trained = update.to(after), after[: len(update)]
    change = before[: len(update)] - trained
    if is_subtracted and (update - trained).norm() < 0.5 * trained.norm().minimum((update - change).norm()):
        raise RuleError(f"returns the model's weights; expected an update: {EXPECTED}")
    if is_subtracted and cosine_similarity(update, change, dim=0) < -0.99:
        return f"returns an update that undoes its training; an update is {EXPECTED}"
    if not update.any():
        return f"returns an update of zeros in its first call; an update is {EXPECTED}"
    if len(before) > len(update) and before.equal(after):
        return (
            "leaves its module as it was, so buffers such as BatchNorm's statistics never change; "
            "pass the copy that it trains to client.update"
        )
    return ""
