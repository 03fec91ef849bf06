"""Builds the fake GPU, for the tests and for benchmarks/gpu_memory.py."""

import ctypes
import os
import platform
import re
import shutil
import subprocess
import sysconfig
from pathlib import Path

HERE = Path(__file__).parent
PACKAGES = Path(sysconfig.get_path("purelib"))
TORCH_CUDA = PACKAGES / "torch/lib/libtorch_cuda.so"


def is_fake() -> bool:
    """Whether this process has the fake GPU."""
    return hasattr(ctypes.CDLL(None), "fake_gpu")


def files_on_gpu() -> list[Path]:
    """The tests that need a GPU, real or fake. The first file begins with tests that fork before CUDA has started."""
    return [HERE / "on_gpu.py", *sorted(HERE.glob("*_on_gpu.py"))]


def obstacle() -> str:
    """Why the fake GPU cannot be built here; empty where it can."""
    if platform.system() != "Linux" or platform.machine() != "x86_64" or not TORCH_CUDA.exists():
        return "the fake GPU needs Linux on x86-64 and a PyTorch for CUDA"
    missing = [tool for tool in ("gcc", "nm") if not shutil.which(tool)]
    return f"the fake GPU needs {' and '.join(missing)}" if missing else ""


def build(folder: Path) -> dict[str, str]:
    """Build it in a folder, in seconds; returns the environment in which torch has it."""
    wanted = set()
    for name in ("torch_cuda", "torch_python", "c10_cuda", "caffe2_nvrtc"):
        listed = subprocess.check_output(["nm", "-D", "-u", TORCH_CUDA.with_name(f"lib{name}.so")], text=True)
        wanted |= set(re.findall(r" U ((?:__cuda|cuda|cublas|cudnn|cu[A-Z])\w+)", listed))
    others, library = folder / "others.c", folder / "libcuda.so.1"  # weak: our own come first
    others.write_text("".join(f"__attribute__((weak)) int {name}() {{ return 0; }}\n" for name in sorted(wanted)))
    headers = [
        f"-I{PACKAGES / place / 'include'}" for place in ("nvidia/cu13", "nvidia/cudnn", "triton/backends/nvidia")
    ]
    options = ["-O1", "-w", "-shared", "-fPIC", "-Wl,-soname,libcuda.so.1", *headers]
    subprocess.run(["gcc", *options, HERE / "fake_gpu.c", HERE / "fake_rnn.c", others, "-o", library], check=True)
    # The newer interface of cuDNN has no functions that could be replaced.
    return {
        **os.environ,
        "LD_PRELOAD": str(library),
        "TORCH_CUDNN_V8_API_DISABLED": "1",
        "TORCH_DISABLE_NATIVE_JIT": "1",  # as the package sets it, where torch is not imported before it
    }
