"""The hooks of a network act as in plain PyTorch, in every copy that trains."""

import json
import pickle

import pytest
import torch
from torch import nn
from torch.autograd.graph import get_gradient_edge
from torch.nn import functional as F

import outagefl
from outagefl.errors import ConfigError
from outagefl.interactive import sending
from outagefl.simulation.training.network_copy import copy_network

X = torch.randn(80, 6, generator=torch.Generator().manual_seed(0))
Y = X[:, :3].argmax(dim=1)
DATA = (X[:60], Y[:60]), (X[60:], Y[60:])
MASK = torch.arange(48).reshape(8, 6) % 5 == 0
ROUNDS, STEPS, RATE = 2, 2, 0.3
SETTING = {
    "dataset": "digits",
    "partition": "iid",
    "clients": 1,
    "rounds": ROUNDS,
    "availability": "always",
    "init": "pytorch",
    "evaluation": {"every": ROUNDS},
    "model": {"kind": "mlp", "hidden": []},
    "training": {"steps": STEPS, "batch_size": 60, "learning_rate": RATE},
}


def masked(network):
    network[0].weight.register_hook(lambda gradient: gradient * MASK)


def decayed(network):
    for parameter in network.parameters():
        parameter.register_hook(lambda gradient, own=parameter: gradient + own.detach())


def after_accumulation(network):
    def apply(parameter):
        parameter.grad.mul_(parameter.mask)

    network[0].weight.mask = MASK
    network[0].weight.register_post_accumulate_grad_hook(apply)


def scaled_by_a_weight(network):
    layers = {"last": network[2]}

    def scale():
        return layers["last"].bias.sum()

    network[1].register_forward_hook(lambda _layer, _inputs, outputs: outputs * scale())


def through_a_global(network):
    scope = {"network": network}
    exec("network[2].bias.register_hook(lambda gradient: gradient + network[2].bias.detach())", scope)


def reversed_gradient(network):
    network[2].register_full_backward_hook(lambda _layer, inputs, _outputs: (-inputs[0],))


HOOKS = [masked, decayed, after_accumulation, scaled_by_a_weight, through_a_global, reversed_gradient]


def network_with(hook):
    with torch.random.fork_rng(devices=[]):
        torch.manual_seed(0)
        network = nn.Sequential(nn.Linear(6, 8), nn.ReLU(), nn.Linear(8, 3))
    hook(network)
    return network


def loss_in_pytorch(network):
    optimiser = torch.optim.SGD(network.parameters(), RATE)
    for _ in range(ROUNDS * STEPS):
        optimiser.zero_grad()
        F.cross_entropy(network(X[:60]), Y[:60]).backward()
        optimiser.step()
    return F.cross_entropy(network(X[60:]), Y[60:]).item()


def own_training(module, client):
    client.fit(module)
    return client.update(module)


@pytest.fixture
def losses(tmp_path):
    """Train a single client by FedAvg, and by a rule with its own local training."""
    methods = {"plain": {"rule": "fedavg_active"}}
    study = {"title": "One", "engine": "server", "own_settings": True, "seeds": 1, "analysis": {"figures": []}}
    study |= {"setting": SETTING, "methods": methods, "experiments": {"main": {"title": "Main", "methods": ["plain"]}}}
    (tmp_path / "one").mkdir()
    (tmp_path / "one/study.yaml").write_text(json.dumps(study))

    def train(model):
        given = {"study": tmp_path / "one", "methods": ["plain"], "model": model, "dataset": DATA}
        metrics = outagefl.compare(own_training, **given, seeds=1, cores=1).metrics
        return metrics.query(f"metric == 'loss' and client == -1 and round == {ROUNDS}")["value"].tolist()

    return train


@pytest.mark.parametrize("hook", HOOKS)
def test_a_module_trains_as_in_pytorch_and_stays_unchanged(losses, hook):
    network = network_with(hook)
    found = losses(network)
    assert all(parameter.grad is None for parameter in network.parameters())
    assert found == pytest.approx([loss_in_pytorch(network)] * 2, rel=1e-5)


def test_the_hooks_of_a_build_function_reach_own_local_training(losses):
    expected = loss_in_pytorch(network_with(decayed))
    assert losses(lambda _shape, _classes: network_with(decayed)) == pytest.approx([expected] * 2, rel=1e-5)


@pytest.mark.parametrize("hook", HOOKS)
def test_a_worker_gets_the_hooks(tmp_path, hook):
    sending.save(copy_network(network_with(hook)), tmp_path / "sent")
    received = pickle.loads((tmp_path / "sent").read_bytes())
    assert loss_in_pytorch(copy_network(received)) == loss_in_pytorch(network_with(hook))


def test_a_copied_hook_still_writes_to_the_list_of_its_user():
    network, seen = nn.Linear(6, 3), []
    network.bias.register_hook(lambda _gradient: seen.append(network.bias))
    copy = copy_network(network)
    copy(X).sum().backward()
    assert [each is copy.bias for each in seen] == [True]


def with_a_view(network):
    view = network[0].weight.data
    network[0].weight.register_hook(lambda gradient: gradient + view)


def test_a_hook_that_holds_a_view_of_a_weight_is_not_trained_in_silence(losses):
    with pytest.raises(ConfigError, match=r"a hook holds a view of 0\.weight"):
        losses(network_with(with_a_view))


def test_a_hook_on_a_node_of_the_graph_is_refused(losses):
    network = network_with(masked)
    node = get_gradient_edge(network[2].bias).node
    node.register_prehook(lambda gradients: (2 * gradients[0],))
    with pytest.raises(ConfigError, match=r"2\.bias has a hook on its node"):
        losses(network)


@pytest.mark.filterwarnings("ignore:.*torch.jit.script")
def test_a_scripted_module_trains_as_in_pytorch(losses):
    network = torch.jit.script(network_with(lambda _: None))
    found = losses(network)
    assert found == pytest.approx([loss_in_pytorch(network)] * 2, rel=1e-5)


def test_lazy_layers_can_be_copied():
    network = nn.Sequential(nn.LazyLinear(8), nn.TransformerEncoderLayer(8, 2, 8))
    assert copy_network(network)(X).shape == (80, 8)
