"""A user's convolutional network gets images in channels-last format only where that changes nothing but rounding."""

import threading
from copy import deepcopy

import pytest
import torch
from torch import nn
from torch.nn import functional

from tests.support.networks import CLASSES, assert_same_state, train_plainly, trained_row, trainer_of


class Own(nn.Module):
    def __init__(self, between):
        super().__init__()
        torch.manual_seed(0)
        self.features = nn.Sequential(nn.Conv2d(2, 4, 3, bias=False), nn.BatchNorm2d(4), nn.Tanh())
        self.between, self.head = between, nn.LazyLinear(CLASSES)

    def forward(self, x):
        return self.head(self.between(self, self.features(x)).flatten(1))


class ViewInBackward(torch.autograd.Function):
    @staticmethod
    def forward(ctx, x):
        ctx.save_for_backward(x)
        return x.square()

    @staticmethod
    def backward(ctx, gradient):
        return 2 * ctx.saved_tensors[0].view(-1).view_as(gradient) * gradient


def pool(_, x):
    return functional.max_pool2d(x, 2)


def trains_in_channels_last(trainer):
    found = []
    trainer.network.module.features.register_forward_pre_hook(lambda _, x: found.append(not x[0].is_contiguous()))
    trained_row(trainer)
    assert len(set(found)) == 1
    return found[0]


@pytest.mark.parametrize(
    ("between", "expected"),
    [
        pytest.param(pool, True, id="pooling"),
        pytest.param(lambda _, x: x.view(len(x), -1), False, id="view"),
        pytest.param(lambda self, x: x.view(len(x), -1) if self.training else x, False, id="view in training"),
        pytest.param(lambda self, x: x if self.training else x.view(len(x), -1), False, id="view in evaluation"),
        pytest.param(lambda _, x: ViewInBackward.apply(x), False, id="view in the backward pass"),
        pytest.param(lambda _, x: x.as_strided((len(x), 144), (144, 1)), False, id="order in memory"),
        pytest.param(lambda self, x: functional.dropout(x, 1e-4, self.training), False, id="random numbers"),
    ],
)
def test_a_network_trains_as_in_plain_pytorch_in_the_format_that_it_gets(between, expected):
    module = Own(between)
    module.eval()(torch.zeros(1, 2, 8, 8))
    trainer = trainer_of(deepcopy(module), "images")
    assert_same_state(trainer, trained_row(trainer), train_plainly(module, trainer))
    assert trains_in_channels_last(trainer) == expected


def test_lazy_layers_and_dropout_take_channels_last_with_the_same_masks():
    def trainer(backend):
        module = Own(pool)
        module.features.append(nn.Dropout(0.5))
        return trainer_of(module, "images", backend=backend)

    fast, plain = trainer("auto"), trainer("autograd")
    assert torch.equal(fast.network.state, plain.network.state)
    torch.testing.assert_close(trained_row(fast), trained_row(plain))
    assert (trains_in_channels_last(fast), trains_in_channels_last(plain)) == (True, False)


def test_a_network_that_cannot_be_copied_keeps_the_default_format():
    module = Own(pool)
    module.lock = threading.Lock()
    assert not trains_in_channels_last(trainer_of(module, "images"))
