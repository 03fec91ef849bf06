"""Every back end trains and measures as autograd does, and compiled code refuses what it could not safely read."""

from __future__ import annotations

import copy
import dataclasses
import inspect
import os
import subprocess
import sys
from functools import cache
from typing import Any
from unittest.mock import Mock

import numpy as np
import pytest
import torch
from hypothesis import given, settings
from hypothesis import strategies as st
from torch import Tensor, nn

from outagefl.data.image_data import PreparedData
from outagefl.errors import ConfigError, InputError, TrainingError
from outagefl.simulation.scenario.partitions import Partition
from outagefl.simulation.training.backends import compiled, convolutions, dense_layers
from outagefl.simulation.training.initialisation import initial_model
from outagefl.simulation.training.kernels import machine_code, processor
from outagefl.simulation.training.local_trainer import LocalTrainer
from outagefl.simulation.training.proximal import Proximal
from outagefl.simulation.training.recognition.chain import UnsupportedError
from outagefl.simulation.training.recognition.recognise import recognise
from outagefl.simulation.training.stacked import StackedTrainer

CLIENTS = np.arange(2)
PARTS = (np.arange(70), np.arange(70, 75))
MLP = {"kind": "mlp", "hidden": [8, 6], "dropout": 0.3}
CNN = {"kind": "cnn", "channels": [4, 6], "hidden": [5], "dropout": 0.3}
SHAPE, CLASSES = (9, 8, 2), 3
IMAGE = torch.zeros(1, 2, 9, 8)
# Of every layer the options that it can have, beside its sizes.
OPTIONS: dict[type[nn.Module], list[dict[str, Any]]] = {
    nn.Linear: [{"bias": False}],
    nn.Conv2d: [
        {"stride": 2},
        {"padding": (1, 0)},
        {"dilation": 2},
        {"groups": 2},
        {"kernel_size": (1, 4)},
        {"bias": False},
    ],
    nn.MaxPool2d: [{"stride": 1}, {"padding": 1}, {"dilation": (1, 2)}, {"ceil_mode": True}, {"kernel_size": (3, 2)}],
    nn.LayerNorm: [{"eps": 0.1}, {"elementwise_affine": False}, {"bias": False}],
    nn.ReLU: [{"inplace": True}],
    nn.Flatten: [],
    nn.Dropout: [{"p": 0.7}, {"inplace": True}],
}
# The kernels do not know these, so autograd trains a network that has one.
LEFT_TO_AUTOGRAD = [*({"stride": 2}, {"dilation": 2}, {"groups": 2}), *OPTIONS[nn.MaxPool2d]]
REFUSED = {
    "padding_mode",
    "return_indices",
    "start_dim",
    "end_dim",
}  # and "device" and "dtype", which our networks get from elsewhere


def network(**changes: dict[str, Any]) -> nn.Sequential:
    """A layer of every kind, two with weights; ``changes``: other options, by the layer's name."""

    def make(kind: type[nn.Module], *sizes: Any, **usual: Any) -> nn.Module:
        return kind(*sizes, **usual | changes.get(kind.__name__, {}))

    pool = make(nn.MaxPool2d, **{"kernel_size": 2})
    body = [make(nn.Conv2d, 2, 4, kernel_size=3), pool, make(nn.ReLU), nn.Flatten(), make(nn.Dropout)]
    torch.manual_seed(0)
    size = nn.Sequential(*body)(IMAGE).shape[1:]
    return nn.Sequential(*body, make(nn.LayerNorm, *size), make(nn.Linear, *size, 5), nn.Linear(5, CLASSES))


def images(shape=SHAPE, classes=CLASSES) -> PreparedData:
    rng = np.random.default_rng(0)
    x = rng.integers(0, 256, (75, *shape), dtype=np.uint8)
    y = rng.integers(0, classes, 75)
    mean, std = (tuple(rng.uniform(0.3, 0.6, shape[2])) for _ in range(2))
    return PreparedData(x, y, x, y, tuple(map(str, range(classes))), mean, std, "")


