"""A table's own HTML page: how its parts are written, and how the report reads them back."""

import re
from collections.abc import Sequence
from dataclasses import dataclass, field
from pathlib import Path

from markupsafe import Markup, escape

from outagefl.errors import DataError

CODE = re.compile(r"`([^`]+)`")
FULL_GRID = "The whole table, with the cells that have no runs"
PAGE = """<!doctype html>
<html lang="en">
<head>
<meta charset="utf-8">
<meta name="viewport" content="width=device-width, initial-scale=1">
<style>
body { font: 15px/1.4 sans-serif; color: #1a1a1a; margin: 1em }
h1 { font-size: 1.1em }
h1, p, ul { max-width: 60em }
.notes { font-size: 0.87em; color: #444; padding-left: 1.2em }
.shown, .full { overflow-x: auto }
table { border-collapse: collapse; margin: 1em 0 }
th, td { padding: 0.35em 0.7em; text-align: left; vertical-align: top }
thead th { border-bottom: 1px solid #999 }
tbody th, td { border-bottom: 1px solid #ddd; font-variant-numeric: tabular-nums }
tbody th { position: sticky; left: 0; background: white; white-space: nowrap }
tbody th[scope=rowgroup] { position: static; white-space: normal; padding-top: 0.9em; font-style: italic }
th .long { display: inline-block; width: min(24em, 45vw); white-space: normal; overflow-wrap: anywhere }
@media (max-width: 600px) {
  body { margin: 0.6em }
  table { font-size: 13px }
  th, td { padding: 0.3em 0.35em }
  tbody th { white-space: normal }
}
</style>
</head>
<body>
%s
</body>
</html>
"""


@dataclass(frozen=True)
class TablePage:
    """The parts of a table's page, each as HTML. All but ``table`` may be empty.

    Attributes:
        table: One or more ``table`` elements with what was run.
        title: What the table is called, with the trained settings if it is partial.
        caption: What it shows, in a few sentences.
        rest: The line on what else the paper has, and how to train it.
        notes: The caveats.
        full: The tables with the paper's whole grid, if ``table`` has only a part of it.
    """

    table: Markup
    title: Markup = field(default_factory=Markup)
    caption: Markup = field(default_factory=Markup)
    rest: Markup = field(default_factory=Markup)
    notes: Sequence[Markup] = ()
    full: Markup = field(default_factory=Markup)

    def to_html(self) -> str:
        """Return the self-contained page."""
        notes = "\n".join(f"<li>{note}</li>" for note in self.notes)
        full = _element("div", "full", self.full)
        parts = [
            _element("h1", "title", self.title),
            _element("p", "caption", self.caption),
            _element("div", "shown", self.table),
            _element("p", "rest", self.rest),
            _element("ul", "notes", notes),
            f"<details>\n<summary>{FULL_GRID}</summary>\n{full}\n</details>" if full else "",
        ]
        return PAGE % "\n".join(filter(None, parts))


def with_code(text: str) -> Markup:
    """Escape a text, and set what stands between backticks as code."""
    return Markup(re.sub(CODE, r"<code>\1</code>", str(escape(text))))


def read_page(path: Path) -> TablePage:
    """Read the page of a table. One of an earlier release has only a table and a caption.

    Raises:
        DataError: If the file cannot be read or holds no table.
    """
    try:
        page = path.read_bytes().decode("utf-8", "replace")
    except OSError as error:
        raise DataError(f"{path}: cannot be read ({error.strerror}); start the workflow again") from None
    if table := _content(page, "div", "shown"):
        notes = re.findall(r"<li>(.*?)</li>", _content(page, "ul", "notes"), re.DOTALL)
        return TablePage(
            table=table,
            title=_content(page, "h1", "title"),
            caption=_content(page, "p", "caption"),
            rest=_content(page, "p", "rest"),
            notes=list(map(Markup, notes)),
            full=_content(page, "div", "full"),
        )
    start, end = page.find("<table"), page.rfind("</table>")
    if start < 0:
        raise DataError(f"{path}: holds no table; delete it and start the workflow again")
    tables = page[start:end] + "</table>"
    if caption := re.search(r"<caption>(.*?)</caption>", tables, re.DOTALL):
        return TablePage(Markup(tables.replace(caption[0], "", 1)), caption=Markup(caption[1]))
    return TablePage(Markup(tables))


def _element(tag: str, name: str, content: str) -> str:
    return f'<{tag} class="{name}">{content}</{tag}>' if content else ""


def _content(page: str, tag: str, name: str) -> Markup:
    found = re.search(f'<{tag} class="{name}">(.*?)</{tag}>', page, re.DOTALL)
    return Markup(found[1] if found else "")
