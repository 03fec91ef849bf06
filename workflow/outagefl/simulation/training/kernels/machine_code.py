"""Compile the kernels to machine code, and cache it for each user, processor and version of this folder.

numba's own cache is keyed by a file's path and modification time, and takes each job almost a second to load. This
cache holds plain object files, which llvmlite loads without numba. Each begins with its SHA-256, so a damaged file is
never executed.
"""

import ctypes
import hashlib
import logging
import os
import stat
import subprocess
import sys
import tempfile
from collections.abc import Callable, Iterator
from contextlib import suppress
from functools import cache
from importlib import import_module
from importlib.metadata import version
from pathlib import Path
from typing import TYPE_CHECKING, Any

from llvmlite import binding as llvm
from platformdirs import user_cache_path

from outagefl.errors import ConfigError
from outagefl.files import locked, replacing
from outagefl.simulation.training.kernels import processor

log = logging.getLogger(__name__)

HERE = Path(__file__).parent
DIGEST = hashlib.sha256().digest_size


def source_digest(folder: Path) -> str:
    """The SHA-256 of the modules in a folder."""
    return hashlib.sha256(b"\0".join(file.read_bytes() for file in sorted(folder.glob("[a-z]*.py")))).hexdigest()


SOURCE = source_digest(HERE)  # computed on import, so that it matches the layouts that this process uses


class CompileError(ConfigError):
    """The kernels could not be compiled, for example because the installed release of numba is incompatible."""


@cache
def function(module: str, name: str) -> Callable[[Any], None]:
    """A function that a module of kernels exports. It takes a reference to its structure.

    Raises:
        CompileError: If the module cannot be compiled.
    """
    return ctypes.CFUNCTYPE(None, ctypes.c_void_p)(_engine(module).get_function_address(name))


@cache  # so a job tries and warns once, however many runs it has
def is_available(module: str) -> bool:
    """Whether a module of kernels can be used. If compiling it fails, a warning says why."""
    try:
        _engine(module)
    except CompileError as error:
        log.warning("%s", error)
        return False
    return True


def cached(name: str, make: Callable[[], bytes]) -> bytes:
    """Return a cached file's content. If it is missing, one process calls ``make`` while any others wait."""
    make = cache(make)
    for folder in _folders():
        file = folder / name
        with suppress(OSError):
            if code := _read(file):
                return code
            with locked(file.with_suffix(".lock")):
                if code := _read(file):
                    return code
                with replacing(file) as new:
                    new.write_bytes(hashlib.sha256(make()).digest() + make())
                return make()
    log.warning(
        "compiled code cannot be cached, so every job compiles it again; set XDG_CACHE_HOME to a folder of your own"
    )
    return make()


def _folders() -> Iterator[Path]:
    """Yield the user's cache and a temporary folder, unless others can write to them: their content is executed."""
    places: list[Callable[[], Path]] = [
        lambda: user_cache_path("outagefl") / "kernels",
        lambda: Path(tempfile.gettempdir()) / f"outagefl-kernels-{os.getuid()}",
    ]
    for place in places:
        try:
            folder = place()
            folder.mkdir(mode=0o700, parents=True, exist_ok=True)
            found = folder.lstat()
        except (OSError, RuntimeError):  # RuntimeError means that the user has no home folder
            continue
        if found.st_uid == os.getuid() and not found.st_mode & (stat.S_IWGRP | stat.S_IWOTH):
            yield folder


def _read(file: Path) -> bytes | None:
    content = file.read_bytes() if file.exists() else b""
    code = content[DIGEST:]
    return code if hashlib.sha256(code).digest() == content[:DIGEST] else None


def _machine() -> Any:
    llvm.initialize_native_target()
    llvm.initialize_native_asmprinter()
    triple, name, features = processor.description()
    return llvm.Target.from_triple(triple).create_target_machine(name, features, opt=3, jit=True)


@cache  # keeps the engine alive, which owns the machine code
def _engine(module: str) -> Any:
    made_of = repr((SOURCE, version("numba"), version("llvmlite"), processor.description()))
    code = cached(f"{module}-{hashlib.sha256(made_of.encode()).hexdigest()[:32]}.bin", lambda: _compile(module))
    engine = llvm.create_mcjit_compiler(llvm.parse_assembly(""), _machine())
    engine.add_object_file(llvm.ObjectFileRef.from_data(code))
    engine.finalize_object()
    return engine


def _compile(module: str) -> bytes:
    """Compile in a separate process, which frees the compiler's memory and ignores the user's numba settings.

    The code is returned through a file, because anything that Python prints at start-up would corrupt standard output.
    """
    log.info("compiles the %s kernels, once for this processor", module)
    environment = {name: value for name, value in os.environ.items() if not name.startswith("NUMBA_")}
    environment["PYTHONPATH"] = os.pathsep.join([str(HERE.parents[3]), *map(os.path.abspath, sys.path)])
    with tempfile.TemporaryDirectory() as folder:  # empty, since numba reads settings from the working folder
        target = Path(folder) / "kernels.o"
        command = [sys.executable, "-m", __name__, module, str(target)]
        # A new process session shields the compiler from the signal that asks the job for a checkpoint.
        done = subprocess.run(
            command, env=environment, cwd=folder, capture_output=True, check=False, start_new_session=True
        )
        if done.returncode or not target.is_file():
            how = f"signal {-done.returncode}" if done.returncode < 0 else f"status {done.returncode}"
            cause = done.stderr.decode(errors="replace").strip()
            raise CompileError(
                f"backend: compiling the {module} kernels with numba {version('numba')} and llvmlite "
                f"{version('llvmlite')} ended with {how}, so PyTorch does their work, more slowly; "
                f"`backend: autograd` skips the attempt\n{cause}".rstrip()
            )
        code = target.read_bytes()
    if source_digest(HERE) != SOURCE:
        raise ConfigError(f"{HERE}: the code has changed since this job began; start it again")
    return code


if __name__ == "__main__":
    from outagefl.simulation.training.kernels.compiler import object_file

    if TYPE_CHECKING:  # these imports make the kernels part of the runs' code digests
        from outagefl.simulation.training.kernels import chunks, convolutional, dense  # noqa: F401

    exports = import_module(f"{__package__}.{sys.argv[1]}").EXPORTS
    Path(sys.argv[2]).write_bytes(object_file(exports, _machine()))