def make(module=MLP, data=None, kind=LocalTrainer, parts=PARTS, **options) -> LocalTrainer:
    module = initial_model(module, SHAPE, CLASSES, 0) if isinstance(module, dict) else copy.deepcopy(module)
    options = {"steps": 2, "batch_size": 5, "learning_rate": 0.02} | options
    return kind(module, data or images(), Partition(parts, parts), 0, torch.device("cpu"), **options)


def train(trainer, rows, states=None, term=None):
    trainer.train(list(rows), CLIENTS, 3, np.array([2, 0]), states if states is None else list(states), [term, None])


def play(trainer, term=None):
    """What a round adds to two models, their optimisers' states, and their accuracies and losses before it."""
    draw = torch.Generator().manual_seed(1)
    start = trainer.network.state + 0.05 * torch.randn(2, len(trainer.network.state), generator=draw)
    rows = start.clone()
    # From a state of 0, Adam would turn the rounding error of a vanishing gradient into a whole step.
    states = trainer.optimiser_states(2).uniform_(0.001, 0.01, generator=draw)
    train(trainer, rows, states, term)
    return rows - start, states, torch.from_numpy(trainer.evaluate(start, CLIENTS, 3))


def require_as_autograd(module, data=None, kind=LocalTrainer, term=None, **options) -> None:
    fast = make(module, data, kind, **options)
    reference = make(module, data, kind, backend="autograd", **options)
    assert fast.backend.name == ("compiled" if kind is LocalTrainer else "stacked")
    assert reference.backend.name == "autograd"
    for found, expected in zip(play(fast, term), play(reference, term), strict=True):
        largest = float(expected.abs().max()) if expected.numel() else 0
        torch.testing.assert_close(found, expected, rtol=1e-4, atol=1e-6 + 1e-5 * largest)


@pytest.mark.slow
@pytest.mark.parametrize(
    ("shape", "channels", "padding"),
    [((32, 32, 3), [32, 64], 0), ((28, 28, 1), [32, 64], 0), ((13, 18, 3), [19, 33], 2), ((16, 20, 2), [5, 16], 0)],
)
def test_5x5_convolutions_with_flips_and_weight_decay_agree_with_autograd(shape, channels, padding):
    model = {"kind": "cnn", "channels": channels, "hidden": [20], "kernel": 5, "padding": padding}
    module = initial_model(model, shape, CLASSES, 0)
    require_as_autograd(module, images(shape), steps=1, batch_size=19, augmentation="flip", weight_decay=0.1)


NARROW = """
import sys
from outagefl.simulation.training.kernels import machine_code, processor
triple = processor.description()[0]
processor.description = lambda: (triple, "haswell", "+avx2,+fma")
from outagefl.simulation.training.kernels import compiler, convolutional
open(sys.argv[1], "wb").write(compiler.object_file(convolutional.EXPORTS, machine_code._machine()))
"""


@pytest.mark.slow
@pytest.mark.skipif(not processor.has_wide_registers(), reason="the other tests already use narrow registers")
def test_the_kernels_for_avx2_agree_with_autograd(tmp_path, monkeypatch):
    environment = os.environ | {"PYTHONPATH": str(machine_code.HERE.parents[3])}
    subprocess.run([sys.executable, "-c", NARROW, tmp_path / "narrow.o"], env=environment, check=True)
    monkeypatch.setattr(machine_code, "cached", lambda *_: (tmp_path / "narrow.o").read_bytes())
    for name in ("_engine", "function"):
        monkeypatch.setattr(machine_code, name, cache(getattr(machine_code, name).__wrapped__))
    for kernel in (3, 5):
        model = {"kind": "cnn", "channels": [19, 33], "hidden": [20], "kernel": kernel}
        module = initial_model(model, (16, 20, 3), CLASSES, 0)
        require_as_autograd(module, images((16, 20, 3)), steps=1, batch_size=19, weight_decay=0.1)


@st.composite
def networks(draw):
    """A network and images for it; sizes lie on both sides of those of vectors and tiles."""
    shape = draw(st.tuples(st.integers(4, 11), st.integers(4, 15), st.integers(1, 4)))
    classes = draw(st.integers(2, 19))
    model = {"kind": "mlp", "hidden": draw(st.lists(st.integers(4, 35), max_size=2))}
    if draw(st.booleans()):
        model |= {"kind": "cnn", "channels": draw(st.lists(st.integers(1, 35), max_size=2))}
    model["dropout"] = draw(st.sampled_from([0, 0.3]))
    return initial_model(model, shape, classes, 0), images(shape, classes)


