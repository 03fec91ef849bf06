"""Which runs of a network get new cache keys: those that may have been wrong, and those whose weights file changed."""

import os

import pytest

from outagefl import plugins
from outagefl.execution.cache.keys import PlannedRun, run_revision
from outagefl.execution.cache.retrain_reasons import code_changes
from tests.recorded import EVERY_RUN
from tests.unit.test_plugins import write

pytestmark = pytest.mark.usefixtures("no_plugins")

HEAD = "import torch\nimport torch.nn.functional as F\nfrom math import prod\nfrom torch import nn\n"
OWN_FORWARD = """
class Net(nn.Module):
    def __init__(self):
        super().__init__()
        self.conv, self.dropout, self.fc = nn.Conv2d(1, 4, 3, bias=False), nn.Dropout(0.1), nn.Linear(4, 2)

    def forward(self, x):
        return self.fc(self.dropout(F.relu(self.conv(x)).mean((2, 3))))
"""


def spec(model, engine="server"):
    return {**next(each for each in EVERY_RUN.values() if each["engine"] == engine), "model": model}


def corrections_of(model, engine="server"):
    return [name.removeprefix("correction:") for name in run_revision(spec(model, engine)) if "correction:" in name]


def corrections_of_source(tmp_path, source, **helpers):
    files = {"own": f"{HEAD}{source}\ndef build(shape, classes): ...", **helpers}
    plugins.use([str(write(tmp_path / "mine", {f"simulation/models/{name}.py": text for name, text in files.items()}))])
    return corrections_of({"kind": "own"})


@pytest.mark.parametrize(
    "source", ["nn.Sequential(nn.Flatten(), nn.Linear(prod([2]), 2), nn.LayerNorm(2))", OWN_FORWARD]
)
def test_a_network_of_plain_layers_keeps_its_key(tmp_path, source):
    assert corrections_of_source(tmp_path, source) == []


@pytest.mark.parametrize(
    "source",
    [
        "nn.Linear(2, 2).load_state_dict(torch.load('weights.pt'))",
        "nn.Linear(2, 2).weight.data.zero_()",
        "from torch.nn.init import zeros_",
        "nn.Linear(2, 2).requires_grad_(False)",
        "nn.Dropout2d()",
        "F.dropout(torch.ones(2))",
        "torch.randn(2)",
        "import random",
        "from torch.nn import BatchNorm2d as Norm",
        "from torchvision.models import alexnet",
    ],
)
def test_a_network_that_earlier_releases_may_have_trained_wrongly_gets_a_new_key(tmp_path, source):
    assert corrections_of_source(tmp_path, source) == ["own-networks"]


def test_a_helper_module_counts_as_part_of_the_network(tmp_path):
    helper = "from torch import nn\nNOISE = nn.AlphaDropout()"
    assert corrections_of_source(tmp_path, "from .noise import NOISE", noise=helper) == ["own-networks"]


def test_packaged_networks_get_new_keys_only_with_running_statistics_under_a_server():
    with_statistics = [{"kind": "resnet18"}, {"kind": "residual_cnn"}]
    for engine in ("gossip", "server", "events"):
        for model in (*with_statistics, {"kind": "cnn"}, {"kind": "mlp"}):
            is_affected = engine == "server" and model in with_statistics
            assert corrections_of(model, engine) == ["server-buffers"] * is_affected


def test_the_content_of_a_weights_file_is_part_of_the_key(tmp_path):
    file = tmp_path / "weights.pt"
    run = PlannedRun(spec({"kind": "torchvision", "name": "resnet18", "weights": str(file)}), {})
    file.write_bytes(b"first")
    record = {"revision": run_revision(run.spec), "code": {}}
    os.utime(file, ns=(1, 1))
    assert list(code_changes(record, run)) == []
    file.write_bytes(b"second")
    assert list(code_changes(record, run)) == ["another file under model.weights"]


@pytest.mark.parametrize(
    ("call", "backbone", "is_corrected"),
    [
        ("net.weight.register_hook(halve)", {"kind": "ditto", "pull": 1}, True),
        ("net.register_forward_hook(lambda *_: net.bias)", {"kind": "ditto", "pull": 1}, True),
        ("net.register_forward_hook(halve)", {"kind": "ditto", "pull": 1}, False),
        ("net.weight.register_hook(halve)", None, False),
    ],
)
def test_hooks_that_copies_got_wrong_give_a_new_key(tmp_path, call, backbone, is_corrected):
    corrections_of_source(tmp_path, f"def halve(*_): ...\ndef hook(net):\n    {call}")
    run = spec({"kind": "own"}) | {"rule": {"kind": "fedavg_active"}, "backbone": backbone}
    assert ("correction:network-copies" in run_revision(run)) == is_corrected
