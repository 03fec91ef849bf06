"""Any network that trains in plain PyTorch trains here in the same way."""

import random
from copy import deepcopy

import numpy as np
import pytest
import torch
from hypothesis import given, settings
from hypothesis import strategies as st
from torch import nn
from torch.nn import functional
from torch.utils.checkpoint import checkpoint

from outagefl.errors import ConfigError, NetworkError
from outagefl.simulation.scenario.partitions import Partition
from outagefl.simulation.training.dropout import Dropout
from outagefl.simulation.training.local_trainer import LocalTrainer
from outagefl.simulation.training.recognition.chain import UnsupportedError
from outagefl.simulation.training.recognition.recognise import recognise
from outagefl.simulation.training.stacked import StackedTrainer
from tests.support.networks import (
    CLASSES,
    CPU,
    PARTITION,
    VOCABULARY,
    assert_same_state,
    samples,
    train_plainly,
    trained_row,
    trainer_of,
)

WIDTH = 4


class Apply(nn.Module):
    """A user's own ``forward``, around layers."""

    def __init__(self, function, *layers):
        super().__init__()
        self.function, self.layers = function, nn.ModuleList(layers)

    def forward(self, x):
        return self.function(self, x)


class Stateful(nn.Module):
    """Buffers of several types: some change in place, one is replaced, and two are constant."""

    def __init__(self):
        super().__init__()
        self.register_buffer("steps", torch.tensor(0))
        self.register_buffer("seen", torch.tensor(False))
        self.register_buffer("mean", torch.zeros(WIDTH, dtype=torch.float64))
        self.register_buffer("floor", torch.full((WIDTH,), -torch.inf))
        self.register_buffer("large", torch.tensor(2**40 + 1))

    def forward(self, x):
        if self.training:
            self.steps += 1
            self.seen.fill_(True)
            self.mean = 0.5 * self.mean + 0.5 * x.detach().mean(dim=0)
        return torch.maximum(x - self.mean.float(), self.floor) * (self.large % 2)


def shared():
    first, second = nn.Linear(WIDTH, WIDTH), nn.Linear(WIDTH, WIDTH)
    second.weight = first.weight
    return nn.Sequential(first, nn.Tanh(), second, first)


def last_step(self, x):
    return self.layers[0](x)[0][:, -1]


def sometimes(self, x):
    return x + self.layers[0](x) if self.training and random.random() < 0.5 else x


def noisy(self, x):
    return x + 0.1 * torch.randn_like(x) + 0.1 * float(np.random.rand())  # noqa: NPY002