@st.composite
def convolutional_networks(draw):
    """Kernels and paddings of any size, on images with more windows than a band and more features than a stripe."""
    shape = draw(st.tuples(st.integers(2, 22), st.integers(2, 22), st.sampled_from([1, 2, 3, 7])))
    torch.manual_seed(0)
    layers, (height, width, channels) = [], shape
    sizes = st.just((3, 3)) | st.tuples(st.integers(1, 5), st.integers(1, 5))
    for _ in range(draw(st.integers(1, 3))):
        kernel, padding = draw(sizes), draw(st.tuples(st.integers(0, 2), st.integers(0, 2)))
        height, width = (
            (size + 2 * pad - k + 1) // 2 for size, pad, k in zip((height, width), padding, kernel, strict=True)
        )
        if min(height, width) < 1:
            break
        outputs = draw(st.sampled_from([1, 5, 8, 16, 19, 33]))
        layers += [nn.Conv2d(channels, outputs, kernel, padding=padding, bias=draw(st.booleans()))]
        layers += draw(st.permutations([nn.MaxPool2d(2), nn.ReLU()]))
        channels = outputs
    body = nn.Sequential(*layers, nn.Flatten())
    features = body(torch.zeros(1, shape[2], *shape[:2])).shape[1]
    return nn.Sequential(*body, nn.Linear(features, 7), nn.ReLU(), nn.Linear(7, CLASSES)), images(shape)


OPTIMISERS = st.sampled_from([{}, {"momentum": 0.9}, {"momentum": 0.5, "nesterov": True}, {"optimiser": "adam"}])
TRAINING = st.fixed_dictionaries(
    {
        "steps": st.integers(1, 3),
        "batch_size": st.integers(1, 50),
        "order": st.sampled_from(["fresh", "persistent", "whole_epochs"]),
        "augmentation": st.sampled_from(["none", "image", "batch"]),
        "flip": st.booleans(),
        "clip_norm": st.sampled_from([None, 0.5, 100]),
        "weight_decay": st.sampled_from([0, 0.1]),
        "term": st.sampled_from([None, lambda model: 0.3 * model - 0.1]),
    }
)


@pytest.mark.slow
@pytest.mark.parametrize("kind", [LocalTrainer, StackedTrainer])
@settings(max_examples=100)
@given(networks(), OPTIMISERS, TRAINING)
def test_back_ends_agree_with_autograd(kind, network, optimiser, training):
    require_as_autograd(*network, kind, **optimiser, **training)


@pytest.mark.slow
@settings(max_examples=100)
@given(convolutional_networks(), OPTIMISERS, TRAINING)
def test_convolutions_of_any_size_agree_with_autograd(network, optimiser, training):
    require_as_autograd(*network, **optimiser, **training)


@pytest.mark.parametrize("options", [{}, {"momentum": 0.9}], ids=str)
def test_the_papers_network_at_full_size_agrees_with_autograd(options):
    module = initial_model({"kind": "cnn", "channels": [32, 32], "hidden": [256, 64]}, (32, 32, 3), CLASSES, 0)
    require_as_autograd(module, images((32, 32, 3)), steps=1, batch_size=17, augmentation="batch", flip=True, **options)


def test_a_whole_round_with_convolutions_is_one_call(monkeypatch):
    trainer = make(CNN, steps=4, augmentation="image", flip=True)
    calls = Mock(wraps=machine_code.function)
    monkeypatch.setattr(machine_code, "function", calls)
    train(trainer, trainer.network.state.repeat(2, 1))
    assert [call.args[1] for call in calls.call_args_list].count("train") == len(CLIENTS)


def test_a_client_does_not_depend_on_who_trained_before():
    """A resumed run starts with fresh scratch memory, and must give the same bits."""
    model = {"kind": "cnn", "channels": [9, 18], "hidden": [5]}
    used = make(model, augmentation="image", flip=True, batch_size=20)
    with pytest.raises(TrainingError):
        train(used, torch.full((2, len(used.network.state)), torch.nan))
    fresh = make(model, augmentation="image", flip=True, batch_size=20)
    torch.testing.assert_close(play(used), play(fresh), rtol=0, atol=0)


