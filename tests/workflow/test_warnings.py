"""A warning about a plug-in's data, network or published values reaches the person, whichever command asked."""

import os
import subprocess

import yaml

from tests.unit.test_plugins import write
from tests.workflow import warm
from tests.workflow.conftest import REPOSITORY

STUDY = {
    "title": "Mine",
    "engine": "server",
    "setting": {
        "dataset": "leaky",
        "model": "soft",
        "partition": "iid",
        "clients": 2,
        "rounds": 2,
        "availability": "always",
        "training": {"steps": 1, "batch_size": 8, "learning_rate": 0.1},
    },
    "analysis": {"published": "published/table.csv"},
    "methods": {"base": {"rule": "fedavg_active"}, "new": {"rule": "fedavg_all"}},
    "seeds": 2,
    "experiments": {"main": {"title": "Main", "methods": ["base", "new"]}},
}
FILES = {
    "study.yaml": yaml.safe_dump(STUDY),
    "sources.yaml": "leaky: {title: Leaky, bundled: true, licence: MIT, citation: none}\n",
    "published/table.csv": "table,dataset.kind,method,metric,target,mean,sd\n1,leaky,base,test,,90,\n"
    "1,leeky,new,test,,91,\n",
    "data/datasets/leaky.py": """
import numpy as np
from outagefl.api import Images

def read(source):
    x, y = np.random.default_rng(0).normal(size=(60, 4)).astype("float32"), np.arange(60) % 2
    return Images("Leaky", ["a", "b"], (x, y), (x[:20], y[:20]))
""",
    "simulation/models/soft.py": """
from torch import nn

def build(shape, classes):
    return nn.Sequential(nn.Linear(4, classes), nn.Softmax(dim=1))
""",
}
WARNINGS = (
    "20 of 20 test samples also among the training samples",
    "the network returns probabilities",
    "table.csv: line 3 is not used: dataset.kind",
)


def test_check_reproduce_and_the_reports_show_the_warnings(tmp_path):
    environment = {**os.environ, "PYTHONPATH": str(REPOSITORY / "workflow")}

    def outagefl(*arguments):
        command = [warm.python(), "-m", "outagefl", *arguments]
        done = subprocess.run(
            command, cwd=tmp_path, env=environment, capture_output=True, encoding="utf-8", check=False
        )
        assert done.returncode == 0, done.stdout + done.stderr
        return done.stdout

    write(tmp_path / "mine", FILES)
    checked = outagefl("check", "mine", "--offline")
    assert checked.endswith("No mistakes, but 3 warnings.\n")
    last_lines = "".join(outagefl("reproduce", "mine", "--offline").splitlines()[-3:])
    outagefl("archive", "mine", "--output", "mine.zip")
    assert "left out" not in outagefl("report", "mine.zip")
    reports = [tmp_path / folder / "results/quick/report.html" for folder in (".", "outagefl-report")]
    for text in (checked, last_lines, *(report.read_text(encoding="utf-8") for report in reports)):
        assert all(warning in text for warning in WARNINGS)
    assert (tmp_path / "outagefl-report/plugins/mine/published/table.csv").is_file()
