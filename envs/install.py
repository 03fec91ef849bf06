"""Install the packages of lock files with a progress display: ``python install.py FILE … [--build cu126]``.

The locks describe the build of PyTorch on PyPI. Another build has the same versions of all packages but NVIDIA's.
"""

import argparse
import re
import sys
import sysconfig
from collections.abc import Iterator
from importlib.metadata import distributions
from pathlib import Path
from tempfile import TemporaryDirectory

from outagefl.live import View, follow

LOCKED_BUILD = "cu130"
INDEX = "https://download.pytorch.org/whl"
BUILD_FILE = Path(sys.prefix, ".torch-build")  # the Makefile reads it too
OF_BUILD = re.compile(r"(torch|torchvision|triton)(==|$)|(nvidia|cuda)[-_]")  # the packages that a build brings
INSTALL = ["install", "--progress-bar", "off", "--no-compile"]  # precompile.py compiles the part that is used
packages = Path(sysconfig.get_path("purelib"))
state = {}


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
        yield f"Downloads {state['found']} of {max(state['listed'], state['found'])} packages."
        yield f"  {state['now']}"


def pip(*arguments: str, listed: int = 0, doing: str = "") -> None:
    """Run pip, and exit if it fails. The display says what it is ``doing``, or counts the ``listed`` packages."""
    state.update({"listed": listed, "found": 0, "to install": 0, "now": ""})
    command = [sys.executable, "-m", "pip", *arguments, "--disable-pip-version-check"]
    if status := follow(command, read, (lambda: [doing]) if doing else lines, View(), stdout=True):
        sys.exit(status)


def torch_arguments(pins: list[str], build: str) -> list[str]:
    """Return pip's arguments for the locked versions of torch and torchvision in a build."""
    own = [pin for pin in pins if pin.startswith(("torch==", "torchvision=="))]
    return own if build == LOCKED_BUILD else [*(f"{pin}+{build}" for pin in own), "--index-url", f"{INDEX}/{build}"]


def remove_other_build(pins: list[str], build: str) -> None:
    """Remove another build once this one is known to be available. Their NVIDIA packages would overwrite each other."""
    if build == (BUILD_FILE.read_text(encoding="utf-8").strip() if BUILD_FILE.exists() else LOCKED_BUILD):
        return
    only_look = ["--dry-run", "--no-deps", "--ignore-installed"]
    pip(*INSTALL, *only_look, *torch_arguments(pins, build), doing=f"Looks for PyTorch's build {build}.")
    if old := sorted(each.name for each in distributions(path=[str(packages)]) if OF_BUILD.match(each.name or "")):
        pip("uninstall", "--yes", *old, doing="Removes the other build.")
    BUILD_FILE.write_text(f"{build}\n", encoding="utf-8")


def install(files: list[str], build: str) -> None:
    """Install the packages of these lock files, with this build of PyTorch."""
    text = "\n".join(Path(file).read_text(encoding="utf-8") for file in files)
    pins = sorted(set(re.findall(r"^\w.*", text, re.MULTILINE)))
    if torch_arguments(pins, LOCKED_BUILD):
        remove_other_build(pins, build)
    if build == LOCKED_BUILD:
        names = {pin.partition("==")[0] for pin in pins}
        pip(*INSTALL, *(part for file in files for part in ("-r", file)), listed=len(names))
        return
    with TemporaryDirectory() as folder:
        others = [pin for pin in pins if not OF_BUILD.match(pin)]
        lock = Path(folder, "others.lock")
        lock.write_text("\n".join(others), encoding="utf-8")
        # A lock is complete. With their dependencies, some of its packages would fetch PyPI's build.
        pip(*INSTALL, "--no-deps", "-r", str(lock), listed=len(others))
        pip(*INSTALL, *torch_arguments(pins, build), "-c", str(lock), listed=len(pins) - len(others))


parser = argparse.ArgumentParser(description=__doc__)
parser.add_argument("files", nargs="+")
parser.add_argument("--build", default=LOCKED_BUILD)
given = parser.parse_args()
if given.build != LOCKED_BUILD and sys.platform != "linux":
    sys.exit(f"TORCH_BUILD={given.build}: expected only on Linux, since there is no CUDA for this system")
install(given.files, given.build)
