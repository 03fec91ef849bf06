"""Compile tables with pdfLaTeX; in CI that fails where there is none, elsewhere it is skipped.

``python -m tests.latex results/quick`` compiles all tables below a folder.
"""

import os
import re
import shutil
import subprocess
import sys
import tempfile
from collections.abc import Sequence
from pathlib import Path

import pytest


def compile_tables(files: Sequence[Path], folder: Path) -> str:
    """Make ``main.pdf`` in a folder, with only the packages that the tables' first lines name; returns the log."""
    if not shutil.which("pdflatex"):
        reason = "needs the program pdflatex (Debian: apt-get install texlive-latex-recommended)"
        pytest.fail(reason) if os.environ.get("CI") else pytest.skip(reason)
    assert files, "there is no table"
    tables = [file.read_text(encoding="utf-8") for file in files]
    needs = [re.match("% needs the packages (.*)", table)[1] for table in tables]
    packages = ",".join(sorted({name for line in needs for name in re.split(", | and ", line)}))
    preamble = rf"\documentclass{{article}}\usepackage{{{packages}}}\begin{{document}}"
    (folder / "main.tex").write_text("\\clearpage\n".join([preamble, *tables, r"\end{document}"]), encoding="utf-8")
    command = ["pdflatex", "-interaction=nonstopmode", "-halt-on-error", "main.tex"]
    done = subprocess.run(command, cwd=folder, capture_output=True, encoding="utf-8", errors="replace", check=False)
    assert done.returncode == 0, done.stdout[-2000:]
    log = (folder / "main.log").read_text(encoding="utf-8", errors="replace")
    assert not re.findall("Missing character.*", log)
    return log


if __name__ == "__main__":
    found = sorted(Path(sys.argv[1]).rglob("*.tex"))
    with tempfile.TemporaryDirectory() as scratch:
        compile_tables(found, Path(scratch))
    print(f"{len(found)} LaTeX tables compile.")
