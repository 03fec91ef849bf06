"""Networks that would train without an error, but not as their author means."""

import pytest
import torch
from torch import nn

import outagefl
from outagefl.errors import NetworkError, TrainingError
from outagefl.simulation.training.local_trainer import LocalTrainer
from tests.support.networks import CLASSES, CPU, PARTITION, samples
from tests.unit.analysis.test_compare_objects import SMALL, X, Y


class TwoHeads(nn.Module):
    def __init__(self, choose, width=8):
        super().__init__()
        self.body, self.norm, self.head = nn.Linear(5, width), nn.BatchNorm1d(width), nn.Linear(width, CLASSES)
        self.choose = choose

    def forward(self, x):
        features = self.norm(self.body(x))
        return self.choose(self, features, self.head(features))


def warnings_about(network):
    return LocalTrainer(
        network, samples("vectors"), PARTITION, 0, CPU, steps=1, batch_size=4, learning_rate=0.1
    ).warnings


@pytest.mark.parametrize(
    ("network", "words"),
    [
        (nn.Sequential(nn.Linear(5, CLASSES), nn.Softmax(dim=1)), "returns probabilities"),
        (nn.Sequential(nn.Linear(5, CLASSES), nn.Sigmoid()), "returns probabilities"),
        (TwoHeads(lambda _, features, logits: logits.cumsum(dim=0)), "depends on the order of its batch"),
        (nn.Linear(5, 128), "has 128 outputs, but the data have only 3 classes"),
        (nn.Linear(5, CLASSES).double(), "type torch.float64"),
        (TwoHeads(lambda _, *both: both, CLASSES), "2 of 6 trainable parameters got no gradient"),
        (TwoHeads(lambda own, features, _: own.head(features.detach())), "(body.weight, body.bias, norm.weight, norm."),
    ],
)
def test_a_suspicious_network_gets_one_warning(network, words):
    (warning,) = warnings_about(network)
    assert words in warning


@pytest.mark.parametrize(
    "choose",
    [
        lambda _, features, logits: (logits, features),
        lambda _, features, logits: logits.log_softmax(dim=1),
        lambda own, features, logits: logits if own.training else features[:, :CLASSES],
    ],
)
def test_an_ordinary_network_gets_no_warning_and_stays_unchanged(choose):
    network = TwoHeads(choose)
    assert warnings_about(network) == []
    assert not network.norm.running_mean.any()
    assert network.head.weight.grad is None


def test_features_before_the_logits_are_refused():
    with pytest.raises(NetworkError, match=r"tuple of \(3, 8\), \(3, 3\), .*expected only the logits"):
        warnings_about(TwoHeads(lambda _, *both: both))


def compare(**arguments):
    return outagefl.compare(study="fedswe", seeds=2, cores=1, **SMALL["fedswe"], **arguments)


def test_compare_gives_each_warning_about_data_and_network_once():
    with pytest.warns(UserWarning, match="training samples|probabilities") as issued:
        compare(model=nn.Sequential(nn.Linear(3, 3), nn.Softmax(dim=1)), dataset=((X, Y), (X[:60], Y[:60])))
    data, network = (str(each.message) for each in issued)
    assert "60 of 60 test samples also among the training samples" in data
    assert "returns probabilities" in network


def test_labels_that_count_from_one_are_named_as_the_cause():
    with pytest.raises(TrainingError, match=r"model: has 3 outputs, but the labels go from 1 to 3.*subtract 1"):
        compare(model=nn.Linear(3, 3), dataset=(X, Y + torch.ones_like(Y)))
