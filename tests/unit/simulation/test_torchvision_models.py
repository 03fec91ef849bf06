"""Networks of torchvision by name, with weights from a file or from torchvision's own cache."""

import pytest
import torch
import torchvision

from outagefl.errors import ConfigError
from outagefl.simulation.training.initialisation import initial_model
from outagefl.simulation.training.local_trainer import LocalTrainer
from tests.support.networks import CLASSES, CPU, PARTITION, samples, trained_row

SMALL = "shufflenet_v2_x0_5"


def build(**options):
    return initial_model({"kind": "torchvision", "name": SMALL, **options}, (8, 8, 1), CLASSES, 0)


def trainer_of(module):
    data = samples("images")
    grey = data.x_train[..., :1]
    data = type(data)(grey, data.y_train, grey, data.y_test, data.classes, (0.5,), (0.3,), "")
    return LocalTrainer(module, data, PARTITION, 0, CPU, steps=1, batch_size=4, learning_rate=0.01, weight_decay=0.1)


@pytest.fixture(scope="module")
def pretrained():
    """Stands in for published weights: another seed, and a last layer for 1,000 classes."""
    torch.manual_seed(1)
    return torchvision.models.get_model(SMALL).state_dict()


@pytest.mark.slow
@pytest.mark.parametrize("name", [SMALL, "squeezenet1_1", "mobilenet_v3_small", "googlenet"])
def test_networks_train_on_small_grey_images(name):
    trainer = trainer_of(build(name=name, input_size=32))
    start = trainer.network.state.clone()
    assert not torch.equal(trained_row(trainer), start)


@pytest.mark.parametrize("source", ["file", "published"])
def test_a_frozen_body_keeps_its_pretrained_weights_and_only_the_new_head_trains(
    tmp_path, pretrained, monkeypatch, source
):
    monkeypatch.setenv("TORCH_HOME", str(tmp_path))
    file = tmp_path / "hub/checkpoints" / torchvision.models.get_model_weights(SMALL).DEFAULT.url.rpartition("/")[2]
    file.parent.mkdir(parents=True)
    torch.save(pretrained, file)
    trainer = trainer_of(build(weights=str(file) if source == "file" else "DEFAULT", frozen_body=True))
    start = trainer.network.state.clone()
    assert len(start) == (1024 + 1) * CLASSES
    assert not torch.equal(trained_row(trainer), start)
    body = {name: each for name, each in trainer.network.module.network.state_dict().items() if name[:3] != "fc."}
    torch.testing.assert_close(body, {name: pretrained[name] for name in body}, rtol=0, atol=0)


def test_unusable_names_and_files_are_refused(tmp_path):
    with pytest.raises(ConfigError, match=r"model\.name: .*'resnet_50'.*'resnet50'"):
        build(name="resnet_50")
    with pytest.raises(ConfigError, match=r"model\.weights: no such file.*'mine\.pt'.*IMAGENET1K_V1"):
        build(weights="mine.pt")
    with pytest.raises(ConfigError, match=r"frozen_body: .*model\.weights"):
        build(frozen_body=True)
    file = tmp_path / "weights.pt"
    file.write_text("no weights")
    with pytest.raises(ConfigError, match=r"weights\.pt: not readable"):
        build(weights=str(file))
    torch.save(torch.nn.Linear(2, 2).state_dict(), file)
    with pytest.raises(ConfigError, match=rf"weights\.pt: has no conv1\.0\.weight .*{SMALL}"):
        build(weights=str(file))


def test_the_weights_in_a_training_checkpoint_are_found(tmp_path, pretrained):
    file = tmp_path / "checkpoint.pt"
    wrapped = {f"module.{name}": each for name, each in pretrained.items()}
    torch.save({"epoch": 3, "state_dict": wrapped, "optimizer": {"state": {}, "param_groups": []}}, file)
    assert torch.equal(build(weights=str(file)).network.conv1[0].weight, pretrained["conv1.0.weight"])
    torch.save({"model": wrapped, "ema": wrapped}, file)
    with pytest.raises(ConfigError, match=r"has no conv1\.0\.weight .*its keys: model, ema"):
        build(weights=str(file))
