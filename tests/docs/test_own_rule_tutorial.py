"""The tutorial on a rule and data of one's own works as printed, from the first block to the files that it names."""

import re
import shutil
import subprocess
from pathlib import Path

import pandas as pd

from tests.paths import REPOSITORY
from tests.platforms import time_limit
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
    (folder / "workflow").symlink_to(REPOSITORY / "workflow")
    shutil.copy(REPOSITORY / "envs" / "outagefl.sh", programs / "outagefl")
    (programs / "python").write_text(f'#!/bin/sh\nexec "{warm.python()}" "$@"\n')
    (programs / "activate").write_text(f'PATH="{programs}:$PATH"\n')
    for program in programs.iterdir():
        program.chmod(0o755)
    return folder


def test_the_tutorial_leads_from_a_table_to_a_tuned_comparison(tmp_path: Path) -> None:
    command = [*time_limit(900), "bash", "-e", "-c", shell_script()]
    done = subprocess.run(command, cwd=make_clone(tmp_path / "clone"), capture_output=True, text=True, check=False)
    assert done.returncode == 0, done.stdout[-2000:] + done.stderr[-4000:]

    project = tmp_path / "my_project"
    report, experiment = (project / path for path in re.findall(r"`(results/\S+)`", PAGE))
    assert "Fading" in report.read_text(encoding="utf-8")
    files = re.findall(r"^\| `(\S+)` \|", PAGE, re.MULTILINE)
    assert files
    assert [file for file in files if not (experiment / file).exists()] == []

    compared = pd.read_csv(experiment / "comparisons.csv").query("method == 'fading'")
    assert set(compared["baseline"]) == {"fedavg", "mifa"}
    assert set(compared["setting"]) == {"untuned", "tuned"}
    assert (compared["mean"] > 70).all()  # guessing gives 20
    assert pd.read_csv(experiment / "tables/tuned_values.csv")["enclosed"].all()