@pytest.mark.slow
@settings(max_examples=60)
@given(networks() | convolutional_networks(), OPTIMISERS, TRAINING)
def test_kernels_stay_within_their_scratch_memory(network, optimiser, training):
    """A write beyond it would change the margin, and a number from there would spread as NaN."""
    margins = []

    def guarded(*shape):
        whole = torch.full((int(np.prod(shape)) + 2048,), torch.nan)
        whole.view(torch.int32).add_(len(margins) + 1)  # a NaN of its own
        margins.extend((part, part.clone()) for part in (whole[:1024], whole[-1024:]))
        return whole[1024:-1024].view(shape)

    term = training.pop("term")
    expected = play(make(*network, **optimiser, **training), term)
    with pytest.MonkeyPatch.context() as patch:
        patch.setattr(dense_layers, "scratch", guarded)
        patch.setattr(convolutions, "scratch", guarded)
        found = play(make(*network, **optimiser, **training), term)
    torch.testing.assert_close(found, expected, rtol=0, atol=0)
    assert margins
    assert all(torch.equal(now.view(torch.int32), before.view(torch.int32)) for now, before in margins)


@pytest.mark.parametrize("options", [{}, {"optimiser": "adam", "clip_norm": 0.5}], ids=str)
@pytest.mark.parametrize(("offset", "stride"), [(1, 1), (7, 1), (3, 2)])
@pytest.mark.parametrize("model", [MLP, CNN], ids=["dense", "convolutional"])
def test_bits_do_not_depend_on_where_a_model_lies_and_its_neighbours_stay(model, offset, stride, options):
    trainer = make(model, **options)
    expected = trainer.network.state.repeat(2, 1)
    memory = torch.full((2, 3 * expected.shape[1]), 7.0)
    rows = memory[:, offset::stride][:, : expected.shape[1]].copy_(expected)
    train(trainer, expected)
    train(trainer, rows)
    assert torch.equal(rows, expected)
    rows.fill_(7)
    assert (memory == 7).all()


@pytest.mark.parametrize("model", [MLP, CNN], ids=str)
def test_a_weight_that_is_no_number_shows_in_the_loss(model):
    trainer = make(model)
    rows = trainer.network.state.repeat(2, 1)
    rows[1, 0] = torch.nan
    with pytest.raises(TrainingError, match="client 1: the loss is not finite"):
        trainer.evaluate(rows, CLIENTS, 1)


@pytest.mark.parametrize("index", [-1, 75, 2**62])
def test_an_image_beyond_the_data_is_refused(index):
    trainer = make(parts=(np.array([index]),) * 2)
    rows = trainer.network.state.repeat(2, 1)
    for call in (lambda: train(trainer, rows), lambda: trainer.evaluate(rows, CLIENTS, 1)):
        with pytest.raises(InputError, match=f"indices of images: found {index} to {index}, expected 0 to 74"):
            call()


@pytest.mark.parametrize(
    ("x", "y", "message"),
    [
        (images().x_test, np.full(75, 3), "labels: found 3 to 3, expected 0 to 2"),
        (images().x_test, np.full(75, -1), "labels: found -1"),
        (images().x_test, np.zeros(75), "labels: found float64"),
        (images().x_test[:9], images().y_test, "images: found uint8 of shape"),
        (images().x_test.astype(np.int8), images().y_test, "images: found int8"),
    ],
)
def test_unfit_data_are_refused(x, y, message):
    trainer = make()
    with pytest.raises(InputError, match=message):
        trainer.measure(trainer.network.state, x, y)
    with pytest.raises(InputError, match=message):
        make(data=dataclasses.replace(images(), x_train=x, y_train=y))


def test_unfit_models_states_and_terms_are_refused():
    trainer = make(optimiser="adam")
    rows = trainer.network.state.repeat(2, 1)
    for unfit in (rows[:, 1:], rows.half(), rows.to("meta")):
        with pytest.raises(InputError, match="model: found"):
            train(trainer, unfit)
        with pytest.raises(InputError, match="model: found"):
            trainer.evaluate(unfit, CLIENTS, 1)
    with pytest.raises(InputError, match="state: found"):
        train(trainer, rows, trainer.optimiser_states(2)[:, :1])
    with pytest.raises(InputError, match="term: found"):
        train(trainer, rows, term=lambda model: model[1:])


