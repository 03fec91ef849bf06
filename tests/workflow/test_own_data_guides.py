"""The examples of the guides to one's own data and networks pass ``outagefl check`` as they are printed."""

import shlex
from pathlib import Path

import numpy as np
import pandas as pd
import pytest
import torch
import yaml

from tests.docs.test_documentation import commands
from tests.workflow.conftest import REPOSITORY, outagefl
from tests.workflow.test_ones_own import printed

OWN_DATA = "docs/how_to/own_data.md"
ROWS = 400


@pytest.fixture
def study(project) -> Path:
    """The folder of the guide's study, with the guide's table next to it."""
    rng = np.random.default_rng(0)
    table = {
        "subject": [f"s{row % 20:02}" for row in range(ROWS)],
        "time": pd.date_range("2026-03-01 09:00", periods=ROWS, freq="min"),
        **{feature: rng.normal(size=ROWS) for feature in ("tilt", "pressure", "pulse")},
        "activity": rng.choice(["sitting", "walking"], ROWS),
    }
    pd.DataFrame(table).to_csv(project.root / "sensors.csv", index=False)
    folder = project.root / "sensors"
    folder.mkdir()
    (folder / "study.yaml").write_text(printed("yaml", OWN_DATA, "From a sensor table to a report"))
    return folder


def change_setting(study: Path, setting: dict) -> None:
    content = yaml.safe_load((study / "study.yaml").read_text())
    content["setting"] |= setting
    (study / "study.yaml").write_text(yaml.safe_dump(content))


def add_file(path: Path, text: str) -> None:
    path.parent.mkdir(parents=True)
    path.write_text(text)


def check(project, *arguments: str) -> str:
    done = outagefl(project, "check", *arguments)
    assert done.returncode == 0, done.stdout + done.stderr
    return done.stdout


def test_the_sensor_table_is_read_alone_and_in_its_study(project, study):
    alone, in_study = (shlex.split(command)[2:] for command in commands(REPOSITORY / OWN_DATA))
    assert "tilt" in check(project, *alone)
    assert "tilt" in check(project, *in_study)


def test_the_settings_for_texts_work(project, study):
    messages = {
        "message": [f"{word} {row}" for row in range(ROWS // 2) for word in ("hello", "salut")],
        "language": ["en", "fr"] * (ROWS // 2),
    }
    pd.DataFrame(messages).to_csv(project.root / "messages.csv", index=False)
    change_setting(study, yaml.safe_load(printed("yaml", OWN_DATA, "Texts")))
    check(project, "sensors", "--local", "own_data=messages.csv")


def test_the_network_trains_on_the_pytorch_data_set(project, study):
    add_file(study / "data/datasets/sensors.py", printed("python", "docs/reference/data.md", "PyTorch data sets"))
    add_file(study / "simulation/models/lenet.py", printed("python", "docs/how_to/own_networks.md", "Write a network"))
    images = torch.from_numpy(np.random.default_rng(0).integers(0, 256, (ROWS, 8, 8), dtype=np.uint8))
    rows = torch.arange(ROWS)
    torch.save({"x": images, "y": rows % 3, "user": rows % 20}, project.root / "sensors.pt")
    change_setting(study, {"dataset": "sensors", "model": {"kind": "lenet", "width": 16}})
    check(project, "sensors", "--local", "sensors=sensors.pt")
