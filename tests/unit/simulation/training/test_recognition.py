"""A class that computes a chain of known layers gets a fast back end, and any other keeps autograd, with a reason."""

import math
import pickle
import random
import time
from collections import Counter

import numpy as np
import pytest
import torch
import torch.nn.functional as F
from torch import nn

from outagefl.data import global_random
from outagefl.simulation.training import stacked_network
from outagefl.simulation.training.backends import compiled
from outagefl.simulation.training.local_trainer import LocalTrainer
from outagefl.simulation.training.proximal import Proximal
from outagefl.simulation.training.recognition.chain import UnsupportedError
from outagefl.simulation.training.recognition.recognise import recognise
from outagefl.simulation.training.stacked import StackedTrainer, describe_backends
from tests.unit.simulation.training.test_backends import CLASSES, make, play, require_as_autograd

BATCH = torch.arange(3 * 2 * 9 * 8).sin().view(3, 2, 9, 8)
CALLS, KEPT, GENERATOR = Counter(), [], random.Random(0)
CALL = nn.Module.__call__


def usual_front(self, x):
    return self.pool(F.relu(self.second(self.pool(self.relu(self.first(x))))))


class Net(nn.Module):
    """Declares its layers in another order than it uses them."""

    def __init__(self, front=usual_front, flat=None, middle=None, end=None):
        super().__init__()
        torch.manual_seed(0)
        self.last, self.hidden = nn.Linear(6, CLASSES), nn.Sequential(nn.Sequential(nn.Linear(6, 6)), nn.Identity())
        self.second, self.first = nn.Conv2d(4, 3, (1, 3), padding="valid"), nn.Conv2d(2, 4, 3, padding="same")
        self.pool, self.relu, self.drop = nn.MaxPool2d(2, 2), nn.ReLU(inplace=True), nn.Dropout(0.3)
        self.front, self.flat, self.middle, self.end = front, flat, middle, end
        self.criterion, self.calls = nn.CrossEntropyLoss(), 0

    def forward(self, x):
        x = self.front(self, x)
        x = self.hidden(self.flat(self, x) if self.flat else torch.flatten(x, 1))
        x = self.last(self.middle(self, x) if self.middle else x)
        return self.end(x) if self.end else x


def dropped(self, x):
    return F.dropout(x.flatten(1), 0.4, training=self.training)


CHAINS = {
    "modules used twice": {"flat": lambda s, x: s.drop(x).flatten(1), "middle": lambda s, x: s.drop(s.relu(x))},
    "functions": {
        "front": lambda s, x: torch.relu(torch.max_pool2d(s.second(F.max_pool2d(s.first(x).relu(), (2, 2))), 2, 2))
    },
    "in place": {
        "flat": lambda _, x: torch.relu_(x.flatten(1).clone()),
        "middle": lambda _, x: (F.relu(x, inplace=True), x)[1],
    },
    "method in place": {"middle": lambda _, x: (x.relu_(), x)[1]},
    "view": {"flat": lambda _, x: x.view(-1, 6)},
    "size": {"flat": lambda _, x: x.contiguous().view(x.size(0), -1)},
    "shape": {"flat": lambda _, x: torch.reshape(x, (x.shape[0], math.prod(x.size()[1:])))},
    "len": {"flat": lambda _, x: x.reshape(len(x), -1)},
    "new layer": {"flat": lambda _, x: nn.Flatten()(x), "middle": lambda _, x: nn.ReLU()(x)},
    "F.dropout": {"flat": dropped, "middle": dropped},
    "log_softmax": {"end": lambda x: F.log_softmax(x, dim=1)},
    "tuple": {"end": lambda x: (x, None)},
}


@pytest.mark.parametrize("kind", [LocalTrainer, StackedTrainer])
@pytest.mark.parametrize("name", CHAINS)
def test_a_class_trains_on_a_fast_back_end_as_with_autograd(name, kind):
    require_as_autograd(Net(**CHAINS[name]), kind=kind, unit="epochs", steps=1, batch_size=32)


@pytest.mark.parametrize("kind", [LocalTrainer, StackedTrainer])
def test_rows_states_and_terms_keep_the_order_of_declaration(kind):
    row = nn.utils.parameters_to_vector(Net().parameters()).detach()
    assert torch.equal(make(Net(), kind=kind).network.state, row)
    ramp = torch.linspace(0, 1, len(row))
    for term in (Proximal(0.5, ramp), lambda model: model * ramp):
        require_as_autograd(Net(), kind=kind, term=term, optimiser="adam", clip_norm=1)


def test_other_activations_are_only_stacked():
    module = Net(middle=lambda _, x: F.gelu(F.silu(F.leaky_relu(F.tanh(x), 0.2)), approximate="tanh").sigmoid())
    require_as_autograd(module, kind=StackedTrainer)
    trainer = make(module)
    assert trainer.backend.name == "autograd"
    assert describe_backends(trainer) == "autograd on a CPU, because there is no kernel for Tanh(); stacked on a GPU"


