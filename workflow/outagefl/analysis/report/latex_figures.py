"""Write the report's figures, with their captions, as LaTeX environments to paste into a paper."""

import re
from collections.abc import Iterable
from pathlib import Path, PurePosixPath

from outagefl.analysis.figures.engine.drawing import PIXELS_PER_INCH, SINGLE
from outagefl.analysis.report.sections import SHARPNESS, Item
from outagefl.analysis.wording.latex import latex
from outagefl.files import replacing

ENVIRONMENT = r"""\begin{%(name)s}[tp]
\centering
\includegraphics[width=\ifdim\linewidth<%(inches).2fin\linewidth\else%(inches).2fin\fi,height=0.8\textheight,keepaspectratio]{%(file)s}
\caption{%(caption)s}
\label{fig:%(label)s}
%(notes)s\end{%(name)s}
"""


def write_figures(target: Path, items: Iterable[tuple[str, Item]]) -> None:
    """Write an environment for each item that is a figure. It keeps its size, unless the page is too small.

    The notes on a figure follow its caption as comments, so that its author can decide which of them the paper needs.

    Args:
        target: The file to write. The paths in it are relative to the folder of the scale.
        items: The items, each after the title with which its caption begins.
    """
    parts = ["% needs the package graphicx\n"]
    for title, item in items:
        if item.image:
            inches = round(item.image["width"] * SHARPNESS / PIXELS_PER_INCH, 2)
            path = PurePosixPath(*PurePosixPath(item.path).parts[2:])
            values = {
                "name": "figure*" if inches > SINGLE else "figure",
                "inches": inches,
                "file": path.with_suffix(".pdf"),
                "caption": latex(_caption(title, item)),
                "notes": "".join(f"% Note: {note.striptags()}\n" for note in item.notes),
                "label": re.sub(r"[\W_]+", "-", str(path.with_suffix(""))),
            }
            parts.append(ENVIRONMENT % values)
    with replacing(target) as new:
        new.write_text("\n".join(parts), encoding="utf-8")


def _caption(title: str, item: Item) -> str:
    heading, _, rest = title.partition(": ")
    if rest and "/results/" in item.anchor:  # a paper's own figure, to which LaTeX gives another number
        title = f"{rest} ({heading} in the source)"
    return f"{title.rstrip('.')}. {item.caption.striptags()}".strip()