# nn.Dropout is left out: its masks are drawn in advance, and test_training.py compares those.
ON_IMAGES = [
    lambda: nn.Conv2d(WIDTH, WIDTH, 3, padding="same", groups=2),
    lambda: nn.Conv2d(WIDTH, WIDTH, 3, padding=2, dilation=2, padding_mode="circular"),
    lambda: nn.ConvTranspose2d(WIDTH, WIDTH, 3, padding=1),
    lambda: nn.BatchNorm2d(WIDTH),
    lambda: nn.BatchNorm2d(WIDTH, momentum=None),
    lambda: nn.GroupNorm(2, WIDTH),
    lambda: nn.InstanceNorm2d(WIDTH, affine=True, track_running_stats=True),
    lambda: nn.Dropout2d(0.3),
    lambda: nn.PReLU(WIDTH),
]
ON_SEQUENCES = [
    lambda: Apply(last_step, nn.LSTM(WIDTH, WIDTH, 2, batch_first=True, dropout=0.2)),
    lambda: Apply(last_step, nn.GRU(WIDTH, WIDTH // 2, batch_first=True, bidirectional=True)),
    lambda: Apply(
        lambda self, x: self.layers[0](x, x, x)[0].mean(1), nn.MultiheadAttention(WIDTH, 2, 0.2, batch_first=True)
    ),
    lambda: Apply(lambda self, x: self.layers[0](x.transpose(1, 2)).amax(2), nn.Conv1d(WIDTH, WIDTH, 3)),
]
ON_VECTORS = [
    lambda: nn.Linear(WIDTH, WIDTH),
    lambda: nn.Linear(WIDTH, WIDTH).requires_grad_(False),
    lambda: nn.utils.parametrizations.spectral_norm(nn.Linear(WIDTH, WIDTH)),
    lambda: nn.BatchNorm1d(WIDTH),
    lambda: nn.LayerNorm(WIDTH),
    lambda: nn.RMSNorm(WIDTH),
    lambda: nn.AlphaDropout(0.2),
    nn.RReLU,
    nn.GELU,
    lambda: Apply(lambda self, x: functional.dropout(x, 0.3, self.training)),
    lambda: Apply(lambda self, x: checkpoint(self.layers[0], x, use_reentrant=False), nn.Linear(WIDTH, WIDTH)),
    lambda: Apply(sometimes, nn.Linear(WIDTH, WIDTH)),
    lambda: Apply(noisy),
    Stateful,
    shared,
]


@st.composite
def networks(draw):
    """A kind of sample, and a network of PyTorch's usual layers for it."""
    kind = draw(st.sampled_from(["images", "vectors", "series", "tokens"]))
    torch.manual_seed(draw(st.integers(0, 99)))
    if kind == "images":
        body = [make() for make in draw(st.lists(st.sampled_from(ON_IMAGES), max_size=3))]
        flatten = draw(st.sampled_from([nn.Flatten(), Apply(lambda _, x: x.view(x.size(0), -1))]))
        front = [nn.Conv2d(2, WIDTH, 3), *body, nn.AdaptiveAvgPool2d(3), flatten, nn.Linear(9 * WIDTH, WIDTH)]
    elif kind == "vectors":
        front = [nn.Linear(5, WIDTH)]
    else:
        embed = [nn.Embedding(VOCABULARY, WIDTH, padding_idx=0)] if kind == "tokens" else []
        front = [*embed, draw(st.sampled_from(ON_SEQUENCES))()]
    dense = [make() for make in draw(st.lists(st.sampled_from(ON_VECTORS), max_size=3))]
    return kind, nn.Sequential(*front, *dense, nn.Linear(WIDTH, CLASSES))


@settings(max_examples=120)
@given(networks(), st.sampled_from([{}, {"momentum": 0.9, "weight_decay": 0.1}]))
def test_a_client_trains_as_in_a_plain_loop_and_a_seed_gives_the_same_bits_twice(network, options):
    kind, module = network
    reference = deepcopy(module)
    trainer = trainer_of(module, kind, learning_rate=0.01, batch_size=8, **options)
    start = trainer.network.state.clone()
    row = trained_row(trainer, start)
    measured = trainer.measure(row, trainer.data.x_test, trainer.data.y_test)
    trained_row(trainer, start, client=2)  # which must leave nothing behind
    assert torch.equal(trained_row(trainer, start), row)
    assert torch.equal(trainer.measure(row, trainer.data.x_test, trainer.data.y_test), measured)
    assert_same_state(trainer, row, train_plainly(reference, trainer))


def dense(*layers):
    torch.manual_seed(0)
    return nn.Sequential(nn.Linear(5, WIDTH), *layers, nn.Linear(WIDTH, CLASSES))


def test_random_layers_draw_anew_for_each_client_and_round_and_leave_the_global_generators_alone():
    drawn = []
    trainer = trainer_of(dense(Apply(lambda _, x: drawn.append(torch.rand(1).item()) or x)), "vectors", steps=1)
    drawn.clear()
    before = torch.get_rng_state(), random.getstate()
    for client, round_number in [(0, 1), (1, 1), (0, 2), (0, 1)]:
        trained_row(trainer, None, client, round_number)
    assert len(set(drawn)) == 3
    assert drawn[0] == drawn[3]
    assert torch.equal(torch.get_rng_state(), before[0])
    assert random.getstate() == before[1]


def test_frozen_parameters_and_constant_buffers_are_not_part_of_a_clients_model():
    module = dense(Stateful())
    module[0].requires_grad_(False)
    network = trainer_of(module, "vectors").network
    assert list(network.views(network.state[None])) == ["2.weight", "2.bias", "1.steps", "1.seen", "1.mean"]
    assert len(network.trained) == (WIDTH + 1) * CLASSES


def test_an_averaged_whole_number_is_rounded():
    trainer = trainer_of(dense(Stateful()), "vectors")
    start = trainer.network.state.clone()
    trainer.network.load(0.1 * start + 0.9 * trained_row(trainer))
    assert trainer.network.module[1].steps.item() == 3


def test_a_buffer_that_changes_unannounced_is_named_before_it_reaches_the_next_client():
    class Late(nn.Module):
        calls = 0

        def __init__(self):
            super().__init__()
            self.register_buffer("value", torch.zeros(1))

        def forward(self, x):
            self.calls += self.training
            if self.calls > 3:
                self.value += 1
            return x

    with pytest.raises(NetworkError, match=r"buffer 1\.value changed"):
        trained_row(trainer_of(dense(Late()), "vectors"))


@pytest.mark.parametrize(
    "layer",
    [
        nn.LazyLinear(WIDTH),
        nn.Linear(WIDTH, WIDTH).double(),
        nn.Dropout(1.0),
        nn.Dropout(0.5, inplace=True),
        Apply(lambda self, x: self.layers[0](x.T).T, nn.Dropout(0.5)),
        Apply(lambda self, x: self.layers[0](x[:, None])[:, 0], nn.TransformerEncoderLayer(WIDTH, 2, 8)),
        Apply(lambda self, x: x + self.layers[0](x.argmax(1)), nn.Embedding(WIDTH, WIDTH, sparse=True)),
        Apply(lambda self, x: checkpoint(self.layers[0], x, use_reentrant=True), nn.Linear(WIDTH, WIDTH)),
    ],
    ids=["lazy", "float64", "all dropped", "in place", "batch second", "transformer", "sparse", "reentrant"],
)
@pytest.mark.filterwarnings("ignore:None of the inputs have requires_grad")
def test_unusual_layers_train_repeatably(layer):
    trainers = [trainer_of(dense(deepcopy(layer)), "vectors") for _ in range(2)]
    start = trainers[0].network.state.clone()
    first, second = (trained_row(trainer) for trainer in trainers)
    assert torch.equal(first, second)
    assert not torch.equal(first, start)


@pytest.mark.parametrize("reentrant", [False, True])
@pytest.mark.filterwarnings("ignore:None of the inputs have requires_grad")
def test_activation_checkpointing_repeats_the_masks_of_dropout(reentrant):
    def block():
        torch.manual_seed(1)
        return nn.Sequential(nn.Dropout(0.5), nn.Linear(WIDTH, WIDTH))

    recomputed = Apply(lambda self, x: checkpoint(self.layers[0], x, use_reentrant=reentrant), block())
    rows = [trained_row(trainer_of(dense(layer), "vectors")) for layer in (recomputed, block())]
    torch.testing.assert_close(*rows)


def test_a_network_that_squeezes_its_batch_is_evaluated_on_a_single_sample():
    trainer = trainer_of(dense(Apply(lambda _, x: x.squeeze())), "vectors")
    x, y = trainer.data.x_test, trainer.data.y_test
    each = [trainer.measure(trainer.network.state.clone(), x, y, np.array(chosen)) for chosen in ([0], [0, 0])]
    torch.testing.assert_close(*each, rtol=1e-6, atol=1e-6)


def test_dropout_that_a_network_keeps_in_evaluation_mode_drops_nothing():
    class Off(nn.Sequential):
        def train(self, mode=True):
            return super().train(False)

    with_layer, without = (
        trained_row(trainer_of(dense(Off(*layers), nn.Tanh()), "vectors")) for layers in ([nn.Dropout()], [])
    )
    assert torch.equal(with_layer, without)


def test_batch_norm_trains_a_client_with_a_single_sample():
    single = (np.array([0]), np.array([1]))
    trainer = trainer_of(dense(nn.BatchNorm1d(WIDTH)), "vectors", Partition(single, single))
    start, size = trainer.network.state.clone(), len(trainer.network.trained)
    row = trained_row(trainer)
    assert not torch.equal(row[:size], start[:size])
    assert torch.equal(row[size:], start[size:])


@pytest.mark.parametrize(
    ("module", "message"),
    [
        (nn.Linear(9, CLASSES), r"cannot take a batch of float32 samples of shape \(3, 5\).*3x5 and 9x3"),
        (nn.Linear(5, 2), r"returns shape \(3, 2\).*expected logits of shape \(3, 3\)"),
        (Apply(lambda self, x: {"y": self.layers[0](x)}, nn.Linear(5, CLASSES)), "returns dict"),
        (nn.Linear(5, CLASSES).requires_grad_(False), "no parameter to train"),
        (nn.Linear(5, CLASSES, dtype=torch.complex64), "complex parameters"),
    ],
)
def test_a_network_that_does_not_fit_its_data_is_refused_before_training(module, message):
    with pytest.raises(NetworkError, match=message):
        trainer_of(module, "vectors")


def test_only_images_can_be_augmented():
    with pytest.raises(ConfigError, match=r"training\.augmentation: 'image'"):
        trainer_of(dense(), "vectors", augmentation="image")


@pytest.mark.parametrize(
    ("kind", "front"), [("vectors", [nn.Linear(5, WIDTH)]), ("series", [nn.Flatten(), nn.Linear(24, WIDTH)])]
)
def test_dense_networks_on_floats_are_compiled_or_stacked_and_agree_with_autograd(kind, front):
    module = nn.Sequential(*front, nn.LayerNorm(WIDTH), nn.ReLU(), nn.Dropout(0.2), nn.Linear(WIDTH, CLASSES))
    options = {"steps": 3, "batch_size": 5, "learning_rate": 0.05}
    fast, plain, stacked = (
        kind_of_trainer(deepcopy(module), samples(kind), PARTITION, 0, CPU, backend=backend, **options)
        for kind_of_trainer, backend in [(LocalTrainer, "auto"), (LocalTrainer, "autograd"), (StackedTrainer, "auto")]
    )
    assert [each.backend.name for each in (fast, plain, stacked)] == ["compiled", "autograd", "stacked"]
    expected = trained_row(plain)
    models, clients = expected.repeat(2, 1), np.arange(2)
    for trainer in (fast, stacked):
        torch.testing.assert_close(trained_row(trainer), expected)
        data = trainer.data
        scores = [each.measure(expected, data.x_test, data.y_test) for each in (trainer, plain)]
        torch.testing.assert_close(*scores, rtol=1e-5, atol=1e-6)
        np.testing.assert_allclose(trainer.evaluate(models, clients, 1), plain.evaluate(models, clients, 1), rtol=1e-5)


@pytest.mark.parametrize("make", [*ON_IMAGES, *ON_VECTORS[1:3], *ON_VECTORS[-5:]])
def test_a_gpu_leaves_networks_that_it_cannot_stack_to_autograd(make):
    def chain_with(layer):
        flat = [layer, nn.Flatten()] if make in ON_IMAGES else [nn.Flatten(), layer]
        return recognise(nn.Sequential(*flat, nn.Linear(WIDTH, CLASSES)), torch.ones(3, WIDTH, 1, 1), 5)

    assert chain_with(nn.Conv2d(WIDTH, WIDTH, 3, padding=1) if make in ON_IMAGES else nn.Linear(WIDTH, WIDTH)).layers
    with pytest.raises(UnsupportedError):
        chain_with(make())


@pytest.mark.parametrize("probabilities", [(0.1, 0.5), (0, 0.3, 0), (1, 0.2), (0, 0), ()])
def test_the_masks_of_single_steps_are_those_of_the_whole_round(probabilities):
    layers = [nn.Dropout(each) for each in probabilities]
    dropout, sizes = Dropout(nn.Sequential(*layers), torch.ones(3, 7, 5), seed=0), (4, 4, 1)
    whole = dropout.masks([dropout.draws(1, 2, sum(sizes))])
    steps = list(dropout.masks_by_step(1, 2, sizes))
    assert len(steps) == len(sizes)
    for layer, expected, found in zip(layers, whole, zip(*steps, strict=True), strict=True):
        assert torch.equal(torch.cat(found), expected) if layer.p else found == (None,) * len(sizes)
