"""Our own library in the warm Python (``warm.py``), imported once for each folder that many tests use.

The library finds its files through ``__file__``, so an import serves only the folder that it came from. That is the
repository, or a project in a folder named ``FOLDER``. The modules are kept out of ``sys.modules``. A fork gets them
only if its own ``import outagefl`` leads to that folder, and if no test has edited the library there.
"""

import gc
import os
import pkgutil
import re
import sys
import tempfile
import traceback
from collections.abc import Iterator, Mapping
from contextlib import chdir, suppress
from importlib import import_module
from importlib.machinery import ModuleSpec, PathFinder
from pathlib import Path
from types import ModuleType

from tests.paths import REPOSITORY

FOLDER = "preloaded"
# What the library may remember between calls. It reads the user's settings anew each time.
REMEMBERED = ("workflow/outagefl", "workflow/scripts", "config")
NOT_REMEMBERED = {"__pycache__", "config.yaml", "local.yaml", "claims.yaml", "scales"}


def file_states(root: Path) -> set[tuple[str, int, int]]:
    """Return the path, size and modification time of each file that an imported library depends on."""

    def below(folder: str) -> Iterator[tuple[str, int, int]]:
        for entry in os.scandir(root / folder):
            if entry.name in NOT_REMEMBERED:
                continue
            if entry.is_dir():
                yield from below(f"{folder}/{entry.name}")
            else:
                status = entry.stat(follow_symlinks=False)
                yield f"{folder}/{entry.name}", status.st_size, status.st_mtime_ns

    return {state for folder in REMEMBERED if (root / folder).is_dir() for state in below(folder)}


def import_and_fill_caches(root: Path) -> None:
    """Import what the rules, scripts and commands need. Plan and draw once, because the first time is the slowest."""
    scripts = sorted(root.glob("workflow/scripts/*.py"))
    for file in (*sorted(REPOSITORY.glob("workflow/rules/*.smk")), *scripts):
        for statement in re.findall(r"^from outagefl\S* import [\w, ]+$", file.read_text("utf-8"), re.MULTILINE):
            exec(statement, {})
    for command in pkgutil.iter_modules(import_module("outagefl.commands").__path__, "outagefl.commands."):
        import_module(command.name)
    import_module("outagefl.execution.training.train_job")

    # ruff: noqa: PLC0415 (these must come from ``root``)
    from matplotlib.figure import Figure

    from outagefl import components
    from outagefl.analysis.figures.engine import drawing
    from outagefl.data.catalog import sources
    from outagefl.errors import ConfigError
    from outagefl.execution.cache.fingerprint import closure
    from outagefl.execution.cache.plan import make_plan
    from outagefl.execution.costs import read_cost_file
    from outagefl.study.config import load, read_claims, read_yaml

    config = REPOSITORY / "config"
    make_plan(load(read_yaml(config / "config.yaml"), config), sources(config / "sources.yaml", {}))
    read_claims(config / "claims.yaml")
    read_cost_file(config / "costs.yaml")
    with suppress(ConfigError):  # a test may have spoilt the project's claims
        read_yaml(root / "config" / "claims.yaml")
    modules = [
        components.module_name(family, kind) for family in components.FAMILIES for kind in components.signatures(family)
    ]
    closure(modules, [script.name for script in scripts])
    with drawing.theme():
        figure = Figure()
        figure.subplots().set_title("$x^2$")
        drawing.save(figure, "figure.pdf", "figure.png")


class Library:
    """The imported library of one folder. As a loader of the package, it puts all its modules in place."""

    def __init__(self, root: Path) -> None:
        path, finders = sys.path[:], sys.meta_path[:]
        sys.path.insert(0, str(root / "workflow"))
        os.environ.pop("OUTAGEFL_PLUGINS", None)
        self.is_complete = False
        try:
            with tempfile.TemporaryDirectory() as empty, chdir(empty):
                import_and_fill_caches(root)
            self.is_complete = True
        except Exception:  # forks then import the library themselves, and test_warm.py fails
            traceback.print_exc()
        ours = [name for name in sys.modules if name.partition(".")[0] == "outagefl"]
        self.modules = {name: sys.modules.pop(name) for name in ours}
        self.finders = [each for each in sys.meta_path if each not in finders and type(each).__module__ in ours]
        sys.meta_path[:] = [each for each in sys.meta_path if each not in self.finders]
        sys.path[:] = path
        for folder in [each for each in sys.path_importer_cache if each.startswith(str(root / "workflow"))]:
            del sys.path_importer_cache[folder]
        gc.freeze()

    def create_module(self, _spec: ModuleSpec) -> None:
        """Let Python create a module, which ``exec_module`` replaces."""

    def exec_module(self, _module: ModuleType) -> None:
        sys.modules.update(self.modules)
        sys.meta_path[:0] = self.finders
        plugins = self.modules["outagefl.plugins"]
        for folder in filter(Path.is_dir, plugins.folders()):  # as importing that module does
            plugins._extend_packages(folder)


class Libraries:
    """The libraries that the warm Python has imported. In a fork, this is the import finder that offers them."""

    def __init__(self) -> None:
        self.unedited = file_states(REPOSITORY)
        self.by_root: dict[Path, Library] = {}

    def prepare(self, folder: str, environment: Mapping[str, str]) -> None:
        """Import the library that a call in this folder and environment is likely to use."""
        paths = environment.get("PYTHONPATH", "").split(os.pathsep)
        for root in {Path(folder), *(Path(path).parent for path in paths)} - self.by_root.keys():
            if (root == REPOSITORY or root.name == FOLDER) and file_states(root) == self.unedited:
                self.by_root[root] = Library(root)

    def find_spec(self, name: str, *_: object) -> ModuleSpec | None:
        if name != "outagefl" or not (spec := PathFinder.find_spec(name)) or not spec.origin:
            return None
        root = Path(spec.origin).parents[2]
        if root in self.by_root and self.by_root[root].is_complete and file_states(root) == self.unedited:
            spec.loader = self.by_root[root]
        return spec
