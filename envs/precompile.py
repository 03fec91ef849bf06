"""Write the byte code of the modules that outagefl uses, by importing them.

pip would take minutes to compile every installed file, and most of them are never imported. Compiling nothing would
slow down each start of a process that cannot write byte code, as with PYTHONDONTWRITEBYTECODE or a read-only
environment. A module that is missed here costs time, and changes no result.
"""

import ast
import compileall
import gc
import io
import sys
import warnings
from collections.abc import Iterator
from contextlib import suppress
from importlib import import_module
from pathlib import Path

LIBRARY = Path(__file__).resolve().parents[1] / "workflow" / "outagefl"
# Modules that our dependencies import only while they work.
LATE_IMPORTS = (
    "argparse_dataclass",
    "docutils.core",
    "docutils.parsers.rst.directives.images",
    "nbformat",
    "pandas.io.formats.csvs",
    "pandas.io.formats.style",
    "pandas.core.arrays.arrow.extension_types",
    "pulp",
    "pyarrow.acero",
    "pyarrow.dataset",
    "pyarrow.pandas_compat",
    "pyarrow.parquet",
    "pygments.formatters.html",
    "smart_open",
    "yte",
)


def imported_names(file: Path) -> Iterator[str]:
    """Yield the dotted names that a file imports, also inside its functions. Not all of them are modules."""
    for node in ast.walk(ast.parse(file.read_bytes())):
        if isinstance(node, ast.Import):
            yield from (alias.name for alias in node.names)
        elif isinstance(node, ast.ImportFrom):
            yield from (f"{node.module}.{alias.name}" for alias in node.names)


def draw_a_figure() -> None:
    """Make Matplotlib import its back ends and the code that embeds fonts."""
    figure = import_module("matplotlib.figure").Figure()
    figure.suptitle("Title")
    with import_module("matplotlib").rc_context({"pdf.fonttype": 42}):
        for kind in ("png", "pdf"):
            figure.savefig(io.BytesIO(), format=kind)


def main() -> None:
    """Compile the library and Snakemake, and import the other dependencies."""
    sys.dont_write_bytecode = False
    gc.disable()  # imports leave little garbage, and looking for it would take a third of their time
    warnings.simplefilter("ignore")
    # These load much of their code by name. Importing Snakemake's plug-ins would also query Slurm.
    packages = Path(import_module("snakemake").__file__).parents[1]
    for folder in (LIBRARY, *packages.glob("snakemake*"), packages / "pydantic"):
        compileall.compile_dir(folder, quiet=2)
    names = {name for file in LIBRARY.rglob("*.py") for name in imported_names(file)}
    for name in sorted({*names, *LATE_IMPORTS}):
        if not name.startswith(("outagefl", "snakemake_")):
            with suppress(Exception):  # a broken package is reported by the command that needs it
                import_module(name)
    draw_a_figure()
    gc.freeze()


if __name__ == "__main__":
    main()
