"""Write the report's figures, with their captions, as LaTeX environments to paste into a paper."""

import math
import re
from collections.abc import Iterable
from pathlib import Path, PurePosixPath

from outagefl.analysis.figures.engine.drawing import PIXELS_PER_INCH, SINGLE
from outagefl.analysis.report.sections import SHARPNESS, Item
from outagefl.analysis.wording.latex import latex
from outagefl.files import replacing

ENVIRONMENT = r"""\begin{%(name)s}[tp]
\centering
\includegraphics[width=\ifdim\linewidth<%(inches).2fin\linewidth\else%(inches).2fin\fi,height=%(height).2f\textheight,keepaspectratio]{%(file)s}
\caption{%(caption)s}
\label{fig:%(label)s}
%(notes)s\end{%(name)s}
"""
NOTES = r"""\smallskip
\begin{minipage}{\linewidth}\scriptsize\raggedright
%s\end{minipage}
"""
TALLEST = 0.8  # the share of a page's height that a picture may take
COLUMN_CHARACTERS, PAGE_LINES = 60, 54  # in a line of a caption in one column, and such lines on a page


def write_figures(target: Path, items: Iterable[tuple[str, Item]]) -> None:
    """Write an environment for each item that is a figure. It keeps its size, unless the page is too small.

    The notes stand below the caption. One that names a command is meant for the author, and so becomes a comment.

    Args:
        target: The file to write. The paths in it are relative to the folder of the scale.
        items: The items, each after the title with which its caption begins.
    """
    parts = ["% needs the package graphicx\n"]
    for title, item in items:
        if item.image:
            inches = round(item.image["width"] * SHARPNESS / PIXELS_PER_INCH, 2)
            path = PurePosixPath(*PurePosixPath(item.path).parts[2:])
            caption = _caption(title, item)
            printed = [note.striptags() for note in item.notes if "<code>" not in note]
            comments = [f"% {note.striptags()}\n" for note in item.notes if "<code>" in note]
            values = {
                "height": _height([caption, *printed], columns=2 if inches > SINGLE else 1),
                "name": "figure*" if inches > SINGLE else "figure",
                "inches": inches,
                "file": path.with_suffix(".pdf"),
                "caption": latex(caption),
                "notes": _notes(printed) + "".join(comments),
                "label": re.sub(r"[\W_]+", "-", str(path.with_suffix(""))),
            }
            parts.append(ENVIRONMENT % values)
    with replacing(target) as new:
        new.write_text("\n".join(parts), encoding="utf-8")


def _height(texts: Iterable[str], columns: int) -> float:
    """Return the share of a page's height that some paragraphs below a picture leave for it."""
    lines = sum(math.ceil(len(text) / (COLUMN_CHARACTERS * columns)) for text in texts)
    return min(TALLEST, max(0.3, 0.95 - lines / PAGE_LINES))


def _notes(notes: Iterable[str]) -> str:
    paragraphs = "".join(f"{latex(note)}\\par\n" for note in notes)
    return NOTES % paragraphs if paragraphs else ""


def _caption(title: str, item: Item) -> str:
    heading, _, rest = title.partition(": ")
    if rest and "/results/" in item.anchor:  # a paper's own figure, to which LaTeX gives another number
        title = f"{rest} ({heading} in the source)"
    return f"{title.rstrip('.')}. {item.caption.striptags()}".strip()
