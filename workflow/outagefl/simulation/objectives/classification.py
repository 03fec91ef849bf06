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
    from sklearn.metrics import f1_score  # noqa: PLC0415 (it takes a second to import)

    return float(f1_score(labels.numpy(), logits.argmax(dim=1).numpy(), average="macro", zero_division=0))


def _auc(logits: Tensor, labels: Tensor) -> float:
    """The area under the ROC curve of one class against the rest, averaged over the classes that occur."""
    from sklearn.metrics import roc_auc_score  # noqa: PLC0415

    truth, probabilities = labels.numpy(), logits.double().softmax(dim=1).numpy()
    present = np.unique(truth)
    if len(present) < 2:
        raise ValueError("the samples have only one class")
    return float(np.mean([roc_auc_score(truth == each, probabilities[:, each]) for each in present]))


METRICS = {
    "accuracy": Metric(_hits, higher_is_better=True, unit="%"),
    "error_rate": Metric(_misses, higher_is_better=False, unit="%"),
    "macro_f1": Metric(_macro_f1, higher_is_better=True, unit="%", needs_all=True),
    "auc": Metric(_auc, higher_is_better=True, unit="%", needs_all=True),
}
BY_ACCURACY = objective()  # the default, which all back ends can train and measure
