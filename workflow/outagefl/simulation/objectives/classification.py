"""Predict one class for each sample, with the cross-entropy loss."""

from collections.abc import Sequence

import numpy as np
from torch import Tensor
from torch.nn.functional import cross_entropy

from outagefl.errors import require_known
from outagefl.simulation.objective import LOSS, Metric, Objective

OPTION_SCHEMA = {
    "score": {
        "enum": ["accuracy", "error_rate", "macro_f1", "auc", "loss"],
        "description": "the metric that tuning and verdicts follow",
    },
    "metrics": {
        "type": "array",
        "items": {"enum": ["accuracy", "error_rate", "macro_f1", "auc"]},
        "description": "metrics to record beside the score, the accuracy and the loss",
    },
}


def objective(*, score: str = "accuracy", metrics: Sequence[str] = ()) -> Objective:
    """The network returns a logit for each class."""
    names = [name for name in ("accuracy", score, *metrics) if name != LOSS]
    require_known("metric", names, METRICS, "metrics")
    return Objective(losses, {name: METRICS[name] for name in names}, score, "classes")


def losses(logits: Tensor, labels: Tensor) -> Tensor:
    """Return the cross-entropy of each sample, in nats."""
    return cross_entropy(logits, labels, reduction="none")


def _hits(logits: Tensor, labels: Tensor) -> Tensor:
    return logits.argmax(dim=1) == labels


def _misses(logits: Tensor, labels: Tensor) -> Tensor:
    return ~_hits(logits, labels)


def _macro_f1(logits: Tensor, labels: Tensor) -> float:
    """The F1 score, averaged over the classes that occur. A class that is only predicted does not count as a zero."""
    from sklearn.metrics import f1_score  # noqa: PLC0415 (it takes a second to import)

    truth, predicted = labels.numpy(), logits.argmax(dim=1).numpy()
    return float(f1_score(truth, predicted, labels=np.unique(truth), average="macro", zero_division=0))


def _auc(logits: Tensor, labels: Tensor) -> float:
    """The area under the ROC curve of one class against the rest, averaged over the classes that occur."""
    from sklearn.metrics import roc_auc_score  # noqa: PLC0415

    truth = labels.numpy()
    present = np.unique(truth)
    if len(present) < 2:
        raise ValueError("the samples have only one class")
    odds = _log_odds(logits.double()).numpy()
    return float(np.mean([roc_auc_score(truth == each, odds[:, each]) for each in present]))


def _log_odds(logits: Tensor) -> Tensor:
    """Return log(p / (1 − p)) for each class. It orders samples like p, but does not round to a tie near 1."""
    largest, best = logits.max(dim=1, keepdim=True)
    of_best = largest - logits.scatter(1, best, -np.inf).logsumexp(dim=1, keepdim=True)
    log_p = logits.log_softmax(dim=1)
    return (log_p - (-log_p.exp()).log1p()).scatter(1, best, of_best).clamp(-1e300, 1e300)


METRICS = {
    "accuracy": Metric(_hits, higher_is_better=True, unit="%"),
    "error_rate": Metric(_misses, higher_is_better=False, unit="%"),
    "macro_f1": Metric(_macro_f1, higher_is_better=True, unit="%", needs_all=True),
    "auc": Metric(_auc, higher_is_better=True, unit="%", needs_all=True),
}
BY_ACCURACY = objective()  # the default, which all back ends can train and measure