def test_an_unknown_back_end_is_refused():
    with pytest.raises(ConfigError, match="backend: found 'numba', expected auto or autograd"):
        make(backend="numba")


@pytest.mark.parametrize("first", [nn.ReLU(), nn.LayerNorm(144), nn.LayerNorm(144, elementwise_affine=False)], ids=str)
def test_layers_before_the_first_that_learns(first):
    torch.manual_seed(0)
    require_as_autograd(nn.Sequential(nn.Flatten(), first, nn.Linear(144, CLASSES)))


@pytest.mark.parametrize(
    ("kind", "options"), [(kind, each) for kind, several in OPTIONS.items() for each in several], ids=str
)
def test_a_layer_with_this_option_has_the_gradient_of_autograd(kind: type[nn.Module], options: dict[str, Any]) -> None:
    module = network(**{kind.__name__: options})
    if options in LEFT_TO_AUTOGRAD:
        assert make(module).backend.name == "autograd"
    else:
        require_as_autograd(module)


@pytest.mark.parametrize(
    "model",
    [
        {"kind": "cnn", "channels": [4, 6], "hidden": [5], "dropout": 0.3},
        {"kind": "cnn", "channels": [], "hidden": [7]},
        {"kind": "mlp", "hidden": [8, 6], "dropout": 0.3},
    ],
    ids=str,
)
def test_the_networks_of_the_papers_have_the_gradient_of_autograd(model: dict[str, Any]) -> None:
    require_as_autograd(initial_model(model, SHAPE, CLASSES, 0))


def test_every_option_that_torch_has_is_tried_or_refused() -> None:
    """A new version of torch may bring options; nothing may be trained without them in silence."""
    sizes = {"in_features", "out_features", "in_channels", "out_channels", "normalized_shape", "device", "dtype"}
    assert OPTIONS.keys() == set(convolutions.KINDS) | dense_layers.KINDS.keys() | {nn.Flatten}
    for kind, several in OPTIONS.items():
        known = {option for options in several for option in options} | sizes | REFUSED | {"kernel_size"}
        assert set(inspect.signature(kind).parameters) <= known


class Doubled(nn.Linear):
    def forward(self, x: Tensor) -> Tensor:
        return 2 * super().forward(x)


def unusual() -> dict[str, nn.Module]:
    shared, frozen = nn.Linear(4, 4), nn.Linear(4, 4)
    frozen.weight.requires_grad_(False)
    hooked = nn.Linear(4, 4)
    hooked.register_forward_hook(lambda _layer, _inputs, output: 2 * output)
    one_bias = nn.Linear(4, 4)
    one_bias.bias = nn.Parameter(torch.zeros(1))
    convolutions = {"circular padding": {"padding_mode": "circular"}, "dilation": {"padding": "same", "dilation": 2}}
    layers = {
        "unknown layer": [nn.Flatten(), nn.Linear(4, 4), nn.BatchNorm1d(4)],
        "subclass": [nn.Flatten(), Doubled(4, 4)],
        "shared": [nn.Flatten(), shared, nn.ReLU(), shared],
        "frozen": [nn.Flatten(), frozen],
        "one bias for all": [nn.Flatten(), one_bias],
        "float64": [nn.Flatten(), nn.Linear(4, 4).double()],
        "no pooling": [nn.Conv2d(2, 2, 3), nn.ReLU(), nn.Flatten(), nn.Linear(4, 4)],
        "no ReLU": [nn.Conv2d(2, 2, 3), nn.MaxPool2d(2), nn.Flatten(), nn.Linear(4, 4)],
        "pooling first": [nn.MaxPool2d(2), nn.Conv2d(2, 2, 3), nn.ReLU(), nn.Flatten(), nn.Linear(4, 4)],
        "hooked": [nn.Flatten(), hooked],
        "not flat": [nn.Linear(4, 4), nn.Flatten(), nn.Linear(4, 4)],
        "not quite flat": [nn.Flatten(2), nn.Linear(4, 4), nn.LayerNorm(4)],
        **{
            name: [nn.Conv2d(2, 2, 3, **options), nn.MaxPool2d(2), nn.ReLU(), nn.Flatten(), nn.Linear(4, 4)]
            for name, options in convolutions.items()
        },
    }
    return {"never flat": nn.Linear(4, 4), **{name: nn.Sequential(*several) for name, several in layers.items()}}


