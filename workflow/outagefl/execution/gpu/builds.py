"""Say which GPUs and drivers the installed build of PyTorch supports, and how to install the one for the others."""

import re
import sys
from importlib.metadata import version
from pathlib import Path

NEEDED = "it needs driver 580 or newer, and a GPU of compute capability 7.5 or newer"  # for the pinned torch
_NEEDS = {"cu130": NEEDED, "cu126": "it needs driver 525 or newer, and a GPU of compute capability 5.0 to 9.0"}
_WRONG_BUILD = re.compile(r"too old|driver version is insufficient|forward compatibility|no kernel image")


def build_advice(cuda: str | None, error: str) -> str:
    """Return what the installed build needs and, if another one may prevent the error, the command that installs it.

    Args:
        cuda: The CUDA version of the installed build, such as ``13.0``.
        error: The message with which PyTorch has failed on the GPU.
    """
    own, other = ("cu126", "cu130") if cuda == "12.6" else ("cu130", "cu126")
    if not _WRONG_BUILD.search(error):
        return _NEEDS[own]
    return f"{_NEEDS[own]}. `{_install_command(other)}` installs another build of PyTorch; {_NEEDS[other]}"


def _install_command(build: str) -> str:
    if Path(sys.prefix, ".ready").exists():  # `make setup` has made this environment
        return f"make setup TORCH_BUILD={build}"
    pins = " ".join(f"{name}=={version(name).partition('+')[0]}+{build}" for name in ("torch", "torchvision"))
    return f"pip install {pins} --index-url https://download.pytorch.org/whl/{build}"
