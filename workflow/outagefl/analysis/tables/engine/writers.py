"""Write a frame for machines (CSV), papers (LaTeX) and readers (HTML); a file appears complete or not at all."""

import html
import re
import textwrap
from collections.abc import Callable, Iterable, Mapping, Sequence
from dataclasses import dataclass
from itertools import groupby
from pathlib import Path

import pandas as pd
from markupsafe import Markup

from outagefl.analysis.measurements.csv_cells import escape_formulas
from outagefl.analysis.tables.engine.page import PAGE, TablePage, with_code  # noqa: F401 (PAGE was released here)
from outagefl.analysis.wording.latex import LATEX, latex  # noqa: F401 (LATEX was released under this module)
from outagefl.files import replacing

LONG = 48  # characters of a cell or heading in one line
MOST_COLUMNS = 11  # of an HTML table; further ones continue in a table below it
MOST_GROUPED_COLUMNS = 8  # these are wider, since they hold intervals
ONE_COLUMN, TWO_COLUMNS = 62, 130  # characters of a LaTeX table that fit a paper and stay readable
PAGE_ROWS = 52  # rows of a LaTeX table that fit a page beside its caption
# Shrinks a table that is wider than the line, and leaves others alone.
FIT = r"\resizebox{\ifdim\width>\linewidth\linewidth\else\width\fi}{!}{%"

# How a cell is marked, and what stands around a marked one.
BOLD, UNDERLINE = "bold", "underline"
HTML_MARKS = {BOLD: ("<b>", "</b>"), UNDERLINE: ("<u>", "</u>")}
LATEX_MARKS = {BOLD: (r"\textbf{", "}"), UNDERLINE: (r"\underline{", "}")}


@dataclass(frozen=True)
class Table:
    """A finding as a table: ``tidy`` for machines, ``shown`` (text) for readers, and what they must know.

    ``marks``, of the shape of ``shown``, says which cells are BOLD or UNDERLINE; None: none is.
    ``caption`` says what is shown in two or three sentences, and ``notes`` are the caveats that stand below the table.
    """

    tidy: pd.DataFrame
    shown: pd.DataFrame
    caption: str
    marks: pd.DataFrame | None = None
    notes: Sequence[str] = ()


def write_csv(frame: pd.DataFrame, path: Path | str) -> None:
    """Write a tidy frame: no row numbers, floats at full precision, missing values empty, no text a formula."""
    cells = escape_formulas(frame)
    text = cells.to_csv(index=False)
    if "\r" in text:  # before Python 3.13 such a cell is quoted only where lines end with one
        text = cells.to_csv(index=False, lineterminator="\r\n")
    with replacing(path) as new:
        new.write_text(text, encoding="utf-8")


