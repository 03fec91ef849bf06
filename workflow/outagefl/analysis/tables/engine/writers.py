"""Write a frame for machines (CSV), papers (LaTeX) and readers (HTML); a file appears complete or not at all."""

import html
import re
import textwrap
from collections.abc import Callable, Hashable, Iterable, Mapping, Sequence
from dataclasses import dataclass
from itertools import groupby
from pathlib import Path
from typing import NamedTuple

import pandas as pd
from markupsafe import Markup, escape

from outagefl.analysis.measurements.csv_cells import escape_formulas
from outagefl.analysis.measurements.numbers import NO_BREAK
from outagefl.analysis.tables.engine.page import CODE, PAGE, TablePage, with_code  # noqa: F401 (PAGE was released here)
from outagefl.analysis.wording.latex import LATEX, latex  # noqa: F401 (LATEX was released under this module)
from outagefl.files import replacing
from outagefl.study.display import SEPARATOR

LONG = 48  # characters of a cell or heading in one line
LONG_BLOCK_NAME = 26  # characters; in LaTeX a longer name of a block of rows gets a line of its own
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


class Grid(NamedTuple):
    """A frame of text with its marks, as in ``Table``."""

    shown: pd.DataFrame
    marks: pd.DataFrame | None = None


@dataclass(frozen=True)
class Table:
    """A finding as a table: ``tidy`` for machines, ``shown`` (text) for readers, and what they must know.

    ``marks``, of the shape of ``shown``, says which cells are BOLD or UNDERLINE; None: none is.
    ``caption`` says what is shown in two or three sentences, and ``notes`` are the caveats that stand below the table.
    ``full`` is the paper's whole grid, if ``shown`` has only the part of it that was run.
    """

    tidy: pd.DataFrame
    shown: pd.DataFrame
    caption: str
    marks: pd.DataFrame | None = None
    notes: Sequence[str] = ()
    full: Grid | None = None


def write_csv(frame: pd.DataFrame, path: Path | str) -> None:
    """Write a tidy frame: no row numbers, floats at full precision, missing values empty, no text a formula."""
    cells = escape_formulas(frame)
    text = cells.to_csv(index=False)
    if "\r" in text:  # before Python 3.13 such a cell is quoted only where lines end with one
        text = cells.to_csv(index=False, lineterminator="\r\n")
    with replacing(path) as new:
        new.write_text(text, encoding="utf-8")


def write_latex(
    frame: pd.DataFrame,
    path: Path | str,
    caption: str,
    name: str,
    marks: pd.DataFrame | None = None,
    *,
    notes: Sequence[str] = (),
) -> None:
    r"""Write a frame of text as a ``table`` to ``\input``, labelled ``tab:name``; needs booktabs and graphicx.

    Every cell, heading and the caption is plain text: characters special to LaTeX are escaped here. ``marks`` as in
    ``Table``. Blocks of rows, where the frame has any, are told apart by lines. A table that is too wide for one
    column of a paper is a ``table*``. If it is too wide for both, its further columns continue below. One that
    is too long for a page continues in further floats with the same number. The ``notes`` stand below the end.
    """
    text = _marked(_escaped(frame, _latex_lines), marks, LATEX_MARKS)
    has_block_rows = _has_long_block_names(frame)
    if has_block_rows:
        frame = frame.set_axis(frame.index.get_level_values(-1))
    environment = "table" if _characters(frame) <= ONE_COLUMN else "table*"
    parts = _column_parts(frame, lambda part: _characters(part) <= TWO_COLUMNS)
    rows = range(0, max(len(text), 1), PAGE_ROWS)
    tabular = _tabular_with_block_rows if has_block_rows else _tabular
    tabulars = [tabular(text.iloc[start : start + PAGE_ROWS, part]) for part in parts for start in rows]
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
            *(_latex_notes(notes) if start + per_page >= len(tabulars) else ()),
            rf"\end{{{environment}}}",
        ]
    with replacing(path) as new:
        new.write_text("\n".join(lines) + "\n", encoding="utf-8")


def _latex_notes(notes: Sequence[str]) -> list[str]:
    if not notes:
        return []
    paragraphs = [_latex_with_code(note) + r"\par" for note in notes]
    return [r"\par\smallskip", r"\begin{minipage}{\linewidth}\scriptsize\raggedright", *paragraphs, r"\end{minipage}"]


def _latex_with_code(text: str) -> str:
    parts = re.split(CODE, text)  # code is at the odd places
    return "".join(rf"\texttt{{{latex(part)}}}" if place % 2 else latex(part) for place, part in enumerate(parts))


def _has_long_block_names(frame: pd.DataFrame) -> bool:
    """Return whether the blocks of rows have names that would make a column of their own too wide."""
    if frame.index.nlevels == 1:
        return False
    names = set(_block_names(frame))
    return max(map(len, names), default=0) > LONG_BLOCK_NAME and len(frame) + len(names) <= PAGE_ROWS


