"""Score a classifier by how often the label is among its two best guesses."""

from torch.nn.functional import cross_entropy

from outagefl.api import Metric, Objective


def objective():
    def among_two(logits, labels):
        return (logits.topk(2).indices == labels[:, None]).any(dim=1)

    return Objective(cross_entropy, {"top_two": Metric(among_two, higher_is_better=True, unit="%")}, "top_two")
