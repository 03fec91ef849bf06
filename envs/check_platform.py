"""Exit with the reason if the pinned packages cannot be installed for this Python. This file also runs on 3.6."""

import platform
import re
import shutil
import sys
import sysconfig

OLDEST = (3, 11)
NEWEST = (3, 14)  # the pinned PyTorch has no wheels for a later Python
WITHOUT_WHEEL = (3, 14)  # from this Python on, there is no wheel of immutables, which Snakemake needs
GLIBC = (2, 28)
MACOS = (14,)
MACHINES = {"Linux": ("x86_64", "aarch64"), "Darwin": ("arm64",)}
SUPPORTED = (
    "The pinned PyTorch needs Linux on x86_64 or aarch64 with glibc 2.28 or newer (a container or WSL 2 will do), "
    "or macOS 14 or newer with a Python for Apple silicon."
)
OTHER_PYTHON = "make PYTHON=python3.12"
OTHER = f"Name another one: {OTHER_PYTHON}"


def numbers(version: str) -> "tuple[int, ...]":
    """Return the major and minor number of a version."""
    return tuple(map(int, re.findall(r"\d+", version)[:2]))


def obstacle(system: str, machine: str, release: str, python: str, has_compiler: bool, is_unusual: bool = False) -> str:
    """Return why the installation would fail, or an empty string if it would work.

    Args:
        system: The operating system, as ``platform.system`` names it.
        machine: The processor architecture, as ``platform.machine`` names it.
        release: The version of macOS or of glibc. It is empty on a system with neither.
        python: The version of Python.
        has_compiler: Whether a C compiler is installed.
        is_unusual: Whether it is another implementation than CPython, or a free-threaded build.
    """
    if not OLDEST <= numbers(python) <= NEWEST or is_unusual:
        build = " in a build other than the standard CPython" if is_unusual else ""
        unpinned = ". Or try the newest packages, without the lock: pip install ." if numbers(python) > NEWEST else ""
        return f"this is Python {python}{build}; the pinned packages need 3.11 to 3.14. {OTHER}{unpinned}"
    if machine not in MACHINES.get(system, ()):
        return f"this is {system.replace('Darwin', 'macOS')} on {machine}. {SUPPORTED}"
    if system == "Linux" and numbers(release) < GLIBC:
        library = f"glibc {release}" if release else "no glibc"
        return f"this Linux has {library}. {SUPPORTED}"
    if system == "Darwin" and numbers(release) < MACOS:
        return f"this is macOS {release}. {SUPPORTED}"
    if system == "Linux" and numbers(python) >= WITHOUT_WHEEL and not has_compiler:
        return f"with Python {python}, the package immutables needs a C compiler. Install gcc, or: {OTHER_PYTHON}"
    return ""


def main() -> None:
    """Check this Python on this machine."""
    library, version = platform.libc_ver()
    release = version if library == "glibc" else platform.mac_ver()[0]
    has_compiler = any(map(shutil.which, ("cc", "gcc", "clang")))
    is_unusual = platform.python_implementation() != "CPython" or bool(sysconfig.get_config_var("Py_GIL_DISABLED"))
    reason = obstacle(
        platform.system(), platform.machine(), release, platform.python_version(), has_compiler, is_unusual
    )
    if reason:
        sys.exit(f"outagefl cannot be set up with {sys.executable}: {reason}")


if __name__ == "__main__":
    main()