@pytest.mark.parametrize("name", unusual())
def test_whatever_is_unusual_is_left_to_autograd(name: str) -> None:
    with pytest.raises(UnsupportedError):
        compiled.require_support(recognise(unusual()[name], IMAGE, 5), make().setup)


def float_samples(width):
    rng = np.random.default_rng(0)
    x, y = rng.normal(size=(75, width)).astype(np.float32), rng.integers(0, CLASSES, 75)
    return PreparedData(x, y, x, y, tuple(map(str, range(CLASSES))), (), (), "")


@pytest.mark.parametrize("width", [3, 16, 60])
def test_compiled_code_gathers_float_samples_of_any_width(width):
    module = initial_model(MLP, (width,), CLASSES, 0)
    require_as_autograd(module, float_samples(width), unit="epochs", order="whole_epochs", batch_size=17)


@pytest.mark.parametrize("mu", [0, 0.3, 1])
@pytest.mark.parametrize(
    ("model", "options"),
    [
        (MLP, {"unit": "epochs", "order": "whole_epochs", "batch_size": 8}),
        (MLP, {"clip_norm": 0.1, "weight_decay": 0.01, "momentum": 0.9, "augmentation": "image"}),
        (MLP, {"optimiser": "adam"}),
        (CNN, {"augmentation": "batch"}),
    ],
)
def test_a_proximal_term_takes_one_call_and_gives_the_bits_of_a_call_per_step(model, options, mu, monkeypatch):
    trainer = make(model, **options)
    anchor = trainer.network.state.clone()
    expected = play(trainer, lambda weights: mu * (weights - anchor))
    monkeypatch.delattr(compiled.Compiled, "_step_by_step")
    torch.testing.assert_close(play(trainer, Proximal(mu, anchor)), expected, rtol=0, atol=0)


@pytest.mark.parametrize("kind", [LocalTrainer, StackedTrainer])
def test_every_back_end_applies_a_proximal_term(kind):
    require_as_autograd(MLP, kind=kind, term=Proximal(2.0, make().network.state.clone()))


@pytest.mark.parametrize("order", ["fresh", "persistent", "whole_epochs"])
@pytest.mark.parametrize(
    ("kind", "backend"), [(LocalTrainer, "auto"), (LocalTrainer, "autograd"), (StackedTrainer, "auto")]
)
def test_a_client_that_stops_early_ends_as_after_a_shorter_round(kind, backend, order):
    def trained(per_round, steps):
        trainer = make(MLP | {"dropout": 0}, kind=kind, backend=backend, steps=per_round, batch_size=30, order=order)
        start = trainer.network.state.clone()
        rows = start.repeat(2, 1)
        sums = trainer.train(list(rows), CLIENTS, 1, np.zeros(2, dtype=np.int64), steps=steps)
        return rows - start, sums

    changes, sums = trained(9, np.array([4, 0]))
    torch.testing.assert_close(changes[0], trained(4, None)[0][0])
    assert not changes[1].any()
    assert sums.tolist() == pytest.approx([4 * 0.02, 0])
    assert trained(4, np.array([9, 4]))[1].tolist() == pytest.approx([4 * 0.02] * 2)


@pytest.mark.parametrize("augmentation", ["none", "image"])
@pytest.mark.parametrize("order", ["fresh", "persistent", "whole_epochs"])
def test_a_shortened_round_has_the_first_batches_of_the_whole_round(order, augmentation):
    feed = make(steps=7, batch_size=30, order=order, augmentation=augmentation)._feed
    whole, short = feed.portion(0, 5, 2), feed.portion(0, 5, 2, 4)
    assert short.sizes == whole.sizes[:4]
    np.testing.assert_equal(list(short.batches), list(whole.batches[:4]))
    np.testing.assert_equal(short.moves, whole.moves and whole.moves[:4])