def _block_names(frame: pd.DataFrame, separator: str = SEPARATOR) -> list[str]:
    """Return the name of the block of each row, which is made of all but the last level of its own name."""
    return [separator.join(filter(None, map(str, row[:-1]))) for row in frame.index]


def _tabular_with_block_rows(text: pd.DataFrame) -> str:
    """Like ``_tabular``, but the name of each block of rows has a line of its own."""
    head, rule, body = _tabular(text.set_axis(text.index.get_level_values(-1))).partition("\\midrule\n")
    rows = iter(body.splitlines())
    blocks = []
    for name, members in groupby(_block_names(text, latex(SEPARATOR))):
        heading = rf"\multicolumn{{{text.shape[1] + 1}}}{{l}}{{\itshape {name}}} \\"
        blocks.append("\n".join([heading, *(next(rows) for _ in members)]))
    return "\n".join([head + rule + "\n\\midrule\n".join(blocks), *rows])


def _tabular(text: pd.DataFrame) -> str:
    text = _without_empty_headings(text)
    tabular = text.style.to_latex(
        hrules=True,
        column_format="l" * text.index.nlevels + "r" * text.shape[1],
        multicol_align="c",
        multirow_align="naive",
        clines="skip-last;data" if text.index.nlevels > 1 else None,
    )
    tabular = re.sub(r"(\\cline\{[\d-]+\}\s*)+(?=\\bottomrule)", "", tabular)
    tabular = re.sub(r"\\multicolumn\{(\d+)\}\{c\}\{\}", lambda empty: " & " * (int(empty[1]) - 1), tabular)
    tabular = "\n".join(map(_underline_groups, tabular.splitlines()))
    return f"{FIT}\n{tabular.rstrip()}}}"


def _without_empty_headings(frame: pd.DataFrame) -> pd.DataFrame:
    """Leave out the lines of headings that only other parts of a split table need."""
    empty: list[Hashable] = [
        level for level in range(frame.columns.nlevels) if not any(frame.columns.get_level_values(level))
    ]
    return frame.droplevel(empty, axis="columns") if 0 < len(empty) < frame.columns.nlevels else frame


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


def write_html(
    frame: pd.DataFrame,
    path: Path | str,
    caption: str,
    marks: pd.DataFrame | None = None,
    *,
    notes: Sequence[str] = (),
    title: str = "",
    rest: str = "",
    full: Grid | None = None,
) -> None:
    """Write a frame of text as one self-contained page. ``marks`` is as in ``Table``.

    The other arguments are the parts of a ``TablePage``. All text is escaped here.
    """
    page = TablePage(
        table=_html_parts(frame, marks),
        title=escape(title),
        caption=with_code(caption),
        rest=with_code(rest),
        notes=list(map(with_code, notes)),
        full=_html_parts(*full) if full else Markup(),
    )
    with replacing(path) as new:
        new.write_text(page.to_html(), encoding="utf-8")


def _html_parts(frame: pd.DataFrame, marks: pd.DataFrame | None) -> Markup:
    """Return a frame as one table, or as several below each other if it has many columns."""
    most = MOST_GROUPED_COLUMNS if frame.columns.nlevels > 1 else MOST_COLUMNS
    parts = []
    for columns in _column_parts(frame, lambda part: part.shape[1] <= most):
        own_marks = None if marks is None else marks.iloc[:, columns]
        parts.append(_html_with_block_rows(frame.iloc[:, columns], own_marks))
    return Markup("\n".join(parts))


def _html_with_block_rows(frame: pd.DataFrame, marks: pd.DataFrame | None) -> str:
    """Give the name of each block of rows a line of its own, since a column for it would fill a narrow screen."""
    frame = _without_empty_headings(frame)
    if frame.index.nlevels == 1 or not all(frame.index.get_level_values(-1)):
        return html_table(frame, marks)
    table = html_table(frame.set_axis(frame.index.get_level_values(-1)), marks)
    head, opening, body = table.partition("<tbody>")
    space, *rows = body.split("<tr>")
    first = 0
    for name, members in groupby(_block_names(frame)):
        heading = f'<th colspan="{frame.shape[1] + 1}" scope="rowgroup">{html.escape(name)}</th>'
        rows[first] = f"{heading}</tr>\n<tr>{rows[first]}"
        first += len(list(members))
    return head + opening + "<tr>".join([space, *rows])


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
    escaped = re.sub(f"{NO_BREAK}(?=[±[(])", " ", escaped)  # on a narrow screen, a spread goes below its mean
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


def _escaped(frame: pd.DataFrame, convert: Callable[[str], str]) -> pd.DataFrame:
    def one(value: object) -> str:
        return convert(str(value))

    escaped = frame.map(one).rename(index=one, columns=one)
    for axis in escaped.axes:
        axis.names = [None if name is None else one(name) for name in axis.names]
    return escaped