def test_a_class_gives_the_bits_of_its_sequential():
    class Own(nn.Sequential):
        pass

    layers = nn.Flatten(), nn.Dropout(), nn.Linear(144, CLASSES)
    assert all(map(torch.equal, play(make(Own(*layers))), play(make(nn.Sequential(*layers)))))


def counting(self, x):
    self.calls += 1
    return x


def without_gradients(_, x):
    with torch.no_grad():
        return x.relu()


def catching(_, x):
    try:
        return x.clamp(max=1000)
    except Exception:
        return x


@pytest.mark.parametrize(
    ("middle", "reason"),
    [
        (lambda _, x: x + x.relu(), "uses add"),
        (lambda _, x: x.detach(), "uses detach"),
        (lambda _, x: x.data.relu(), "input of its ReLU"),
        (lambda _, x: (x.relu(), x)[1], "input of its Linear"),
        (lambda s, x: s.hidden(x), "hidden.0.0.weight is used more than once"),
        (lambda _, x: x.relu() if x.max() > 1000 else x, "uses max"),
        (lambda _, x: x.relu() if x.requires_grad else x, "branches on its input"),
        (lambda s, x: x.relu() if s.training else x, "depend on the mode"),
        (lambda _, x: x.relu() if x.size(0) == 1000 else x, "batch size"),
        (lambda _, x: x.relu() if len(x) == 7 else x, "batch size"),
        (lambda _, x: x.relu() if len(x) > 500 else x, "batch size"),
        (lambda _, x: x.view(-1, 3).view(-1, 6), "does not flatten"),
        (lambda _, x: F.log_softmax(x, 1), "LogSoftmax"),
        (lambda _, x: F.dropout(x), "training=self.training"),
        (lambda s, x: s.drop(dropped(s, x)), "both"),
        (lambda s, x: s.drop.train()(x), "does not follow"),
        (lambda _, x: x.relu() if random.random() < 1e-9 else x, "random"),
        (lambda _, x: x.relu() if np.random.rand() < 1e-9 else x, "random"),  # noqa: NPY002
        (lambda _, x: x.relu() if torch.rand(()) < 1e-9 else x, "uses rand"),
        (lambda _, x: x.relu() if GENERATOR.gauss(0, 1) > 9 else x, "GENERATOR"),
        (lambda _, x: x.relu() if time.time() < 0 else x, "time"),
        (lambda _, x: print() or x, "print"),
        (lambda _, x: CALLS.subtract("a") or x, "changes CALLS"),
        (lambda _, x: KEPT.append(x) or x, "uses append"),
        (lambda s, x: (s.last.weight.data.clamp_(-9, 9), x)[1], "uses data"),
        (counting, "changes calls"),
        (without_gradients, "without gradients"),
        (catching, "uses clamp"),
        (lambda _, x: 2 * x if torch.is_tensor(x) else x, "output in training differs"),
        (lambda s, x: 2 * x if torch.is_tensor(x) and not s.training else x, "output in evaluation differs"),
        (lambda _, x: 2 * x - x.detach() if torch.is_tensor(x) else x, "gradient of hidden.0.0.weight"),
    ],
)
def test_any_doubt_about_forward_is_a_reason_for_autograd(middle, reason):
    module = Net(middle=middle)
    before = global_random.current_state()
    with pytest.raises(UnsupportedError, match=reason):
        recognise(module, BATCH, 5)
    assert global_random.current_state() == before
    assert torch.is_grad_enabled()
    assert not KEPT


@pytest.mark.parametrize(
    ("change", "reason"),
    [
        (lambda net: net.pool.register_forward_hook(lambda *_: None), r"pool \(MaxPool2d\) has a hook"),
        (lambda net: net.last.bias.register_post_accumulate_grad_hook(lambda _: None), "has a hook"),
        (lambda net: net.add_module("spare", nn.Linear(1, 1)), "spare.weight is not used"),
        (lambda net: setattr(net.second, "bias", net.last.bias), "second.bias is shared with last.bias"),
        (lambda net: net.first.requires_grad_(False), "first.weight is frozen"),
    ],
)
def test_hooks_and_unusual_parameters_are_a_reason_for_autograd(change, reason):
    change(module := Net())
    with pytest.raises(UnsupportedError, match=reason):
        recognise(module, BATCH, 5)


def test_recognition_changes_neither_the_network_nor_the_generators():
    module = Net(middle=dropped).eval()
    nn.init.zeros_(module.last.weight)
    before = pickle.dumps(module), global_random.current_state()
    recognise(module, BATCH, 5)
    assert (pickle.dumps(module), global_random.current_state()) == before
    assert all(each.grad is None for each in module.parameters())


def test_tracing_patches_nothing_that_other_threads_see():
    assert recognise(Net(middle=lambda _, x: x if nn.Module.__call__ is CALL else x.sin()), BATCH, 5).names


def test_the_released_tests_of_support_still_answer():
    for activation, compiles, stacks in [(nn.ReLU(), True, True), (nn.Tanh(), False, True), (nn.ELU(), False, False)]:
        module = nn.Sequential(nn.Flatten(), activation, nn.Linear(144, CLASSES))
        assert compiled.supports(module) == compiled.can_train(make(module).setup) == compiles
        assert stacked_network.supports(module) == stacks