def write_latex(
    frame: pd.DataFrame, path: Path | str, caption: str, name: str, marks: pd.DataFrame | None = None
) -> None:
    r"""Write a frame of text as a ``table`` to ``\input``, labelled ``tab:name``; needs booktabs and graphicx.

    Every cell, heading and the caption is plain text: characters special to LaTeX are escaped here. ``marks`` as in
    ``Table``. Blocks of rows, where the frame has any, are told apart by lines. A table that is too wide for one
    column of a paper is a ``table*``. If it is too wide for both, its further columns continue below. One that
    is too long for a page continues in further floats with the same number.
    """
    text = _marked(_escaped(frame, _latex_lines), marks, LATEX_MARKS)
    environment = "table" if _characters(frame) <= ONE_COLUMN else "table*"
    parts = _column_parts(frame, lambda part: _characters(part) <= TWO_COLUMNS)
    rows = range(0, max(len(text), 1), PAGE_ROWS)
    tabulars = [_tabular(text.iloc[start : start + PAGE_ROWS, part]) for part in parts for start in rows]
    per_page = max(1, PAGE_ROWS // (len(text) + text.columns.nlevels + 2))
    heading = f"\\caption{{{latex(caption)}}}\n\\label{{{_latex_label(name)}}}"
    lines = ["% needs the packages booktabs and graphicx"]
    for start in range(0, len(tabulars), per_page):
        lines += [
            rf"\begin{{{environment}}}",
            r"\centering",
            r"\addtocounter{table}{-1}\caption{Continued.}" if start else heading,
            r"\smallskip\footnotesize\setlength{\tabcolsep}{4pt}",
            "\n\\par\\medskip\n".join(tabulars[start : start + per_page]),
            rf"\end{{{environment}}}",
        ]
    with replacing(path) as new:
        new.write_text("\n".join(lines) + "\n", encoding="utf-8")


def _tabular(text: pd.DataFrame) -> str:
    while text.columns.nlevels > 1 and not any(text.columns.get_level_values(0)):  # headings of another block only
        text = text.droplevel(0, axis="columns")
    tabular = text.style.to_latex(
        hrules=True,
        column_format="l" * text.index.nlevels + "r" * text.shape[1],
        multicol_align="c",
        multirow_align="naive",
        clines="skip-last;data" if text.index.nlevels > 1 else None,
    )
    tabular = re.sub(r"(\\cline\{[\d-]+\}\s*)+(?=\\bottomrule)", "", tabular)
    tabular = "\n".join(map(_underline_groups, tabular.splitlines()))
    return f"{FIT}\n{tabular.rstrip()}}}"


def _underline_groups(row: str) -> str:
    """Add a rule below each heading that spans columns, so that readers see which columns it covers."""
    rules, first = "", 1
    for cell in row.split(" & "):
        spanned = re.match(r"\\multicolumn\{(\d+)\}", cell)
        width = int(spanned[1]) if spanned else 1
        if spanned:
            rules += rf"\cmidrule(lr){{{first}-{first + width - 1}}}"
        first += width
    return f"{row}\n{rules}" if rules else row


def _characters(frame: pd.DataFrame) -> int:
    """Estimate the width of a table in characters, including the gaps between its columns."""

    def widest(texts: Iterable[object]) -> int:
        return 2 + min(LONG, max((len(str(text)) for text in texts), default=0))

    width = sum(widest(frame.index.get_level_values(level)) for level in range(frame.index.nlevels))
    headings, names = (frame.columns.get_level_values(level) for level in (0, -1))
    for heading, places in groupby(range(frame.shape[1]), lambda place: headings[place]):
        width += max(widest([heading]), sum(widest([names[place], *frame.iloc[:, place]]) for place in places))
    return width


def write_long_latex(frame: pd.DataFrame, path: Path | str, caption: str, name: str, widths: Sequence[float]) -> None:
    """As ``write_latex``, over several pages and with cells that wrap.

    ``widths``: of the rows' names and of each column, as shares of the line.
    """
    columns = [rf">{{\raggedright\arraybackslash}}p{{\dimexpr{width}\linewidth-2\tabcolsep}}" for width in widths]
    table = _escaped(frame, latex).style.to_latex(
        environment="longtable",
        hrules=True,
        column_format="".join(columns),
        caption=latex(caption),
        label=_latex_label(name),
    )
    table = table.replace(rf"\caption[]{{{latex(caption)}}}", r"\caption[]{Continued.}")
    table = table.replace(r"\_", r"\_\allowbreak{}")  # or a long name would run into the next column
    small = "{\\scriptsize\\setlength{\\LTcapwidth}{\\linewidth}\\setlength{\\tabcolsep}{2pt}\n" + table + "}\n"
    with replacing(path) as new:
        new.write_text("% needs the packages array, booktabs and longtable\n" + small, encoding="utf-8")


def write_html(frame: pd.DataFrame, path: Path | str, caption: str, marks: pd.DataFrame | None = None) -> None:
    """Write a frame of text as one self-contained page; the caption is escaped here. ``marks`` as in ``Table``."""
    most = MOST_GROUPED_COLUMNS if frame.columns.nlevels > 1 else MOST_COLUMNS
    parts = []
    for columns in _column_parts(frame, lambda part: part.shape[1] <= most):
        own_marks = None if marks is None else marks.iloc[:, columns]
        parts.append(html_table(frame.iloc[:, columns], own_marks))
    page = TablePage(Markup("\n".join(parts)), caption=with_code(caption))
    with replacing(path) as new:
        new.write_text(page.to_html(), encoding="utf-8")


def _column_parts(frame: pd.DataFrame, fits: Callable[[pd.DataFrame], bool]) -> list[slice]:
    """Split the columns of a table into parts that fit a page, keeping each group of columns together."""
    parts = [slice(0, 0)]
    for _, group in groupby(frame.columns.get_level_values(0)):
        last = parts[-1]
        end = last.stop + len(list(group))
        if last.stop > last.start and not fits(frame.iloc[:, last.start : end]):
            parts.append(slice(last.stop, end))
        else:
            parts[-1] = slice(last.start, end)
    return parts


def html_table(frame: pd.DataFrame, marks: pd.DataFrame | None = None, *, names: bool = True) -> str:
    """A frame of text as an HTML table, with or without the ``names`` of its rows; all text is escaped here."""
    text = _marked(_escaped(frame, _html), marks, HTML_MARKS)
    table = text.to_html(escape=False, index=names).replace(' style="text-align: right;"', "")
    return "<table>" + table.partition(">")[2]


def _html(text: str) -> str:
    escaped = html.escape(re.sub(r"[\t\n\r]", " ", text))  # pandas would print them as \t, \n and \r
    return f'<span class="long">{escaped}</span>' if len(text) > LONG else escaped


def _latex_lines(text: str) -> str:
    """A long name in several lines, or the whole table would be shrunk to fit it."""
    if len(text) <= LONG:
        return latex(text)
    lines = r"\\".join(map(latex, textwrap.wrap(text, LONG)))
    return r"\begin{tabular}[t]{@{}l@{}}" + lines + r"\end{tabular}"


def _latex_label(name: str) -> str:
    return "tab:" + re.sub(r"[\\{}%#~$&^]", "-", name)


def _marked(text: pd.DataFrame, marks: pd.DataFrame | None, around: Mapping[str, tuple[str, str]]) -> pd.DataFrame:
    """The text with every marked cell between the two parts that its mark puts around it."""
    if marks is None:
        return text
    before, after = (marks.map(lambda mark, side=side: around.get(mark, ("", ""))[side]) for side in (0, 1))
    return pd.DataFrame(before.to_numpy() + text.to_numpy() + after.to_numpy(), text.index, text.columns)


def _escaped(frame: pd.DataFrame, escape: Callable[[str], str]) -> pd.DataFrame:
    def one(value: object) -> str:
        return escape(str(value))

    escaped = frame.map(one).rename(index=one, columns=one)
    for axis in escaped.axes:
        axis.names = [None if name is None else one(name) for name in axis.names]
    return escaped
