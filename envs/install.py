"""Install the packages of requirement files with a progress display: ``python install.py FILE …``."""

import re
import sys
import sysconfig
from collections.abc import Iterator
from pathlib import Path

from outagefl.live import View, follow

NAME = re.compile(r"^[\w.-]+", re.MULTILINE)
files = sys.argv[1:]
names = {name for file in files for name in NAME.findall(Path(file).read_text(encoding="utf-8"))}
packages = Path(sysconfig.get_path("purelib"))
state = {"found": 0, "to install": 0, "now": ""}


def read(line: str) -> bool:
    """Update the progress from a line of pip's output, and return whether the line was recognised."""
    if line.startswith(("Collecting ", "Requirement already satisfied: ")):
        state["found"] += 1
    elif wheel := re.match(r"  Downloading ([^-]+-[^-]+)\S* (\(.*\))", line):
        state["now"] = " ".join(wheel.groups())
    elif line.startswith("Installing collected packages: "):
        state["to install"] = line.count(",") + 1
        state["before"] = len(list(packages.glob("*.dist-info")))
    else:
        return False
    return True


def lines() -> Iterator[str]:
    """Yield the lines of the progress display."""
    if state["to install"]:
        done = len(list(packages.glob("*.dist-info"))) - state["before"]
        yield f"Installs {done} of {state['to install']} packages."
    else:
        yield f"Downloads {state['found']} of {len(names)} packages."
        yield f"  {state['now']}"


pip = [sys.executable, "-m", "pip", "install", "--disable-pip-version-check", "--progress-bar", "off"]
pip += ["--no-compile"]  # precompile.py compiles the part that is used
sys.exit(follow([*pip, *(part for file in files for part in ("-r", file))], read, lines, View(), stdout=True))
