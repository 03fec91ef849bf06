"""The tutorial on a rule of one's own works as printed, from the first block to the files that it names."""

import gzip
import re
import shutil
import subprocess
from pathlib import Path

import numpy as np
import pandas as pd
import pytest
import yaml

from outagefl.study.styles import packaged_studies
from tests.paths import REPOSITORY
from tests.platforms import time_limit
from tests.support.torchvision_files import idx, pixels
from tests.workflow import warm

PAGE = (REPOSITORY / "docs/tutorials/own_rule.md").read_text(encoding="utf-8")
BLOCK = re.compile(r"(?:ave this as `(\S+)`:\n\n)?```(\w+)\n(.*?)```", re.DOTALL)


def shell_script() -> str:
    """Return a script that runs the page's commands and saves its files, in the order of the page."""
    steps = []
    for path, language, code in BLOCK.findall(PAGE):
        assert bool(path) != (language == "sh"), code
        steps.append(f"cat > {path} <<'END'\n{code}END\n" if path else code)
    return "".join(steps)


def make_clone(folder: Path) -> Path:
    """Create the parts of a clone that the tutorial uses, as `make setup` leaves them."""
    programs = folder / ".venv" / "bin"
    programs.mkdir(parents=True)
    for name in ("workflow", "recorded"):
        (folder / name).symlink_to(REPOSITORY / name)
    shutil.copy(REPOSITORY / "envs" / "outagefl.sh", programs / "outagefl")
    (programs / "python").write_text(f'#!/bin/sh\nexec "{warm.python()}" "$@"\n')
    (programs / "activate").write_text(f'PATH="{programs}:$PATH"\n')
    for program in programs.iterdir():
        program.chmod(0o755)
    return folder


def write_download(folder: Path) -> None:
    """Write a few random images in the format of EMNIST ByMerge, so that torchvision downloads nothing."""
    labels = np.tile(np.arange(47, dtype=np.uint8), 14)
    folder.mkdir(parents=True)
    for name, values in {"images-idx3": pixels(len(labels), 28, 28), "labels-idx1": labels}.items():
        (folder / f"emnist-bymerge-test-{name}-ubyte").write_bytes(gzip.decompress(idx(values)))


def write_tiny_scale(config: Path) -> None:
    """Replace scale paper by tiny runs of one table, without claims. No recorded run fits, so baselines train too."""
    study = {
        "seeds": 2,
        "setting": {"clients": 6, "horizon": 3},
        "named": {"model": {"mlp": {"hidden": [8]}}},
        "experiments": {name: None for name in packaged_studies()["dflaa"]["experiments"] if name != "loss"},
        "results": ["table_3"],
    }
    (config / "scales").mkdir(parents=True)
    (config / "scales/paper.yaml").write_text(yaml.safe_dump({"runs_per_job": 12, "studies": {"dflaa": study}}))
    (config / "claims.yaml").write_text("dflaa: {}\n")
    (config / "config.yaml").write_text("offline: true\n")


def test_the_tutorial_leads_from_a_rule_to_its_row_in_the_papers_table(tmp_path: Path) -> None:
    project = tmp_path / "my_project"
    write_download(project / "downloads/EMNIST/raw")
    write_tiny_scale(project / "config")
    command = [*time_limit(900), "bash", "-e", "-c", shell_script()]
    done = subprocess.run(command, cwd=make_clone(tmp_path / "clone"), capture_output=True, text=True, check=False)
    assert done.returncode == 0, done.stdout[-2000:] + done.stderr[-4000:]

    report, study = (project / path for path in re.findall(r"`(results/\S+)`", PAGE))
    assert "Trusting against SWIFT" in report.read_text(encoding="utf-8")
    files = re.findall(r"^\| `(\S+)` \|", PAGE, re.MULTILINE)
    assert files
    assert [file for file in files if not (study / file).exists()] == []

    assert len(list(project.glob("results/runs/dflaa/trusting-*"))) == 2
    accuracy = pd.read_csv(study / "table_3.csv", index_col="method")["packet loss = 0.5 accuracy"]
    assert list(accuracy.index) == ["DFL-AA", "SWIFT", "AD-PSGD", "Soft-DSGD", "FedAvg (drop)", "Trusting"]
    differences = pd.read_csv(study / "table_3_differences.csv")["difference"]
    assert list(differences) == pytest.approx(list(accuracy["Trusting"] - accuracy.iloc[:-1]), abs=0.011)
    assert "All methods use the paper's learning rates" in (study / "table_3.tex").read_text(encoding="utf-8")
    paragraph = (study / "methods.md").read_text(encoding="utf-8").partition("**Table III with Trusting.**")[2]
    assert "We trained on EMNIST" in paragraph
    assert "We compared Trusting with each other method" in paragraph
